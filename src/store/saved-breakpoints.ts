/** Saves the breakpoints. It's not among the store's methods, so that embeds don't carry it. */
import { type Breakpoint, firstBreakpointHit, parseBreakpoints } from '../engine/trace/breakpoints';
import { isRecord } from '../engine/utils';
import type { AppStore } from './app-store';
import { browserStorage, type StorageArea, storedJson } from './browser-storage';

/** The storage keys keep an older name for breakpoints, so that saved ones still load. */
const stored = storedJson('raftarium.breaks', (saved) => (isRecord(saved) ? parseBreakpoints(saved.breaks) : null), 1);

const except = (rules: readonly Breakpoint[], others: readonly Breakpoint[]) =>
  rules.filter((rule) => !others.some((other) => JSON.stringify(other) === JSON.stringify(rule)));

/** The breakpoints that each storage area couldn't take, which still belong in a backup. */
const unsaved = new Map<StorageArea, readonly Breakpoint[]>();

/** Forgets what's in memory, as closing the page does. */
export const forgetUnsavedBreakpoints = (): void => unsaved.clear();

/** Null if the reader has never changed the breakpoints. */
export const savedBreakpoints = (area: StorageArea = browserStorage('localStorage')): readonly Breakpoint[] | null =>
  unsaved.get(area) ?? stored.load(area);

function save(breaks: readonly Breakpoint[], area: StorageArea): boolean {
  const isSaved = stored.update(() => ({ breaks }), area);
  if (isSaved) unsaved.delete(area);
  else unsaved.set(area, breaks);
  return isSaved;
}

/** Adds the missing breakpoints, as far as the list has room. */
export function addBreakpoints(rules: readonly Breakpoint[]) {
  const own = savedBreakpoints() ?? [];
  const all = [...own, ...except(rules, own)];
  const kept = parseBreakpoints(all);
  return { isSaved: save(kept, browserStorage('localStorage')), isWhole: kept.length === all.length };
}

/** Sets the breakpoints. Only the difference is saved, because another tab may have saved breakpoints of its own. */
export function setBreakpoints(store: AppStore, rules: readonly Breakpoint[]): void {
  const before = store.getState().playback.breakpoints;
  const breakpoints = parseBreakpoints(rules);
  store.pauseOn(breakpoints, firstBreakpointHit);
  const added = except(breakpoints, before);
  const removed = except(before, breakpoints);
  const area = store.storage();
  save([...except(savedBreakpoints(area) ?? before, [...removed, ...added]), ...added], area);
}

/** Restores the saved breakpoints that are valid. */
export function restoreBreakpoints(store: AppStore): void {
  // A store without storage shares nothing with the others.
  const breakpoints = store.storage() && savedBreakpoints(store.storage());
  if (breakpoints !== null) store.pauseOn(breakpoints, firstBreakpointHit);
}
