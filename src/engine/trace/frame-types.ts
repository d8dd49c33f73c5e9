/**
 * A Frame is everything that the picture needs at one point in time: the cluster's state, messages with their progress,
 * and highlights of recent events.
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
  /** Number of the last transition. Frames with the same number differ only in what depends on time, such as motion. */
  readonly transitions: number;
  /** Index 0 is S1. */
  readonly servers: readonly ServerView[];
  /** Messages between servers, in the order they were sent. */
  readonly messages: readonly MessageView[];
  /** Events of the last EVENT_HIGHLIGHT_DURATION, oldest first. */
  readonly eventHighlights: readonly EventHighlight[];
  /** What running servers decided in the last EVENT_HIGHLIGHT_DURATION and since the last action, oldest first. */
  readonly decisions: readonly DecisionView[];
  readonly network: Readonly<NetworkState>;
  readonly clients: readonly Readonly<SimulatedClient<AnyProtocolTypes>>[];
  /** Replies on their way to clients. */
  readonly replies: readonly ClientResponse[];
  /** Set while the cluster is directed by hand, so that its timers and clients are held. */
  readonly isByHand?: boolean;
  readonly timing: Readonly<Timing>;
  /** The rules that are off, and the options that only some protocols have. */
  readonly options: AnyProtocolOptions;
  /** The servers that have lost their disk so far. */
  readonly wiped: readonly ServerId[];
  /** The initial voters, in ascending order. */
  readonly firstVoters: readonly ServerId[];
  /** The index at which the logs begin. If it's above 1, the earlier entries are in an initial snapshot. */
  readonly firstIndex: LogIndex;
}

export type AnyProtocolOptions = Partial<Omit<RaftOptions, 'off'>> & {
  readonly off: readonly string[];
  readonly mode?: string | null;
};

/** A server's view, which combines what the simulator knows about it with what its protocol shows. */
export interface ServerView extends ProtocolServerView {
  readonly id: ServerId;
  /** S1, S2 and so on, unless the run has names of its own. */
  readonly name: string;
  readonly status: HostStatus;
  /**
   * A leader's heartbeat timer or any other server's election timer. Null if it isn't set or the server has crashed.
   */
  readonly timer: TimerView | null;
  readonly isolated: boolean;
  /** The progress of the current disk write from 0 to 1, or null if there's none. */
  readonly writing: number | null;
  /** Number of arrived messages waiting to be handled. */
  readonly waiting: number;
  /** Number of messages waiting for the disk write before they are sent. */
  readonly outgoing: number;
  readonly clockRate: number;
  readonly clockOffset: Microseconds;
}

/**
 * What a protocol shows of a server. Raft uses nearly all of these fields, and other protocols fill in defaults for the
 * ones that they don't use.
 */
export interface ProtocolServerView {
  readonly role: Role;
  /** The server's term, ballot, view, or epoch, or 0 if the protocol has none. */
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
  /**
   * Each server's vote for this candidate, precandidate, or leader, including responses that are still in flight. Null
   * for other roles.
   */
  readonly votes: readonly VoteState[] | null;
  /** The number of votes needed for a majority. In a joint configuration, it refers to the old half. */
  readonly majority: number;
  /**
   * The latest configuration that the server knows, committed or not. `configurationIndex` is the index of its entry,
   * or 0 for the initial configuration.
   */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /**
   * A `voter` is in its own latest configuration, and a `learner` is catching up with a leader before it votes. Any
   * other server is a `spare`.
   */
  readonly membership: MembershipKind;
  /** The last index in the server's snapshot, after which the log starts, or 0 if it has no snapshot. */
  readonly base: LogIndex;
  /** A leader's transfer target, learners, and waiting reads. Null for other roles. */
  readonly leaderActivity: LeaderActivityView | null;
  /** A leader's progress for each follower, indexed by ServerId. Null for other roles. */
  readonly nextIndex: readonly LogIndex[] | null;
  readonly matchIndex: readonly LogIndex[] | null;
  /** The contents of the state machine. */
  readonly values: ReadonlyMap<string, string>;
  /** The contents of the server's snapshot, if they're known. */
  readonly snapshotValues?: ReadonlyMap<string, string>;
  /** The label of its state, such as "preparing". */
  readonly stateLabel: ServerStateLabel;
  /**
   * The ballot or epoch below which the server has promised to ignore requests. It's 0 before the first promise, and
   * null if the protocol has no promises.
   */
  readonly promisedNumber: number | null;
  /** Set if it's helping to install another server as the leader, so it gets no crown of its own. */
  readonly isBacking?: true;
  /**
   * How to show each log entry, in protocols where that doesn't follow from its term and commitIndex. Null for Raft.
   */
  readonly stored: { get(entry: Entry): StoredStateView | undefined } | null;
}

/** A key into the protocol's texts, and the numbers to fill in. */
export interface ServerStateLabel {
  readonly state: string;
  readonly numbers: readonly (number | string)[];
}

export interface StoredStateView {
  /**
   * A short label on the entry, such as its ballot or outcome, which may be empty. If it starts with a number, that
   * number also sets the entry's color.
   */
  readonly note: string;
  /** Whether the entry may still change (`open`), is decided (`sure`), or was aborted (`void`). */
  readonly look: 'open' | 'sure' | 'void';
}

export type MembershipKind = 'voter' | 'learner' | 'spare';

export interface LeaderActivityView {
  readonly transferTo: ServerId | null;
  readonly catchUp: LearnerCatchUp | null;
  readonly readsWaiting: number;
  /** Whether the leader may answer reads without asking a majority (D§6.4.1). */
  readonly hasLease: boolean;
  /** When the lease runs out unless it's renewed, or 0 if there's no lease. */
  readonly leaseEndsAt: Microseconds;
  /**
   * The servers that have confirmed the leader since the oldest waiting read arrived. If no read is waiting, the last
   * majority that did.
   */
  readonly confirmedBy: readonly ServerId[];
}

export interface TimerView {
  readonly kind: 'election' | 'heartbeat';
  /** The time left, which is 0 if the timer expired while the process was paused. */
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
  /** A `held` message is at the end of a blocked link. A `waiting` one has arrived but hasn't been handled yet. */
  readonly phase: 'flying' | 'held' | 'waiting';
  /** Why the message will be lost. Only cuts are shown, because the reader can't foresee a random loss. */
  readonly dropReason: 'cut' | null;
  /** How far the message gets before a cut stops it, from 0 to 1. It's 1 if no cut will stop it. */
  readonly end: number;
  readonly sentAt: Microseconds;
  readonly arrivesAt: Microseconds;
  /** Whether the message is drawn as a heartbeat. In Raft, that's any AppendEntries without entries. */
  readonly heartbeat: boolean;
  /**
   * Whether this is a Zab election vote that isn't for its receiver and won't change the receiver's own vote. False in
   * other protocols.
   */
  readonly minor: boolean;
}

/** How long the highlight of an event is visible, in virtual time. */
export const EVENT_HIGHLIGHT_DURATION: Microseconds = 200_000;

/**
 * How long a delivery is highlighted, in virtual time. It's shorter than other highlights because there are so many.
 */
export const DELIVERY_HIGHLIGHT_DURATION: Microseconds = 20_000;

/** A recent event to highlight. `age` is the virtual time since the event, up to EVENT_HIGHLIGHT_DURATION. */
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

/** The default playback speed, as virtual time divided by real time. */
export const DEFAULT_PLAYBACK_RATE = 1 / 20;
