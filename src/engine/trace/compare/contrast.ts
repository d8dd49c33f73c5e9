/** Works out how two runs differ: where they part ways, and what comes of it. */

import { isRuleOn } from '../../protocols/rule-state';
import { RUN_LIMITS } from '../../share/run-limits';
import { type AnyTransition, earliestDivergenceTime, lastActionTime, type Microseconds } from '../../sim';
import { clusterAt, forkTrace, transitionsBetween } from '../trace-operations';
import type { Trace } from '../trace-types';
import { findDisruption, findHarm, type RunHarm } from './harm';
import { aftermathOf, replay, timeoutAt } from './replay';
import { findRuleDecision, type RuleDecision } from './rule-decisions';

/** The rules that keep a leader in place, rather than keeping the cluster safe. */
export const protectsLeader = (rule: string): boolean => rule === 'noPreVote' || rule === 'stickyLeader';

export const isInTheLogs = (harm: RunHarm | null): boolean =>
  harm?.type === 'lostWrite' || harm?.type === 'differentCommands' || harm?.type === 'differentLogs';

export interface Contrast {
  /** What goes wrong in each run, the reader's first. */
  readonly harms: readonly (RunHarm | null)[];
  /** The switched rule's decision that matters, or null if there's none to point to. */
  readonly decision: RuleDecision | null;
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
 */
export function contrastOf(traces: readonly Trace[], rule: string | null): Contrast {
  const from = earliestDivergenceTime(traces[0].run, traces[1].run);
  if (!Number.isFinite(from)) return { harms: [null, null], decision: null, scene: null, comparedUntil: from };
  const shared = forkTrace(traces[0], traces[1].run);
  const both = traces.map(({ run }) => forkTrace(shared, run));
  const acted = Math.max(...both.map(({ run }) => lastActionTime(run)));
  replay(both[0], from, acted);
  const soon = contrastUntil(both, rule, from, acted, acted + aftermathOf(both[0]));
  const isFound = rule === null ? soon.scene !== null : soon.harms.some((harm) => harm !== null);
  // On a lossy network, a rule may first matter long after the last action.
  return isFound ? soon : contrastUntil(both, rule, from, acted, RUN_LIMITS.time);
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
  if (parting === undefined) return { harms, decision: null, scene: null, comparedUntil };
  const timeout = timeoutAt(own, parting);
  const { latency } = clusterAt(own, parting).network.quality;
  // Entries that are still in flight would cover the logs that show the harm.
  const landing = isInTheLogs(harm) ? latency.max - latency.min : 0;
  const end = harm ? harm.at + landing : Math.min(comparedUntil, Math.max(parting, acted) + 2 * timeout);
  // A decision can take a round trip or two to change what a server stores.
  const decision =
    rule === null ? null : findRuleDecision(rule, [withRule, without], parting - timeout / 2, harm?.at ?? end, harm);
  const decidedAt = Math.min(parting, decision?.at ?? parting);
  const start = Math.max(0, decidedAt - latency.max);
  return { harms, decision, scene: { start, decidedAt, end }, comparedUntil };
}

/** What a transition leaves visible of its server, or of the client that it answers. */
function visibleStateAfter({ server, client, after, events }: AnyTransition): readonly [string, string] | null {
  const answer = events.find((event) => event.type === 'return');
  if (answer !== undefined) return [`client ${client}`, String([answer.serial, answer.status, answer.value])];
  if (server === null || after === null) return null;
  const { status, role, currentTerm, votedFor, commitIndex, log } = after;
  return [`server ${server}`, String([status, role, currentTerm, votedFor, commitIndex, log?.index, log?.term])];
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
  let wasSame = true;
  for (const [i, { side, transition }] of events.entries()) {
    const [name, state] = visibleStateAfter(transition) ?? [];
    if (name !== undefined) {
      const [, before] = visibleStateAfter({ ...transition, after: transition.before, events: [] }) ?? [];
      states.set(name, (states.get(name) ?? [before, before]).with(side, state));
    }
    if (events[i + 1]?.transition.at === transition.at) continue;
    const isSame = [...states.values()].every(([one, other]) => one === other);
    if (wasSame && !isSame) partings.push(transition.at);
    wasSame = isSame;
  }
  return partings;
}
