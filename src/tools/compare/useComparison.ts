/** Reads the comparison from the store. */
import { useMemo } from 'react';
import { isRuleOn, optionOfRule } from '../../engine/protocols/rule-state';
import type { Trace } from '../../engine/trace/trace-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { type AppState, comparedBranch, useAppState, useAppStore } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';
import { useBranchName } from '../branches/useBranchName';
import { type ComparedRuns, compareRuns } from './compared-runs';

/** The latest result for each of the reader's traces, because the pane and the export both ask for it. */
const known = new WeakMap<Trace, { readonly inputs: readonly unknown[]; readonly runs: ComparedRuns }>();

export function comparedRunsOf(state: AppState): ComparedRuns | null {
  const { run, trace, group } = state.session;
  const { comparison } = state.view;
  const branch = comparedBranch(state)?.run;
  const other = comparison?.rule
    ? { rule: comparison.rule }
    : branch && comparison && { branch, before: comparison.run };
  if (!other) return null;
  const inputs = [run, group, ...Object.values(other)];
  const cached = known.get(trace);
  if (cached !== undefined && shallowEqual(cached.inputs, inputs)) return cached.runs;
  const runs = compareRuns(run, group, trace, other);
  known.set(trace, { inputs, runs });
  return runs;
}

/** Null until the safety monitor has loaded and a link's time has been simulated. */
export function useComparedRuns(): ComparedRuns | null {
  const store = useAppStore();
  return useAppState((state) =>
    state.session.trace.companion === null || store.goal() !== null ? null : comparedRunsOf(state),
  );
}

/** The titles of the two sides, the reader's first. */
export function useSideTitles(): readonly string[] {
  const { comparison: texts, switches, options } = useTexts(DIALOG_TEXTS);
  const nameOf = useBranchName();
  const rule = useAppState(({ view }) => view.comparison?.rule);
  const branch = useAppState(comparedBranch);
  const run = useAppState(({ session }) => session.run);
  const option = rule === undefined ? undefined : optionOfRule(rule);
  const other =
    rule === undefined
      ? branch && texts.branch(nameOf(branch), branch.waiting.length)
      : texts.title(rule, option ? options[option] : switches[rule].name, !isRuleOn(run, rule));
  return useMemo(() => [texts.yours, other ?? ''], [texts, other]);
}
