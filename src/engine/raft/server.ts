/** The state of one server: the box "State" of Figure 2, with the additions of §6 to §8 and the dissertation. */

import { copyArray } from '../utils';
import type { ClientCommand } from './command';
import { type Configuration, EMPTY_CONFIGURATION, isMember, membersOf, type ServerId } from './configuration';
import { entryAt, type Log, type LogIndex, type Term, termAt } from './log';
import type { ReadIndex } from './message';
import { isRuleDisabled, priorityOf, type RaftOptions } from './options';
import type { LoggedConfiguration, Snapshot } from './snapshot-types';

/** A precandidate asks whether it could win before it starts an election (D§9.6). */
export type Role = 'follower' | 'precandidate' | 'candidate' | 'leader';

/** What survives a crash: "updated on stable storage before responding to RPCs" (Figure 2). */
export interface PersistentState {
  /** Only increases. */
  currentTerm: Term;
  /** The candidate that received this server's vote in currentTerm. Cleared exactly when the term increases. */
  votedFor: ServerId | null;
  /**
   * Its entries start after the snapshot. In memory earlier ones remain reachable, so that equal logs are one object.
   */
  log: Log;
  /** Replaces the entries discarded from the log, or null. Its last index only increases. */
  snapshot: Snapshot | null;
}

export interface RaftServer extends PersistentState {
  readonly id: ServerId;
  /** Replaced as a whole when they change during the run. */
  options: RaftOptions;
  /** The initial configuration; used until the log or a snapshot has another. */
  readonly initial: Configuration;
  /** The server's own clock in microseconds; never goes back. Set by the caller before each input. */
  clock: number;
  /** Lower end of the election timeout, in microseconds. Set by the caller. */
  electionMin: number;

  // Derived from log and snapshot.
  /** The latest configuration in the log, committed or not (§6). */
  configuration: Configuration;
  /** The index of that configuration's entry; 0 for the initial one. */
  configurationIndex: LogIndex;
  /** The other servers of the configuration. On a leader, also the servers that are catching up. */
  peers: readonly ServerId[];

  // Volatile, on every server.
  role: Role;
  /** The leader of currentTerm, if known. Clients are redirected there. */
  leader: ServerId | null;
  /** When the server last heard from a leader, by its own clock; -Infinity: never. */
  leaderHeardAt: number;
  /** Highest entry known to be committed. Never decreases while the server runs. */
  commitIndex: LogIndex;
  /** Highest entry applied to the state machine. Never above commitIndex. */
  lastApplied: LogIndex;
  /** The servers that this one sent TimeoutNow to and hasn't seen lead since. Replace it instead of mutating it. */
  handOvers: Readonly<Record<ServerId, HandOver>> | undefined;

  // Volatile, on candidates and precandidates. Reset by each election.
  /** Includes the server's own vote. A leader keeps the list to show how it won. */
  votesGranted: ServerId[];
  votesRefused: ServerId[];

  // Volatile, on leaders. Reinitialized after each election; indexed by ServerId.
  /** Next entry to send to each server. Always above matchIndex. */
  nextIndex: LogIndex[];
  /** Highest entry known to be stored on each server. Only increases during a term. */
  matchIndex: LogIndex[];
  /** Highest unacknowledged entry sent to each server; 0 if none. Avoids sending entries twice. */
  sentIndex: LogIndex[];
  /** Stamp of the latest request that each server has answered; -1: none. Only increases. */
  ackedStamp: number[];
  /** When the leader last heard from each server, by its own clock. Starts at its election. */
  heardAt: number[];
  /** Names the latest round of requests: the leader's clock when it was sent, increased by at least 1 per round. */
  stamp: number;
  /** Indexes of entries whose clients wait for this leader's response, in ascending order. */
  requests: LogIndex[];
  /**
   * Reads that wait for the leader to confirm its leadership, oldest first (D§6.4). On a follower, those that it answers
   * itself.
   */
  reads: (PendingRead | FollowerRead)[];
  /** The leadership transfer in progress, or null. */
  transfer: Transfer | null;
  /** This leader has sent TimeoutNow, which may arrive late. It has no lease for the rest of its term (D§6.4.1). */
  toldToStand: boolean;
  /** Only responses to requests with at least this stamp count for a lease: earlier ones promised a shorter wait. */
  leaseFrom: number;
  /** After a failed transfer, the leader starts no automatic transfer before this time on its own clock. */
  patienceUntil: number;
  /** New servers that are catching up before a membership change, or null. */
  catchUp: LearnerCatchUp | null;
}

export interface PendingRead {
  readonly command: ClientCommand;
  /** Must be applied before the read is answered: the commitIndex when it arrived. -1: not known yet. */
  readonly index: LogIndex;
  /**
   * Once a majority answers a request with at least this stamp, the server still led when the read arrived. On a
   * follower, it's when the follower asked the leader, by its own clock.
   */
  readonly stamp: number;
}

/** A read that a follower will answer, once the leader has sent the ReadIndex. */
export interface FollowerRead extends Omit<PendingRead, 'command'> {
  readonly request: ReadIndex;
}

interface Transfer {
  readonly to: ServerId;
  /** When the transfer started, by the leader's clock. */
  readonly since: number;
  /** TimeoutNow was sent. */
  readonly sent: boolean;
}

/** The latest attempt to hand the leadership to one server. */
interface HandOver {
  readonly term: Term;
  /** When TimeoutNow was sent, by the sender's clock. */
  readonly at: number;
  /** How long after that the sender starts no automatic transfer to the same server. */
  readonly pause: number;
}

/** D§4.2.1: the leader replicates its log in rounds. After a fast round the new servers have caught up. */
export interface LearnerCatchUp {
  readonly voters: readonly ServerId[];
  readonly joint: boolean;
  readonly newcomers: readonly ServerId[];
  /** From 1. */
  readonly round: number;
  /** The leader's last index when the round started. The round ends once the new servers have it. */
  readonly target: LogIndex;
  /** When the round started, by the leader's clock. */
  readonly since: number;
}

/**
 * A server that restarts from disk as a follower. It has lost all volatile state (§5.1, §5.2, D§3.8), and its state
 * machine starts from the snapshot.
 *
 * @param initial the configuration to use if the log has none
 */
export function restartFromDisk(
  id: ServerId,
  persisted: Readonly<PersistentState>,
  initial: Configuration,
  options: RaftOptions,
  clock = 0,
): RaftServer {
  const { currentTerm, votedFor, log, snapshot } = persisted;
  const start = snapshot?.last.index ?? 0;
  const server: RaftServer = {
    id,
    options,
    initial,
    clock,
    electionMin: 0,
    configuration: EMPTY_CONFIGURATION,
    configurationIndex: 0,
    peers: [],
    currentTerm,
    votedFor,
    log,
    snapshot,
    role: 'follower',
    leader: null,
    // It may have acknowledged a leader just before the crash, and that leader's lease relies on it not voting yet.
    leaderHeardAt: currentTerm > 0 ? clock : Number.NEGATIVE_INFINITY,
    commitIndex: start,
    lastApplied: start,
    handOvers: undefined,
    votesGranted: [],
    votesRefused: [],
    nextIndex: [],
    matchIndex: [],
    sentIndex: [],
    ackedStamp: [],
    heardAt: [],
    stamp: 0,
    requests: [],
    reads: [],
    transfer: null,
    toldToStand: false,
    leaseFrom: 0,
    patienceUntil: 0,
    catchUp: null,
  };
  refreshConfiguration(server);
  return server;
}

/** An independent copy. Logs, snapshots and configurations are immutable and shared. */
export function cloneServer(server: RaftServer): RaftServer {
  // Copying field by field is much faster than spreading an object of this size. Only leaders change their lists in
  // place.
  const leads = server.role === 'leader';
  return {
    id: server.id,
    options: server.options,
    initial: server.initial,
    clock: server.clock,
    electionMin: server.electionMin,
    configuration: server.configuration,
    configurationIndex: server.configurationIndex,
    peers: server.peers,
    currentTerm: server.currentTerm,
    votedFor: server.votedFor,
    log: server.log,
    snapshot: server.snapshot,
    role: server.role,
    leader: server.leader,
    leaderHeardAt: server.leaderHeardAt,
    commitIndex: server.commitIndex,
    lastApplied: server.lastApplied,
    handOvers: server.handOvers,
    votesGranted: copyArray(server.votesGranted),
    votesRefused: copyArray(server.votesRefused),
    nextIndex: leads ? server.nextIndex.slice() : server.nextIndex,
    matchIndex: leads ? server.matchIndex.slice() : server.matchIndex,
    sentIndex: leads ? server.sentIndex.slice() : server.sentIndex,
    ackedStamp: leads ? server.ackedStamp.slice() : server.ackedStamp,
    heardAt: leads ? server.heardAt.slice() : server.heardAt,
    stamp: server.stamp,
    requests: leads ? server.requests.slice() : server.requests,
    reads: leads ? server.reads.slice() : server.reads,
    transfer: server.transfer,
    toldToStand: server.toldToStand,
    leaseFrom: server.leaseFrom,
    patienceUntil: server.patienceUntil,
    catchUp: server.catchUp,
  };
}

/** The state that goes to disk (Figure 2, State). */
export function persistentStateOf({ currentTerm, votedFor, log, snapshot, options }: RaftServer): PersistentState {
  if (options.off.length === 0) return { currentTerm, votedFor, log, snapshot };
  return {
    currentTerm: isRuleDisabled(options, 'noPersistTerm') ? 0 : currentTerm,
    votedFor: isRuleDisabled(options, 'noPersistVote') ? null : votedFor,
    log,
    snapshot,
  };
}

/** The index before the first entry in the log: 0, or the snapshot's last index. */
export function snapshotLastIndex({ snapshot }: Readonly<PersistentState>): LogIndex {
  return snapshot === null ? 0 : snapshot.last.index;
}

/** Updates the configuration and the peers from log and snapshot. */
export function refreshConfiguration(server: RaftServer): void {
  const { configuration, index } = configurationAt(server, server.log.index);
  server.configuration = configuration;
  server.configurationIndex = index;
  refreshPeers(server);
}

/** The latest configuration at or before an index, committed or not (§6, D§4.1). */
export function configurationAt({ log, snapshot, initial }: RaftServer, index: LogIndex): LoggedConfiguration {
  // The snapshot knows the latest configuration among the entries that it replaces.
  const start = snapshot?.last.index ?? 0;
  for (let entry = entryAt(log, Math.min(index, log.index)); entry !== null && entry.index > start;) {
    const { command } = entry;
    if (command.type === 'configuration') return { configuration: command.configuration, index: entry.index };
    entry = entry.previous;
  }
  return snapshot?.configuration ?? { configuration: initial, index: 0 };
}

export function refreshPeers(server: RaftServer): void {
  const { id, configuration, catchUp } = server;
  const members = membersOf(configuration);
  const newcomers = catchUp?.newcomers.filter((newcomer) => !members.includes(newcomer)) ?? [];
  server.peers = [...members, ...newcomers].filter((other) => other !== id);
}

/**
 * Whether the server may start an election. It must be a voter of its latest configuration, or of the previous one
 * while the latest may still be undone: the others may need it (D§4.2.2).
 */
export function mayStartElection(server: RaftServer): boolean {
  const { id, options, configuration, configurationIndex, commitIndex } = server;
  if (priorityOf(options, id) === 0) return false;
  if (isMember(configuration, id)) return true;
  if (configurationIndex <= commitIndex || isRuleDisabled(options, 'removeSelfEarly')) return false;
  return isMember(configurationAt(server, configurationIndex - 1).configuration, id);
}

/**
 * Whether the leader has committed an entry of its own term. Only then does it know which entries are committed (§8,
 * D§6.4, D§4.1).
 */
export function hasCommittedOwnTerm({ log, commitIndex, currentTerm }: RaftServer): boolean {
  return termAt(log, commitIndex) === currentTerm;
}
