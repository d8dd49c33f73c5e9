import type { Box, Point, Size } from '../primitives/geometry';

/** Where the servers stand, as far as walls, gestures and overlays need to know. */
export interface ServerPlaces {
  readonly size: Size;
  /** The radius of a server, in pixels. */
  readonly r: number;
  readonly center: Point;
  /** Index 0 is S1. */
  readonly places: readonly Point[];
  /** With their indexes. */
  readonly logs?: readonly Box[];
  /** Logs and words. A wall avoids them where it can. */
  readonly obstacles?: readonly Box[];
  /** A wall ends before them. */
  readonly clientBoxes?: readonly Box[];
}
