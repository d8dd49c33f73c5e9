/** Finds the key moments in a time window, and the events to mark on the lanes. */
import type { EventTable } from '../../engine/trace/event-table';
import { EVENT_SYMBOLS, type EventSymbol, lowerBound } from '../../engine/trace/event-table-columns';
import type { Trace } from '../../engine/trace/trace-types';
import { type TimeAxis, timeToX } from '../timeline/time-axis';
import {
  MIN_MARKER_GAP,
  type PlacedTimelineMarker,
  placeTimelineMarkers,
  type TimelineMarker,
  timelineMarkersWithin,
} from '../timeline/timeline-lanes';
import { laneOfServerOrClient, type SpacetimeLayout } from './spacetime-lanes';

/** An important event on a lane. */
export interface LaneEventDot {
  readonly row: number;
  readonly x: number;
  readonly lane: number;
  readonly sign: EventSymbol;
}

/** With more key moments than this, they are first thinned out to one per column of MIN_MARKER_GAP pixels. */
const THINNING_THRESHOLD = 400;
/** If a window would have more event dots than this, none are drawn. */
const DOTS_MAX = 500;

/** The window's key moments and their positions. Where several would overlap, only the most important one is kept. */
export function spacetimeKeyMomentMarkers(
  trace: Trace,
  eventTable: EventTable,
  axis: TimeAxis,
): PlacedTimelineMarker[] {
  const to = Math.min(axis.to, eventTable.until);
  const moments = [...timelineMarkersWithin(trace, { from: axis.from, to }), ...commitsWithin(eventTable, axis)];
  if (moments.length <= THINNING_THRESHOLD) return placeTimelineMarkers(moments, axis);
  const columns = new Map<number, TimelineMarker[]>();
  for (const mark of moments) {
    const column = Math.floor((timeToX(axis, mark.at) - axis.left) / MIN_MARKER_GAP);
    const others = columns.get(column);
    if (others === undefined) columns.set(column, [mark]);
    else others.push(mark);
  }
  return [...columns].flatMap(([column, marks]) => {
    // Treat the column as one position, keeping the most important moment and counting the others.
    const [best] = placeTimelineMarkers(marks, { ...axis, left: axis.left, right: axis.left + 1, warp: undefined });
    return best === undefined
      ? []
      : [{ ...best, x: axis.left + (column + 0.5) * MIN_MARKER_GAP, others: marks.length - 1 }];
  });
}

/** The commits of leaders, at most one per pixel. */
function commitsWithin({ events }: EventTable, axis: TimeAxis): TimelineMarker[] {
  const { at, committed, commits, place, count } = events;
  const found: TimelineMarker[] = [];
  const end = lowerBound(at, count, axis.to + 1);
  const apart = (axis.to - axis.from) / Math.max(1, axis.right - axis.left);
  let last = Number.NEGATIVE_INFINITY;
  for (let row = lowerBound(at, count, axis.from); row < end; row++) {
    if (committed[row] === 0 || at[row] - last < apart) continue;
    last = at[row];
    const to = committed[row];
    found.push({ kind: 'commit', at: last, server: place[row], term: null, from: to - commits[row] + 1, to });
  }
  return found;
}

/** The dots for the notable events on the lanes, or none at all if there would be too many. */
export function laneEventDots({ events }: EventTable, axis: TimeAxis, layout: SpacetimeLayout): LaneEventDot[] {
  const { at, notable: telling, place, symbol: sign, count } = events;
  const end = lowerBound(at, count, axis.to + 1);
  const dots: LaneEventDot[] = [];
  for (let row = lowerBound(at, count, axis.from); row < end; row++) {
    const lane = telling[row] === 0 ? 0 : laneOfServerOrClient(layout, place[row]);
    if (lane === 0) continue;
    if (dots.length === DOTS_MAX) return [];
    dots.push({ row, x: timeToX(axis, at[row]), lane, sign: EVENT_SYMBOLS[sign[row]] });
  }
  return dots;
}
