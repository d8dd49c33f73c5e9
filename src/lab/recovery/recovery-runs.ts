/** The random runs that a cluster has to recover from. They vary more settings than the runs that test safety do. */
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import {
  type Action,
  type AnyRun,
  ETCD_TIMING,
  MILLISECOND,
  type Microseconds,
  type RecordedAction,
  type Run,
  type RunConfig,
  toRaftGroupAction,
} from '../../engine/sim';
import { exactly, pairsOf } from '../../engine/sim/sites';
import { allFeaturesChaosRun, chaosRun, inOrder, type Pick, picker } from '../raft/chaos-runs';
import { chaosProtocolRun } from '../random-protocol-runs';

export interface RecoveryRunInput {
  readonly protocol: string;
  readonly seed: number;
  readonly servers: number;
  /** How long the faults last. */
  readonly length: Microseconds;
  /** Whether a Raft run goes beyond Figure 2 of the paper. */
  readonly wide: boolean;
}

/** A run with faults, and the Raft group to watch, which is 1 unless the run has several. */
export interface FaultyRun {
  readonly run: AnyRun;
  readonly group: number;
}

export function faultyRun({ protocol, seed, servers, length, wide }: RecoveryRunInput): FaultyRun {
  const pick = picker(seed, 'recoveryRun');
  const { run, group } = protocolKitOf({ protocol }).hasRoles
    ? faultyRaftRun(pick, seed, servers, length, wide)
    : { run: faultyProtocolRun(pick, protocol, seed, servers, length), group: 1 };
  // Writes hide many stalls, so half of the runs go without them for a while before the faults end.
  const quiet = pick(0, 1) === 0 ? [] : [{ at: pick(0, length - 1), action: { type: 'setClients', interval: 0 } }];
  const actions = inOrder([...run.actions, ...quiet] as RecordedAction[]).map(({ at, action }) => ({
    at,
    action: toRaftGroupAction(action, group),
  }));
  return { run: { ...run, actions }, group };
}

function faultyProtocolRun(pick: Pick, protocol: string, seed: number, servers: number, length: Microseconds): AnyRun {
  const { modes } = protocolKitOf({ protocol });
  const mode = pick(0, 1) === 0 || modes.length === 0 ? null : modes[pick(0, modes.length - 1)];
  const run = chaosProtocolRun(protocol, seed, servers, length, { mode });
  // A protocol without disks doesn't survive the crash of a majority, so some runs crash only the first few servers.
  const last = pick(0, 1) === 0 ? servers : Math.floor((servers - 1) / 2);
  return { ...run, actions: run.actions.filter(({ action }) => action.type !== 'crash' || action.server <= last) };
}

function faultyRaftRun(pick: Pick, seed: number, servers: number, length: Microseconds, wide: boolean): FaultyRun {
  if (!wide) return { run: chaosRun(seed, servers, length, undefined, true), group: 1 };
  const oneIn = (count: number) => pick(1, count) === 1;
  const { config, actions, ...rest } = allFeaturesChaosRun(seed, servers, length);
  const options = {
    ...config.options,
    noop: !oneIn(8),
    batchMax: [1, 8, 8, RUN_LIMITS.batch][pick(0, 3)],
    ...(oneIn(4) && { heartbeatsWait: true }),
    ...(oneIn(4) && { retryLookup: true }),
  };
  const group = oneIn(5) ? pick(2, 3) : 1;
  const atRandom = (action: Action) => ({ at: pick(0, length - 1), action });
  const more = [
    ...(oneIn(4) ? [atRandom({ type: 'setDisk', server: pick(1, servers), latency: exactly(RUN_LIMITS.span) })] : []),
    ...(oneIn(10) ? [atRandom({ type: 'wipe', server: pick(1, servers) })] : []),
  ];
  const run: Run = {
    ...rest,
    config: { ...config, options, groups: group, ...(oneIn(4) && pickSites(pick, servers)) },
    actions: [...actions, ...more],
  };
  return { run, group };
}

/** Two or three sites, with timeouts that suit their distances, as §5.6 requires. */
function pickSites(pick: Pick, servers: number): Partial<RunConfig> {
  const count = pick(2, 3);
  const ids = Array.from({ length: servers }, (_, i) => i + 1);
  const sites = ['A', 'B', 'C']
    .slice(0, count)
    .map((name, i) => ({ name, servers: ids.filter((id) => id % count === i) }));
  const isFar = pick(0, 1) === 1;
  const roundTrips = pairsOf(sites).map((pair) => ({
    ...pair,
    time: exactly(pick(10, isFar ? 300 : 60) * MILLISECOND),
  }));
  return { sites, roundTrips, ...(isFar && { timing: ETCD_TIMING }) };
}
