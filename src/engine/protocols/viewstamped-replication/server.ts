/**
 * Viewstamped Replication (Liskov and Cowling, "Viewstamped Replication Revisited", 2012). The primary of a view orders
 * the requests and replicates them to its backups, which move to the next view when it fails. Nothing is written to
 * disk, so a replica that restarts recovers its whole state from the others.
 */

import type { ServerId } from '../../cluster-model';
import type { ClientCommandOf, HostStatus } from '../../sim';
import type { MessageEnvelope } from '../../sim/protocol-types';
import type { NonRaftTypes } from '../protocol-definition';

export interface ViewstampedTypes extends NonRaftTypes {
  readonly server: ViewstampedReplica;
  /**
   * Replicas store nothing on disk. Recovery needs a nonce that has never been used, and the paper allows either a
   * counter on disk or the replica's clock, which a crash doesn't set back. We use the clock.
   */
  readonly durable: Readonly<Record<string, never>>;
  readonly message: ViewstampedMessage;
  readonly action: never;
  readonly rule: ViewRuleId;
  readonly summary: ReplicaSummary;
}

export type ViewstampedRequest = ClientCommandOf<ViewstampedTypes>;

/** A request, and the view in which it was assigned its op-number. */
interface Viewstamped {
  readonly view: number;
  readonly command: ViewstampedRequest;
}

/** A log entry. The log is a linked list, so that successive states can share most of it. */
export interface ViewstampedEntry extends Viewstamped {
  readonly op: number;
  readonly previous: ViewstampedEntry | null;
}

/** When each server last began to recover, as far as one replica knows. Servers that never crashed aren't listed. */
type Recoveries = Readonly<Record<ServerId, number>>;

interface InView extends MessageEnvelope {
  readonly view: number;
}

export interface ViewstampedPrepare extends InView, Viewstamped {
  readonly type: 'Prepare';
  readonly op: number;
  readonly commit: number;
}

/** "I have everything up to here." */
export interface PrepareOk extends InView {
  readonly type: 'PrepareOk';
  readonly op: number;
}

interface Commit extends InView {
  readonly type: 'Commit';
  readonly commit: number;
}

export interface StartViewChange extends InView {
  readonly type: 'StartViewChange';
}

export interface DoViewChange extends InView {
  readonly type: 'DoViewChange';
  readonly log: readonly Viewstamped[];
  readonly lastNormal: number;
  readonly commit: number;
  readonly recoveries: Recoveries;
}

export interface StartView extends InView {
  readonly type: 'StartView';
  readonly log: readonly Viewstamped[];
  readonly commit: number;
}

export interface Recovery extends MessageEnvelope {
  readonly type: 'Recovery';
  readonly nonce: number;
}

export interface RecoveryResponse extends InView {
  readonly type: 'RecoveryResponse';
  readonly nonce: number;
  /** Null if the sender is not the primary of its view. */
  readonly log: readonly Viewstamped[] | null;
  readonly commit: number;
  readonly recoveries: Recoveries;
}

export interface GetState extends InView {
  readonly type: 'GetState';
  /** The op-number after which the sender needs entries. */
  readonly after: number;
}

export interface NewState extends InView {
  readonly type: 'NewState';
  readonly after: number;
  readonly log: readonly Viewstamped[];
  readonly commit: number;
}

export type ViewstampedMessage =
  | ViewstampedPrepare
  | PrepareOk
  | Commit
  | StartViewChange
  | DoViewChange
  | StartView
  | Recovery
  | RecoveryResponse
  | GetState
  | NewState;

type ViewRuleId =
  | 'persistFirst'
  | 'redirect'
  | 'movedOn'
  | 'answerAgain'
  | 'advanceOp'
  | 'prepareOk'
  | 'commit'
  | 'commitAlone'
  | 'execute'
  | 'startViewChange'
  | 'joinViewChange'
  | 'doViewChange'
  | 'ignoreForgotten'
  | 'bestLog'
  | 'ownLog'
  | 'startView'
  | 'enterView'
  | 'askRecovery'
  | 'repeatRecovery'
  | 'awaitPrimary'
  | 'answerRecovery'
  | 'recovered'
  | 'rejoinEmpty'
  | 'getState'
  | 'newState'
  | 'takeState';

/** The rules that can be switched off. */
export const VIEWSTAMPED_RULE_SWITCHES = ['needMajority', 'bestLog', 'recoverFirst', 'ignoreForgotten'] as const;

/**
 * A row of the client table. A client may have several requests open, so each row stays until a later request shows
 * that the client no longer needs it.
 */
export interface ClientTableRow extends Pick<ViewstampedRequest, 'client' | 'serial' | 'oldest'> {
  readonly op: number;
  readonly value: string;
}

export interface ViewstampedReplica {
  clock: number;
  status: 'normal' | 'viewChange' | 'recovering';
  view: number;
  /** The latest view in which the replica's status was normal. */
  lastNormal: number;
  log: ViewstampedEntry | null;
  /** The replica has committed and executed every operation up to this op-number. */
  commit: number;
  values: Readonly<Record<string, string>>;
  clientTable: readonly ClientTableRow[];
  recoveries: Recoveries;
  /** The last op-number that each backup has acknowledged. Only the primary uses this. */
  prepared: Readonly<Record<ServerId, number>>;
  // Messages collected until they form a quorum.
  startViewChanges: readonly ServerId[];
  doViewChanges: readonly DoViewChange[];
  responses: readonly RecoveryResponse[];
}

export interface ReplicaSummary extends Pick<ViewstampedReplica, 'view' | 'commit' | 'prepared'> {
  readonly status: HostStatus;
  /** The paper calls this the replica's status. */
  readonly phase: ViewstampedReplica['status'];
  /** The replica's log. */
  readonly entries: ViewstampedEntry | null;
  /** How many StartViewChange, DoViewChange, and RecoveryResponse messages the replica has collected, in total. */
  readonly heard: number;
  readonly counted: Pick<ViewstampedReplica, 'startViewChanges' | 'doViewChanges' | 'responses'>;
}

export const createReplica = (clock: number): ViewstampedReplica => ({
  clock,
  status: 'normal',
  view: 0,
  lastNormal: 0,
  log: null,
  commit: 0,
  values: {},
  clientTable: [],
  recoveries: {},
  prepared: {},
  startViewChanges: [],
  doViewChanges: [],
  responses: [],
});

export const primaryOf = (view: number, servers: number): ServerId => (view % servers) + 1;

export const opNumberOf = (log: ViewstampedEntry | null): number => log?.op ?? 0;

export const appendViewstampedEntry = (
  log: ViewstampedEntry | null,
  { view, command }: Viewstamped,
): ViewstampedEntry => ({
  op: opNumberOf(log) + 1,
  view,
  command,
  previous: log,
});

/** The entries after `op`, in order. */
export function entriesAfterOp(log: ViewstampedEntry | null, op: number): ViewstampedEntry[] {
  const found: ViewstampedEntry[] = [];
  for (let one = log; one !== null && one.op > op; one = one.previous) found.push(one);
  return found.reverse();
}

/** The entries after `op`, in the form that messages carry. */
export const wireEntriesAfterOp = (log: ViewstampedEntry | null, op: number): Viewstamped[] =>
  entriesAfterOp(log, op).map(({ view, command }) => ({ view, command }));

/**
 * Replaces the entries after `op` with the ones that were sent. Entries that were already there keep their identity.
 */
export function replaceEntriesAfterOp(
  log: ViewstampedEntry | null,
  op: number,
  sent: readonly Viewstamped[],
): ViewstampedEntry | null {
  const known = entriesAfterOp(log, op);
  let last = known.length > 0 ? known[0].previous : log;
  for (const [i, one] of sent.entries()) {
    const same = known[i]?.previous === last && known[i].view === one.view && known[i].command === one.command;
    last = same ? known[i] : appendViewstampedEntry(last, one);
  }
  return last;
}

/**
 * Drops a message that a server sent before it crashed, if another sender knows that it has recovered since. The server
 * may have made a promise and forgotten it. The paper omits this check, and can lose requests as a result (Michael,
 * Ports, Sharma, and Szekeres, "Recovering Shared Objects Without Stable Storage", 2017).
 */
export const withoutPreCrashMessages = <T extends DoViewChange | RecoveryResponse>(
  messages: readonly T[],
): readonly T[] =>
  messages.filter(({ from, recoveries }) =>
    messages.every((other) => (other.recoveries[from] ?? 0) <= (recoveries[from] ?? 0)),
  );
