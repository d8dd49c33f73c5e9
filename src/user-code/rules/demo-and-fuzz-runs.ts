/** Builds the runs in which a reader's function makes the servers' decisions. */
import { defaultRaftOptions, type RaftOptions } from '../../engine/raft';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Run, SECOND } from '../../engine/sim';
import { chaosRun } from '../../lab/raft/chaos-runs';
import type { UserFunctionId } from './user-functions';

/** The Raft options for an exercise. Servers take snapshots only if the exercise is about them. */
export const raftOptionsForExercise = (id: UserFunctionId): RaftOptions => ({
  ...defaultRaftOptions(),
  snapshotEvery: id === 'takeSnapshot' ? 4 : 0,
});

/** The demo run, with five servers and a client that writes now and then. */
export function userFunctionDemoRun(id: UserFunctionId): Run {
  const config = defaultRunConfig(5);
  const clients = { ...config.clients, interval: 350 * MILLISECOND };
  return createRaftRun(11, { ...config, options: raftOptionsForExercise(id), clients });
}

/** Virtual length of a run with failures. */
export const FUZZ_RUN_DURATION = 5 * SECOND;

/** The cluster sizes to fuzz. Small ones appear more often, because their runs are easy to follow. */
const SIZES = [5, 3, 3, 5, 4, 3, 6, 3, 4, 7, 3, 8, 3, 4, 3, 9, 3];

/**
 * Variations of the options that lead to different calls, such as old entries without a no-op, duplicated or reordered
 * entries, and different snapshots.
 */
const VARIANTS: readonly ((options: RaftOptions) => Partial<RaftOptions>)[] = [
  () => ({}),
  () => ({ noop: false }),
  () => ({}),
  ({ snapshotEvery }) => ({ pipeline: true, snapshotEvery: snapshotEvery * 3 }),
  ({ snapshotEvery }) => ({ batchMax: 1, snapshotEvery: Math.min(snapshotEvery, 1) }),
];

/** The fuzzer's run number `place`. The lengths of SIZES and VARIANTS are coprime, so all combinations occur. */
export function nthFuzzRun(id: UserFunctionId, seed: number, place: number): Run {
  const usual = raftOptionsForExercise(id);
  const options = { ...usual, ...VARIANTS[place % VARIANTS.length](usual) };
  return chaosRun(seed + place, SIZES[place % SIZES.length], FUZZ_RUN_DURATION, options, true);
}
