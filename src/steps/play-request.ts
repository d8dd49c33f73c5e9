/** "Play to an instant, then stop": what one call of `playTo` asks for. */
import type { Microseconds } from '../engine/sim';

export interface PlayRequest {
  readonly until: Microseconds;
  /** `until` lies before the play head. Needs a `pace`. */
  readonly backwards?: boolean;
  /** The speed to choose, in virtual time per real time. With a `pace` it only tells pictures how much detail to draw. */
  readonly rate?: number;
  /** How far a frame moves, in virtual microseconds, given the real milliseconds since the last one. */
  pace?: (elapsed: number) => number;
  /** The reader is waiting for the end, so the automatic speed skips quiet periods. */
  readonly hurries?: boolean;
  /** A violation is reported, but does not stop playback. */
  readonly passesViolations?: boolean;
  /** Registers the request without starting playback. */
  readonly waits?: boolean;
  /** A pause jumps to the end. Otherwise the request goes on with the next Play. */
  readonly endsOnPause?: boolean;
  /** While this is false, playback goes past `until`. */
  readonly applies?: () => boolean;
  /** While this is false, another window decides when to stop. */
  readonly drivesPlayback?: () => boolean;
  /** Called after playback has paused at `until`. */
  readonly onArrive?: () => void;
}

/** Whether the request has come to its end at this instant. */
export const isAtEnd = ({ until, backwards, applies }: PlayRequest, time: Microseconds): boolean =>
  (backwards ? time <= until : time >= until) && applies?.() !== false;

/** Whether playback has to stop at this instant. */
export const hasArrived = (playRequest: PlayRequest, time: Microseconds): boolean =>
  isAtEnd(playRequest, time) && playRequest.drivesPlayback?.() !== false;
