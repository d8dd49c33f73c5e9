import { isRuleOn } from '../../engine/protocols/rule-state';
import { type AnyRun, runOfRaftGroup } from '../../engine/sim';
import { type Contrast, contrastOf } from '../../engine/trace/compare/contrast';
import { type OtherRun, withActionsSince } from '../../engine/trace/compare/shared-actions';
import { withRuleSwitched } from '../../engine/trace/compare/switch-rule';
import { forkTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';

/** The two runs that are side by side, and how they differ. */
export interface ComparedRuns extends OtherRun {
  /** The reader's trace and the other one. */
  readonly traces: readonly Trace[];
  readonly contrast: Contrast;
  /** The rule that's switched, or null if the other run is a branch. */
  readonly rule: string | null;
  /** The index in `traces` of the run that has the rule. */
  readonly withRule: number;
}

/** @param other a rule, or a branch along with what the reader's run was when the comparison opened */
export function compareRuns(
  run: AnyRun,
  group: number,
  trace: Trace,
  other: { readonly rule: string } | { readonly branch: AnyRun; readonly before: AnyRun },
): ComparedRuns {
  const rule = 'rule' in other ? other.rule : null;
  const built =
    'rule' in other
      ? withRuleSwitched(run, other.rule, trace)
      : withActionsSince(other.before, other.branch, run, trace);
  const traces = [trace, forkTrace(trace, runOfRaftGroup(built.run, Math.min(group, built.run.config.groups ?? 1)))];
  const withRule = rule === null || isRuleOn(run, rule) ? 0 : 1;
  return { ...built, traces, rule, withRule, contrast: contrastOf(traces, rule) };
}
