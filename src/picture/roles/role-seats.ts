/** Positions each server in the state diagram, either in its role's box or moving along an arrow. */
import { pairs, range, sum } from 'd3';
import type { ServerId } from '../../engine/cluster-model';
import { MILLISECOND, type Microseconds } from '../../engine/sim';
import { clamp } from '../../engine/utils';
import { distance, interpolatePoint, mix, type Point, pointOnCurve } from '../primitives/geometry';
import { nameAtRight, type Seat, type StageLayout } from '../stage/layout/stage-layout';
import { effectAt } from '../stage/scene/effects';
import type { StageInstant } from '../stage/scene/stage-instant';
import { type RoleChange, roleChangesBetween, stationOf } from './role-changes';
import type { Disc, RoleArrow, RolesDiagram, Station } from './roles-diagram';
import { discsIn, floorOf } from './roles-layout';

/** How far back the diagram looks for changes. */
export const RECENT: Microseconds = 150 * MILLISECOND;
/** How long a server takes to move along an arrow in the sandbox. During a step, the clock stops for the move instead. */
const WAY: Microseconds = 16 * MILLISECOND;
/** When several servers take one arrow at the same time, the last one leaves after this share of the animation. */
const STAGGER = 0.4;
const SAMPLES = 16;

export const recentChangesOf = ({ trace, frame }: StageInstant): readonly RoleChange[] =>
  roleChangesBetween(trace, frame.time - RECENT, frame.time);

/** How far a server has moved along its arrow, from 0 to 1. */
function progressOf(scene: StageInstant, change: RoleChange, all: readonly RoleChange[]): number {
  const { options, detail, look, time, progress } = scene;
  if (options.reducedMotion || detail === 'states') return 1;
  const done = effectAt(change.at, time, progress, look.comesToRest ? undefined : WAY);
  const together = all.filter(({ at, from, to }) => at === change.at && from === change.from && to === change.to);
  if (together.length === 1 || done === 1) return done;
  return clamp((done - (STAGGER * together.indexOf(change)) / (together.length - 1)) / (1 - STAGGER));
}

/**
 * Positions the discs, with S1 at index 0. Each follower has a fixed seat, and the others gather in the middle of their
 * box.
 */
function discsAt({ seating, seats, r }: StageLayout, diagram: RolesDiagram, stations: readonly Station[]): Disc[] {
  return seats.map(({ x, y, name }, i) => {
    const station = stations[i] ?? 'follower';
    if (station === 'follower') return { x, y, r, name: name && name.right - name.left };
    const there = seating.filter((id) => stations[id - 1] === station);
    const discs =
      station === 'crashed'
        ? discsIn(diagram.boxes.crashed, there.length, Math.min(r, diagram.small), diagram.name, false)
        : discsIn(floorOf(diagram, station), there.length, r, diagram.name);
    return discs[there.indexOf(i + 1)];
  });
}

const between = (from: Disc, to: Disc, t: number): Disc => ({
  ...interpolatePoint(from, to, t),
  r: mix(from.r, to.r, t),
});

const pointsOn = ({ curve: [a, b, c, d] }: RoleArrow): Point[] =>
  range(SAMPLES + 1).map((i) => {
    const t = i / SAMPLES;
    return interpolatePoint(pointOnCurve({ a, control: b, b: c }, t), pointOnCurve({ a: b, control: c, b: d }, t), t);
  });

/** Interpolates a disc at `share` of the way along a path of discs. */
function along(way: readonly Disc[], share: number): Disc {
  const legs = pairs(way, (from, to) => ({ from, to, length: distance(from, to) }));
  let left = share * sum(legs, ({ length }) => length);
  for (const { from, to, length } of legs) {
    if (left < length) return between(from, to, left / length);
    left -= length;
  }
  return way[way.length - 1];
}

/**
 * The servers' current positions, found by applying each role change in progress, in order, as far as it has gotten.
 */
export function seatsAtRoles(scene: StageInstant, layout: StageLayout, diagram: RolesDiagram): Seat[] {
  const recent = recentChangesOf(scene).filter(({ server }) => layout.seating.includes(server));
  const first = recent.findIndex((change) => progressOf(scene, change, recent) < 1);
  const changes = first < 0 ? [] : recent.slice(first);
  const stations = scene.frame.servers.map(
    (server) => changes.find((change) => change.server === server.id)?.from ?? stationOf(server),
  );
  let discs = discsAt(layout, diagram, stations);
  for (const change of changes) {
    const done = progressOf(scene, change, recent);
    const before = discsAt(layout, diagram, stations);
    stations[change.server - 1] = change.to;
    const after = discsAt(layout, diagram, stations);
    const r = Math.min(layout.r, diagram.small);
    const arrows = change.arrows.flatMap((name) => pointsOn(diagram.arrows[name])).map((point) => ({ ...point, r }));
    const moved = (disc: Disc, id: ServerId): Disc => {
      const [from, to] = [before[id - 1], after[id - 1]];
      if (id === change.server) return along([disc, ...arrows, to], done);
      // The other servers in a box shift to make room or to close the gap.
      const shifted = (field: 'x' | 'y' | 'r') => disc[field] + (to[field] - from[field]) * done;
      return { x: shifted('x'), y: shifted('y'), r: shifted('r') };
    };
    discs = discs.map((disc, i) => moved(disc, i + 1));
  }
  const moving = changes.filter((change) => progressOf(scene, change, recent) < 1).map(({ server }) => server);
  const ends = discsAt(layout, diagram, stations);
  return layout.seats.map((seat, i) => {
    const [disc, { name = 0 }] = [discs[i], ends[i]];
    // Where a box is too crowded for names beside its discs, they go back inside, shortened.
    const place = name >= 2 * layout.sizes.note ? nameAtRight(disc, disc.r, name) : undefined;
    return { ...seat, ...disc, name: place, isMoving: moving.includes(i + 1) };
  });
}
