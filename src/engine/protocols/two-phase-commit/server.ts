/**
 * Two-phase commit (Gray 1978; Mohan, Lindsay, and Obermarck 1986). One server, the coordinator, asks all the others
 * whether they can store a value, and tells them to store it if they all vote yes. A participant that has voted yes
 * must wait for the decision.
 */

import type { ServerId } from '../../cluster-model';
import type { ClientCommandOf, DecideEvent, HostStatus, ParticipantVoteAction } from '../../sim';
import type { MessageEnvelope } from '../../sim/protocol-types';
import type { InMemory, NonRaftTypes, WriteRequest } from '../protocol-definition';

export const COORDINATOR_ID: ServerId = 1;

export type CommitOrAbort = 'commit' | 'abort';

export interface TwoPhaseCommitTypes extends NonRaftTypes {
  readonly server: TwoPhaseServer;
  readonly durable: TwoPhaseDisk;
  readonly message: TwoPhaseMessage;
  readonly action: ParticipantVoteAction;
  readonly rule: TwoPhaseRuleId;
  readonly event: DecideEvent;
  readonly summary: TwoPhaseServerSummary;
}

/** A transaction's number, which is never reused. */
export type TransactionId = number;

interface Envelope extends MessageEnvelope {
  readonly transaction: TransactionId;
}

/** "Can you store this?" */
export interface PrepareRequest extends Envelope {
  readonly type: 'Prepare';
  readonly write: WriteRequest;
  /** Every transaction before this one has finished on all servers. */
  readonly oldest: TransactionId;
}

export interface VoteResponse extends Envelope {
  readonly type: 'Vote';
  readonly yes: boolean;
}

export interface TwoPhaseDecisionMessage extends Envelope {
  readonly type: 'Commit' | 'Abort';
}

/** "I know the decision." */
interface DecisionAck extends Envelope {
  readonly type: 'Ack';
}

/** "How did this transaction end?" */
export interface OutcomeInquiry extends Envelope {
  readonly type: 'Inquiry';
}

export type TwoPhaseMessage = PrepareRequest | VoteResponse | TwoPhaseDecisionMessage | DecisionAck | OutcomeInquiry;

type TwoPhaseRuleId =
  | 'persistFirst'
  | 'askAll'
  | 'movedOn'
  | 'voteYes'
  | 'keyLocked'
  | 'voteNo'
  | 'commitWhenAll'
  | 'abortOnNo'
  | 'abortOnSilence'
  | 'obey'
  | 'askAgain'
  | 'repeatDecision'
  | 'callOff'
  | 'answerInquiry'
  | 'forget'
  | 'recover'
  | 'stillInDoubt'
  | 'breakPromise'
  | 'silenceIsYes';

/** The rules that can be switched off. */
export const TWO_PHASE_RULE_SWITCHES = ['persistFirst', 'waitInDoubt', 'needAllVotes'] as const;

export type TwoPhaseRecordType = 'begin' | 'prepared' | 'commit' | 'abort' | 'end';

/** A record in a server's log. The log is a linked list, so that successive states can share most of it. */
export interface TwoPhaseLogRecord {
  readonly number: number;
  readonly type: TwoPhaseRecordType;
  readonly transaction: TransactionId;
  /** The transaction's write, if this record includes it. */
  readonly write: WriteRequest | null;
  readonly previous: TwoPhaseLogRecord | null;
}

/** A transaction that the coordinator tracks until every participant knows its outcome. It's never mutated. */
export interface OpenTransaction {
  readonly transaction: TransactionId;
  readonly command: ClientCommandOf<TwoPhaseCommitTypes>;
  /** When it began, by the coordinator's clock. */
  readonly since: number;
  /** The participants that voted yes. */
  readonly yes: readonly ServerId[];
  readonly decision: CommitOrAbort | null;
  /** The participants that have acknowledged the decision. */
  readonly acks: readonly ServerId[];
}

/**
 * A transaction that a participant voted yes on. Until the decision arrives, it's in doubt and holds the key's lock.
 */
interface InDoubt {
  readonly transaction: TransactionId;
  readonly write: WriteRequest;
}

/** The outcome of a client's request, for a client that asks again. */
interface CompletedRequest extends Pick<ClientCommandOf<TwoPhaseCommitTypes>, 'client' | 'serial' | 'oldest'> {
  readonly transaction: TransactionId;
  readonly decision: CommitOrAbort;
}

export interface TwoPhaseDisk {
  readonly log: TwoPhaseLogRecord | null;
  /** The number of the last transaction. */
  readonly last: TransactionId;
  readonly asked: readonly OpenTransaction[];
  readonly answered: readonly CompletedRequest[];
  readonly promised: readonly InDoubt[];
  readonly values: Readonly<Record<string, string>>;
  /** The transactions that the participant knows have ended. Those before `oldest` aren't listed. */
  readonly over: readonly TransactionId[];
  readonly oldest: TransactionId;
}

/** A server's in-memory state, including the latest version of everything that it writes to disk. */
export interface TwoPhaseServer extends InMemory<TwoPhaseDisk> {
  clock: number;
  /** Whether the participant votes no on every transaction. */
  refuses: boolean;
  /** The decisions that are being written to disk. They take effect when the write finishes. */
  deciding: readonly DecideEvent[];
}

export interface TwoPhaseServerSummary {
  readonly status: HostStatus;
  readonly isAppointed: boolean;
  readonly records: TwoPhaseLogRecord | null;
  readonly asked: readonly OpenTransaction[];
  readonly promised: readonly InDoubt[];
  readonly values: Readonly<Record<string, string>>;
}

export const EMPTY_TWO_PHASE_DISK: TwoPhaseDisk = {
  log: null,
  last: 0,
  asked: [],
  answered: [],
  promised: [],
  values: {},
  over: [],
  oldest: 1,
};

export function twoPhaseDiskOf(server: TwoPhaseServer): TwoPhaseDisk {
  const { log, last, asked, answered, promised, values, over, oldest } = server;
  return { log, last, asked, answered, promised, values, over, oldest };
}

export const bootTwoPhaseServer = (_id: ServerId, durable: TwoPhaseDisk, clock: number): TwoPhaseServer => ({
  ...durable,
  clock,
  refuses: false,
  deciding: [],
});

export const appendTwoPhaseRecord = (
  log: TwoPhaseLogRecord | null,
  type: TwoPhaseRecordType,
  transaction: TransactionId,
  write: WriteRequest | null,
): TwoPhaseLogRecord => ({ number: (log?.number ?? 0) + 1, type, transaction, write, previous: log });

/** A transaction's outcome according to a log, or null if it has none yet. */
export function transactionOutcomeIn(log: TwoPhaseLogRecord | null, transaction: TransactionId): CommitOrAbort | null {
  for (let record = log; record !== null; record = record.previous) {
    if (record.transaction !== transaction) continue;
    if (record.type === 'commit' || record.type === 'abort') return record.type;
  }
  return null;
}
