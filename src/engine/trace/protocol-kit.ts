/** The interface that the layers above the engine use to work with any protocol. */

import type { Entry, Role, ServerId, Term } from '../cluster-model';
import type { ClientHistoryChecker } from '../invariants/client-history-checker';
import type { SafetyCheckCounts, SafetyCheckGaps, Violation } from '../invariants/safety-property';
import type {
  AnyProtocolTypes,
  Microseconds,
  Protocol,
  ProtocolTypes,
  ServerHost,
  SimulatedCluster,
  Transition,
  WorldContext,
} from '../sim';
import type { ActionRefusalReason } from './action-refusal-reasons';
import type { ProtocolDecision } from './decision-evidence';
import type { ProtocolServerView } from './frame-types';
import type { MessageAppearance, MessageLabel, RequestSummary } from './message-appearance';
import type { TraceObserver, TraceObserverFactory } from './trace-observer';

export interface ProtocolKit<P extends ProtocolTypes = AnyProtocolTypes> {
  /** The protocol's ID in runs and links. */
  readonly id: string;
  create(world: WorldContext<P>): Protocol<P>;
  /** The cluster before its first transition. */
  start(run: P['run']): SimulatedCluster<P>;
  /** An independent copy that shares immutable parts. */
  copy(cluster: SimulatedCluster<P>): SimulatedCluster<P>;
  /** A hash of the cluster's state. Clusters with equal hashes almost certainly had the same history. */
  digest(cluster: SimulatedCluster<P>): string;
  /** The protocol's own part of a server's view. The simulator adds timers, disk writes and the like. */
  viewOf(host: ServerHost<P>, cluster: SimulatedCluster<P>, time: Microseconds): ProtocolServerView;
  /**
   * What a server decided in a transition, or null if it decided nothing.
   *
   * @param view the server's current view, which may be from slightly after the transition
   */
  decisionOf?(transition: Transition<P>, view: ProtocolServerView): ProtocolDecision | null;
  /** The entries that a server deleted, for protocols whose transitions carry no `log`. */
  deletedIn?(transition: Transition<P>): readonly Entry[] | undefined;
  /** The indexes that were added to a server's log, for protocols whose transitions carry no `log`. */
  appendedIn?(transition: Transition<P>): { readonly from: number; readonly to: number } | undefined;
  /** The leader that can commit right now. A protocol without this method has no outages or commit times to show. */
  availableLeader?(cluster: SimulatedCluster<P>): { readonly server: ServerId; readonly term: Term } | null;
  /** Whether clients write automatically in a new cluster by default. */
  readonly clientsWrite?: boolean;
  /** Whether a new cluster starts in a way that's easy to follow. If absent, it always does. */
  hasCleanStart?(run: P['run']): boolean;
  /** The servers that vote at first, in ascending order. */
  firstVoters(run: P['run']): readonly ServerId[];
  appearanceOf(message: P['message']): MessageAppearance;
  /** A message's label. Null for a request that the picture labels with `summarizeRequest`, and for its response. */
  labelOf(message: P['message']): MessageLabel | null;
  /** Whether the leader's messages in this transition confirm its leadership for a read. */
  confirmsRead?(transition: Transition<P>): boolean;
  /** Lets a picture label a request, and show where its entries will land. */
  summarizeRequest?(message: P['message']): RequestSummary | undefined;
  /**
   * The servers that `host` must hear from before it times out. Defaults to the sender of the message that set its
   * timer.
   */
  awaits?(host: ServerHost<P>, cluster: SimulatedCluster<P>): readonly ServerId[];
  /** The fields of a message, for the inspector. */
  fieldsOf(message: P['message']): readonly MessageField[];
  /** Whether a message hardly affects its receiver. It sets `MessageView.minor`. */
  isMinor?(message: P['message'], receiver: ServerHost<P>, cluster: SimulatedCluster<P>): boolean;
  /** Replacements for the fields of a message that hold something only the picture needs, for exported traces. */
  exportedFieldsOf?(message: P['message']): Readonly<Record<string, unknown>>;
  /** A server's state as exported traces, the inspector, and embeds report it. Raft has its own formats instead. */
  stateOf?(host: ServerHost<P>): Readonly<Record<string, unknown>>;
  /** Loads the safety monitor, lazily if it is large. */
  loadMonitor(): Promise<TraceObserverFactory<P>>;
  /** The time up to which a user protocol's run has been recorded. */
  knownUntil?(run: P['run']): Microseconds;
  /** The ids of the safety properties that apply to a run. */
  safetyPropertiesOf(run: P['run']): readonly string[];
  /** The actions that only this protocol has. */
  readonly actions: readonly string[];
  /** Generic actions that have no effect in this protocol. */
  readonly idle?: readonly string[];
  /**
   * Why one of the protocol's own `actions` isn't possible right now, or null if it is. It isn't called if the action's
   * `server` doesn't exist.
   */
  refuse?(cluster: SimulatedCluster<P>, action: P['action']): ActionRefusalReason | null;
  /** The decision that means "aborted", in protocols that can abort. */
  readonly refusal?: string;
  /** What clients can ask for. */
  readonly operations: readonly string[];
  /** The types of messages between servers. It's empty for a user protocol. */
  readonly messages: readonly string[];
  /** The numeric fields of a server that breakpoints can compare. */
  readonly numbers: readonly string[];
  /** The number that picks a term's color, if it isn't the term itself. */
  readonly hueOf?: ((term: number) => number) | undefined;
  /**
   * Whether requests have to wait until a leader is elected. It's false if the leader is fixed, or if the protocol can
   * run without one.
   */
  readonly needsLeader: boolean;
  readonly roles: readonly Role[];
  /** Whether servers have Raft's roles and terms. Many features that only make sense for Raft depend on it. */
  readonly hasRoles: boolean;
  /** Whether its servers follow the pseudocode in `engine/listing`. */
  readonly hasListing?: true;
  /** Whether to show the log index that a client gets in its reply. */
  readonly hasIndexes: boolean;
  /** The rules that can be switched off. */
  readonly switches: readonly string[];
  /** The switches grouped by topic, for protocols that have many. */
  readonly topics?: Readonly<Record<string, readonly string[]>>;
  /** The protocol's alternative modes, besides the default one. */
  readonly modes: readonly string[];
  /** The rules that mark rounds for the narrator. If it's empty, events are narrated by weight, with their causes. */
  readonly rounds: readonly string[];
}

/** Checks the safety properties of a protocol over the transitions of a run, from its start. */
export interface AnySafetyMonitor extends TraceObserver {
  /** The first violation of each property so far, in order of time. */
  violations(): readonly Violation<string>[];
  /** How many checks have run, if the monitor counts them. */
  counts?(): SafetyCheckCounts;
  gaps?(): SafetyCheckGaps;
  /** The clients' history so far, if the monitor checks it. Read or copy it, but don't change it. */
  history?(): ClientHistoryChecker;
}

export interface MessageField {
  readonly name: string;
  /** A string is shown as it is; other values are phrased in the reader's language. */
  readonly value:
    | string
    | number
    | boolean
    | { readonly server: ServerId }
    | { readonly after: number; readonly count: number }
    | { readonly term: number; readonly index: number };
}
