/** Reads the comparison from the store. */
import { useMemo } from 'react';
import { isRuleOn, optionOfRule } from '../../engine/protocols/rule-state';
import type { Trace } from '../../engine/trace/trace-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { type AppState, queueOf, useAppState, useAppStore } from '../../store';
import { useBranchName } from '../branches/useBranchName';
import { type ComparedRuns, compareRuns } from './compared-runs';

/** The result for each of the reader's traces, because the pane and the export both ask for it. */
const known = new WeakMap<Trace, { readonly of: unknown; readonly runs: ComparedRuns }>();

function comparedRunsOf({ session, view: { comparison } }: AppState): ComparedRuns | null {
  const { run, trace, group } = session;
  const branch = comparison?.branch?.run;
  const rule = comparison?.rule ?? null;
  const cached = known.get(trace);
  if (comparison === null) return null;
  if (cached !== undefined && cached.of === (rule ?? branch)) return cached.runs;
  const runs = compareRuns(run, group, trace, branch ? { branch, before: comparison.run } : { rule: rule ?? '' });
  known.set(trace, { of: rule ?? branch, runs });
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
  const comparison = useAppState(({ view }) => view.comparison);
  const run = useAppState(({ session }) => session.run);
  const { rule, branch } = comparison ?? {};
  const option = rule === undefined ? undefined : optionOfRule(rule);
  const other =
    rule === undefined
      ? branch && texts.branch(nameOf(branch), queueOf(branch).length)
      : texts.title(rule, option ? options[option] : switches[rule].name, !isRuleOn(run, rule));
  return useMemo(() => [texts.yours, other ?? ''], [texts, other]);
}
