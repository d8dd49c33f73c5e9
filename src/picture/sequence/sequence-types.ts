import type { Operation } from '../../engine/cluster-model';
import type {
  AnyServerSummary,
  AnyTransition,
  MessageLossReason,
  Microseconds,
  NetworkState,
  Site,
} from '../../engine/sim';
import type { AppliedState } from '../../engine/trace/missed-value';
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

/** What a scenario's author adds to its diagram. */
export interface SequenceStory {
  /** In order. A caption stands above everything that happens after its time. */
  readonly captions: readonly { readonly after: Microseconds; readonly text: string }[];
  /** The keys of the flights to leave out, because they were dropped only to stop a line where it should stop. */
  readonly untold: readonly number[];
  /** The columns to draw. All are drawn if it's absent. */
  readonly focus?: readonly number[];
}

/** A client's operation, which all of its requests and answers share. */
export interface SequenceCall {
  readonly operation: Operation;
  readonly askedAt: Microseconds;
  /** The newest state that any server had applied by then. */
  readonly newest: AppliedState;
  /** When a server first sent its result. */
  answeredAt?: Microseconds;
  /** When the client got its result or gave up. */
  returnedAt?: Microseconds;
}

/** One flight of a message. Its end is filled in when the run has been read that far. */
export interface SequenceArrow {
  readonly key: number;
  readonly from: number;
  readonly to: number;
  readonly type: string;
  /** Becomes `checkLabel` if the consistency check turns out to decide something. */
  label: string;
  /** The label without the entry that the message checks. */
  readonly content: string;
  /** The label with the entry that an AppendEntries request checks. */
  readonly checkLabel: string | undefined;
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
  /** Whether an action made its sender send it, such as a scenario's `S1 sends heartbeats`. */
  readonly isRequested: boolean;
  readonly positive: boolean | null;
  /** Whether it was bound to be lost when it was sent. Such an arrow has no `end` event. */
  readonly isDoomed: boolean;
  /** Whether a scenario delays it, with `held for`. */
  readonly isLate?: boolean;
  /** Whether it answers a read with a value that had been overwritten before the read began. */
  readonly isStale: boolean;
  /** The message that the network copied to make this one. */
  readonly original?: SequenceArrow;
  reply?: SequenceArrow;
  ended?: AnyTransition;
  loss?: MessageLossReason;
  /** Whether its arrival caused a note or a new request, or changed the receiver's role, term, vote, or log. */
  matters?: boolean;
  /** Whether a caption falls during its flight, although it isn't delayed. */
  meetsCaption?: boolean;
}

export interface SequenceNote {
  readonly text: string;
  /** What a screen reader says instead, if `text` isn't a sentence. */
  readonly spoken?: string;
  readonly kind:
    | 'plain'
    | 'fault'
    | 'timeout'
    | 'ballot'
    | 'defeat'
    | 'leader'
    | 'stepDown'
    | 'commit'
    | 'reason'
    | 'stuck'
    | 'minor'
    | 'opening'
    | 'caption';
  /** Whether it goes below the messages that its transition sends. */
  readonly followsSends?: boolean;
  /** How many entries or values a `commit` covers. */
  readonly count?: number;
  /** Whether a `commit` ends with a no-op. */
  readonly isNoop?: boolean;
}

interface Occurrence {
  readonly column: number;
  readonly transition: AnyTransition;
  readonly at: Microseconds;
  /** Whether the lifeline stays as it was, because a later note of the same transition says how it changes. */
  readonly keepsLifeline?: boolean;
}

export type ArrowEvent = Occurrence & { readonly type: 'send' | 'end'; readonly arrow: SequenceArrow };
export type NoteEvent = Occurrence & { readonly type: 'note' } & SequenceNote;
export type ColumnEvent = ArrowEvent | NoteEvent;

/** A caption, or a change to the whole cluster, drawn across all columns. */
export interface BandEvent extends SequenceNote {
  readonly type: 'band';
  readonly at: Microseconds;
  /** Missing if the band reports a safety violation. */
  readonly links?: Connectivity;
}

export type SequenceEvent = ColumnEvent | BandEvent;

export interface Connectivity {
  /** Each server's side of the partition, starting with S1. A side is named after its first server. */
  readonly sides: readonly number[];
  readonly cuts: readonly (readonly [from: number, to: number])[];
  readonly traffic: Pick<NetworkState, 'quality' | 'links' | 'holds' | 'sites' | 'roundTrips'>;
}

export type Lifeline = Pick<AnyServerSummary, 'status' | 'role' | 'currentTerm' | 'log' | 'snapshot'>;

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
  /** Each run of adjacent columns in one site. A site that has gained a server may have several. */
  readonly sites: readonly Site[];
  readonly start: SequenceState;
  readonly rows: readonly SequenceRow[];
  readonly since: Microseconds;
  readonly until: Microseconds;
  /** Whether this is a recording that doesn't say what became of some messages. */
  readonly hasGaps: boolean;
  /** Whether the servers have logs that the diagram may describe. */
  readonly knowsLogs: boolean;
  /** How many servers the author's focus leaves out. */
  readonly hiddenServers: number;
  /** Whether a rule is off or safety is violated. */
  readonly isFaulty: boolean;
  /** Set for a scenario whose author gave no times, so that the simulator's own would only distract. */
  readonly hidesTimes?: boolean;
  /** The Raft group's letter, if the run has several groups. */
  readonly group?: string;
}
