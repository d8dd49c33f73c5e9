import type { Entry, LogIndex, ServerId } from '../cluster-model';
import type { Microseconds } from '../sim';

/** The parts of the picture that can be hidden. Hiding `indexes` also hides leaders' no-op entries. */
export const STAGE_PARTS = [
  'logs',
  'terms',
  'roles',
  'captions',
  'messages',
  'arrows',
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

/** `timeout` is the election timeout that a server drew, and `configuration` lists the voters in its own. */
export type ServerVariable = 'commitIndex' | 'lastApplied' | 'nextIndex' | 'matchIndex' | 'timeout' | 'configuration';

/** The servers to draw, and whether to draw the client. Everything else is left out of the picture. */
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

export interface Party {
  readonly type: 'server' | 'client';
  readonly id: number;
}

/** What an author can point at. An arrow is the last message from one party to the other, or with `isLate`, the held one. */
export type PointTarget =
  | Party
  | { readonly type: 'entry'; readonly server: ServerId; readonly index: LogIndex }
  | { readonly type: 'arrow'; readonly from: Party; readonly to: Party; readonly isLate?: true };

export interface StepPoint {
  readonly target: PointTarget;
  /** The author's label, which may be empty. */
  readonly words: string;
}

/** Equal for equal targets. */
export const keyOfTarget = (target: PointTarget): string =>
  target.type === 'arrow'
    ? `${target.isLate ? 'held ' : ''}${keyOfTarget(target.from)} to ${keyOfTarget(target.to)}`
    : target.type === 'entry'
      ? `entry ${target.server} ${target.index}`
      : `${target.type} ${target.id}`;

/** Who sends a message and who gets it. */
export const partiesOf = ({ type, from, to }: { readonly type: string; readonly from: number; readonly to: number }) =>
  ({
    type: 'arrow',
    from: { type: type === 'ClientRequest' ? 'client' : 'server', id: from },
    to: { type: type === 'ClientResponse' ? 'client' : 'server', id: to },
  }) as const;

export const goesBetween = (packet: Parameters<typeof partiesOf>[0], target: PointTarget): boolean =>
  keyOfTarget(partiesOf(packet)) === keyOfTarget(target);

/** The parts of a frame that a step is about, so that the picture can highlight them. */
export interface StepSubject {
  readonly servers?: readonly ServerId[];
  /** Exactly these cells are highlighted in pictures that show the logs. */
  readonly cells?: readonly LogCellRange[];
  /** What stands out once the step is at rest, while everything else recedes. */
  readonly points?: readonly StepPoint[];
  /** The server that the step elects. Its votes stay in the picture until a majority has acknowledged its entries. */
  readonly elected?: ServerId;
  /** Draws the disks of `servers`, or of every server if `servers` is absent. */
  readonly disk?: boolean;
  /** Whether the step is about a client's request or reply. */
  readonly client?: boolean;
  /**
   * Whether the step is about timers, and whether it's about heartbeats. Without `heartbeats`, heartbeats are dimmed or
   * hidden.
   */
  readonly timers?: boolean;
  readonly heartbeats?: boolean;
  /**
   * The time of the event that the step is about. The step's final picture hides most messages from before then.
   * Setting `messages` to true keeps them, and false hides most later messages too. Heartbeats also need `heartbeats`.
   */
  readonly since?: Microseconds;
  readonly messages?: boolean;
  /** Hides what clients were told before this time. */
  readonly answersSince?: Microseconds;
  /** The keys of flights to hide. Neither they nor the decisions to send them are drawn. */
  readonly untold?: readonly number[];
  /** Labels each server's bar with its commitIndex. */
  readonly commitIndex?: boolean;
  /** The variables to show in place of the servers' values. */
  readonly variables?: readonly ServerVariable[];
  /** Draws slow links, and labels each learner with its round of catching up. */
  readonly catchUp?: boolean;
  /** Shows the leader's nextIndex for each follower. */
  readonly nextIndex?: boolean;
  /** Gives matchIndex its own label beside nextIndex, even when it's 0. */
  readonly matchIndex?: boolean;
  /** Whether the step is about the value that the servers store. In rows, each server then gets a state machine. */
  readonly value?: boolean;
  /** An entry that was committed before this run and isn't in it. It's drawn as lost, beside this server's log. */
  readonly lost?: { readonly server: ServerId; readonly entry: Entry };
  /** Shows each command's client serial number. */
  readonly serials?: boolean;
  /**
   * A claim to draw instead of the latest verdict, which is the line of text that says what a server decided and why.
   */
  readonly claim?: StepClaim;
}

/** Stands for all the servers that hold the entry that `server` has at `index`. */
interface Holders {
  readonly server: ServerId;
  readonly index: LogIndex;
}

/** What a sentence says about the state of the cluster. The picture works it out from the cluster, and draws it. */
export type StepClaim =
  /** How many servers hold an entry, and whether they're a majority. */
  | ({ readonly type: 'copies' } & Holders)
  /** Two groups, each an entry's holders or a candidate's voters, and the servers that are in both. */
  | { readonly type: 'overlap'; readonly of: readonly (Holders | { readonly candidate: ServerId })[] }
  /**
   * Each of these servers' configurations, and how many of its members are running, voted for that server, or have
   * acknowledged an entry.
   */
  | { readonly type: 'members'; readonly of: readonly ServerId[]; readonly count?: 'running' | 'votes' | LogIndex }
  /** Whether a server's log is more up to date than those of others. */
  | { readonly type: 'lastEntries'; readonly server: ServerId; readonly others: readonly ServerId[] };
