/**
 * Places the clients around a ring. One or two usually go in the upper corners or level with the top server, and more
 * go in a column on the left.
 */
import { mean } from 'd3';
import type { ServerId } from '../../engine/cluster-model';
import { clamp } from '../../engine/utils';
import { crownHeight, type Sizes } from '../marks/sizes';
import type { Box, Point } from '../primitives/geometry';
import type { ClientPlace, LayoutNeeds } from '../stage/layout/stage-layout';
import { beside, SIDEWAYS } from './ring-labels';
import { directionOf, pointOnRing, type Ring } from './ring-paths';

const MAX_IN_CORNERS = 2;
/** A client's label has a line each for its name, its request, and the result. */
const LINES = 3;
/**
 * Lengths in multiples of a client label's width. `zone` is the narrowest area with room for labels below the clients,
 * `distance` is how far a client is from the ring, and `column` is the width of a column of clients.
 */
const IN_LABELS = { zone: 5, distance: 1.6, column: 0.8 };
/** The share of a narrow zone that a client and its label take up. */
const CORNER_SHARE = 0.27;
/** The margin around a client. */
const MARGIN = 3;

const hasRoomForWords = ({ width }: Box, { clientLabel }: Sizes) => width >= IN_LABELS.zone * clientLabel;

function columnOf(count: number, zone: Box, sizes: Sizes) {
  const pitch = zone.height / count;
  const size = 2 * (sizes.client + MARGIN);
  const lines = hasRoomForWords(zone, sizes) ? clamp(Math.floor((pitch - size) / sizes.line), 0, LINES) : 0;
  return { pitch, lines, width: lines > 0 ? sizes.clientLabel * IN_LABELS.column : size };
}

/** The part of the ring's zone that's left beside the column of clients. */
export function roomBesideClients({ clients }: LayoutNeeds, zone: Box, sizes: Sizes): Box {
  const width = clients.length > MAX_IN_CORNERS ? columnOf(clients.length, zone, sizes).width : 0;
  return { ...zone, x: zone.x + width, width: zone.width - width };
}

/** The topmost y coordinate for the servers' labels, which stay below the labels of the clients in the corners. */
export const topOfLabels = (clients: readonly ClientPlace[], room: Box, { line }: Sizes): number =>
  clients.length > MAX_IN_CORNERS
    ? room.y
    : Math.max(room.y, ...clients.map(({ label }) => label.y + (label.lines - 0.5) * line));

const withWordsBelow = ({ x, y }: Point, width: number, lines: number, { client, line }: Sizes): ClientPlace => ({
  x,
  y,
  label: { left: x - width / 2, right: x + width / 2, x, y: y + client + line / 2 + 2, lines, grows: 'down' },
});

/** Places a client beside the top server, with room for a message between them. */
function besideTop(side: number, ring: Ring, zone: Box, sizes: Sizes): ClientPlace {
  const { x, y } = pointOnRing(ring, 0);
  const width = Math.min(sizes.clientLabel, (x - ring.r - zone.x) * 0.7);
  const left = Math.max(zone.x + width / 2, x - ring.r - IN_LABELS.distance * sizes.clientLabel);
  return withWordsBelow({ x: x + side * (x - left), y }, width, LINES, sizes);
}

/** Places a client above one of the lower servers and farther out, for narrow stages. */
function aboveLower(side: number, ring: Ring, zone: Box, sizes: Sizes): ClientPlace {
  const width = Math.min(sizes.clientLabel, zone.width * CORNER_SHARE * 0.8);
  const y = pointOnRing(ring, 1).y - ring.r - crownHeight(ring.r) - sizes.client - LINES * sizes.line;
  return withWordsBelow({ x: ring.hub.x + (side * (zone.width - width)) / 2, y }, width, LINES, sizes);
}

export function placeClients(needs: LayoutNeeds, ring: Ring, zone: Box, sizes: Sizes): ClientPlace[] {
  const { clients, entries } = needs;
  if (clients.length > MAX_IN_CORNERS) {
    const { pitch, lines, width } = columnOf(clients.length, zone, sizes);
    const x = zone.x + width / 2;
    return clients.map((_, i) =>
      withWordsBelow({ x, y: zone.y + pitch * i + sizes.client + 2 }, width - 2, lines, sizes),
    );
  }
  // Put each client on the same side as the servers that it talks to. A single client prefers the left.
  const { seating } = ring;
  const [first, second = 0.1] = clients.map(
    (near) => mean(near, (id) => directionOf(seating.indexOf(id), seating.length).x) ?? 0,
  );
  const side = first > second && seating.length > 1 ? 1 : -1;
  // Without logs, three servers leave room on both sides, even for a partition.
  const isBare = entries === 0 && seating.length === 3;
  const isCrowded = needs.isCrowded && !isBare;
  return clients.map((near, i) => {
    const own = i === 0 ? side : -side;
    const isLevel = (own < 0 || isBare) && (seating.length === 1 || (near[0] === seating[0] && !isCrowded));
    if (isLevel) return besideTop(own, ring, zone, sizes);
    const isLower = seating.length === 3 && !isCrowded && near.length > 0 && near[0] !== seating[0];
    const isTall = ring.ry >= 2 * LINES * sizes.line;
    return isLower && isTall && !hasRoomForWords(zone, sizes)
      ? aboveLower(own, ring, zone, sizes)
      : inCorner(own, near, ring, zone, sizes);
  });
}

function inCorner(side: number, near: readonly ServerId[], ring: Ring, zone: Box, sizes: Sizes): ClientPlace {
  const { seating, hub, rx, ry, r } = ring;
  const { client, clientLabel, line } = sizes;
  const top = Math.max(zone.y + client + MARGIN + 1, hub.y - ry - r - crownHeight(r));
  const atSides = seating
    .map((_, place) => directionOf(place, seating.length))
    .filter(({ x }) => Math.abs(x) >= SIDEWAYS);
  const highestLabel = hub.y + ry * Math.min(...atSides.map(({ y }) => y));
  if (top + client + (LINES + 1) * line > highestLabel || !hasRoomForWords(zone, sizes)) {
    // A small ring leaves no room below its corners, so the label goes beside the client.
    const at = { x: hub.x + side * (zone.width / 2 - client - MARGIN), y: top };
    const width = Math.min(clientLabel, zone.width * CORNER_SHARE - 2 * (client + MARGIN + 1));
    return {
      ...at,
      label: { ...beside(at, -side, client - 5, width), y: top - line / 2 + 1, lines: 2, grows: 'down' },
    };
  }
  const wanted = rx + r + IN_LABELS.distance * clientLabel;
  const most = (zone.width - clientLabel) / 2;
  // In a ring of three, a client that talks to a lower server can go next to it.
  const isLow = seating.length === 3 && near.length > 0 && !near.includes(seating[0]) && wanted <= most;
  const y = isLow ? hub.y + ry / 2 - r - (LINES + 1.5) * line : top;
  return withWordsBelow({ x: hub.x + side * Math.min(wanted, most), y }, clientLabel, LINES, sizes);
}
