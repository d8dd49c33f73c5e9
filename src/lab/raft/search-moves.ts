/**
 * The moves of the guided search, in a cluster where no timer expires by itself. Each move is one recorded action, and
 * the messages that follow travel as usual.
 */

import {
  defaultRaftOptions,
  isMember,
  type Operation,
  type RaftOptions,
  type RuleSwitch,
  type ServerId,
} from '../../engine/raft';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  directedLinkIndex,
  MILLISECOND,
  type Microseconds,
  type Run,
  SECOND,
  type ServerHost,
  type SimulatedCluster,
} from '../../engine/sim';
import { crashMoves, isolationMoves, linksOf } from '../failure-moves';

/** All the moves that the round's `style` allows and that could change something now. */
export function possibleSearchMoves(cluster: SimulatedCluster, style: SearchRoundConfig): Action[] {
  return style.kinds.flatMap((kind) => MOVES[kind](cluster, style));
}

const MOVES = {
  expire: ({ hosts, time }, { termMost }) =>
    hosts
      .filter((host) => host.status === 'up' && (host.server.role === 'leader' || mayExpire(host, time, termMost)))
      .map(({ id }) => ({ type: 'expireTimer', server: id })),
  write: (cluster, { logMost }) =>
    leaders(cluster)
      .filter(({ server }) => server.log.index < logMost)
      .map((host) => ask(host, { type: 'put', key: 'x', value: String(cluster.clients[0].serial + 1) })),
  increment: (cluster, { logMost }) =>
    leaders(cluster)
      .filter(({ server }) => server.log.index < logMost)
      .map((host) => ask(host, { type: 'inc', key: 'x' })),
  read: (cluster) => leaders(cluster).map((host) => ask(host, { type: 'read', key: 'x', mode: 'readIndex' })),
  lease: (cluster) => leaders(cluster).map((host) => ask(host, { type: 'read', key: 'x', mode: 'lease' })),
  isolate: (cluster, { isolatedMost }) => isolationMoves(cluster, isolatedMost),
  crash: crashMoves,
  hold: (cluster) =>
    linksOf(cluster).map((link) => ({
      type: cluster.network.holds[directedLinkIndex(link.from, link.to)] ? 'release' : 'hold',
      ...link,
    })),
  /** Makes a disk slow enough for a write to be interrupted. */
  disk: ({ hosts }) =>
    hosts
      .filter(({ disk }) => disk.max < SLOW)
      .map(({ id }) => ({ type: 'setDisk', server: id, latency: { min: SLOW, max: SLOW } })),
  client: ({ clients }) =>
    clients.map(({ id, crashed }) => ({ type: crashed ? 'restartClient' : 'crashClient', client: id })),
  member: (cluster, { anyMembers }) => leaders(cluster).flatMap((host) => changes(cluster, host, anyMembers)),
  transfer: (cluster) =>
    leaders(cluster).flatMap(({ id, server }) =>
      server.configuration.voters.filter((to) => to !== id).map((to): Action => ({ type: 'transfer', server: id, to })),
    ),
  compact: ({ hosts }) =>
    hosts
      .filter(({ status, server }) => status === 'up' && server.lastApplied > 0)
      .map(({ id }) => ({ type: 'compact', server: id })),
} satisfies Record<MoveKind, (cluster: SimulatedCluster, style: SearchRoundConfig) => Action[]>;

const SLOW = 400 * MILLISECOND;

/**
 * Whether a move may expire a server's election timer. Leases depend on clocks, so with them the timer may expire only
 * after its minimum timeout.
 */
function mayExpire({ server }: ServerHost, time: Microseconds, termMost: number): boolean {
  const { options, currentTerm, leaderHeardAt, electionMin } = server;
  return currentTerm < termMost && !(options.stickyLeader && time - leaderHeardAt < electionMin);
}

function leaders({ hosts }: SimulatedCluster): ServerHost[] {
  return hosts.filter(({ status, server }) => status === 'up' && server.role === 'leader');
}

function ask({ id }: ServerHost, operation: Operation): Action {
  return { type: 'clientRequest', client: 1, operation, to: id };
}

/** The membership changes that add or remove one member or, with `any`, that lead to any configuration. */
function changes(
  { hosts }: SimulatedCluster,
  { id: server, server: { configuration } }: ServerHost,
  any: boolean,
): Action[] {
  const change = (voters: ServerId[]): Action => ({ type: 'changeMembers', server, voters, joint: false });
  if (any) {
    const masks = Array.from({ length: 2 ** hosts.length - 1 }, (_, i) => i + 1);
    return masks.map((mask) => change(hosts.filter((_, i) => (mask >> i) % 2 === 1).map(({ id }) => id)));
  }
  return hosts
    .map(({ id }) =>
      change(
        isMember(configuration, id)
          ? configuration.voters.filter((voter) => voter !== id)
          : [...configuration.voters, id].sort((a, b) => a - b),
      ),
    )
    .filter((action) => action.type !== 'changeMembers' || action.voters.length > 0);
}

// The styles of the guided search, each of which is a set of moves and settings. No style finds the violations of every
// rule, so the rounds cycle through them.

const PLAIN: SearchRoundConfig = {
  kinds: ['expire', 'write', 'isolate'],
  servers: 3,
  voters: 3,
  options: { noop: false },
  hurry: false,
  termMost: 4,
  logMost: 3,
  anyMembers: false,
  isolatedMost: 2,
  latency: 20,
  depth: 16,
};

const CRASH: SearchRoundConfig = { ...PLAIN, kinds: ['expire', 'write', 'isolate', 'crash'] };
/** Messages overtake each other. */
const REORDER: SearchRoundConfig = { ...PLAIN, latency: 60, hurry: true };
const FOUR: SearchRoundConfig = { ...CRASH, servers: 4, voters: 4 };
const HOLD: SearchRoundConfig = { ...PLAIN, kinds: ['expire', 'write', 'isolate', 'hold'] };
const DISK: SearchRoundConfig = { ...CRASH, kinds: ['expire', 'write', 'isolate', 'crash', 'disk'], hurry: true };
const READ: SearchRoundConfig = { ...PLAIN, kinds: ['expire', 'write', 'isolate', 'read'] };
const LEASE: SearchRoundConfig = {
  ...PLAIN,
  kinds: ['expire', 'write', 'transfer', 'lease', 'hold'],
  options: { noop: false, stickyLeader: true },
};
const CLIENT: SearchRoundConfig = { ...PLAIN, kinds: ['expire', 'increment', 'isolate', 'client'] };
const SPARE: SearchRoundConfig = {
  ...PLAIN,
  kinds: ['expire', 'write', 'isolate', 'member'],
  servers: 4,
  voters: 3,
  options: { noop: false, batchMax: 1 },
  isolatedMost: 1,
};
const LEAVE: SearchRoundConfig = { ...SPARE, servers: 4, voters: 4 };
const SWAP: SearchRoundConfig = { ...SPARE, servers: 3, voters: 3 };
const JUMP: SearchRoundConfig = { ...SPARE, anyMembers: true };
const COMPACT: SearchRoundConfig = { ...PLAIN, kinds: ['expire', 'write', 'isolate', 'compact'] };

const GENERAL = [PLAIN, CRASH, REORDER];
const ALL = [...GENERAL, HOLD, FOUR, DISK, READ, SWAP, SPARE, LEAVE, CLIENT, LEASE, COMPACT, JUMP];

/** Limits on the log length and the term. Most bugs show up even within small limits, which are quick to search. */
const SIZES = [
  { logMost: 1, termMost: 4 },
  { logMost: 2, termMost: 3 },
  { logMost: 2, termMost: 4 },
  { logMost: 3, termMost: 4 },
];

/** The styles that suit each rule. When the rule is off, they're used instead of the general ones. */
const ROUNDS_BY_RULE: Partial<Record<RuleSwitch, readonly SearchRoundConfig[]>> = {
  quorumHalf: [FOUR],
  commitOldTerm: [PLAIN],
  commitNoMin: [SWAP],
  overTruncate: [REORDER],
  ackBeforeFsync: [DISK],
  countStaleReplies: [HOLD],
  noPersistVote: [CRASH],
  noPersistTerm: [CRASH],
  configJump: [JUMP],
  configBeforeNoop: [LEAVE],
  configOverlap: [SPARE],
  readLocal: [READ],
  readNoNoop: [READ],
  leaseDrift: [LEASE],
  noDedup: [CLIENT],
  snapshotRules: [COMPACT],
};

/**
 * A round's style. Two rounds out of three use the styles for the disabled rules, or the general ones if there are
 * none. The third cycles through all the styles.
 */
export function searchRoundConfigOf(off: readonly RuleSwitch[], round: number): SearchRoundConfig {
  const suited = off.flatMap((rule) => ROUNDS_BY_RULE[rule] ?? []);
  const third = Math.floor(round / 3);
  if (round % 3 === 2) return sized(ALL, third);
  return sized(suited.length > 0 ? suited : GENERAL, 2 * third + (round % 3));
}

function sized(styles: readonly SearchRoundConfig[], turn: number): SearchRoundConfig {
  return { ...styles[turn % styles.length], ...SIZES[Math.floor(turn / styles.length) % SIZES.length] };
}

/** A run in which nothing happens by itself: no timer expires, and clients do nothing. */
export function timerlessRun(
  seed: number,
  { servers, voters, options, latency }: SearchRoundConfig,
  off: readonly RuleSwitch[],
): Run {
  const base = defaultRunConfig(servers);
  return createRaftRun(seed, {
    ...base,
    voters: voters === servers ? 0 : voters,
    options: { ...defaultRaftOptions(), ...options, off },
    timing: { electionMin: 20 * SECOND, electionMax: 21 * SECOND, heartbeat: 20 * SECOND },
    network: { ...base.network, latency: { min: 10 * MILLISECOND, max: latency * MILLISECOND } },
    clients: { ...base.clients, timeout: 20 * SECOND, patience: 60 * SECOND },
  });
}

/** Kinds of moves in a guided search. */
type MoveKind =
  | 'expire'
  | 'write'
  | 'increment'
  | 'read'
  | 'lease'
  | 'isolate'
  | 'crash'
  | 'hold'
  | 'disk'
  | 'client'
  | 'member'
  | 'transfer'
  | 'compact';

/** The settings for one round of the guided search. */
export interface SearchRoundConfig {
  readonly kinds: readonly MoveKind[];
  readonly servers: number;
  /** Number of initial voters. */
  readonly voters: number;
  readonly options: Partial<RaftOptions>;
  /** Whether to also make moves before the cluster is quiet. */
  readonly hurry: boolean;
  /** No timeout starts an election above term `termMost`, and no write grows a log past `logMost` entries. */
  readonly termMost: number;
  readonly logMost: number;
  readonly anyMembers: boolean;
  /** Maximum number of isolated servers. */
  readonly isolatedMost: number;
  /** The longest latency, in milliseconds. The shortest is 10. */
  readonly latency: number;
  /** Maximum number of actions in a run. */
  readonly depth: number;
}
