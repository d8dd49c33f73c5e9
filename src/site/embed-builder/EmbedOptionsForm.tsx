import { levelChallengeId } from '../../content/levels/catalog';
import { LEVEL_IDS } from '../../content/levels/level-ids';
import { PUZZLES, puzzleTitleOf } from '../../content/puzzles';
import { BUILT_IN_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { qualifiedScenarioName } from '../../engine/protocols/scenario-name';
import { compileScenario } from '../../engine/scenario-text';
import { THEME_AWARE_SNIPPETS } from '../../engine/share/embed-snippet';
import {
  CHALLENGE_LIST_TEXTS,
  CHAPTER_LIST_TEXTS,
  createLazyCache,
  EMBED_BUILDER_TEXTS,
  type Language,
  LEVEL_TEXTS,
  loadTexts,
  PROTOCOL_TEXTS,
  PUZZLE_TEXTS,
  SCENARIO_TEXTS,
  USER_FUNCTION_TEXTS,
  useLocalizedResource,
  useTexts,
  withProtocolTextOverrides,
} from '../../i18n';
import { LAZY_PROTOCOL_TEXT_ADAPTER } from '../../picture/texts/protocol-text-adapter';
import { SERVER_COUNT_RANGE } from '../../store';
import { TOUR_AND_CHAPTERS } from '../../store/texts/listed-chapters';
import { Button, Checkbox, FieldGroup, NumberField, SelectField, TextField } from '../../ui';
import { exerciseChallengeId, USER_FUNCTION_EXERCISES } from '../../user-code/rules/exercises';
import {
  draftHasRandomSeed,
  draftHasSpeakerNotes,
  draftSupportsStartTime,
  EMBED_SIZE_LIMITS,
  type EmbedContentKind,
  type EmbedDraft,
  parseEmbedSize,
} from './embed-draft';
import { PartFields } from './PartFields';

interface ChoicesProps {
  readonly draft: EmbedDraft;
  readonly faults: readonly (keyof EmbedDraft)[];
  /** The embed's height in pixels. */
  readonly height: number;
  readonly onChange: (fields: Partial<EmbedDraft>) => void;
  /** Switches to the run and time that the preview shows. */
  readonly onTake: () => void;
}

export function EmbedOptionsForm(props: ChoicesProps) {
  return (
    <form className="builder__choices" onSubmit={(event) => event.preventDefault()}>
      <ContentFields {...props} />
      <Look {...props} />
    </form>
  );
}

const KINDS: readonly EmbedContentKind[] = ['scenario', 'story', 'challenge', 'fresh', 'link'];

function ContentFields({ draft, faults, onChange, onTake }: ChoicesProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const { header } = useTexts().app;
  const faultOf = (name: keyof EmbedDraft, text: string) => (faults.includes(name) ? text : null);
  return (
    <FieldGroup label={texts.what}>
      <SelectField
        label={texts.content}
        value={draft.content}
        choices={KINDS.map((value) => ({ value, label: texts.contents[value] }))}
        onChange={(content) => onChange({ content })}
      />
      {draft.content === 'scenario' ? <Scenario draft={draft} onChange={onChange} /> : null}
      {draft.content === 'story' ? <Story draft={draft} onChange={onChange} /> : null}
      {draft.content === 'challenge' ? <Challenge draft={draft} faults={faults} onChange={onChange} /> : null}
      {draft.content === 'link' ? (
        <TextField
          label={texts.link}
          value={draft.link}
          spellCheck={false}
          aria-invalid={faults.includes('link')}
          onChange={(link) => onChange({ link })}
          onPaste={(event) => {
            // A pasted scenario is handled here, because the single-line field would remove its line breaks.
            const scenario = compileScenario(event.clipboardData.getData('text/plain'));
            if (!scenario.ok) return;
            event.preventDefault();
            onChange({ link: `#run=${encodeAnyRun(scenario.value.run)}` });
          }}
        >
          <span className="share__hint" role="status">
            {faultOf('link', texts.linkFault) ?? texts.linkHint}
          </span>
        </TextField>
      ) : null}
      <PartFields draft={draft} onChange={onChange} />
      {draftHasSpeakerNotes(draft) ? (
        <Checkbox label={texts.notes} checked={draft.notes} onChange={(notes) => onChange({ notes })}>
          {texts.notesHint}
        </Checkbox>
      ) : null}
      {draft.content === 'fresh' ? (
        <SelectField
          label={header.protocol}
          value={draft.protocol}
          choices={Object.entries(header.protocols).map(([value, label]) => ({ value, label }))}
          onChange={(protocol) => onChange({ protocol })}
        />
      ) : null}
      {draft.content === 'fresh' ? (
        <div className="builder__pair">
          <NumberField
            label={texts.servers}
            text={draft.servers}
            fault={faultOf('servers', texts.numberFault(SERVER_COUNT_RANGE.min, SERVER_COUNT_RANGE.max))}
            onChange={(servers) => onChange({ servers })}
          />
          <NumberField
            label={texts.seed}
            unit={draft.seed !== '' ? undefined : draftHasRandomSeed(draft) ? texts.seedHint : texts.seedFixed}
            text={draft.seed}
            fault={faultOf('seed', texts.numberFault(0, 2 ** 32 - 1))}
            onChange={(seed) => onChange({ seed })}
          />
        </div>
      ) : null}
      {draftSupportsStartTime(draft) ? (
        <NumberField
          label={texts.instant}
          unit={texts.ms}
          text={draft.instant}
          fault={faultOf('instant', texts.numberFault(0, 1_000_000_000))}
          onChange={(instant) => onChange({ instant })}
        />
      ) : null}
      <Button onClick={onTake}>{texts.take}</Button>
    </FieldGroup>
  );
}

/** All the scenarios, grouped by protocol, including those that belong to a chapter. */
export const SCENARIO_CHOICES = createLazyCache(async (language: Language) => {
  const [{ scenarioIdsOf }, speak, texts, titles, { names }] = await Promise.all([
    import('../../content/scenario-registry'),
    LAZY_PROTOCOL_TEXT_ADAPTER.load(language),
    loadTexts(language),
    SCENARIO_TEXTS.load(language),
    PROTOCOL_TEXTS.load(language),
  ]);
  return BUILT_IN_PROTOCOL_IDS.flatMap((protocol) => {
    const own: Readonly<Record<string, string>> = withProtocolTextOverrides(
      speak(texts, protocol),
      SCENARIO_TEXTS,
      titles,
    );
    const scenarios = scenarioIdsOf(protocol).map((id) => qualifiedScenarioName(protocol, id));
    return scenarios.map((value) => ({ value, label: own[value], group: names[protocol] }));
  });
});

function Scenario({ draft, onChange }: Pick<ChoicesProps, 'draft' | 'onChange'>) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  return (
    <SelectField
      label={texts.scenario}
      value={draft.scenario}
      choices={useLocalizedResource(SCENARIO_CHOICES).data ?? []}
      onChange={(scenario) => onChange({ scenario })}
    />
  );
}

function Story({ draft, onChange }: Pick<ChoicesProps, 'draft' | 'onChange'>) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const contents = useTexts(CHAPTER_LIST_TEXTS);
  const { story } = draft;
  const choices = TOUR_AND_CHAPTERS.flatMap(({ id, together }) =>
    together ? [] : { value: id, label: contents[id].title },
  );
  // A link may name a chapter that isn't in the list.
  const isListed = choices.some(({ value }) => value === story) || contents[story] === undefined;
  return (
    <SelectField
      label={texts.story}
      value={story}
      choices={isListed ? choices : [...choices, { value: story, label: contents[story].title }]}
      onChange={(story) => onChange({ story })}
    />
  );
}

/** The challenge and its variant: one for everybody, or a random one for each reader. */
function Challenge({ draft, faults, onChange }: Pick<ChoicesProps, 'draft' | 'faults' | 'onChange'>) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const { common, pages } = useTexts();
  const titles = useLocalizedResource(CHALLENGE_LIST_TEXTS).data?.titles;
  const levels = useLocalizedResource(LEVEL_TEXTS).data;
  const written = useLocalizedResource(USER_FUNCTION_TEXTS).data;
  const puzzles = useLocalizedResource(PUZZLE_TEXTS).data;
  const choices =
    titles === undefined || levels === undefined || written === undefined || puzzles === undefined
      ? [{ value: draft.challenge, label: '…' }]
      : [
          ...PUZZLES.map(({ id }) => ({
            value: `puzzle-${id}`,
            label: common.labeled(pages.puzzles, puzzleTitleOf(puzzles[id])),
          })),
          ...Object.entries(titles).map(([value, label]) => ({ value, label })),
          ...LEVEL_IDS.map((id) => ({
            value: levelChallengeId(id),
            label: common.labeled(levels.title, levels.titles[id]),
          })),
          ...USER_FUNCTION_EXERCISES.map(({ id }) => ({
            value: exerciseChallengeId(id),
            label: common.labeled(written.title, written.exercises[id].title),
          })),
        ];
  return (
    <div className="builder__pair">
      <SelectField
        label={texts.challenge}
        value={draft.challenge}
        choices={choices}
        onChange={(challenge) => onChange({ challenge })}
      />
      <NumberField
        label={texts.variant}
        unit={draft.variant === '' ? texts.seedHint : undefined}
        text={draft.variant}
        fault={faults.includes('variant') ? texts.numberFault(0, 2 ** 32 - 1) : null}
        onChange={(variant) => onChange({ variant })}
      />
    </div>
  );
}

function Look({ draft, height, onChange }: ChoicesProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const auto = THEME_AWARE_SNIPPETS.includes(draft.kind) ? texts.themes.auto : texts.systemTheme;
  const themes = Object.entries({ ...texts.themes, auto }) as [EmbedDraft['theme'], string][];
  const number = (name: 'width' | 'height', usual?: number) => {
    const isRight =
      parseEmbedSize(draft[name], EMBED_SIZE_LIMITS[name]) !== null || (usual !== undefined && draft[name] === '');
    return (
      <NumberField
        label={texts[name]}
        unit={texts.px}
        text={draft[name]}
        placeholder={usual?.toString()}
        fault={isRight ? null : texts.numberFault(...EMBED_SIZE_LIMITS[name])}
        onChange={(text) => onChange({ [name]: text })}
      />
    );
  };
  return (
    <FieldGroup label={texts.looks}>
      {draft.kind !== 'reveal' && (
        <div className="builder__pair">
          {number('width')}
          {number('height', height)}
        </div>
      )}
      <SelectField
        label={texts.theme}
        value={draft.theme}
        choices={themes.map(([value, label]) => ({ value, label }))}
        onChange={(theme) => onChange({ theme })}
      />
    </FieldGroup>
  );
}
