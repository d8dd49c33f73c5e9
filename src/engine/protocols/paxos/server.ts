/**
 * Paxos (Lamport, "Paxos Made Simple", 2001). Every server is a proposer, an acceptor, and a learner. A value is chosen
 * for each slot of a log. With a leader, phase 1 runs once for all slots. Without a leader, any server can propose.
 */

import type { ServerId } from '../../cluster-model';
import type { ClientCommandOf, HostStatus } from '../../sim';
import type { MessageEnvelope } from '../../sim/protocol-types';
import type { InMemory, NonRaftTypes } from '../protocol-definition';

export interface PaxosTypes extends NonRaftTypes {
  readonly server: PaxosServer;
  readonly durable: PaxosDisk;
  readonly message: PaxosMessage;
  readonly action: never;
  readonly rule: PaxosRuleId;
  readonly summary: PaxosServerSummary;
}

/** The leaderless modes. `one` chooses a single value, and `everyone` fills many slots with any server proposing. */
export const PAXOS_MODES = ['one', 'everyone'] as const;

export type PaxosCommand = ClientCommandOf<PaxosTypes>;

/** A slot's value. Null is a no-op that fills a gap. */
export type SlotValue = PaxosCommand | null;

/** A proposal's ballot number. Its last digit is the proposer's ID, so no two servers use the same number. */
export type BallotNumber = number;

export const proposerOf = (ballot: BallotNumber): ServerId => ballot % 10;

/** This proposer's ballot number in the round after `other`. A ballot's round is everything before its last digit. */
export const ballotAbove = (other: BallotNumber, id: ServerId): BallotNumber => (Math.floor(other / 10) + 1) * 10 + id;

export interface PaxosProposal {
  readonly slot: number;
  readonly value: SlotValue;
}

export interface AcceptedProposal extends PaxosProposal {
  readonly ballot: BallotNumber;
}

/** The protocol never reads a chosen value's ballot. It's kept so that the value doesn't lose its color. */
export type ChosenProposal = AcceptedProposal;

/** A chosen value, in a linked list that has no gaps from slot 1 on. Successive states can share most of the list. */
export interface ChosenValue extends ChosenProposal {
  readonly previous: ChosenValue | null;
}

/** Phase 1: "Will you ignore lower numbers, and what have you accepted from this slot on?" */
export interface PaxosPrepare extends MessageEnvelope {
  readonly type: 'Prepare';
  readonly ballot: BallotNumber;
  /** The first slot whose chosen value the proposer doesn't know. */
  readonly first: number;
}

export interface PromiseResponse extends MessageEnvelope {
  readonly type: 'Promise';
  readonly ballot: BallotNumber;
  readonly accepted: readonly AcceptedProposal[];
  /** Values that are known to be chosen. */
  readonly chosen: readonly ChosenProposal[];
}

/** Phase 2: "Accept this value." */
export interface PaxosAccept extends MessageEnvelope, AcceptedProposal {
  readonly type: 'Accept';
}

export interface AcceptedResponse extends MessageEnvelope {
  readonly type: 'Accepted';
  readonly ballot: BallotNumber;
  readonly slot: number;
}

/** "I have promised to ignore numbers as low as yours." */
export interface PaxosRefusal extends MessageEnvelope {
  readonly type: 'Refuse';
  readonly ballot: BallotNumber;
  readonly promised: BallotNumber;
}

/** "These values are chosen." */
interface Learn extends MessageEnvelope {
  readonly type: 'Learn';
  readonly chosen: readonly ChosenProposal[];
}

/** "I'm still the leader, and I know the chosen values up to slot `last`." */
interface Heartbeat extends MessageEnvelope {
  readonly type: 'Heartbeat';
  readonly ballot: BallotNumber;
  readonly last: number;
}

/** "Which values have been chosen from this slot on?" */
interface Ask extends MessageEnvelope {
  readonly type: 'Ask';
  readonly slot: number;
}

export type PaxosMessage =
  PaxosPrepare | PromiseResponse | PaxosAccept | AcceptedResponse | PaxosRefusal | Learn | Heartbeat | Ask;

type PaxosRuleId =
  | 'persistFirst'
  | 'prepare'
  | 'promise'
  | 'refuse'
  | 'adoptValue'
  | 'proposeOwn'
  | 'ignoreValue'
  | 'accept'
  | 'choose'
  | 'learn'
  | 'askForMissing'
  | 'tellMissing'
  | 'tryAgain'
  | 'tooFewAnswered'
  | 'movedOn'
  | 'stepDown'
  | 'lead'
  | 'heartbeat'
  | 'redirect'
  | 'restart';

/** The rules that can be switched off. */
export const PAXOS_RULE_SWITCHES = ['persistFirst', 'keepPromise', 'adoptValue', 'randomWait'] as const;

/** The state that a server persists. */
export interface PaxosDisk {
  /** The acceptor has promised to ignore ballots lower than this. */
  readonly promised: BallotNumber;
  /** The accepted proposals for the slots after the last one in `chosen`, in order. */
  readonly accepted: readonly AcceptedProposal[];
  readonly chosen: ChosenValue | null;
  /** Chosen values that can't be added to `chosen` yet, because an earlier slot is missing. */
  readonly early: readonly ChosenProposal[];
  readonly values: Readonly<Record<string, string>>;
  /** The requests that took effect, kept for deduplication until their clients stop retrying them. */
  readonly done: readonly CompletedRequest[];
}

interface CompletedRequest extends Pick<PaxosCommand, 'client' | 'serial' | 'oldest'> {
  readonly slot: number;
}

/** A proposal in phase 2, and the servers that have accepted it. */
export interface ProposalInProgress extends PaxosProposal {
  readonly acceptedBy: readonly ServerId[];
}

type ProposerPhase = 'idle' | 'preparing' | 'proposing' | 'leading';

/** The fields from the disk belong to the acceptor and the learner. */
export interface PaxosServer extends InMemory<PaxosDisk> {
  clock: number;
  // The proposer, which forgets everything in a crash.
  phase: ProposerPhase;
  ballot: BallotNumber;
  /** The servers that have made a promise for `ballot`. */
  promises: readonly ServerId[];
  /** The servers that have rejected `ballot` because they promised a higher one. */
  refusals: readonly ServerId[];
  /** For each slot, the highest-numbered proposal that the promising servers had accepted. */
  found: readonly AcceptedProposal[];
  running: readonly ProposalInProgress[];
  /** The requests whose clients are waiting for this server's answer. */
  waiting: readonly PaxosCommand[];
}

export interface PaxosServerSummary {
  readonly status: HostStatus;
  readonly isProposing: boolean;
  readonly phase: ProposerPhase;
  readonly ballot: BallotNumber;
  readonly promised: BallotNumber;
  readonly accepted: readonly AcceptedProposal[];
  readonly chosen: ChosenValue | null;
  /**
   * What's needed to explain a proposer's decisions: the replies that it has counted, and the requests that it wants to
   * propose.
   */
  readonly counted: Pick<PaxosServer, 'promises' | 'running' | 'waiting'>;
}

export const EMPTY_PAXOS_DISK: PaxosDisk = { promised: 0, accepted: [], chosen: null, early: [], values: {}, done: [] };

export function paxosDiskOf({ promised, accepted, chosen, early, values, done }: PaxosServer): PaxosDisk {
  return { promised, accepted, chosen, early, values, done };
}

export const bootPaxosServer = (_id: ServerId, durable: PaxosDisk, clock: number): PaxosServer => ({
  ...durable,
  clock,
  phase: 'idle',
  ballot: 0,
  promises: [],
  refusals: [],
  found: [],
  running: [],
  waiting: [],
});

export const lastChosenSlot = ({ chosen }: Pick<PaxosServer, 'chosen'>): number => chosen?.slot ?? 0;

/** The chosen values from a slot on, in order. */
export function chosenValuesFrom(chosen: ChosenValue | null, slot: number): ChosenProposal[] {
  const found: ChosenProposal[] = [];
  for (let one = chosen; one !== null && one.slot >= slot; one = one.previous) {
    found.push({ ballot: one.ballot, slot: one.slot, value: one.value });
  }
  return found.reverse();
}

export const isSameSlotValue = (a: SlotValue, b: SlotValue): boolean =>
  a === b || (a !== null && b !== null && a.client === b.client && a.serial === b.serial);

export const formatSlotValue = (value: SlotValue): string =>
  value === null ? '' : `${value.operation.key}=${value.operation.value}`;
