import type { Microseconds } from '../../engine/sim';
import { clamp } from '../../engine/utils';
import type { AppStore } from '../app-store';

/** How much virtual time to simulate per seek. For a longer seek, the store would continue in animation frames. */
const STRIDE: Microseconds = 4_000_000;

/** Seeks synchronously, even to a distant time, without waiting for animation frames. */
export function seekSynchronously(store: AppStore, time: Microseconds): void {
  for (;;) {
    const { horizon } = store.getState().session.trace;
    const next = clamp(time, 0, Math.max(store.time(), horizon) + STRIDE);
    store.seek(next);
    if (next >= time || store.time() < next) return;
  }
}
