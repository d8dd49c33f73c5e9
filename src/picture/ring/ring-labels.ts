/** Where the words of a server stand: outside the ring, on the side that faces away from its hub. */
import { clamp } from '../../engine/utils';
import type { LabelPlace } from '../marks/label';
import { crownHeight, MARGIN_OF_DISC, type Sizes } from '../marks/sizes';
import { type Box, boxesOverlap, type Point } from '../primitives/geometry';
import type { Seat } from '../stage/layout/stage-layout';
import { hasLogBelow, type LogsAtServers } from './ring-logs';
import { directionOf, pointOnRing, type Ring } from './ring-paths';

/** A server has its label beside it, unless it is this near to the top or bottom of the ring. */
export const SIDEWAYS = 0.6;
/** A label at the side has at most this many lines, and needs this share of the usual width. */
const AT_SIDE = { lines: 4, least: 0.8 };
/**
 * How far a label at the top or bottom reaches to each side: as a share of the usual width, and at most of the room.
 * Away from the hub it reaches further.
 */
const AT_END = { reach: 1.1, share: 1 / 4.4, outward: 1.6 };
/** The most that a label at a log measures, in radii of a disc. */
const MAX_WIDTH_AT_LOG = 6;
/** Between the labels of the two lowest servers. */
const GUTTER = 8;

/** What lies around the ring. */
interface Surroundings {
  readonly room: Box;
  /** How far up labels at the sides may reach. */
  readonly top: number;
  /** The width of a label at the side, and the lines of one at the top or bottom. */
  readonly width: number;
  readonly lines: number;
  readonly logs: LogsAtServers | null;
  readonly cellHeight: number;
}

export function labelOfSeat(
  place: number,
  ring: Ring,
  around: Surroundings,
  sizes: Sizes,
): Pick<Seat, 'label' | 'isOverCrown'> {
  const direction = directionOf(place, ring.seating.length);
  if (hasLogBelow(place, ring, around.logs))
    return { label: labelAtEnd(place, ring, around, sizes, around.cellHeight + MARGIN_OF_DISC + 2) };
  if (around.logs !== null) return { label: labelAtLog(place, ring, around, sizes) };
  if (Math.abs(direction.x) >= SIDEWAYS) return { label: labelAtSide(place, ring, around, sizes) };
  return { label: labelBetweenSides(place, ring, around, sizes), isOverCrown: direction.y < 0 };
}

/** The limits of a line that begins beside something of radius `r`, and runs in a direction. */
export function beside({ x }: Point, direction: number, r: number, width: number) {
  const edge = x + Math.sign(direction) * (r + MARGIN_OF_DISC);
  return direction > 0 ? { left: edge, right: edge + width, x: edge } : { left: edge - width, right: edge, x: edge };
}

/**
 * Left or right of a server. It grows away from the ring's middle line, up to the next server. On a narrow stage it
 * moves above or below the disc, if there is enough room there.
 */
function labelAtSide(place: number, ring: Ring, around: Surroundings, sizes: Sizes): LabelPlace {
  const { room, top, width } = around;
  const { line, label } = sizes;
  const count = ring.seating.length;
  const seat = pointOnRing(ring, place);
  const direction = directionOf(place, count);
  const away = direction.y < 0 ? -1 : 1;
  const outward = place + away * Math.sign(direction.x);
  const nextSideways = directionOf(outward, count).x * Math.sign(direction.x);
  const hasNeighbour = count > 2 && nextSideways >= SIDEWAYS;
  // With two servers at the bottom, their labels extend outward, underneath this one.
  const below = away > 0 && nextSideways > 0 ? labelAtEnd(outward, ring, around, sizes) : null;
  const edge = away < 0 ? top : room.y + room.height;
  const end = hasNeighbour ? pointOnRing(ring, outward).y : (below?.y ?? edge + (away * line) / 2);
  const lacking = label * AT_SIDE.least - width;
  const movedY = seat.y + away * (ring.r + crownHeight(ring.r) + line / 2);
  const isBelowClients = away > 0 || movedY - line / 4 >= top;
  const isMoved = !hasNeighbour && isBelowClients && lacking > 0 && lacking <= ring.r + MARGIN_OF_DISC;
  const y = isMoved ? movedY : seat.y;
  const inset = isMoved ? ring.r + MARGIN_OF_DISC : 0;
  const lines = clamp(Math.floor((away * (end - y)) / line), 1, AT_SIDE.lines);
  return { ...beside(seat, direction.x, ring.r - inset, width + inset), y, lines, grows: away < 0 ? 'up' : 'down' };
}

/**
 * Above the top server, or below a bottom one. Two at the bottom keep to their halves.
 *
 * @param skipped the height of what stands between the disc and its label
 */
function labelAtEnd(
  place: number,
  ring: Ring,
  { room, lines }: Surroundings,
  sizes: Sizes,
  skipped = 0,
): LabelPlace | null {
  if (lines === 0) return null;
  const { x, y } = pointOnRing(ring, place);
  const direction = directionOf(place, ring.seating.length);
  const reach = Math.min(sizes.label * AT_END.reach, room.width * AT_END.share);
  const far = reach * AT_END.outward;
  let [left, right] = [x - reach, x + reach];
  if (direction.x > 0)
    [left, right] = [Math.max(left, ring.hub.x + GUTTER / 2), Math.min(room.x + room.width, x + far)];
  if (direction.x < 0) [left, right] = [Math.max(room.x, x - far), Math.min(right, ring.hub.x - GUTTER / 2)];
  return direction.y < 0
    ? { left, right, x, y: y - ring.r - crownHeight(ring.r) - sizes.line / 2, lines, grows: 'up' }
    : { left, right, x, y: y + ring.r + skipped + sizes.line / 2 + 3, lines, grows: 'down' };
}

/** The area that a label takes when every line is full. */
function fullBoxOf({ left, right, y, lines, grows }: LabelPlace, { line }: Sizes): Box {
  const top = y - line / 2 - (grows === 'up' ? (lines - 1) * line : 0);
  return { x: left, y: top, width: right - left, height: lines * line };
}

/** A label at the top or bottom, narrowed where the label of a neighbor at the side can grow into it. */
function labelBetweenSides(place: number, ring: Ring, around: Surroundings, sizes: Sizes): LabelPlace | null {
  const own = labelAtEnd(place, ring, around, sizes);
  if (own === null) return null;
  let { left, right } = own;
  for (const neighbor of [place - 1, place + 1]) {
    const { x } = directionOf(neighbor, ring.seating.length);
    if (Math.abs(x) < SIDEWAYS) continue;
    const side = labelAtSide(neighbor, ring, around, sizes);
    if (!boxesOverlap(fullBoxOf(own, sizes), fullBoxOf(side, sizes))) continue;
    if (x > 0) right = Math.min(right, side.left);
    else left = Math.max(left, side.right);
  }
  return { ...own, left, right };
}

/** Above the log of an upper server, and below that of a lower one. */
function labelAtLog(place: number, ring: Ring, { room, cellHeight }: Surroundings, { line }: Sizes): LabelPlace {
  const seat = pointOnRing(ring, place);
  const direction = directionOf(place, ring.seating.length);
  const [side, away] = [direction.x < 0 ? -1 : 1, direction.y < 0 ? -1 : 1];
  const toEdge = side > 0 ? room.x + room.width - seat.x : seat.x - room.x;
  const width = Math.min(MAX_WIDTH_AT_LOG * ring.r, toEdge - ring.r - MARGIN_OF_DISC);
  const y = seat.y + away * (cellHeight / 2 + line * 0.8);
  const lines = clamp(Math.floor((away < 0 ? y - room.y : room.y + room.height - y) / line + 0.5), 1, 3);
  return { ...beside(seat, side, ring.r, width), y, lines, grows: away < 0 ? 'up' : 'down' };
}
