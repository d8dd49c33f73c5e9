import { useMemo, useRef } from 'react';
import { runOfRaftGroup } from '../../engine/sim';
import { PROTOCOL_TEXTS, useTexts } from '../../i18n';
import { type Chapter, type CuePosition, runOfChapterAct, sideBySideRunsOfAct } from '../../lessons/chapters';
import type { TimeAxis } from '../../picture/scene/time/time-axis';
import { useSize } from '../../ui';
import { lazyComponent } from '../loading/lazy-component';
import { useAppState } from '../store';
import { ChapterPartLabels, ChapterStepSlider, chapterProgressBarPaths } from './chapter-progress-bar';
import { LanesUpToPlayhead, usePlayheadPosition } from './LanesUpToPlayhead';
import { type ChapterTimelinePaths, chapterTimelinePaths, traceOfChapterAct } from './timeline-paths';
import { chapterTimeAxis } from './timeline-segments';

const Protocols = lazyComponent(
  async () => (await import('./side-by-side/ClientWaitLanes')).ClientWaitLanes,
  () => null,
  [PROTOCOL_TEXTS],
);

interface StoryLineProps {
  readonly chapter: Chapter;
  readonly stops: readonly CuePosition[];
  readonly index: number;
  /** The titles of the chapter's parts. */
  readonly parts: Readonly<Record<string, string>>;
  /** On phones: only the progress bar. */
  readonly compact: boolean;
  readonly onGo: (index: number) => void;
}

const SIDE = 64;
const SIDE_COMPACT = 20;
/** Names of protocols are longer than those of servers. */
const COMPARISON_LABEL_WIDTH = 160;
const LANE = 13;
const LANE_TOGETHER = 18;
const TOP = 12;

/** The run of the current act as a timeline, with the chapter's parts and steps below. */
export function ChapterTimeline({ chapter, stops, index, parts, compact, onGo }: StoryLineProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const { act } = stops[index];
  const actStops = useMemo(() => stops.filter((stop) => stop.act === act), [stops, act]);
  const runs = sideBySideRunsOfAct(chapter.acts[act]);
  const isTogether = runs.length > 1;
  const side = compact ? SIDE_COMPACT : SIDE;
  const left = isTogether && !compact ? COMPARISON_LABEL_WIDTH : side;
  const width = size?.width ?? 0;
  // A comparison starts before its first cue, because clients may be waiting by then.
  const since = isTogether ? chapter.acts[act].scenario.from : undefined;
  const axis = useMemo(
    () => chapterTimeAxis(actStops, left, Math.max(left + 1, width - side), since),
    [actStops, left, side, width, since],
  );
  const group = useAppState((state) => state.session.group);
  const run = useMemo(() => runOfRaftGroup(runOfChapterAct(chapter, act).run, group), [chapter, act, group]);
  const trace = useMemo(() => traceOfChapterAct(run, axis.to), [run, axis.to]);
  const pitch = isTogether ? LANE_TOGETHER : run.config.servers > 5 ? 10 : LANE;
  const count = isTogether ? runs.length : trace.spans.length;
  const lanes = useMemo(
    () => (compact ? [] : Array.from({ length: count }, (_, i) => TOP + i * pitch)),
    [count, compact, pitch],
  );
  const drawing = useMemo(
    () => (compact || isTogether ? null : chapterTimelinePaths(trace, axis, lanes)),
    [trace, axis, lanes, compact, isTogether],
  );
  const isDrawn = stops[index].cue.figure?.type === 'diagram';
  const bar = compact ? 22 : TOP + count * pitch + (isTogether ? 14 : 20);
  return (
    <div ref={box} className={`story-line${compact ? ' is-compact' : ''}`}>
      {width === 0 ? null : (
        <>
          <svg className="story-line__svg" width={width} height={bar + (compact ? 22 : 34)} aria-hidden="true">
            {drawing === null || isDrawn ? null : <ChapterLanes drawing={drawing} lanes={lanes} axis={axis} />}
            {isTogether && !compact ? <Protocols runs={runs} lanes={lanes} axis={axis} /> : null}
            <Bar stops={actStops} axis={axis} y={bar} />
            {compact ? null : (
              <ChapterPartLabels stops={actStops} axis={axis} y={bar + 27} index={index} parts={parts} />
            )}
            <PlayheadHandle axis={axis} top={compact || isDrawn ? bar : 0} y={bar} r={9} />
          </svg>
          <ChapterStepSlider stops={actStops} all={stops} axis={axis} y={bar} index={index} parts={parts} onGo={onGo} />
        </>
      )}
    </div>
  );
}

interface LanesProps {
  readonly drawing: ChapterTimelinePaths;
  readonly lanes: readonly number[];
  readonly axis: TimeAxis;
}

/** The timeline of the whole run, revealed up to the play head. */
export function ChapterLanes({ drawing, lanes, axis }: LanesProps) {
  const { server } = useTexts().common;
  return (
    <LanesUpToPlayhead names={lanes.map((_, i) => server(i + 1))} lanes={lanes} axis={axis}>
      <path className="story-line__rail" d={drawing.rails} />
      {Object.entries(drawing.lines).map(([look, d]) => (
        <path key={look} className={`story-line__message is-${look}`} d={d} />
      ))}
      {Object.entries(drawing.lanes).map(([look, d]) => (
        <path key={look} className={`story-line__lane is-${look}`} d={d} />
      ))}
      {drawing.crashes.map(({ x, y }) => (
        <path
          key={`${x} ${y}`}
          className="story-line__crash"
          d={`M${x - 3.5} ${y - 3.5}l7 7M${x + 3.5} ${y - 3.5}l-7 7`}
        />
      ))}
    </LanesUpToPlayhead>
  );
}

/** The parts of the chapter as a progress bar, with a tick for each step. */
function Bar({
  stops,
  axis,
  y,
}: {
  readonly stops: readonly CuePosition[];
  readonly axis: TimeAxis;
  readonly y: number;
}) {
  const seen = useRef<SVGRectElement>(null);
  usePlayheadPosition(axis, (x) => seen.current?.setAttribute('width', String(Math.max(0, x))));
  const { bar, ticks } = useMemo(() => chapterProgressBarPaths(stops, axis, y), [stops, axis, y]);
  return (
    <>
      <path className="story-line__bar" d={bar} />
      <path className="story-line__tick" d={ticks} />
      <clipPath id="story-seen">
        <rect ref={seen} x={0} y={y - 10} height={20} width={0} />
      </clipPath>
      <g clipPath="url(#story-seen)">
        <path className="story-line__bar is-seen" d={bar} />
        <path className="story-line__tick is-seen" d={ticks} />
      </g>
    </>
  );
}

interface HeadProps {
  readonly axis: TimeAxis;
  readonly top: number;
  readonly y: number;
  /** The radius of the handle, in pixels. */
  readonly r: number;
}

/** The play head: a vertical line with a handle on the bar. */
export function PlayheadHandle({ axis, top, y, r }: HeadProps) {
  const head = useRef<SVGGElement>(null);
  usePlayheadPosition(axis, (x) => head.current?.setAttribute('transform', `translate(${x} 0)`));
  return (
    <g ref={head} className="story-line__head">
      <path d={`M0 ${top}V${y}`} />
      <circle cy={y} r={r} />
    </g>
  );
}
