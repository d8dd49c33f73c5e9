import type { LogIndex, ServerId } from '../cluster-model';

/** The same indexes in the logs of several servers. */
export interface LogCellRange {
  readonly servers: readonly ServerId[];
  readonly from: LogIndex;
  readonly to: LogIndex;
}

/** The parts of a frame that a step is about. If it names servers or cells, the picture dims the others. */
export interface StepSubject {
  readonly servers?: readonly ServerId[];
  /** Exactly these are highlighted where the logs are the stage. */
  readonly cells?: readonly LogCellRange[];
  /** No cell is dimmed. */
  readonly allLogs?: boolean;
  /** Draws the disks of `servers`. */
  readonly disk?: boolean;
  /** Draws the client, with its latest request or reply. */
  readonly client?: boolean;
}
