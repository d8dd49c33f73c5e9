import type { Microseconds } from '../../engine/sim';
import { clamp } from '../../engine/utils';
import type { AppStore } from '../app-store';

/** Virtual time to simulate in one call: beyond it, the store would continue in animation frames. */
const STRIDE: Microseconds = 4_000_000;

/** Seeks to any instant synchronously, for pages that get no animation frames. */
export function seekSynchronously(store: AppStore, time: Microseconds): void {
  for (;;) {
    const { horizon } = store.getState().session.trace;
    const next = clamp(time, 0, Math.max(store.time(), horizon) + STRIDE);
    store.seek(next);
    if (next >= time || store.time() < next) return;
  }
}
