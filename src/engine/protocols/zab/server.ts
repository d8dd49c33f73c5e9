/**
 * Zab, the protocol of ZooKeeper (Junqueira, Reed and Serafini 2011; Medeiros 2012). Servers elect the one with the
 * latest history, agree on a new epoch, take over its history, and from then on store what it broadcasts.
 */
import type { ServerId } from '../../cluster-model';
import type { ClientCommandOf, HostStatus } from '../../sim';
import type { NonRaftOptions, NonRaftRunConfig } from '../default-config';
import type { NonRaftTypes } from '../protocol-definition';

export interface ZabTypes extends NonRaftTypes {
  readonly server: ZabServer;
  readonly durable: ZabDisk;
  readonly message: ZabMessage;
  readonly options: NonRaftOptions;
  readonly config: NonRaftRunConfig;
  readonly action: never;
  readonly rule: ZabRuleId;
  readonly summary: ZabServerSummary;
}

export type ZabCommand = ClientCommandOf<ZabTypes>;

/** The number of a transaction: its epoch, and its place in the epoch. Later ones are greater. 0: none. */
export type Zxid = number;

const EPOCH = 1_000_000;

export const zxidOf = (epoch: number, counter: number): Zxid => epoch * EPOCH + counter;
export const epochOf = (zxid: Zxid): number => Math.floor(zxid / EPOCH);
export const zxidCounterOf = (zxid: Zxid): number => zxid % EPOCH;
export const formatZxid = (zxid: Zxid): string => `${epochOf(zxid)}.${zxidCounterOf(zxid)}`;

/** A transaction in a server's history. A linked list, because each transition shares all but its last ones. */
export interface ZabTransaction {
  readonly zxid: Zxid;
  /** Its place in the history, from 1. */
  readonly index: number;
  readonly command: ZabCommand;
  readonly previous: ZabTransaction | null;
}

/** Without its place, as messages carry it. */
type WireTransaction = Pick<ZabTransaction, 'zxid' | 'command'>;

/** Who should lead, and how recent its history is. */
export interface ZabVote {
  readonly leader: ServerId;
  readonly epoch: number;
  readonly zxid: Zxid;
}

/** The latest history wins, then the greatest id. */
export function isBetterVote(a: ZabVote, b: ZabVote, comparesHistory: boolean): boolean {
  if (comparesHistory) {
    if (a.epoch !== b.epoch) return a.epoch > b.epoch;
    if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  }
  return a.leader > b.leader;
}

type State = 'looking' | 'following' | 'leading';
type ZabPhase = 'election' | 'discovery' | 'synchronization' | 'broadcast';

interface Envelope {
  id: number;
  readonly from: ServerId;
  readonly to: ServerId;
}

/** Between a leader and a follower. A follower that joins anew begins a new session, and older messages are void. */
interface InSession extends Envelope {
  readonly session: number;
}

export interface ZabVoteNotification extends Envelope, ZabVote {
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
  /** The follower accepted this epoch from this leader, so the acknowledgement counts towards the quorum. */
  readonly counts: boolean;
  readonly currentEpoch: number;
  readonly zxid: Zxid;
}

/** "This is the history of my epoch": cut yours after `after`, and add the rest. */
export interface NewLeader extends InSession {
  readonly type: 'NewLeader';
  readonly epoch: number;
  readonly after: Zxid;
  readonly history: readonly WireTransaction[];
}

export interface ZabProposal extends InSession, WireTransaction {
  readonly type: 'Proposal';
  /** The transaction before it. */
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
  /** For a follower that has just taken over the history: the epoch that begins for it. */
  readonly epoch?: number;
}

/** "I still lead"; it repeats what is committed. */
interface Ping extends InSession {
  readonly type: 'Ping';
  readonly zxid: Zxid;
}

/** A client's request, passed on to the leader. */
interface Request extends Envelope {
  readonly type: 'Request';
  readonly command: ZabCommand;
}

export type ZabMessage =
  | ZabVoteNotification
  | FollowerInfo
  | NewEpoch
  | AckEpoch
  | NewLeader
  | ZabProposal
  | ZabAck
  | Commit
  | Ping
  | Request;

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
  /** The last epoch that it agreed to begin. */
  readonly acceptedEpoch: number;
  /** The last epoch whose history it took over. */
  readonly currentEpoch: number;
  readonly history: ZabTransaction | null;
  /** The last transaction that it has carried out. */
  readonly delivered: ZabTransaction | null;
  readonly values: Readonly<Record<string, string>>;
  /** Requests that took effect, until their clients have all answers. */
  readonly done: readonly Pick<ZabCommand, 'client' | 'serial' | 'oldest'>[];
}

/** What a leader knows of a follower. */
export interface ZabFollowerProgress {
  readonly id: ServerId;
  readonly session: number;
  readonly acceptedEpoch: number;
  /** Where its history ended when it agreed to the epoch; null: it has not. */
  readonly last: Zxid | null;
  readonly counts: boolean;
  /** It has everything up to here; null: it has not taken over the leader's history yet. */
  readonly acked: Zxid | null;
  /** When it was heard last, by the leader's clock. */
  readonly heardAt: number;
}

export interface ReceivedVote extends ZabVote {
  readonly from: ServerId;
  readonly state: State;
  readonly round: number;
}

export interface ZabServer {
  clock: number;
  acceptedEpoch: number;
  currentEpoch: number;
  history: ZabTransaction | null;
  delivered: ZabTransaction | null;
  values: Readonly<Record<string, string>>;
  done: ZabDisk['done'];
  // Lost in a crash.
  state: State;
  phase: ZabPhase;
  /** The number of the election, counted by each server. */
  round: number;
  vote: ZabVote;
  /** The votes of the others in this election, and the leaders of those who are not looking. */
  votes: readonly ReceivedVote[];
  /** Committed as far as it knows, though the transactions may not have arrived. */
  committed: Zxid;
  session: number;
  /** Who proposed `acceptedEpoch`; null if that was before the last crash. */
  epochFrom: ServerId | null;
  // Used only on a leader.
  followers: readonly ZabFollowerProgress[];
  /** The epoch that it begins; 0: none yet. */
  epoch: number;
  ledSince: number;
  /** Requests whose clients wait for this server's answer. */
  waiting: readonly ZabCommand[];
}

export interface ZabServerSummary {
  readonly status: HostStatus;
  readonly isElect: boolean;
  readonly state: State;
  readonly phase: ZabPhase;
  readonly leader: ServerId | null;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly history: ZabTransaction | null;
  readonly delivered: ZabTransaction | null;
  /** The votes and acknowledgements received so far, for the picture's count. */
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

/** Servers that already follow this vote in this round count too, or the last one to decide would find no majority. */
export function isSameZabVote(
  { state, round, leader, epoch, zxid }: ReceivedVote,
  { vote, round: own }: Pick<ZabServer, 'vote' | 'round'>,
): boolean {
  if (leader !== vote.leader) return false;
  return state === 'looking' || (round === own && epoch === vote.epoch && zxid === vote.zxid);
}
