/** Outlines the server whose code is shown, and draws any message that it's handling on an arrow from the sender. */
import { boxMark, LAYER, type Mark, pathMark } from '../../marks/mark-types';
import { distance, pointOnCurve, type QuadraticCurve } from '../../primitives/geometry';
import { arrowPath } from '../../primitives/svg-paths';
import type { StageScene } from '../scene/stage-scene';
import type { RunningServer } from '../stage-view';

function wayOf(scene: StageScene, { server, from, client = 0 }: RunningServer): QuadraticCurve | undefined {
  const { layout, clients } = scene;
  if (from !== undefined) return scene.isSeated(from) ? layout.wayBetween(from, server) : undefined;
  const place = layout.clients[clients.indexOf(client)];
  const { x, y } = layout.seats[server - 1];
  // From below the rows, a straight arrow would cross the other servers.
  if (place && place.x > x - layout.r - layout.lane && layout.arrangement === 'rows')
    return { a: { x: place.x, y: place.y - layout.sizes.line }, control: { x: 0, y }, b: { x: x - layout.r - 4, y } };
  return place && layout.wayOfClient(place, server, true);
}

export function runningMarks(scene: StageScene): Mark[] {
  const { layout, view } = scene;
  const { running } = view;
  if (running === undefined || !scene.isSeated(running.server)) return [];
  const { x, y, r = layout.r } = layout.seats[running.server - 1];
  // Use a square, because a circle would look like another timer.
  const side = 2 * r + 6;
  const frame = boxMark('running', 'named', { x, y, width: side, height: side, r: r / 3, layer: LAYER.ways });
  const way = layout.roles ? undefined : wayOf(scene, running);
  if (way === undefined) return [frame];
  const size = 2.6 * layout.sizes.sign;
  // The message is drawn as the letter "m", or "c" if a client sent it. Keep it near the receiver, without covering the
  // arrowhead.
  const at = pointOnCurve(way, Math.max(0.45, 1 - (size + 14) / distance(way.a, way.b)));
  const lines = [running.from === undefined ? 'c' : 'm'];
  const letter = {
    lines,
    font: layout.sizes.word,
    width: size,
    height: size,
    x: Math.max(at.x, size / 2 + 1),
    y: at.y,
  };
  return [
    frame,
    pathMark('running way', 'taken', arrowPath(way)),
    { ...letter, type: 'pill', key: 'running message', look: 'handled', layer: LAYER.messages, opacity: 1 },
  ];
}
