import { type Breakpoint, parseBreakpoints } from '../engine/trace/breakpoints';
import { isRecord } from '../engine/utils';
import { storedJson } from './browser-storage';
import { patchAppState, type StoreInternals } from './store-internals';

/** The storage keys keep an older name for breakpoints, so that saved ones still load. */
const stored = storedJson('raftarium.breaks', (saved) => (isRecord(saved) ? parseBreakpoints(saved.breaks) : null), 1);

const except = (rules: readonly Breakpoint[], others: readonly Breakpoint[]) =>
  rules.filter((rule) => !others.some((other) => JSON.stringify(other) === JSON.stringify(rule)));

/** Sets the breakpoints. Only the difference is saved, because another tab may have saved breakpoints of its own. */
export function setBreakpoints(core: StoreInternals, rules: readonly Breakpoint[]): void {
  const before = core.state.getState().playback.breakpoints;
  const breakpoints = parseBreakpoints(rules);
  patchAppState(core, 'playback', { breakpoints });
  const added = except(breakpoints, before);
  const removed = except(before, breakpoints);
  stored.update(
    (saved) => ({ breaks: [...except(saved ?? before, [...removed, ...added]), ...added] }),
    core.environment.storage,
  );
}

/** Restores the saved breakpoints that are valid. */
export function restoreBreakpoints(core: StoreInternals): void {
  const breakpoints = stored.load(core.environment.storage);
  if (breakpoints !== null) patchAppState(core, 'playback', { breakpoints });
}
