/** A message between logs, drawn as an envelope with what it carries, asks or says. */
import type { Entry, ServerId } from '../../engine/cluster-model';
import type { AnyProtocolTypes } from '../../engine/sim';
import { type MessageLabel, messageLabel, type RequestSummary } from '../../engine/trace/message-appearance';
import { entryAtIndex, entryStorageStatus } from '../logs/log-lookup';
import { estimateTextWidth, type Point, type QuadraticCurve, type Size } from '../primitives/geometry';
import { cellWidthFor, fitText } from './cell-texts';
import { wayOfEnvelope } from './detour';
import { isRoutine, repeatsEarlier } from './emphasis';
import { entryMark } from './log-marks';
import { ENVELOPE_FONT, type EntryMark, type EnvelopeMark, LAYER } from './marks';
import { wallsBeside } from './network-marks';
import type { Journey } from './recent-history';
import type { StageScene } from './stage-scene';
import { asChip, hovering, type Parcel, wasRefused, wayBetweenSlots } from './travel';

type Message = AnyProtocolTypes['message'];
type Carried = Pick<Parcel, 'way' | 'startsInSight' | 'lands' | 'trail'> & { readonly mark: EnvelopeMark };

const MAX_COLUMNS_FOR_WORDS = 9;
/** From the end of a log to the centre of an envelope with words: about half of one. */
const WORDS_MARGIN = 66;
/** Around the entries in an envelope, and between them. */
const PADDING = 3;
const MAX_LINE_WIDTH = 170;
/** Of a longer log, an envelope shows the end. */
const MAX_CELLS = 2;
/** An entry in an envelope that leaves the words to another. */
const BLANK = { width: 14, height: 11, label: '', termText: '', termNumber: '' };
/** The part of the stage's width that the entries of an envelope may take. */
const MAX_SHARE = { ring: 0.3, rows: 0.6 };

/** Null if a message has nothing to show but its kind. */
export function carriedBy(scene: StageScene, journey: Journey, message: Message, hue: string): Carried | null {
  const { layout, texts, subject, kit } = scene;
  const { from, to } = message;
  const request = kit.summarizeRequest?.(message);
  const isRepeat = repeatsEarlier(scene, journey);
  const hasEntries = request?.type === 'append' && !isRepeat && layout.columns > 0;
  const entries = hasEntries ? entriesIn(scene, journey, message, request, hue) : null;
  if (entries !== null || layout.isSmall || !scene.emphasis.hasWords(journey)) return entries;
  /** @param start where it leaves a row */
  const saying = (words: readonly string[], start: Point, chips: readonly EntryMark[] = []): Carried => {
    const lines = words.flatMap((line) => (line === '' ? [] : fitText(line, MAX_LINE_WIDTH, ENVELOPE_FONT)));
    const way = wayBetweenSlots(scene, journey, start, pastEnd(scene, to));
    const voices = scene.emphasis.speaksFor(journey);
    if (voices === 0)
      return { way, mark: { ...envelope(journey, way, hue, { width: 18, height: 12 }), layer: LAYER.signals } };
    const row = chips.reduce((sum, { width }) => sum + width + PADDING, -PADDING);
    const width = Math.max(row, ...lines.map((line) => estimateTextWidth(line, ENVELOPE_FONT))) + 14;
    const height = 8 + lines.length * (ENVELOPE_FONT + 2) + (chips.length > 0 ? chips[0].height + PADDING : 0);
    let left = -row / 2;
    const inside = chips.map((chip) => {
      left += chip.width + PADDING;
      return { ...chip, x: left - PADDING - chip.width / 2, y: (height - chip.height) / 2 - 5 };
    });
    const mark = {
      ...envelope(journey, way, hue, { width, height }),
      layer: chips.length === 0 ? LAYER.pips : voices > 1 ? LAYER.broadcasts : LAYER.entries,
      lines,
      entries: inside,
    };
    return { ...roomyWay(scene, journey, way, mark), mark };
  };
  const label = kit.labelOf(message) ?? readLabel(scene, journey, message);
  if (label !== null) {
    // For one frame after a change of protocol, the texts are still those of the other.
    const words = texts.verdicts.envelopes[label.says]?.(label.numbers);
    if (words === undefined || isRepeat || scene.emphasis.message(journey) < 1) return null;
    const chips = chipsOf(scene, journey, label);
    const said = saying(words, pastEnd(scene, from), chips);
    // A step about messages may stop at the very instant at which one leaves.
    if (subject.messages !== true) return said;
    return { ...said, mark: { ...said.mark, opacity: scene.effect(journey.flight.sentAt) }, startsInSight: true };
  }
  // Where no log tells it, a request says its term.
  const hasTerm = layout.columns === 0 && scene.shows('terms') && 'term' in message;
  const term = hasTerm ? texts.chip(Number(message.term)) : '';
  if (request?.type === 'append') {
    const isTold = subject.heartbeats === true || (scene.view.subject === undefined && layout.columns === 0);
    if (!kit.hasRoles || !(isTold || !isRoutine(scene, journey))) return null;
    const commit = request.commitIndex > 0 && layout.columns > 0 && scene.shows('indexes');
    const lines = [texts.verdicts.isHeartbeat, ...(commit ? [texts.commit(request.commitIndex)] : [])];
    return saying([...lines, term], scene.slotOfIndex(from, request.index + 0.5));
  }
  // Among long logs the words would hide the very entries that are compared.
  if (layout.columns > MAX_COLUMNS_FOR_WORDS || isRepeat) return null;
  if (request?.type === 'vote') {
    const isCompared = [subject, ...(subject.cells ?? [])].some(({ servers }) => servers?.includes(to));
    const hasReason = (isCompared || scene.selects(journey.flight.key)) && layout.columns > 0 && scene.shows('indexes');
    const lines = [texts.verdicts.asksVote(from), ...(hasReason ? [texts.verdicts.endsAt(request)] : [])];
    return saying([...lines, term], scene.slotOfIndex(from, request.index));
  }
  const { origin } = journey;
  const isOutdated = origin?.answer === 'no' && origin.asker === to && origin.evidence?.type === 'numbers';
  if (!isOutdated || origin.question.type !== 'append' || !('term' in message) || !scene.shows('terms')) return null;
  const { way, mark } = saying([texts.verdicts.newerTerm(Number(message.term))], pastEnd(scene, from));
  return { way, mark: { ...mark, opacity: scene.effect(journey.flight.sentAt) }, startsInSight: true };
}

/** One that is cut off heads straight for its wall. */
function roomyWay(scene: StageScene, journey: Journey, way: QuadraticCurve, size: Size): Pick<Parcel, 'way' | 'trail'> {
  if (scene.layout.arrangement === 'rows' || journey.flight.dropReason === 'cut') return { way };
  return wayOfEnvelope(scene.layout, way, wallsBeside(scene, journey), size);
}

function readLabel({ kit }: StageScene, { confirmsRead }: Journey, message: Message): MessageLabel | null {
  const { positive } = kit.appearanceOf(message);
  return confirmsRead && positive !== false ? messageLabel(positive ? 'confirmed' : 'confirm') : null;
}

/** What a label carries: the end of a log, or a snapshot as one block. */
function chipsOf(scene: StageScene, { flight }: Journey, { cells = [], snapshot }: MessageLabel): EntryMark[] {
  const chip = (i: number, label: string, note: string, solid: number): EntryMark =>
    asChip({
      ...{ type: 'entry', key: `carried ${flight.key} ${i}`, layer: LAYER.entries, x: 0, y: 0, width: 0, height: 22 },
      ...{ term: Number.parseInt(note, 10) || 0, termNumber: /\d/.test(note) ? note : '', termText: '' },
      ...{ label, solid, filled: solid, emphasis: 0, degrees: 0, look: 'travelling', opacity: 1 },
    });
  if (snapshot !== undefined) {
    const values = [...snapshot.values].slice(0, MAX_CELLS + 1).map(([key, value]) => scene.valueLabel(key, value));
    const label = [...values, ...(snapshot.values.size > values.length ? ['…'] : [])].join(', ');
    return label === '' ? [] : [{ ...chip(0, label, '', 1), term: snapshot.last.term, look: 'snapshot' }];
  }
  const sender = scene.frame.servers[flight.packet.from - 1];
  const last = cells.slice(-MAX_CELLS).map(({ text, note, look }, i) => {
    const mark = chip(i, text || scene.texts.verdicts.noop, note, look === 'open' ? 0 : 1);
    // Like its copy in the sender's log, it is solid once anybody has committed it.
    const held =
      look === 'open'
        ? findRecent(sender.log, (one) => scene.labelOf(one) === text && entryStorageStatus(sender, one).note === note)
        : null;
    return held ? { ...mark, solid: entryMark(scene, sender, held, '', mark).solid } : mark;
  });
  return cells.length > MAX_CELLS ? [{ ...chip(-1, '…', '', 1), look: 'question' }, ...last] : last;
}

/** Among the entries that an envelope can show. */
function findRecent(log: Entry, isWanted: (entry: Entry) => boolean, left = MAX_CELLS): Entry | null {
  if (left === 0 || log.previous === null) return null;
  return isWanted(log) ? log : findRecent(log.previous, isWanted, left - 1);
}

/** Where an envelope stands clear of a server's log. */
function pastEnd(scene: StageScene, id: ServerId): Point {
  const { x, y } = scene.endOf(id);
  return { x: x + WORDS_MARGIN, y };
}

const arrives = ({ frame }: StageScene, { flight }: Journey): boolean =>
  frame.servers[flight.packet.to - 1].status !== 'crashed' && flight.dropReason !== 'cut';

function envelope({ flight }: Journey, { a, b }: QuadraticCurve, hue: string, size: Size): EnvelopeMark {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const points = Math.abs(dx) > 1.2 * Math.abs(dy) ? (dx > 0 ? 'right' : 'left') : dy > 0 ? 'down' : 'up';
  const empty = { x: 0, y: 0, entries: [], lines: [], opacity: 1 };
  return {
    type: 'envelope',
    key: `envelope ${flight.key}${size.height < 20 ? ' small' : ''}`,
    layer: LAYER.entries,
    ...size,
    points,
    hue,
    ...empty,
  };
}

/** The entries that a request carries, after the one that it asks about if that is in doubt. */
function entriesIn(
  scene: StageScene,
  journey: Journey,
  message: Message,
  request: Extract<RequestSummary, { type: 'append' }>,
  hue: string,
): Carried | null {
  const { frame, view, texts } = scene;
  const { end, flight } = journey;
  const { from, to } = message;
  const [sender, receiver] = [frame.servers[from - 1], frame.servers[to - 1]];
  const speaks = scene.emphasis.speaksFor(journey) > 0;
  const chipOf = (entry: Entry, look: EntryMark['look'], changes?: Partial<EntryMark>) => {
    const key = `${look} ${flight.key} ${entry.index}`;
    const mark = asChip({ ...entryMark(scene, sender, entry, key, { x: 0, y: 0 }), look, ...changes });
    const column = look === 'question' ? entry.index : (scene.columnOf(entry) ?? 0);
    return { column, mark: speaks ? mark : { ...mark, ...BLANK, filled: 1, solid: 1 } };
  };
  const entries = request.entries.filter((entry) => scene.columnOf(entry) !== null);
  const { index, term } = request;
  const asked: Entry = { index, term, command: { type: 'noop' }, previous: null, jump: null };
  const canAsk = scene.shows('indexes') && index > 0 && scene.shows('terms');
  const isDoubted = entryAtIndex(receiver.log, index)?.term !== term && index > receiver.base;
  const { heartbeats, messages, commitIndex } = scene.subject;
  const isWatched = entries.length > 0 ? view.showsNext : heartbeats && (view.showsNext || (messages && !commitIndex));
  const isAsked = canAsk && arrives(scene, journey) && (isDoubted || isWatched === true);
  const chips = [
    ...(isAsked ? [chipOf(asked, 'question', { label: texts.verdicts.asksEntry(index), solid: 1 })] : []),
    ...entries.slice(0, MAX_COLUMNS_FOR_WORDS).map((entry) => chipOf(entry, 'travelling')),
  ];
  if (chips.length === 0) return null;

  const [first] = chips;
  // What comes from an old term is turned away before it touches the log.
  const isOutdated =
    scene.kit.hasRoles && 'term' in message && Number(message.term) < scene.history.termAt(to, flight.sentAt);
  const goal =
    isOutdated && scene.layout.arrangement === 'rows' ? pastEnd(scene, to) : hovering(scene.slot(to, first.column));
  const way = wayBetweenSlots(scene, journey, scene.slot(from, first.column), goal);
  let right = -first.mark.width / 2 - PADDING;
  const most = scene.layout.size.width * MAX_SHARE[scene.layout.arrangement] - first.mark.width / 2;
  const inside = chips.map(({ mark: whole }, i) => {
    const isSpelt = !speaks || i <= Number(isAsked) || right + whole.width <= most;
    const mark = isSpelt ? whole : { ...whole, label: '', width: cellWidthFor(whole.termNumber, '', 0) + 4 };
    right += PADDING + mark.width;
    return { ...mark, x: right - mark.width / 2 };
  });
  let left = -first.mark.width / 2;
  const size = { width: right - left + 2 * PADDING, height: first.mark.height + 2 * PADDING };
  const isChecked =
    scene.emphasis.namesCell(to, index) && scene.subject.servers?.includes(to) === true && !view.showsNext;
  if (speaks && canAsk && !isAsked && (isChecked || scene.selects(flight.key))) {
    const { mark } = chipOf(asked, 'question', { label: texts.verdicts.afterEntry(index), solid: 1 });
    const opened = isChecked ? 1 : scene.progress.settle;
    inside.unshift({ ...mark, x: left - PADDING - mark.width / 2, opacity: opened * opened });
    left -= (mark.width + PADDING) * opened;
  }
  const middle = (left + right) / 2;
  const height = Math.max(...inside.map((entry) => entry.height));
  const mark: EnvelopeMark = {
    ...envelope(journey, way, hue, { width: right - left + 2 * PADDING, height: height + 2 * PADDING }),
    layer: speaks ? LAYER.entries : LAYER.signals,
    x: scene.layout.arrangement === 'rows' ? middle : 0,
    entries: inside.map((entry) => ({ ...entry, x: entry.x - middle })),
    opacity: 1 - overtaken(scene, journey, entries.at(-1)),
  };
  const isTaken = end?.isLost === false && !wasRefused(journey) && !isOutdated;
  return {
    ...(speaks ? roomyWay(scene, journey, way, size) : { way }),
    mark,
    lands: isTaken ? scene.slot(to, first.column) : undefined,
  };
}

/** How far another message has brought the same entries first, 0 to 1. */
function overtaken(scene: StageScene, { flight, end }: Journey, last: Entry | undefined): number {
  if (last === undefined) return 0;
  const { to } = flight.packet;
  if (entryAtIndex(scene.frame.servers[to - 1].log, last.index)?.term !== last.term) return 0;
  const landing = scene.events('append', to).findLast((event) => event.from <= last.index && last.index <= event.to);
  return landing === undefined || landing.at === end?.at || landing.at <= flight.sentAt ? 0 : scene.effect(landing.at);
}
