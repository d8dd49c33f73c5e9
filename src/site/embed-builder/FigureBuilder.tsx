import { useMemo, useState } from 'react';
import { TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { idOfKey, latestText } from '../../activities/editor/saved-texts';
import { addressForReaders, addressOfScenario } from '../../activities/editor/useEditorText';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { compileLesson, type FigureOptions } from '../../engine/scenario-text';
import { withFigureLine } from '../../engine/scenario-text/figure-line';
import { forAudience } from '../../engine/share/for-audience';
import { LIVE_CLUSTER, threeSites } from '../../figure/live-cluster';
import { EMBED_BUILDER_TEXTS, languageSuffix, useLocalizedResource, useTexts } from '../../i18n';
import { Share } from '../../presenting/share/Share';
import { iframeAddressOfPart, partOfTour, textOfPart } from '../../presenting/share/tour-figures';
import { useDraft } from '../../presenting/share/useDraft';
import { whyNoSteps } from '../../steps/drafts/why-no-steps';
import { lastRunAddress } from '../../store/address/last-viewed-run';
import { chapterAddress, chapterLectureAddress, editorAddress, savedScenarioAddress } from '../../store/route';
import { Button, SegmentedControl, SelectField } from '../../ui';
import { PrivateLink } from '../../views/PrivateLink';
import { ToFigureButton } from './ToFigureButton';

const SOURCES = ['live', 'sites', 'part', 'own'] as const;
type Source = (typeof SOURCES)[number];

/** The tour's section on partitions. It's the default part, and it stands in for a live cluster in image exports. */
const PARTITION = { tour: 'tour', stepId: 'two-leaders' };

interface FigureDraft {
  readonly source: Source;
  readonly partKey?: string;
  /** The options for the built-in figures. An author's own scenario has its options in its text. */
  readonly chosen?: Partial<Record<Source, FigureOptions>>;
}

interface FigureBuilderProps {
  /** The scenario, or the step of a tour, that the author came with. */
  readonly given: string | null;
  readonly tour: string | null;
  readonly stepId: string | null;
}

export function FigureBuilder({ given, tour, stepId }: FigureBuilderProps) {
  const { figure: texts, part: partLabel } = useTexts(EMBED_BUILDER_TEXTS);
  const { language, stage } = useTexts();
  const { examples } = stage.sites;
  const [draft, setDraft] = useDraft<FigureDraft>(`figure.${given ?? (tour ? `${tour}/${stepId}` : '')}`, () => ({
    source: given !== null ? 'own' : tour ? 'part' : 'live',
  }));
  const { source, partKey, chosen } = draft;
  const change = (fields: Partial<FigureDraft>) => setDraft({ ...draft, ...fields });
  const [saved] = useState(() => (given === null ? latestText() : null));
  const own = given ?? saved?.text;

  const loaded = useLocalizedResource(source === 'part' ? TOUR_PARTS : null);
  const parts = (source === 'part' && loaded.data) || [];
  const part =
    parts.find(({ key }) => key === partKey) ??
    partOfTour(parts, tour ?? '', stepId) ??
    partOfTour(parts, PARTITION.tour, PARTITION.stepId);
  const builtIn = useMemo(() => {
    const live = source === 'sites' ? `${threeSites(examples)}\nelect S1\nfigure live` : LIVE_CLUSTER;
    const original = source === 'live' || source === 'sites' ? live : part ? textOfPart(part) : '';
    const options = chosen?.[source];
    return options && original ? withFigureLine(original, options) : original;
  }, [source, part, chosen, examples]);
  const text = source === 'own' ? own || texts.first : builtIn;
  const lesson = useMemo(() => compileLesson(text), [text]);
  const [run, runForAudience] = useMemo(() => {
    // A part with its usual options is exported from its tour, which knows the central steps.
    if (source === 'live' || (source === 'part' && !chosen?.part) || !lesson.ok) return [];
    const [{ run }] = lesson.value.scenes;
    // Nobody can crash a site in an image, so a short story does.
    const story = `# ${texts.sources.sites}\n${lesson.value.text}\n${texts.sitesStory(examples[0], examples[1], examples[2])}`;
    const told = source === 'sites' ? compileLesson(story) : lesson;
    return [told.ok ? told.value.scenes[0].run : run, forAudience(run)].map((one) => encodeAnyRun(one));
  }, [lesson, source, chosen, texts, examples]);
  const chapter = run ? 'own' : (part?.tour.id ?? PARTITION.tour);
  const onOptions = (changed: FigureOptions) => change({ chosen: { ...chosen, [source]: changed } });
  // A live cluster has no run of its own, so its iframe shows the run that the author saw last.
  const lastRun = lastRunAddress()?.slice(1);
  const lastShown = useMemo(() => decodeAnyRun(/^run=([\w-]+)/.exec(lastRun ?? '')?.[1] ?? ''), [lastRun]);
  const fields = runForAudience ? `run=${runForAudience}` : (lastRun ?? 'servers=5');
  return (
    <section className="builder__main builder__main--figure">
      <div className="builder__sources">
        <SegmentedControl
          label={texts.source}
          value={source}
          choices={SOURCES.map((value) => ({ value, label: texts.sources[value] }))}
          onChange={(source) => change({ source })}
        />
        {lastShown.ok && whyNoSteps(lastShown.value) === null && given === null && (
          <ToFigureButton label={texts.lastRun} fields={lastRun ?? ''} />
        )}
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
          <PrivateLink className="button" href={saved ? savedScenarioAddress(idOfKey(saved.key)) : editorAddress(text)}>
            {texts.edit}
          </PrivateLink>
        )}
        {source === 'live' && <p className="share__hint">{texts.aboutLive}</p>}
      </div>
      {text !== '' && (
        <Share
          first="page"
          isPartChosen={source !== 'own'}
          identity={source === 'own' ? saved?.key : source}
          link={
            part && !run
              ? chapterAddress({ chapter, stepId: part.id })
              : lesson.ok
                ? addressForReaders(lesson.value)
                : addressOfScenario(text, null, true)
          }
          page={{
            figure:
              source === 'own'
                ? { text }
                : { text, plays: source === 'part' ? ['steps', 'loop'] : ['live'], onOptions },
            iframe: part ? iframeAddressOfPart(part) : `#embed&${fields}`,
          }}
          lecture={lesson.ok ? chapterLectureAddress({ chapter, run, stepId: null }) : null}
          stepId={part?.id ?? PARTITION.stepId}
          downloadNote={source === 'live' && texts.liveStandIn}
        />
      )}
      <a href={`article${languageSuffix(language)}.html`}>{texts.article}</a>
    </section>
  );
}
