import { useDeferredValue, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { textOfParts } from '../../activities/chapter/text-of-parts';
import { TOUR_PARTS, type TourPart } from '../../activities/chapter/tour-parts';
import { coversAll } from '../../activities/code-editor/changed-range';
import { savedTexts } from '../../activities/editor/saved-texts';
import { useEditorText } from '../../activities/editor/useEditorText';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { compileLesson, type FigureOptions, parseScenario } from '../../engine/scenario-text';
import { forAudience } from '../../engine/share/for-audience';
import { LIVE_CLUSTER, threeSites } from '../../figure/live-cluster';
import { ShadowFigure } from '../../figure/ShadowFigure';
import { EMBED_BUILDER_TEXTS, FIGURE_TEXTS, languageSuffix, useLocalizedResource, useTexts } from '../../i18n';
import { lastRunAddress } from '../../store/address/last-viewed-run';
import { updateHistoryState } from '../../store/address/url-writer';
import { chapterLectureAddress, editorAddress } from '../../store/route';
import { Button, SegmentedControl, SelectField, TextField } from '../../ui';
import { PrivateLink } from '../../views/PrivateLink';
import { BLOG_TOOLS } from './blog-tools';
import { DownloadButton } from './DownloadButton';
import { FigureOptionFields } from './FigureOptionFields';
import type { FilesPlace } from './FilesPlace';
import {
  estimateFigureHeight,
  FIGURE_CODE_KINDS,
  type FigureCodeKind,
  figureCode,
  withFigureLine,
} from './figure-code';
import { folderAddressOf } from './folder-address';
import { InstallSteps } from './InstallSteps';
import { OwnFigure } from './OwnFigure';
import { useDraft } from './useDraft';

const SOURCES = ['live', 'sites', 'part', 'own'] as const;
type Source = (typeof SOURCES)[number];

const PLAYS = {
  live: ['live'],
  sites: ['live'],
  part: ['steps', 'loop'],
  own: ['steps', 'loop', 'still', 'live'],
} as const;

/** The tour's section on partitions. It's the default part, and it stands in for a live cluster in image exports. */
const PARTITION = { tour: 'tour', stepId: 'two-leaders' };

interface FigureDraft {
  readonly source: Source;
  readonly partKey?: string;
  /** The options for the built-in figures. An author's own scenario has its options in its text. */
  readonly chosen?: Partial<Record<Source, FigureOptions>>;
  /** The saved text that this page created. Any other may be a lesson that's in use, so edits go to a copy. */
  readonly textKey?: string;
  readonly kind: FigureCodeKind;
}

const textOfPart = (part: TourPart) =>
  forAudience({ text: textOfParts(part.title, [part]) }).text.replace(/\n{3,}/g, '\n\n');

const isAllSelected = (field: HTMLTextAreaElement) => coversAll(field.value, field.selectionStart, field.selectionEnd);

export function FigureBuilder({ given, place }: { readonly given: string | null; readonly place: FilesPlace }) {
  const { figure: texts, files, part: partLabel } = useTexts(EMBED_BUILDER_TEXTS);
  const figureTexts = useTexts(FIGURE_TEXTS);
  const { language, stage } = useTexts();
  const { examples } = stage.sites;
  const [draft, setDraft] = useDraft<FigureDraft>(`figure.${given ?? ''}`, () => ({
    source: given === null ? 'live' : 'own',
    kind: FIGURE_CODE_KINDS[0],
  }));
  const { source, partKey, chosen, kind } = draft;
  const change = (fields: Partial<FigureDraft>) => setDraft({ ...draft, ...fields });
  const [link] = useState({ text: given, run: null });
  const own = useEditorText(link, texts.first);
  const isSample = link.text === null && own.saved === null && own.text.trim() !== '';
  const setText = (text: string, replacesAll = false) => {
    const isNew = savedTexts().every((saved) => saved.text !== text);
    const textKey = own.typeInto(draft.textKey, text, replacesAll);
    if (isNew) change({ textKey });
  };
  const wasAllSelected = useRef(false);
  // React's `onBeforeInput` doesn't fire for deletions.
  const watchSelection = (field: HTMLTextAreaElement | null) => {
    if (field !== null)
      field.onbeforeinput = () => {
        wasAllSelected.current = isAllSelected(field);
      };
  };
  // The editor continues the same saved text, so its changes are here after Back, even if it starts a new one.
  const handToEditor = () => {
    if (!isSample) setText(own.text);
    if (given === null) updateHistoryState({ text: undefined });
  };

  const loaded = useLocalizedResource(source === 'part' ? TOUR_PARTS : null);
  const parts = (source === 'part' && loaded.data) || [];
  const part =
    parts.find(({ key }) => key === partKey) ??
    parts.find(({ steps }) => steps.some(({ id }) => id === PARTITION.stepId));
  const builtIn = useMemo(() => {
    const live = source === 'sites' ? `${threeSites(examples)}\nelect S1\nfigure live` : LIVE_CLUSTER;
    const original = source === 'live' || source === 'sites' ? live : part ? textOfPart(part) : '';
    const options = chosen?.[source];
    return options && original ? withFigureLine(original, options) : original;
  }, [source, part, chosen, examples]);
  const text = source !== 'own' ? builtIn : isSample ? texts.first : own.text;
  const deferred = useDeferredValue(text);
  // Only typing is deferred, because a running figure can hold up a deferred value for seconds.
  const shown = source === 'own' ? deferred : text;
  const [cursorLine, setCursorLine] = useState(0);
  const lesson = useMemo(() => compileLesson(shown), [shown]);
  const [run, runForAudience] = useMemo(() => {
    // A part with its usual options is exported from its tour, which knows the central steps.
    if (source === 'live' || (source === 'part' && !chosen?.part) || !lesson.ok) return [];
    const [{ run }] = lesson.value.scenes;
    // Nobody can crash a site in an image, so a short story does.
    const story = `# ${texts.sources.sites}\n${lesson.value.text}\n${texts.sitesStory(examples[0], examples[1], examples[2])}`;
    const told = source === 'sites' ? compileLesson(story) : lesson;
    return [told.ok ? told.value.scenes[0].run : run, forAudience(run)].map((one) => encodeAnyRun(one));
  }, [lesson, source, chosen, texts, examples]);
  const parsed = useMemo(() => parseScenario(text), [text]);
  const options = parsed.ok ? parsed.value.figure : null;

  const folder = folderAddressOf(place.typed);
  const isFolderWrong = folder === null && place.typed.trim() !== '';
  const height = useMemo(() => estimateFigureHeight(shown), [shown]);
  const sandbox = options?.sandbox === true;
  const code = figureCode(kind, { text, base: folder ?? '', language, sandbox, height, notice: texts.notice });
  const chapter = run ? 'own' : (part?.tour.id ?? PARTITION.tour);
  return (
    <section className="builder__main builder__main--figure">
      <div className="builder__sources">
        <SegmentedControl
          label={texts.source}
          value={source}
          choices={SOURCES.map((value) => ({ value, label: texts.sources[value] }))}
          onChange={(source) => change({ source })}
        />
      </div>
      <div className="builder__column">
        {loaded.failed && <Button onClick={loaded.retry}>{texts.retry}</Button>}
        {part && (
          <SelectField
            quiet
            label={partLabel}
            value={part.key}
            choices={parts.map(({ key, title }, i) => ({ value: key, label: `${i + 1}. ${title}` }))}
            onChange={(partKey) => change({ partKey, chosen: { ...chosen, part: undefined } })}
          />
        )}
        {source === 'own' && (
          <>
            <textarea
              ref={watchSelection}
              translate="no"
              className="input builder__source"
              aria-label={texts.text}
              value={text}
              rows={8}
              spellCheck={false}
              autoCapitalize="off"
              onChange={({ target }) => setText(target.value, wasAllSelected.current || isAllSelected(target))}
              onSelect={({ currentTarget: { value, selectionStart } }) =>
                setCursorLine(value.slice(0, selectionStart).split('\n').length)
              }
            />
            <PrivateLink href={editorAddress(text)} onClick={handToEditor}>
              {texts.edit}
            </PrivateLink>
          </>
        )}
        {source === 'own' && lesson.ok ? (
          <OwnFigure lesson={lesson.value} line={cursorLine} />
        ) : (
          shown !== '' && (
            <ShadowFigure portal={createPortal} className="builder__figure" text={shown} texts={figureTexts} />
          )
        )}
        {source === 'live' && <p className="builder__hint">{texts.aboutLive}</p>}
      </div>
      <div className="builder__column">
        <h2>{texts.tool}</h2>
        <div className="builder__tools">
          <SegmentedControl
            label={texts.tool}
            value={kind}
            choices={FIGURE_CODE_KINDS.map((value, i) => ({ value, label: i === 0 ? texts.plainHtml : value }))}
            onChange={(kind) => change({ kind })}
          />
        </div>
        <InstallSteps kind={kind} base={folder} code={lesson.ok ? code : null} />
        <details>
          <summary>{texts.options}</summary>
          <div className="builder__column">
            {(kind === 'React' || BLOG_TOOLS[kind].base !== undefined) && (
              <>
                <TextField
                  label={texts.folder}
                  inputMode="url"
                  spellCheck={false}
                  placeholder="/blog/"
                  value={place.typed}
                  aria-invalid={isFolderWrong}
                  onChange={place.type}
                />
                {isFolderWrong && (
                  <p className="builder__warning" role="status">
                    {files.wrong}
                  </p>
                )}
              </>
            )}
            {options && (
              <FigureOptionFields
                options={options}
                plays={PLAYS[source]}
                isArrangedByStep={
                  lesson.ok && lesson.value.scenes.some(({ steps }) => steps.some(({ view }) => view.arrangement))
                }
                onChange={(changed) =>
                  source === 'own'
                    ? setText(withFigureLine(text, changed))
                    : change({ chosen: { ...chosen, [source]: changed } })
                }
              />
            )}
            <a href={`article${languageSuffix(language)}.html`}>{texts.article}</a>
          </div>
        </details>
        <div className="wrap">
          {texts.noScripts}
          <DownloadButton
            address={chapterLectureAddress({ chapter, run, stepId: null })}
            stepId={part?.id ?? PARTITION.stepId}
            disabled={!lesson.ok}
          />
        </div>
        <a href={iframeBuilderAddress(part, runForAudience)}>{texts.toIframe}</a>
      </div>
    </section>
  );
}

/** Opens the iframe builder with the same content, or else with the run that the author saw last. */
function iframeBuilderAddress(part: TourPart | undefined, run: string | undefined): string {
  if (part) return `#embed&story=${part.tour.id}&cue=${part.id}&to=${part.steps[part.steps.length - 1].id}`;
  return `#embed&${run ? `run=${run}` : (lastRunAddress()?.slice(1) ?? 'servers=5')}`;
}
