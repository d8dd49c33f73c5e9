/** Controls the playback loop, which repeats a part of the run. */
import type { Microseconds } from '../../engine/sim';
import type { PlaybackLoop } from '../app-state';
import { patchAppState, type StoreInternals } from '../store-internals';
import { MAX_PLAYHEAD_TIME, movePlayheadTo } from './playhead';

/** Returns to the start of the loop when the play head is outside it, at its end, or at the end of a recording. */
export function keepPlayheadInLoop({ playhead, state }: StoreInternals): void {
  const { loop } = state.getState().playback;
  if (loop?.to == null) return;
  const now = playhead.time + playhead.carry;
  if (now < loop.from || now >= Math.min(loop.to, playhead.trace.source.end)) movePlayheadTo(playhead, loop.from);
}

/** The shortest loop, in virtual microseconds. */
const LOOP_LEAST: Microseconds = 1000;

/** Validates the bounds of a loop. Returns null if they're out of range or too close together. */
function clampPlaybackLoop(from: Microseconds, to: Microseconds | null): PlaybackLoop | null {
  if (!Number.isSafeInteger(from) || from < 0 || from > MAX_PLAYHEAD_TIME) return null;
  if (to === null) return { from, to };
  return Number.isSafeInteger(to) && to <= MAX_PLAYHEAD_TIME && to - from >= LOOP_LEAST ? { from, to } : null;
}

/** Sets the loop, which must be at least a millisecond long, or clears it if `from` is null. Ignores invalid values. */
export function setPlaybackLoop(core: StoreInternals, from: Microseconds | null, to: Microseconds | null = null): void {
  const loop = from === null ? null : clampPlaybackLoop(from, to);
  if (from === null || loop !== null) patchAppState(core, 'playback', { loop });
}

/** Starts the loop at the play head. */
export function beginLoop(core: StoreInternals): void {
  const { time } = core.playhead;
  const { loop } = core.state.getState().playback;
  const saved = loop?.to == null ? null : clampPlaybackLoop(time, loop.to);
  patchAppState(core, 'playback', { loop: saved ?? { from: time, to: null } });
}

/** Ends the loop at the play head. If that is before its start, the two are swapped. */
export function endLoop(core: StoreInternals): void {
  const { time } = core.playhead;
  const from = core.state.getState().playback.loop?.from ?? 0;
  const loop = clampPlaybackLoop(Math.min(from, time), Math.max(from, time));
  if (loop !== null) patchAppState(core, 'playback', { loop });
}
