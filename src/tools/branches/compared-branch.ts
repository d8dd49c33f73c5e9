/** The branch compared with the current run: its trace, its frames, and where the two diverge. */
import { useMemo, useSyncExternalStore } from 'react';
import { type AnyRun, type Microseconds, runOfRaftGroup, SECOND } from '../../engine/sim';
import { attachTraceObserver, forkTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { FrameSource } from '../../picture/stage/stage-types';
import { type AppStore, type RunBranch, useAppState, useAppStore } from '../../store';
import { frameSourceAtPlayhead } from '../../store/playback/synced-frame-source';
import { type DivergenceSearchProgress, searchForDivergence } from './divergence-search';

export interface ComparedBranch {
  readonly branch: RunBranch;
  readonly trace: Trace;
  readonly source: FrameSource;
}

/** One comparison is cached per store, because several panes show the same one. */
const comparisonCache = new WeakMap<
  AppStore,
  ComparedBranch & { readonly group: number; readonly partialTrace: Trace | null }
>();

/** The compared branch, or null if there's none. It's simulated only from where it leaves the current run. */
export function useComparedBranch(): ComparedBranch | null {
  const store = useAppStore();
  const id = useAppState((state) => state.view.comparedTo);
  const branch = useAppState(({ session }) => session.branches.find((one) => one.id === id) ?? null);
  const group = useAppState((state) => state.session.group);
  // A user's protocol is recorded incrementally, with a new trace each time, so the comparison must be rebuilt for
  // each.
  const partialTrace = useAppState(({ session: { trace } }) => (trace.kit.knownUntil === undefined ? null : trace));
  return useMemo(
    () => (branch === null ? null : comparedBranchOf(store, branch, group, partialTrace)),
    [store, branch, group, partialTrace],
  );
}

function comparedBranchOf(
  store: AppStore,
  branch: RunBranch,
  group: number,
  partialTrace: Trace | null,
): ComparedBranch {
  const known = comparisonCache.get(store);
  if (known?.branch.run === branch.run && known.group === group && known.partialTrace === partialTrace)
    return { ...known, branch };
  const trace = forkTrace(
    store.getState().session.trace,
    runOfRaftGroup(branch.run, Math.min(group, branch.run.config.groups ?? 1)),
  );
  if (trace.companion === null && trace.createCompanion !== null) attachTraceObserver(trace, trace.createCompanion);
  const next = { branch, trace, source: frameSourceAtPlayhead(store, trace), group, partialTrace };
  comparisonCache.set(store, next);
  return next;
}

/** Orders a pair of values, for the current and the compared run, as the page shows them. */
export function useBranchOrder(): <T>(here: T, there: T) => readonly [T, T] {
  const isFirst = useAppState((state) => state.view.comparedFirst);
  return (here, there) => (isFirst ? [there, here] : [here, there]);
}

/** The compared range grows in steps of this length, so that the search doesn't have to be extended for every event. */
const COMPARE_STEP: Microseconds = 2 * SECOND;

/** Where the branches diverge, or how far they are known to be equal. */
export function useDivergence(trace: Trace, { trace: other, branch }: ComparedBranch): DivergenceSearchProgress {
  const known = useAppState(({ playback, session }) => Math.max(playback.time, session.trace.horizon));
  const acted = Math.max(lastAction(trace.run), lastAction(other.run));
  const wanted = Math.max(known, branch.seen, acted) + COMPARE_STEP / 2;
  const until = Math.ceil(wanted / COMPARE_STEP) * COMPARE_STEP;
  const search = useMemo(() => searchForDivergence(trace, other), [trace, other]);
  useMemo(() => search.want(until), [search, until]);
  return useSyncExternalStore(search.subscribe, search.snapshot);
}

const lastAction = ({ actions }: AnyRun): Microseconds => actions.at(-1)?.at ?? 0;
