/** All sizes of the stage, in pixels. A stage that is larger than it needs to be is magnified as a whole. */
import type { Size } from '../primitives/geometry';

const LARGE = {
  /** The three sizes of text: a server's name, an entry's word, and all else. */
  name: 24,
  word: 20,
  note: 15,
  /** The words that say why: at an arrow, and a term above its entries where rows have room. */
  cause: 18,
  /** From one line of notes to the next. */
  line: 20,
  /** The radius of a message without words, of a seat in a strip, and of a client. */
  sign: 9.5,
  seat: 9,
  /** The same for a seat on its server's row, in a step. */
  rowSeat: 16,
  /** The same for a seat of the count that a step is about, where that is not in the hub. */
  largeSeat: 23,
  client: 16,
  /** The largest radius of a server, in a ring and in rows. */
  ringRadius: 84,
  rowRadius: 44,
  /** The largest distance between rows: in the arrangement in rows, and in the table beside a ring. */
  rowPitch: 168,
  tablePitch: 76,
  /** The height of an entry, the usual width of its column, and that width at a server and in a story's rows. */
  cell: 68,
  column: 68,
  ownColumn: 108,
  wideColumn: 184,
  /** The arrow from a log to its state machine. */
  arrow: 84,
  /** The widths of the words beside a server, of a client's words, and of a strip with its words. */
  label: 104,
  clientLabel: 92,
  strip: 108,
  /** The largest width of the lane left of the rows, in which messages pass between servers. */
  lane: 112,
  /** What a cut adds to the distance between two rows. */
  cut: 13,
};

export type Sizes = Readonly<typeof LARGE>;

const SMALL: Sizes = {
  name: 18,
  word: 14,
  note: 12,
  cause: 13,
  line: 15,
  sign: 7.5,
  seat: 5.5,
  rowSeat: 9,
  largeSeat: 15,
  client: 10,
  ringRadius: 56,
  rowRadius: 22,
  rowPitch: 124,
  tablePitch: 52,
  cell: 38,
  column: 48,
  ownColumn: 63,
  wideColumn: 112,
  arrow: 28,
  label: 66,
  clientLabel: 96,
  strip: 64,
  lane: 72,
  cut: 8,
};

export const sizesFor = ({ width, height }: Size): Sizes => (width >= 700 && height >= 380 ? LARGE : SMALL);

/** No text is smaller. */
export const MIN_FONT = 12;

/** How far a crown stands above its disc: as a share of the radius, and at least. */
const CROWN = { share: 0.42, least: 7 };

export const crownHeight = (r: number): number => Math.max(CROWN.least, r * CROWN.share);

/** With its crown. */
export const heightOfDisc = (r: number): number => 2 * r + crownHeight(r);

/** The radius of the largest disc that fits a height, with its crown and with this many radii besides. */
export const radiusInHeight = (height: number, besides = 0): number =>
  Math.min(height / (2 + CROWN.share + besides), (height - CROWN.least) / (2 + besides));

export const cornerOfCell = ({ width, height }: Size): number => Math.min(6, height / 5, width / 3);

/** How far an outline stands from its cell, so that the cell's own edge stays visible. */
export const outsetOfCell = (height: number): number => (height > 40 ? 5 : 3.5);

/** Between a disc and its words or its log. */
export const MARGIN_OF_DISC = 8;

/** The width of a timer, which runs along the inside of a disc's edge. */
export const rimWidth = (r: number): number => Math.max(2.5, r * 0.11);

/** The room that the name of a server needs. */
export const MIN_RADIUS_FOR_NAME = 8.5;

/** A smaller disc has no room for its term. */
export const MIN_RADIUS_FOR_TERM = 14.5;

/** A smaller disc has no room for the value that its server remembers, alone or above its term. */
export const MIN_RADIUS_FOR_VALUE = { alone: 28, withTerm: 42 };

/** A disc without words, beside the stage: its radius, and how far its crown stands above it. */
export const BADGE = { r: 6.5, crown: 9 };
