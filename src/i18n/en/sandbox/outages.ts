/** The plot of an outage's other outcomes. Times are in microseconds. */
import { formatDuration, formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

export interface OutcomeSummary {
  readonly median: number;
  /** The longest outage that ended. */
  readonly slowest: number;
  /** How many outages hadn't ended after `limit`. */
  readonly never: number;
  readonly limit: number;
}

const FAILURES = { crash: 'crash', pause: 'pause', cut: 'network failure', disk: 'disk failure' };

export const outageTexts = {
  title: (failure: keyof typeof FAILURES, count: number) => `The same ${FAILURES[failure]}, ${count} times`,
  yours: (length: number) => `yours, ${formatDuration(length)}`,
  never: 'never',
  tick: (time: number, last: number) =>
    time === 0 ? '0' : last < 2_000_000 ? `${formatNumber(time / 1000)} ms` : `${formatNumber(time / 1_000_000)} s`,
  summary: ({ median, slowest, never, limit }: OutcomeSummary) => {
    const half = Number.isFinite(median) ? `Half recovered within ${formatDuration(median)}. ` : '';
    return never === 0
      ? `${half}The slowest took ${formatDuration(slowest)}.`
      : `${half}${never} still had no working leader after ${formatDuration(limit)}.`;
  },
  splits: (count: number, all: number) =>
    count === 0 ? 'No vote was split.' : `${count} of ${all} had a split vote and needed another election.`,
  slow: (count: number, all: number) =>
    `In ${count} of ${all} runs, a candidate’s timeout was shorter than the round trip to a majority.`,
  deposed: (count: number) => `In ${count} runs, these settings lost the leader before anything failed.`,
  unstable: (count: number, all: number) =>
    `These settings can’t keep a leader. In ${count} of ${all} runs, the cluster lost it before the failure. A stable leader needs its heartbeats and their replies to get through in time.`,
  ownTimeouts: (groups: readonly (readonly [timeout: string, servers: readonly number[]])[]) =>
    `The timeout is ${groups.map(([timeout, ids]) => `${timeout} on ${commonPhrases.servers(ids)}`).join('; ')}. A new range applies to every server.`,
  onlyDots: 'The controls below change only the dots. Apply replaces the cluster’s current settings.',
  laterActions: 'Your moves during the outage are repeated, too.',
  explore: 'Explore the latest outage',
  apply: 'Apply all settings',
  stop: 'Stop exploring',
};
