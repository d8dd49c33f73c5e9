/**
 * Draws the space-time diagram on a canvas. Lengths are in CSS pixels. Lines are stroked one at a time, because a
 * single path of a thousand crossing lines takes 20 to 140 ms, while a thousand separate strokes take 4 to 8 ms.
 */
import type { EventSymbol } from '../../engine/trace/event-table-columns';
import { estimateTextWidth, type Point } from '../primitives/geometry';
import { checkPath, circlePath, crossPath, questionPath } from '../primitives/svg-paths';
import { type LineSegment, messageLineSegment } from '../timeline/message-lines';
import { type CanvasPalette, termColors } from '../timeline/palette';
import { timeToX } from '../timeline/time-axis';
import type { TimeTickLayout } from '../timeline/time-ticks';
import {
  drawArrowHead,
  drawCross,
  drawLaneLabel,
  drawPartitionLine,
  drawShape,
  drawText,
  laneStyle,
} from '../timeline/timeline-drawing';
import { laneLabelWidth } from '../timeline/timeline-lanes';
import type { DrawingContext } from './display-list';
import { DENSITY_BIN_WIDTH_PX, type SpacetimeLine } from './spacetime-lines';
import type { SpacetimeLane, SpacetimeScene } from './spacetime-scene';

/** Says which parts of the diagram are highlighted. The rest is dimmed. */
export interface SpacetimeHighlights {
  /** Whether a message is highlighted, by its index in the event table. */
  line(message: number): boolean;
  /** Whether an event is highlighted, by its row. */
  dot(row: number): boolean;
  /** The highlighted parts of a lane, in microseconds. Lanes start at 1. */
  lane(lane: number): readonly { readonly from: number; readonly to: number }[];
}

export interface SpacetimeDrawOptions {
  readonly palette: CanvasPalette;
  readonly ratio: number;
  /** The position of the selected event. */
  readonly chosen: Point | null;
  /** The messages to emphasize, which are the selected event's and the one under the pointer. */
  readonly strong: ReadonlySet<number>;
  readonly lit: SpacetimeHighlights | null;
  /** Formats the duration of a fold. */
  readonly foldText: (length: number) => string;
  /** Formats a tick's label. Only the first tick shows the unit. */
  readonly tickText: (text: string, unit: TimeTickLayout['unit'], isFirst: boolean) => string;
}

/** The opacity of everything that is not highlighted. */
const DIMMED_OPACITY = 0.16;
/** A line must be at least this long to show its message's symbol. If there are too many lines, none shows a symbol. */
const MIN_LINE_LENGTH_FOR_SIGN = 58;
const MAX_LINES_WITH_SIGNS = 160;

export function drawSpacetime(pen: DrawingContext, scene: SpacetimeScene, options: SpacetimeDrawOptions): void {
  const { axis, layout } = scene;
  pen.save();
  pen.scale(options.ratio, options.ratio);
  drawTicks(pen, scene, options);
  pen.save();
  pen.beginPath();
  pen.rect(axis.left, 0, axis.right - axis.left, layout.height);
  pen.clip();
  drawGround(pen, scene, options);
  if (options.lit === null) drawAll(pen, scene, options, null);
  else {
    pen.globalAlpha = DIMMED_OPACITY;
    drawAll(pen, scene, options, false);
    pen.globalAlpha = 1;
    drawAll(pen, scene, options, true);
  }
  pen.restore();
  drawGates(pen, scene, options);
  drawLabels(pen, scene, options);
  drawFolds(pen, scene, options);
  drawChosen(pen, scene, options);
  pen.restore();
}

/** @param lit true to draw only the highlighted parts, false to draw only the rest, or null to draw everything */
function drawAll(pen: DrawingContext, scene: SpacetimeScene, options: SpacetimeDrawOptions, lit: boolean | null): void {
  const chosen = (line: SpacetimeLine) => lit === null || options.lit?.line(line.message) === lit;
  drawLines(pen, scene, options, lit === null ? scene.lines : scene.lines.filter(chosen));
  scene.lanes.forEach((lane, i) => {
    // Draw the whole lane in the dimmed pass, and then its highlighted parts on top.
    if (lit !== true) drawLane(pen, scene, options, lane, i);
    else for (const stretch of options.lit?.lane(i + 1) ?? []) drawLitLane(pen, scene, options, lane, i, stretch);
  });
  for (const { row, x, lane, sign } of scene.dots) {
    if (lit === null || options.lit?.dot(row) === lit)
      drawDot(pen, options.palette, x, scene.layout.lanes[lane - 1], sign);
  }
}

/**
 * Draws an event as a solid dot. An event of the election timer gets a hollow dot instead, a snapshot gets bars, and a
 * membership change gets a plus sign.
 */
function drawDot(pen: DrawingContext, palette: CanvasPalette, x: number, y: number, sign: EventSymbol): void {
  pen.fillStyle = palette.ink;
  if (sign === 'plain' || sign === 'timer') {
    disc(pen, x, y, sign === 'timer' ? 3.4 : 2.4);
    if (sign === 'timer') pen.fillStyle = palette.surface;
    pen.fill();
    pen.strokeStyle = palette.ink;
    pen.lineWidth = 1.4;
    if (sign === 'timer') pen.stroke();
    return;
  }
  pen.fillStyle = palette.surface;
  pen.fillRect(x - 6.5, y - 6.5, 13, 13);
  pen.fillStyle = palette.ink;
  if (sign === 'snapshot') for (const dy of [-4.4, -1, 2.4]) pen.fillRect(x - 5, y + dy, 10, 2);
  else {
    pen.fillRect(x - 4.5, y - 1, 9, 2);
    pen.fillRect(x - 1, y - 4.5, 2, 9);
  }
}

function drawLitLane(
  pen: DrawingContext,
  scene: SpacetimeScene,
  options: SpacetimeDrawOptions,
  lane: SpacetimeLane,
  i: number,
  { from, to }: { readonly from: number; readonly to: number },
): void {
  const { axis, layout } = scene;
  const [x1, x2] = [
    Math.max(axis.left, timeToX(axis, from)),
    Math.min(axis.right, timeToX(axis, Math.min(to, scene.known))),
  ];
  if (x2 <= x1) return;
  pen.save();
  pen.beginPath();
  pen.rect(x1, layout.lanes[i] - 12, x2 - x1, 24);
  pen.clip();
  drawLane(pen, scene, options, lane, i);
  pen.restore();
}

function disc(pen: DrawingContext, x: number, y: number, radius: number): void {
  pen.beginPath();
  pen.arc(x, y, radius, 0, 2 * Math.PI);
}

function drawLane(
  pen: DrawingContext,
  scene: SpacetimeScene,
  { palette }: SpacetimeDrawOptions,
  lane: SpacetimeLane,
  i: number,
): void {
  const { axis, layout, known } = scene;
  if (i >= layout.servers) {
    pen.strokeStyle = palette.soft;
    pen.lineWidth = 1;
    stroke(pen, axis.left, lane.y, Math.min(axis.right, timeToX(axis, known)), lane.y);
    return;
  }
  for (const { authority, term, x1, x2 } of lane.runs) {
    const [color, width, dash] = laneStyle(palette, authority, term);
    pen.strokeStyle = color;
    pen.lineWidth = width;
    pen.setLineDash(dash);
    pen.lineDashOffset = x1 % 64;
    stroke(pen, x1, lane.y, x2, lane.y);
  }
  pen.setLineDash([]);
}

function stroke(pen: DrawingContext, x1: number, y1: number, x2: number, y2: number): void {
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(x2, y2);
  pen.stroke();
}

/** Draws the background, which shows partitions and the density of the messages that aren't drawn as lines. */
function drawGround(pen: DrawingContext, scene: SpacetimeScene, { palette }: SpacetimeDrawOptions): void {
  const { axis, layout, density, rails } = scene;
  const [top, bottom] = [layout.lanes[0], layout.lanes[layout.servers - 1]];
  pen.fillStyle = palette.soft;
  density.forEach((count, column) => {
    if (count === 0) return;
    pen.globalAlpha = Math.min(0.26, 0.05 + count / 160);
    pen.fillRect(axis.left + column * DENSITY_BIN_WIDTH_PX, top, DENSITY_BIN_WIDTH_PX, bottom - top);
  });
  for (const rail of rails) {
    const from = Math.max(axis.left, timeToX(axis, rail.from));
    const to = Math.min(axis.right, timeToX(axis, Math.min(rail.to, scene.known)));
    const [above, below] = [layout.lanes[rail.after - 1], layout.lanes[rail.after]];
    pen.globalAlpha = 0.09;
    pen.fillStyle = palette.fault;
    if (to > from) pen.fillRect(from, above, to - from, below - above);
    pen.globalAlpha = 1;
    drawPartitionLine(pen, palette, axis, layout, { ...rail, to: Math.min(rail.to, scene.known) });
  }
  pen.globalAlpha = 1;
}

interface Style {
  readonly color: string;
  readonly width: number;
  readonly dash: readonly number[];
}

/** Draws lines of the same style together, because changing the style is slow. */
function drawLines(
  pen: DrawingContext,
  scene: SpacetimeScene,
  options: SpacetimeDrawOptions,
  lines: readonly SpacetimeLine[],
): void {
  const { axis, layout } = scene;
  const bold = layout.pitch < 18 ? 0.75 : 1;
  const groups = new Map<string, { style: Style; members: { line: SpacetimeLine; at: LineSegment }[] }>();
  for (const line of lines) {
    const isStrong = options.strong.has(line.message);
    const name = `${line.kind} ${line.term} ${line.response} ${line.positive === false} ${isStrong}`;
    const at = messageLineSegment(line, axis, layout.lanes);
    const group = groups.get(name);
    if (group !== undefined) group.members.push({ line, at });
    else groups.set(name, { style: styleOf(line, options.palette, bold, isStrong), members: [{ line, at }] });
  }
  const hasSigns = lines.length <= MAX_LINES_WITH_SIGNS;
  for (const { style, members } of groups.values()) {
    pen.strokeStyle = style.color;
    pen.lineWidth = style.width;
    pen.setLineDash(style.dash as number[]);
    // Stroke each line separately, because a single path of many crossing lines is far slower.
    for (const { at } of members) stroke(pen, at.x1, at.y1, at.x2, at.y2);
    pen.setLineDash([]);
    for (const { line, at } of members) drawEnd(pen, options.palette, line, at, bold, style.color);
    if (hasSigns) for (const { line, at } of members) drawSignOn(pen, options.palette, line, at);
  }
}

function styleOf(
  { kind, term, response, positive }: SpacetimeLine,
  palette: CanvasPalette,
  bold: number,
  strong: boolean,
): Style {
  const isHeartbeat = kind === 'heartbeat';
  return {
    color: termColors(palette, term).line,
    width: strong ? 3 : (isHeartbeat ? 0.7 : response ? 1.2 : 1.7) * bold,
    dash: positive === false ? [3, 2.5] : kind === 'prevote' ? [1.5, 3] : [],
  };
}

/** Ends a request that has arrived with an arrowhead, and a lost message with a cross. Heartbeats get neither. */
function drawEnd(
  pen: DrawingContext,
  palette: CanvasPalette,
  line: SpacetimeLine,
  at: LineSegment,
  bold: number,
  color: string,
): void {
  const { x1, y1, x2, y2 } = at;
  if (line.fate === 'arrived' || line.fate === 'waiting') {
    if (line.kind === 'heartbeat' || line.response) return;
    pen.strokeStyle = color;
    drawArrowHead(pen, x2 - x1, y2 - y1, x2, y2, bold);
  } else if (line.fate !== 'flying' && line.kind !== 'heartbeat') {
    drawCross(pen, palette, x2, y2);
  }
}

function drawSignOn(pen: DrawingContext, palette: CanvasPalette, line: SpacetimeLine, at: LineSegment): void {
  const [dx, dy] = [at.x2 - at.x1, at.y2 - at.y1];
  if (Math.hypot(dx, dy) < MIN_LINE_LENGTH_FOR_SIGN || Math.abs(dx) < 14) return;
  // Keep the symbol away from the middle of the line, where other messages' lines cross it.
  const t = line.fate === 'arrived' || line.fate === 'waiting' ? (line.response ? 0.36 : 0.42) : 0.6;
  pen.save();
  pen.translate(at.x1 + dx * t, at.y1 + dy * t);
  drawSign(pen, palette, line);
  pen.restore();
}

const cellsPath = (count: number): string =>
  Array.from({ length: count }, (_, i) => `M${(i - count / 2) * 8} -5.5h8v11h-8Z`).join('');

/**
 * Draws a message's symbol, like the stage does for a message without text. That's a dot, a question mark, a check
 * mark, a cross, its entries, or a snapshot.
 */
function drawSign(pen: DrawingContext, palette: CanvasPalette, line: SpacetimeLine): void {
  const { kind, positive, entries, term } = line;
  const { ink, surface, track, soft } = palette;
  const hue = termColors(palette, term);
  const sign = (d: string, fill: string, edge: string, color: string) => {
    drawShape(pen, circlePath(6.5), fill, edge, 1.2);
    drawShape(pen, d, null, color, 1.5);
  };
  if (positive === false) sign(crossPath(2.4), surface, ink, ink);
  else if (kind === 'heartbeat')
    drawShape(pen, circlePath(positive ? 2.6 : 3.6), positive ? surface : hue.deep, hue.line, 1.2);
  else if (positive) sign(checkPath(3.1), hue.deep, hue.line, hue.onDeep);
  else if (kind === 'snapshot') drawShape(pen, 'M-9 -5.5h18v11h-18Z', track, soft, 1.2);
  else if (kind === 'client') drawShape(pen, cellsPath(1), surface, ink, 1.2);
  // The event table doesn't record the entries' terms, so the cells aren't filled with a term's color.
  else if (entries > 0) drawShape(pen, cellsPath(Math.min(3, entries)), surface, hue.line, 1.4);
  else sign(`${questionPath(6.5)}v1`, hue.fill, hue.line, hue.ink);
}

function drawLabels(
  pen: DrawingContext,
  { lanes, layout, axis }: SpacetimeScene,
  { palette, lit }: SpacetimeDrawOptions,
): void {
  lanes.forEach(({ labels, y }, i) => {
    const stretches = lit?.lane(i + 1) ?? null;
    for (const label of labels) {
      const x = label.x + laneLabelWidth(label) / 2;
      const isLit =
        stretches?.some(({ from, to }) => x >= timeToX(axis, from) - 12 && x <= timeToX(axis, to) + 12) ?? true;
      pen.globalAlpha = isLit ? 1 : DIMMED_OPACITY;
      drawLaneLabel(pen, palette, layout, label, y);
    }
  });
  pen.globalAlpha = 1;
}

/**
 * How far a blocked link's stripe is from its lane. This clears the badges, but is reduced if the lanes are close
 * together.
 */
const GATE_OFFSET_PX = 17;

/**
 * Draws a stripe beside a lane, on the side that faces the servers whose links are blocked. It's dashed where messages
 * are lost, and dotted where they're held.
 */
function drawGates(
  pen: DrawingContext,
  { gates, axis, layout, known }: SpacetimeScene,
  { palette }: SpacetimeDrawOptions,
): void {
  const away = Math.min(GATE_OFFSET_PX, layout.pitch * 0.36);
  for (const { lane, side, from, to, isCut, text } of gates) {
    const y = layout.lanes[lane - 1] + (side === 'below' ? away : -away);
    const x1 = Math.max(axis.left, timeToX(axis, from));
    const x2 = Math.min(axis.right, timeToX(axis, Math.min(to, known)));
    if (x2 <= x1) continue;
    const color = isCut ? palette.fault : palette.soft;
    pen.strokeStyle = color;
    pen.lineWidth = 3;
    pen.setLineDash(isCut ? [7, 3] : [2, 4]);
    stroke(pen, x1, y, x2, y);
    pen.setLineDash([]);
    pen.lineWidth = 1.5;
    if (text === '') continue;
    if (from > axis.from) stroke(pen, x1, y - 4, x1, y + 4);
    drawGateText(pen, palette, text, { x: x1 + 5, y }, x2, color);
  }
}

/** Labels a stripe with the names of its links, if there's room. */
function drawGateText(
  pen: DrawingContext,
  palette: CanvasPalette,
  text: string,
  at: Point,
  end: number,
  color: string,
): void {
  // Arrows are wider than letters.
  const width = estimateTextWidth(text, 12) + 14;
  if (at.x + width > end) return;
  pen.fillStyle = palette.surface;
  pen.fillRect(at.x, at.y - 7, width, 14);
  drawText(pen, palette, text, at.x + width / 2, at.y, color);
}

/** Draws each fold as a gap through all the lanes, labeled with the duration that it skips. */
function drawFolds(
  pen: DrawingContext,
  { folds, layout, axis }: SpacetimeScene,
  { palette, foldText }: SpacetimeDrawOptions,
): void {
  const bottom = layout.marks - 14;
  for (const { x, width, from, to } of folds) {
    if (x + width > axis.right || x < axis.left) continue;
    pen.fillStyle = palette.surface;
    pen.fillRect(x, 0, width, bottom);
    pen.strokeStyle = palette.rule;
    pen.lineWidth = 1;
    stroke(pen, x + 0.5, 0, x + 0.5, bottom);
    stroke(pen, x + width - 0.5, 0, x + width - 0.5, bottom);
    pen.strokeStyle = palette.soft;
    for (const y of layout.lanes) {
      stroke(pen, x + width / 2 - 5, y + 5, x + width / 2 - 1, y - 5);
      stroke(pen, x + width / 2 + 1, y + 5, x + width / 2 + 5, y - 5);
    }
    drawText(pen, palette, foldText(to - from), x + width / 2, layout.marks, palette.soft);
  }
}

function drawTicks(
  pen: DrawingContext,
  { ticks, axis, layout, lanes, known }: SpacetimeScene,
  options: SpacetimeDrawOptions,
): void {
  const { palette } = options;
  pen.strokeStyle = palette.rule;
  pen.lineWidth = 1;
  ticks.ticks.forEach(({ x, text }, i) => {
    stroke(pen, Math.round(x) + 0.5, 6, Math.round(x) + 0.5, layout.scrubber - 8);
    drawText(pen, palette, options.tickText(text, ticks.unit, i === 0), x, layout.ticks, palette.soft, 400);
  });
  // Beyond the known part of the run, the lanes are plain lines.
  const end = Math.min(axis.right, Math.max(axis.left, timeToX(axis, known)));
  for (const { y } of lanes) stroke(pen, end, y, axis.right, y);
}

/** A ring around the selected event. */
function drawChosen(pen: DrawingContext, { axis }: SpacetimeScene, { palette, chosen }: SpacetimeDrawOptions): void {
  if (chosen === null) return;
  const { x, y } = chosen;
  if (x < axis.left - 1 || x > axis.right + 1) return;
  pen.strokeStyle = palette.surface;
  pen.lineWidth = 5;
  disc(pen, x, y, 13);
  pen.stroke();
  pen.strokeStyle = palette.ink;
  pen.lineWidth = 2.5;
  disc(pen, x, y, 13);
  pen.stroke();
}
