/**
 * Positions the events that prove a safety violation on the timeline. Times are in microseconds, and lengths in pixels.
 */

import type { ServerId } from '../../engine/cluster-model';
import { polylinePath } from '../primitives/polyline';
import { type TimeAxis, timeToX } from './time-axis';
import type { TimelineLayout } from './timeline-lanes';

/** A transition that's part of a proof. If `server` is null, it belongs to a client. */
export interface ViolationProofEvent {
  readonly at: number;
  readonly server: ServerId | null;
}

interface ProofMark<Part extends ViolationProofEvent> {
  readonly part: Part;
  /**
   * The part's number in the proof, counting from 1 in time order. Merged parts list all their numbers, as in "2, 3".
   */
  readonly tag: string;
  readonly x: number;
  readonly y: number;
  /** Other parts at about the same position, merged into this one. */
  readonly others: readonly Part[];
}

/**
 * Marks closer than this are merged, because their numbers would overlap. Each extra number needs `NUMBER_WIDTH_PX`
 * more.
 */
const MERGE_DISTANCE_PX = 18;
const NUMBER_WIDTH_PX = 14;

/** Lays out the marks in the window, and a path through them. A server's mark goes on its lane, and a client's goes below the lanes. */
export function violationProofLayout<Part extends ViolationProofEvent>(
  parts: readonly Part[],
  axis: TimeAxis,
  layout: Pick<TimelineLayout, 'lanes' | 'badge' | 'marks'>,
) {
  const marks: ProofMark<Part>[] = [];
  parts.forEach((part, i) => {
    if (part.at < axis.from || part.at > axis.to) return;
    const x = timeToX(axis, part.at);
    const y = part.server === null ? layout.marks : (layout.lanes[part.server - 1] ?? 0);
    const near = marks.findIndex(
      (mark) => mark.y === y && Math.abs(mark.x - x) < MERGE_DISTANCE_PX + NUMBER_WIDTH_PX * mark.others.length,
    );
    if (near < 0) {
      marks.push({ part, tag: String(i + 1), x, y, others: [] });
      return;
    }
    const { tag, others, ...mark } = marks[near];
    marks[near] = { ...mark, tag: `${tag}, ${i + 1}`, others: [...others, part] };
  });
  const path = polylinePath(marks.map(({ x, y }) => [x, y]));
  return { marks, radius: layout.badge / 2 + 2, path: marks.length > 1 ? path : '' };
}
