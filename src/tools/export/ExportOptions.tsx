import { frameAt } from '../../engine/trace/frame-at';
import { nextTurn } from '../../store/next-turn';
import { isolated } from '../../ui/text-direction';
import './share.css';
import { useCallback, useMemo, useState } from 'react';
import type { Violation } from '../../engine/invariants/safety-property';
import { findProtocolViolations } from '../../engine/protocols/find-violations';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { createLookaheadTrace } from '../../engine/trace/find-transitions';
import type { Trace } from '../../engine/trace/trace-types';
import { type Drawing, drawStills } from '../../figure/draw-stills';
import { formatInstant, formatPercent, NOTICE_TEXTS, PLAYBACK_TOOL_TEXTS, useScenarioName, useTexts } from '../../i18n';
import { isComparing, latestViolationOf, useAppState, useAppStore, useFrameSelector } from '../../store';
import { publicPageUrl } from '../../store/address/public-url';
import { lazyComponent } from '../../store/loading/lazy-component';
import { scenarioAddress } from '../../store/route';
import { violationSentence } from '../../store/texts/violation-text';
import { Button, Checkbox, Icon, SelectField } from '../../ui';
import { CodeToCopy } from '../../views/CodeToCopy';
import { describeStage } from '../../views/screen-reader/describe-stage';
import { momentOf, useShownView } from '../../views/screen-reader/shown-view';
import { useIsScenarioModified } from '../../views/useIsScenarioModified';
import { hasSituations, narrateSituation } from '../../views/why/narrate-situation';
import { useNarration } from '../../views/why/useNarration';
import { useSituation } from '../../views/why/useSituation';
import { ComparisonExport } from '../compare/ComparisonExport';
import {
  CLIPBOARD_FORMATS,
  type ClipboardContent,
  type ClipboardFormat,
  formatForClipboard,
} from './clipboard-formats';
import { drawCaptioned, EXPORT_IMAGE_SIZE } from './draw-captioned';
import { ImageExport, lookOfPage, type PageLook, saveFile } from './ImageExport';
import { canEncodeVideo, renderVideo, type VideoJob } from './render-video';
import { useExportJob } from './useExportJob';
import { useRulesOffText } from './useRulesOffText';
import { MAX_VIDEO_FRAMES, VIDEO_FRAME_MS, videoFrameTimes, videoFrameTimesUpTo } from './video-frame-times';

interface ExportOptionsProps {
  /** The full link to this run at this time. */
  readonly address: string;
}

/** Exports the current moment as a picture, a video, text, an embed, or Markdown. */
export function ExportOptions({ address }: ExportOptionsProps) {
  const isDiagramOpen = useAppState(({ view }) => view.sideView === 'diagram');
  const hasComparison = useAppState(isComparing);
  // On a phone, the diagram replaces the stage.
  const hasStage = useShownView().view !== undefined;
  return (
    <>
      {isDiagramOpen && <SequenceOffer />}
      {hasComparison ? <ComparisonExport /> : (hasStage || !isDiagramOpen) && <Pictures />}
      {!isDiagramOpen && <SequenceOffer />}
      <TextCopies address={address} />
    </>
  );
}

/** Returns a function that makes a title from the run's name and a time, such as "Seed 8, at 600 ms". */
function useTitle(): (time: number) => string {
  const { app, protocolOverrides } = useTexts();
  const { header } = app;
  const { at } = useTexts(PLAYBACK_TOOL_TEXTS).share;
  const name = useScenarioName(useAppState((state) => state.session.scenario));
  const seed = useAppState((state) => state.session.run.seed);
  const sites = useFrameSelector(({ network }) => network.sites);
  const layout = sites?.map((site) => `${isolated(site.name)} (${site.servers.length})`).join(' + ');
  const isChanged = useIsScenarioModified();
  const run =
    isChanged && name !== null
      ? [protocolOverrides?.name, header.changed(name)].filter(Boolean).join(' · ')
      : (layout ?? header.run(name, seed));
  return (time) => at(run, formatInstant(time));
}

/** Returns a function that narrates any moment, for a video's frames or a stage without a caption. */
function useSentence(): (trace: Trace, time: number) => string {
  const narration = useNarration(useAppState(({ session }) => session.trace));
  const { narrator } = narration;
  const inWords = useShownView().view?.without?.includes('keys');
  return (trace, time) => {
    if (hasSituations(trace))
      return narrateSituation(trace, frameAt(trace, time), { ...narration, isOwn: false, inWords }).says;
    const found = narrator.headline(trace, time);
    return found === null ? '' : narrator.explain(trace, found).why;
  };
}

/** The caption on the screen, or the one that a notice such as "Saved" is covering. */
function useCaption(): string | undefined {
  const { caption, view } = useShownView();
  const covered = useSituation(view?.without?.includes('keys'));
  return caption ?? covered?.says;
}

function TextCopies({ address }: ExportOptionsProps) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).share;
  const { stage } = useTexts();
  const title = useTitle();
  const sentence = useSentence();
  const caption = useCaption();
  const [kind, setKind] = useState<ClipboardFormat>('markdown');
  const trace = useAppState((state) => state.session.trace);
  const time = useAppState((state) => state.playback.time);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the texts follow the language of the page.
  const parts = useMemo<ClipboardContent>(
    () => ({
      address,
      title: title(time),
      sentence: caption ?? sentence(trace, time),
      description: describeStage(store, stage),
    }),
    [store, address, trace, time, caption],
  );
  return (
    <section className="share-part">
      <h3>{texts.text}</h3>
      <SelectField
        label={texts.kind}
        value={kind}
        choices={CLIPBOARD_FORMATS.map((value) => ({ value, label: texts.kinds[value] }))}
        onChange={setKind}
      />
      <CodeToCopy name={texts.kinds[kind]} variant="outline" text={formatForClipboard(kind, parts)} />
    </section>
  );
}

function Pictures() {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).share;
  const title = useTitle();
  const sentence = useSentence();
  const scenario = useAppState(({ session }) => session.scenario);
  // Print a link only for an unmodified scenario, because a link to any other run is too long to type from a picture.
  const place = useIsScenarioModified() || scenario === null ? '' : scenarioAddress(scenario);
  const site = publicPageUrl();
  const rulesOff = useRulesOffText();
  const notes = useTexts(NOTICE_TEXTS);
  const { stage } = useTexts();
  const [isCaptioned, setCaptioned] = useState(false);
  const shown = useShownView();
  const onScreen = useCaption();
  const pausedAt = useAppState(({ playback }) => playback.time);
  const warningsAt = (trace: Trace, time: number, broken: Violation<string> | null) => ({
    broken: broken === null ? '' : violationSentence(broken, notes),
    off: rulesOff(trace, time),
  });
  const prepare: FilmingProps['prepare'] = async (trace, until) => {
    const violations = await findProtocolViolations(trace.run, until, nextTurn);
    const options = { ...(await lookOfPage()), texts: stage };
    const { view, groups } = momentOf(store);
    return (time, since) => {
      const broken = latestViolationOf(violations, time);
      const caption = {
        title: title(time),
        sentence: (since === undefined && onScreen) || sentence(trace, time),
        ...warningsAt(trace, time, broken),
        foot: site === null ? 'Raftarium' : `${site}${place && `${place}&t=${formatLinkTime(time)}`}`,
      };
      const animation = since === undefined ? null : { from: { trace, groups, time: since, view }, lead: 1, settle: 0 };
      return drawCaptioned({ trace, groups, time, view, animation, broken }, caption, options);
    };
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: it reads the stage from the store, and these say when that changed.
  const draw = useCallback(
    async (look: PageLook) => {
      const moment = momentOf(store);
      const { trace, time } = moment;
      if (isCaptioned) return (await prepare(trace, time))(time);
      const broken = latestViolationOf(await findProtocolViolations(trace.run, time, nextTurn), time);
      const warnings = Object.values(warningsAt(trace, time, broken))
        .join(' ')
        .trim();
      // The layout depends on the stage's size, so use the one on screen.
      const { width, height } = document.querySelector<SVGSVGElement>('#stage .stage-svg')?.viewBox.baseVal ?? {};
      return drawStills([{ ...moment, broken, sentence: warnings, animation: null }], {
        ...look,
        texts: stage,
        width,
        height,
      });
    },
    [store, shown, onScreen, pausedAt, isCaptioned, stage],
  );
  return (
    <section className="share-part">
      <h3>{texts.picture}</h3>
      <ImageExport draw={draw} />
      <Checkbox
        label={site !== null && place !== '' ? texts.captionedWithLink : texts.captioned}
        checked={isCaptioned}
        onChange={setCaptioned}
      />
      <VideoExport prepare={prepare} />
    </section>
  );
}

const SequenceDialog = lazyComponent(
  async () => (await import('../sequence/SequenceExportDialog')).SequenceExportDialog,
);

function SequenceOffer() {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).share;
  const { names } = useTexts().app.tools;
  const [isOpen, setOpen] = useState(false);
  const open = () => {
    store.pause();
    setOpen(true);
  };
  return (
    <section className="share-part">
      <h3>{names.diagram}</h3>
      <p>{texts.sequenceHint}</p>
      <div className="wrap">
        <Button onClick={open}>{texts.exportSequence}</Button>
      </div>
      {isOpen && <SequenceDialog onClose={() => setOpen(false)} />}
    </section>
  );
}

interface FilmingProps {
  /**
   * Returns a function that draws the run at any time up to `until`. That function's `since` is when the video starts.
   */
  readonly prepare: (trace: Trace, until: number) => Promise<(time: number, since?: number) => Drawing>;
}

/** Renders a short video, with progress and a way to cancel. */
function VideoExport({ prepare }: FilmingProps) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).share;
  const hasLoop = useAppState(({ playback }) => playback.loop?.to != null);
  const { running, start, cancel } = useExportJob<'film'>();
  const film = (timesOf: typeof videoFrameTimes) => async (progress: VideoJob['progress']) => {
    store.pause();
    // Use a copy of the trace, because the original may grow.
    const trace = createLookaheadTrace(store.getState().session.trace);
    const times = timesOf(trace, store.time(), store.getState().playback);
    const draw = await prepare(trace, Math.max(...times));
    const frame = async (n: number) => draw(times[n], times[0]).svg;
    const made = await renderVideo({ ...EXPORT_IMAGE_SIZE, count: times.length, frame, progress });
    if (made !== null) saveFile(store, made.blob, made.ending);
  };
  const make = (timesOf: typeof videoFrameTimes) =>
    start('film', film(timesOf), () => store.notify({ type: 'notSaved' }));
  if (running === null) {
    return (
      <>
        <p>{texts.filmHint((MAX_VIDEO_FRAMES * VIDEO_FRAME_MS) / 1000)}</p>
        {canEncodeVideo() ? null : <p>{texts.cannotRecord}</p>}
        <div className="wrap">
          <Button icon={<Icon name="save" />} onClick={() => make(videoFrameTimes)}>
            {hasLoop ? texts.films.loop : texts.films.next}
          </Button>
          <Button icon={<Icon name="save" />} onClick={() => make(videoFrameTimesUpTo)}>
            {texts.films.past}
          </Button>
        </div>
      </>
    );
  }
  const { part } = running;
  return (
    <div className="filming">
      <label>
        {texts.filming} <progress max={1} value={part} /> {formatPercent(Math.round(part * 100) * 10_000)}
      </label>
      <Button onClick={cancel}>{texts.cancel}</Button>
      <p>{texts.keepOpen}</p>
    </div>
  );
}
