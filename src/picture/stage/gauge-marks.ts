/** What a server waits for, beside its log: a lease that drains, and a slow disk with the messages behind it. */
import type { Operation } from '../../engine/cluster-model';
import { type AnyProtocolTypes, isServerToServerPacket, MILLISECOND, type Microseconds } from '../../engine/sim';
import type { ServerClocks } from '../../engine/trace/frame-at';
import { clamp } from '../../engine/utils';
import { type Box, estimateTextWidth, type Point } from '../primitives/geometry';
import { MESSAGE_COLOR_BY_SYMBOL } from '../primitives/message-glyphs';
import { ENVELOPE_FONT, LAYER, type Mark, mix, type TextMark } from './marks';
import type { StageScene } from './stage-scene';
import type { Tallies } from './tallies';

interface Gauge {
  readonly text: string;
  readonly look: TextMark['look'];
  /** How full its bar is, 0 to 1. */
  readonly fraction: number;
  /** The messages that wait until it is full. */
  readonly queue?: ServerClocks['outbox'];
}

const SLOW_DISK: Microseconds = 100 * MILLISECOND;
const BAR_WIDTH = 104;
/** What a tally and its words take. */
const TALLY_WIDTH = 150;
/** Messages wait here for a server whose disk is busy. */
const INBOX_WIDTH = 70;

/** Whether the last request of a client was a read by lease. */
const usesLease = ({ frame }: StageScene): boolean =>
  frame.options.stickyLeader === true &&
  frame.clients.some(({ pending, recent }) => {
    const operation = (pending.at(-1) ?? recent.at(-1))?.operation as Operation | undefined;
    return operation?.type === 'read' && operation.mode === 'lease';
  });

function gaugeOf(scene: StageScene, { server, timer, writing, diskTime, outbox }: ServerClocks): Gauge | null {
  const { verdicts } = scene.texts;
  const { electionMin } = scene.frame.timing;
  const inWords = (length: Microseconds) => verdicts.timeLeft(Math.ceil(length / MILLISECOND));
  if (server.status === 'crashed') return null;
  // A disk that has promised too early is as telling as a slow one.
  const isOwing = scene.subject.disk && writing !== null && scene.frame.options.off.includes('ackBeforeFsync');
  if (diskTime >= SLOW_DISK || isOwing) {
    const text = verdicts.slowDisk(inWords(diskTime), writing !== null);
    return { text, look: 'fault', fraction: writing ?? 0, queue: outbox };
  }
  if (!usesLease(scene)) return null;
  if (server.leaderActivity !== null) {
    const left = server.leaderActivity.leaseEndsAt - scene.time;
    return { text: verdicts.lease(left > 0 ? inWords(left) : null), look: 'strong', fraction: left / electionMin };
  }
  // A follower ignores candidates for the shortest election timeout after it has heard its leader.
  const left = server.leader === null || timer === null ? 0 : electionMin - timer.age;
  return left > 0 ? { text: verdicts.loyal(inWords(left)), look: 'quiet', fraction: left / electionMin } : null;
}

/** The marks, and the room that verdicts and labels leave them. */
export function gaugeMarks(scene: StageScene, tallies: Tallies): { marks: Mark[]; boxes: Box[] } {
  const { layout, view } = scene;
  const [marks, boxes]: [Mark[], Box[]] = [[], []];
  if (layout.arrangement === 'ring' || layout.isSmall || view.isQuestion || !scene.kit.hasRoles)
    return { marks, boxes };
  for (const clock of scene.clocks()) {
    const gauge = gaugeOf(scene, clock);
    if (gauge === null) continue;
    const { id, term } = clock.server;
    const counted = tallies.get(id)?.opacity ?? 0;
    const { log, tally, y } = layout.seats[id - 1];
    const end = scene.endOf(id, Math.max(gauge.queue ? (view.entries ?? 0) : 0, scene.longestLog)).x + 12;
    const spare = layout.size.width - BAR_WIDTH - (gauge.queue ? 24 : 0) - end;
    // After the longest log, and after a tally there. In narrow rows, where that has no room, below the log.
    const isBelow = spare < 0;
    const free = end + clamp(spare, 0, gauge.queue ? INBOX_WIDTH : 8);
    const passed = layout.tallyWords === 'above' ? Math.max(free, (tallies.get(id)?.box.x ?? 0) + TALLY_WIDTH) : free;
    const x = mix(free, Math.min(passed, end + spare), counted);
    const at = isBelow ? { x: log.x, y: tally.y } : { x, y: y + 6 };
    const isInTheWay = isBelow || passed > end + spare;
    const opacity = isInTheWay ? 1 - counted : 1;
    marks.push(
      ...barMarks(scene, `${id} in ${term}${isBelow ? ' below' : ''}`, gauge, at, isBelow).map((mark) => ({
        ...mark,
        opacity,
      })),
    );
    if (isBelow) boxes.push({ x: log.x, y: at.y - 6, width: layout.size.width - log.x, height: 12 });
    else boxes.push({ x: free, y: y - 14, width: BAR_WIDTH, height: 24 });
  }
  return { marks, boxes };
}

function barMarks(scene: StageScene, id: string, gauge: Gauge, { x, y }: Point, isBelow: boolean): Mark[] {
  const { text, look, fraction, queue = [] } = gauge;
  const full = isBelow ? BAR_WIDTH / 2 : BAR_WIDTH;
  const shared = { layer: LAYER.signals, y, opacity: 1 };
  const bar = (look: 'track' | 'gauge', width: number): Mark => ({
    ...{ type: 'path', key: `${look} ${id}`, ...shared, x, d: `M0 0H${Math.round(width)}`, look },
  });
  const words = isBelow ? { x: x + full + 6, y: y + 4.5 } : { x, y: y - 12 };
  const marks: Mark[] = [
    bar('track', full),
    bar('gauge', full * clamp(fraction)),
    { type: 'text', key: `gauge words ${id}`, ...shared, ...words, text, font: 13, anchor: 'start', look },
  ];
  const waiting = queue.filter((packet) => isServerToServerPacket<AnyProtocolTypes>(packet));
  if (waiting.length === 0) return marks;
  const symbol = scene.kit.appearanceOf(waiting[0]).mark;
  const alike = waiting.filter((packet) => scene.kit.appearanceOf(packet).mark === symbol);
  const line = scene.texts.verdicts.stuck(symbol === 'heartbeat' && alike.length === waiting.length, waiting.length);
  const width = estimateTextWidth(line, ENVELOPE_FONT) + 16;
  const place = isBelow ? { x: scene.layout.size.width - width / 2 - 20, y: y - 26 } : { x: x + width / 2, y: y + 22 };
  const pile = waiting.slice(0, 4).map(
    (_, i): Mark => ({
      ...{ type: 'envelope', key: `queued ${id} ${i}`, ...shared, x: place.x + 3 * i, y: place.y + 3 * i },
      ...{ width, height: 22, points: 'right', hue: `hue-${MESSAGE_COLOR_BY_SYMBOL[symbol]}`, entries: [] },
      lines: i === 0 ? [line] : [],
    }),
  );
  return [...marks, ...pile.reverse()];
}
