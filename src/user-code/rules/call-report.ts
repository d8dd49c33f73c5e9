/** One call of a reader's function, as a verdict shows it. All values are text. */
export interface UserFunctionCallReport {
  /** The server that called. */
  readonly server: number;
  readonly given: readonly UserFunctionArgumentField[];
  /** Null if the function threw. */
  readonly returned: string | null;
  readonly returnedByRaft: string;
  readonly printed: readonly string[];
  /** Nonexistent fields that the function read: first in this call, then in other calls. */
  readonly unknownFields: readonly UnknownFieldAccess[];
  /** This call read one of them. */
  readonly readsUnknownField: boolean;
  /** The result depends on `me.matchIndex[0]`, which belongs to no server. */
  readonly countsSlotZero: boolean;
}

export interface UserFunctionArgumentField {
  /** As in the code: `me.currentTerm`. */
  readonly name: string;
  readonly value: string;
  readonly isRead: boolean;
}

/** A field that the function read, and that does not exist. */
export interface UnknownFieldAccess {
  /** The object that the field was read from, such as `request`. Null if it was read from a number. */
  readonly owner: string | null;
  readonly name: string;
  readonly line: number | null;
  /** The field that was probably meant, with its owner. */
  readonly nearest: string | null;
}
