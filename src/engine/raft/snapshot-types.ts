import type { Configuration } from './configuration';
import type { Log, LogIndex } from './log';

/** Replaces the start of the log (§7). */
export interface Snapshot {
  /** The last entry that the snapshot replaces. */
  readonly last: Log;
  /** The latest configuration at or before `last`. */
  readonly configuration: LoggedConfiguration;
  /** The state machine after applying `last`. Raft does not look inside; the caller fills it in. */
  image: object | null;
}

/** A configuration and the index of its entry; 0 for the initial configuration. */
export interface LoggedConfiguration {
  readonly configuration: Configuration;
  readonly index: LogIndex;
}
