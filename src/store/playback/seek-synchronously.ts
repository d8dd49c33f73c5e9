import { type Microseconds, PREVIEW_EVENTS } from '../../engine/sim';
import { extendTrace } from '../../engine/trace/trace-operations';
import type { AppStore } from '../app-store';

/** Seeks without waiting for animation frames, unless the time is further ahead than any scenario is long. */
export function seekSynchronously(store: AppStore, time: Microseconds): void {
  extendTrace(store.getState().session.trace, time, PREVIEW_EVENTS);
  store.seek(time);
}
