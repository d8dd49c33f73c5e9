/** Draws the marks of the timeline on a canvas. Lengths are CSS pixels. */

import type { ServerRolePeriod } from '../../engine/trace/trace-types';
import { BADGE } from '../marks/sizes';
import { cachedPath2D } from '../primitives/canvas-styles';
import type { Point } from '../primitives/geometry';
import { circlePath, crossPath, crownPath, pausePath } from '../primitives/svg-paths';
import { type MessageLine, messageLineSegment } from './message-lines';
import type { Context2D } from './offscreen-canvas';
import { type CanvasPalette, termColors } from './palette';
import { type TimeAxis, timeToX } from './time-axis';
import type { TimelineLayout } from './timeline-lanes';
import {
  LANE_BADGE_WIDTH_PX,
  type LaneLabel,
  type LanePartitionLine,
  type LaneRole,
  laneRoleOf,
  termChipWidth,
} from './timeline-lanes';

export function drawTimelineLane(
  pen: Context2D,
  palette: CanvasPalette,
  axis: TimeAxis,
  span: ServerRolePeriod,
  y: number,
): void {
  const authority = laneRoleOf(span);
  const from = Math.max(axis.left, timeToX(axis, span.from));
  const to = Math.min(axis.right, timeToX(axis, span.to));
  if (to <= from) return;
  const [color, width, dash] = laneStyle(palette, authority, span.term);
  pen.strokeStyle = color;
  pen.lineWidth = width;
  pen.setLineDash(dash);
  pen.lineDashOffset = from % 64;
  pen.beginPath();
  pen.moveTo(from, y);
  pen.lineTo(to, y);
  pen.stroke();
  pen.setLineDash([]);
}

/** A lane's weight and dashes show the server's role. */
const LANE_STYLES: Record<LaneRole, [width: number, dash: number[]]> = {
  follower: [1.8, []],
  precandidate: [2.6, [2.6, 3.4]],
  candidate: [5, [6, 2.5]],
  leader: [6.5, []],
  paused: [5, [2, 2.5]],
  crashed: [1.4, [1.4, 4]],
};

function laneStyle(palette: CanvasPalette, role: LaneRole, term: number): [string, number, number[]] {
  const isStopped = role === 'paused' || role === 'crashed';
  return [isStopped ? palette.edge : termColors(palette, term).line, ...LANE_STYLES[role]];
}

export function drawLaneLabel(
  pen: Context2D,
  palette: CanvasPalette,
  layout: Pick<TimelineLayout, 'badge' | 'chip'>,
  label: LaneLabel,
  y: number,
): void {
  let { x } = label;
  if (label.badge !== null) {
    drawBadge(pen, palette, label, { x: x + LANE_BADGE_WIDTH_PX / 2, y }, layout.badge / LANE_BADGE_WIDTH_PX);
    x += LANE_BADGE_WIDTH_PX - 1;
  }
  if (label.term !== null) drawChip(pen, palette, label.term, x, y, layout.chip);
}

/** Draws the canvas equivalent of `ServerBadge`. */
function drawBadge(pen: Context2D, palette: CanvasPalette, label: LaneLabel, at: Point, scale: number): void {
  const { badge, ownTerm } = label;
  const { deep, fill, line } = termColors(palette, badge === 'crashed' ? 0 : ownTerm);
  const { ink, surface, fault } = palette;
  pen.save();
  pen.translate(at.x, at.y);
  pen.scale(scale, scale);
  drawShape(pen, circlePath(BADGE.r + 1.5), surface, surface, 1);
  drawShape(pen, circlePath(BADGE.r), badge === 'leader' ? deep : fill, line, 1);
  if (badge === 'crashed' || badge === 'paused') {
    drawShape(pen, badge === 'crashed' ? crossPath(3.5) : pausePath(3.5), null, fault, 2);
  } else if (badge !== 'follower') {
    pen.translate(0, -BADGE.r - 1.5);
    pen.setLineDash(badge === 'precandidate' ? [2.4, 1.8] : []);
    drawShape(pen, crownPath(BADGE.crown - 2.5), badge === 'leader' ? ink : surface, ink, 1.2);
  }
  pen.restore();
}

/** @param d SVG path data */
function drawShape(pen: Context2D, d: string, fill: string | null, line: string, width: number): void {
  const shape = cachedPath2D(d);
  if (fill !== null) {
    pen.fillStyle = fill;
    pen.fill(shape);
  }
  pen.strokeStyle = line;
  pen.lineWidth = width;
  pen.stroke(shape);
}

function drawChip(pen: Context2D, palette: CanvasPalette, term: number, x: number, y: number, height: number): void {
  const { fill, line, ink } = termColors(palette, term);
  const width = termChipWidth(term);
  pen.fillStyle = palette.surface;
  pen.beginPath();
  pen.roundRect(x - 1.5, y - height / 2 - 1.5, width + 3, height + 3, height);
  pen.fill();
  pen.fillStyle = fill;
  pen.strokeStyle = line;
  pen.lineWidth = 1.3;
  pen.beginPath();
  pen.roundRect(x + 0.65, y - height / 2 + 0.65, width - 1.3, height - 1.3, height);
  pen.fill();
  pen.stroke();
  drawText(pen, palette, String(term), x + width / 2, y, ink);
}

function drawText(pen: Context2D, palette: CanvasPalette, text: string, x: number, y: number, color: string): void {
  pen.font = `650 12px ${palette.font}`;
  pen.textAlign = 'center';
  pen.textBaseline = 'middle';
  pen.fillStyle = color;
  pen.fillText(text, x, y + 0.75);
}

/**
 * Draws a message from lane to lane. Heartbeats are thinner and rejections are dashed. A lost message ends in a cross,
 * unless it was a heartbeat.
 */
export function drawMessageLine(
  pen: Context2D,
  palette: CanvasPalette,
  axis: TimeAxis,
  layout: TimelineLayout,
  line: MessageLine,
): void {
  const { x1, y1, x2: x, y2: y } = messageLineSegment(line, axis, layout.lanes);
  const isHeartbeat = line.kind === 'heartbeat';
  pen.strokeStyle = termColors(palette, line.term).line;
  // Use thinner lines when the lanes are close together, because there are more lines per pixel.
  const bold = layout.pitch < 18 ? 0.75 : 1;
  pen.lineWidth = (isHeartbeat ? 0.7 : line.response ? 1.2 : 1.7) * bold;
  pen.setLineDash(line.positive === false ? [3, 2.5] : line.kind === 'prevote' ? [1.5, 3] : []);
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(x, y);
  pen.stroke();
  pen.setLineDash([]);
  const isCutShort = line.fate === 'lost' || line.fate === 'unknown';
  if (!isCutShort && !isHeartbeat && !line.response) drawArrowHead(pen, x - x1, y - y1, x, y, bold);
  if (line.fate === 'lost' && !isHeartbeat) drawCross(pen, palette, x, y);
}

function drawArrowHead(pen: Context2D, dx: number, dy: number, x: number, y: number, bold: number): void {
  const length = Math.max(1, Math.hypot(dx, dy));
  const [ux, uy] = [(dx / length) * bold, (dy / length) * bold];
  pen.lineWidth = 1.5 * bold;
  pen.beginPath();
  pen.moveTo(x - 6 * ux - 3 * uy, y - 6 * uy + 3 * ux);
  pen.lineTo(x, y);
  pen.lineTo(x - 6 * ux + 3 * uy, y - 6 * uy - 3 * ux);
  pen.stroke();
}

function drawCross(pen: Context2D, palette: CanvasPalette, x: number, y: number): void {
  pen.strokeStyle = palette.fault;
  pen.lineWidth = 1.5;
  pen.beginPath();
  for (const side of [3.4, -3.4]) {
    pen.moveTo(x - side, y - 3.4);
    pen.lineTo(x + side, y + 3.4);
  }
  pen.stroke();
}

export function drawPartitionLine(
  pen: Context2D,
  palette: CanvasPalette,
  axis: TimeAxis,
  layout: Pick<TimelineLayout, 'lanes'>,
  rail: LanePartitionLine,
): void {
  const from = Math.max(axis.left, timeToX(axis, rail.from));
  const to = Math.min(axis.right, timeToX(axis, rail.to));
  if (to <= from) return;
  const y = (layout.lanes[rail.after - 1] + layout.lanes[rail.after]) / 2;
  pen.strokeStyle = palette.fault;
  pen.lineWidth = 2.6;
  pen.beginPath();
  pen.moveTo(from, y);
  pen.lineTo(to, y);
  pen.stroke();
}
