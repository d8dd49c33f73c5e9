/** How a picture shows a message of any protocol. */
import type { Entry, LogIndex, MessageSymbol, ServerId, Term } from '../cluster-model';

export interface MessageAppearance {
  readonly mark: MessageSymbol;
  /**
   * Whether a response is positive. Null for a request. Non-Raft protocols derive it from `mark`, whether or not the
   * message is really a response.
   */
  readonly positive: boolean | null;
  /**
   * The terms of the entries that it carries. In non-Raft protocols, it's `[0]` if `mark` is `append`, and otherwise
   * empty.
   */
  readonly terms: readonly number[];
  /** The server that a vote is for, in a protocol such as Zab, where servers announce their votes to each other. */
  readonly candidate?: ServerId;
}

/** What a request says about its sender's log. `index` and `term` name the entry that the receiver will compare. */
export type RequestSummary = { readonly index: LogIndex; readonly term: Term } & (
  | { readonly type: 'vote' }
  | { readonly type: 'append'; readonly entries: readonly Entry[]; readonly commitIndex: LogIndex }
);

/** The label of a message in the picture, and the entries or the snapshot that it carries. */
export interface MessageLabel {
  /** The key of the label in the protocol's texts. `numbers` are its arguments. */
  readonly says: string;
  readonly numbers: readonly (number | string)[];
  /** The entries that it carries, as a log shows them. */
  readonly cells?: readonly { readonly text: string; readonly note: string; readonly look: 'sure' | 'open' | 'void' }[];
  /** The values of a snapshot, and its last entry. */
  readonly snapshot?: { readonly last: Entry; readonly values: ReadonlyMap<string, string> };
}

export const messageLabel = (says: string, ...numbers: MessageLabel['numbers']): MessageLabel => ({ says, numbers });
