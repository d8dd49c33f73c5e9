/** The geometry of a diagram's lanes, messages, and labels, in pixels. */
import type { DiagramMessage, ProtocolDiagram } from '../../content/chapters';
import { estimateTextWidth, roundToTenth } from '../../picture/primitives/geometry';

export interface ProtocolDiagramLayout {
  readonly width: number;
  readonly height: number;
  /** The x coordinate of the center of the circle that holds a lane's name. */
  readonly nameX: number;
  readonly r: number;
  /** Whether the roles fit next to the circles. */
  readonly hasRoles: boolean;
  x(time: number): number;
  y(lane: string): number;
  readonly pitch: number;
}

const TOP = 76;
const BOTTOM = 18;
const PITCH_MAX = 150;

/** @param roles the labels next to the circles */
export function layoutProtocolDiagram(
  diagram: ProtocolDiagram,
  width: number,
  height: number,
  roles: readonly string[],
): ProtocolDiagramLayout {
  const { lanes, until } = diagram;
  const hasRoles = width >= 560;
  const r = width < 480 ? 15 : 19;
  const beside = hasRoles ? Math.max(...roles.map((role) => estimateTextWidth(role, 14))) + 18 : 0;
  const nameX = 14 + beside + r;
  const left = nameX + r + 10;
  const right = width - 26;
  const pitch = Math.min(PITCH_MAX, (height - TOP - BOTTOM - 2 * r) / Math.max(1, lanes.length - 1));
  const indexes = new Map(lanes.map(({ name }, i) => [name, i]));
  return {
    width,
    height,
    nameX,
    r,
    hasRoles,
    pitch,
    x: (time) => left + ((right - left) * time) / until,
    y: (lane) => TOP + r + (indexes.get(lane) ?? 0) * pitch,
  };
}

interface MessagePath {
  readonly d: string;
  /** The end of a message, where it arrives or is lost, with its direction in degrees. */
  readonly tip: { readonly x: number; readonly y: number; readonly angle: number };
  readonly text: { readonly x: number; readonly y: number; readonly anchor: 'start' | 'end' };
}

/** The fraction of the distance that a lost message travels, unless a partition stops it. */
const LOST_AT = 0.62;
/** The gap between a message and the lane, in pixels. */
const GAP = 5;
/** The horizontal gap between a message and its label, in pixels. */
const TEXT_OFF = 9;

export function diagramMessagePath(
  line: DiagramMessage,
  layout: ProtocolDiagramLayout,
  cutY: number | null,
): MessagePath {
  const [x1, y1] = [layout.x(line.sent), layout.y(line.from)];
  const [x2, y2] = [layout.x(line.arrives), layout.y(line.to)];
  const length = Math.hypot(x2 - x1, y2 - y1);
  const angle = Math.atan2(y2 - y1, x2 - x1);
  const end = line.lost === true ? lostAt(y1, y2, cutY) : 1 - GAP / length;
  const at = (part: number) => ({ x: roundToTenth(x1 + (x2 - x1) * part), y: roundToTenth(y1 + (y2 - y1) * part) });
  const from = at(GAP / length);
  const tip = at(end);
  const isRight = line.side === 'right';
  const reach = layout.pitch / Math.max(layout.pitch, Math.abs(y2 - y1));
  const middle = at(line.lost === true ? reach / 4 : line.isTextAtEnd ? 1 - reach / 2 : reach / 2);
  return {
    d: `M${from.x} ${from.y}L${tip.x} ${tip.y}`,
    tip: { ...tip, angle: roundToTenth((angle * 180) / Math.PI) },
    text: {
      x: roundToTenth(middle.x + (isRight ? TEXT_OFF : -TEXT_OFF)),
      y: roundToTenth(middle.y + 4),
      anchor: isRight ? 'start' : 'end',
    },
  };
}

function lostAt(y1: number, y2: number, cutY: number | null): number {
  return cutY === null ? LOST_AT : (cutY - y1) / (y2 - y1);
}
