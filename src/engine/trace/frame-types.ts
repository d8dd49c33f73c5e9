/**
 * A Frame is everything visible at one instant: the cluster's state, messages with their progress, and highlights of
 * recent events. Pictures, descriptions and panels use nothing else.
 */
import type { Configuration, Entry, Log, LogIndex, Role, ServerId, Term } from '../cluster-model';
import type { LearnerCatchUp, PersistentState, RaftOptions } from '../raft';
import type {
  AnyProtocolTypes,
  ClientResponse,
  HostStatus,
  MessageLossReason,
  Microseconds,
  NetworkState,
  SimulatedClient,
  Timing,
} from '../sim';
import type { DecisionView, VoteState } from './decision-evidence';
import type { MessageAppearance, RequestSummary } from './message-appearance';

export interface Frame {
  readonly time: Microseconds;
  /** Number of the last transition. Frames with the same number differ only in motion. */
  readonly transitions: number;
  /** Index 0 is S1. */
  readonly servers: readonly ServerView[];
  /** Messages between servers, in the order they were sent. */
  readonly messages: readonly MessageView[];
  /** Events of the last EVENT_HIGHLIGHT_DURATION, oldest first. */
  readonly eventHighlights: readonly EventHighlight[];
  /** What running servers decided in that time, since the last action from outside; oldest first. */
  readonly decisions: readonly DecisionView[];
  readonly network: Readonly<NetworkState>;
  readonly clients: readonly Readonly<SimulatedClient<AnyProtocolTypes>>[];
  /** Replies on their way to clients. */
  readonly replies: readonly ClientResponse[];
  readonly timing: Readonly<Timing>;
  /** The rules that are off, and the options that only some protocols have. */
  readonly options: AnyProtocolOptions;
  /** The servers that have lost their disk so far. */
  readonly wiped: readonly ServerId[];
  /** The initial voters, in ascending order. */
  readonly firstVoters: readonly ServerId[];
  /** The index at which logs begin. Above 1, a snapshot that no server took stands for what is before it. */
  readonly firstIndex: LogIndex;
}

export type AnyProtocolOptions = Partial<Omit<RaftOptions, 'off'>> & {
  readonly off: readonly string[];
  readonly mode?: string | null;
};

/** A server: what the simulator knows of it, and what its protocol shows. */
export interface ServerView extends ProtocolServerView {
  readonly id: ServerId;
  /** S1, S2 and so on, unless the run has names of its own. */
  readonly name: string;
  readonly status: HostStatus;
  /** The running timer; null if crashed. */
  readonly timer: TimerView | null;
  readonly isolated: boolean;
  /** Progress of the current disk write, 0 to 1; null if there is none. */
  readonly writing: number | null;
  /** Number of arrived messages waiting to be handled. */
  readonly waiting: number;
  /** Number of messages waiting for the disk write before they are sent. */
  readonly outgoing: number;
  readonly clockRate: number;
  readonly clockOffset: Microseconds;
}

/** What a protocol shows of a server. Raft has all of it; the others use defaults for what they lack. */
export interface ProtocolServerView {
  readonly role: Role;
  /** Its number: a term, a ballot or an epoch; 0 if it has none. */
  readonly term: Term;
  readonly votedFor: ServerId | null;
  /** The term's leader, if this server knows it. */
  readonly leader: ServerId | null;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** The last entry of its log; see `engine/raft/log.ts`. A crashed server shows the log on its disk. */
  readonly log: Log;
  /** The contents of its disk. */
  readonly durable: Readonly<PersistentState>;
  /** For candidates, precandidates and leaders, the vote of each server as they know it; otherwise null. */
  readonly votes: readonly VoteState[] | null;
  /** Votes needed for a majority. */
  readonly majority: number;
  /** The latest configuration it knows, committed or not, and the index of its entry; 0 for the initial one. */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /** `learner`: catching up before it votes. `spare`: in no configuration that it or a leader knows. */
  readonly membership: MembershipKind;
  /** The last index covered by its snapshot, after which the log starts. 0: no snapshot. */
  readonly base: LogIndex;
  /** For leaders: the target of a transfer, servers catching up, and the number of waiting reads. Otherwise null. */
  readonly leaderActivity: LeaderActivityView | null;
  /** For leaders, indexed by ServerId; otherwise null. */
  readonly nextIndex: readonly LogIndex[] | null;
  readonly matchIndex: readonly LogIndex[] | null;
  /** The contents of the state machine. */
  readonly values: ReadonlyMap<string, string>;
  /** Those of its snapshot, if they are known. */
  readonly snapshotValues?: ReadonlyMap<string, string>;
  /** The label of its state, such as "preparing". */
  readonly stateLabel: ServerStateLabel;
  /**
   * The number below which it has promised to ignore others; 0 before its first promise; null if its protocol has none.
   */
  readonly promisedNumber: number | null;
  /** What the entries of its log are, where that is not a matter of term and commitIndex; null for Raft. */
  readonly stored: { get(entry: Entry): StoredStateView | undefined } | null;
}

/** A key of the protocol's texts, with the numbers in the sentence. */
export interface ServerStateLabel {
  readonly state: string;
  readonly numbers: readonly (number | string)[];
}

export interface StoredStateView {
  /** A short label on the entry, such as its ballot or outcome; may be empty. A number also sets its colour. */
  readonly note: string;
  /** It may still change, is decided, or was given up. */
  readonly look: 'open' | 'sure' | 'void';
}

export type MembershipKind = 'voter' | 'learner' | 'spare';

export interface LeaderActivityView {
  readonly transferTo: ServerId | null;
  readonly catchUp: LearnerCatchUp | null;
  readonly readsWaiting: number;
  /** Whether it may answer reads without asking a majority (D§6.4.1). */
  readonly hasLease: boolean;
  /** When its lease runs out unless it is renewed; 0 if it has none. */
  readonly leaseEndsAt: Microseconds;
  /** Who has confirmed it since the oldest waiting read came; if none waits, the last majority that did. */
  readonly confirmedBy: readonly ServerId[];
}

export interface TimerView {
  readonly kind: 'election' | 'heartbeat';
  /** 0 if it expired while the process was paused. */
  readonly remaining: Microseconds;
  readonly total: Microseconds;
  /** remaining / total, 0 to 1. */
  readonly fraction: number;
  /** Time since it was set. */
  readonly age: Microseconds;
}

export interface MessageView extends MessageAppearance {
  readonly request?: RequestSummary;
  /** Identifies the message in actions (drop, duplicate, deliver) and in the picture. */
  readonly key: number;
  readonly message: AnyProtocolTypes['message'];
  readonly from: ServerId;
  readonly to: ServerId;
  /** 0 at the sender, 1 at the receiver. */
  readonly progress: number;
  /** `held`: at the end of a blocked link. `waiting`: arrived but not handled yet. */
  readonly phase: 'flying' | 'held' | 'waiting';
  /** Why it will be lost, if a reader may know in advance: only cuts show. */
  readonly dropReason: 'cut' | null;
  /** Where a cut will stop it, 0 to 1; 1 if nothing will. */
  readonly end: number;
  readonly sentAt: Microseconds;
  readonly arrivesAt: Microseconds;
  /** It says only that its sender leads. */
  readonly heartbeat: boolean;
  /** It changes little for its receiver. */
  readonly minor: boolean;
}

/** How long the highlight of an event is visible, in virtual time. */
export const EVENT_HIGHLIGHT_DURATION: Microseconds = 200_000;

/** How long a delivery is visible, in virtual time. Shorter, because there are many. */
export const DELIVERY_HIGHLIGHT_DURATION: Microseconds = 20_000;

/** `age`: virtual time since the event, 0 to EVENT_HIGHLIGHT_DURATION. */
export type EventHighlight = { readonly age: Microseconds; readonly seq: number } & (
  | { readonly type: 'lost'; readonly message: MessageView; readonly reason: MessageLossReason }
  | { readonly type: 'delivered'; readonly message: MessageView }
  | { readonly type: 'role'; readonly server: ServerId; readonly from: Role; readonly to: Role }
  | { readonly type: 'status'; readonly server: ServerId; readonly from: HostStatus; readonly to: HostStatus }
  | { readonly type: 'append'; readonly server: ServerId; readonly from: LogIndex; readonly to: LogIndex }
  | { readonly type: 'truncate'; readonly server: ServerId; readonly entries: readonly Entry[] }
  /** commitIndex advanced from `from` to `to`. */
  | { readonly type: 'commit'; readonly server: ServerId; readonly from: LogIndex; readonly to: LogIndex }
);

/** Virtual time per real time, unless the reader chooses a speed. */
export const DEFAULT_PLAYBACK_RATE = 1 / 20;
