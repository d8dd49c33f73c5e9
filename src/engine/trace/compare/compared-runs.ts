import { isRuleOn } from '../../protocols/rule-state';
import { type AnyRun, latencyAcross, type Run, runOfRaftGroup } from '../../sim';
import { formatOperation } from '../../sim/operation-text';
import { createLookaheadTrace } from '../find-transitions';
import { clusterAt, forkTrace } from '../trace-operations';
import type { RaftTrace, Trace } from '../trace-types';
import { unluckyWrite, withBadLuck } from './bad-luck';
import { type Contrast, contrastOf } from './contrast';
import { type BadLuck, badLuckNamed, type LuckStory } from './near-miss-kinds';
import { type OtherRun, withActionsSince } from './shared-actions';
import { withRuleSwitched } from './switch-rule';

/** The two runs that are side by side, and how they differ. */
export interface ComparedRuns extends OtherRun {
  /** The reader's trace and the other one. In a near miss, both have the bad luck, so neither is the reader's. */
  readonly traces: readonly Trace[];
  readonly contrast: Contrast;
  /** The rule that's switched, or null if the other run is a branch. */
  readonly rule: string | null;
  /** The index in `traces` of the run that has the rule. */
  readonly withRule: number;
  readonly nearMiss?: LuckStory;
}

/** @param other a rule, or a branch along with what the reader's run was when the comparison opened */
export function compareRuns(
  run: AnyRun,
  group: number,
  trace: Trace,
  other: { readonly rule: string } | { readonly branch: AnyRun; readonly before: AnyRun },
  looksFurther = true,
): ComparedRuns {
  const rule = 'rule' in other ? other.rule : null;
  const built =
    'rule' in other
      ? withRuleSwitched(run, other.rule, trace)
      : withActionsSince(other.before, other.branch, run, trace);
  const traces = [trace, forkTrace(trace, runOfRaftGroup(built.run, Math.min(group, built.run.config.groups ?? 1)))];
  const withRule = rule === null || isRuleOn(run, rule) ? 0 : 1;
  return { ...built, traces, rule, withRule, contrast: contrastOf(traces, rule, looksFurther) };
}

/** The comparison that a link's `luck` stands for, or null if the luck doesn't fit the run. */
export function compareNearMiss(trace: Trace, rule: string, luck: string): ComparedRuns | null {
  const found = trace.kit.hasListing ? badLuckNamed(luck, createLookaheadTrace(trace) as RaftTrace) : null;
  return found && compareWithBadLuck(trace, rule, found);
}

/** Adds bad luck to a run, and compares the result with and without a rule. */
export function compareWithBadLuck(trace: Trace, rule: string, { mishaps, story: nearMiss }: BadLuck): ComparedRuns {
  const own = createLookaheadTrace(trace) as RaftTrace;
  const { run } = withBadLuck(own, mishaps);
  const runs = compareRuns(run, 1, forkTrace(trace, run), { rule }, false);
  const added = formatOperation(unluckyWrite(trace.run as Run));
  const harms = runs.contrast.harms.map((harm) =>
    harm?.type === 'lostWrite' && harm.write.text === added ? { ...harm, isByHand: false } : harm,
  );
  // The scene begins early enough to show the bad luck itself.
  const { at } = mishaps.find(({ type }) => type === 'timeout') ?? mishaps[0];
  const { scene } = runs.contrast;
  const start = Math.max(0, Math.min(at, scene?.decidedAt ?? at) - latencyAcross(clusterAt(own, at).network).max);
  return { ...runs, nearMiss, contrast: { ...runs.contrast, harms, scene: scene && { ...scene, start } } };
}
