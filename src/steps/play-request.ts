/** A request to play to a given time and then stop, which is what one call to `playTo` asks for. */
import type { Microseconds } from '../engine/sim';

export interface PlayRequest {
  readonly until: Microseconds;
  /** Whether `until` is before the play head. This requires a `pace`. */
  readonly backwards?: boolean;
  /** The speed, as virtual time divided by real time. With a `pace`, it only tells pictures how much detail to draw. */
  readonly rate?: number;
  /** How far to move in one frame, in virtual microseconds, given the real milliseconds since the last frame. */
  pace?: (elapsed: number) => number;
  /**
   * Whether the reader is waiting for the end, in which case the automatic speed fast-forwards between decisive
   * moments.
   */
  readonly hurries?: boolean;
  /** Whether to keep playing through a violation, which is still reported. */
  readonly passesViolations?: boolean;
  /** Whether to register the request without starting playback. */
  readonly waits?: boolean;
  /** Whether pausing jumps to the end. Otherwise, the request continues with the next Play. */
  readonly endsOnPause?: boolean;
  /** While this is false, playback goes past `until`. */
  readonly applies?: () => boolean;
  /** While this is false, another window decides when to stop. */
  readonly drivesPlayback?: () => boolean;
  /** Called after playback has paused at `until`. */
  readonly onArrive?: () => void;
}

/** Whether a request has reached its end at this time. */
export const isAtEnd = ({ until, backwards, applies }: PlayRequest, time: Microseconds): boolean =>
  (backwards ? time <= until : time >= until) && applies?.() !== false;

/** Whether playback has to stop at this time. */
export const hasArrived = (playRequest: PlayRequest, time: Microseconds): boolean =>
  isAtEnd(playRequest, time) && playRequest.drivesPlayback?.() !== false;
