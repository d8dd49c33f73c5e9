/** Finds the event or message at a point of the diagram. */
import type { EventTable } from '../../engine/trace/event-table';
import { lowerBound } from '../../engine/trace/event-table-columns';
import { laneOfServerOrClient } from '../../picture/diagram/spacetime-lanes';
import type { SpacetimeScene } from '../../picture/diagram/spacetime-scene';
import type { Point } from '../../picture/primitives/geometry';
import { nearestMessageLine } from '../../picture/timeline/message-lines';
import { timeToX, xToTime } from '../../picture/timeline/time-axis';
import { LANE_BADGE_WIDTH_PX } from '../../picture/timeline/timeline-lanes';

/** A message's index in the event table, or an event's row. Each is -1 if it wasn't hit. */
export interface DiagramHit {
  readonly message: number;
  readonly row: number;
}

export const NO_DIAGRAM_HIT: DiagramHit = { message: -1, row: -1 };

/** How close a click must be to an event on a lane, in pixels. */
const HIT_RADIUS_PX = 9;
/** Routine events count as this many pixels farther away, so that a click prefers a notable one. */
const NO_EFFECT_PENALTY_PX = 3;

/** Finds what's at a point. Events take precedence over messages, whose lines start and end at events. */
export function hitTestDiagram(eventTable: EventTable, scene: SpacetimeScene, point: Point): DiagramHit {
  const { axis, layout, lines } = scene;
  if (point.x < axis.left || point.x > axis.right) return NO_DIAGRAM_HIT;
  const row = eventAt(eventTable, scene, point);
  if (row >= 0) return { message: -1, row };
  const line = nearestMessageLine(lines, axis, layout.lanes, point);
  return line === null ? NO_DIAGRAM_HIT : { message: line.message, row: -1 };
}

function eventAt({ events }: EventTable, { axis, layout, lanes }: SpacetimeScene, { x, y }: Point): number {
  const lane = layout.lanes.findIndex((middle) => Math.abs(middle - y) <= HIT_RADIUS_PX) + 1;
  if (lane === 0) return -1;
  // A badge stands for the event that caused it, whatever else happened nearby.
  const label = lanes[lane - 1].labels.find(
    (one) => one.badge !== null && x >= one.x && x <= one.x + LANE_BADGE_WIDTH_PX,
  );
  if (label !== undefined && label.at >= axis.from) {
    for (let row = lowerBound(events.at, events.count, label.at); events.at[row] === label.at; row++)
      if (events.place[row] === lane) return row;
  }
  const end = lowerBound(events.at, events.count, xToTime(axis, x + HIT_RADIUS_PX));
  let best = -1;
  let least = HIT_RADIUS_PX;
  for (let row = lowerBound(events.at, events.count, xToTime(axis, x - HIT_RADIUS_PX)); row < end; row++) {
    if (laneOfServerOrClient(layout, events.place[row]) !== lane) continue;
    const away = Math.abs(timeToX(axis, events.at[row]) - x) + (events.notable[row] === 1 ? 0 : NO_EFFECT_PENALTY_PX);
    if (away < least) [best, least] = [row, away];
  }
  return best;
}

/** The IDs of the clients that appear in the event table, in order. */
export function clientIdsIn({ events }: EventTable): readonly number[] {
  const found = new Set<number>();
  for (let row = 0; row < events.count; row++) if (events.place[row] < 0) found.add(-events.place[row]);
  return [...found].sort((a, b) => a - b);
}
