/** The walls of a partitioned network on the stage, and the groups that a drawn line separates. */
import { cross, least, pairs, range, sum } from 'd3';
import type { Configuration, ServerId } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import {
  boxesOverlap,
  distance,
  distanceToLine,
  distanceToSegment,
  interpolatePoint,
  type Point,
  pointOnCurve,
  type QuadraticCurve,
  sideOfLine,
} from '../primitives/geometry';
import { boxAround } from '../primitives/label-placer';
import { ISOLATION_RING_RADIUS_RATIO, messageCurve, TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import type { ServerPlaces } from './server-places';

type Network = Frame['network'];

/** A double line with cross ticks between two points. */
export interface PartitionWallSegment {
  readonly from: Point;
  readonly to: Point;
}

export interface PartitionWallGeometry {
  /** `line`: one wall, which bends only around logs. `spokes`: walls from the centre outwards. `rings`: closed walls. */
  readonly form: 'none' | 'line' | 'spokes' | 'rings';
  readonly rails: readonly PartitionWallSegment[];
  /** Servers with a closed wall of their own. */
  readonly isolated: readonly ServerId[];
  /** Groups inside a closed wall, each as the path through its servers. */
  readonly closed: readonly (readonly Point[])[];
  /** Links that are cut individually, with their marks. */
  readonly cuts: readonly BlockedLinkMark[];
  /** Directed links that are held, with the gate at their end. */
  readonly holds: readonly BlockedLinkMark[];
}

export interface BlockedLinkMark {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly curve: QuadraticCurve;
  /** The position of the mark on the link, 0 to 1. */
  readonly at: number;
  /** The way back is blocked, too. */
  readonly isMutual?: boolean;
}

/** The position of the cut on a link. The simulator loses its messages just before. */
const LINK_CUT_PATH_FRACTION = 0.5;

/** Messages burst this far before the centre line of a wall. */
const WALL_HALF_WIDTH_PX = 6;

/** The position of the gate on a held link, near the receiver. */
export const HELD_LINK_PATH_FRACTION = 0.86;

/** The index of a directed link in the arrays of Network. A test compares it with the simulator's. */
export function linkIndex(from: ServerId, to: ServerId): number {
  return from * 10 + to;
}

/** The groups of a partition in ring order, starting with the group of S1. A single group means no partition. */
export function partitionGroups(network: Network): ServerId[][] {
  const groups = new Map<number, ServerId[]>();
  for (const [i, group] of network.groups.entries()) {
    const servers = groups.get(group);
    if (servers === undefined) groups.set(group, [i + 1]);
    else servers.push(i + 1);
  }
  return [...groups.values()];
}

export const isolatedIn = ({ isolated }: Network): ServerId[] => isolated.flatMap((is, i) => (is ? i + 1 : []));

/** The walls for the current partition. */
export function partitionWallsOf(network: Network, layout: ServerPlaces): PartitionWallGeometry {
  const links = blockedLinks(network, (from, to) => linkCurve(layout, from, to));
  const cuts = links.cuts.map((cut) => ({
    ...cut,
    at: least(GAP_POSITIONS, (t) => intrusion(layout, pointOnCurve(cut.curve, t))) ?? cut.at,
  }));
  return { ...partitionWalls(network, layout), isolated: isolatedIn(network), ...links, cuts };
}

/** A link that is cut both ways has one mark. */
export function blockedLinks(
  { groups, cuts, holds }: Network,
  curveOf: (from: ServerId, to: ServerId) => QuadraticCurve,
) {
  const ids = range(1, groups.length + 1);
  const marksOn = (flags: readonly boolean[], at: number): BlockedLinkMark[] =>
    cross(ids, ids)
      .filter(([from, to]) => from !== to && flags[linkIndex(from, to)])
      .map(([from, to]) => ({ from, to, at, curve: curveOf(from, to), isMutual: flags[linkIndex(to, from)] }));
  return {
    cuts: marksOn(cuts, LINK_CUT_PATH_FRACTION).filter(({ from, to, isMutual }) => from < to || !isMutual),
    holds: marksOn(holds, HELD_LINK_PATH_FRACTION),
  };
}

/** The path of messages on a directed link. */
export function linkCurve(layout: ServerPlaces, from: ServerId, to: ServerId): QuadraticCurve {
  return messageCurve(layout.places[from - 1], layout.places[to - 1], layout.r * TIMER_RING_RADIUS_RATIO);
}

type PartitionWalls = Pick<PartitionWallGeometry, 'form' | 'rails' | 'closed'>;

function partitionWalls(network: Network, layout: ServerPlaces): PartitionWalls {
  const groups = partitionGroups(network);
  if (groups.length < 2) return { form: 'none', rails: [], closed: [] };
  const borders = bordersOf(network);
  if (borders.length > groups.length) return closedWalls(groups, layout);
  const [first, second] = borders;
  if (groups.length === 2) {
    const line = lineBetween(layout, first, second, groups[0]);
    if (line !== null) return { form: 'line', rails: line, closed: [] };
  }
  const rails = least(starsOf(layout, borders), (star) => sum(star, (spoke) => costOfSpoke(layout, spoke))) ?? [];
  return { form: 'spokes', rails, closed: [] };
}

/** Indexes of the servers whose next neighbour is in another group. */
function bordersOf({ groups }: Network): number[] {
  return groups.flatMap((group, i) => (group === groups[(i + 1) % groups.length] ? [] : [i]));
}

/** Where a wall may pass between two neighbours, as fractions of the distance between them, best first. */
const GAP_POSITIONS = [0.5, 0.44, 0.56, 0.38, 0.62, 0.33, 0.67, 0.28, 0.72];

/** The points between a server and its next neighbour where a wall may pass, best first. */
function gapsAfter({ places }: ServerPlaces, index: number): Point[] {
  return GAP_POSITIONS.map((pass) => interpolatePoint(places[index], places[(index + 1) % places.length], pass));
}

/** A line through both gaps that separates the groups and avoids all servers, and if possible all labels. */
function lineBetween(
  layout: ServerPlaces,
  first: number,
  second: number,
  group: readonly ServerId[],
): PartitionWallSegment[] | null {
  const ends = gapsAfter(layout, second);
  const rails = gapsAfter(layout, first)
    .flatMap((a, i) => ends.map((b, j) => ({ a, b, far: i + j })))
    .sort((one, other) => one.far - other.far)
    .filter(({ a, b }) => separatesGroup(layout, a, b, group))
    .map(({ a, b }) => ({ from: extendOutwards(layout, b, a), to: extendOutwards(layout, a, b) }));
  const straight = least(rails, (rail) => crossings(layout, rail));
  if (straight === undefined) return null;
  return (partsLog(layout, straight) && bentWall(layout, [first, second])) || [straight];
}

/** Whether a wall passes through a log, or between a log and its server. */
const partsLog = ({ logs = [], places }: ServerPlaces, { from, to }: PartitionWallSegment): boolean =>
  logs.some(({ x, y, width, height }, i) => {
    const ends = [x + 4, x + width - 8].map((end) => ({ x: end, y: y + height * 0.7 }));
    return pairs([places[i], ...ends, places[i]]).some(([a, b]) => crosses(from, to, a, b));
  });

const touchesServer = ({ places, r }: ServerPlaces, { from, to }: PartitionWallSegment): boolean =>
  places.some((place) => distanceToSegment(from, to, place) < r * TIMER_RING_RADIUS_RATIO + WALL_HALF_WIDTH_PX);

/** Two spokes, with their corner cut as short as logs and servers allow. */
function bentWall(layout: ServerPlaces, borders: readonly number[]): PartitionWallSegment[] | undefined {
  const walls = starsOf(layout, borders).flatMap(([one, other]) => {
    const kneesOf = ({ from, to }: PartitionWallSegment) =>
      range(0.05, 0.8, 0.1).map((t) => interpolatePoint(from, to, t));
    return cross(kneesOf(one), kneesOf(other), (a, b) => pairs([one.to, a, b, other.to], (from, to) => ({ from, to })));
  });
  return least(
    walls.filter((wall) => !wall.some((rail) => partsLog(layout, rail) || touchesServer(layout, rail))),
    (wall) => sum(wall, (rail) => (crossings(layout, rail) / 500 + 1) * distance(rail.from, rail.to)),
  );
}

/** How much a mark at a point is in the way. To graze a log matters much less than to cut through it. */
const intrusion = ({ obstacles = [] }: ServerPlaces, { x, y }: Point): number =>
  sum(
    obstacles,
    (box) => Math.max(0, 8 + Math.min(x - box.x, y - box.y, box.x + box.width - x, box.y + box.height - y)) ** 2,
  );

const crossings = (layout: ServerPlaces, { from, to }: PartitionWallSegment): number =>
  sum(range(0, 1, 0.02), (t) => intrusion(layout, interpolatePoint(from, to, t)));

/** Whether a line avoids all servers and separates the group from the others. */
function separatesGroup(layout: ServerPlaces, a: Point, b: Point, group: readonly ServerId[]): boolean {
  const clear = layout.r * TIMER_RING_RADIUS_RATIO + 8;
  let sides = 0;
  for (const [i, place] of layout.places.entries()) {
    if (distanceToLine(a, b, place) < clear) return false;
    sides += Math.sign(sideOfLine(a, b, place)) === (group.includes(i + 1) ? 1 : -1) ? 1 : 0;
  }
  return sides === 0 || sides === layout.places.length;
}

/** Extends the wall beyond the ring, from `end` away from `start`, within the box. */
function extendOutwards(layout: ServerPlaces, start: Point, end: Point): Point {
  const length = Math.max(1, distance(start, end));
  // Clients' messages pass around its end.
  const room = 34;
  const { width, height } = layout.size;
  const step = (reach: number): Point => interpolatePoint(start, end, (length + reach) / length);
  const fits = (p: Point) =>
    p.x >= room &&
    p.y >= room &&
    p.x <= width - room &&
    p.y <= height - room &&
    !layout.clientBoxes?.some((box) => boxesOverlap(box, boxAround(p, 16)));
  let reach = 0;
  while (reach < layout.r * 2.4 && fits(step(reach + 4))) reach += 4;
  return step(reach);
}

const costOfSpoke = (layout: ServerPlaces, rail: PartitionWallSegment): number =>
  touchesServer(layout, rail) ? Infinity : crossings(layout, rail) * (partsLog(layout, rail) ? 10 : 1);

/** Spokes that meet in the centre, or below it, where they pass more easily under the logs. */
function starsOf(layout: ServerPlaces, borders: readonly number[]): PartitionWallSegment[][] {
  const { center, r } = layout;
  return [0, 0.5, 1, 2].map((below) => {
    const from = { x: center.x, y: center.y + below * r };
    return borders.flatMap((border) => {
      const spokes = gapsAfter(layout, border).map((gap) => ({ from, to: extendOutwards(layout, from, gap) }));
      return least(spokes, (spoke) => costOfSpoke(layout, spoke)) ?? [];
    });
  });
}

/** For groups that are not neighbours in the ring: all but the largest get a closed wall. */
function closedWalls(groups: readonly (readonly ServerId[])[], layout: ServerPlaces): PartitionWalls {
  const largest = groups.reduce((best, group) => (group.length > best.length ? group : best));
  const closed = groups.filter((group) => group !== largest).map((group) => group.map((id) => layout.places[id - 1]));
  return { form: 'rings', rails: [], closed };
}

/**
 * How far a message gets before it meets a wall, 0 to 1; null if there is none. The simulator loses messages at a fixed
 * fraction of their way, but on the stage they burst at the wall.
 */
export function pathFractionAtWall(
  layout: ServerPlaces,
  walls: PartitionWallGeometry,
  from: ServerId,
  to: ServerId,
  curve = linkCurve(layout, from, to),
): number | null {
  const endless = { ...walls, rails: beyond(layout, walls.rails) };
  const steps = 48;
  const before = (WALL_HALF_WIDTH_PX + layout.r * 0.2) / Math.max(1, distance(curve.a, curve.b));
  // Starts at the centre of the server, because a wall may pass between its ring and the start of the link.
  let last: Point = layout.places[from - 1];
  for (let i = 0; i <= steps + 1; i++) {
    const point = i > steps ? layout.places[to - 1] : pointOnCurve(curve, i / steps);
    if (meetsWall(layout, endless, last, point)) return Math.max(0.08, i / steps - before);
    last = point;
  }
  return null;
}

/** Whether a short step crosses a wall. */
export function meetsWall(layout: ServerPlaces, walls: PartitionWallGeometry, last: Point, point: Point): boolean {
  const leaves = (way: readonly Point[], radius: number): boolean =>
    distanceToWay(way, last) < radius !== distanceToWay(way, point) < radius;
  if (walls.rails.some((rail) => crosses(rail.from, rail.to, last, point))) return true;
  if (walls.isolated.some((id) => leaves([layout.places[id - 1]], layout.r * ISOLATION_RING_RADIUS_RATIO))) return true;
  return walls.closed.some((way) => leaves(way, isolationWallRadius(layout)));
}

/** The distance of a closed wall from the servers inside. */
export function isolationWallRadius(layout: ServerPlaces): number {
  return layout.r * 1.37;
}

/** The wall is drawn up to the labels, but separates everything beyond. */
export function beyond({ size }: ServerPlaces, rails: readonly PartitionWallSegment[]): PartitionWallSegment[] {
  const past = (start: Point, end: Point) =>
    isOpenEnd(rails, end)
      ? interpolatePoint(start, end, 1 + (size.width + size.height) / Math.max(1, distance(start, end)))
      : end;
  return rails.map(({ from, to }) => ({ from: past(to, from), to: past(from, to) }));
}

/** Whether a wall ends there, and turns no corner. */
export const isOpenEnd = (rails: readonly PartitionWallSegment[], end: Point): boolean =>
  rails.filter(({ from, to }) => distance(from, end) * distance(to, end) === 0).length === 1;

function distanceToWay(way: readonly Point[], point: Point): number {
  if (way.length === 1) return distance(way[0], point);
  return Math.min(...way.slice(1).map((b, i) => distanceToSegment(way[i], b, point)));
}

export function crosses(a: Point, b: Point, c: Point, d: Point): boolean {
  return sideOfLine(a, b, c) * sideOfLine(a, b, d) <= 0 && sideOfLine(c, d, a) * sideOfLine(c, d, b) <= 0;
}

/** The servers on each side of a line from `a` to `b`; one group if all are on the same side. */
export function splitServersByLine(layout: ServerPlaces, a: Point, b: Point): ServerId[][] {
  const left: ServerId[] = [];
  const right: ServerId[] = [];
  for (const [i, place] of layout.places.entries()) (sideOfLine(a, b, place) > 0 ? right : left).push(i + 1);
  return [left, right].filter((group) => group.length > 0);
}

// Places for the text that names each side of a straight wall.

/** How many servers of a configuration. */
export interface PartitionVoterCount {
  readonly granted: number;
  readonly all: number;
}

/** How many of the voters a group has. In a joint configuration, those of each half count by themselves. */
export function partitionVoterCountsOf(
  { voters, next }: Configuration,
  group: readonly ServerId[],
): readonly PartitionVoterCount[] {
  return [voters, ...(next === null ? [] : [next])].map((ids) => ({
    granted: ids.filter((id) => group.includes(id)).length,
    all: ids.length,
  }));
}

/** Whether a group can elect a leader and commit: it has a majority, or in a joint configuration one of each half. */
export function holdsMajority(configuration: Configuration, group: readonly ServerId[]): boolean {
  return partitionVoterCountsOf(configuration, group).every(({ granted, all }) => granted * 2 > all);
}
