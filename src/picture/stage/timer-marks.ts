/** What moves between transitions: election timers, disks and the clock. */
import { MILLISECOND } from '../../engine/sim';
import type { ServerClocks } from '../../engine/trace/frame-at';
import { type Box, polarPoint } from '../primitives/geometry';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { LAYER, type Mark, type TextMark } from './marks';
import { currentLeader } from './membership-status';
import { termBeside } from './stage-layout';
import type { StageScene } from './stage-scene';

/** Each step costs a paint: about a pixel for a timer that matters, and a few for one that recedes. */
const STEPS = { loud: 200, quiet: 16 };

export const countsDown = (scene: StageScene): boolean =>
  scene.shows('clock') &&
  (scene.view.isTimed === true || (scene.subject.timers === true && scene.layout.arrangement === 'ring'));

export function timerMarks(scene: StageScene, camera: Box): Mark[] {
  const { frame, subject, view } = scene;
  const clocks = scene.clocks();
  const isOpen = currentLeader(frame.servers) === null && frame.servers.every(({ votes }) => votes === null);
  const isRace = (subject.timers || (view.subject === undefined && isOpen)) && !view.isQuestion;
  const running = clocks.filter(({ server, timer }) => isRace && server.status === 'up' && timer?.kind === 'election');
  const least = Math.min(...running.map(({ timer }) => timer?.remaining ?? 0));
  // Among logs the ink would draw the eye from the server that the sentence is about.
  const isFirst = (clock: ServerClocks) =>
    running.includes(clock) &&
    clock.timer?.remaining === least &&
    (view.arrangement === 'ring' || scene.emphasis.server(clock.server.id) === 1);
  return [
    ...clocks.flatMap((clock) => [...ringMarks(scene, clock, isFirst(clock)), ...diskMarks(scene, clock)]),
    ...(view.isTimed && scene.shows('clock') ? [clockMark(scene, camera)] : []),
  ];
}

function clockMark({ texts, time }: StageScene, { x, y, width }: Box): TextMark {
  const text = texts.verdicts.clock(Math.floor(time / MILLISECOND));
  const look = { font: 15, anchor: 'end', look: 'strong', opacity: 1 } as const;
  return { type: 'text', key: 'clock', layer: LAYER.notes, x: x + width - 6, y: y + 15, text, ...look };
}

function ringMarks(scene: StageScene, { server, timer }: ServerClocks, isFirst: boolean): Mark[] {
  const { id, status, role, membership } = server;
  const waits = role !== 'leader' && (membership === 'voter' || role !== 'follower');
  if (timer === null || !waits || !scene.shows('timers')) return [];
  const { layout, emphasis, texts } = scene;
  const { x, y, countdown } = layout.seats[id - 1];
  const steps = emphasis.timers === 1 ? STEPS.loud : STEPS.quiet;
  const ring: Mark = {
    ...{ type: 'timer', key: `timer ${id}`, layer: LAYER.lines, x, y, isFirst },
    r: layout.r * TIMER_RING_RADIUS_RATIO,
    fraction: Math.round(timer.fraction * steps) / steps,
    isFrozen: status === 'paused',
    opacity: emphasis.timers,
  };
  if (!countsDown(scene)) return [ring];
  const left: Mark = {
    ...{ type: 'text', key: `countdown ${id}`, layer: LAYER.notes, x: countdown.x, y: countdown.y },
    anchor: countdown.anchor,
    text: texts.verdicts.timeLeft(Math.round(timer.remaining / MILLISECOND)),
    font: 13,
    look: isFirst ? 'strong' : 'quiet',
    opacity: 1,
  };
  return [ring, left];
}

function diskMarks({ subject, layout }: StageScene, { server: { id }, writing }: ServerClocks): Mark[] {
  if (subject.disk !== true || subject.servers?.includes(id) === false) return [];
  const angle = termBeside(layout.r) === null ? 0.6 : Math.PI - 0.8;
  const at = polarPoint(layout.seats[id - 1], layout.r * TIMER_RING_RADIUS_RATIO, angle);
  const r = Math.max(6, layout.r * 0.26);
  return [{ type: 'disk', key: `disk ${id}`, layer: LAYER.notes, ...at, r, fraction: writing ?? 1, opacity: 1 }];
}
