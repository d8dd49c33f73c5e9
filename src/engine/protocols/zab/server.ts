/**
 * Zab, ZooKeeper's protocol (Junqueira, Reed, and Serafini 2011; Medeiros 2012). The servers elect the one with the
 * latest history, agree on a new epoch, adopt the leader's history, and from then on store what it broadcasts.
 */

import type { ServerId } from '../../cluster-model';
import type { ClientCommandOf, HostStatus } from '../../sim';
import type { MessageEnvelope } from '../../sim/protocol-types';
import type { InMemory, NonRaftTypes } from '../protocol-definition';

export interface ZabTypes extends NonRaftTypes {
  readonly server: ZabServer;
  readonly durable: ZabDisk;
  readonly message: ZabMessage;
  readonly action: never;
  readonly rule: ZabRuleId;
  readonly summary: ZabServerSummary;
}

export type ZabCommand = ClientCommandOf<ZabTypes>;

/** A transaction ID, which combines an epoch with a counter in that epoch. Later IDs are greater, and 0 means none. */
export type Zxid = number;

const EPOCH = 1_000_000;

export const zxidOf = (epoch: number, counter: number): Zxid => epoch * EPOCH + counter;
export const epochOf = (zxid: Zxid): number => Math.floor(zxid / EPOCH);
export const zxidCounterOf = (zxid: Zxid): number => zxid % EPOCH;
export const formatZxid = (zxid: Zxid): string => `${epochOf(zxid)}.${zxidCounterOf(zxid)}`;

/**
 * A transaction in a server's history. The history is a linked list, so that successive states can share most of it.
 */
export interface ZabTransaction {
  readonly zxid: Zxid;
  /** The transaction's position in the history, counting from 1. */
  readonly index: number;
  readonly command: ZabCommand;
  readonly previous: ZabTransaction | null;
}

/** A transaction in the form that messages carry. */
type WireTransaction = Pick<ZabTransaction, 'zxid' | 'command'>;

/** The server that should be the leader, and how recent its history is. */
export interface ZabVote {
  readonly leader: ServerId;
  readonly epoch: number;
  readonly zxid: Zxid;
}

/** Whether vote `a` beats `b`. The latest history wins, and ties go to the higher server ID. */
export function isBetterVote(a: ZabVote, b: ZabVote, comparesHistory: boolean): boolean {
  if (comparesHistory) {
    if (a.epoch !== b.epoch) return a.epoch > b.epoch;
    if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  }
  return a.leader > b.leader;
}

type State = 'looking' | 'following' | 'leading';
type ZabPhase = 'election' | 'discovery' | 'synchronization' | 'broadcast';

/**
 * A message between a leader and a follower. A follower that rejoins starts a new session, which invalidates older
 * messages.
 */
interface InSession extends MessageEnvelope {
  readonly session: number;
}

export interface ZabVoteNotification extends MessageEnvelope, ZabVote {
  readonly type: 'Notification';
  readonly state: State;
  readonly round: number;
}

export interface FollowerInfo extends InSession {
  readonly type: 'FollowerInfo';
  readonly acceptedEpoch: number;
}

export interface NewEpoch extends InSession {
  readonly type: 'NewEpoch';
  readonly epoch: number;
}

export interface AckEpoch extends InSession {
  readonly type: 'AckEpoch';
  readonly epoch: number;
  /** Whether the follower accepted this epoch from this leader, so that the acknowledgment counts toward the quorum. */
  readonly counts: boolean;
  readonly currentEpoch: number;
  readonly zxid: Zxid;
}

/** "This is my epoch's history. Truncate yours after `after`, and append these transactions." */
export interface NewLeader extends InSession {
  readonly type: 'NewLeader';
  readonly epoch: number;
  readonly after: Zxid;
  readonly history: readonly WireTransaction[];
}

export interface ZabProposal extends InSession, WireTransaction {
  readonly type: 'Proposal';
  /** The ID of the previous transaction. */
  readonly after: Zxid;
}

/** "I have everything up to here on my disk." */
export interface ZabAck extends InSession {
  readonly type: 'Ack';
  readonly zxid: Zxid;
}

interface Commit extends InSession {
  readonly type: 'Commit';
  readonly zxid: Zxid;
  /** The epoch that begins, if the follower has just synchronized with the leader's history. */
  readonly epoch?: number;
}

/** "I'm still the leader." It also repeats the last committed zxid. */
interface Ping extends InSession {
  readonly type: 'Ping';
  readonly zxid: Zxid;
}

/** A client's request, forwarded to the leader. */
interface Request extends MessageEnvelope {
  readonly type: 'Request';
  readonly command: ZabCommand;
}

export type ZabMessage =
  ZabVoteNotification | FollowerInfo | NewEpoch | AckEpoch | NewLeader | ZabProposal | ZabAck | Commit | Ping | Request;

type ZabRuleId =
  | 'persistFirst'
  | 'look'
  | 'betterVote'
  | 'tooFewAgree'
  | 'elected'
  | 'follow'
  | 'join'
  | 'newEpoch'
  | 'acceptEpoch'
  | 'synchronize'
  | 'cutExtra'
  | 'keepExtra'
  | 'takeHistory'
  | 'activate'
  | 'propose'
  | 'movedOn'
  | 'storeProposal'
  | 'commit'
  | 'commitAlone'
  | 'deliver'
  | 'passOn'
  | 'ping'
  | 'leaderSilent'
  | 'quorumLost'
  | 'laterEpoch'
  | 'othersKnowMore';

/** The rules that can be switched off. */
export const ZAB_RULE_SWITCHES = ['persistFirst', 'latestHistory', 'cutExtra', 'needMajority'] as const;

export interface ZabDisk {
  /** The last epoch that the server agreed to begin. */
  readonly acceptedEpoch: number;
  /** The last epoch whose history the server adopted. */
  readonly currentEpoch: number;
  readonly history: ZabTransaction | null;
  /** The last transaction that the server has applied. */
  readonly delivered: ZabTransaction | null;
  readonly values: Readonly<Record<string, string>>;
  /** The requests that took effect, kept for deduplication until their clients stop retrying them. */
  readonly done: readonly Pick<ZabCommand, 'client' | 'serial' | 'oldest'>[];
}

/** What a leader knows of a follower. */
export interface ZabFollowerProgress {
  readonly id: ServerId;
  readonly session: number;
  readonly acceptedEpoch: number;
  /** The follower's last zxid when it acknowledged the epoch, or null if it hasn't yet. */
  readonly last: Zxid | null;
  readonly counts: boolean;
  /** The last zxid that the follower has acknowledged, or null if it hasn't synchronized yet. */
  readonly acked: Zxid | null;
  /** When the leader last heard from the follower, by the leader's clock. */
  readonly heardAt: number;
}

export interface ReceivedVote extends ZabVote {
  readonly from: ServerId;
  readonly state: State;
  readonly round: number;
}

/** The fields that aren't on disk are lost in a crash. */
export interface ZabServer extends InMemory<ZabDisk> {
  clock: number;
  state: State;
  phase: ZabPhase;
  /** The number of the current election. Each server keeps its own count. */
  round: number;
  vote: ZabVote;
  /** The other servers' votes in this election. A server that isn't looking reports its current leader. */
  votes: readonly ReceivedVote[];
  /** The last zxid that the server knows is committed, although the transaction itself may not have arrived. */
  committed: Zxid;
  session: number;
  /**
   * The leader from which this server last accepted a new epoch as a follower, or null if it hasn't since it booted.
   */
  epochFrom: ServerId | null;
  // `followers`, `epoch`, and `ledSince` are used only on a leader.
  followers: readonly ZabFollowerProgress[];
  /** The epoch that this leader is starting, or 0 if it hasn't chosen one yet. */
  epoch: number;
  ledSince: number;
  /** The requests whose clients are waiting for this server's answer. */
  waiting: readonly ZabCommand[];
}

export interface ZabServerSummary extends Pick<ZabDisk, 'acceptedEpoch' | 'currentEpoch' | 'history' | 'delivered'> {
  readonly status: HostStatus;
  readonly isElect: boolean;
  readonly state: State;
  readonly phase: ZabPhase;
  readonly leader: ServerId | null;
  /** The votes and acknowledgments received so far, which the picture counts. */
  readonly counted: Pick<ZabServer, 'vote' | 'round' | 'votes' | 'followers'>;
}

export const EMPTY_ZAB_DISK: ZabDisk = {
  acceptedEpoch: 0,
  currentEpoch: 0,
  history: null,
  delivered: null,
  values: {},
  done: [],
};

export function zabDiskOf({ acceptedEpoch, currentEpoch, history, delivered, values, done }: ZabServer): ZabDisk {
  return { acceptedEpoch, currentEpoch, history, delivered, values, done };
}

export const bootZabServer = (id: ServerId, durable: ZabDisk, clock: number): ZabServer => ({
  ...durable,
  clock,
  state: 'looking',
  phase: 'election',
  round: 0,
  vote: { leader: id, epoch: durable.currentEpoch, zxid: lastZxidOf(durable.history) },
  votes: [],
  committed: lastZxidOf(durable.delivered),
  session: 0,
  epochFrom: null,
  followers: [],
  epoch: 0,
  ledSince: 0,
  waiting: [],
});

export const lastZxidOf = (history: ZabTransaction | null): Zxid => history?.zxid ?? 0;

export const appendTransaction = (
  history: ZabTransaction | null,
  { zxid, command }: WireTransaction,
): ZabTransaction => ({
  zxid,
  command,
  index: (history?.index ?? 0) + 1,
  previous: history,
});

/** The history without the transactions after `zxid`. */
export function transactionsUpTo(history: ZabTransaction | null, zxid: Zxid): ZabTransaction | null {
  let last = history;
  while (last !== null && last.zxid > zxid) last = last.previous;
  return last;
}

/** The transactions after `zxid`, in order. */
export function transactionsAfter(history: ZabTransaction | null, zxid: Zxid): ZabTransaction[] {
  const found: ZabTransaction[] = [];
  for (let one = history; one !== null && one.zxid > zxid; one = one.previous) found.push(one);
  return found.reverse();
}

/**
 * Whether a received vote agrees with this server's. Servers that already follow that leader in this round count too,
 * or the last server to decide would never find a majority.
 */
export function isSameZabVote(
  { state, round, leader, epoch, zxid }: ReceivedVote,
  { vote, round: own }: Pick<ZabServer, 'vote' | 'round'>,
): boolean {
  if (leader !== vote.leader) return false;
  return state === 'looking' || (round === own && epoch === vote.epoch && zxid === vote.zxid);
}
