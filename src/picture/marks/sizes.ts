/** The stage's sizes, in pixels. A stage that's larger than it needs to be is magnified as a whole. */
import type { Size } from '../primitives/geometry';

const LARGE = {
  /**
   * The font sizes for a large notice (`name`), prominent text such as an entry's command (`word`), and most other text
   * (`note`).
   */
  name: 24,
  word: 20,
  note: 15,
  /**
   * The font size for emphasized notes, such as the cause at an arrow, or a term above its entries if the rows have
   * room.
   */
  cause: 18,
  /** The largest font size of a site's name. */
  site: 20,
  /** The line height of notes. */
  line: 20,
  /** The radii of a message without text (`sign`), a seat in a tally, and a client. */
  sign: 9.5,
  seat: 9,
  /** The radius of a tally's seat when it's on its server's row, during a step. */
  rowSeat: 16,
  /** The radius of a seat in the tally that a step is about, when that tally isn't in the ring's hub. */
  largeSeat: 23,
  client: 16,
  /** The largest radius of a server, in a ring and in rows. */
  ringRadius: 84,
  rowRadius: 44,
  /** The largest distance between rows, in the row arrangement and in a ring's table. */
  rowPitch: 168,
  tablePitch: 76,
  /**
   * The height of an entry (`cell`), and the width of its column by default (`column`), next to a server (`ownColumn`),
   * and in a lesson's rows (`wideColumn`).
   */
  cell: 68,
  column: 68,
  ownColumn: 108,
  wideColumn: 184,
  /** The length of the arrow from a log to its state machine. */
  arrow: 84,
  /** The widths of a server's label, a client's label, and a tally with its text. */
  label: 104,
  clientLabel: 92,
  strip: 108,
  /** The largest width of the lane left of the rows, in which messages pass between servers. */
  lane: 112,
  /** The extra space that a partition adds between two rows. */
  cut: 13,
};

export type Sizes = Readonly<typeof LARGE>;

const SMALL: Sizes = {
  name: 18,
  word: 14,
  note: 12,
  cause: 13,
  site: 16,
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

/** A narrower column has no room for a command such as x←1. */
export const MIN_COLUMN = SMALL.column;

/** The smallest font size on the stage. */
export const MIN_FONT = 12;

/** How far a crown extends above its disc, as a share of the radius and as a minimum in pixels. */
const CROWN = { share: 0.42, least: 7 };

export const crownHeight = (r: number): number => Math.max(CROWN.least, r * CROWN.share);

/** The height of a disc, including its crown. */
export const heightOfDisc = (r: number): number => 2 * r + crownHeight(r);

/** The radius of the largest disc that fits in `height` with its crown, leaving `besides` radii to spare. */
export const radiusInHeight = (height: number, besides = 0): number =>
  Math.min(height / (2 + CROWN.share + besides), (height - CROWN.least) / (2 + besides));

export const cornerOfCell = ({ width, height }: Size): number => Math.min(6, height / 5, width / 3);

/** The gap between a cell and an outline around it, which keeps the cell's own border visible. */
export const outsetOfCell = (height: number): number => (height > 40 ? 5 : 3.5);

/** The gap between a disc and its label or log. */
export const MARGIN_OF_DISC = 8;

/** The width of a timer, which runs along the inside of a disc's edge. */
export const rimWidth = (r: number): number => Math.max(2.5, r * 0.11);

/** A smaller disc has no room for anything but its server's name. */
export const MIN_RADIUS_FOR_NAME = 8.5;

/** The width of a name that any disc has room for, such as S10. */
export const SHORT_NAME = 22;

/** The width that a disc has for its server's name, which sits above the term and inside the timer. */
export const roomInDisc = (r: number): number => Math.max(SHORT_NAME, Math.min(1.45 * r, 2.6 * r - 28));

/** A smaller disc has no room for its term. */
export const MIN_RADIUS_FOR_TERM = 14.5;

/** A smaller disc has no room for its server's stored value, either alone or above the term. */
export const MIN_RADIUS_FOR_VALUE = { alone: 28, withTerm: 42 };

/**
 * The radius of a badge (a small disc without text, used outside the stage), and how far its crown extends above it.
 */
export const BADGE = { r: 6.5, crown: 9 };
