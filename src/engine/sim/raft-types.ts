/** Raft's types for the simulator. */
import type { Configuration, Entry, Log, LogIndex, Operation, Role, ServerId, Term } from '../cluster-model';
import type { Message, PersistentState, RaftOptions, RaftServer, RuleId, Snapshot } from '../raft';
import type { KeyValueStore } from './key-value-store';
import type { HostStatus } from './protocol-types';
import type { RaftAction, RaftGroupAction, Run, RunConfig } from './run';

/** The transition events that only Raft has. */
export type RaftTransitionEvent =
  | { readonly type: 'apply'; readonly entry: Entry; readonly value: string | null }
  /** The server replaced its applied entries with a snapshot. */
  | { readonly type: 'takeSnapshot'; readonly snapshot: Snapshot }
  /** The server installed its leader's snapshot. */
  | { readonly type: 'restore'; readonly snapshot: Snapshot };

/** The parts of a server's state whose changes are shown. */
export interface ServerSummary {
  readonly status: HostStatus;
  readonly role: Role;
  readonly currentTerm: Term;
  readonly votedFor: ServerId | null;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  readonly log: Log;
  readonly snapshot: Snapshot | null;
  readonly configuration: Configuration;
}

export interface RaftTypes {
  readonly server: RaftServer;
  readonly durable: PersistentState;
  readonly message: Message;
  readonly operation: Operation;
  readonly machine: KeyValueStore;
  readonly options: RaftOptions;
  readonly config: RunConfig;
  readonly run: Run;
  readonly action: RaftAction | RaftGroupAction;
  readonly rule: RuleId;
  readonly event: RaftTransitionEvent;
  readonly summary: ServerSummary;
}
