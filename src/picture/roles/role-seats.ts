/** Where each server of the state diagram is: at its role, or on its way along an arrow. */
import { pairs, range, sum } from 'd3';
import type { ServerId } from '../../engine/cluster-model';
import { MILLISECOND, type Microseconds } from '../../engine/sim';
import { clamp } from '../../engine/utils';
import { distance, interpolatePoint, mix, type Point, pointOnCurve } from '../primitives/geometry';
import type { Seat, StageLayout } from '../stage/layout/stage-layout';
import { effectAt } from '../stage/scene/effects';
import type { StageInstant } from '../stage/scene/stage-instant';
import { type RoleChange, roleChangesBetween, stationOf } from './role-changes';
import type { Arrow, Disc, RolesDiagram, Station } from './roles-diagram';
import { discsIn, floorOf } from './roles-layout';

/** How far back the diagram looks for changes. */
export const RECENT: Microseconds = 150 * MILLISECOND;
/** How long a way takes in free play. A step stops time for it. */
const WAY: Microseconds = 16 * MILLISECOND;
/** Of servers that take one arrow at one instant, the last leaves after this share of the time. */
const STAGGER = 0.4;
const SAMPLES = 16;

export const recentChangesOf = ({ trace, frame }: StageInstant): readonly RoleChange[] =>
  roleChangesBetween(trace, frame.time - RECENT, frame.time);

/** How far a server has come on its way, from 0 to 1. */
function progressOf(scene: StageInstant, change: RoleChange, all: readonly RoleChange[]): number {
  const { options, detail, view, time, progress } = scene;
  if (options.reducedMotion || detail === 'states') return 1;
  const done = effectAt(change.at, time, progress, view.subject === undefined ? WAY : undefined);
  const together = all.filter(({ at, from, to }) => at === change.at && from === change.from && to === change.to);
  if (together.length === 1 || done === 1) return done;
  return clamp((done - (STAGGER * together.indexOf(change)) / (together.length - 1)) / (1 - STAGGER));
}

/** Each follower has a seat of its own. The others gather in the middle of their box. Index 0 is S1. */
function discsAt({ seating, seats, r }: StageLayout, diagram: RolesDiagram, stations: readonly Station[]): Disc[] {
  return seats.map(({ x, y }, i) => {
    const station = stations[i] ?? 'follower';
    if (station === 'follower') return { x, y, r };
    const there = seating.filter((id) => stations[id - 1] === station);
    const discs =
      station === 'crashed'
        ? discsIn(diagram.boxes.crashed, there.length, Math.min(r, diagram.small), false)
        : discsIn(floorOf(diagram, station), there.length, r);
    return discs[there.indexOf(i + 1)];
  });
}

const between = (from: Disc, to: Disc, t: number): Disc => ({
  ...interpolatePoint(from, to, t),
  r: mix(from.r, to.r, t),
});

const pointsOn = ({ curve: [a, b, c, d] }: Arrow): Point[] =>
  range(SAMPLES + 1).map((i) => {
    const t = i / SAMPLES;
    return interpolatePoint(pointOnCurve({ a, control: b, b: c }, t), pointOnCurve({ a: b, control: c, b: d }, t), t);
  });

/** The disc at a share of the way through some others. */
function along(way: readonly Disc[], share: number): Disc {
  const legs = pairs(way, (from, to) => ({ from, to, length: distance(from, to) }));
  let left = share * sum(legs, ({ length }) => length);
  for (const { from, to, length } of legs) {
    if (left < length) return between(from, to, left / length);
    left -= length;
  }
  return way[way.length - 1];
}

/** The changes that are under way are applied one after the other, each as far as it has come. */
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
      // The others in a box make room, or close the gap.
      const shifted = (field: keyof Disc) => disc[field] + (to[field] - from[field]) * done;
      return { x: shifted('x'), y: shifted('y'), r: shifted('r') };
    };
    discs = discs.map((disc, i) => moved(disc, i + 1));
  }
  const moving = changes.filter((change) => progressOf(scene, change, recent) < 1).map(({ server }) => server);
  return layout.seats.map((seat, i) => ({ ...seat, ...discs[i], isMoving: moving.includes(i + 1) }));
}
