/** The geometry of the space-time diagram for a window. Times are microseconds, lengths CSS pixels. */
import type { EventTable } from '../../../engine/trace/event-table';
import type { Trace } from '../../../engine/trace/trace';
import { FOLD_WIDTH, foldedAxis, foldsAt, type TimeViewport } from './axis-folding';
import { type BlockedLinkPeriod, blockedLinkPeriods, type LaneGate, laneGates } from './spacetime-gates';
import type { SpacetimeLayout } from './spacetime-lanes';
import { type LaneSegment, laneSegments, spansWorthLabelling } from './spacetime-lanes';
import { type ShownLines, spacetimeLines } from './spacetime-lines';
import { type LaneDot, laneDots, spacetimeMarks } from './spacetime-marks';
import { type TimeAxis, type TimeWindow, timeToX } from './time-axis';
import { type TickRow, tickRow } from './time-ticks';
import type { PlacedMarker } from './timeline-lanes';
import { type LaneLabel, type LaneRail, laneLabels, partitionRailsOf, spansWithin } from './timeline-lanes';

export interface SceneLane {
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

export interface SpacetimeScene extends ShownLines {
  readonly axis: TimeAxis;
  readonly layout: SpacetimeLayout;
  readonly lanes: readonly SceneLane[];
  readonly rails: readonly LaneRail[];
  /** Links that are cut or held one way, and their marks next to the lanes. */
  readonly barred: readonly BlockedLinkPeriod[];
  readonly gates: readonly LaneGate[];
  readonly folds: readonly FoldMark[];
  readonly dots: readonly LaneDot[];
  readonly marks: readonly PlacedMarker[];
  readonly ticks: TickRow;
  /** How far the run is known. */
  readonly known: number;
  readonly hasLetters: boolean;
}

export interface SpacetimeSceneOptions {
  readonly trace: Trace;
  readonly chronicle: EventTable;
  readonly view: TimeViewport;
  readonly layout: SpacetimeLayout;
  /** The periods to fold. */
  readonly quiet: readonly TimeWindow[];
  /** Shows all messages, however crowded the window is. */
  readonly everything?: boolean;
}

/** Shorter periods of blocked links are drawn together. */
const MIN_GATE_WIDTH_PX = 6;

export function spacetimeScene(wish: SpacetimeSceneOptions): SpacetimeScene {
  const { trace, chronicle, view, layout, quiet } = wish;
  const axis = foldedAxis(view, quiet, layout.left, layout.right);
  const known = trace.horizon;
  const perPixel = view.span / (axis.right - axis.left);
  const near = foldsAt(quiet, perPixel).filter(({ from, to }) => to > axis.from && from < axis.to);
  const seen = { from: axis.from, to: Math.min(known, axis.to) };
  const lines = { perMillisecond: 1000 / perPixel, folds: near, everything: wish.everything };
  return {
    ...spacetimeLines(trace.run, chronicle, axis, layout, lines),
    axis,
    layout,
    lanes: layout.lanes.map((y, i) => laneOf(trace, i, y, axis, layout, known)),
    rails: partitionRailsOf(trace.run, Math.min(known, axis.to)).filter(({ to }) => to > axis.from),
    barred: blockedLinkPeriods(trace.run, seen),
    gates: laneGates(trace.run, layout.servers, seen, MIN_GATE_WIDTH_PX * perPixel),
    folds: near.map(({ from, to }) => ({ x: timeToX(axis, from), width: FOLD_WIDTH, from, to })),
    dots: laneDots(chronicle, axis, layout),
    marks: spacetimeMarks(trace, chronicle, axis),
    ticks: ticksOf(axis, near),
    known,
    hasLetters: trace.kit.hasRoles,
  };
}

function laneOf(trace: Trace, i: number, y: number, axis: TimeAxis, layout: SpacetimeLayout, known: number): SceneLane {
  if (i >= layout.servers) return { y, runs: [], labels: [] };
  const spans = spansWithin(trace.spans[i] ?? [], { from: axis.from, to: Math.min(axis.to, known + 1) });
  return {
    y,
    runs: laneSegments(spans, axis, known),
    labels: laneLabels(spansWorthLabelling(spans, axis), axis, trace.kit.hasRoles),
  };
}

/** Ticks at round times that suit each part between folds, never too close together. */
function ticksOf(axis: TimeAxis, folds: readonly TimeWindow[]): TickRow {
  if (folds.length === 0) return tickRow(axis);
  const starts = [axis.from, ...folds.map(({ to }) => to)];
  const ends = [...folds.map(({ from }) => from), axis.to];
  const rows = starts.flatMap((from, i) => {
    const to = ends[i];
    return to <= from ? [] : [tickRow({ from, to, left: timeToX(axis, from), right: timeToX(axis, to) })];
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
