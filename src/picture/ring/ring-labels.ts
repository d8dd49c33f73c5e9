/** Places each server's label outside the ring, on the side that faces away from the hub. */
import { clamp } from '../../engine/utils';
import type { LabelPlace } from '../marks/label';
import { crownHeight, MARGIN_OF_DISC, type Sizes } from '../marks/sizes';
import { type Box, boxesOverlap, type Point } from '../primitives/geometry';
import { fontOfName, linesOfName, widthOfName } from '../stage/layout/site-layout';
import type { LayoutNeeds, Seat } from '../stage/layout/stage-layout';
import { hasLogBelow, type LogsAtServers } from './ring-logs';
import { directionOf, pointOnRing, type Ring } from './ring-paths';

/** A server's label goes beside it if its horizontal distance from the hub is at least this share of the radius. */
export const SIDEWAYS = 0.6;
/** The limits of a label beside a server. `minWidthShare` is a share of the usual label width. */
const SIDE_LABEL = { maxLines: 4, minWidthShare: 0.8 };
/**
 * How far a label at the top or bottom extends to each side: a multiple of the usual label width, capped at a share of
 * the stage's width. On the side away from the hub, it extends `outwardFactor` times as far.
 */
const END_LABEL = { widthFactor: 1.1, maxStageShare: 1 / 4.4, outwardFactor: 1.6 };
/** The maximum width of a label next to a log, as a multiple of a server's radius. */
const MAX_WIDTH_AT_LOG = 6;
/** The gap between the labels of the two lowest servers. */
const GUTTER = 8;

/** The space around the ring that labels can use. */
interface Surroundings {
  readonly room: Box;
  /** The topmost y coordinate that a side label can reach. */
  readonly top: number;
  /** The width of a side label. */
  readonly width: number;
  /** The number of lines in a label at the top or bottom. */
  readonly lines: number;
  readonly logs: LogsAtServers | null;
  readonly cellHeight: number;
}

/** The lines that a site's name adds to a label at the top or bottom. */
export const linesForName = (name: string | undefined, { note, label }: Sizes): number =>
  name ? (widthOfName(name, note) > 2 * label ? 2 : 1) : 0;

/**
 * A server's name takes the first line of its label, unless it's in the disc. A site's name takes the next lines of one
 * server's label, so that it's near the site's shape.
 */
export function labelsOfSeats(
  { headings = [], nameBeside }: LayoutNeeds,
  ring: Ring,
  around: Surroundings,
  sizes: Sizes,
) {
  const all = ring.seating.map((_, place) => {
    const site = headings.find((heading) => heading.place === place)?.name;
    const lines = around.lines + linesForName(site, sizes);
    const { label, isOverCrown } = labelOfSeat(place, ring, { ...around, lines }, sizes);
    if (!nameBeside || !label || around.lines === 0) return { site, label, isOverCrown };
    // In a low ring, a name moves down a little to clear a client's label.
    const top = label.grows === 'down' ? clamp(around.top + sizes.line / 2, label.y, label.y + ring.r) : label.y;
    const y = top + (label.grows === 'up' ? -sizes.line : sizes.line);
    return { site, name: { ...label, y: top, lines: 1 }, label: { ...label, y, lines: label.lines - 1 } };
  });
  const fonts = all.flatMap(({ site, label }) =>
    site && label ? fontOfName(site, label.right - label.left, sizes) : [],
  );
  const font = Math.min(...fonts);
  return all.map(({ site, ...own }): Pick<Seat, 'name' | 'label' | 'isOverCrown' | 'heading'> => {
    if (!site || !own.label) return own;
    const { left, right, x, grows } = own.label;
    // Below a server, the name clears the site's shape.
    const y = own.label.y + (grows === 'down' ? 3 : 0);
    const lines = linesOfName(site, right - left, font, Math.max(1, own.label.lines - Math.sign(around.lines)));
    const width = Math.max(...lines.map((line) => widthOfName(line, font)));
    const step = grows === 'up' ? -sizes.line : sizes.line;
    const start = clamp(x - width / 2 + 6, left, right - width);
    return {
      name: own.name,
      heading: { x: start, y: y + Math.min(0, step) * (lines.length - 1), font, lines },
      label: { ...own.label, y: y + step * lines.length, lines: Math.max(0, own.label.lines - lines.length) },
    };
  });
}

function labelOfSeat(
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

/** The horizontal extent of a label that starts beside a circle of radius `r`. A positive `direction` means right. */
export function beside({ x }: Point, direction: number, r: number, width: number) {
  const edge = x + Math.sign(direction) * (r + MARGIN_OF_DISC);
  return direction > 0 ? { left: edge, right: edge + width, x: edge } : { left: edge - width, right: edge, x: edge };
}

/**
 * Places a label to the left or right of a server. Its lines grow away from the ring's horizontal axis, so upward for
 * the upper servers, until they reach the next server or its label.
 */
function labelAtSide(place: number, ring: Ring, around: Surroundings, sizes: Sizes): LabelPlace {
  const { line } = sizes;
  const seat = pointOnRing(ring, place);
  const direction = directionOf(place, ring.seating.length);
  const growth = direction.y < 0 ? -1 : 1;
  const { limit, isServer } = obstacleOfLabel(place, growth, ring, around, sizes);

  // On a narrow stage, moving the label above or below the disc makes it wider by the disc's radius.
  const extraWidth = ring.r + MARGIN_OF_DISC;
  const missingWidth = sizes.label * SIDE_LABEL.minWidthShare - around.width;
  const movedY = seat.y + growth * (ring.r + crownHeight(ring.r) + line / 2);
  const hasRoomToMove = !isServer && (growth > 0 || movedY - line / 4 >= around.top);
  const moves = hasRoomToMove && missingWidth > 0 && missingWidth <= extraWidth;

  const [y, gained] = moves ? [movedY, extraWidth] : [seat.y, 0];
  return {
    ...beside(seat, direction.x, ring.r - gained, around.width + gained),
    y,
    lines: clamp(Math.floor((growth * (limit - y)) / line), 1, SIDE_LABEL.maxLines),
    grows: growth < 0 ? 'up' : 'down',
  };
}

/** The y coordinate that a side label can grow to, and whether another server on the same side is what stops it. */
function obstacleOfLabel(place: number, growth: number, ring: Ring, around: Surroundings, sizes: Sizes) {
  const count = ring.seating.length;
  const side = Math.sign(directionOf(place, count).x);
  // Seats run clockwise, so the next one is lower on the right and higher on the left.
  const next = place + growth * side;
  const nextOffset = directionOf(next, count).x * side;
  if (count > 2 && nextOffset >= SIDEWAYS) return { limit: pointOnRing(ring, next).y, isServer: true };
  // With two servers at the bottom, their labels extend outward, underneath this one.
  const labelBelow = growth > 0 && nextOffset > 0 ? labelAtEnd(next, ring, around, sizes) : null;
  const edge = growth < 0 ? around.top : around.room.y + around.room.height;
  return { limit: labelBelow?.y ?? edge + (growth * sizes.line) / 2, isServer: false };
}

/**
 * Places a label above the top server or below a bottom one. Two bottom labels each stay in their half of the stage.
 *
 * @param skipped the height of the log between the server and its label, if there is one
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
  const reach = Math.min(sizes.label * END_LABEL.widthFactor, room.width * END_LABEL.maxStageShare);
  const far = reach * END_LABEL.outwardFactor;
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

/** Places a label above the log of a server in the upper half, or below the log of one in the lower half. */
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
