/** The servers with their states and applied values, and the clients. */
import { entriesBetween, type Operation } from '../../engine/cluster-model';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { estimateTextWidth } from '../primitives/geometry';
import { describeServer, serverHint, serverStateText, specialStandingText } from '../texts/server-labels';
import { fitText } from './cell-texts';
import { CHANGE_STAYS } from './effects';
import { NEXT_INDEX, struckOut } from './log-marks';
import { LAYER, type Mark, type TextMark } from './marks';
import { currentLeader } from './membership-status';
import { type StageServerState, stageServerStateOf } from './server-state';
import { CLIENT_RADIUS, LEADING, RING_VALUES, type TextPlace } from './stage-layout';
import { isReading, type StageScene } from './stage-scene';

interface Line extends Pick<TextMark, 'key' | 'text' | 'look'> {
  readonly font?: number;
}

function linesAt(place: TextPlace | null, lines: readonly Line[], opacity: number): TextMark[] {
  if (place === null) return [];
  const { x, y, anchor, width, leading = LEADING } = place;
  return lines.slice(0, place.lines).flatMap(({ key, text, look, font: usual = 13 }, i): TextMark | [] => {
    if (text === '') return [];
    const font = estimateTextWidth(text, usual) > width + 6 ? 12 : usual;
    const fitted = fitText(text, width + 6, font);
    return { type: 'text', key, layer: LAYER.notes, x, y: y + i * leading, anchor, text: fitted, font, look, opacity };
  });
}

export const serverMarks = (scene: StageScene): Mark[] =>
  scene.frame.servers.flatMap((server) => marksOfServer(scene, server));

function marksOfServer(scene: StageScene, server: ServerView): Mark[] {
  const { frame, layout, texts } = scene;
  const leader = currentLeader(frame.servers);
  const { id, role, status, term } = server;
  const state = stageServerStateOf(server, leader, frame);
  const { x, y } = layout.seats[id - 1];
  const opacity = scene.emphasis.server(id);
  const [changed] = [...scene.events('role', id), ...scene.events('status', id)].sort((a, b) => b.seq - a.seq);
  const before = changed?.from === 'up' ? role : changed?.from;
  const showsRole = scene.shows('roles');
  const apart = state.membership === 'learner' || state.membership === 'spare' ? state.membership : null;
  const note = scene.view.notes?.[id - 1] ?? null;
  const [held] = scene.hasOneValue && status !== 'crashed' ? server.values : [];
  const value = held && scene.valueLabel(...held);
  const body: Mark = {
    type: 'server',
    key: `server ${id}`,
    layer: LAYER.bodies,
    ...{ id, x, y, r: layout.r, opacity, role, status, apart, showsRole, term },
    name: scene.nameOf(id),
    description: describeServer(
      state,
      texts,
      [valueDescription(scene, server), note ?? logDescription(scene, server)],
      scene.view.without,
    ),
    hint: scene.view.subject === undefined && scene.shows('terms') ? serverHint(server, texts) : '',
    letter: texts.letters[role],
    formerLook: showsRole || before === 'crashed' ? (before ?? '') : 'follower',
    former: changed === undefined ? 0 : 1 - scene.effect(changed.at),
    termText: scene.shows('terms') ? texts.chip(term) : '',
    value,
    waiting: state.waiting,
  };
  return [body, ...labelMarks(scene, server, state, opacity)];
}

/** The log is drawn without words that a screen reader could read. */
function logDescription(scene: StageScene, { log, commitIndex }: ServerView): string {
  if (!scene.shows('logs') || (log.index === 0 && scene.shows('indexes'))) return '';
  const hasTerms = scene.kit.hasRoles && scene.shows('terms');
  const entries: string[] = [];
  for (let entry = log; entry.previous !== null && entries.length < 14; entry = entry.previous)
    if (!scene.isLeftOut(entry)) entries.unshift([hasTerms ? entry.term : '', scene.labelOf(entry)].join(' ').trim());
  return scene.texts.verdicts.log(entries, scene.shows('commit') ? scene.columnAt(log, commitIndex) : null);
}

function valueDescription(scene: StageScene, { values, status }: ServerView): string {
  if (!scene.shows('values') || status === 'crashed' || (values.size === 0 && scene.shows('keys'))) return '';
  return scene.texts.holds([...values].slice(-3).map((held) => scene.valueLabel(...held)));
}

function labelMarks(scene: StageScene, server: ServerView, state: StageServerState, opacity: number): Mark[] {
  const { id, votedFor, status, role } = server;
  const note = scene.view.notes?.[id - 1] ?? null;
  const { texts, layout } = scene;
  const seat = layout.seats[id - 1];
  const hasRoles = scene.shows('roles');
  // Beside logs a vote matters only to a question, and only while its term has no leader.
  const isOpen = !scene.frame.servers.some((other) => other.role === 'leader' && other.term === server.term);
  const tellsVote =
    scene.shows('terms') && scene.shows('tallies') && (!scene.shows('logs') || (scene.view.isQuestion && isOpen));
  const vote = tellsVote && votedFor !== null ? texts.voted(votedFor) : '';
  // The bands of a claim have labels of their own.
  const standing = scene.subject.claim?.type === 'members' ? { ...state, half: null } : state;
  const special = note ?? (hasRoles ? (specialStandingText(standing, texts) ?? vote) : '');
  const isUsual = status === 'up' && role === 'follower' && scene.kit.hasRoles;
  // Beside the logs, a follower's role goes without saying, but whom it follows does not.
  const isPlain = isUsual && state.membership === 'voter' && scene.shows('logs') && scene.shows('indexes');
  const followed =
    server.leader === null || scene.view.isQuestion || layout.isNarrow ? '' : texts.verdicts.follows(server.leader);
  const leader = scene.view.showsNext && role !== 'leader' ? currentLeader(scene.frame.servers) : null;
  // Three values leave it no line.
  const next = server.values.size < 3 ? leader?.nextIndex?.[id] : 0;
  const matched = leader?.matchIndex?.[id];
  const match = next && matched ? `matchIndex ${matched}` : '';
  const isBelowRow = scene.view.showsNext && layout.arrangement === 'rows' && layout.isNarrow;
  const pointers = `${match && isBelowRow ? `${match}, ` : ''}${NEXT_INDEX} ${next}`;
  const words: Line[] = [
    {
      key: `state ${id}`,
      text:
        !hasRoles || (isBelowRow && !scene.view.isQuestion)
          ? ''
          : isPlain
            ? match || followed
            : serverStateText(state, texts),
      look: isPlain && match ? 'strong' : isUsual ? 'quiet' : 'plain',
    },
    next && note === null
      ? { key: `nextIndex ${id} in ${leader?.term}`, text: pointers, look: 'first-group' }
      : { key: `standing ${id}`, text: special, look: note === null ? 'quiet' : 'plain' },
  ];
  const room = seat.state?.lines ?? 0;
  const said = Number(words[1].text !== '') + Number(!scene.kit.hasRoles && room > 1);
  const most = layout.arrangement === 'ring' ? RING_VALUES : room;
  const values = valueLines(scene, server, seat.values?.lines ?? Math.min(most, room - said));
  // Where lines are few, the badge tells the role.
  const rest = [words[1], ...(seat.values === null ? values : [])].filter(({ text }) => text !== '');
  const dropsRole =
    rest.length >= Math.max(1, room) &&
    (note !== null || isPlain || words[0].text === '' || (scene.kit.hasRoles && (rest[0].text !== vote || isUsual)));
  // The state keeps its line even while it is not said, so that no value moves.
  const lines = dropsRole ? rest : [words[0], ...rest];
  // Below a log, it makes way for what is struck out.
  const isCovered = seat.state?.anchor === 'middle' && layout.numbers === 0 && struckOut(scene, id) > 0;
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

/** Of more values than there are lines, those that were written last. */
function valueLines(scene: StageScene, server: ServerView, lines: number): Line[] {
  const { id, values, status, log, base, lastApplied } = server;
  if (!scene.shows('values') || scene.hasOneValue || status === 'crashed' || scene.clients.length + values.size === 0)
    return [];
  const applied = scene.events('commit', id).at(-1);
  const isNew = applied !== undefined && scene.during(applied.at, applied.at + CHANGE_STAYS) > 0;
  const entries = isNew ? entriesBetween(log, Math.max(applied.from + 1, applied.to - 8), applied.to) : [];
  // A snapshot brings all its values.
  const isRestored = isNew && applied.to === base && applied.to - applied.from > 1;
  const isStressed = (key: string) =>
    scene.subject.key !== undefined
      ? key === scene.subject.key
      : isRestored || entries.some(({ command }) => command.type === 'client' && command.operation.key === key);
  const written =
    values.size > lines
      ? entriesBetween(log, Math.max(base + 1, lastApplied - 8), Math.min(lastApplied, log.index))
      : [];
  const recent = written.map(({ command }) => command.type === 'client' && command.operation.key);
  const recency = (key: string) => [...recent, scene.subject.key].lastIndexOf(key);
  const kept = [...values.keys()]
    .sort((a, b) => recency(a) - recency(b))
    .reverse()
    .slice(0, Math.max(0, lines));
  return [...values]
    .filter(([key]) => kept.includes(key))
    .map(([key, value], i) => ({
      // It moves to another line when the lines run out.
      key: `value ${id} ${key}${values.size < lines ? '' : ` in ${i}`}`,
      text: scene.valueLabel(key, value),
      look: isStressed(key) ? 'strong' : 'plain',
      font: scene.layout.valueFont,
    }));
}

type Finished = Frame['clients'][number]['recent'][number];

/** The value that a read had to return, if it returned another. Null also where the clients' history leaves a doubt. */
function missedValue({ clients }: Frame, read: Finished): string | null {
  if (read.status !== 'ok' || clients.some(({ serial, recent, pending }) => serial > recent.length + pending.length))
    return null;
  const { key } = read.operation as Operation;
  const writes = clients
    .flatMap(({ recent, pending }) => [...recent, ...pending] as Partial<Finished>[])
    .filter(({ operation, invokedAt = 0 }) => {
      const one = operation as Operation;
      return one.key === key && !isReading(one) && invokedAt <= read.finishedAt;
    })
    .sort((a, b) => (a.invokedAt ?? 0) - (b.invokedAt ?? 0));
  const last = writes.at(-1);
  const isClear = writes.every(
    (one) => one.status === 'ok' && (one.finishedAt ?? 0) < (one === last ? read.invokedAt : (last?.invokedAt ?? 0)),
  );
  const written = last?.operation as Operation | undefined;
  return isClear && written?.type === 'put' && written.value !== read.value ? written.value : null;
}

/** Breaks after its first word, if it is too wide. */
function inLines(text: string, width: number): [string, string] {
  const [first, ...rest] = text.split(' ');
  return estimateTextWidth(text, 12) > width + 6 ? [first, rest.join(' ')] : [text, ''];
}

export function clientMarks(scene: StageScene): Mark[] {
  const { frame, layout, texts } = scene;
  const words = texts.verdicts;
  const opacity = scene.emphasis.client;
  return scene.clients.flatMap((id, i): Mark[] => {
    const { pending, recent, crashed } = frame.clients[id - 1];
    const { x, y, text } = layout.clients[i];
    const done = recent.at(-1);
    const isWaiting = (pending.at(-1)?.serial ?? 0) > (done?.serial ?? 0);
    const asked = (isWaiting ? pending.at(-1) : done)?.operation as Operation | undefined;
    const isRead = asked !== undefined && isReading(asked);
    const result =
      done === undefined ? '' : words.clientResult(done.status, isRead ? scene.wordOf(done.value ?? '∅') : null);
    const status = crashed ? texts.crashed : isWaiting ? words.clientWaits : result;
    const request = asked === undefined ? '' : scene.requestLabel(asked, (isWaiting ? pending.at(-1) : done)?.serial);
    const missed =
      isRead && !isWaiting && done !== undefined && !scene.view.isQuestion ? missedValue(frame, done) : null;
    const look = missed !== null ? 'fault' : !isWaiting && done?.status === 'ok' ? 'strong' : 'quiet';
    const name = scene.clients.length > 1 ? `${words.client} ${id}` : words.client;
    // "reads milk" says all where there are no keys.
    const isTold = isRead && !isWaiting && done?.status === 'ok' && !scene.shows('keys');
    const right =
      missed && (scene.shows('keys') ? words.butIs : words.insteadOf)(scene.valueLabel(asked?.key ?? '', missed));
    const [first, second] = right ? [`✕ ${result}`, right] : isTold ? inLines(status, text.width) : [request, status];
    // Two lines go to a long word rather than to the client's name.
    const isLong = text.lines === 2 && estimateTextWidth(words.withReason(first, second), 12) > text.width + 6;
    const lines: Line[] =
      text.lines > 2 || isLong
        ? [
            { key: `request ${id}`, text: first, look: missed === null ? 'plain' : look },
            { key: `result ${id}`, text: second, look },
          ]
        : [{ key: `result ${id}`, text: first && second ? words.withReason(first, second) : first, look }];
    return [
      { type: 'client', key: `client ${id}`, layer: LAYER.bodies, x, y, r: CLIENT_RADIUS, isDown: crashed, opacity },
      ...linesAt(text, isLong ? lines : [{ key: `client name ${id}`, text: name, look: 'quiet' }, ...lines], opacity),
    ];
  });
}
