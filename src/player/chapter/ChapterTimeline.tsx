import { useMemo, useRef } from 'react';
import { type AnyRun, runOfRaftGroup } from '../../engine/sim';
import { type Chapter, type CuePosition, runOfChapterAct, sideBySideRunsOfAct } from '../../lessons/chapters';
import type { TimeAxis } from '../../picture/scene/time/time-axis';
import { useSize } from '../../ui';
import { LoadBoundary } from '../loading/LoadBoundary';
import { useAppState } from '../store';
import { ChapterPartLabels, ChapterStepSlider, chapterProgressBarPaths, keyMomentPaths } from './chapter-progress-bar';
import { UpToPlayhead, usePlayheadPosition } from './LanesUpToPlayhead';
import { ClientWaitLanes } from './side-by-side/ClientWaitLanes';
import { chapterTimeAxis } from './timeline-segments';

interface StoryLineProps {
  readonly chapter: Chapter;
  readonly positions: readonly CuePosition[];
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
const LANE = 18;
const TOP = 12;

/** The chapter's parts and steps as a progress bar. Where protocols are compared, each has a lane above it. */
export function ChapterTimeline({ chapter, positions, index, parts, compact, onGo }: StoryLineProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const { act } = positions[index];
  const actPositions = useMemo(() => positions.filter((position) => position.act === act), [positions, act]);
  const runs = sideBySideRunsOfAct(chapter.acts[act]);
  const isTogether = runs.length > 1;
  const side = compact ? SIDE_COMPACT : SIDE;
  const left = isTogether && !compact ? COMPARISON_LABEL_WIDTH : side;
  const width = size?.width ?? 0;
  // A comparison starts before its first cue, because clients may be waiting by then.
  const since = isTogether ? chapter.acts[act].scenario.from : undefined;
  const axis = useMemo(
    () => chapterTimeAxis(actPositions, left, Math.max(left + 1, width - side), since),
    [actPositions, left, side, width, since],
  );
  const group = useAppState((state) => state.session.group);
  const run = useMemo(() => runOfRaftGroup(runOfChapterAct(chapter, act).run, group), [chapter, act, group]);
  const count = isTogether && !compact ? runs.length : 0;
  const lanes = useMemo(() => Array.from({ length: count }, (_, i) => TOP + i * LANE), [count]);
  const bar = count === 0 ? 22 : TOP + count * LANE + 14;
  return (
    <div ref={box} className={`story-line${compact ? ' is-compact' : ''}`}>
      {width === 0 ? null : (
        <>
          <svg className="story-line__svg" width={width} height={bar + (compact ? 22 : 34)} aria-hidden="true">
            {isTogether && !compact ? (
              <LoadBoundary>
                <ClientWaitLanes runs={runs} lanes={lanes} axis={axis} />
              </LoadBoundary>
            ) : null}
            <Bar positions={actPositions} run={isTogether ? null : run} axis={axis} y={bar} />
            {compact ? null : (
              <ChapterPartLabels positions={actPositions} axis={axis} y={bar + 27} index={index} parts={parts} />
            )}
            <PlayheadHandle axis={axis} top={count === 0 ? bar : 0} y={bar} r={9} />
          </svg>
          <ChapterStepSlider
            positions={actPositions}
            all={positions}
            axis={axis}
            y={bar}
            index={index}
            parts={parts}
            onGo={onGo}
          />
        </>
      )}
    </div>
  );
}

/** The parts of the chapter as a progress bar, with a tick for each step. */
function Bar({
  positions,
  run,
  axis,
  y,
}: {
  readonly positions: readonly CuePosition[];
  /** Its crashes, cuts and new leaders are marked on the part that has been seen. */
  readonly run: AnyRun | null;
  readonly axis: TimeAxis;
  readonly y: number;
}) {
  const { bar, ticks } = useMemo(() => chapterProgressBarPaths(positions, axis, y), [positions, axis, y]);
  const moments = useMemo(() => run && keyMomentPaths(run, axis, y - 12), [run, axis, y]);
  return (
    <>
      <path className="story-line__bar" d={bar} />
      <path className="story-line__tick" d={ticks} />
      <UpToPlayhead axis={axis}>
        <path className="story-line__bar is-seen" d={bar} />
        <path className="story-line__tick is-seen" d={ticks} />
        <path className="story-line__elected" d={moments?.elected} />
        <path className="story-line__crash" d={moments?.faults} />
      </UpToPlayhead>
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
