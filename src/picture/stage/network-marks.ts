/** The links between servers, and the walls that cut them. */
import { greatest, pairs } from 'd3';
import type { ServerId } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { distance, type Point, pointOnCurve, type QuadraticCurve, sideOfLine } from '../primitives/geometry';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { detour } from './detour';
import { LAYER, type Mark } from './marks';
import {
  blockedLinks,
  isolatedIn,
  linkCurve,
  meetsWall,
  type PartitionWallGeometry,
  type PartitionWallSegment,
  partitionGroups,
  partitionWallsOf,
  pathFractionAtWall,
} from './partition-walls';
import type { Journey } from './recent-history';
import { remember } from './remember';
import { CLIENT_COLUMN, hasClientBands, type StageLayout } from './stage-layout';
import type { StageScene } from './stage-scene';

/** A curve whose middle lies `bow` pixels to the right of the straight way. */
export const bowed = (a: Point, b: Point, bow: number): QuadraticCurve => ({
  a,
  control: { x: (a.x + b.x) / 2 + 2 * bow, y: (a.y + b.y) / 2 },
  b,
});

/** The way from one server to another. In rows it passes left of them, away from the logs. */
export function linkBetween(
  layout: StageLayout,
  from: ServerId,
  to: ServerId,
  walls?: readonly PartitionWallSegment[],
): QuadraticCurve {
  if (layout.arrangement === 'ring') return detour(layout, linkCurve(layout, from, to), walls);
  const [a, b] = [from, to].map((id) => ({
    x: layout.seats[id - 1].x - layout.r * TIMER_RING_RADIUS_RATIO,
    y: layout.seats[id - 1].y,
  }));
  return bowed(a, b, -Math.min(a.x - 6, 8 + distance(a, b) * (from < to ? 0.1 : 0.06)));
}

/** The walls that a message between servers keeps clear of: none, if it runs into one. */
export function wallsBeside(
  scene: StageScene,
  { flight: { packet }, network = scene.frame.network }: Journey,
): readonly PartitionWallSegment[] {
  const side = network.groups[packet.from - 1];
  const isBeside = network.groups[packet.to - 1] === side && network.groups.some((other) => other !== side);
  return isBeside ? wallsOf(scene, network).rails : [];
}

export const linkOf = (scene: StageScene, journey: Journey): QuadraticCurve =>
  linkBetween(scene.layout, journey.flight.packet.from, journey.flight.packet.to, wallsBeside(scene, journey));

/** The runs of neighbours among some servers. */
export function runsOf(servers: readonly ServerId[]): (readonly [first: ServerId, last: ServerId])[] {
  return servers
    .filter((id) => !servers.includes(id - 1))
    .map((first) => [first, servers.find((id) => id >= first && !servers.includes(id + 1)) ?? first]);
}

/** Right of a wall, for the messages that pass it. */
const WAY_AROUND = 40;

/** The height of the wall below a row. */
function wallBelow({ seats, cell, r, rowPitch }: StageLayout, id: ServerId): number {
  const half = Math.max(cell.height / 2, r * TIMER_RING_RADIUS_RATIO);
  return seats[id].y - Math.min(rowPitch / 2, half + 7);
}

/**
 * Sides that follow each other have a wall between them. If a side lies between the servers of another, it is walled in
 * instead, so that no wall parts servers that hear each other. Clients reach everybody, and stand outside of all walls.
 */
function railsBetweenRows(network: Frame['network'], layout: StageLayout): PartitionWallSegment[] {
  const { seats, clients, size, r, rowPitch, inset } = layout;
  const groups = partitionGroups(network);
  const runs = groups.flatMap((group) => runsOf(group).map((run) => ({ group, run })));
  const left =
    clients.length > 0 && layout.isNarrow
      ? seats[0].x - r * 1.7
      : Math.max(0, inset - 24) + (clients.length > 0 ? CLIENT_COLUMN + 4 : 6);
  const end = size.width - (layout.isNarrow ? 0 : inset / 2);
  const heightOf = (id: ServerId) =>
    id < 1
      ? wallBelow(layout, 1) - rowPitch
      : id < seats.length
        ? wallBelow(layout, id)
        : wallBelow(layout, id - 1) + rowPitch;
  const across = (id: ServerId, right = end - (hasClientBands(layout) ? WAY_AROUND : 0)) => {
    const y = clamp(heightOf(id), 5, size.height - 5);
    return { from: { x: left, y }, to: { x: right, y } };
  };
  if (runs.length === groups.length)
    return runs.flatMap(({ run: [, last] }) => (last < seats.length ? across(last) : []));
  const open = greatest(groups, (group) => runsOf(group).length);
  return runs.flatMap(({ group, run: [first, last] }) => {
    if (group === open) return [];
    const [top, bottom] = [first - 1, last].map((id) => across(id, end - WAY_AROUND));
    return [top, bottom, { from: top.from, to: bottom.from }, { from: top.to, to: bottom.to }];
  });
}

function wallsBetweenRows(network: Frame['network'], layout: StageLayout): PartitionWallGeometry {
  const rails = railsBetweenRows(network, layout);
  const { cuts, holds } = blockedLinks(network, (from, to) => linkBetween(layout, from, to));
  return {
    form: rails.length === 0 ? 'none' : 'spokes',
    rails,
    isolated: isolatedIn(network),
    closed: [],
    holds,
    // Beside a third server, the mark would seem to be about that one.
    cuts: cuts.map((cut) => ({
      ...cut,
      at: (cut.from - cut.to) % 2 === 0 ? 0.5 - 0.5 / Math.abs(cut.from - cut.to) : cut.at,
    })),
  };
}

const idOf = ({ groups, isolated, cuts, holds }: Frame['network']): string =>
  [groups, isolated, cuts, holds].map((list) => list.map(Number).join('')).join(' ');

export function wallsOf({ layout, frame }: StageScene, network = frame.network): PartitionWallGeometry {
  const wallsIn = layout.arrangement === 'ring' ? partitionWallsOf : wallsBetweenRows;
  return remember(layout, `walls ${idOf(network)}`, () => wallsIn(network, layout));
}

/** How far a message gets on a curve before it meets a wall, 0 to 1; null if there is none. */
export function fractionAtWall(scene: StageScene, { flight, network }: Journey, way: QuadraticCurve): number | null {
  const { from, to } = flight.packet;
  const walls = wallsOf(scene, network);
  if (scene.layout.arrangement === 'ring') return pathFractionAtWall(scene.layout, walls, from, to, way);
  const rails = walls.rails.filter((rail) => rail.from.x !== rail.to.x);
  const side = (point: Point) => rails.filter((rail) => sideOfLine(rail.from, rail.to, point) > 0).length;
  for (let t = 0; t <= 1; t += 0.02) if (side(pointOnCurve(way, t)) !== side(way.a)) return Math.max(0.06, t - 0.03);
  return null;
}

/** Clients reach every server. So a wall that leaves them no way around opens while their message travels. */
export function doorMarks(scene: StageScene, key: string, way: readonly Point[], opacity: number): Mark[] {
  const walls = wallsOf(scene);
  const width = clamp(scene.layout.r * 1.2, 30, 44);
  return pairs(way)
    .filter(([last, point]) => meetsWall(scene.layout, walls, last, point))
    .map(([{ x, y }], i, { length }) => ({
      ...{ type: 'box', key: `door ${i} of ${length} for ${key}`, layer: LAYER.walls, look: 'door' },
      ...{ x, y, width, height: width, r: 10, opacity },
    }));
}

export function wallMarks(scene: StageScene): Mark[] {
  const { layout, frame } = scene;
  const walls = wallsOf(scene);
  if (walls.form === 'none' && walls.cuts.length + walls.holds.length + walls.isolated.length === 0) return [];
  const key = `walls ${layout.arrangement} ${idOf(frame.network)}`;
  return [{ type: 'walls', key, layer: LAYER.walls, x: 0, y: 0, walls, layout, opacity: 1 }];
}
