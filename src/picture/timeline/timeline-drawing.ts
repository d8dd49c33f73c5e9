/** Draws the marks of the timeline on a canvas. Lengths are CSS pixels. */

import type { ServerRolePeriod } from '../../engine/trace/trace-types';
import type { DrawingContext } from '../diagram/display-list';
import { cachedPath2D } from '../primitives/canvas-styles';
import type { Point } from '../primitives/geometry';
import { MESSAGE_COLOR_BY_KIND, roleBadgePath } from '../primitives/message-glyphs';
import { type MessageLine, messageLineSegment } from './message-lines';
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

const SHAPES = {
  follower: 'circle',
  precandidate: 'diamond',
  candidate: 'diamond',
  leader: 'hexagon',
  crashed: 'octagon',
  paused: 'square',
} as const;

export function drawTimelineLane(
  pen: DrawingContext,
  palette: CanvasPalette,
  axis: TimeAxis,
  span: ServerRolePeriod,
  y: number,
): void {
  const authority = laneRoleOf(span);
  const from = Math.max(axis.left, timeToX(axis, span.from));
  const to = Math.min(axis.right, timeToX(axis, span.to));
  if (to <= from) return;
  const [color, width, dash] = laneStyle(palette, authority);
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

export function laneStyle(palette: CanvasPalette, authority: LaneRole): [string, number, number[]] {
  switch (authority) {
    case 'follower':
      return [palette.follower, 1.8, []];
    case 'precandidate':
      return [palette.candidate, 2.6, [2.6, 3.4]];
    case 'candidate':
      return [palette.candidate, 5, [6, 2.5]];
    case 'leader':
      return [palette.leader, 6.5, []];
    case 'paused':
      return [palette.paused, 5, [2, 2.5]];
    case 'crashed':
      return [palette.follower, 1.4, [1.4, 4]];
  }
}

export function drawLaneLabel(
  pen: DrawingContext,
  palette: CanvasPalette,
  layout: Pick<TimelineLayout, 'badge' | 'chip'> & { readonly hasLetters: boolean },
  label: LaneLabel,
  y: number,
): void {
  let { x } = label;
  if (label.badge !== null) {
    drawBadge(pen, palette, label.badge, { x: x + LANE_BADGE_WIDTH_PX / 2, y }, layout.badge / 2, layout.hasLetters);
    x += LANE_BADGE_WIDTH_PX - 1;
  }
  if (label.term !== null) drawChip(pen, palette, label.term, x, y, layout.chip);
}

function drawBadge(
  pen: DrawingContext,
  palette: CanvasPalette,
  authority: LaneRole,
  { x, y }: Point,
  r: number,
  hasLetter: boolean,
): void {
  const [fill, on] = badgeColors(palette, authority);
  pen.save();
  pen.translate(x, y);
  pen.fillStyle = palette.surface;
  pen.fill(cachedPath2D(roleBadgePath(SHAPES[authority], r + 1.8)));
  pen.fillStyle = fill;
  pen.fill(cachedPath2D(roleBadgePath(SHAPES[authority], r)));
  if (authority === 'follower' || authority === 'precandidate') {
    pen.strokeStyle = authority === 'follower' ? palette.follower : palette.candidate;
    pen.lineWidth = 1.5;
    pen.stroke(cachedPath2D(roleBadgePath(SHAPES[authority], r - 0.75)));
  }
  if (hasLetter || authority === 'crashed' || authority === 'paused') drawSign(pen, palette, authority, on, r);
  pen.restore();
}

function badgeColors(palette: CanvasPalette, authority: LaneRole): [string, string] {
  switch (authority) {
    case 'follower':
      return [palette.followerBody, palette.onFollower];
    case 'precandidate':
      return [palette.surface, palette.ink];
    case 'candidate':
      return [palette.candidate, palette.onCandidate];
    case 'leader':
      return [palette.leader, palette.onLeader];
    case 'paused':
      return [palette.paused, palette.onPaused];
    case 'crashed':
      return [palette.crashed, palette.onCrashed];
  }
}

function drawSign(pen: DrawingContext, palette: CanvasPalette, authority: LaneRole, color: string, r: number): void {
  pen.strokeStyle = color;
  pen.lineWidth = r * 0.24;
  pen.beginPath();
  if (authority === 'crashed') {
    const s = r * 0.38;
    drawCrossMark(pen, 0, 0, s);
  } else if (authority === 'paused') {
    pen.moveTo(-r * 0.28, -r * 0.42);
    pen.lineTo(-r * 0.28, r * 0.42);
    pen.moveTo(r * 0.28, -r * 0.42);
    pen.lineTo(r * 0.28, r * 0.42);
  } else {
    drawText(pen, palette, authority.charAt(0).toUpperCase(), 0, 0, color);
    return;
  }
  pen.stroke();
}

function drawChip(
  pen: DrawingContext,
  palette: CanvasPalette,
  term: number,
  x: number,
  y: number,
  height: number,
): void {
  const { fill, line, ink } = termColors(palette, term);
  const width = termChipWidth(term);
  pen.fillStyle = palette.surface;
  pen.beginPath();
  pen.roundRect(x - 1.5, y - height / 2 - 1.5, width + 3, height + 3, 4);
  pen.fill();
  pen.fillStyle = fill;
  pen.strokeStyle = line;
  pen.lineWidth = 1.3;
  pen.beginPath();
  pen.roundRect(x + 0.65, y - height / 2 + 0.65, width - 1.3, height - 1.3, 3);
  pen.fill();
  pen.stroke();
  drawText(pen, palette, String(term), x + width / 2, y, ink);
}

export function drawText(
  pen: DrawingContext,
  palette: CanvasPalette,
  text: string,
  x: number,
  y: number,
  color: string,
  weight = 650,
): void {
  pen.font = `${weight} 12px ${palette.font}`;
  pen.textAlign = 'center';
  pen.textBaseline = 'middle';
  pen.fillStyle = color;
  pen.fillText(text, x, y + 0.75);
}

/**
 * A message from lane to lane. Heartbeats are paler, refusals dashed, and lost messages end in a cross or a short bar.
 */
export function drawMessageLine(
  pen: DrawingContext,
  palette: CanvasPalette,
  axis: TimeAxis,
  layout: TimelineLayout,
  line: MessageLine,
): void {
  const { x1, y1, x2: x, y2: y } = messageLineSegment(line, axis, layout.lanes);
  const isHeartbeat = line.kind === 'heartbeat';
  const color = palette[MESSAGE_COLOR_BY_KIND[line.kind]];
  pen.globalAlpha = isHeartbeat ? palette.heartbeatAlpha : 1;
  pen.strokeStyle = color;
  // With lanes close together, there are many lines per pixel.
  const bold = layout.pitch < 18 ? 0.75 : 1;
  pen.lineWidth = (isHeartbeat ? 0.9 : line.response ? 1.2 : 1.7) * bold;
  pen.setLineDash(line.positive === false ? [3, 2.5] : line.kind === 'prevote' ? [1.5, 3] : []);
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(x, y);
  pen.stroke();
  pen.setLineDash([]);
  if (line.fate !== 'lost' && !isHeartbeat && !line.response) drawArrowHead(pen, x - x1, y - y1, x, y, bold);
  pen.globalAlpha = 1;
  if (line.fate === 'lost' && !isHeartbeat) drawCross(pen, palette, x, y);
}

export function drawArrowHead(pen: DrawingContext, dx: number, dy: number, x: number, y: number, bold: number): void {
  const length = Math.max(1, Math.hypot(dx, dy));
  const [ux, uy] = [(dx / length) * bold, (dy / length) * bold];
  pen.lineWidth = 1.5 * bold;
  pen.beginPath();
  pen.moveTo(x - 6 * ux - 3 * uy, y - 6 * uy + 3 * ux);
  pen.lineTo(x, y);
  pen.lineTo(x - 6 * ux + 3 * uy, y - 6 * uy - 3 * ux);
  pen.stroke();
}

function drawCross(pen: DrawingContext, palette: CanvasPalette, x: number, y: number): void {
  pen.strokeStyle = palette.fault;
  pen.lineWidth = 1.5;
  pen.beginPath();
  drawCrossMark(pen, x, y, 3.3);
  pen.stroke();
}

export function drawCrossMark(pen: DrawingContext, x: number, y: number, s: number): void {
  pen.moveTo(x - s, y - s);
  pen.lineTo(x + s, y + s);
  pen.moveTo(x + s, y - s);
  pen.lineTo(x - s, y + s);
}

export function drawPartitionLine(
  pen: DrawingContext,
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
  pen.lineWidth = 1.6;
  pen.beginPath();
  pen.moveTo(from, y);
  pen.lineTo(to, y);
  pen.stroke();
  pen.lineWidth = 4;
  pen.setLineDash([1.3, 6.2]);
  pen.beginPath();
  pen.moveTo(from, y + 2.4);
  pen.lineTo(to, y + 2.4);
  pen.stroke();
  pen.setLineDash([]);
}
