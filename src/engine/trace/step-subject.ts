import type { LogIndex, ServerId } from '../cluster-model';
import type { Microseconds } from '../sim';

/** The parts of the picture that can be left out. Without `indexes`, a leader's empty entries are left out, too. */
export const STAGE_PARTS = [
  'logs',
  'terms',
  'roles',
  'captions',
  'messages',
  'tallies',
  'timers',
  'commit',
  'client',
  'values',
  'verdicts',
  'indexes',
  'keys',
  'clock',
  'unknown',
  'unaware',
] as const;

export type StagePart = (typeof STAGE_PARTS)[number];

/** Who is drawn. The others are left out of the picture. */
export interface StepFocus {
  readonly servers: readonly ServerId[];
  readonly client?: boolean;
}

/** The same indexes in the logs of several servers. */
export interface LogCellRange {
  readonly servers: readonly ServerId[];
  readonly from: LogIndex;
  readonly to: LogIndex;
}

/** The parts of a frame that a step is about. If it names servers or cells, the picture dims the others. */
export interface StepSubject {
  readonly servers?: readonly ServerId[];
  /** Exactly these cells are highlighted in pictures that show the logs. */
  readonly cells?: readonly LogCellRange[];
  /** No cell is dimmed. */
  readonly allLogs?: boolean;
  /** Draws the disks of `servers`. */
  readonly disk?: boolean;
  /** Draws the client, with its latest request or reply. */
  readonly client?: boolean;
  /** Timers and heartbeats are dimmed unless a step is about them. */
  readonly timers?: boolean;
  readonly heartbeats?: boolean;
  /**
   * When the event happened that the step is about. The step's final picture shows only the messages that were sent or
   * ended since then; all messages if `messages` is true, and none if it is false.
   */
  readonly since?: Microseconds;
  readonly messages?: boolean;
  /** The keys of flights to hide. Neither they nor the decisions to send them are drawn. */
  readonly untold?: readonly number[];
  /** Labels each server's bar with its commitIndex. */
  readonly commitIndex?: boolean;
  /** Shows from where the leader sends entries to each follower. */
  readonly nextIndex?: boolean;
  /** The key whose value stands out, in place of those that have just changed. */
  readonly key?: string;
  /** Shows the number that its client gave each command. */
  readonly serials?: boolean;
  /** Drawn in place of the latest verdict. */
  readonly claim?: StepClaim;
}

/** The servers that hold the entry which `server` has at `index`. */
interface Holders {
  readonly server: ServerId;
  readonly index: LogIndex;
}

/** What a sentence says about the state of the cluster. The picture works it out from the cluster, and draws it. */
export type StepClaim =
  /** How many hold an entry, and whether they are a majority. */
  | ({ readonly type: 'copies' } & Holders)
  /** Two groups, of holders or of a candidate's voters, and the servers that are in both. */
  | { readonly type: 'overlap'; readonly of: readonly (Holders | { readonly candidate: ServerId })[] }
  /** The members that each of these servers goes by, and how many of them run, voted for it, or store an entry. */
  | { readonly type: 'members'; readonly of: readonly ServerId[]; readonly count?: 'running' | 'votes' | LogIndex }
  /** Whether a server's log is more up to date than those of others. */
  | { readonly type: 'lastEntries'; readonly server: ServerId; readonly others: readonly ServerId[] };
