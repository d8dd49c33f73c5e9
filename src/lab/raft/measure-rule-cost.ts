/** Measures the cost of breaking a liveness rule by comparing the same runs with and without it. */

import { counterexampleScenarioFor } from '../../content/scenarios';
import type { LivenessRule } from '../../engine/raft';
import {
  advanceCluster,
  advanceClusterUntil,
  createRaftCluster,
  type Microseconds,
  type Run,
  SECOND,
  type SimulatedCluster,
} from '../../engine/sim';

/** The metrics, each measured from a run's last action onward. */
const MEASURES = ['terms', 'leaderless', 'answer'] as const;

/**
 * - terms: how much the term increases
 * - leaderless: the time without a leader, in microseconds
 * - answer: the time that the client waits, in microseconds
 */
export type RuleCostMetric = (typeof MEASURES)[number];

/** One run's measurement, or the median of all runs. Null if that run hadn't finished after a minute. */
type Median = number | null;

interface Figure {
  readonly measure: RuleCostMetric;
  readonly withRule: Median;
  readonly without: Median;
}

export interface RuleCostComparison {
  readonly rule: LivenessRule;
  /** The number of runs with the rule, which is also the number without it. */
  readonly runs: number;
  readonly figures: readonly Figure[];
}

/** What to measure for each rule, and how many runs to use. */
export const RULE_COST_SETUPS: Record<
  LivenessRule,
  { readonly measures: readonly RuleCostMetric[]; readonly runs: number }
> = {
  noPreVote: { measures: ['terms', 'leaderless'], runs: 50 },
  preVoteIgnoresLowerTerm: { measures: ['leaderless'], runs: 20 },
  timerOnAnyRpc: { measures: ['leaderless'], runs: 200 },
  noCheckQuorum: { measures: ['answer'], runs: 20 },
  removeSelfEarly: { measures: ['leaderless'], runs: 20 },
  termAndLength: { measures: ['leaderless'], runs: 20 },
};

/** How long to wait for a leader or an answer. */
const MAX_WAIT = 60 * SECOND;

/** The cluster counts as stable once it has had a leader for this long. */
const SETTLED = SECOND;

interface RuleCostOptions {
  readonly rule: LivenessRule;
  /** The number of seeds, starting at 1. Defaults to as many as the rule needs. */
  readonly runs?: number;
}

/** Number of seeds finished. */
export interface RuleCostProgress {
  readonly done: number;
  readonly of: number;
}

/** Runs the rule's scenario with each seed, with and without the rule. */
export function* measureRuleCost({
  rule,
  runs = RULE_COST_SETUPS[rule].runs,
}: RuleCostOptions): Generator<RuleCostProgress, RuleCostComparison, void> {
  const { run } = counterexampleScenarioFor(rule);
  const outcomes = RULE_COST_SETUPS[rule].measures.map((measure) => ({
    measure,
    withRule: [] as Median[],
    without: [] as Median[],
  }));
  for (let seed = 1; seed <= runs; seed++) {
    const off = { ...run, seed };
    const on = { ...off, config: { ...run.config, options: { ...run.config.options, off: [] } } };
    for (const outcome of outcomes) {
      outcome.withRule.push(METERS[outcome.measure](on));
      outcome.without.push(METERS[outcome.measure](off));
    }
    yield { done: seed, of: runs };
  }
  const figures = outcomes.map(({ measure, withRule, without }) => ({
    measure,
    withRule: median(withRule),
    without: median(without),
  }));
  return { rule, runs, figures };
}

const METERS: Record<RuleCostMetric, (run: Run) => Median> = {
  terms: (run) => settle(run).terms,
  leaderless: (run) => settle(run).leaderless,
  answer(run) {
    const cluster = upToLastAction(run);
    const asked = cluster.time;
    const [client] = cluster.clients;
    const isAnswered = advanceClusterUntil(cluster, run, asked + MAX_WAIT, () => client.pending.length === 0);
    return isAnswered ? cluster.time - asked : null;
  },
};

/** Continues until a stable leader is found or time runs out. */
function settle(run: Run): { readonly terms: Median; readonly leaderless: Median } {
  const cluster = upToLastAction(run);
  const before = highestTerm(cluster);
  let leaderless = 0;
  let since = cluster.time;
  let isLed = hasLeader(cluster);
  const isSettled = advanceClusterUntil(cluster, run, cluster.time + MAX_WAIT, () => {
    if (isLed && cluster.time - since >= SETTLED) return true;
    if (isLed === hasLeader(cluster)) return false;
    if (!isLed) leaderless += cluster.time - since;
    since = cluster.time;
    isLed = !isLed;
    return false;
  });
  return isSettled ? { terms: highestTerm(cluster) - before, leaderless } : { terms: null, leaderless: null };
}

function upToLastAction(run: Run): SimulatedCluster {
  const cluster = createRaftCluster(run);
  advanceCluster(cluster, run, lastAction(run));
  return cluster;
}

const lastAction = ({ actions }: Run): Microseconds => actions[actions.length - 1].at;

function hasLeader({ hosts }: SimulatedCluster): boolean {
  return hosts.some(({ status, server }) => status === 'up' && server.role === 'leader');
}

/** The highest term of any server whose role is leader, or 0 if there's none. */
function highestTerm({ hosts }: SimulatedCluster): number {
  return Math.max(0, ...hosts.map(({ server }) => (server.role === 'leader' ? server.currentTerm : 0)));
}

/** The median, counting unfinished runs as the longest. */
function median(values: readonly Median[]): Median {
  const sorted = values.map((value) => value ?? Number.POSITIVE_INFINITY).sort((a, b) => a - b);
  const middle = sorted[(sorted.length - 1) >> 1];
  return middle === Number.POSITIVE_INFINITY ? null : middle;
}
