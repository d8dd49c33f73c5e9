/** The plot of an outage's other outcomes. Times are in microseconds. */
import { formatDuration, formatNumber } from '../../format-numbers';

export interface OutcomeSummary {
  readonly median: number;
  /** The longest outage that ended. */
  readonly slowest: number;
  /** How many outages hadn't ended after `limit`. */
  readonly never: number;
  readonly limit: number;
}

const FAILURES = { crash: 'crash', pause: 'pause', cut: 'network failure' };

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
  laterActions: 'Your actions during the outage are repeated, too.',
};
