import { type Breakpoint, parseBreakpoints } from '../engine/trace/breakpoints';
import { patchAppState, type StoreInternals } from './store-internals';

/** The storage keys keep an older name for breakpoints, so that saved ones still load. */
const KEY = 'raftarium.breaks';
const VERSION = 1;

/** Sets the breakpoints and saves them for the next visit. */
export function setBreakpoints(core: StoreInternals, rules: readonly Breakpoint[]): void {
  const breakpoints = parseBreakpoints(rules);
  patchAppState(core, 'playback', { breakpoints });
  try {
    core.environment.storage?.setItem(KEY, JSON.stringify({ version: VERSION, breaks: breakpoints }));
  } catch {
    // Storage is full or blocked: the breakpoints last until the page is closed.
  }
}

/** Restores the saved breakpoints that are valid. */
export function restoreBreakpoints(core: StoreInternals): void {
  try {
    const saved: unknown = JSON.parse(core.environment.storage?.getItem(KEY) ?? 'null');
    if (typeof saved !== 'object' || saved === null || !('breaks' in saved)) return;
    if ((saved as { version?: unknown }).version !== VERSION) return;
    patchAppState(core, 'playback', { breakpoints: parseBreakpoints(saved.breaks) });
  } catch {
    // Unreadable data counts as nothing saved.
  }
}
