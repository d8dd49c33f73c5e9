/** Summary statistics. */

/**
 * The quantile `p` of sorted numbers, with `p` from 0 to 1. It's the smallest number that at least that share of them
 * don't exceed.
 */
export function quantile(sorted: readonly number[], p: number): number {
  return sorted[Math.min(sorted.length - 1, Math.max(0, Math.ceil(p * sorted.length) - 1))];
}

export interface SampleSummary {
  readonly count: number;
  /** Trials that did not finish in time. They count as larger than all others. */
  readonly never: number;
  /** This and the other quantiles are Infinity if too many trials didn't finish to know them. */
  readonly median: number;
  readonly p10: number;
  readonly p90: number;
  readonly p99: number;
  readonly max: number;
  /** The mean of the finished trials, or NaN if there are none. */
  readonly mean: number;
  /** The share of all trials that had a nonzero result or didn't finish, with its 95% Wilson interval. */
  readonly share: number;
  readonly shareLow: number;
  readonly shareHigh: number;
}

/** @param values one value per trial, or null if the trial didn't finish */
export function summarizeSample(values: readonly (number | null)[]): SampleSummary {
  const ended = values.filter((value): value is number => value !== null).sort((a, b) => a - b);
  const never = values.length - ended.length;
  const all = [...ended, ...new Array<number>(never).fill(Number.POSITIVE_INFINITY)];
  const at = (p: number): number => (all.length === 0 ? Number.NaN : quantile(all, p));
  const hits = ended.filter((value) => value !== 0).length + never;
  const mean = ended.length === 0 ? Number.NaN : ended.reduce((sum, value) => sum + value, 0) / ended.length;
  const quantiles = { median: at(0.5), p10: at(0.1), p90: at(0.9), p99: at(0.99), max: at(1) };
  return { count: values.length, never, ...quantiles, mean, ...wilsonInterval(hits, values.length) };
}

/** The share of hits, with its 95% confidence interval. */
export function wilsonInterval(hits: number, count: number) {
  if (count === 0) return { share: Number.NaN, shareLow: 0, shareHigh: 1 };
  const z = 1.96;
  const share = hits / count;
  const scale = 1 + (z * z) / count;
  const center = (share + (z * z) / (2 * count)) / scale;
  const half = (z * Math.sqrt((share * (1 - share)) / count + (z * z) / (4 * count * count))) / scale;
  return { share, shareLow: Math.max(0, center - half), shareHigh: Math.min(1, center + half) };
}
