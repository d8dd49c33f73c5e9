/**
 * Computes the space-time diagram's geometry for a time window. Times are in microseconds, and lengths in CSS pixels.
 */
import type { EventTable } from '../../engine/trace/event-table';
import type { Trace } from '../../engine/trace/trace-types';
import { type TimeAxis, type TimeWindow, timeToX } from '../timeline/time-axis';
import { type TimeTickLayout, timeAxisTicks } from '../timeline/time-ticks';
import type { PlacedTimelineMarker } from '../timeline/timeline-lanes';
import {
  type LaneLabel,
  type LanePartitionLine,
  laneLabels,
  lanePartitionLinesOf,
  rolePeriodsWithin,
} from '../timeline/timeline-lanes';
import {
  type BlockedLinkLaneMarker,
  type BlockedLinkPeriod,
  blockedLinkLaneMarkers,
  blockedLinkPeriods,
} from './blocked-link-markers';
import { AXIS_FOLD_WIDTH_PX, axisFoldsAtScale, foldedTimeAxis, type TimeViewport } from './collapse-idle-time';
import { type LaneEventDot, laneEventDots, spacetimeKeyMomentMarkers } from './spacetime-event-markers';
import type { SpacetimeLayout } from './spacetime-lanes';
import { type LaneSegment, laneSegments, rolePeriodsWorthLabeling } from './spacetime-lanes';
import { spacetimeLines, type VisibleMessageLines } from './spacetime-lines';

export interface SpacetimeLane {
  readonly y: number;
  /** Empty for clients, which have no roles. */
  readonly runs: readonly LaneSegment[];
  readonly labels: readonly LaneLabel[];
}

interface FoldMark {
  readonly x: number;
  readonly width: number;
  readonly from: number;
  readonly to: number;
}

export interface SpacetimeScene extends VisibleMessageLines {
  readonly axis: TimeAxis;
  readonly layout: SpacetimeLayout;
  readonly lanes: readonly SpacetimeLane[];
  readonly rails: readonly LanePartitionLine[];
  /** The links that are cut or held in one direction. `gates` are their markers beside the lanes. */
  readonly barred: readonly BlockedLinkPeriod[];
  readonly gates: readonly BlockedLinkLaneMarker[];
  readonly folds: readonly FoldMark[];
  readonly dots: readonly LaneEventDot[];
  readonly marks: readonly PlacedTimelineMarker[];
  readonly ticks: TimeTickLayout;
  /** The time up to which the run is known. */
  readonly known: number;
}

export interface SpacetimeSceneOptions {
  readonly trace: Trace;
  readonly eventTable: EventTable;
  readonly view: TimeViewport;
  readonly layout: SpacetimeLayout;
  /** The periods to fold. */
  readonly quiet: readonly TimeWindow[];
  /** Whether to show every message, however crowded the window is. */
  readonly everything?: boolean;
}

/** Blocked-link periods narrower than this get no text, and are merged if they're adjacent. */
const MIN_GATE_WIDTH_PX = 6;

export function spacetimeScene(wish: SpacetimeSceneOptions): SpacetimeScene {
  const { trace, eventTable, view, layout, quiet } = wish;
  const axis = foldedTimeAxis(view, quiet, layout.left, layout.right);
  const known = trace.horizon;
  const perPixel = view.span / (axis.right - axis.left);
  const near = axisFoldsAtScale(quiet, perPixel).filter(({ from, to }) => to > axis.from && from < axis.to);
  const seen = { from: axis.from, to: Math.min(known, axis.to) };
  const lines = { perMillisecond: 1000 / perPixel, folds: near, everything: wish.everything };
  return {
    ...spacetimeLines(trace, eventTable, axis, layout, lines),
    axis,
    layout,
    lanes: layout.lanes.map((y, i) => laneOf(trace, i, y, axis, layout, known)),
    rails: lanePartitionLinesOf(trace.run, Math.min(known, axis.to)).filter(({ to }) => to > axis.from),
    barred: blockedLinkPeriods(trace.run, seen),
    gates: blockedLinkLaneMarkers(trace.run, layout.servers, seen, MIN_GATE_WIDTH_PX * perPixel),
    folds: near.map(({ from, to }) => ({ x: timeToX(axis, from), width: AXIS_FOLD_WIDTH_PX, from, to })),
    dots: laneEventDots(eventTable, axis, layout),
    marks: spacetimeKeyMomentMarkers(trace, eventTable, axis),
    ticks: ticksOf(axis, near),
    known,
  };
}

function laneOf(
  trace: Trace,
  i: number,
  y: number,
  axis: TimeAxis,
  layout: SpacetimeLayout,
  known: number,
): SpacetimeLane {
  if (i >= layout.servers) return { y, runs: [], labels: [] };
  const spans = rolePeriodsWithin(trace.spans[i] ?? [], { from: axis.from, to: Math.min(axis.to, known + 1) });
  return {
    y,
    runs: laneSegments(spans, axis, known),
    labels: laneLabels(rolePeriodsWorthLabeling(spans, axis), axis, trace.kit.hasRoles),
  };
}

/** Chooses ticks at round times for each stretch between folds, leaving out any that would be too close together. */
function ticksOf(axis: TimeAxis, folds: readonly TimeWindow[]): TimeTickLayout {
  if (folds.length === 0) return timeAxisTicks(axis);
  const starts = [axis.from, ...folds.map(({ to }) => to)];
  const ends = [...folds.map(({ from }) => from), axis.to];
  const rows = starts.flatMap((from, i) => {
    const to = ends[i];
    return to <= from ? [] : [timeAxisTicks({ from, to, left: timeToX(axis, from), right: timeToX(axis, to) })];
  });
  const unit = rows.at(-1)?.unit ?? 'ms';
  let free = Number.NEGATIVE_INFINITY;
  const ticks = rows
    .filter((row) => row.unit === unit)
    .flatMap((row) => row.ticks)
    .filter(({ x }) => {
      if (x < free) return false;
      free = x + 52;
      return true;
    });
  return { unit, ticks };
}
