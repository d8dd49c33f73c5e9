/**
 * Notifies subscribers when there's something new to draw. Motion updates on every frame. Discrete state, such as
 * roles, logs, and captions, updates together in less frequent "ticks," so that the whole page shows the same moment.
 */

import type { Microseconds } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { rolePeriodAt } from '../../engine/trace/record-key-moments';
import { clusterAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';
import type { Playhead } from './playhead';

/** The minimum time between frames while only timers and the play head are moving, in real milliseconds. */
const CALM_INTERVAL = 48;
/**
 * The minimum time between ticks during playback, in real milliseconds. Nobody can read faster, and it keeps anything
 * from flashing more than three times a second.
 */
const READING_INTERVAL = 180;
/**
 * On a slow device, the time between ticks grows so that motion stays smooth. It becomes `share` times the delay that a
 * tick causes, up to `most` milliseconds. Role and status changes don't wait that long, or elections would go unseen.
 */
const REST = { share: 50, most: 1000 };
/** The frame interval of a fast device, in real milliseconds. */
const FRAME = 17;
/** How long an arrival stays visible, in virtual microseconds. */
const ARRIVAL = 6_000;

export type FrameListener = (frame: Frame) => void;
export type TimeListener = (time: Microseconds) => void;

export type FramePublisher = ReturnType<typeof createFramePublisher>;

/** What a group of listeners received last. */
interface PublishedFrame {
  readonly trace: Trace;
  readonly time: Microseconds;
  /** The number of the last transition. */
  readonly transitions: number;
  /** When it was published, in real milliseconds. */
  readonly at: number;
}

export function createFramePublisher(playhead: Playhead) {
  const onFrame = new Set<FrameListener>();
  const onTime = new Set<TimeListener>();
  const onTick = new Set<TimeListener>();
  const onTransition = new Set<FrameListener>();
  let latest = { trace: playhead.trace, frame: frameAt(playhead.trace, playhead.time) };
  let publishedFrame = latest.frame;
  let settled = latest;

  const current = () => {
    const { trace, time } = playhead;
    if (latest.trace !== trace || latest.frame.time !== time) latest = { trace, frame: frameAt(trace, time) };
    return latest.frame;
  };
  const settle = () => {
    current();
    settled = latest;
  };
  const present = (at: number): PublishedFrame => {
    const { trace, time } = playhead;
    return { trace, time, transitions: clusterAt(trace, time).transitions, at };
  };
  const start = present(Number.NEGATIVE_INFINITY);
  const published = { time: start, frame: start, tick: start, settled: start };
  let interval = READING_INTERVAL;
  let unpainted = 0;
  /** The number of consecutive very late ticks. A single one does not mean a slow device. */
  let late = 0;

  const isDue = ({ trace, at, time }: PublishedFrame, now: PublishedFrame, playing: boolean) => {
    if (!playing || trace !== now.trace || now.at - at >= interval) return true;
    return now.at - at >= READING_INTERVAL && hasNewRole(trace, time, now.time);
  };
  const isNews = (now: PublishedFrame, playing: boolean) =>
    isDue(published.settled, now, playing) && happened(published.settled, now, playing);

  const notifyFrame = (now: PublishedFrame, playing: boolean) => {
    if (onFrame.size === 0 || !isOther(published.frame, now)) return;
    const frame = current();
    const canWait = playing && !happened(published.frame, now, true) && now.at - published.frame.at < CALM_INTERVAL;
    if (canWait && isCalm(publishedFrame) && isCalm(frame)) return;
    published.frame = now;
    publishedFrame = frame;
    for (const listener of onFrame) listener(frame);
  };

  return {
    /** The frame at the play head. It's the same object until the run or the time changes. */
    frame: current,
    /** The frame of the last tick. */
    settledFrame: () => {
      // After a change of run the old frame must not be used with the new trace.
      if (settled.trace !== playhead.trace) settle();
      return settled.frame;
    },
    /** Whether anything has subscribed with `subscribeFrame` or `subscribeTime`. */
    isWatched: () => onFrame.size + onTime.size > 0,
    /** Whether the device is struggling to keep up with playback. */
    isSlow: () => late > 1,
    subscribeFrame: (listener: FrameListener) => add(onFrame, listener),
    /** Like `subscribeFrame` with the time only, which is cheaper. */
    subscribeTime: (listener: TimeListener) => add(onTime, listener),
    /** Called after events, and a few times a second in between, for counters such as the clock. */
    subscribeTick: (listener: TimeListener) => add(onTick, listener),
    /**
     * During playback, called only on ticks that follow an event. While paused, called whenever the time or the run
     * changes.
     */
    subscribeTransition: (listener: FrameListener) => add(onTransition, listener),
    /**
     * Notifies the subscribers that draw motion. It only builds a frame if one of them needs it.
     *
     * @param at real time in milliseconds
     * @param playing whether playback is running steadily. If not, as after a jump, nothing is throttled.
     * @returns whether a tick is due
     */
    move: (at: number, playing: boolean) => {
      const now = present(at);
      // A tick has been painted when the second frame after it begins.
      if (--unpainted === 0) {
        interval = clamp(REST.share * (at - published.tick.at - 2 * FRAME), READING_INTERVAL, REST.most);
        late = interval === REST.most ? late + 1 : 0;
      }
      if (!playing) late = 0;
      if (isOther(published.time, now)) {
        published.time = now;
        for (const listener of onTime) listener(now.time);
      }
      notifyFrame(now, playing);
      return isNews(now, playing) || isDue(published.tick, now, playing);
    },
    /** Notifies the subscribers of discrete state. The React state should be updated at the same time. */
    tick: (at: number, playing: boolean) => {
      const now = present(at);
      const isLater = isOther(published.tick, now);
      published.tick = now;
      unpainted = playing ? 2 : 0;
      settle();
      // While paused, notify on any change since the last tick, because a seek can return to the last published time
      // after a render has read a later one.
      if (isNews(now, playing) || (isLater && !playing)) {
        published.settled = now;
        for (const listener of onTransition) listener(settled.frame);
      }
      if (isLater) for (const listener of onTick) listener(now.time);
    },
  };
}

function isOther(published: PublishedFrame, now: PublishedFrame): boolean {
  return published.trace !== now.trace || published.time !== now.time;
}

/** Whether anything has happened since the published frame. During playback, the mere passing of time doesn't count. */
function happened(published: PublishedFrame, now: PublishedFrame, playing: boolean): boolean {
  return playing ? published.trace !== now.trace || published.transitions !== now.transitions : isOther(published, now);
}

/** Whether any server changed its role, term, or status between the two times. */
function hasNewRole({ spans }: Trace, after: Microseconds, upTo: Microseconds): boolean {
  return spans.some((each) => (rolePeriodAt(each, upTo)?.from ?? 0) > after);
}

/** Whether no message is in flight or has just arrived. */
function isCalm({ messages, eventHighlights }: Frame): boolean {
  return (
    messages.every(({ phase }) => phase !== 'flying') &&
    eventHighlights.every(({ type, age }) => type !== 'delivered' || age > ARRIVAL)
  );
}

function add<Listener>(listeners: Set<Listener>, listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
