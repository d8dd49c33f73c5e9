/** Tries random runs until one of them violates a property. */
import { findViolations } from '../engine/invariants/safety-monitor';
import type { Violation } from '../engine/invariants/safety-property';
import type { RaftOptions } from '../engine/raft';
import type { Microseconds, Run } from '../engine/sim';
import { allFeaturesChaosRun, chaosRun } from './raft/chaos-runs';

/**
 * The first violation in the chaos run with this seed, or null.
 *
 * @param wide whether to include membership changes, snapshots, transfers, and all kinds of reads
 */
export function findViolationForSeed(
  seed: number,
  servers: number,
  length: Microseconds,
  options: RaftOptions,
  wide = false,
): ViolatingRun | null {
  const run = wide
    ? allFeaturesChaosRun(seed, servers, length, options)
    : chaosRun(seed, servers, length, options, true);
  return findFirstViolation(run, length);
}

export interface FuzzInput {
  /** The seed of the first run. Later runs use the following numbers. */
  readonly seed: number;
  readonly runs: number;
  readonly servers: number;
  /** Virtual length of each run. */
  readonly length: Microseconds;
  readonly options: RaftOptions;
  /** Whether to include membership changes, snapshots, transfers, and all kinds of reads. */
  readonly wide: boolean;
}

/** Number of runs, and the first one that violated a property. */
interface TrialsOutcome {
  readonly runs: number;
  readonly finding: ViolatingRun | null;
}

/** Tries chaos runs until one violates a property. Reports the number of runs as progress. */
export function* fuzzUntilViolation(trials: FuzzInput): Generator<number, TrialsOutcome, void> {
  const { seed, runs, servers, length, options, wide } = trials;
  for (let i = 0; i < runs; i++) {
    const finding = findViolationForSeed((seed + i) >>> 0, servers, length, options, wide);
    if (finding !== null) return { runs: i + 1, finding };
    yield i + 1;
  }
  return { runs, finding: null };
}

/** A run and the first property that it violates. */
export interface ViolatingRun {
  readonly run: Run;
  readonly violation: Violation;
}

/** The first violation in a run up to a time, or null. */
export function findFirstViolation(run: Run, until: Microseconds): ViolatingRun | null {
  const [violation] = findViolations(run, until);
  return violation === undefined ? null : { run, violation };
}

/**
 * A counterexample's length, which is its number of recorded actions. Their consequences, such as messages, don't
 * count.
 */
export const counterexampleLength = ({ run }: ViolatingRun): number => run.actions.length;
