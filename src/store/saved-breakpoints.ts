/** Saves the breakpoints. It's not among the store's methods, so that embeds don't carry it. */
import { type Breakpoint, firstBreakpointHit, parseBreakpoints } from '../engine/trace/breakpoints';
import { isRecord } from '../engine/utils';
import type { AppStore } from './app-store';
import { storedJson } from './browser-storage';

/** The storage keys keep an older name for breakpoints, so that saved ones still load. */
const stored = storedJson('raftarium.breaks', (saved) => (isRecord(saved) ? parseBreakpoints(saved.breaks) : null), 1);

const except = (rules: readonly Breakpoint[], others: readonly Breakpoint[]) =>
  rules.filter((rule) => !others.some((other) => JSON.stringify(other) === JSON.stringify(rule)));

/** Sets the breakpoints. Only the difference is saved, because another tab may have saved breakpoints of its own. */
export function setBreakpoints(store: AppStore, rules: readonly Breakpoint[]): void {
  const before = store.getState().playback.breakpoints;
  const breakpoints = parseBreakpoints(rules);
  store.pauseOn(breakpoints, firstBreakpointHit);
  const added = except(breakpoints, before);
  const removed = except(before, breakpoints);
  stored.update(
    (saved) => ({ breaks: [...except(saved ?? before, [...removed, ...added]), ...added] }),
    store.storage(),
  );
}

/** Restores the saved breakpoints that are valid. */
export function restoreBreakpoints(store: AppStore): void {
  const breakpoints = stored.load(store.storage());
  if (breakpoints !== null) store.pauseOn(breakpoints, firstBreakpointHit);
}
