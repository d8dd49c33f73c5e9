/** A part of the run that repeats. An embed may begin with one, so this is not in `lazy-store-actions.ts`. */
import type { Microseconds } from '../../../engine/sim';
import type { PlaybackLoop } from '../app-state';
import { patchAppState, type StoreInternals } from '../store-internals';
import { MAX_PLAYHEAD_TIME, movePlayheadTo } from './playhead';

/** Returns to the start of the loop when the play head is at its end or outside. */
export function keepPlayheadInLoop({ playhead, state }: StoreInternals): void {
  const { loop } = state.getState().playback;
  if (loop?.to == null) return;
  const now = playhead.time + playhead.carry;
  if (now < loop.from || now >= loop.to) movePlayheadTo(playhead, loop.from);
}

/** The shortest loop, in virtual microseconds. */
const LOOP_LEAST: Microseconds = 1000;

/** The loop within its limits; null if invalid. */
export function clampPlaybackLoop(from: Microseconds, to: Microseconds | null): PlaybackLoop | null {
  if (!Number.isSafeInteger(from) || from < 0 || from > MAX_PLAYHEAD_TIME) return null;
  if (to === null) return { from, to };
  return Number.isSafeInteger(to) && to <= MAX_PLAYHEAD_TIME && to - from >= LOOP_LEAST ? { from, to } : null;
}

/** Repeats a part of at least a millisecond during playback; null ends it. Ignores invalid values. */
export function setPlaybackLoop(core: StoreInternals, from: Microseconds | null, to: Microseconds | null = null): void {
  const loop = from === null ? null : clampPlaybackLoop(from, to);
  if (from === null || loop !== null) patchAppState(core, 'playback', { loop });
}
