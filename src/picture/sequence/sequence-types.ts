import type { Operation } from '../../engine/cluster-model';
import type { AnyServerSummary, AnyTransition, MessageLossReason, Microseconds } from '../../engine/sim';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import type { SequenceTexts } from '../../i18n';

/** The column that all clients share. A server's column is its ID. */
export const CLIENTS = 0;

/** What it takes to put a run into words. */
export interface SequenceWording {
  readonly kit: ProtocolKit;
  readonly texts: SequenceTexts;
  readonly nameOf: (column: number) => string;
}

/** A client's operation, which all of its requests and answers share. */
export interface SequenceCall {
  readonly operation: Operation;
  readonly askedAt: Microseconds;
  /** When a server first sent its result. */
  answeredAt?: Microseconds;
}

/** One flight of a message. Its end is filled in when the run has been read that far. */
export interface SequenceArrow {
  readonly key: number;
  readonly from: number;
  readonly to: number;
  readonly type: string;
  readonly label: string;
  readonly term: number;
  readonly sent: AnyTransition;
  /** The transition that decided to send it, which is before `sent` if it had to wait for the disk. */
  readonly decided: AnyTransition;
  /** Shared by the copies of a broadcast and by their replies. */
  readonly exchange: number;
  readonly request: SequenceArrow | undefined;
  readonly call: SequenceCall | undefined;
  /** The index of the last entry that it carries. */
  readonly lastIndex: number | undefined;
  readonly isHeartbeat: boolean;
  readonly positive: boolean | null;
  /** Whether it was bound to be lost when it was sent. Such an arrow has no `end` event. */
  readonly isDoomed: boolean;
  reply?: SequenceArrow;
  ended?: AnyTransition;
  loss?: MessageLossReason;
  /** Whether its arrival caused a note or a new request, or changed the receiver's role, term, vote, or log. */
  matters?: boolean;
}

export interface SequenceNote {
  readonly text: string;
  readonly kind: 'plain' | 'fault' | 'timeout' | 'ballot' | 'defeat' | 'leader' | 'commit' | 'stuck' | 'minor';
  /** How many entries or values a `commit` covers. */
  readonly count?: number;
  /** Whether a `commit` ends with a no-op. */
  readonly isNoop?: boolean;
}

interface Occurrence {
  readonly column: number;
  readonly transition: AnyTransition;
  readonly at: Microseconds;
}

export type ArrowEvent = Occurrence & { readonly type: 'send' | 'end'; readonly arrow: SequenceArrow };
export type NoteEvent = Occurrence & { readonly type: 'note' } & SequenceNote;
export type ColumnEvent = ArrowEvent | NoteEvent;

/** A change to the whole cluster, drawn across all columns. */
export type BandEvent = Omit<Occurrence, 'column'> & {
  readonly type: 'band';
  /** Missing if the band reports a safety violation. */
  readonly links?: Connectivity;
} & SequenceNote;

export type SequenceEvent = ColumnEvent | BandEvent;

export interface Connectivity {
  /** Each server's side of the partition, starting with S1. A side is named after its first server. */
  readonly sides: readonly number[];
  readonly cuts: readonly (readonly [from: number, to: number])[];
}

export type Lifeline = Pick<AnyServerSummary, 'status' | 'role' | 'currentTerm'>;

export interface SequenceState {
  /** Indexed by column. */
  readonly lifelines: readonly (Lifeline | undefined)[];
  readonly links: Connectivity;
}

/** Events that one row stands for until the reader expands it. */
export interface SequenceFold {
  readonly key: string;
  readonly kind: 'routine' | 'repeats';
  readonly events: ColumnEvent[];
  readonly from: Microseconds;
  readonly to: Microseconds;
}

/** A row has either events or a band. */
export interface SequenceRow {
  readonly key: string;
  readonly events: readonly ColumnEvent[];
  readonly from: Microseconds;
  readonly to: Microseconds;
  /** The messages that leave in this row and do arrive, but whose arrival isn't drawn. */
  readonly stubs?: readonly SequenceArrow[];
  /** The events that belong in this row but haven't happened yet. */
  readonly upcoming?: readonly ColumnEvent[];
  readonly band?: SequenceNote;
  readonly links?: Connectivity;
  readonly fold?: SequenceFold;
  readonly isOpen?: boolean;
}

export interface Sequence extends SequenceWording {
  readonly columns: readonly number[];
  readonly start: SequenceState;
  readonly rows: readonly SequenceRow[];
  readonly since: Microseconds;
  readonly until: Microseconds;
  /** Whether this is a recording that doesn't say what became of some messages. */
  readonly hasGaps: boolean;
  /** The Raft group's letter, if the run has several groups. */
  readonly group?: string;
}
