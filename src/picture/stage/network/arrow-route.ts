/** The shape of an arrow, as a layout routes it. */
import type { Point } from '../../primitives/geometry';
import type { Arrow } from '../scene/exchanges';

export interface ArrowRoute {
  readonly arrow: Arrow;
  readonly d: string;
  /** The line as straight pieces, from its tail to its tip. */
  readonly points: readonly Point[];
  /** Where a lost message ends. */
  readonly cross?: Point | undefined;
  /** The places for its word, in order of preference. */
  readonly spots: readonly Spot[];
}

export interface Spot extends Point {
  /** Whether the word ends here, instead of being centered. */
  readonly isLeft?: boolean;
  /** Whether a word here would speak for the whole fan. */
  readonly isShared?: boolean;
}

/** The length of an arrowhead, and the distance from a cross's center to its sides. */
export const HEAD = 7;
export const CROSS = 4.2;
/** The distance from a lost message's tip to the center of its cross. */
export const BEFORE_CROSS = CROSS + 4;
