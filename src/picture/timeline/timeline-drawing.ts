/** The marks of the timeline as shapes, which a canvas paints and an export writes as SVG. Lengths are CSS pixels. */

import type { ServerRolePeriod } from '../../engine/trace/trace-types';
import { BADGE } from '../marks/sizes';
import { hueIn } from '../primitives/canvas-styles';
import type { Point } from '../primitives/geometry';
import { circlePath, crossPath, crownPath, pausePath } from '../primitives/svg-paths';
import { faultTimes, type MessageLine, messageLineSegment, transitionDensity } from './message-lines';
import { termColors } from './palette';
import { type TimeAxis, type TimeWindow, timeToX } from './time-axis';
import {
  knownPartsOf,
  LANE_BADGE_WIDTH_PX,
  type LaneLabel,
  type LaneRole,
  laneLabels,
  lanePartitionLinesOf,
  laneRoleOf,
  rolePeriodsWithin,
  termChipWidth,
} from './timeline-lanes';
import type { TimelineView } from './timeline-view';

/** A path, or a line of text that's centered on `at`. */
export interface Shape {
  readonly d?: string;
  readonly text?: string;
  readonly at?: Point;
  readonly scale?: number;
  readonly fill?: string;
  readonly stroke?: string;
  readonly width?: number;
  readonly dash?: readonly number[];
  readonly opacity?: number;
}

export const SHAPE_FONT = '650 12px';

/** A lane's weight and dashes show the server's role. */
export const LANE_STYLES: Record<LaneRole, Pick<Shape, 'width' | 'dash'>> = {
  follower: { width: 1.8 },
  precandidate: { width: 2.6, dash: [2.6, 3.4] },
  candidate: { width: 5, dash: [6, 2.5] },
  leader: { width: 6.5 },
  paused: { width: 5, dash: [2, 2.5] },
  crashed: { width: 1.4, dash: [1.4, 4] },
};

/** Each lane's role periods in the window, up to a time. */
export const lanePeriodsOf = ({ axis, layout, trace }: TimelineView, upTo: number): (readonly ServerRolePeriod[])[] =>
  layout.lanes.map((_, i) =>
    rolePeriodsWithin(trace.spans[i] ?? [], { from: axis.from, to: Math.min(axis.to, upTo + 1) }),
  );

function lineAlong(axis: TimeAxis, { from, to }: TimeWindow, y: number, style: Shape): Shape[] {
  const [left, right] = [Math.max(axis.left, timeToX(axis, from)), Math.min(axis.right, timeToX(axis, to))];
  return right <= left ? [] : [{ d: `M${left} ${y}H${right}`, ...style }];
}

const colorsOf = ({ palette, trace }: TimelineView, term: number) => termColors(palette, hueIn(trace.kit, term));

/**
 * The lanes, their labels, and the partition lines. They reach to the end of the window, so that they don't need
 * repainting as the run grows.
 *
 * @param isDense whether a tint for the event rate stands in for the messages
 */
export function laneShapes(view: TimelineView, upTo: number, isDense: boolean): Shape[] {
  const { palette, axis, layout, trace } = view;
  const { lanes } = layout;
  if (lanes.length === 0) return [];
  const spans = lanePeriodsOf(view, upTo);
  const [top, bottom] = [lanes[0], lanes[lanes.length - 1]];
  const tint = (isDense ? transitionDensity(trace, axis) : []).flatMap(({ from, to, rate }) =>
    lineAlong(axis, { from, to: to >= trace.head.time ? axis.to : to }, (top + bottom) / 2, {
      stroke: palette.soft,
      width: bottom - top,
      opacity: Math.min(0.22, 0.05 + rate / 12_000),
    }),
  );
  const rails = lanePartitionLinesOf(trace.run, upTo).flatMap((rail) =>
    lineAlong(axis, rail, (lanes[rail.after - 1] + lanes[rail.after]) / 2, { stroke: palette.fault, width: 2.6 }),
  );
  const roles = lanes.flatMap((y, i) =>
    knownPartsOf(spans[i], trace, i + 1).flatMap((span) => {
      const stroke = span.status === 'up' ? colorsOf(view, span.term).line : palette.edge;
      return lineAlong(axis, span, y, { stroke, ...LANE_STYLES[laneRoleOf(span)] });
    }),
  );
  // Badges come last, so that they cover their neighbors' chips when the lanes are close together.
  const labels = lanes
    .flatMap((y, i) => laneLabels(spans[i], axis, trace.kit.hasRoles).map((label) => ({ label, y })))
    .sort((a, b) => Number(a.label.badge !== null) - Number(b.label.badge !== null))
    .flatMap(({ label, y }) => [
      ...badgeShapes(view, label, y, layout.badge / LANE_BADGE_WIDTH_PX),
      ...chipShapes(view, label, y, layout.chip),
    ]);
  return [...tint, ...rails, ...roles, ...labels];
}

/** The overview strip, which shows the whole run's leaders by term, its gaps without a leader, and its failures. */
export function overviewShapes(view: TimelineView, axis: TimeAxis, upTo: number): Shape[] {
  const { palette, layout, trace } = view;
  const height = layout.overviewHeight;
  const terms = trace.leadership.flatMap(({ from, leader, term }, i): Shape | [] => {
    const { fill, line } = colorsOf(view, term);
    const x = timeToX(axis, from);
    const width = Math.max(1, timeToX(axis, trace.leadership[i + 1]?.from ?? upTo) - x);
    const d = `M${x + 0.5} 0.5h${width - 1}V${height - 0.5}H${x + 0.5}Z`;
    return leader === null ? [] : { d, fill, stroke: width > 3 ? line : fill };
  });
  const faults = faultTimes(trace, upTo).map((time) => `M${timeToX(axis, time)} 0V${height}`);
  return [
    ...lineAlong(axis, { from: 0, to: upTo }, height / 2, { stroke: palette.soft }),
    ...lineAlong(axis, { from: upTo, to: axis.to }, height / 2, { stroke: palette.rule, width: 1.5 }),
    ...terms,
    { d: faults.join(''), stroke: palette.fault, width: 1.5 },
  ];
}

/** The equivalent of `ServerBadge`. */
function badgeShapes(view: TimelineView, { badge, ownTerm, x }: LaneLabel, y: number, scale: number): Shape[] {
  if (badge === null) return [];
  const { deep, fill, line } = colorsOf(view, badge === 'crashed' ? 0 : ownTerm);
  const { ink, surface, fault } = view.palette;
  const at = { x: x + LANE_BADGE_WIDTH_PX / 2, y };
  const shapes: Shape[] = [
    { d: circlePath(BADGE.r + 2), fill: surface },
    { d: circlePath(BADGE.r), fill: badge === 'leader' ? deep : fill, stroke: line },
  ];
  if (badge === 'crashed' || badge === 'paused')
    shapes.push({ d: badge === 'crashed' ? crossPath(3.5) : pausePath(3.5), stroke: fault, width: 2 });
  else if (badge !== 'follower')
    shapes.push({
      d: crownPath(BADGE.crown - 2.5),
      at: { ...at, y: y - (BADGE.r + 1.5) * scale },
      fill: badge === 'leader' ? ink : surface,
      stroke: ink,
      width: 1.2,
      dash: badge === 'precandidate' ? [2.4, 1.8] : [],
    });
  return shapes.map((shape) => ({ at, scale, ...shape }));
}

function chipShapes(view: TimelineView, { term, badge, x }: LaneLabel, y: number, height: number): Shape[] {
  if (term === null) return [];
  const { fill, line, ink } = colorsOf(view, term);
  const width = termChipWidth(term);
  const at = { x: x + (badge === null ? 0 : LANE_BADGE_WIDTH_PX - 1) + width / 2, y };
  const pill = (margin: number) => {
    const [r, half] = [Math.min(width, height) / 2 + margin, Math.max(0, width - height) / 2];
    return `M${-half} ${-r}H${half}a${r} ${r} 0 0 1 0 ${2 * r}H${-half}a${r} ${r} 0 0 1 0 ${-2 * r}Z`;
  };
  return [
    { at, d: pill(1.5), fill: view.palette.surface },
    { at, d: pill(-0.65), fill, stroke: line, width: 1.3 },
    { at: { ...at, y: y + 0.75 }, text: String(term), fill: ink },
  ];
}

/**
 * A message from lane to lane. Heartbeats are thinner and rejections are dashed. A lost message ends in a cross, unless
 * it was a heartbeat.
 */
export function messageShapes(view: TimelineView, line: MessageLine): Shape[] {
  const { palette, axis, layout } = view;
  const { x1, y1, x2: x, y2: y } = messageLineSegment(line, axis, layout.lanes);
  const stroke = colorsOf(view, line.term).line;
  // Use thinner lines when the lanes are close together, because there are more lines per pixel.
  const bold = layout.pitch < 18 ? 0.75 : 1;
  const dash = line.positive === false ? [3, 2.5] : line.kind === 'prevote' ? [1.5, 3] : [];
  const width = (line.kind === 'heartbeat' ? 0.7 : line.response ? 1.2 : 1.7) * bold;
  const shaft = { d: `M${x1} ${y1}L${x} ${y}`, stroke, width, dash };
  if (line.kind === 'heartbeat') return [shaft];
  if (line.fate === 'lost') return [shaft, { at: { x, y }, d: crossPath(3.4), stroke: palette.fault, width: 1.5 }];
  if (line.fate === 'unknown' || line.response) return [shaft];
  const length = Math.max(1, Math.hypot(x - x1, y - y1));
  const [ux, uy] = [((x - x1) / length) * bold, ((y - y1) / length) * bold];
  const head = `M${-6 * ux - 3 * uy} ${3 * ux - 6 * uy}L0 0L${3 * uy - 6 * ux} ${-6 * uy - 3 * ux}`;
  return [shaft, { at: { x, y }, d: head, stroke, width: 1.5 * bold }];
}
