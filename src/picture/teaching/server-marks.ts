/** The servers with their timers, states and applied values, and the clients. */
import type { Operation, ServerId } from '../../engine/cluster-model';
import { MILLISECOND } from '../../engine/sim';
import type { ServerClocks } from '../../engine/trace/frame-at';
import type { ServerView } from '../../engine/trace/frame-types';
import { estimateTextWidth, polarPoint } from '../shared/geometry';
import { currentLeader } from '../shared/membership-status';
import { TIMER_RING_RADIUS_RATIO } from '../shared/svg-paths';
import { type StageServerState, stageServerStateOf } from '../stage/server-state';
import { describeServer, serverStateText, specialStandingText } from '../texts/server-labels';
import { fitText } from './cell-texts';
import { inQuarters, LAYER, type Mark, type TextMark } from './marks';
import { LINGER, RECEDED, type StageScene } from './stage-scene';
import { CLIENT_RADIUS, LEADING, type TeachingLayout, type TextPlace } from './teaching-layout';

interface Line extends Pick<TextMark, 'key' | 'text' | 'look'> {
  readonly font?: number;
}

function linesAt(place: TextPlace | null, lines: readonly Line[], opacity: number): TextMark[] {
  if (place === null) return [];
  return lines
    .slice(0, place.lines)
    .map(
      ({ font = 13, text, ...line }, i): TextMark => ({
        ...line,
        type: 'text',
        layer: LAYER.notes,
        x: place.x,
        y: place.y + i * (place.leading ?? LEADING),
        anchor: place.anchor,
        text: fitText(text, place.width + 6, font),
        font,
        opacity,
      }),
    )
    .filter(({ text }) => text !== '');
}

/** @param counting the servers that show a tally */
export const serverMarks = (scene: StageScene, counting: readonly ServerId[]): Mark[] =>
  scene.frame.servers.flatMap((server) => {
    const isCounting = counting.includes(server.id);
    return scene.clock.remember(`server ${server.id} ${isCounting}`, () => marksOfServer(scene, server, isCounting));
  });

function marksOfServer(scene: StageScene, server: ServerView, isCounting: boolean): Mark[] {
  const { frame, layout, texts } = scene;
  const leader = currentLeader(frame.servers);
  const { id, role, status, term } = server;
  const state = stageServerStateOf(server, leader, frame);
  const { x, y } = layout.seats[id - 1];
  const opacity = scene.isNamed(id) ? 1 : RECEDED + 0.1;
  const [changed] = [...scene.events('role', id), ...scene.events('status', id)].sort((a, b) => b.seq - a.seq);
  const before = changed?.from === 'up' ? role : changed?.from;
  const showsRole = scene.shows('roles');
  const apart = state.membership === 'learner' || state.membership === 'spare' ? state.membership : null;
  // Until readers know roles, a server that is no member is not there.
  if (apart === 'spare' && !showsRole) return [];
  const note = scene.view.notes?.[id - 1] ?? null;
  const body: Mark = {
    type: 'server',
    key: `server ${id}`,
    layer: LAYER.bodies,
    ...{ id, x, y, r: layout.r, opacity, role, status, apart, showsRole, term },
    name: scene.nameOf(id),
    description: describeServer(state, texts, null, note ?? logDescription(scene, server)),
    letter: texts.letters[role],
    formerLook: showsRole || before === 'crashed' ? (before ?? '') : 'follower',
    former: changed === undefined ? 0 : 1 - scene.clock.effect(changed.at),
    termText: scene.shows('terms') ? texts.chip(term) : '',
    isolated: server.isolated,
    waiting: state.waiting,
  };
  return [body, ...labelMarks(scene, server, state, opacity, isCounting)];
}

/** Timers and disks, which move between transitions. */
export function clockMarks(scene: StageScene): Mark[] {
  const { frame, subject, view } = scene;
  const isLeaderless = currentLeader(frame.servers) === null;
  const isLoud = subject.timers === true || !scene.shows('logs') || (isLeaderless && view.subject === undefined);
  const clocks = scene.timersAt(isLoud || subject.disk === true ? 'time' : 'tick');
  const isRace =
    (subject.timers === true ||
      (view.subject === undefined && isLeaderless && frame.servers.every(({ votes }) => votes === null))) &&
    !view.isQuestion &&
    !scene.options.isFast;
  const running = isRace
    ? clocks.filter(({ server, timer }) => server.status === 'up' && timer?.kind === 'election')
    : [];
  const least = Math.min(...running.map(({ timer }) => timer?.remaining ?? 0));
  // Among logs the ink would draw the eye from the server that the sentence is about.
  const isFirst = (clock: ServerClocks) =>
    running.includes(clock) &&
    clock.timer?.remaining === least &&
    (view.arrangement === 'ring' || scene.isNamed(clock.server.id));
  return clocks.flatMap((clock) => [...timerMarks(scene, clock, isLoud, isFirst(clock)), ...diskMarks(scene, clock)]);
}

/** The log is drawn without words that a screen reader could read. */
function logDescription(scene: StageScene, { log, commitIndex }: ServerView): string | null {
  if (!scene.shows('logs') || log.index === 0 || scene.view.words !== undefined) return null;
  const terms: string[] = [];
  for (let entry = log; entry.previous !== null && terms.length < 14; entry = entry.previous)
    terms.unshift([scene.kit.hasRoles ? entry.term : '', scene.labelOf(entry)].join(' ').trim());
  return scene.texts.verdicts.log(terms, commitIndex);
}

/** About a pixel each. */
const TIMER_STEPS = 200;

function timerMarks(scene: StageScene, { server, timer }: ServerClocks, isLoud: boolean, isFirst: boolean): Mark[] {
  const { id, status, role, membership } = server;
  const waits = role !== 'leader' && (membership === 'voter' || role !== 'follower');
  if (timer === null || !waits || !scene.shows('timers')) return [];
  const { layout, subject, texts } = scene;
  const { x, y } = layout.seats[id - 1];
  const r = layout.r * TIMER_RING_RADIUS_RATIO;
  const ring: Mark = {
    type: 'timer',
    key: `timer ${id}`,
    layer: LAYER.lines,
    x,
    y,
    r,
    isFirst,
    fraction: Math.round(timer.fraction * TIMER_STEPS) / TIMER_STEPS,
    isFrozen: status === 'paused',
    opacity: isLoud ? 1 : 0.45,
  };
  if (subject.timers !== true || layout.arrangement === 'rows') return [ring];
  const countdown: Mark = {
    type: 'text',
    key: `countdown ${id}`,
    layer: LAYER.notes,
    ...countdownPlace(layout, id),
    text: texts.verdicts.timeLeft(Math.ceil(timer.remaining / MILLISECOND)),
    font: 13,
    look: isFirst ? 'strong' : 'quiet',
    opacity: 1,
  };
  return [ring, countdown];
}

/** On the side of a server that its tally, its log and its state leave free. */
export function countdownPlace(layout: TeachingLayout, id: number): Pick<TextPlace, 'x' | 'y' | 'anchor'> {
  const { x, y, log, tally } = layout.seats[id - 1];
  const r = layout.r * TIMER_RING_RADIUS_RATIO;
  if (y - r >= 22 && (tally.y > y || layout.columns === 0 || log.y < y))
    return { x, y: tally.y > y ? y - r - 7 : y + r + 15, anchor: 'middle' };
  const isLeft = log.x > x || x > layout.center.x + 1;
  return { x: x + (isLeft ? -r - 7 : r + 7), y: y + 4, anchor: isLeft ? 'end' : 'start' };
}

function diskMarks(scene: StageScene, { server: { id }, writing }: ServerClocks): Mark[] {
  if (scene.subject.disk !== true || scene.subject.servers?.includes(id) === false) return [];
  const { r, seats } = scene.layout;
  const at = polarPoint(seats[id - 1], r * TIMER_RING_RADIUS_RATIO, 0.6);
  const size = Math.max(6, r * 0.26);
  return [
    {
      type: 'disk',
      key: `disk ${id}`,
      layer: LAYER.notes,
      ...at,
      r: size,
      fraction: inQuarters(writing ?? 1),
      opacity: 1,
    },
  ];
}

function labelMarks(
  scene: StageScene,
  server: ServerView,
  state: StageServerState,
  opacity: number,
  isCounting: boolean,
): Mark[] {
  const { id, votedFor, status, role } = server;
  const note = scene.view.notes?.[id - 1] ?? null;
  const { texts, layout } = scene;
  const seat = layout.seats[id - 1];
  const hasRoles = scene.shows('roles');
  const vote =
    (scene.shows('logs') && !scene.view.isQuestion) || !scene.shows('terms') || votedFor === null
      ? ''
      : texts.voted(votedFor);
  const special = note ?? (hasRoles ? (specialStandingText(state, texts) ?? vote) : '');
  const isUsual = status === 'up' && role === 'follower' && scene.kit.hasRoles;
  // Beside the logs, a follower's role goes without saying, but whom it follows does not.
  const isPlain = isUsual && state.membership === 'voter' && scene.shows('logs');
  const followed =
    server.leader === null || scene.view.isQuestion || layout.isNarrow
      ? ''
      : scene.withNames(texts.verdicts.follows(server.leader));
  const words: Line[] = [
    {
      key: `state ${id}`,
      text: !hasRoles ? '' : isPlain ? followed : serverStateText(state, texts),
      look: isUsual ? 'quiet' : 'plain',
    },
    { key: `standing ${id}`, text: special, look: note === null ? 'quiet' : 'plain' },
  ];
  const values = valueLines(scene, server);
  const room = seat.state?.lines ?? 0;
  // Where lines are few, the badge tells the role.
  const rest = [words[1], ...(seat.values === null ? values : [])].filter(({ text }) => text !== '');
  const dropsRole =
    room === 1 &&
    rest.length > 0 &&
    (note !== null || isPlain || words[0].text === '' || (scene.kit.hasRoles && rest[0].text !== vote));
  // The state keeps its line even while it is not said, so that no value moves.
  const lines = dropsRole ? rest : [words[0], ...rest];
  const isCovered = isCounting && seat.state?.anchor === 'middle' && seat.tally.y > seat.y;
  const marks = [...(isCovered ? [] : linesAt(seat.state, lines, opacity)), ...linesAt(seat.values, values, opacity)];
  return [...marks.filter((mark) => values.some(({ key }) => key === mark.key)).map(plateUnder), ...marks];
}

/** Values stand on a plate, which is marked for a while after one has changed. */
function plateUnder({ key, x, y, text, font, anchor, look, opacity }: TextMark): Mark {
  const width = estimateTextWidth(text, font);
  const box = {
    x: x + width * { start: 0.5, middle: 0, end: -0.5 }[anchor],
    y: y - font * 0.32,
    width: width + 8,
    height: Math.max(LEADING - 1, font + 3),
    r: 4,
  };
  return {
    type: 'box',
    key: `${key} ${text} plate`,
    layer: LAYER.signals,
    ...box,
    look: look === 'strong' ? 'new-value' : 'value',
    opacity,
  };
}

function valueLines(scene: StageScene, { id, values, status, log }: ServerView): Line[] {
  if (!scene.shows('values') || status === 'crashed' || scene.clients.length + values.size === 0) return [];
  const applied = scene.events('commit', id).at(-1);
  let changed: string | null = null;
  if (applied !== undefined && scene.clock.during(applied.at, applied.at + 2 * LINGER) > 0) {
    let entry = log;
    while (entry.previous !== null && entry.index > applied.to) entry = entry.previous;
    changed = entry.command.type === 'client' ? entry.command.operation.key : null;
  }
  return [...values].slice(-3).map(([key, value]) => ({
    key: `value ${id} ${key}`,
    text: scene.valueLabel(key, value),
    look: key === changed ? 'strong' : 'plain',
    font: scene.layout.valueFont,
  }));
}

export function clientMarks(scene: StageScene): Mark[] {
  const { frame, layout, texts, subject } = scene;
  const words = texts.verdicts;
  const isNamed = subject.client === true || subject.claim !== undefined || !subject.servers?.length;
  const opacity = isNamed ? 1 : RECEDED + 0.1;
  return scene.clients.flatMap((id, i): Mark[] => {
    const { pending, recent, crashed } = frame.clients[id - 1];
    const { x, y, text } = layout.clients[i];
    const done = recent.at(-1);
    const isWaiting = (pending.at(-1)?.serial ?? 0) > (done?.serial ?? 0);
    const asked = (isWaiting ? pending.at(-1) : done)?.operation as Operation | undefined;
    const isRead = asked?.type === 'get' || asked?.type === 'read';
    const result = done === undefined ? '' : words.clientResult(done.status, isRead ? (done.value ?? '∅') : null);
    const status = crashed ? texts.crashed : isWaiting ? words.clientWaits : result;
    const request = asked === undefined ? '' : scene.requestLabel(asked);
    const look = !isWaiting && done?.status === 'ok' ? 'strong' : 'quiet';
    const name = scene.clients.length > 1 ? `${words.client} ${id}` : words.client;
    const lines: Line[] =
      text.lines > 2
        ? [
            { key: `request ${id}`, text: request, look: 'plain' },
            { key: `result ${id}`, text: status, look },
          ]
        : [{ key: `result ${id}`, text: request && words.withReason(request, status), look }];
    return [
      { type: 'client', key: `client ${id}`, layer: LAYER.bodies, x, y, r: CLIENT_RADIUS, isDown: crashed, opacity },
      ...linesAt(text, [{ key: `client name ${id}`, text: name, look: 'quiet' }, ...lines], opacity),
    ];
  });
}
