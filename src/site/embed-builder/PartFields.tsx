import { STORY_CACHE, storyKeyOf } from '../../activities/chapter/load-story';
import { EMBED_BUILDER_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { type Part, partsOf } from '../../steps/parts';
import type { Story } from '../../steps/step';
import { stepNumbersOf } from '../../steps/step-numbers';
import { SelectField } from '../../ui';
import { type EmbedDraft, lessonOfDraft } from './embed-draft';

const rangeOf = ({ id, steps }: Part) => ({ from: `cue:${id}`, to: `cue:${steps[steps.length - 1].id}` });

/** A draft's tour, chapter, or lesson, along with the chosen part if exactly one is chosen. */
export function useChosenStory(draft: EmbedDraft): { readonly story: Story | null; readonly part?: Part } {
  const key = draft.content === 'story' ? storyKeyOf(draft.story, draft.instant.slice('cue:'.length) || null) : '';
  const story = useLocalizedResource(key === '' ? null : STORY_CACHE, key).data ?? lessonOfDraft(draft);
  const isChosen = (part: Part) => rangeOf(part).from === draft.from && rangeOf(part).to === draft.to;
  return { story, part: partsOf(story?.steps ?? []).find(isChosen) };
}

interface PartFieldsProps {
  readonly draft: EmbedDraft;
  readonly onChange: (fields: Partial<EmbedDraft>) => void;
}

const SEVERAL = ' ';

export function PartFields({ draft, onChange }: PartFieldsProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const { story, part } = useChosenStory(draft);
  if (story === null) return null;
  const parts = partsOf(story.steps);
  const [first, last] = [draft.from, draft.to].map((name) => story.steps.findIndex(({ id }) => `cue:${id}` === name));
  const steps = last < 0 ? story.steps : story.steps.slice(Math.max(0, first), last + 1);
  const numbers = stepNumbersOf(steps);
  const isSeveral = last >= 0 && part === undefined;
  const choose = (id: string) => {
    const chosen = parts.find((one) => one.id === id);
    if (id !== SEVERAL)
      onChange(chosen ? { ...rangeOf(chosen), instant: `cue:${id}` } : { from: '', to: '', instant: '' });
  };
  return (
    <>
      {parts.length > 1 && (
        <SelectField
          label={texts.part}
          value={part?.id ?? (isSeveral ? SEVERAL : '')}
          choices={[
            { value: '', label: texts.allParts },
            ...(isSeveral
              ? [
                  {
                    value: SEVERAL,
                    label: partsOf(steps)
                      .map(({ title }) => title)
                      .join(' · '),
                  },
                ]
              : []),
            ...parts.map(({ id, title }) => ({ value: id, label: title })),
          ]}
          onChange={choose}
        />
      )}
      <SelectField
        label={texts.startStep}
        value={draft.instant}
        choices={steps.map(({ id, sentence }, i) => ({ value: `cue:${id}`, label: `${numbers[i]}. ${sentence.text}` }))}
        onChange={(instant) => onChange({ instant })}
      />
    </>
  );
}
