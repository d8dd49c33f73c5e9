/** The parts of the state diagram. */
import type { LabelPlace } from '../marks/label';
import type { Box, Point } from '../primitives/geometry';

export const ROLES = ['follower', 'candidate', 'leader'] as const;

/** A box in the state diagram. A crashed server has no role, so it waits outside the role boxes. */
export type Station = (typeof ROLES)[number] | 'crashed';

export type ArrowName = 'timesOut' | 'again' | 'wins' | 'yields' | 'stepsDown' | 'restarts';

export interface RoleArrow {
  /** A cubic curve. */
  readonly curve: readonly [Point, Point, Point, Point];
  readonly label: LabelPlace;
}

export interface RolesDiagram {
  readonly boxes: Readonly<Record<Station, Box>>;
  readonly arrows: Readonly<Record<ArrowName, RoleArrow>>;
  /** The height of a role's name, at the top of its box. */
  readonly title: number;
  /** The radius of a server on an arrow, which is also the largest radius of a crashed one. */
  readonly small: number;
  /** The width of the name to the right of each disc, if the names aren't in the discs. */
  readonly name?: number;
}

/** `name` is the width left for the server's name to the right of the disc. */
export type Disc = Point & { readonly r: number; readonly name?: number };
