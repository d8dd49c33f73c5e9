/**
 * Labels what a server is waiting for, such as a lease that's running out or a slow disk with messages queued behind
 * it.
 */

import type { Operation } from '../../../engine/cluster-model';
import { type AnyProtocolTypes, isServerToServerPacket, MILLISECOND, type Microseconds } from '../../../engine/sim';
import { actionsOfType } from '../../../engine/trace/actions-of-type';
import type { ServerClocks } from '../../../engine/trace/frame-at';
import { talksTo } from '../../../engine/trace/reach';
import type { Words } from '../../marks/label';
import { leaderWhoseIndexesAreShown } from '../../primitives/geometry';
import type { StageInstant } from '../scene/stage-instant';

interface Gauge {
  readonly words: readonly (Omit<Words, 'key'> & { readonly isLoud?: boolean; readonly brief?: string })[];
  /** The time left on a lease, or until a follower is willing to vote again. */
  readonly left?: Microseconds;
}

const SLOW_DISK: Microseconds = 100 * MILLISECOND;

const isLeaseRead = (operation: unknown): boolean =>
  (operation as Operation | undefined)?.type === 'read' && Reflect.get(operation as Operation, 'mode') === 'lease';

/** Whether `stickyLeader` is on and any client's latest request was a lease read. */
const usesLease = ({ frame }: StageInstant): boolean =>
  frame.options.stickyLeader === true &&
  frame.clients.some(({ pending, recent }) => isLeaseRead((pending.at(-1) ?? recent.at(-1))?.operation));

/** Whether the step is about a disk, and servers respond before their writes are persisted. */
const promisesEarly = ({ subject, frame }: StageInstant): boolean =>
  subject.disk === true && frame.options.off.includes('ackBeforeFsync');

/** A full ring is always the longest timeout, so the rings alone don't show that the reader has changed it. */
export function showsChangedTimeouts({ look, trace, frame: { timing } }: StageInstant): boolean {
  const first = trace.keyframes[0].timing;
  return look.showsSettings && (timing.electionMin !== first.electionMin || timing.electionMax !== first.electionMax);
}

/** Among sites, a time reads as a latency. It's shown only if the timers matter, and then says what it is. */
export const countsDown = (scene: StageInstant): boolean =>
  scene.shows('clock') &&
  scene.shows('timers') &&
  ((scene.view.isTimed === true && !scene.network.sites) ||
    showsChangedTimeouts(scene) ||
    (scene.subject.timers === true && scene.view.arrangement === 'ring'));

export function countdownText({ texts, network }: StageInstant, milliseconds: number): string {
  const time = texts.verdicts.timeLeft(milliseconds);
  return network.sites ? texts.sites.timer(time) : time;
}

const hasGauges = ({ look, kit, options }: StageInstant) =>
  !look.hidesAnswers && kit.hasRoles && options.keyPrefix === undefined;

/** Sample gauge texts for this run, which the layout reserves room for. */
export function gaugeSamples(scene: StageInstant): string[] {
  const { verdicts } = scene.texts;
  const { run } = scene.trace;
  const time = verdicts.timeLeft(999);
  const hasDisk =
    promisesEarly(scene) ||
    scene.clocks().some(({ diskTime }) => diskTime >= SLOW_DISK) ||
    actionsOfType(run, 'setDisk').some(({ action }) => action.latency.max >= SLOW_DISK);
  const hasLease = actionsOfType(run, 'clientRequest').some(({ action }) => isLeaseRead(action.operation));
  return [
    countsDown(scene) ? countdownText(scene, 999) : '',
    hasGauges(scene) && hasDisk ? verdicts.slowDisk(time, true) : '',
    hasGauges(scene) && hasLease ? verdicts.loyal(time) : '',
  ];
}

export function gaugeOf(scene: StageInstant, { server, timer, writing, diskTime, outbox }: ServerClocks): Gauge | null {
  const { verdicts } = scene.texts;
  const inWords = (length: Microseconds) => verdicts.timeLeft(Math.ceil(length / MILLISECOND));
  if (server.status === 'crashed' || !hasGauges(scene)) return null;
  if (diskTime >= SLOW_DISK || (promisesEarly(scene) && writing !== null)) {
    const showsQueue = !scene.look.isQuiet || scene.subject.disk === true;
    const waiting = outbox.filter((packet) => showsQueue && isServerToServerPacket<AnyProtocolTypes>(packet));
    const areHeartbeats = waiting.every((packet) => scene.kit.appearanceOf(packet).mark === 'heartbeat');
    return {
      words: [
        { text: verdicts.slowDisk(inWords(diskTime), writing !== null), look: 'fault' },
        { text: waiting.length === 0 ? '' : verdicts.stuck(areHeartbeats, waiting.length), look: 'plain' },
      ],
    };
  }
  const catchUp = scene.subject.catchUp
    ? leaderWhoseIndexesAreShown(scene.frame.servers, null)?.leaderActivity?.catchUp
    : null;
  if (catchUp?.newcomers.includes(server.id)) {
    return { words: [{ text: verdicts.round(catchUp.round), look: 'strong' }] };
  }
  if (!usesLease(scene)) return null;
  if (server.leaderActivity !== null) {
    const left = server.leaderActivity.leaseEndsAt - scene.time;
    // A lease that outlasts the next election allows stale reads.
    const isUnsafe = left > 0 && scene.frame.servers.some(({ role, term }) => role === 'leader' && term > server.term);
    const brief = left > 0 ? inWords(left) : undefined;
    const text = verdicts.lease(brief ?? null);
    return { words: [{ text, brief, look: isUnsafe ? 'fault' : 'strong', isLoud: true }], left };
  }
  // After hearing from its leader, a follower ignores candidates for the minimum election timeout.
  const left = server.leader === null || timer === null ? 0 : scene.frame.timing.electionMin - timer.age;
  // Every follower's inner ring shows the same thing, so only one gets a label. A lease depends on those that are cut off.
  const { frame } = scene;
  const loyal = frame.servers.filter(({ role, leader, status }) => role === 'follower' && leader && status === 'up');
  const isFirst = (loyal.find(({ id, leader }) => !talksTo(frame, id, leader ?? id)) ?? loyal[0])?.id === server.id;
  return left > 0 ? { words: isFirst ? [{ text: verdicts.loyal(inWords(left)), look: 'quiet' }] : [], left } : null;
}
