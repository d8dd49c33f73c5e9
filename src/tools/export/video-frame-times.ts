/** Chooses the virtual time of each frame of a video. */
import { MILLISECOND, type Microseconds } from '../../engine/sim';
import { virtualTimeAtAutoSpeed } from '../../engine/trace/auto-speed';
import type { Trace } from '../../engine/trace/trace-types';
import type { PlaybackState } from '../../store';

/** The default duration of one frame, in real milliseconds. */
export const VIDEO_FRAME_MS = 80;
/** At most twelve seconds of video. */
export const MAX_VIDEO_FRAMES = 150;
/** The most frames for a video of what follows the play head, which is eight seconds of video. */
const FRAMES_USUAL = 100;

type Pace = Pick<PlaybackState, 'auto' | 'rate'>;

/**
 * The frame times for one pass through the loop, or for what follows the play head, at the page's playback speed. A
 * video that would be too long is cut short.
 */
export function videoFrameTimes(
  trace: Trace,
  time: Microseconds,
  { loop, ...pace }: Pace & Pick<PlaybackState, 'loop'>,
): readonly Microseconds[] {
  if (loop?.to != null) return timesBetween(trace, loop.from, loop.to, pace, MAX_VIDEO_FRAMES);
  const end = Math.max(time, Math.min(trace.source.end, trace.source.known));
  return timesBetween(trace, time, end, pace, FRAMES_USUAL);
}

/** The frame times for a video that leads up to the play head and ends there. */
export function videoFrameTimesUpTo(trace: Trace, time: Microseconds, pace: Pace): readonly Microseconds[] {
  // The automatic speed can only be computed forward, so start early and keep the last frames.
  const from = Math.max(0, time - MAX_VIDEO_FRAMES * VIDEO_FRAME_MS * MILLISECOND * (pace.auto ? 1 : pace.rate));
  return [...timesBetween(trace, from, time - 1, pace, Number.POSITIVE_INFINITY), time].slice(-MAX_VIDEO_FRAMES);
}

function timesBetween(
  trace: Trace,
  from: Microseconds,
  to: Microseconds,
  { auto, rate }: Pace,
  most: number,
): Microseconds[] {
  const times: Microseconds[] = [];
  for (let at = from; at <= to && times.length < most;) {
    times.push(Math.round(at));
    at += auto ? virtualTimeAtAutoSpeed(trace, at, VIDEO_FRAME_MS) : VIDEO_FRAME_MS * MILLISECOND * rate;
  }
  return times;
}
