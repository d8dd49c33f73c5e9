/**
 * A report on one call of a reader's function, which the page shows with the result of checking it. All values are
 * formatted as text.
 */
export interface UserFunctionCallReport {
  /** The server that made the call. */
  readonly server: number;
  readonly given: readonly UserFunctionArgumentField[];
  /** What the function returned, or null if it threw. */
  readonly returned: string | null;
  readonly returnedByRaft: string;
  readonly printed: readonly string[];
  /** The nonexistent fields that the function read, first in this call and then in other calls. */
  readonly unknownFields: readonly UnknownFieldAccess[];
  /** Whether this call read one of the `unknownFields`. */
  readonly readsUnknownField: boolean;
  /** Whether the result differs from Raft's and depends on `me.matchIndex[0]`, which belongs to no server. */
  readonly countsSlotZero: boolean;
}

export interface UserFunctionArgumentField {
  /** The field's name as it's written in the code, such as `me.currentTerm`. */
  readonly name: string;
  readonly value: string;
  readonly isRead: boolean;
}

/** A field that the function read but that doesn't exist. */
export interface UnknownFieldAccess {
  /** The object that the field was read from, such as `request`. Null if it was read from a number. */
  readonly owner: string | null;
  readonly name: string;
  readonly line: number | null;
  /** The field that was probably meant, such as `request.from`, or null if there's no likely match. */
  readonly nearest: string | null;
}
