/** Reads the comparison from the store. */
import { useEffect, useMemo, useReducer } from 'react';
import { isRuleOn } from '../../engine/protocols/rule-state';
import { lastActionTime, type Microseconds, SLICE_EVENTS } from '../../engine/sim';
import { type ComparedRuns, compareNearMiss, compareRuns } from '../../engine/trace/compare/compared-runs';
import { extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { isSimulated } from '../../engine/trace/within-budget';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { type AppState, comparedBranch, useAppState, useAppStore } from '../../store';
import { nextTurn } from '../../store/next-turn';
import { shallowEqual } from '../../store/shallow-equal';
import { useBranchName } from '../branches/useBranchName';
import { useRuleName } from './useRuleName';

/** The latest result for each of the reader's traces, because the pane and the export both ask for it. */
const known = new WeakMap<Trace, { readonly inputs: readonly unknown[]; readonly runs: ComparedRuns | null }>();

/** Null if there's no comparison, or if its link names bad luck that doesn't fit the run. */
export function comparedRunsOf(state: AppState): ComparedRuns | null {
  const { run, trace, group } = state.session;
  const { comparison } = state.view;
  const branch = comparedBranch(state)?.run;
  const other = comparison?.rule
    ? { rule: comparison.rule, luck: comparison.luck }
    : branch && comparison && { branch, before: comparison.run };
  if (!other) return null;
  const inputs = [run, group, ...Object.values(other)];
  const cached = known.get(trace);
  if (cached !== undefined && shallowEqual(cached.inputs, inputs)) return cached.runs;
  const runs =
    comparison?.luck === undefined
      ? compareRuns(run, group, trace, other)
      : compareNearMiss(trace, comparison.rule, comparison.luck);
  known.set(trace, { inputs, runs });
  return runs;
}

/** Undefined until the safety monitor has loaded and both runs have been simulated far enough. */
export function useComparedRuns(): ComparedRuns | null | undefined {
  const store = useAppStore();
  const own = useAppState(({ session: { trace } }) =>
    trace.companion !== null && store.goal() === null ? trace : null,
  );
  const hasOwn = useAreSimulated(own && [own], own === null ? 0 : lastActionTime(own.run));
  const runs = useAppState((state) => (hasOwn && state.session.trace === own ? comparedRunsOf(state) : undefined));
  // The reader can move the play head anywhere that their own run has reached.
  const hasBoth = useAreSimulated(runs?.traces ?? null, own?.horizon ?? 0);
  return runs === null || hasBoth ? runs : undefined;
}

/** Whether traces have been simulated up to a time, or as far as they can be. Each render takes them a slice further. */
function useAreSimulated(traces: readonly Trace[] | null, time: Microseconds): boolean {
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  const isBehind = traces?.some((one) => extendTrace(one, time, SLICE_EVENTS) === null && !isSimulated(one, time));
  useEffect(() => {
    if (isBehind) nextTurn().then(renderAgain);
  });
  return isBehind === false;
}

/** The titles of the two sides, the reader's first. */
export function useSideTitles(): readonly string[] {
  const { comparison: texts } = useTexts(DIALOG_TEXTS);
  const nameOf = useBranchName();
  const rule = useAppState(({ view }) => view.comparison?.rule);
  const branch = useAppState(comparedBranch);
  const isOn = useAppState(({ session }) => rule !== undefined && isRuleOn(session.run, rule));
  const isNearMiss = useAppState(({ view }) => view.comparison?.luck !== undefined);
  const label = useRuleName();
  const titled = (has: boolean) => (rule === undefined ? '' : texts.title(rule, label(rule), has));
  const own = isNearMiss ? titled(isOn) : texts.yours;
  const other = branch ? texts.branch(nameOf(branch), branch.waiting.length) : titled(!isOn);
  return useMemo(() => [own, other], [own, other]);
}
