/** Replays a run without each of Raft's rules, to find the ones that it depended on. */
import { createSafetyMonitor } from '../../engine/invariants';
import { isRuleOn } from '../../engine/protocols/rule-state';
import {
  earliestDivergenceTime,
  lastActionTime,
  type Microseconds,
  movesOf,
  type Run,
  runOfRaftGroup,
  SECOND,
} from '../../engine/sim';
import { compareRuns } from '../../engine/trace/compare/compared-runs';
import { protectsLeader } from '../../engine/trace/compare/contrast';
import { findDisruption, findHarm } from '../../engine/trace/compare/find-harm';
import { aftermathOf, replay } from '../../engine/trace/compare/replay';
import {
  LEADER_RULES,
  type RuleDecision,
  SAFETY_RULES,
  type SafetyRule,
} from '../../engine/trace/compare/rule-decisions';
import { withRuleSwitched } from '../../engine/trace/compare/switch-rule';
import type { RaftHarm, RunHarm } from '../../engine/trace/harm';
import { createTrace, extendTrace, forkTrace } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import { violationsOf } from '../../engine/trace/trace-violations';
import { findNearMiss, type NearMiss } from './near-miss';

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
  /** What goes wrong without the rule. */
  readonly harm: RaftHarm;
  /** What a server in the reader's run did because the rule was on, or because it was off. */
  readonly decision: RuleDecision | null;
}

export interface NeededRules {
  /** The rules that kept the run safe, the most telling first. If it isn't safe, the rules that would have. */
  readonly needed: readonly NeededRule[];
  /** Set if the run needed no rule, but would have with a little bad luck. */
  readonly nearMiss: NearMiss | null;
  /** When the reader's own run violates safety, and the rules that were ever off until then. */
  readonly broken: { readonly at: Microseconds; readonly off: readonly string[] } | null;
  /** Where the replays of a long run stopped, or null if they covered all of it. */
  readonly cutAt: Microseconds | null;
}

/** The rules that are part of another one, so that they add nothing when that one is listed. */
const PARENTS: Readonly<Partial<Record<string, SafetyRule>>> = {
  lengthOnly: 'noElectionRestriction',
  lastTermOnly: 'noElectionRestriction',
  sameTermClearsVote: 'voteTwice',
  noPersistVote: 'voteTwice',
};

export function* findNeededRules({ run, group, seen, rules }: NeededRulesInput): Generator<null, NeededRules, void> {
  const start = createTrace(runOfRaftGroup(run, group), createSafetyMonitor) as Trace;
  const firstMove = movesOf(run)[0]?.from ?? 0;
  while (start.horizon < firstMove - 2 && extendTrace(start, Math.min(firstMove - 2, start.horizon + SECOND)) === null)
    yield null;
  const own = forkTrace(start, start.run);
  const acted = lastActionTime(run);
  replay(own, firstMove, acted);
  const wanted = Math.max(seen, acted + aftermathOf(own));
  const until = replay(own, firstMove, wanted);
  const part = { ...run, actions: run.actions.filter(({ at }) => at <= until) };
  const tried = rules ?? [...SAFETY_RULES, ...LEADER_RULES];
  const contrastWith = (rule: string) =>
    compareRuns(part, group, forkTrace(own, runOfRaftGroup(part, group)), { rule }).contrast;
  const needed: NeededRule[] = [];
  const add = (rule: string, harm: RunHarm | null, decision: RuleDecision | null) =>
    harm !== null && harm.type !== 'violation' && needed.push({ rule, harm, decision });

  // Once the reader's own run is broken, a violation in a replay proves nothing about the rules that are on.
  const brokenAt = violationsOf(own).find(({ at }) => at <= until)?.at;
  if (brokenAt !== undefined) {
    const changes = run.actions.flatMap(({ at, action }) =>
      at < brokenAt && action.type === 'setOptions' ? action : [],
    );
    const off = SAFETY_RULES.filter((rule) =>
      [run.config, ...changes].some(({ options }) => options.off.includes(rule)),
    );
    for (const rule of off.filter((one) => tried.includes(one) && !isRuleOn(run, one) && !isRuleOn(part, one))) {
      const { harms, decisions } = contrastWith(rule);
      if (harms[1] === null) add(rule, harms[0], decisions[0]);
      yield null;
    }
    return { needed, nearMiss: null, broken: { at: brokenAt, off }, cutAt: null };
  }

  let checkedUntil = until;
  for (const rule of tried.filter((one) => isRuleOn(run, one) && isRuleOn(part, one))) {
    if (needed.some((one) => one.rule === PARENTS[rule])) continue;
    const other = forkTrace(start, runOfRaftGroup(withRuleSwitched(part, rule, own).run, group));
    const from = earliestDivergenceTime(own.run, other.run);
    const harm = protectsLeader(rule) ? findDisruption(other, own, from, until) : findHarm(other, from, until);
    if (harm === null) checkedUntil = Math.min(checkedUntil, other.horizon);
    else add(rule, harm, contrastWith(rule).decisions[0]);
    yield null;
  }
  needed.sort((a, b) => Number(b.harm.type === 'lostWrite') - Number(a.harm.type === 'lostWrite'));
  const isLucky = needed.length === 0 && rules === undefined && acted <= until && (run.config.groups ?? 1) === 1;
  const nearMiss = isLucky ? yield* findNearMiss(own as RaftTrace) : null;
  return { needed, nearMiss, broken: null, cutAt: checkedUntil < wanted ? checkedUntil : null };
}
