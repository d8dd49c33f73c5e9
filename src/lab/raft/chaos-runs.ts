/** Random failures: crashes, restarts, pauses, partitions, one-way cuts, loss, duplication and reordering. */

import type { ServerId } from '../../engine/cluster-model';
import { defaultRaftOptions, type RaftOptions } from '../../engine/raft';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  type LinkQuality,
  MILLISECOND,
  type Microseconds,
  type RecordedAction,
  type Run,
} from '../../engine/sim';
import { seededRandomBetween } from '../../engine/utils';

/** The random streams for these runs. The simulation uses none of them. */
const STREAMS = { faults: 77, features: 78, followerReads: 79, recoveryRun: 80, healing: 81 };

/** A network on which messages often overtake each other. */
const REORDERING_LINK: LinkQuality = {
  latency: { min: 2 * MILLISECOND, max: 14 * MILLISECOND },
  shape: 'tail',
  loss: 10_000,
  duplication: 10_000,
};

const LOSSY_LINK: LinkQuality = { ...REORDERING_LINK, loss: 150_000, duplication: 100_000 };

/**
 * A run under client load, with a failure about every half second. The same seed gives the same run.
 *
 * @param forced whether to also make timers expire early. This finds more violations, but a checker that verifies
 * deadlines will report those timers.
 */
export function chaosRun(
  seed: number,
  servers: number,
  length: Microseconds,
  options: RaftOptions = defaultRaftOptions(),
  forced = false,
): Run {
  const run = faultFreeRun(seed, servers, options);
  const config = { ...run.config, network: REORDERING_LINK };
  return { ...run, config, actions: chaosActions(seed, servers, length, forced) };
}

/** A run with the same servers and clients as `chaosRun`, but no failures. */
export function faultFreeRun(seed: number, servers: number, options: RaftOptions = defaultRaftOptions()): Run {
  const base = defaultRunConfig(servers);
  return createRaftRun(seed, { ...base, options, clients: { ...base.clients, count: 2, interval: 80 * MILLISECOND } });
}

/**
 * A run that covers all of Raft: single-server changes and joint consensus, snapshots, leadership transfers, client
 * crashes and all kinds of reads, besides the failures of `chaosRun`. The seed selects the extensions. Timers never
 * expire early, because leases depend on clocks.
 */
export function allFeaturesChaosRun(
  seed: number,
  servers: number,
  length: Microseconds,
  options: RaftOptions = defaultRaftOptions(),
): Run {
  const pick = picker(seed, 'features');
  const coin = (): boolean => pick(0, 1) === 1;
  const narrow = chaosRun(seed, servers, length, {
    ...options,
    preVote: coin(),
    checkQuorum: coin(),
    stickyLeader: coin(),
    conflictHint: coin(),
    pipeline: coin(),
    snapshotEvery: [0, 5, 20, 100][pick(0, 3)],
    priorities: pick(0, 3) === 0 ? Array.from({ length: servers }, () => pick(0, 3)) : [],
    // Drawn from a separate stream, so that it doesn't affect the other random choices.
    ...(picker(seed, 'followerReads')(0, 1) === 1 ? { followerReads: true } : {}),
  });
  const { config } = narrow;
  const reads = (['log', 'readIndex', 'lease', 'stale'] as const)[pick(0, 3)];
  const voters = servers > 3 && coin() ? servers - 1 : 0;
  const clients = { ...config.clients, reads };
  const actions = inOrder([...narrow.actions, ...wideActions(pick, servers, length)]);
  return { ...narrow, config: { ...config, voters, clients }, actions };
}

/**
 * Operator requests, and client crashes and restarts. Requests that only a leader acts on go to every server, so that
 * they reach the leader.
 */
function wideActions(pick: Pick, servers: number, length: Microseconds): RecordedAction[] {
  const all = Array.from({ length: servers }, (_, i) => i + 1);
  const actions: RecordedAction[] = [];
  let at = pick(300, 1500) * MILLISECOND;
  while (at < length) {
    for (const [i, action] of wideRequest(pick, all).entries()) actions.push({ at: at + i, action });
    at += pick(50, 1500) * MILLISECOND;
  }
  return actions.filter((action) => action.at < length);
}

function wideRequest(pick: Pick, all: readonly ServerId[]): Action[] {
  const one = all[pick(0, all.length - 1)];
  switch (pick(0, 6)) {
    case 0:
    case 1: {
      // Adds or removes one server, which is a valid change if the leader's configuration is as expected.
      const voters = all.filter((id) => id !== one);
      const wanted = pick(0, 1) === 1 ? all : voters;
      return all.map((server) => ({ type: 'changeMembers', server, voters: wanted, joint: false }));
    }
    case 2: {
      const voters = all.filter(() => pick(0, 2) > 0);
      const wanted = voters.length > 0 ? voters : all;
      return all.map((server) => ({ type: 'changeMembers', server, voters: wanted, joint: true }));
    }
    case 3:
      return all.map((server) => ({ type: 'transfer', server, to: one }));
    case 4:
      return [{ type: 'compact', server: one }];
    case 5:
      return [{ type: 'crashClient', client: pick(1, 2) }];
    default:
      return [1, 2].map((client) => ({ type: 'restartClient', client }));
  }
}

/** Returns a random integer in [low, high]. */
export type Pick = (low: number, high: number) => number;

export function picker(seed: number, stream: keyof typeof STREAMS): Pick {
  let draws = 0;
  return (low, high) => seededRandomBetween(seed, STREAMS[stream], draws++, low, high);
}

function chaosActions(seed: number, servers: number, length: Microseconds, forced: boolean): RecordedAction[] {
  const pick = picker(seed, 'faults');
  const actions: RecordedAction[] = [];
  let at = pick(200, 1200) * MILLISECOND;
  while (at < length) {
    const [fault, repair] = chooseFault(pick, servers, forced);
    actions.push({ at, action: fault });
    if (repair !== null) actions.push({ at: at + pick(60, 2500) * MILLISECOND, action: repair });
    at += pick(50, 1000) * MILLISECOND;
  }
  return inOrder(actions.filter((action) => action.at < length));
}

/** A failure, and the action that ends it, or null if it needs none. */
function chooseFault(pick: Pick, servers: number, forced: boolean): [Action, Action | null] {
  const server = pick(1, servers);
  const other = ((server + pick(0, servers - 2)) % servers) + 1;
  switch (pick(0, forced ? 9 : 8)) {
    case 0:
    case 1:
    case 2:
      return [
        { type: 'crash', server },
        { type: 'restart', server },
      ];
    case 3:
      return [
        { type: 'pause', server },
        { type: 'resume', server },
      ];
    case 4:
      return [{ type: 'partition', groups: split(pick, servers) }, { type: 'heal' }];
    case 5:
      return [
        { type: 'isolate', server },
        { type: 'rejoin', server },
      ];
    case 6:
      return [
        { type: 'cut', from: server, to: other },
        { type: 'repair', from: server, to: other },
      ];
    case 7:
      return [
        { type: 'setNetwork', quality: LOSSY_LINK },
        { type: 'setNetwork', quality: REORDERING_LINK },
      ];
    case 8:
      return [
        { type: 'hold', from: server, to: other },
        { type: 'release', from: server, to: other },
      ];
    default:
      return [{ type: 'expireTimer', server }, null];
  }
}

function split(pick: Pick, servers: number): ServerId[][] {
  const groups: ServerId[][] = [[], []];
  for (let server = 1; server <= servers; server++) groups[pick(0, 1)].push(server);
  return groups.filter((group) => group.length > 0);
}

/** Sorts actions and makes their times strictly increase, as runs require. */
export function inOrder(actions: RecordedAction[]): RecordedAction[] {
  let last = -1;
  return actions
    .sort((a, b) => a.at - b.at)
    .map(({ at, action }) => {
      last = Math.max(at, last + 1);
      return { at: last, action };
    });
}
