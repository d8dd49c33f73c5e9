/** The messages of Figure 2, §7 and the dissertation. Fields have the paper's names. */
import type { ServerId } from './configuration';
import type { Entry, LogIndex, Term } from './log';
import type { Snapshot } from './snapshot-types';

interface Envelope {
  /** Unique within a run; assigned by the transport. */
  id: number;
  readonly from: ServerId;
  readonly to: ServerId;
  /** The sender's currentTerm. Every message carries it (§5.1). */
  readonly term: Term;
}

interface Response {
  /** The id of the request. */
  readonly re: number;
}

interface Timestamped {
  /** When the leader sent the request, by its own clock (see RaftServer.stamp). The response returns it. */
  readonly stamp: number;
}

interface CandidateLog {
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
}

export interface RequestVote extends Envelope, CandidateLog {
  readonly type: 'RequestVote';
  /** The leader asked for this election (D§3.10), so voters do not ignore the request. */
  readonly transfer: boolean;
}

export interface RequestVoteResponse extends Envelope, Response {
  readonly type: 'RequestVoteResponse';
  readonly voteGranted: boolean;
}

/** "Would you vote for me in the next term?" (D§9.6). Changes no state on the receiver. */
export interface PreVote extends Envelope, CandidateLog {
  readonly type: 'PreVote';
  /** The term in which the sender would start an election. */
  readonly nextTerm: Term;
}

export interface PreVoteResponse extends Envelope, Response {
  readonly type: 'PreVoteResponse';
  readonly voteGranted: boolean;
  /** Copied from the request. */
  readonly nextTerm: Term;
}

export interface AppendEntries extends Envelope, Timestamped {
  readonly type: 'AppendEntries';
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  /** The entries after prevLogIndex, without gaps; empty in a heartbeat. */
  readonly entries: readonly Entry[];
  readonly leaderCommit: LogIndex;
}

export interface AppendEntriesResponse extends Envelope, Response, Timestamped {
  readonly type: 'AppendEntriesResponse';
  readonly success: boolean;
  /** The last index confirmed by the request: prevLogIndex plus its number of entries. 0 if rejected. */
  readonly matchIndex: LogIndex;
  /** Copied from the request, to recognize delayed rejections. */
  readonly prevLogIndex: LogIndex;
  /** Where the leader should look next (end of §5.3). Null: it decrements nextIndex. */
  readonly conflict: ConflictHint | null;
}

/** Lets the leader skip a whole conflicting term at once (end of §5.3). */
export interface ConflictHint {
  /** Term of the entry at prevLogIndex; 0 if the follower's log is too short. */
  readonly term: Term;
  /** First index that the follower stores for that term, or its last index plus 1. */
  readonly index: LogIndex;
}

/** A snapshot for a server whose next entries the leader has discarded (§7, Figure 13). Sent as a single message. */
export interface InstallSnapshot extends Envelope, Timestamped {
  readonly type: 'InstallSnapshot';
  readonly lastIncludedIndex: LogIndex;
  readonly lastIncludedTerm: Term;
  readonly snapshot: Snapshot;
}

export interface InstallSnapshotResponse extends Envelope, Response, Timestamped {
  readonly type: 'InstallSnapshotResponse';
  /** The receiver's log matches the leader's up to this index. */
  readonly matchIndex: LogIndex;
}

/** "Start an election now": the last step of a leadership transfer (D§3.10). */
export interface TimeoutNow extends Envelope {
  readonly type: 'TimeoutNow';
}

/** A follower that answers a read itself asks how far it must have applied the log (D§6.4). */
export interface ReadIndex extends Envelope {
  readonly type: 'ReadIndex';
  /** The client and the serial name the read. */
  readonly client: number;
  readonly serial: number;
}

export interface ReadIndexResponse extends Envelope, Response {
  readonly type: 'ReadIndexResponse';
  readonly client: number;
  readonly serial: number;
  /** The leader's commitIndex when the request arrived. A majority has confirmed that it was still the leader then. */
  readonly readIndex: LogIndex;
}

export type Message =
  | RequestVote
  | RequestVoteResponse
  | AppendEntries
  | AppendEntriesResponse
  | InstallSnapshot
  | InstallSnapshotResponse
  | PreVote
  | PreVoteResponse
  | TimeoutNow
  | ReadIndex
  | ReadIndexResponse;

export type MessageType = Message['type'];

/** Groups a request with its response, so that pictures can style them alike. */
export type MessageFamily = 'vote' | 'prevote' | 'handover' | 'append' | 'snapshot' | 'read';

/** The symbols that messages are drawn with. */
export type MessageSymbol =
  | 'vote'
  | 'granted'
  | 'denied'
  | 'append'
  | 'heartbeat'
  | 'success'
  | 'rejected'
  | 'snapshot'
  | 'installed'
  | 'prevote'
  | 'pregranted'
  | 'predenied'
  | 'handover'
  | 'readindex'
  | 'readable';

/** What the rest of the engine and the pictures have to know of a type of message. */
interface MessageInfo<M extends Message> {
  readonly family: MessageFamily;
  /** The symbol for a request, or the symbols for a successful and a failed response. */
  readonly mark: MessageSymbol | readonly [yes: MessageSymbol, no: MessageSymbol];
  /** For responses, whether the request succeeded. */
  readonly verdict?: (message: M) => boolean;
  /** What the paper calls the sender, where it has a name for it. */
  readonly sender?: 'candidateId' | 'leaderId';
  /** Its fields other than those of `Envelope`, as the inspector and exported traces show them. */
  readonly fields: readonly (keyof M & string)[];
}

/** All types of messages. A new one needs its row here, its handler in `step.ts` and its names in `i18n`. */
export const MESSAGE_TYPE_TABLE: { readonly [T in MessageType]: MessageInfo<Extract<Message, { readonly type: T }>> } =
  {
    RequestVote: { family: 'vote', mark: 'vote', sender: 'candidateId', fields: ['lastLogIndex', 'lastLogTerm'] },
    RequestVoteResponse: {
      family: 'vote',
      mark: ['granted', 'denied'],
      verdict: ({ voteGranted }) => voteGranted,
      fields: ['voteGranted'],
    },
    AppendEntries: {
      family: 'append',
      mark: 'append',
      sender: 'leaderId',
      fields: ['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'],
    },
    AppendEntriesResponse: {
      family: 'append',
      mark: ['success', 'rejected'],
      verdict: ({ success }) => success,
      fields: ['success', 'matchIndex', 'prevLogIndex', 'conflict'],
    },
    InstallSnapshot: {
      family: 'snapshot',
      mark: 'snapshot',
      sender: 'leaderId',
      fields: ['lastIncludedIndex', 'lastIncludedTerm'],
    },
    InstallSnapshotResponse: {
      family: 'snapshot',
      mark: ['installed', 'installed'],
      verdict: () => true,
      fields: ['matchIndex'],
    },
    PreVote: { family: 'prevote', mark: 'prevote', fields: ['nextTerm', 'lastLogIndex', 'lastLogTerm'] },
    PreVoteResponse: {
      family: 'prevote',
      mark: ['pregranted', 'predenied'],
      verdict: ({ voteGranted }) => voteGranted,
      fields: ['nextTerm', 'voteGranted'],
    },
    TimeoutNow: { family: 'handover', mark: 'handover', sender: 'leaderId', fields: [] },
    ReadIndex: { family: 'read', mark: 'readindex', fields: ['client', 'serial'] },
    ReadIndexResponse: {
      family: 'read',
      mark: ['readable', 'readable'],
      verdict: () => true,
      fields: ['client', 'serial', 'readIndex'],
    },
  };

/** All types of messages, requests before their responses. */
export const MESSAGE_TYPES = Object.keys(MESSAGE_TYPE_TABLE) as readonly MessageType[];

export const messageInfoOf = <M extends Message>(message: M): MessageInfo<M> =>
  MESSAGE_TYPE_TABLE[message.type] as unknown as MessageInfo<M>;

export function isHeartbeat(message: Message): boolean {
  return message.type === 'AppendEntries' && message.entries.length === 0;
}

/** What a response says: granted, success or installed; null for a request. */
export const responseSuccessOrNull = (message: Message): boolean | null =>
  messageInfoOf(message).verdict?.(message) ?? null;
