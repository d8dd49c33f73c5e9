/**
 * Servers on a true ring, with nothing inside it but messages. Their words stand outside it. Their logs are one table
 * beside or below it; the few entries of a short story stay at their servers.
 */
import { mean } from 'd3';
import { clamp } from '../../engine/utils';
import type { LabelPlace } from '../marks/label';
import { crownHeight, MIN_RADIUS_FOR_TERM, type Sizes, sizesFor } from '../marks/sizes';
import type { Box, Point } from '../primitives/geometry';
import { byServer, type ClientPlace, type LayoutNeeds, noteAndHeight, type StageLayout } from '../stage/stage-layout';
import { tableBesideRing, widthOfTable } from '../table/table-layout';
import { directionOf, pointOnRing, type Ring, ringPaths } from './ring-paths';

/** Longer logs, and those of more servers, need the table. */
const AT_SERVERS = { entries: 3, servers: 5, width: 700 };
/** A narrower stage has its table below the ring. */
const UPRIGHT = 5 / 4;
/** So has a stage that is too narrow for both side by side, if it is high enough for both. */
const STACKED = { maxWidth: 580, minHeight: 240 };
/**
 * Fractions of the stage: the most for a ring beside its table, the most for a table below its ring, and the gap
 * between them.
 */
const SHARE = { ring: 0.53, table: 0.4, gutter: 0.02 };
/** How much wider than high a ring may be, or higher than wide; and how much flatter it may get before its discs shrink. */
const OVAL = { wide: 1.5, high: 1.15, flat: 1.15 };
/** Below this height, the discs of five servers would touch if they had labels above and below. */
const MIN_HEIGHT_FOR_LABELS = 150;
/** A server has its label beside it, unless it is this near to the top or bottom of the ring. */
const SIDEWAYS = 0.6;
/** Between a disc and its words or log. */
const MARGIN = 8;

export function ringLayout(needs: LayoutNeeds): StageLayout {
  const { width, seating, entries, hasIndexes } = needs;
  const sizes = sizesFor(needs);
  const { note, height } = noteAndHeight(needs, sizes);
  const isShort = entries !== null && entries <= AT_SERVERS.entries && !hasIndexes;
  const isAtServers = entries !== 0 && isShort && seating.length <= AT_SERVERS.servers && width >= AT_SERVERS.width;
  const { zone, box } =
    entries === 0 || isAtServers ? { zone: { x: 0, y: 0, width, height } } : divide(needs, sizes, height);
  const table = box && tableBesideRing(needs, sizes, box);
  const clientRoom = needs.clients.length > 2 ? clientColumn(needs.clients.length, zone, sizes).width : 0;
  const room = { ...zone, x: zone.x + clientRoom, width: zone.width - clientRoom };
  const column = clamp(needs.command * sizes.word + 24, sizes.column, width / 11);
  const { ring, labelWidth, labelLines } = ringIn(room, needs, sizes, isAtServers ? column * AT_SERVERS.entries : 0);
  const cellHeight = Math.min(sizes.cell * 0.8, ring.r);
  const clients = placeClients(needs, ring, zone, sizes);
  const seats = byServer(seating, (place, id) => {
    const seat = pointOnRing(ring, place);
    const direction = directionOf(place, seating.length);
    const label = isAtServers
      ? labelBesideLog(seat, direction, ring, room, cellHeight / 2 + sizes.line * 0.7)
      : Math.abs(direction.x) >= SIDEWAYS
        ? labelAtSide(
            place,
            ring,
            labelWidth,
            {
              top: Math.max(room.y, ...clients.slice(0, clientRoom > 0 ? 0 : 2).map((one) => clientFoot(one, sizes))),
              bottom: room.y + room.height,
            },
            sizes,
          )
        : labelAtEnd(place, ring, room, labelLines, sizes);
    const isOverCrown = !isAtServers && direction.y < 0 && Math.abs(direction.x) < SIDEWAYS;
    const log = logAt(seat, direction, ring.r, cellHeight);
    return { ...seat, label, isOverCrown, values: null, log, ...table?.rows[id - 1] };
  });
  const atServers = isAtServers
    ? { width: column * (AT_SERVERS.entries + 1), column, spare: column, hasCommands: true, cellHeight, table: null }
    : null;
  const size = { width, height: needs.height };
  return {
    arrangement: 'ring',
    size,
    sizes,
    r: ring.r,
    lane: 0,
    seating,
    seats,
    logs: table?.logs ?? atServers,
    clients,
    note,
    ...ringPaths(ring),
  };
}

/** The room of the ring, and that of the table. */
function divide(needs: LayoutNeeds, sizes: Sizes, height: number): { zone: Box; box?: Box } {
  const { width, seating } = needs;
  if (width < UPRIGHT * height || (width <= STACKED.maxWidth && height >= STACKED.minHeight)) {
    const below = clamp(
      height * SHARE.table,
      sizes.line * (seating.length + 1.5),
      sizes.line + seating.length * sizes.tablePitch * 0.8,
    );
    const table = Math.min(width - 8, widthOfTable(needs, sizes));
    return {
      zone: { x: 0, y: 0, width, height: height - below },
      box: { x: (width - table) / 2, y: height - below, width: table, height: below },
    };
  }
  const gutter = width * SHARE.gutter;
  const ring = Math.min(Math.max(width * SHARE.ring, width - widthOfTable(needs, sizes) - gutter), height * 1.55);
  const table = Math.min(width - ring - Math.max(12, gutter), widthOfTable(needs, sizes));
  const x = (width - ring - table - gutter) / 2;
  return { zone: { x, y: 0, width: ring, height }, box: { x: x + ring + gutter - 4, y: 0, width: table, height } };
}

/** The largest ring that leaves room for its labels outside, and for messages between its servers. */
function ringIn(room: Box, { seating, caption, hasNote }: LayoutNeeds, sizes: Sizes, logWidth: number) {
  const count = seating.length;
  // A picture without any words, such as a thumbnail, gives all its room to the ring. So does a very low one.
  const hasLabels = (caption > 0 || hasNote) && room.height >= MIN_HEIGHT_FOR_LABELS;
  const labelWidth = hasLabels ? clamp(caption * sizes.note, sizes.label, Math.max(sizes.label, room.width * 0.2)) : 0;
  const labelLines = !hasLabels ? 0 : room.height >= 17 * sizes.line || caption * sizes.note > 2 * sizes.label ? 2 : 1;
  const words = Math.max(labelLines * sizes.line + 6, logWidth > 0 ? sizes.cell * 0.8 + 8 : 0);
  const directions = seating.map((_, place) => directionOf(place, count));
  const [across, lowest] = (['x', 'y'] as const).map((axis) => Math.max(...directions.map((one) => one[axis])));
  const drop = count > 2 ? lowest : 1;
  // The radius of the ring, in server radii. The more servers, the closer they are.
  const ratio = count === 1 ? 0 : (2.4 + 9 / count) / (2 * Math.sin(Math.PI / count));
  // The ring keeps a minimum width, even if that takes room from the labels.
  const half = Math.max(
    room.width / 2 - MARGIN - Math.max(labelWidth, logWidth) - 2,
    MIN_RADIUS_FOR_TERM * (ratio * across + 1),
  );
  const height = room.height - 2 * words;
  const tall = count > 2 ? (ratio / OVAL.flat) * (1 + drop) : 1.5;
  const r = clamp(Math.min(half / (ratio * across + 1), height / (tall + 2.42)), MIN_RADIUS_FOR_TERM, sizes.ringRadius);
  const widest = Math.max(r, (half - r) / across);
  const highest = Math.max(r, (height - 2 * r - crownHeight(r)) / (1 + drop));
  const rx = Math.min(widest, count > 2 ? highest * OVAL.wide : 3 * r, 7 * r);
  const ry = count > 2 ? Math.min(highest, widest * OVAL.high, 5.5 * r) : Math.min(highest, 1.5 * r);
  const hub = { x: room.x + room.width / 2, y: room.y + (room.height + crownHeight(r) + ry * (1 - drop)) / 2 };
  const ring: Ring = { seating, hub, rx, ry, r };
  const reach = (count === 1 ? 0 : rx * across) + r + MARGIN + 2;
  return { ring, labelWidth: Math.min(2 * sizes.label, room.width / 2 - reach), labelLines };
}

/**
 * Left or right of a server. It grows away from the ring's middle line, up to the next server. On a narrow stage it
 * moves above or below the disc, if there is enough room there.
 */
function labelAtSide(
  place: number,
  ring: Ring,
  width: number,
  limits: { top: number; bottom: number },
  { line, label }: Sizes,
): LabelPlace {
  const seat = pointOnRing(ring, place);
  const direction = directionOf(place, ring.seating.length);
  const isUpper = direction.y < 0;
  const outward = direction.x > 0 === isUpper ? place - 1 : place + 1;
  const next = ring.seating.length > 2 ? directionOf(outward, ring.seating.length) : { x: 0 };
  const hasNeighbour = next.x * Math.sign(direction.x) >= SIDEWAYS;
  const end = hasNeighbour ? pointOnRing(ring, outward).y : isUpper ? limits.top - line / 2 : limits.bottom + line / 2;
  const isEnough = (room: number) => room >= label * 0.8;
  const isMoved = !hasNeighbour && !isEnough(width) && isEnough(width + ring.r + MARGIN);
  const y = !isMoved ? seat.y : seat.y + (isUpper ? -1 : 1) * (ring.r + crownHeight(ring.r) + line / 2);
  const inset = isMoved ? ring.r + MARGIN : 0;
  const lines = clamp(Math.floor((isUpper ? y - end : end - y) / line), 1, 4);
  return { ...beside(seat, direction.x, ring.r - inset, width + inset), y, lines, grows: isUpper ? 'up' : 'down' };
}

function beside({ x }: Point, direction: number, r: number, width: number) {
  const edge = x + Math.sign(direction) * (r + MARGIN);
  return direction > 0 ? { left: edge, right: edge + width, x: edge } : { left: edge - width, right: edge, x: edge };
}

/** Above the top server, or below a bottom one. Two at the bottom keep to their halves. */
function labelAtEnd(place: number, ring: Ring, room: Box, lines: number, { line, label }: Sizes): LabelPlace | null {
  if (lines === 0) return null;
  const { x, y } = pointOnRing(ring, place);
  const direction = directionOf(place, ring.seating.length);
  const reach = Math.min(label * 1.1, room.width / 4.4);
  const left =
    direction.x > 0
      ? Math.max(x - reach, ring.hub.x + 4)
      : direction.x < 0
        ? Math.max(room.x, x - 1.6 * reach)
        : x - reach;
  const right =
    direction.x < 0
      ? Math.min(x + reach, ring.hub.x - 4)
      : direction.x > 0
        ? Math.min(room.x + room.width, x + 1.6 * reach)
        : x + reach;
  return direction.y < 0
    ? { left, right, x, y: y - ring.r - crownHeight(ring.r) - line / 2, lines, grows: 'up' }
    : { left, right, x, y: y + ring.r + line / 2 + 3, lines, grows: 'down' };
}

/** A log points away from the ring. */
function logAt({ x, y }: Point, direction: Point, r: number, height: number) {
  if (direction.x !== 0) return { x: x + Math.sign(direction.x) * (r + MARGIN + 2), y, align: direction.x > 0 ? 0 : 1 };
  return { x, y: direction.y < 0 ? y - r - crownHeight(r) - 4 - height / 2 : y + r + MARGIN + height / 2, align: 0.5 };
}

/** Above or below a log that points sideways, and right of a server whose log does not. */
function labelBesideLog(seat: Point, direction: Point, { r }: Ring, room: Box, offset: number): LabelPlace {
  const side = direction.x || 1;
  const width = Math.min(6 * r, (side > 0 ? room.x + room.width - seat.x : seat.x - room.x) - r - MARGIN);
  const away = direction.y < 0 ? -1 : 1;
  const y = seat.y + away * (direction.x === 0 ? r * 0.2 : offset);
  return { ...beside(seat, side, r, width), y, lines: 2, grows: away < 0 ? 'up' : 'down' };
}

const clientFoot = ({ label }: ClientPlace, { line }: Sizes) => label.y + (label.lines - 0.5) * line;

/** Many clients stand in a column. A small ring leaves no room for their words. */
function clientColumn(count: number, zone: Box, { client, clientLabel, line }: Sizes) {
  const pitch = zone.height / count;
  const lines = zone.width < 5 * clientLabel ? 0 : clamp(Math.floor((pitch - 2 * client - 6) / line), 0, 3);
  return { pitch, lines, width: lines > 0 ? clientLabel * 0.8 : 2 * client + 6 };
}

/** One or two clients take the upper corners, each on the side of the servers that it asks. More form a column. */
function placeClients(
  { clients, seating }: LayoutNeeds,
  { hub, rx, ry, r }: Ring,
  zone: Box,
  sizes: Sizes,
): ClientPlace[] {
  const { client, clientLabel, line } = sizes;
  const above = (x: number, y: number, width: number, lines: number): ClientPlace => ({
    x,
    y,
    label: { left: x - width / 2, right: x + width / 2, x, y: y + client + line / 2 + 2, lines, grows: 'down' },
  });
  if (clients.length > 2) {
    const { pitch, lines, width } = clientColumn(clients.length, zone, sizes);
    return clients.map((_, i) => above(zone.x + width / 2, zone.y + pitch * i + client + 2, width - 2, lines));
  }
  const leanings = clients.map((side) => mean(side, (id) => directionOf(seating.indexOf(id), seating.length).x) ?? 0);
  const atSides = seating
    .map((_, place) => directionOf(place, seating.length))
    .filter(({ x }) => Math.abs(x) >= SIDEWAYS);
  const highestLabel = hub.y + ry * Math.min(...atSides.map(({ y }) => y));
  const isFirstRight = clients.length > 1 ? leanings[0] > leanings[1] : leanings[0] > 0.1;
  return clients.map((near, i) => {
    const side = (i === 0) === isFirstRight ? 1 : -1;
    const across = (seating.length > 1 ? rx : r) + r + 1.6 * clientLabel;
    const y = Math.max(zone.y + client + 4, hub.y - ry - r - crownHeight(r));
    // In a ring of three, a client that talks to a lower server can stand next to it.
    const isLow =
      seating.length === 3 && near.length > 0 && !near.includes(seating[0]) && across <= (zone.width - clientLabel) / 2;
    if (y + client + 4 * line <= highestLabel && zone.width >= 5 * clientLabel)
      return above(
        hub.x + side * Math.min(across, (zone.width - clientLabel) / 2),
        isLow ? hub.y + ry / 2 - r - 4.5 * line : y,
        clientLabel,
        3,
      );
    // A small ring leaves no room below its corners.
    const x = hub.x + side * (zone.width / 2 - client - 3);
    const width = Math.min(clientLabel, zone.width * 0.27 - 2 * client - 8);
    return {
      x,
      y,
      label: { ...beside({ x, y }, -side, client - 5, width), y: y - line / 2 + 1, lines: 2, grows: 'down' },
    };
  });
}
