import { type KeyboardEvent, type PointerEvent, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { movesOf } from '../../../engine/sim';
import { hasAvailability } from '../../../engine/trace/service-record';
import type { AvailabilityPeriod, Trace } from '../../../engine/trace/trace-types';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { preventTouchScroll } from '../../../picture/gestures/prevent-touch-scroll';
import { AvailabilityTrack } from '../../../picture/timeline/AvailabilityTrack';
import { type TimeAxis, timeToX, xToTime } from '../../../picture/timeline/time-axis';
import type { Step } from '../../../steps/step';
import { useAppState, useAppStore, useFrameSelector } from '../../../store';
import { useSize } from '../../../ui';
import { scrubbingHandlers } from '../../../ui/pointer-scrubbing';
import type { EmbedContent } from '../content/embed-content-types';
import { useChapterPosition, useEmbedModel, useEmbedState } from '../embed-context';
import { seekBarEndTime, simulateAhead } from './seek-bar-range';

const SIDE = 12;
const MIDDLE = 23;

/** A slider for the play head, in the terms' colors and with a tick for each move. */
export function EmbedSeekBar() {
  const store = useAppStore();
  const texts = useTexts(EMBED_TEXTS);
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  useEffect(() => preventTouchScroll(box.current), []);
  const { ticks, periods, end, axis } = useAxis(width);
  const time = useAppState((state) => state.playback.time);
  // A screen reader speaks every change of a focused slider, so its value holds still during playback.
  const [isFocused, setFocused] = useState(false);
  const [spoken, setSpoken] = useState({ time, end });
  const isHeld = useEmbedState((state) => state.playing) && isFocused;
  if (!isHeld && (spoken.time !== time || spoken.end !== end)) setSpoken({ time, end });
  const seek = (event: PointerEvent) => {
    const frame = event.currentTarget.getBoundingClientRect();
    const x = ((event.clientX - frame.left) / frame.width) * width;
    store.seek(Math.min(end, Math.max(axis.from, xToTime(axis, x))));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }[event.key];
    const edge = { Home: axis.from, End: end }[event.key];
    if ((step === undefined && edge === undefined) || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    if (edge !== undefined) store.seek(edge);
    else if (event.shiftKey) store.stepMark(step === 1 ? 1 : -1);
    else store.stepEvent(step === 1 ? 1 : -1);
  };
  return (
    <div
      ref={box}
      className="embed__track"
      role="slider"
      tabIndex={0}
      aria-label={texts.track}
      aria-valuemin={Math.round(axis.from / 1000)}
      aria-valuemax={Math.round(spoken.end / 1000)}
      aria-valuenow={Math.round(spoken.time / 1000)}
      aria-valuetext={texts.trackValue(spoken.time, spoken.end)}
      onFocus={() => setFocused(true)}
      onBlur={() => setFocused(false)}
      onKeyDown={onKeyDown}
      {...scrubbingHandlers(seek)}
    >
      {width === 0 ? null : <Bar axis={axis} ticks={ticks} periods={periods} />}
    </div>
  );
}

/** The time axis of the slider, and the moments on it. */
function useAxis(width: number) {
  const model = useEmbedModel();
  const trace = useAppState((state) => state.session.trace);
  const run = useAppState((state) => state.session.run);
  const content = useEmbedState((state) => state.content);
  const { index } = useChapterPosition();
  const player = useEmbedState((state) => state.player);
  const until = model.isUntouched() ? untilOf(content, player?.steps ?? [], index) : null;
  // For an endless run, the axis grows in jumps of up to a quarter, so that its scale doesn't change constantly.
  const horizon = useFrameSelector(useMemo(() => () => grown(trace.horizon), [trace]));
  const { from } = content;
  const end = seekBarEndTime(run, until, horizon, from);
  const [ahead, setAhead] = useState<{ readonly trace: Trace; readonly later: Trace } | null>(null);
  useEffect(() => simulateAhead(trace, end, (later) => setAhead({ trace, later })), [trace, end]);
  const known = ahead?.trace === trace && ahead.later.horizon > trace.horizon ? ahead.later : trace;
  useFrameSelector(useMemo(() => () => trace.leadership.at(-1), [trace]));
  const axis = useMemo(
    (): TimeAxis => ({ from, to: end, left: SIDE, right: Math.max(SIDE + 1, width - SIDE) }),
    [from, end, width],
  );
  const periods = hasAvailability(trace) ? known.leadership : null;
  // A track that has no colors for the terms also gets a tick for each new leader.
  const leaders = periods ? [] : known.marks.filter(({ type }) => type === 'leader');
  const ticks = [...movesOf(run), ...leaders].flatMap(({ at }) => (from <= at && at <= end ? at : []));
  return { ticks, periods, end, axis };
}

/**
 * Where the shown part of the run ends. A chapter may play several runs, so there it's the time of the last step that
 * has the same run as step `index`.
 */
function untilOf({ story, until }: EmbedContent, steps: readonly Step[], index: number): number | null {
  return story === null ? until : (steps.findLast(({ run }) => run === steps[index]?.run)?.time ?? null);
}

function grown(horizon: number): number {
  const step = 2 ** Math.max(0, Math.floor(Math.log2(Math.max(1, horizon))) - 2);
  return Math.ceil(horizon / step) * step;
}

interface BarProps {
  readonly axis: TimeAxis;
  readonly ticks: readonly number[];
  /** Null if the track can't show availability. */
  readonly periods: readonly AvailabilityPeriod[] | null;
}

function Bar({ axis, ticks, periods }: BarProps) {
  const store = useAppStore();
  const seen = useRef<SVGSVGElement>(null);
  const head = useRef<SVGCircleElement>(null);
  useLayoutEffect(() => {
    const place = (time: number) => {
      const x = Math.round(Math.min(axis.right, Math.max(axis.left, timeToX(axis, time))) * 10) / 10;
      head.current?.setAttribute('cx', String(x));
      seen.current?.setAttribute('width', String(x));
    };
    place(store.time());
    return store.subscribeTime(place);
  }, [axis, store]);
  const track = periods ? (
    <AvailabilityTrack periods={periods} axis={axis} y={MIDDLE} />
  ) : (
    <path className="embed__bar" d={`M${axis.left} ${MIDDLE}H${axis.right}`} />
  );
  return (
    <svg width={axis.right + SIDE} height={2 * MIDDLE} aria-hidden="true">
      <g opacity={0.25}>{track}</g>
      <svg ref={seen} width={0} aria-hidden="true">
        {track}
      </svg>
      <path
        className="embed__ticks"
        d={ticks.map((at) => `M${Math.round(timeToX(axis, at))} ${MIDDLE - 6}v-7`).join('')}
      />
      <circle ref={head} className="embed__head" cx={axis.left} cy={MIDDLE} r={8.5} />
    </svg>
  );
}
