import { line } from 'd3';

const straight = line<readonly [x: number, y: number]>().digits(1);

/** The SVG path through points. A single point is a closed path, which round line caps show as a dot. */
export const polylinePath = (points: Iterable<readonly [x: number, y: number]>): string => straight(points) ?? '';
