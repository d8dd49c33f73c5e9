/** The outlines of messages and badges. The origin is the centre, and messages point to the right. */
import type { MessageSymbol } from '../../engine/cluster-model';
import { MESSAGE_TYPE_TABLE } from '../../engine/raft/message';
import type { MessageAppearance } from '../../engine/trace/message-appearance';
import type { ServerMessageKind } from '../../engine/trace/message-kinds';
import { TAU } from './geometry';
import { checkPath, crossPath, formatSvgNumber } from './svg-paths';

/** The colours of messages: `--msg-vote` and so on in `tokens.css`. */
type MessageHue = 'vote' | 'append' | 'heartbeat' | 'snapshot';

/** Related messages have the same colour, wherever they are drawn. */
export const MESSAGE_COLOR_BY_KIND: Readonly<Record<ServerMessageKind, MessageHue>> = {
  vote: 'vote',
  prevote: 'vote',
  handover: 'vote',
  append: 'append',
  read: 'append',
  heartbeat: 'heartbeat',
  snapshot: 'snapshot',
};

/** One element of a glyph. `upright` parts stay upright while the glyph turns. */
export type MessageGlyphPart = { readonly part: PartName; readonly x: number; readonly y: number } & (
  | { readonly shape: 'path'; readonly d: string; readonly upright: boolean }
  | { readonly shape: 'circle'; readonly radius: number }
  | { readonly shape: 'cell'; readonly size: number; readonly term: number }
  | { readonly shape: 'text'; readonly text: string; readonly size: number; readonly term: number | null }
);

/** The name of a part, for its colours in stage.css. */
type PartName =
  | 'solid'
  | 'hollow'
  | 'dashed'
  | 'mark'
  | 'mark-hollow'
  | 'mark-dashed'
  | 'pip'
  | 'pip-dashed'
  | 'hand'
  | 'bars'
  | 'cell'
  | 'number';

export interface MessageGlyphShape {
  /** Glyphs with the same id look the same. */
  readonly id: string;
  readonly kind: MessageSymbol;
  readonly hue: MessageHue;
  /** From back to tip. */
  readonly length: number;
  readonly height: number;
  readonly parts: readonly MessageGlyphPart[];
}

/** The most entries drawn as cells. The rest is a number. */
const CELLS_MAX = 3;

export const MESSAGE_COLOR_BY_SYMBOL = Object.fromEntries([
  ['heartbeat', MESSAGE_COLOR_BY_KIND.heartbeat],
  ...Object.values(MESSAGE_TYPE_TABLE).flatMap(({ family, mark }) =>
    [mark].flat().map((one) => [one, MESSAGE_COLOR_BY_KIND[family]]),
  ),
]) as Readonly<Record<MessageSymbol, MessageHue>>;

/** Between smaller servers, messages with readable numbers would cover everything else. */
export const MIN_SERVER_RADIUS_FOR_MESSAGE_NUMBERS = 22;

/** The size of glyphs next to servers of radius `r`; 1 is that of the legend. Numbers stay readable. */
export function messageGlyphScale(r: number): number {
  return r < MIN_SERVER_RADIUS_FOR_MESSAGE_NUMBERS ? Math.max(0.4, r / 30) : Math.max(0.86, r / 38);
}

const cache = new Map<string, MessageGlyphShape>();

/** What tells the glyphs of messages apart. */
type GlyphAppearance = Pick<MessageAppearance, 'mark' | 'terms' | 'candidate'> & { readonly minor?: boolean };

/**
 * The glyph of a message. `backwards` means that it travels to the left: its cells still read from left to right.
 * `plain` means without numbers, for readers who know nothing of terms yet.
 */
export function messageGlyphShapeOf(
  look: GlyphAppearance,
  scale: number,
  backwards = false,
  plain = false,
): MessageGlyphShape {
  const { mark: kind, terms, candidate = 0, minor = false } = look;
  const size = `${formatSvgNumber(scale * 10)} ${backwards ? 'b' : 'f'}${plain ? 'p' : ''}${minor ? 'm' : ''}`;
  const id = `${kind} ${terms.slice(0, CELLS_MAX).join(',')} ${terms.length} ${candidate} ${size}`;
  let glyph = cache.get(id);
  if (glyph === undefined) {
    if (cache.size > 500) cache.clear();
    const { parts, ...shape } = minor ? smallGlyph(scale) : shapeOf(look, scale, backwards);
    glyph = {
      id,
      kind,
      hue: MESSAGE_COLOR_BY_SYMBOL[kind],
      ...shape,
      parts: plain ? parts.filter(({ part }) => part !== 'number') : parts,
    };
    cache.set(id, glyph);
  }
  return glyph;
}

type Shape = Pick<MessageGlyphShape, 'length' | 'height' | 'parts'>;

function shapeOf({ mark, terms, candidate }: GlyphAppearance, k: number, backwards: boolean): Shape {
  switch (mark) {
    case 'vote':
      return candidate === undefined ? voteRequest(k) : textGlyph(k, `S${candidate}`);
    case 'prevote':
      return provisional(voteRequest(k));
    case 'handover':
      return handover(k);
    case 'granted':
      return drop(k, 11.7, 31, true);
    case 'denied':
      return drop(k, 11.2, 31, false);
    case 'pregranted':
      return provisional(drop(k, 11.7, 31, true));
    case 'predenied':
      return provisional(drop(k, 11.2, 31, false));
    case 'readindex':
      return textGlyph(k, '?');
    case 'readable':
      return drop(k, 11.7, 31, true);
    case 'success':
      return drop(k, 9.8, 26.5, true);
    case 'rejected':
      return drop(k, 9.6, 26.5, false);
    case 'installed':
      return drop(k, 11.7, 31, true);
    case 'heartbeat':
      return smallGlyph(k);
    case 'snapshot':
      return snapshot(k);
    case 'append':
      return entries(k, terms, backwards);
  }
}

function outline(part: 'solid' | 'hollow', d: string): MessageGlyphPart {
  return { shape: 'path', part, x: 0, y: 0, d, upright: false };
}

/** A tag with a flat back and a tip, for requests. */
export function requestGlyphPath(length: number, height: number): string {
  const back = -length / 2;
  const neck = length / 2 - height * 0.44;
  return `M${formatSvgNumber(back)} ${formatSvgNumber(-height / 2)}H${formatSvgNumber(neck)}L${formatSvgNumber(length / 2)} 0L${formatSvgNumber(neck)} ${formatSvgNumber(height / 2)}H${formatSvgNumber(back)}Z`;
}

/** A drop with a round back and a tip, for responses. */
export function responseGlyphPath(radius: number, length: number): string {
  const center = radius - length / 2;
  const reach = length - radius;
  const angle = Math.acos(radius / reach);
  const x = formatSvgNumber(center + radius * Math.cos(angle));
  const y = radius * Math.sin(angle);
  const r = formatSvgNumber(radius);
  return `M${formatSvgNumber(length / 2)} 0L${x} ${formatSvgNumber(y)}A${r} ${r} 0 1 1 ${x} ${formatSvgNumber(-y)}Z`;
}

function voteRequest(k: number): Shape {
  const length = 37 * k;
  const height = 25.5 * k;
  const parts: MessageGlyphPart[] = [
    outline('solid', requestGlyphPath(length, height)),
    { shape: 'circle', part: 'pip', x: -4 * k, y: 0, radius: 6.2 * k },
  ];
  return { length, height, parts };
}

/** The same glyph with dashed lines, for pre-votes, which bind nobody. */
function provisional({ parts, ...shape }: Shape): Shape {
  const dashed: Partial<Record<PartName, PartName>> = {
    solid: 'dashed',
    hollow: 'dashed',
    pip: 'pip-dashed',
    mark: 'mark-dashed',
    'mark-hollow': 'mark-dashed',
  };
  return { ...shape, parts: parts.map((part) => ({ ...part, part: dashed[part.part] ?? part.part })) };
}

/** A vote request after a leadership transfer, marked with an expired clock. */
function handover(k: number): Shape {
  const { parts, ...shape } = voteRequest(k);
  const r = 6.2 * k;
  const d = `M0 ${formatSvgNumber(-r * 0.66)}V0H${formatSvgNumber(r * 0.5)}`;
  return { ...shape, parts: [...parts, { shape: 'path', part: 'hand', x: -4 * k, y: 0, d, upright: true }] };
}

/** A small glyph, for messages without new information. */
const smallGlyph = (k: number): Shape => ({
  length: 23.5 * k,
  height: 16 * k,
  parts: [outline('hollow', requestGlyphPath(23.5 * k, 16 * k))],
});

/** A glyph with a text, for messages that request or carry a number. */
function textGlyph(k: number, text: string): Shape {
  const length = 34 * k;
  const height = 25.5 * k;
  const size = Math.max(12, 15 * k);
  const parts: MessageGlyphPart[] = [
    outline('solid', requestGlyphPath(length, height)),
    { shape: 'text', part: 'number', x: -4 * k, y: 0, text, size, term: null },
  ];
  return { length, height, parts };
}

function drop(k: number, radius: number, length: number, yes: boolean): Shape {
  const x = (radius - length / 2) * k;
  const d = yes ? checkPath(radius * 0.52 * k) : crossPath(radius * 0.36 * k);
  const parts: MessageGlyphPart[] = [
    outline(yes ? 'solid' : 'hollow', responseGlyphPath(radius * k, length * k)),
    { shape: 'path', part: yes ? 'mark' : 'mark-hollow', x, y: 0, d, upright: true },
  ];
  return { length: length * k, height: 2 * radius * k, parts };
}

function snapshot(k: number): Shape {
  const length = 44 * k;
  const height = 30 * k;
  const bars = [-7.5, 0, 7.5]
    .map((y, i) => `M${formatSvgNumber(-15 * k)} ${formatSvgNumber(y * k)}H${formatSvgNumber((i === 1 ? 8 : 4.5) * k)}`)
    .join('');
  const parts: MessageGlyphPart[] = [
    outline('solid', requestGlyphPath(length, height)),
    { shape: 'path', part: 'bars', x: 0, y: 0, d: bars, upright: false },
  ];
  return { length, height, parts };
}

function entries(k: number, terms: readonly number[], backwards: boolean): Shape {
  const cell = 20 * k;
  const shown = terms.slice(0, CELLS_MAX);
  const more = terms.length - shown.length;
  const height = 28.5 * k;
  const length = (shown.length * 20 + (more > 0 ? 17 : 0) + 23) * k;
  const size = Math.max(12, 12.5 * k);
  const parts: MessageGlyphPart[] = [outline('solid', requestGlyphPath(length, height))];
  const xs = shown.map((_, i) => -length / 2 + 5 * k + cell * (i + 0.5));
  if (more > 0) xs.push(-length / 2 + 5 * k + cell * shown.length + 9 * k);
  // The glyph is turned by 180°, so the first entry must be in front to appear on the left.
  const slots = backwards ? xs.map((_, i) => mirrored(xs, i, more > 0, k, cell)) : xs;
  for (const [i, term] of shown.entries()) {
    parts.push({ shape: 'cell', part: 'cell', x: slots[i], y: 0, size: cell, term });
    parts.push({ shape: 'text', part: 'number', x: slots[i], y: 0, text: term === 0 ? '' : String(term), size, term });
  }
  if (more > 0) {
    parts.push({ shape: 'text', part: 'number', x: slots[shown.length], y: 0, text: `+${more}`, size, term: null });
  }
  return { length, height, parts };
}

/** The slot of the i-th part, counted from the front. */
function mirrored(xs: readonly number[], i: number, counts: boolean, k: number, cell: number): number {
  const back = xs[0] - cell / 2;
  const front = xs[xs.length - 1] + (counts ? 8 * k : cell / 2);
  return back + front - xs[i];
}

/** How far a badge reaches from its middle, in radii. */
const BADGE_REACH = { circle: 1, diamond: 1.12, hexagon: 1.12, octagon: 0.96, square: 0.88 } as const;

/** The box of a badge: its middle and its size. Measuring it would make the browser lay out the page. */
export function roleBadgeBox(shape: keyof typeof BADGE_REACH, radius: number, x: number, y: number): string {
  const size = formatSvgNumber(2 * radius * BADGE_REACH[shape]);
  return `${formatSvgNumber(x)} ${formatSvgNumber(y)} ${size} ${size}`;
}

export function roleBadgePath(shape: 'circle' | 'diamond' | 'hexagon' | 'octagon' | 'square', radius: number): string {
  switch (shape) {
    case 'circle':
      return `M${formatSvgNumber(-radius)} 0A${formatSvgNumber(radius)} ${formatSvgNumber(radius)} 0 1 1 ${formatSvgNumber(radius)} 0A${formatSvgNumber(radius)} ${formatSvgNumber(radius)} 0 1 1 ${formatSvgNumber(-radius)} 0Z`;
    case 'diamond':
      return polygon(4, radius * 1.12, 0);
    case 'hexagon':
      return polygon(6, radius * 1.12, TAU / 4);
    case 'octagon':
      return polygon(8, radius * 1.04, TAU / 16);
    case 'square':
      return polygon(4, radius * 1.24, TAU / 8);
  }
}

function polygon(corners: number, radius: number, turn: number): string {
  const points = Array.from({ length: corners }, (_, i) => {
    const angle = turn + (i / corners) * TAU;
    return `${formatSvgNumber(radius * Math.cos(angle))} ${formatSvgNumber(radius * Math.sin(angle))}`;
  });
  return `M${points.join('L')}Z`;
}
