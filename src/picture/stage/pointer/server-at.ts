import type { ServerId } from '../../../engine/cluster-model';
import { distance, type Point } from '../../primitives/geometry';
import type { StageLayout } from '../layout/stage-layout';

export const reachOf = ({ r }: StageLayout): number => Math.max(22, r + 5);

/**
 * Finds the server on which a drag starts or ends. Fingers miss the end by more, and when the stage is arranged in
 * rows, a drag can end anywhere on a server's row.
 */
export function serverAt(layout: StageLayout, point: Point, isEnd = false): ServerId | null {
  const isRow = isEnd && layout.arrangement === 'rows';
  const gapTo = (id: ServerId) => {
    const seat = layout.seats[id - 1];
    return isRow ? Math.abs(seat.y - point.y) : distance(seat, point);
  };
  const [nearest] = layout.seating.toSorted((a, b) => gapTo(a) - gapTo(b));
  return nearest !== undefined && gapTo(nearest) <= reachOf(layout) * (isEnd ? 1.6 : 1) ? nearest : null;
}
