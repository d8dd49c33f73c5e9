/** Something that a server did, according to a log line. */
import type {
  LogFactKind,
  LogFileSection,
  LoggedLastEntry,
  LoggingProgram,
  VoteRefusalReason,
} from '../parse/log-facts';

export interface TermRange {
  readonly min: number;
  readonly max: number;
}

export interface LoggedEvent {
  /** The event's position in the order of all events. */
  place: number;
  readonly kind: LogFactKind;
  readonly program: LoggingProgram;
  readonly group: string | null;
  readonly server: string;
  readonly other: string | null;
  readonly term: number | null;
  /** The range of possible terms, if the term had to be inferred. */
  readonly termRange?: TermRange;
  readonly last: LoggedLastEntry | null;
  /** Null if the time is unknown. */
  readonly at: number | null;
  readonly until: number | null;
  readonly isCoarse: boolean;
  readonly formerTerm: number | null;
  readonly reason: VoteRefusalReason | null;
  readonly times: number;
  readonly lastLine: number;
  readonly file: number;
  readonly line: number;
  /** Identifies the log stream that the line is in (see `logStreamKey`). */
  readonly log: string;
  readonly writer: string;
  /** Identifies the writer's clock. Writers whose clocks are shown to agree have the same value. */
  clock: string;
  /** Whether the event comes from the log of the server that it is about. */
  readonly isOwn: boolean;
  /** Whether a leader was lost because the connection to it broke. */
  readonly isDisconnect?: boolean;
  /** The section of the log file that contains the line, or null if the event is from a recording. */
  readonly section: LogFileSection | null;
}

/** The `writer` of a line that could have been logged by any of several servers. */
export const UNKNOWN_LOG_WRITER = '';

/** Clock skew smaller than this is ignored, in milliseconds. */
export const CLOCK_SKEW_TOLERANCE_MS = 1500;

/** Lines this close together count as one step. It's shorter than an election timeout. */
const MAX_STEP_MS = 500;

/**
 * Whether two lines are too close together for another election to have happened between them. True if either has no
 * timestamp.
 */
export const isSameStep = (a: LoggedEvent, b: LoggedEvent): boolean =>
  a.at === null || b.at === null || Math.abs(a.at - b.at) <= (a.isCoarse === b.isCoarse ? MAX_STEP_MS : 1000);

/** Whether the times of two lines can be compared without trusting that clocks agree. */
export const isSameClock = (a: Pick<LoggedEvent, 'clock'>, b: Pick<LoggedEvent, 'clock'>): boolean =>
  a.clock === b.clock && a.clock !== UNKNOWN_LOG_WRITER;

/** Whether a leader says that it's giving up its leadership, without having heard of a newer term. */
export const isStepDown = ({ kind }: Pick<LoggedEvent, 'kind'>): boolean =>
  kind === 'lostQuorum' || kind === 'resigned';

export const possibleTermsOf = ({ term, termRange }: LoggedEvent): TermRange =>
  termRange ?? { min: term ?? 0, max: term ?? Number.POSITIVE_INFINITY };
