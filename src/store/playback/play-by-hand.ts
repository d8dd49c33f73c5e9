/** Plays a move by hand, and stops while the cluster is still held. */
import { type AnyAction, MILLISECOND, type Microseconds, PREVIEW_EVENTS } from '../../engine/sim';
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

/** Jumps to the end of an exchange that's still playing, so that a quick next move doesn't cut it short. */
export function finishExchange(core: StoreInternals): void {
  const { trace, time } = core.playhead;
  if (core.state.getState().playback.playing && clusterAt(trace, time).byHand) finishPlayRequest(core);
}
