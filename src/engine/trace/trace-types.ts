/**
 * A Trace is a run with its simulated history. It stores a copy of the cluster, called a keyframe, at regular
 * intervals, and simulates any other time from the keyframe before it. This keeps the whole history at little cost.
 */

import type { LogIndex, Role, ServerId, Term } from '../cluster-model';
import type {
  AnyProtocolTypes,
  HostStatus,
  Microseconds,
  ProtocolTypes,
  RaftTypes,
  SimulatedCluster,
  Transition,
  TransitionNumber,
  TransitionObserver,
} from '../sim';
import type { ProtocolKit } from './protocol-kit';
import type { TraceObserver, TraceObserverFactory } from './trace-observer';

export interface Trace<P extends ProtocolTypes = AnyProtocolTypes> {
  /** The protocol of its servers. */
  readonly kit: ProtocolKit<P>;
  /** The run. For a recording, it holds only the servers and the actions from outside. */
  readonly run: P['run'];
  /** Produces the transitions. */
  readonly source: TraceSource<P>;
  /** The time up to which the run has been simulated. `extendTrace` increases it. */
  horizon: Microseconds;
  /** The cluster at the horizon. It's mutated in place, so copy it to keep it. */
  head: SimulatedCluster<P>;
  /** Copies of the cluster in order of time, starting with the initial one. The copies are never changed. */
  keyframes: SimulatedCluster<P>[];
  /** Number of transitions between keyframes. Doubled when there are too many keyframes. */
  interval: number;
  /** The status, role and term of each server, in order of time; index 0 is S1. Very old periods are dropped. */
  spans: ServerRolePeriod[][];
  /**
   * The key moments, in order of time. Very old ones are dropped, and Raft's commits aren't included, because there are
   * too many.
   */
  marks: KeyMoment[];
  /** Who could commit when, in order of time. Each period lasts until the next. Very old ones are dropped. */
  leadership: AvailabilityPeriod[];
  /** The writes that leaders appended, in order of time. Very old ones are dropped. */
  writes: WriteRecord[];
  /** The transitions since the last keyframe. */
  tail: Transition<P>[];
  /** Creates an observer from the cluster before its first transition. */
  createCompanion: TraceObserverFactory<P> | null;
  /** The observer at the horizon, or null. Changes in place. */
  companion: TraceObserver<P> | null;
  /**
   * Copies of the observer for some keyframes, and null for the others. The first keyframe has one if the observer can
   * be copied. The copies are never changed.
   */
  companions: (TraceObserver<P> | null)[];
  /** Recently re-simulated parts of the past. */
  readonly cache: TraceCache<P>;
}

/** The trace of a Raft run, for code that works only with Raft. */
export type RaftTrace = Trace<RaftTypes>;

/** Where transitions come from: a simulated run, or a recording of another Raft implementation. */
export interface TraceSource<P extends ProtocolTypes = AnyProtocolTypes> {
  /** The recording's details, or null for a simulation. */
  readonly origin: RecordingOrigin | null;
  /** The end of a recording, or Infinity for a simulation. */
  readonly end: Microseconds;
  /**
   * How far the run can be simulated right now. For a user protocol, that's as far as a worker has recorded its code.
   */
  readonly known: Microseconds;
  /** The cluster before its first transition. */
  start(): SimulatedCluster<P>;
  /** Like `advanceCluster` in sim. */
  advance(cluster: SimulatedCluster<P>, until: Microseconds, observe?: TransitionObserver<P> | null): void;
  /** The time of the next transition, or Infinity if there's none. */
  nextTime(cluster: SimulatedCluster<P>): Microseconds;
}

export interface RecordingOrigin {
  readonly format: 'trace' | 'logs';
  /** The file's name, or null if there's none, as with pasted text. */
  readonly name: string | null;
  /** The recording's names for the servers; index 0 is S1. */
  readonly nodes: readonly string[];
  readonly lines: number;
  /** Gaps and contradictions in the recording. */
  readonly remarks: readonly RecordingCaveat[];
  readonly blindSpots: readonly BlindSpot[];
}

/** A period in which a real cluster's log files don't show a server's state, or where its Raft log ends. */
export interface BlindSpot {
  readonly server: ServerId;
  readonly part: 'state' | 'logEnd';
  readonly from: Microseconds;
  readonly to: Microseconds;
}

/**
 * A kind of gap or contradiction, how often it occurs, and its first line, which is 0 if it affects the whole
 * recording.
 */
export interface RecordingCaveat {
  readonly type: RecordingCaveatType;
  readonly count: number;
  readonly line: number;
}

export const RECORDING_CAVEAT_TYPES = [
  /** A message is received or duplicated without having been sent, or is dropped while it isn't in flight. */
  'receivedUnsent',
  /** A message was received when none of its copies was still in flight. */
  'receivedTwice',
  /** The recording doesn't say what happened to a message. */
  'fateUnknown',
  /** Timestamps go backward, so the order of the lines is used instead. */
  'timeGoesBack',
  /** Lines of an unknown kind that name no server. */
  'kindUnknown',
  /** A crashed server acts. */
  'actsCrashed',
  /** Commands are missing for some or all entries. */
  'noCommands',
  /** Disk writes are missing. */
  'noDisk',
  /** Messages are missing. */
  'noMessages',
  /** Applied entries are missing. */
  'noApplied',
  /** Timers are missing. */
  'noTimers',
  /** A text log only occasionally mentions the last entry, so earlier entries are unknown. */
  'entriesGuessed',
] as const;

export type RecordingCaveatType = (typeof RECORDING_CAVEAT_TYPES)[number];

export interface TraceCache<P extends ProtocolTypes = AnyProtocolTypes> {
  /** The indexes of the keyframes whose segment has been requested only in part so far. */
  readonly partlyRead: Set<number>;
  /** The transitions between a keyframe and the next, by the keyframe's index. */
  readonly segments: Map<number, readonly Transition<P>[]>;
  /** A cluster in the past that follows the playhead, or null. */
  cursor: SimulatedCluster<P> | null;
  /** An observer in the past with the cluster that it saw last, or null. */
  companion: TraceObserverState<P> | null;
}

/** An observer with the cluster that it saw last. */
export interface TraceObserverState<P extends ProtocolTypes = AnyProtocolTypes> {
  readonly companion: TraceObserver<P>;
  readonly cluster: SimulatedCluster<P>;
}

/** A period in which a server's status, role and term did not change. */
export interface ServerRolePeriod {
  readonly server: ServerId;
  readonly status: HostStatus;
  readonly role: Role;
  readonly term: Term;
  readonly from: Microseconds;
  /** Infinity if the period hasn't ended. */
  to: Microseconds;
}

export interface AvailabilityPeriod {
  readonly from: Microseconds;
  /** The available leader, or null if there's none. Without `hasAvailability`, it's the newest running leader. */
  readonly leader: ServerId | null;
  readonly term: Term;
}

export interface WriteRecord {
  readonly index: LogIndex;
  readonly term: Term;
  readonly appendedAt: Microseconds;
  /** `by` is the server whose acknowledgment made a majority, or null if the write committed in some other way. */
  readonly commit: { readonly at: Microseconds; readonly by: ServerId | null } | null;
}

export type KeyMomentType =
  /** A leader, proposer, or coordinator decided a value, in a protocol other than Raft. */
  | 'decision'
  /** A transaction was aborted. */
  | 'refusal'
  /** A server started an election. */
  | 'election'
  | 'leader'
  | 'crash'
  | 'restart'
  | 'pause'
  | 'resume'
  /** A link was cut or held, a server was isolated, or the network was partitioned. */
  | 'cut'
  /** A link was repaired or released, a server rejoined, or the network healed. */
  | 'heal'
  /** The user dropped, duplicated or delivered a message. */
  | 'message'
  /** The user sent a client request. */
  | 'request'
  /** A host was added, a server handled a request to change the members, or a leader appended a new configuration. */
  | 'members'
  /** A server took a snapshot on request, or installed its leader's. In a recording, any new snapshot counts. */
  | 'snapshot'
  /** An option changed, or a rule was turned off or on. */
  | 'rules';

export interface KeyMoment {
  readonly type: KeyMomentType;
  readonly at: Microseconds;
  readonly seq: TransitionNumber;
  readonly server: ServerId | null;
  readonly term: Term | null;
}
