/** Plays a move by hand, and stops while the cluster is still held. */
import { type AnyAction, MILLISECOND, type Microseconds, PREVIEW_EVENTS } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { clusterAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';
import type { StoreInternals } from '../store-internals';
import { finishPlayRequest, playTo } from './playback';

/** An exchange takes this many real milliseconds. A longer one takes longer, because the stage drops detail at speed. */
const SHOWN_MS = { min: 1100, max: 3000 };
const FASTEST_RATE = 0.05;

/** The last time at which the cluster is still held. */
function endOfHold(trace: Trace, time: Microseconds): Microseconds {
  const cluster = trace.kit.copy(clusterAt(trace, time));
  const most = cluster.transitions + PREVIEW_EVENTS;
  trace.source.advance(
    cluster,
    Number.MAX_SAFE_INTEGER,
    () => cluster.byHand !== undefined && cluster.transitions < most,
  );
  return cluster.time - 1;
}

export function playByHand(core: StoreInternals, action: AnyAction): void {
  const { trace, time } = core.playhead;
  const until = endOfHold(trace, time);
  const shownMs = clamp((until - time) / MILLISECOND / FASTEST_RATE, SHOWN_MS.min, SHOWN_MS.max);
  const onArrive = () => {
    core.isHeld = true;
  };
  const isExchange = action.type === 'talk' && action.to !== null;
  const pace = (elapsed: number) => (elapsed * (until - time)) / shownMs;
  playTo(core, { until, pace, onArrive, passesViolations: true, waits: !isExchange });
  if (!isExchange) finishPlayRequest(core);
}

/** The time at which the exchange that's playing ends, or null if there's none. The next move is made there. */
export function endOfExchange({ playhead, playRequest, state }: StoreInternals): Microseconds | null {
  const isExchanging = state.getState().playback.playing && clusterAt(playhead.trace, playhead.time).byHand;
  return isExchanging && playRequest && Number.isFinite(playRequest.until) ? playRequest.until : null;
}

/** The frame that the next move acts on, which decides what the controls offer. */
export function frameToMove(core: StoreInternals): Frame {
  const end = endOfExchange(core);
  return end === null ? core.publisher.frame() : frameAt(core.playhead.trace, end);
}

/** Jumps to the end of an exchange that's still playing, so that a quick next move doesn't cut it short. */
export function finishExchange(core: StoreInternals): void {
  if (endOfExchange(core) !== null) finishPlayRequest(core);
}
