/** Draws the things that change continuously between events: election timers, leases, disk writes, and the clock. */
import { max } from 'd3';
import { MILLISECOND } from '../../../engine/sim';
import type { ServerClocks } from '../../../engine/trace/frame-at';
import { clamp } from '../../../engine/utils';
import { textMark } from '../../marks/label';
import { LAYER, type Mark, type RimMark } from '../../marks/mark-types';
import { MIN_RADIUS_FOR_NAME, rimWidth } from '../../marks/sizes';
import { polarPoint, TAU } from '../../primitives/geometry';
import type { StageScene } from '../scene/stage-scene';
import { gaugeOf } from './gauges';

/** All timer rings shrink together, this many pixels at a time, because each change repaints the stage. */
const STEP = 2;

export const hasElectionTimer = ({ server: { role, membership }, timer }: ServerClocks): boolean =>
  timer !== null && role !== 'leader' && (membership === 'voter' || role !== 'follower');

export function timerMarks(scene: StageScene, clocks: readonly ServerClocks[]): Mark[] {
  const { layout, frame, view, texts, subject } = scene;
  // All timer rings share one scale, so that a short timeout has a short arc.
  const longest = Math.max(
    frame.timing.electionMax,
    max(clocks.filter(hasElectionTimer), ({ timer }) => timer?.total) ?? 0,
  );
  const sinceStep = scene.time % Math.round((longest * STEP) / (TAU * layout.r));
  const isIdle = view.hasIdleTimers && scene.look.hasArrows && !subject.timers && !view.room?.subject.timers;
  const showsTimers = scene.shows('timers') && !isIdle;
  const marks = clocks.flatMap((clock): Mark[] => {
    const { server, timer, writing } = clock;
    const { id, role, term } = server;
    const { x, y, r: radius = layout.r, isMoving } = layout.seats[id - 1];
    const width = rimWidth(radius);
    // On a very small server, move the timer ring outward so that it doesn't cover the name.
    const edge = Math.max(radius, MIN_RADIUS_FOR_NAME + width);
    const rim = (name: string, r: number, thickness: number, left: number): RimMark => ({
      type: 'rim',
      key: `${name} ${id}`,
      layer: isMoving ? LAYER.signs : LAYER.notes,
      x,
      y,
      r,
      thickness,
      term: scene.hueOf(term),
      fraction: left > 0 ? Math.round(clamp((left + sinceStep) / longest) * 1000) / 1000 : 0,
      look: role === 'leader' ? 'on-leader' : 'timer',
      opacity: 1,
    });
    const left = gaugeOf(scene, clock)?.left ?? 0;
    const hasDisk = subject.disk === true && subject.servers?.includes(id) !== false;
    const r = Math.max(6, radius * 0.24);
    const disk = { ...polarPoint({ x, y }, radius + r, 0.7), r, fraction: writing ?? 1 };
    return [
      ...(showsTimers && hasElectionTimer(clock) ? [rim('timer', edge, width, timer?.remaining ?? 0)] : []),
      ...(left > 0 ? [rim('lease', radius - width * 1.4, width * 0.6, left)] : []),
      ...(hasDisk ? [{ ...disk, type: 'disk', key: `disk ${id}`, layer: LAYER.signs, opacity: 1 } as const] : []),
    ];
  });
  if (!view.isTimed || !scene.shows('clock')) return marks;
  const { note: font } = layout.sizes;
  const { x, y, width: across } = scene.viewBox;
  const text = texts.verdicts.clock(Math.floor(scene.time / MILLISECOND));
  // On a wide stage, keep the clock near the ring.
  const right = Math.min(
    x + across - font / 2,
    layout.logs === null && layout.clients.length === 0 ? x + across / 2 + 22 * font : Infinity,
  );
  const at = layout.clock ?? { x: right, y: y + font * 0.7 };
  return [...marks, textMark({ key: 'clock', text, look: 'strong' }, at.x, at.y, font, layout.clock ? 'start' : 'end')];
}
