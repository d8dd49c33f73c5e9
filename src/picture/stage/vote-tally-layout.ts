/** The measures of a ballot strip: a pip for each voter, and a notch at the majority. */
import type { VoteTallyRow } from '../../engine/trace/decision-evidence';
import type { Size } from '../primitives/geometry';

export interface VoteTallyShape extends Size {
  /** The radius of a pip, and the distance between two. */
  readonly pip: number;
  readonly step: number;
  /** The height of a row. */
  readonly line: number;
  /** What a pip has room for, and in which size. */
  readonly label: 'name' | 'digit' | 'none';
  readonly font: number;
}

/** The least radii of pips that hold a name such as S3, and its digit alone, in letters of 12 pixels. */
export const MIN_VOTE_DOT_RADIUS_FOR_NAME = 9.5;
export const MIN_VOTE_DOT_RADIUS_FOR_DIGIT = 6.5;

const longest = (rows: readonly VoteTallyRow[]): number => Math.max(1, ...rows.map(({ votes }) => votes.length));

/** @param least the smallest font size, in pixels */
export function voteTallyShape(rows: readonly VoteTallyRow[], pip: number, least = 12): VoteTallyShape {
  const room = (pip * 12) / least;
  const label =
    room >= MIN_VOTE_DOT_RADIUS_FOR_NAME ? 'name' : room >= MIN_VOTE_DOT_RADIUS_FOR_DIGIT ? 'digit' : 'none';
  const step = pip * 2 + 3;
  const line = Math.max(10, pip * 2 + 5);
  return {
    pip,
    step,
    line,
    label,
    font: Math.max(least, pip * 1.15),
    width: step * longest(rows) + 4,
    height: line * rows.length,
  };
}
