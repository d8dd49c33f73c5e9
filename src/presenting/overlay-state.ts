/** The overlays and the position of a lecture, with their validation for sync. */
import { clamp, isRecord } from '../engine/utils';
import { parseStepPosition } from '../steps/step-position';
import type { PollPhase } from './poll';
import type { SyncValueParser } from './sync';
import type { PollTally } from './sync/class-messages';

export interface LectureOverlayState {
  readonly black: boolean;
  /** The id of the enlarged server, or null. */
  readonly focus: number | null;
  readonly qr: boolean;
  /** The show-of-hands results for each question, with one tally per round. */
  readonly hands: Readonly<Record<string, readonly PollTally[]>>;
  readonly polls: Readonly<Record<string, PollPhase | undefined>>;
  /** The ID of the class's sitting that `hands` and `polls` belong to. Absent if there has been no class. */
  readonly sitting?: string;
}

export const NO_LECTURE_OVERLAYS: LectureOverlayState = { black: false, focus: null, qr: false, hands: {}, polls: {} };

/**
 * A slide's coordinate system, which is the same for any proportions so that differently shaped windows agree on a
 * point.
 */
export const SLIDE_UNITS = { width: 1000, height: 562 };

export type SlidePoint = readonly [x: number, y: number];
export type PenStroke = readonly SlidePoint[];

export const MAX_PEN_STROKES = 200;
export const MAX_STROKE_POINTS = 600;

export interface LectureTimer {
  /** When the lecture started, in milliseconds since 1970, or null if it hasn't. */
  readonly since: number | null;
}

const isInteger = (value: unknown, low: number, high: number): value is number =>
  Number.isSafeInteger(value) && (value as number) >= low && (value as number) <= high;

const readPoint = (value: unknown): SlidePoint | null => {
  if (!Array.isArray(value) || value.length !== 2) return null;
  const [x, y] = value;
  return isInteger(x, -2000, 4000) && isInteger(y, -2000, 4000) ? [x, y] : null;
};

function readAll<Item>(value: unknown, most: number, read: (item: unknown) => Item | null): readonly Item[] | null {
  if (!Array.isArray(value) || value.length > most) return null;
  const items = value.map(read);
  return items.every((item) => item !== null) ? (items as Item[]) : null;
}

export const LECTURE_SYNC_PARSERS: Readonly<
  Record<'place' | 'show' | 'ink' | 'laser' | 'timer' | 'phones', SyncValueParser>
> = {
  place: parseStepPosition,
  show: parseLectureOverlays,
  ink: (value): readonly PenStroke[] | undefined =>
    readAll(value, MAX_PEN_STROKES, (stroke) => readAll(stroke, MAX_STROKE_POINTS, readPoint)) ?? undefined,
  laser: (value): SlidePoint | null | undefined => (value === null ? null : (readPoint(value) ?? undefined)),
  phones: (value) => (value === null || value === 'elsewhere' || value === 'wanted' ? value : undefined),
  timer: (value): LectureTimer | undefined => {
    if (!isRecord(value)) return undefined;
    return value.since === null || isInteger(value.since, 0, 2 ** 50) ? { since: value.since } : undefined;
  },
};

export function parseLectureOverlays(value: unknown): LectureOverlayState | undefined {
  if (!isRecord(value) || typeof value.black !== 'boolean' || typeof value.qr !== 'boolean') return undefined;
  const { black, focus, qr, sitting } = value;
  const polls = Object.fromEntries(Object.entries(isRecord(value.polls) ? value.polls : {}).filter(hasPhase));
  return focus === null || isInteger(focus, 1, 9)
    ? { black, focus, qr, hands: readHands(value.hands), polls, ...(typeof sitting === 'string' && { sitting }) }
    : undefined;
}

const hasPhase = (entry: [string, unknown]): entry is [string, PollPhase] =>
  isRecord(entry[1]) && isInteger(entry[1].round, 0, 99) && typeof entry[1].isOpen === 'boolean';

function readHands(value: unknown): LectureOverlayState['hands'] {
  const readCount = (count: unknown) => (isInteger(count, 0, 9999) ? count : null);
  const readTally = (tally: unknown) => readAll(tally, 8, (part) => readAll(part, 40, readCount));
  const all = Object.entries(isRecord(value) ? value : {});
  return Object.fromEntries(all.map(([question, votes]) => [question, readAll(votes, 9, readTally) ?? []]));
}

/** The point of the picture under the pointer, limited to its edges. */
export function slidePointUnderPointer(
  box: { readonly left: number; readonly top: number; readonly width: number; readonly height: number },
  x: number,
  y: number,
): SlidePoint {
  return [
    Math.round(clamp((x - box.left) / Math.max(1, box.width)) * SLIDE_UNITS.width),
    Math.round(clamp((y - box.top) / Math.max(1, box.height)) * SLIDE_UNITS.height),
  ];
}

/** Formats minutes and seconds, with hours if necessary. */
export function formatElapsed(milliseconds: number): string {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000));
  const two = (n: number) => String(n).padStart(2, '0');
  const minutes = Math.floor(seconds / 60);
  const tail = `${two(minutes % 60)}:${two(seconds % 60)}`;
  return minutes < 60 ? tail : `${Math.floor(minutes / 60)}:${tail}`;
}
