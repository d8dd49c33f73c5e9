/**
 * A picture as a list of marks. A mark keeps its key for as long as it means the same thing, so any two pictures can
 * be blended into each other.
 */
import { interpolateNumber } from 'd3';
import type { MessageSymbol, Role, ServerId } from '../../engine/cluster-model';
import type { HostStatus } from '../../engine/sim';
import type { QuorumCount, VoteTallyRow } from '../../engine/trace/decision-evidence';
import type { Box, Point } from '../primitives/geometry';
import type { DecisionCardLayout } from './decision-card-layout';
import type { LogColumns } from './log-columns';
import type { PartitionWallGeometry } from './partition-walls';
import type { ServerPlaces } from './server-places';
import type { StageLayout } from './stage-layout';
import type { VoteTallyShape } from './vote-tally-layout';

/** From the back to the front. Only a broken promise covers a command that travels. */
export const LAYER = {
  bands: -1,
  walls: 0,
  lines: 1,
  bodies: 2,
  signals: 3,
  notes: 4,
  pips: 5,
  entries: 6,
  broadcasts: 7,
  requests: 8,
  alarms: 9,
} as const;

/** `x` and `y` are its centre, or the start of a text. */
interface MarkBase extends Point {
  readonly key: string;
  readonly layer: number;
  readonly opacity: number;
  /** It belongs to another Raft group than the one that the reader acts on. */
  readonly isAside?: boolean;
}

/** The key and name of the message that a mark stands for, so that the reader can choose it. */
export interface MessageHandle {
  readonly message?: number;
  readonly description?: string;
}

export interface ServerMark extends MarkBase {
  readonly type: 'server';
  readonly id: ServerId;
  readonly r: number;
  readonly name: string;
  readonly description: string;
  /** What pointing at it tells: its vote and its commitIndex. */
  readonly hint?: string;
  readonly role: Role;
  readonly status: HostStatus;
  readonly apart: 'learner' | 'spare' | null;
  /** The letter on its badge; empty for none. */
  readonly letter: string;
  readonly showsRole: boolean;
  /** How it looked before, and how much of that is left, 0 to 1. */
  readonly formerLook: string;
  readonly former: number;
  readonly term: number;
  /** Empty if terms are not shown. */
  readonly termText: string;
  /** The one value that it remembers; several stand beside it. */
  readonly value?: string;
  readonly waiting: number;
}

export interface TimerMark extends MarkBase {
  readonly type: 'timer';
  readonly r: number;
  readonly fraction: number;
  readonly isFirst: boolean;
  readonly isFrozen: boolean;
}

export interface DiskMark extends MarkBase {
  readonly type: 'disk';
  readonly r: number;
  readonly fraction: number;
}

/** An entry in a log, on its way or pushed out; also a client's request and the answer to it. */
export interface EntryMark extends MarkBase {
  readonly type: 'entry';
  readonly width: number;
  readonly height: number;
  /** Sets its colour; 0 for none. */
  readonly term: number;
  /** Its term in words, and as short as possible. */
  readonly termText: string;
  readonly termNumber: string;
  readonly label: string;
  /** 0: dashed, because it is not committed. 1: solid. */
  readonly solid: number;
  /** 0: hollow. 1: filled, because its holder knows that it is committed. */
  readonly filled: number;
  /** 1 if the sentence is about it. */
  readonly emphasis: number;
  readonly degrees: number;
  /** `question`: a message asks about this entry, and does not carry it. */
  readonly look: 'stored' | 'travelling' | 'answer' | 'question' | 'deleted' | 'snapshot';
  /** Where it is stored. */
  readonly cell?: string;
}

export const ENVELOPE_FONT = 12;

/** A message between logs. */
export interface EnvelopeMark extends MarkBase, MessageHandle {
  readonly type: 'envelope';
  readonly width: number;
  readonly height: number;
  readonly points: 'up' | 'down' | 'left' | 'right';
  readonly hue: string;
  /** Their positions count from its centre. */
  readonly entries: readonly EntryMark[];
  /** What it says, if it carries no entries. */
  readonly lines: readonly string[];
}

export interface GlyphMark extends MarkBase, MessageHandle {
  readonly type: 'glyph';
  readonly symbol: MessageSymbol;
  readonly terms: readonly number[];
  readonly candidate?: ServerId;
  readonly scale: number;
  readonly heading: number;
  readonly isPlain: boolean;
}

/** A vote or an acknowledgement on its way into a tally. */
export interface PipMark extends MarkBase, MessageHandle {
  readonly type: 'pip';
  readonly r: number;
  readonly name: string;
  readonly isYes: boolean;
  readonly isCopy: boolean;
}

export interface TallyMark extends MarkBase {
  readonly type: 'tally';
  readonly rows: readonly VoteTallyRow[];
  readonly of: QuorumCount['of'];
  readonly shape: VoteTallyShape;
  readonly names: readonly string[];
  readonly doubled: readonly ServerId[];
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
  readonly look: 'quiet' | 'plain' | 'strong' | 'fault' | 'first-group' | 'second-group';
}

export interface CardMark extends MarkBase {
  readonly type: 'card';
  readonly card: DecisionCardLayout;
  readonly subject?: Point & { readonly r: number };
}

/** A tinted area behind servers that belong together, or an outline around a cell. */
export interface BoxMark extends MarkBase {
  readonly type: 'box';
  readonly width: number;
  readonly height: number;
  readonly r: number;
  readonly look: 'first-group' | 'second-group' | 'compared' | 'door' | 'broken' | 'value' | 'new-value' | 'machine';
}

/** A line or a small sign. `d` is relative to the mark's position. */
export interface PathMark extends MarkBase {
  readonly type: 'path';
  readonly d: string;
  /** The head of an arrow. */
  readonly tip?: string;
  readonly look: string;
}

export interface WallsMark extends MarkBase {
  readonly type: 'walls';
  readonly walls: PartitionWallGeometry;
  readonly layout: ServerPlaces;
}

export type Mark =
  | ServerMark
  | TimerMark
  | DiskMark
  | EntryMark
  | EnvelopeMark
  | GlyphMark
  | PipMark
  | TallyMark
  | ClientMark
  | TextMark
  | CardMark
  | BoxMark
  | PathMark
  | WallsMark;

export interface StagePicture {
  /** From the back to the front. */
  readonly marks: readonly Mark[];
  readonly layout: StageLayout;
  /** The part of the layout that is in sight. */
  readonly camera: Box;
  readonly walls: PartitionWallGeometry;
  readonly columns: LogColumns;
  /** The servers that hear each other. */
  readonly sides: readonly (readonly ServerId[])[];
}

export const mix = (from: number, to: number, t: number): number => interpolateNumber(from, to)(t);

/** The fields that change gradually. All others change half way. */
const GRADUAL = ['x', 'y', 'r', 'width', 'height', 'font', 'degrees', 'scale', 'opacity', 'solid', 'filled'];

function blendMark(from: Mark, to: Mark, t: number): Mark {
  const blended = { ...(t < 0.5 ? from : to) };
  for (const field of GRADUAL)
    if (field in from) Reflect.set(blended, field, mix(Reflect.get(from, field), Reflect.get(to, field), t));
  return blended;
}

/**
 * A picture between two others, `t` from 0 to 1: common marks glide, the others fade.
 *
 * @param glides false for readers who want no motion: a mark that changes its place fades, too
 */
export function blendMarks(from: readonly Mark[], to: readonly Mark[], t: number, glides = true): Mark[] {
  const leaving = new Map(from.map((mark) => [mark.key, mark]));
  const arriving = to.map((mark) => {
    const before = leaving.get(mark.key);
    if (before === undefined || !(glides || (before.x === mark.x && before.y === mark.y)))
      return { ...mark, opacity: mark.opacity * t };
    leaving.delete(mark.key);
    return blendMark(before, mark, t);
  });
  const taken = new Set(to.map(({ key }) => key));
  const fading = [...leaving.values()].map((mark) => ({
    ...mark,
    key: taken.has(mark.key) ? `${mark.key} before` : mark.key,
    opacity: mark.opacity * (1 - t),
  }));
  return [...arriving, ...fading];
}
