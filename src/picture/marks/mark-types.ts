/**
 * A picture is a list of marks. A mark keeps its key for as long as it means the same thing, so any two pictures can be
 * blended into each other.
 */
import type { ServerId } from '../../engine/cluster-model';
import type { HostStatus } from '../../engine/sim';
import type { PointTarget } from '../../engine/trace/step-subject';
import type { Point, Size } from '../primitives/geometry';

/** The drawing layers, from back to front. */
export const LAYER = { ground: 0, ways: 1, bodies: 2, notes: 3, signs: 4, messages: 5 } as const;

/**
 * `x` and `y` are usually the mark's center. Text is aligned to `x` by its anchor, a commit bar starts at `x`, and a
 * path is drawn relative to that point.
 */
interface MarkBase extends Point {
  readonly key: string;
  readonly layer: number;
  readonly opacity: number;
  /** Determines the mark's hue. With no term, or term 0, the mark is gray. */
  readonly term?: number;
  /** Whether the mark is non-interactive, as in a legend, a badge, or a Raft group other than the selected one. */
  readonly isAside?: boolean;
  /**
   * What screen readers get in place of the mark's visible text, if it has any. An empty string hides that text from
   * them.
   */
  readonly says?: string;
  /** The key of the server, client, or entry that this mark labels. An author's own label takes its place. */
  readonly labelOf?: string;
  /** The key of the in-flight message that this mark is part of. */
  readonly flight?: number;
  /** Whom an arrow or a late message joins, in each direction that it points. */
  readonly ways?: readonly PointTarget[];
  /** The message that the reader selects by clicking this mark. */
  readonly message?: { readonly key: number; readonly description: string };
}

export interface ServerMark extends MarkBase {
  readonly type: 'server';
  readonly id: ServerId;
  readonly r: number;
  readonly name: string;
  /** What the disc shows in place of `name`: a shorter form, or nothing if the name is beside the disc. */
  readonly nameInDisc?: string;
  /** Whether the server crashed as the leader in this step, which leaves it a gray crown. */
  readonly wasLeader?: boolean;
  readonly description: string;
  /** Describes the server's log, which `says` leaves out. */
  readonly saysOfLog?: string;
  /**
   * `outsider` is a learner or a spare in Raft. In other protocols, it's a server that's blocked waiting for others.
   */
  readonly look: 'leader' | 'candidate' | 'precandidate' | 'follower' | 'outsider';
  readonly status: HostStatus;
  /** The server's term, as a phrase and as a bare number. Both are empty if terms are hidden. */
  readonly termText: string;
  readonly termNumber: string;
  /** The server's only stored value, drawn in the disc when no table shows it. */
  readonly value?: string;
}

/** An arc along the edge of a disc that shows a timer or, farther inside, a lease. */
export interface RimMark extends MarkBase {
  readonly type: 'rim';
  readonly r: number;
  readonly thickness: number;
  readonly fraction: number;
  readonly look: 'timer' | 'on-leader';
}

export interface DiskMark extends MarkBase {
  readonly type: 'disk';
  readonly r: number;
  readonly fraction: number;
}

/**
 * An entry in a log, in a message, or just overwritten. This mark is also used for a bar of older entries and a
 * snapshot.
 */
export interface EntryMark extends MarkBase, Size {
  readonly type: 'entry';
  readonly look: 'stored' | 'traveling' | 'deleted' | 'lost' | 'snapshot';
  /** The entry's text, already shortened to fit. */
  readonly label: string;
  readonly font: number;
  /** The entry's term or serial number, for screen readers. */
  readonly head?: string;
  /** The entry's term, or another protocol's number for it, shown on a tab if it isn't shown above the cell. */
  readonly tab?: string;
  /** The term that's written in the cell itself, and its place relative to the command. */
  readonly ownTerm?: { readonly text: string; readonly font: number; readonly place: 'above' | 'beside' | 'alone' };
  /** How committed the entry looks, from 0 (pale and dashed) to 1 (solid). */
  readonly solid: number;
  /** Whether the entry is drawn neither solid nor dashed, because the picture doesn't show what's committed. */
  readonly isNeutral?: boolean;
  /** How many entries a bar stands for. */
  readonly count?: number;
  readonly degrees?: number;
  /** Identifies the entry's server and log index. */
  readonly cell?: string;
}

/** The bar under the entries that a server knows to be committed. `x` is its left end. */
export interface CommitBarMark extends MarkBase, Size {
  readonly type: 'commitBar';
  readonly server: ServerId;
  /** The range of log indexes that the bar covers. In Raft, `to` is the commitIndex. */
  readonly from: number;
  readonly to: number;
}

/** A rounded label, such as a message or a term chip. Without text, it's drawn as a small symbol. */
export interface PillMark extends MarkBase, Size {
  readonly type: 'pill';
  /**
   * `echo` is a successful response that's drawn small, such as one to a heartbeat. `plain` is a message between a
   * client and a server. `handled` is the message that the Algorithm pane is about, and `word` says what an arrow is.
   * `label` holds an author's words on an arrow, and `badge` the number of a label that's below the picture.
   */
  readonly look:
    | 'heartbeat'
    | 'echo'
    | 'ask'
    | 'yes'
    | 'no'
    | 'snapshot'
    | 'plain'
    | 'handled'
    | 'word'
    | 'label'
    | 'badge';
  readonly lines: readonly string[];
  readonly font: number;
  /** Set on vote requests and responses. A pre-vote isn't binding, so it's dashed. */
  readonly ballot?: 'vote' | 'preVote';
}

/** One voter's slot in a tally, positioned relative to the tally's center. */
export interface StripSeat extends Point {
  readonly id: ServerId;
  /**
   * `twice` means that the server also voted for another winner of the same term. A `supposed` seat belongs to a
   * majority that a step only imagines. An `unheard` server stores the entry, but the leader doesn't know that.
   */
  readonly vote: 'open' | 'yes' | 'no' | 'twice' | 'supposed' | 'unheard';
  /**
   * The voter's name, or only its last character if the whole name doesn't fit. Empty if there's no room or no need for
   * it.
   */
  readonly name: string;
}

/** A tally with one seat per voter, which shows progress toward a majority. */
export interface StripMark extends MarkBase, Size {
  readonly type: 'strip';
  readonly r: number;
  readonly seats: readonly StripSeat[];
  readonly isElection: boolean;
  /** The offset of the majority line from the center. Absent if each seat is on its server's row. */
  readonly line?: number;
}

export interface ClientMark extends MarkBase {
  readonly type: 'client';
  readonly r: number;
  readonly isDown: boolean;
}

export interface TextMark extends MarkBase {
  readonly type: 'text';
  readonly text: string;
  readonly font: number;
  readonly anchor: 'start' | 'middle' | 'end';
  /** The `term` style colors the text by the mark's term. */
  readonly look: 'quiet' | 'plain' | 'strong' | 'term' | 'fault';
}

/**
 * `ground` is a background, such as that of a row, an empty slot, or a role. `veil` hides a log, and `envelope` holds a
 * message's entries. `named` outlines a server or entry to draw attention to it, and `broken` outlines one where
 * something went wrong. `shared` highlights a row that's in two majorities.
 */
export interface BoxMark extends MarkBase, Size {
  readonly type: 'box';
  readonly r: number;
  readonly look: 'site' | 'ground' | 'veil' | 'envelope' | 'machine' | 'named' | 'broken' | 'shared';
}

/** A line or a small symbol. `d` is relative to the mark's position. */
export interface PathMark extends MarkBase {
  readonly type: 'path';
  readonly d: string;
  readonly look:
    | 'way'
    | 'late-way'
    | 'arrow'
    | 'refusal'
    | 'rule'
    | 'taken'
    | 'cut'
    | 'broken-link'
    | 'fault'
    | 'refused'
    | 'pointer'
    | 'filled-pointer'
    | 'site'
    | 'distance';
  /** The width of the line, if its look doesn't have one. */
  readonly thickness?: number;
  /** The points along each part of an arrow's line, from its tail to its tip. */
  readonly pieces?: readonly (readonly Point[])[];
  /** The places for a word on an arrow. */
  readonly spots?: readonly (Point & { readonly isLeft?: boolean })[];
}

export type Mark =
  | ServerMark
  | RimMark
  | DiskMark
  | EntryMark
  | CommitBarMark
  | PillMark
  | StripMark
  | ClientMark
  | TextMark
  | BoxMark
  | PathMark;

/** Unless `own` says otherwise, a path is in the stage's coordinates and behind the servers. */
export function pathMark(key: string, look: PathMark['look'], d: string, own?: Partial<PathMark>): PathMark {
  return { type: 'path', key, look, d, layer: LAYER.ways, x: 0, y: 0, opacity: 1, ...own };
}

/** Unless `own` says otherwise, a box is behind everything else. */
export function boxMark(
  key: string,
  look: BoxMark['look'],
  own: Point & Size & { r: number } & Partial<BoxMark>,
): BoxMark {
  return { type: 'box', key, look, layer: LAYER.ground, opacity: 1, ...own };
}
