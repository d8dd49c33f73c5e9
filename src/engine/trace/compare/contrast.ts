/** Works out how two runs differ: where they part ways, and what comes of it. */

import { isRuleOn } from '../../protocols/rule-state';
import { RUN_LIMITS } from '../../share/run-limits';
import {
  type AnyTransition,
  earliestDivergenceTime,
  lastActionTime,
  latencyAcross,
  type Microseconds,
} from '../../sim';
import type { RunHarm } from '../harm';
import { clusterAt, forkTrace, transitionsBetween } from '../trace-operations';
import type { Trace } from '../trace-types';
import { findDisruption, findHarm } from './find-harm';
import { aftermathOf, replay, timeoutAt } from './replay';
import { findRuleDecisions, LEADER_RULES, type RuleDecision } from './rule-decisions';

export const protectsLeader = (rule: string): boolean => LEADER_RULES.some((one) => one === rule);

export const isInTheLogs = (harm: RunHarm | null): boolean =>
  harm !== null && !['twoLeaders', 'deposed', 'wrongAnswer', 'violation'].includes(harm.type);

export interface Contrast {
  /** What goes wrong in each run, the reader's first. */
  readonly harms: readonly (RunHarm | null)[];
  /** The decision that led to each run's outcome, or null if there's none to point to. */
  readonly decisions: readonly (RuleDecision | null)[];
  /** The stretch to show, or null if no server or client does anything different up to `comparedUntil`. */
  readonly scene: ContrastScene | null;
  /** Infinity if the runs are identical. */
  readonly comparedUntil: Microseconds;
}

export interface ContrastScene {
  /** Early enough to see the message that leads to the decision. */
  readonly start: Microseconds;
  readonly decidedAt: Microseconds;
  /** A time by which the harm, or else the difference, has played out. */
  readonly end: Microseconds;
}

/**
 * The result depends only on the two runs, not on how far their traces have been simulated, so a link shows everyone
 * the same thing.
 *
 * @param traces the reader's run and the other one, both with their safety monitors. Neither is extended.
 * @param rule the rule that's switched in the other run, or null if it's a branch
 * @param looksFurther whether to search past the aftermath of the last action if nothing has turned up by then
 */
export function contrastOf(traces: readonly Trace[], rule: string | null, looksFurther = true): Contrast {
  const from = earliestDivergenceTime(traces[0].run, traces[1].run);
  if (!Number.isFinite(from)) return { harms: [null, null], decisions: [null, null], scene: null, comparedUntil: from };
  const shared = forkTrace(traces[0], traces[1].run);
  const both = traces.map(({ run }) => forkTrace(shared, run));
  const acted = Math.max(...both.map(({ run }) => lastActionTime(run)));
  replay(both[0], from, acted);
  const soon = contrastUntil(both, rule, from, acted, acted + aftermathOf(both[0]));
  const isFound = rule === null ? soon.scene !== null : soon.harms.some((harm) => harm !== null);
  // On a lossy network, a rule may first matter long after the last action.
  return isFound || !looksFurther ? soon : contrastUntil(both, rule, from, acted, RUN_LIMITS.time);
}

function contrastUntil(
  both: readonly Trace[],
  rule: string | null,
  from: Microseconds,
  acted: Microseconds,
  wanted: Microseconds,
): Contrast {
  const [own, other] = both;
  const comparedUntil = Math.min(...both.map((trace) => replay(trace, from, wanted)));
  const [withRule, without] = rule === null || isRuleOn(own.run, rule) ? both : [other, own];
  const harms = both.map(
    (trace) =>
      findHarm(trace, from, comparedUntil) ??
      (rule !== null && protectsLeader(rule) && trace === without
        ? findDisruption(without, withRule, from, comparedUntil)
        : null),
  );
  const harm = harms[both.indexOf(without)] ?? harms[both.indexOf(withRule)];
  const partings = partingsOf(both, from, harm?.at ?? comparedUntil);
  const parting = harm === null ? partings[0] : (partings.at(-1) ?? harm.at);
  if (parting === undefined) return { harms, decisions: [null, null], scene: null, comparedUntil };
  const timeout = timeoutAt(own, parting);
  const latency = latencyAcross(clusterAt(own, parting).network);
  // Entries that are still in flight would cover the logs that show the harm.
  const landing = isInTheLogs(harm) ? latency.max - latency.min : 0;
  const end = harm ? harm.at + landing : Math.min(comparedUntil, Math.max(parting, acted) + 2 * timeout);
  // Without a harm to trace back, look near the parting. A decision can take a round trip or two to show.
  const since = harm === null ? parting - timeout / 2 : from;
  const found =
    rule === null ? [null, null] : findRuleDecisions(rule, [withRule, without], since, harm?.at ?? end, harm);
  const decisions = withRule === own ? found : found.toReversed();
  const decidedAt = harm?.type === 'deposed' ? parting : (found[1]?.at ?? Math.min(parting, found[0]?.at ?? parting));
  const start = Math.max(0, decidedAt - latency.max);
  return { harms, decisions, scene: { start, decidedAt, end }, comparedUntil };
}

/** What a transition leaves visible of its server, or of the client that it answers. */
function visibleStateAfter({ server, client, after, events }: AnyTransition): readonly [string, string] | null {
  const answer = events.find((event) => event.type === 'return');
  if (answer !== undefined) return [`client ${client}`, String([answer.serial, answer.status, answer.value])];
  if (server === null || after === null) return null;
  const { status, role, currentTerm, votedFor, commitIndex, log } = after;
  return [`server ${server}`, `${status} ${role} ${currentTerm} ${votedFor} ${commitIndex} ${log?.index} ${log?.term}`];
}

/**
 * The times at which the runs go from looking the same to looking different. A harmless difference, such as an early
 * commit, disappears again, so the last one before a harm is the one that leads to it.
 */
function partingsOf(traces: readonly Trace[], from: Microseconds, until: Microseconds): Microseconds[] {
  const events = traces
    .flatMap((trace, side) => transitionsBetween(trace, from - 1, until).map((transition) => ({ side, transition })))
    .sort((a, b) => a.transition.at - b.transition.at);
  const states = new Map<string, (string | undefined)[]>();
  const partings: Microseconds[] = [];
  let differences = 0;
  let wasSame = true;
  for (const [i, { side, transition }] of events.entries()) {
    const [name, state] = visibleStateAfter(transition) ?? [];
    if (name !== undefined) {
      const pair =
        states.get(name) ??
        Array(2).fill(visibleStateAfter({ ...transition, after: transition.before, events: [] })?.[1]);
      differences -= Number(pair[0] !== pair[1]);
      pair[side] = state;
      differences += Number(pair[0] !== pair[1]);
      states.set(name, pair);
    }
    if (events[i + 1]?.transition.at === transition.at) continue;
    if (wasSame && differences > 0) partings.push(transition.at);
    wasSame = differences === 0;
  }
  return partings;
}
