import './share.css';
import { useMemo, useState } from 'react';
import type { Violation } from '../../engine/invariants/safety-property';
import { findProtocolViolations } from '../../engine/protocols/find-violations';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { createLookaheadTrace } from '../../engine/trace/find-transitions';
import { frameAt } from '../../engine/trace/frame-at';
import type { Trace } from '../../engine/trace/trace-types';
import { drawInstant } from '../../figure/draw-instant';
import type { Drawing, DrawingOptions } from '../../figure/draw-stills';
import {
  DIALOG_TEXTS,
  formatInstant,
  formatPercent,
  NOTICE_TEXTS,
  PLAYBACK_TOOL_TEXTS,
  useScenarioName,
  useTexts,
} from '../../i18n';
import { pictureOfRun } from '../../steps/step-stage';
import { type AppStore, latestViolationOf, useAppState, useAppStore } from '../../store';
import { publicPageUrl } from '../../store/address/public-url';
import { downloadRunFile } from '../../store/commands/download-run';
import { scenarioAddress } from '../../store/route';
import { violationSentence } from '../../store/texts/violation-text';
import { Button, Checkbox, Icon, SelectField } from '../../ui';
import { useNarrator } from '../../views/explain/load-narrator';
import { describeStage } from '../../views/screen-reader/describe-stage';
import { useIsScenarioModified } from '../../views/useIsScenarioModified';
import {
  CLIPBOARD_FORMATS,
  type ClipboardContent,
  type ClipboardFormat,
  formatForClipboard,
} from './clipboard-formats';
import { drawCaptioned, EXPORT_IMAGE_SIZE } from './draw-captioned';
import { canEncodeVideo, renderVideo, type VideoJob } from './render-video';
import { svgToPng } from './svg-file';
import { useExportJob } from './useExportJob';
import { MAX_VIDEO_FRAMES, VIDEO_FRAME_MS, videoFrameTimes, videoFrameTimesUpTo } from './video-frame-times';

interface ExportOptionsProps {
  /** The full link to this run at this time. */
  readonly address: string;
}

/** Exports the current moment as text, an embed, Markdown, a picture, or a video. */
export function ExportOptions({ address }: ExportOptionsProps) {
  return (
    <>
      <TextCopies address={address} />
      <Pictures />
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
  const isChanged = useIsScenarioModified();
  const run =
    isChanged && name !== null
      ? [protocolOverrides?.name, header.changed(name)].filter(Boolean).join(' · ')
      : header.run(name, seed);
  return (time) => at(run, formatInstant(time));
}

/** Returns a function that explains the latest notable event in a sentence, which is empty if there's none. */
function useSentence(): (trace: Trace, time: number) => string {
  const narrator = useNarrator();
  return (trace, time) => {
    const found = narrator.headline(trace, time);
    return found === null ? '' : narrator.explain(trace, found).why;
  };
}

function TextCopies({ address }: ExportOptionsProps) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).share;
  const { stage, app } = useTexts();
  const { header } = app;
  const title = useTitle();
  const sentence = useSentence();
  const [kind, setKind] = useState<ClipboardFormat>('markdown');
  const [copied, setCopied] = useState<string | null>(null);
  const trace = useAppState((state) => state.session.trace);
  const time = useAppState((state) => state.playback.time);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the texts follow the language of the page.
  const parts = useMemo<ClipboardContent>(
    () => ({
      address,
      title: title(time),
      sentence: sentence(trace, time),
      description: describeStage(store, stage),
    }),
    [store, address, trace, time],
  );
  const text = formatForClipboard(kind, parts);
  const copy = () => {
    navigator.clipboard?.writeText(text).then(
      () => setCopied(text),
      () => setCopied(null),
    );
  };
  return (
    <section className="share-part">
      <h3>{texts.text}</h3>
      <SelectField
        label={texts.kind}
        value={kind}
        choices={CLIPBOARD_FORMATS.map((value) => ({ value, label: texts.kinds[value] }))}
        onChange={setKind}
      />
      <textarea
        translate="no"
        className="input address"
        aria-label={texts.kinds[kind]}
        readOnly
        rows={4}
        value={text}
        onFocus={(event) => event.target.select()}
      />
      <div className="wrap">
        <Button icon={<Icon name={copied === text ? 'check' : 'share'} />} onClick={copy}>
          {copied === text ? texts.copied : texts.copy}
        </Button>
        <span className="unseen" role="status">
          {copied === text ? header.copied : ''}
        </span>
      </div>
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
  const { rulesOff, switches } = useTexts(DIALOG_TEXTS);
  const notes = useTexts(NOTICE_TEXTS);
  const { stage } = useTexts();
  const [isCaptioned, setCaptioned] = useState(false);
  const warningsAt = (trace: Trace, time: number, broken: Violation<string> | null) => {
    const off = frameAt(trace, time).options.off.map((id) => switches[id]?.name ?? id);
    return {
      broken: broken === null ? '' : violationSentence(broken, notes),
      off: off.length === 0 ? '' : rulesOff(off),
    };
  };
  /** A PNG or a video can't adapt to its viewer's theme, so it uses the page's. */
  const lookOf = (adapts: boolean): DrawingOptions => {
    const theme = adapts ? 'auto' : document.documentElement.dataset.theme === 'light' ? 'light' : 'dark';
    return { texts: stage, theme, hasBackground: true };
  };
  const prepare: FilmingProps['prepare'] = async (trace, until) => {
    const violations = await findProtocolViolations(trace.run, until);
    const view = pictureOfRun(trace.run);
    return (time, since) => {
      const broken = latestViolationOf(violations, time);
      const caption = {
        title: title(time),
        sentence: sentence(trace, time),
        ...warningsAt(trace, time, broken),
        foot: site === null ? 'Raftarium' : `${site}${place && `${place}&t=${formatLinkTime(time)}`}`,
      };
      const animation = since === undefined ? null : { from: { trace, time: since, view }, lead: 1, settle: 0 };
      return drawCaptioned({ trace, time, view, animation, broken }, caption, lookOf(false));
    };
  };
  const draw = async (adapts: boolean) => {
    const { trace } = store.getState().session;
    const time = store.time();
    if (isCaptioned) return (await prepare(trace, time))(time);
    const broken = latestViolationOf(await findProtocolViolations(trace.run, time), time);
    const warnings = Object.values(warningsAt(trace, time, broken))
      .join(' ')
      .trim();
    return drawInstant({ trace, time, broken, sentence: warnings }, lookOf(adapts));
  };
  const saveSvg = async () => saveFile(store, new Blob([(await draw(true)).svg], { type: 'image/svg+xml' }), 'svg');
  const savePng = async () => {
    const { svg, width, height } = await draw(false);
    saveFile(store, await svgToPng(svg, width, height, 2), 'png');
  };
  return (
    <section className="share-part">
      <h3>{texts.picture}</h3>
      <p>{texts.pictureHint}</p>
      <Checkbox label={texts.captioned} checked={isCaptioned} onChange={setCaptioned} />
      <div className="wrap">
        <Button icon={<Icon name="save" />} onClick={saveSvg}>
          SVG
        </Button>
        <Button icon={<Icon name="save" />} onClick={savePng}>
          PNG
        </Button>
      </div>
      <VideoExport prepare={prepare} />
    </section>
  );
}

/** Downloads a file named after the run and the current time. */
function saveFile(store: AppStore, blob: Blob | null, ending: string): void {
  if (blob === null) store.notify({ type: 'notSaved' });
  else downloadRunFile(store, blob, `${Math.floor(store.time() / 1000)}ms.${ending}`);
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
