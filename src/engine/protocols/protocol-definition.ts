/** The types that define a non-Raft protocol, and helpers for its safety checks. */

import type { Entry, Log, MessageSymbol, ServerId } from '../cluster-model';
import type { ProofStep } from '../invariants/safety-property';
import type {
  DecideEvent,
  ParticipantVoteAction,
  ProtocolFactory,
  ProtocolRunOf,
  ProtocolTypes,
  ServerHost,
  SimulatedCluster,
  Transition,
  UserProtocolEvent,
} from '../sim';
import type { ActionRefusalReason } from '../trace/action-refusal-reasons';
import type { ServerStateLabel } from '../trace/frame-types';
import type { ProtocolKit } from '../trace/protocol-kit';
import type { NonRaftOptions, NonRaftRunConfig } from './default-config';
import type { ProtocolId } from './protocol-ids';

export type { NonRaftProtocolId, ProtocolId } from './protocol-ids';

/** The types that all non-Raft protocols share. Their runs all have the same shape. */
export interface NonRaftTypes extends ProtocolTypes {
  readonly operation: WriteRequest;
  readonly action: ParticipantVoteAction;
  readonly machine: null;
  readonly config: NonRaftRunConfig;
  readonly run: ProtocolRun;
  readonly options: NonRaftOptions;
  readonly event: DecideEvent | UserProtocolEvent;
}

/** A server's copy in memory of what it stores on disk, whose fields it can replace. */
export type InMemory<Disk> = { -readonly [Field in keyof Disk]: Disk[Field] };

/** A client's request to store a value. */
export interface WriteRequest {
  readonly type: 'put';
  readonly key: string;
  readonly value: string;
}

/** A run of a non-Raft protocol. Plain JSON, like a `Run`. */
interface ProtocolRun<P extends NonRaftTypes = NonRaftTypes> extends ProtocolRunOf<P> {
  readonly version: 1;
  readonly protocol: Exclude<ProtocolId, 'raft'>;
}

export interface ProtocolDefinition<P extends NonRaftTypes> {
  readonly id: Exclude<ProtocolId, 'raft'>;
  readonly create: ProtocolFactory<P>;
  /** The contents of a server's disk before the run. */
  firstDurable(id: ServerId, config: NonRaftRunConfig): P['durable'];
  /** The in-memory state of a server that boots from this disk. Copies are shallow, so replace a field to change it. */
  serverOf(id: ServerId, durable: Readonly<P['durable']>, clock: number): P['server'];
  /** The looks that give the kit's `roles`, such as those that breakpoints offer. `factsOf` may also return others. */
  readonly looks: readonly ServerAppearance['look'][];
  /** How the picture shows a server. */
  factsOf(host: ServerHost<P>, cluster: SimulatedCluster<P>): ServerAppearance;
  /** What a server decided, and what it compared or counted. */
  readonly decisionOf?: ProtocolKit<P>['decisionOf'];
  /** The entries that a server deleted in favor of another server's, between two of its states. */
  deletedIn?(before: P['summary'], after: P['summary']): readonly Entry[];
  /** Where a server's log ends, so that the picture can let it grow smoothly. */
  lastIndexOf?(summary: P['summary']): number;
  /** The server's ballot, view, or epoch, which corresponds to Raft's term. */
  numberOf?(host: ServerHost<P>): number;
  readonly hueOf?: ProtocolKit<P>['hueOf'];
  /** The server's stored state, as a log for display. */
  logOf(host: ServerHost<P>): Log;
  /** The ballot or epoch below which the server has promised to ignore requests, or 0 before its first promise. */
  promisedNumberOf?(host: ServerHost<P>): number;
  /** The Raft message symbol that each message type is drawn with. */
  readonly marks: {
    readonly [Type in P['message']['type']]:
      | MessageSymbol
      | ((message: Extract<P['message'], { readonly type: Type }>) => MessageSymbol);
  };
  /** The message fields that the inspector shows. */
  readonly fieldsOf: ProtocolKit<P>['fieldsOf'];
  /** The label of a message in the picture, and the entries that it carries. */
  readonly labelOf: ProtocolKit<P>['labelOf'];
  /** The server that a vote is for, in a protocol such as Zab, where servers announce their votes to each other. */
  candidateIn?(message: P['message']): ServerId | undefined;
  /** Whether a message hardly affects its receiver. It sets `MessageView.minor`. */
  isMinor?(message: P['message'], receiver: ServerHost<P>, cluster: SimulatedCluster<P>): boolean;
  /**
   * The servers that this one must hear from before its timeout. Defaults to the sender of the message that set its
   * timer.
   */
  awaits?(host: ServerHost<P>, cluster: SimulatedCluster<P>): readonly ServerId[];
  /** Replacements for the fields of a message that hold something only the picture needs, for exported traces. */
  exportedFieldsOf?(message: P['message']): Readonly<Record<string, unknown>>;
  /** A server's state as exported traces show it. Embeds report the same fields, with `id` and `status`. */
  stateOf(host: ServerHost<P>): Readonly<Record<string, unknown>>;
  /** The actions that only this protocol has. */
  readonly actions?: readonly string[];
  readonly idle?: ProtocolKit['idle'];
  refuse?(cluster: SimulatedCluster<P>, action: P['action']): ActionRefusalReason | null;
  readonly refusal?: ProtocolKit['refusal'];
  /**
   * Whether requests have to wait until a leader is elected, which is the default. It's false if the leader is fixed,
   * or if the protocol can run without one.
   */
  readonly needsLeader?: boolean;
  /** The rules that can be switched off. */
  readonly switches: readonly string[];
  readonly topics?: ProtocolKit['topics'];
  readonly modes: readonly string[];
  /** The rules that begin or end a round. The other rules, such as those for a single reply, fire within a round. */
  readonly rounds: readonly string[];
  /** Creates the checks of the protocol's safety properties. */
  createChecks(servers: number): readonly ProtocolSafetyCheck<P>[];
}

/** How the picture shows a server. */
export interface ServerAppearance extends ServerStateLabel {
  /** Whether the server is leading, asking for votes, blocked waiting for others (`doubts`), or none of these. */
  readonly look: 'leads' | 'asks' | 'doubts' | 'plain';
  readonly isBacking?: boolean;
}

/** Checks one safety property over the transitions of a run, from its start. */
export interface ProtocolSafetyCheck<P extends NonRaftTypes> {
  readonly id: string;
  /** Returns a description of the violation in English, or null if there's none. */
  check(transition: Transition<P>, cluster: SimulatedCluster<P>): string | Contradiction | null;
}

interface Contradiction {
  readonly text: string;
  /** The ID of the earlier decision that this transition contradicts, unless the transition decides that same ID. */
  readonly decision?: string;
  /** The earlier event that this transition contradicts, if that event wasn't a decision. */
  readonly step?: ProofStep;
  /** The part that this transition plays in the proof, if it is not a decision. */
  readonly role?: ProofStep['role'];
}

export const decideEventsOf = ({ events }: { readonly events: readonly { readonly type: string }[] }): DecideEvent[] =>
  events.filter((event): event is DecideEvent => event.type === 'decide');

/** Checks agreement: one decision ID never gets two different values. */
export function createAgreementCheck<P extends NonRaftTypes>(nameOf: (id: string) => string): ProtocolSafetyCheck<P> {
  const first = new Map<string, { readonly server: ServerId | null; readonly value: string }>();
  return {
    id: 'agreement',
    check(transition) {
      const { server } = transition;
      for (const { id, value } of decideEventsOf(transition)) {
        const known = first.get(id);
        if (known === undefined) first.set(id, { server, value });
        else if (known.value !== value) {
          return `${nameOf(id)}: ${known.value || 'nothing'} for S${known.server}, ${value || 'nothing'} for S${server}.`;
        }
      }
      return null;
    },
  };
}

export { defaultNonRaftRunConfig } from './default-config';
