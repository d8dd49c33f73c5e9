/** Replays a run without each of Raft's rules, to find the ones that it depended on. */
import { createSafetyMonitor } from '../../engine/invariants';
import { isRuleOn } from '../../engine/protocols/rule-state';
import { LIVENESS_RULES, RULE_SWITCHES, type RuleSwitch } from '../../engine/raft';
import {
  earliestDivergenceTime,
  lastActionTime,
  type Microseconds,
  type Run,
  runOfRaftGroup,
  SECOND,
} from '../../engine/sim';
import { protectsLeader } from '../../engine/trace/compare/contrast';
import { findDisruption, findHarm, type RaftHarm } from '../../engine/trace/compare/harm';
import { aftermathOf, replay } from '../../engine/trace/compare/replay';
import { withRuleSwitched } from '../../engine/trace/compare/switch-rule';
import { createTrace, extendTrace, forkTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { violationsOf } from '../../engine/trace/trace-violations';

export interface NeededRulesInput {
  readonly run: Run;
  readonly group: number;
  /** How much of the run the reader has watched. The replays also cover the aftermath of the last action. */
  readonly seen: Microseconds;
  /** The rules to try. By default, that's every rule whose harm one run can prove. */
  readonly rules?: readonly string[];
}

export interface NeededRule {
  readonly rule: string;
  readonly harm: RaftHarm;
}

export interface NeededRules {
  readonly needed: readonly NeededRule[];
  /** Where the replays stopped early and why, or null if they covered the whole run. */
  readonly cut: { readonly at: Microseconds; readonly reason: 'long' | 'broken' } | null;
}

const isLivenessRule = (rule: RuleSwitch) => LIVENESS_RULES.some((one) => one === rule);

const CHECKED = [...RULE_SWITCHES.filter((rule) => !isLivenessRule(rule)), 'noPreVote', 'stickyLeader'];

export function* findNeededRules({
  run,
  group,
  seen,
  rules = CHECKED,
}: NeededRulesInput): Generator<null, NeededRules, void> {
  const start = createTrace(runOfRaftGroup(run, group), createSafetyMonitor) as Trace;
  const firstAction = run.actions[0]?.at ?? 0;
  while (start.horizon < firstAction - 2) {
    extendTrace(start, Math.min(firstAction - 2, start.horizon + SECOND));
    yield null;
  }
  const own = forkTrace(start, start.run);
  const acted = lastActionTime(run);
  replay(own, firstAction, acted);
  const wanted = Math.max(seen, acted + aftermathOf(own));
  const reached = replay(own, firstAction, wanted);
  // Once the reader's own run is broken, a violation in a replay no longer proves anything about the rule.
  const brokenAt = violationsOf(own).find(({ at }) => at <= reached)?.at;
  const until = brokenAt === undefined ? reached : brokenAt - 1;
  let checkedUntil = until;
  const needed: NeededRule[] = [];
  const part = { ...run, actions: run.actions.filter(({ at }) => at <= reached) };
  for (const rule of rules.filter((one) => isRuleOn(run, one) && isRuleOn(part, one))) {
    const other = forkTrace(start, runOfRaftGroup(withRuleSwitched(part, rule, own).run, group));
    const from = earliestDivergenceTime(own.run, other.run);
    const harm = protectsLeader(rule) ? findDisruption(other, own, from, until) : findHarm(other, from, until);
    if (harm === null) checkedUntil = Math.min(checkedUntil, other.horizon);
    else if (harm.type !== 'violation' && harm.at < (brokenAt ?? Number.POSITIVE_INFINITY)) needed.push({ rule, harm });
    yield null;
  }
  if (brokenAt !== undefined && checkedUntil === until) return { needed, cut: { at: brokenAt, reason: 'broken' } };
  return { needed, cut: checkedUntil < wanted ? { at: checkedUntil, reason: 'long' } : null };
}
