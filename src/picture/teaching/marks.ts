/**
 * A picture as a list of marks. A mark keeps its key for as long as it means the same thing, so any two pictures can
 * be blended into each other.
 */
import type { MessageSymbol, Role, ServerId } from '../../engine/cluster-model';
import type { HostStatus } from '../../engine/sim';
import type { QuorumCount, VoteTallyRow } from '../../engine/trace/decision-evidence';
import { type Point, roundToTenth } from '../shared/geometry';
import type { DecisionCardLayout } from '../stage/decision-card-layout';
import type { PartitionWallGeometry } from '../stage/partition-walls';
import type { StageLayout } from '../stage/stage-layout';
import type { VoteTallyShape } from '../stage/vote-tally-layout';

/** From the back to the front. Only a broken promise covers a command that travels. */
export const LAYER = {
  bands: 0,
  lines: 1,
  bodies: 2,
  signals: 3,
  notes: 4,
  pips: 5,
  entries: 6,
  requests: 7,
  alarms: 8,
} as const;

/** `x` and `y` are its centre, or the start of a text. */
interface MarkBase extends Point {
  readonly key: string;
  readonly layer: number;
  readonly opacity: number;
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
  readonly isolated: boolean;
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
  readonly look: 'quiet' | 'plain' | 'strong' | 'first-group' | 'second-group';
}

export interface CardMark extends MarkBase {
  readonly type: 'card';
  readonly card: DecisionCardLayout;
  readonly subject: Point & { readonly r: number };
}

/** A tinted area behind servers that belong together, or an outline around a cell. */
export interface BoxMark extends MarkBase {
  readonly type: 'box';
  readonly width: number;
  readonly height: number;
  readonly r: number;
  readonly look: 'first-group' | 'second-group' | 'compared' | 'broken' | 'value' | 'new-value';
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
  readonly layout: StageLayout;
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

export const mix = (from: number, to: number, t: number): number => from + (to - from) * t;

/** Slow at both ends. */
export const ease = (t: number): number => t * t * (3 - 2 * t);

/** A fade is short, and the eye tells no finer steps in it. Each step costs a paint. */
export const inSteps = (t: number): number => Math.round(t * 6) / 6;

/** For what changes a shape, which costs more than a fade. */
export const inQuarters = (t: number): number => Math.floor(t * 4) / 4;

/** The fields that change gradually. All others change at once. */
const GLIDING = ['x', 'y', 'r', 'width', 'height', 'font', 'degrees', 'scale'];
const FADING = ['opacity', 'solid', 'filled'];

function blendMark(from: Mark, to: Mark): (t: number) => Mark {
  const differs = (field: string) => field in from && Reflect.get(from, field) !== Reflect.get(to, field);
  const fields = [...GLIDING, ...FADING].filter(differs);
  // What stays in its place changes with the first step of the fade, in which new marks are drawn anyway.
  const turn = GLIDING.some(differs) ? 0.5 : 0.1;
  return (t) => {
    const nearer = inSteps(t) < turn ? from : to;
    if (fields.length === 0) return nearer;
    const blended = { ...nearer };
    for (const field of fields)
      Reflect.set(
        blended,
        field,
        mix(Reflect.get(from, field), Reflect.get(to, field), FADING.includes(field) ? inSteps(t) : t),
      );
    return blended;
  };
}

/**
 * The pictures between two others, from 0 to 1: common marks glide, the others fade.
 *
 * @param glides false for readers who want no motion: a mark that changes its place fades, too
 */
export function blendMarks(from: readonly Mark[], to: readonly Mark[], glides = true): (t: number) => Mark[] {
  const leaving = new Map(from.map((mark) => [mark.key, mark]));
  const arriving = to.map((mark) => {
    const before = leaving.get(mark.key);
    if (before === undefined || !(glides || (before.x === mark.x && before.y === mark.y)))
      return blendMark({ ...mark, opacity: 0 }, mark);
    leaving.delete(mark.key);
    return blendMark(before, mark);
  });
  const taken = new Set(to.map(({ key }) => key));
  const fading = [...leaving.values()].map((mark) => {
    const own = { ...mark, key: taken.has(mark.key) ? `${mark.key} before` : mark.key };
    return blendMark(own, { ...own, opacity: 0 });
  });
  const all = [...arriving, ...fading];
  return (t) => all.map((markAt) => markAt(t));
}

/** The attributes that put a mark on the stage. */
export const placementOf = ({ x, y, opacity }: Mark) => ({
  transform: x === 0 && y === 0 ? undefined : `translate(${roundToTenth(x)} ${roundToTenth(y)})`,
  opacity: opacity < 1 ? Math.round(opacity * 100) / 100 : undefined,
});

/** The fields that are one attribute each, so that they can change without a render. */
export const hasSamePlacement = (a: Mark, b: Mark): boolean =>
  a.x === b.x && a.y === b.y && a.opacity === b.opacity && timeLeftOf(a) === timeLeftOf(b);

export const timeLeftOf = (mark: Mark): number | null => (mark.type === 'timer' ? mark.fraction : null);

const isEqual = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b));

/** Whether two marks differ in their placement at most. */
export function hasSameShape(a: Mark, b: Mark): boolean {
  if (a === b) return true;
  for (const field in b) {
    const isPlacing =
      field === 'x' || field === 'y' || field === 'opacity' || (field === 'fraction' && b.type === 'timer');
    if (!isPlacing && !isEqual(Reflect.get(a, field), Reflect.get(b, field))) return false;
  }
  return Object.keys(a).length === Object.keys(b).length;
}
