/**
 * Draws a message according to its content, as a dot for a heartbeat, a word or symbol for a request or response, or
 * its entries.
 */

import { max, sum } from 'd3';
import type { Entry, MessageSymbol, Operation } from '../../../engine/cluster-model';
import {
  type AnyProtocolTypes,
  type ClientRequest,
  type ClientResponse,
  isServerToServerPacket,
} from '../../../engine/sim';
import { type MessageLabel, messageLabel, type RequestSummary } from '../../../engine/trace/message-appearance';
import { clamp } from '../../../engine/utils';
import { entryAtIndex, entryStorageStatus } from '../../logs/log-lookup';
import { firstThatFits, fitText } from '../../marks/fit-text';
import { boxMark, type EntryMark, LAYER, type Mark, type PillMark } from '../../marks/mark-types';
import type { Sizes } from '../../marks/sizes';
import { estimateTextWidth } from '../../primitives/geometry';
import { commandIn, commitmentOf, entryMark, labelOfEntry } from '../../table/entry-marks';
import { CHIP_MARGIN, chipsInGap, heightInGap } from '../../table/table-ways';
import { isFutile, isRoutine, repeatsEarlier } from '../scene/emphasis';
import type { Journey } from '../scene/recent-history';
import { isReading } from '../scene/stage-instant';
import type { StageScene } from '../scene/stage-scene';
import { isAboutPointers } from '../stage-view';

type Message = AnyProtocolTypes['message'];
type Append = Extract<RequestSummary, { type: 'append' }>;

const LOOKS: Readonly<Record<MessageSymbol, Pick<PillMark, 'look' | 'ballot'>>> = {
  vote: { look: 'ask', ballot: 'vote' },
  granted: { look: 'yes', ballot: 'vote' },
  denied: { look: 'no', ballot: 'vote' },
  prevote: { look: 'ask', ballot: 'preVote' },
  pregranted: { look: 'yes', ballot: 'preVote' },
  predenied: { look: 'no', ballot: 'preVote' },
  append: { look: 'heartbeat' },
  heartbeat: { look: 'heartbeat' },
  success: { look: 'yes' },
  rejected: { look: 'no' },
  handover: { look: 'ask' },
  snapshot: { look: 'snapshot' },
  installed: { look: 'yes' },
  readindex: { look: 'ask' },
  readable: { look: 'yes' },
};

export const lookOfSymbol = (symbol: MessageSymbol) => LOOKS[symbol];

/** The maximum width of a label line, in ems. Longer lines end in an ellipsis. */
const MAX_LINE = 16;
/** In the ring layout, a message shows at most this many of its last entries. */
const MAX_CELLS = 4;

/** A message as a labeled pill, or as a small symbol if `words` is empty. */
export function pillMark(
  key: string,
  style: Pick<PillMark, 'look' | 'ballot' | 'term'>,
  words: readonly string[],
  { note: font, sign }: Sizes,
): PillMark {
  const lines = words.flatMap((line) => (line === '' ? [] : fitText(line, MAX_LINE * font, font)));
  const size = 2 * sign * (style.look === 'echo' ? 0.45 : style.look === 'heartbeat' ? 0.65 : 1);
  const width = lines.length === 0 ? size : (max(lines, (line) => estimateTextWidth(line, font)) ?? 0) * 1.04 + font;
  const height = lines.length === 0 ? size : font * (0.5 + 1.15 * lines.length);
  const layer = lines.length === 0 ? LAYER.signs : LAYER.messages;
  return { ...style, type: 'pill', key, layer, x: 0, y: 0, width, height, lines, font, opacity: 1 };
}

/** Whether a message shows its label. Usually only one message in a broadcast does. A lost message keeps its label. */
const speaks = ({ emphasis, look }: StageScene, journey: Journey): boolean =>
  !look.isFirstSight &&
  emphasis.message({ ...journey, end: undefined }) === 1 &&
  emphasis.hasWords(journey) &&
  emphasis.speaksFor(journey) > 0;

export function clientPart(
  scene: StageScene,
  journey: Journey,
  packet: ClientRequest<AnyProtocolTypes> | ClientResponse,
): PillMark {
  const { verdicts } = scene.texts;
  const pill = (text: string) =>
    pillMark(
      `message ${journey.flight.key}`,
      { look: 'plain' },
      scene.emphasis.speaksFor(journey) > 0 ? [text] : [],
      scene.layout.sizes,
    );
  if (packet.type === 'ClientRequest') {
    const { client, serial, operation } = packet.command;
    const isAgain = scene.history.journeys.some(({ flight: { key, packet: other } }) => {
      const sent = other.type === 'ClientRequest' && other.to === packet.to ? (other as typeof packet).command : null;
      return key < journey.flight.key && sent?.client === client && sent.serial === serial;
    });
    const asked = scene.requestLabel(operation as Operation, serial);
    return pill(isAgain ? verdicts.again(asked) : asked);
  }
  const { to, answer, serial } = packet;
  if (answer.type === 'redirect') return pill(verdicts.clientRedirect(answer.leader));
  const { pending, recent } = scene.frame.clients[to - 1];
  const asked = [...pending, ...recent].find((one) => one.serial === serial)?.operation as Operation | undefined;
  const value = asked !== undefined && isReading(asked) ? scene.wordOf(answer.value ?? '∅') : null;
  return pill(verdicts.clientResult(answer.ok ? 'ok' : 'fail', value));
}

function hueOfMessage(scene: StageScene, { flight }: Journey, message: Message): number {
  // A pre-vote carries a term that its sender doesn't have yet, so use the sender's own term for the hue.
  const carriesSenderTerm = 'term' in message && LOOKS[scene.kit.appearanceOf(message).mark].ballot !== 'preVote';
  return scene.hueOf(carriesSenderTerm ? Number(message.term) : scene.history.termAt(message.from, flight.sentAt));
}

/**
 * The entries to draw in an AppendEntries request. Null for any other message, and if logs are hidden, the request
 * repeats an earlier one, or it has neither entries nor a consistency check to show.
 */
export function entriesCarried(
  scene: StageScene,
  journey: Journey,
  message: Message,
): { request: Append; entries: Entry[] } | null {
  const request = scene.kit.summarizeRequest?.(message);
  if (request?.type !== 'append' || !scene.shows('logs') || repeatsEarlier(scene, journey)) return null;
  const entries = request.entries.filter((entry) => scene.columnOf(entry) !== null);
  return entries.length > 0 || isChecked(scene, journey, request) ? { request, entries } : null;
}

/**
 * Whether to show a request's consistency check. It's shown if it will fail, is selected, or is what the step is about,
 * but only if indexes and terms are shown and the request can reach its receiver.
 */
export function isChecked(scene: StageScene, journey: Journey, { index, term, entries }: Append): boolean {
  const { to } = journey.flight.packet;
  const { view, subject } = scene;
  if (!scene.shows('indexes') || !scene.shows('terms') || index < scene.frame.firstIndex || isFutile(scene, journey))
    return false;
  const { log, base } = scene.frame.servers[to - 1];
  if (index <= base) return false;
  const isNamed = subject.cells?.some(
    ({ servers, from, to: last }) => servers.includes(to) && from <= index && index <= last,
  );
  const isWatched =
    entries.length > 0
      ? isAboutPointers(view) || isNamed || view.you === to
      : subject.heartbeats && (isAboutPointers(view) || (subject.messages && !subject.commitIndex));
  const isChosen = scene.selects(journey.flight.key) && !subject.commitIndex;
  return entryAtIndex(log, index)?.term !== term || isWatched === true || isChosen;
}

/**
 * Whether to show the candidate's last entry on a vote request. Where logs and indexes are shown, a request that has a
 * label shows the entry if the request is selected or the step is about its receiver.
 */
export function comparesLogs(scene: StageScene, journey: Journey, message: Message): boolean {
  const { subject, kit } = scene;
  if (scene.isFromLogFiles || journey.isLate) return false;
  if (kit.summarizeRequest?.(message)?.type !== 'vote' || !scene.shows('logs') || !scene.shows('indexes')) return false;
  const isNamed = [subject, ...(subject.cells ?? [])].some(({ servers }) => servers?.includes(message.to));
  return (isNamed || scene.selects(journey.flight.key)) && speaks(scene, journey) && !repeatsEarlier(scene, journey);
}

/** Whether a request's leaderCommit reaches an entry in the follower's log that the request doesn't cover. */
const commitsUnchecked = ({ frame }: StageScene, { flight }: Journey, request: Append): boolean =>
  request.index + request.entries.length < Math.min(request.commitIndex, frame.servers[flight.packet.to - 1].log.index);

/**
 * Draws an AppendEntries request in the row layout. One box holds its consistency check and its entries, aligned with
 * their log columns. Positions are absolute.
 */
export function partsInColumns(
  scene: StageScene,
  journey: Journey,
  request: Append,
  entries: readonly Entry[],
): Mark[] {
  const { key, packet } = journey.flight;
  const { layout, texts } = scene;
  const sender = scene.frame.servers[packet.from - 1];
  const cells = chipsInGap(scene, packet.to, entries).map(({ entry, ...chip }): EntryMark => {
    const mark = entryMark(scene, sender, entry, `carried ${key} ${entry.index}`, { ...chip, y: 0 });
    return { ...mark, ...labelOfEntry(scene, sender, entry, chip), look: 'traveling', layer: LAYER.messages };
  });
  const parts: (EntryMark | PillMark)[] = [...cells];
  if (isChecked(scene, journey, request)) {
    const sizes = sizesOfMessage(scene, 1);
    const start = cells.length > 0 ? cells[0].x - cells[0].width / 2 - CHIP_MARGIN : null;
    const room = start === null ? scene.columns.width(request.index) : start - layout.seats[packet.to - 1].log.x;
    const text =
      firstThatFits([texts.verdicts.asks(texts.chip(request.term))], room - sizes.note, sizes.note) ||
      texts.verdicts.asks(String(request.term));
    const check = pillMark(`check ${key}`, { look: 'ask', term: request.term }, [text], sizes);
    const x =
      start === null
        ? scene.slot(packet.to, request.index).x
        : Math.min(start, scene.endOf(packet.to, request.index).x) - check.width / 2;
    parts.unshift({ ...check, x, height: Math.min(check.height, Math.max(heightInGap(scene), sizes.note + 4)) });
  }
  if (cells.length === 0) return parts;
  if (scene.look.explainsMessages && commitsUnchecked(scene, journey, request)) {
    const { x, width, height } = cells[cells.length - 1];
    const words = [texts.commit(request.commitIndex)];
    const commit = pillMark(`leaderCommit ${key}`, { look: 'ask', term: sender.term }, words, layout.sizes);
    parts.push({ ...commit, x: x + width / 2 + CHIP_MARGIN + commit.width / 2, height });
  }
  const [first, last] = [parts[0], parts[parts.length - 1]];
  const margin = clamp(((layout.logs?.table?.gap ?? 0) - last.height) / 2 - 2, 0, CHIP_MARGIN + 1);
  const [left, right] = [first.x - first.width / 2 - 2 * margin, last.x + last.width / 2 + 2 * margin];
  const height = last.height + 2 * margin;
  const envelope = boxMark(`envelope ${key}`, 'envelope', {
    layer: LAYER.messages,
    term: scene.hueOf(scene.history.termAt(packet.from, journey.flight.sentAt)),
    x: (left + right) / 2,
    y: 0,
    width: right - left,
    height,
    r: Math.min(height / 2, 3.5 * margin),
  });
  return [envelope, ...parts];
}

/** Whether this many lines of text fit between two rows, above the lower row's term labels. */
const fitsGap = ({ layout: { sizes, logs } }: StageScene, lines: number, font: number): boolean =>
  (logs?.table?.gap ?? 0) >= (lines * 1.15 + 0.5) * font + (lines > 1 ? 2 * sizes.line : sizes.note);

/**
 * Enlarges message labels if there's room. They're largest when the reader plays a server, and otherwise grow only in a
 * step in the row layout.
 */
function sizesOfMessage(scene: StageScene, lines: number): Sizes {
  const { sizes, arrangement, seating } = scene.layout;
  const hasRoom = arrangement === 'ring' ? seating.length <= 3 : fitsGap(scene, lines, sizes.word);
  if (scene.view.you !== undefined && hasRoom) return { ...sizes, note: sizes.word };
  return hasRoom && arrangement === 'rows' ? { ...sizes, note: sizes[scene.look.labelSize] } : sizes;
}

/** In a step, joins a question onto one line if it's too tall for the gap between rows and the table is wide enough. */
function linesOfMessage(scene: StageScene, words: readonly string[], { isLate }: Journey): readonly string[] {
  const { layout } = scene;
  if (isLate && layout.arrangement === 'rows') return words.length > 1 ? [words.filter(Boolean).join(' · ')] : words;
  const { note: font } = sizesOfMessage(scene, 1);
  const isRoomy = fitsGap(scene, 2, font) && !scene.options.isSpoken;
  const isQuestion = /[?？]$/.test(words[0] ?? '');
  if (layout.arrangement !== 'rows' || !scene.look.explainsMessages || !isQuestion || isRoomy) return words;
  const line = words.join(' ').trim();
  const room = Math.min(MAX_LINE * font, (layout.logs?.width ?? 0) * 0.7);
  return line !== '' && estimateTextWidth(line, font) <= room ? [line] : words;
}

/** Arranges the parts side by side, centered on the origin. */
function inLine(parts: readonly (EntryMark | PillMark)[]): Mark[] {
  let left = -(sum(parts, ({ width }) => width + 2) - 2) / 2;
  return parts.map((part) => {
    left += part.width + 2;
    return { ...part, x: left - 2 - part.width / 2 };
  });
}

const UNPLACED = { x: 0, y: 0, width: 0, height: 0 };

/** Shrinks an in-flight entry to a chip that's sized for its label. */
function asChip(mark: EntryMark, word: string, sizes: Sizes): EntryMark {
  const { note: font, sign } = sizes;
  const size =
    word === ''
      ? { width: sign * 1.6, height: sign * 2 }
      : { width: Math.min(estimateTextWidth(word, font), 8 * font) + 12, height: font * 1.7 };
  return {
    ...mark,
    ...size,
    ...commandIn([word], size, { ...sizes, word: font }),
    look: 'traveling',
    layer: word === '' ? LAYER.signs : LAYER.messages,
  };
}

export function entriesInLine(
  scene: StageScene,
  journey: Journey,
  message: Message,
  request: Append,
  entries: readonly Entry[],
): Mark[] {
  const { key } = journey.flight;
  const { sizes } = scene.layout;
  const sender = scene.frame.servers[message.from - 1];
  // In a small ring, a label on every copy would hide the servers.
  const hasWords = scene.look.isFirstSight
    ? scene.layout.r > 3.5 * sizes.sign
    : speaks(scene, journey) && !isFutile(scene, journey);
  if (entries.length === 0) {
    const words = hasWords
      ? [scene.texts.verdicts.asks(scene.texts.verdicts.entries(request.index, request.index))]
      : [];
    return [pillMark(`check ${key}`, { look: 'ask', term: hueOfMessage(scene, journey, message) }, words, sizes)];
  }
  return inLine(
    entries.slice(-MAX_CELLS).map((entry, i, { length }) => {
      const mark = entryMark(scene, sender, entry, `carried ${key} ${entry.index}`, UNPLACED);
      return asChip(
        mark,
        hasWords && i === length - 1 ? scene.labelOf(entry) || scene.headOf(sender, entry).termNumber : '',
        sizes,
      );
    }),
  );
}

/** Draws a message for which `entriesCarried` returns null. */
export function partsOfMessage(scene: StageScene, journey: Journey, message: Message): Mark[] {
  const { kit, layout } = scene;
  const { key } = journey.flight;
  const { mark, positive } = kit.appearanceOf(message);
  const isEcho = mark === 'success' && isRoutine(scene, journey);
  const style = { ...(isEcho ? { look: 'echo' as const } : LOOKS[mark]), term: hueOfMessage(scene, journey, message) };
  const label =
    kit.labelOf(message) ??
    (journey.confirmsRead && positive !== false ? messageLabel(positive ? 'confirmed' : 'confirm') : null);
  const words =
    speaks(scene, journey) && !repeatsEarlier(scene, journey) ? wordsOf(scene, journey, message, label) : [];
  // A heartbeat with a label gets the pale look of a request, on which text is easier to read.
  const look = words.length > 0 && style.look === 'heartbeat' && label !== null ? 'ask' : style.look;
  const lines = linesOfMessage(scene, words, journey);
  const pill = pillMark(`message ${key}`, { ...style, look }, lines, sizesOfMessage(scene, lines.length));
  if (words.length === 0 || label?.cells === undefined) return [pill];
  const sender = scene.frame.servers[message.from - 1];
  const cells = label.cells.slice(-2).map(({ text, note, look }, i) => {
    // Draw the entry as solid once any server has committed it, to match its copy in the sender's log.
    const held = [sender.log, sender.log.previous].find(
      (one) => one?.previous && scene.labelOf(one) === text && entryStorageStatus(sender, one).note === note,
    );
    const isNeutral = !scene.shows('commit');
    const solid = isNeutral ? 0 : Number(look !== 'open') || (held ? commitmentOf(scene, sender, held) : 0);
    const term = scene.hueOf(Number.parseInt(note, 10) || 0);
    const own = {
      key: `carried ${key} ${i}`,
      layer: 0,
      opacity: 1,
      label: '',
      font: pill.font,
      term,
      solid,
      isNeutral,
    };
    return asChip(
      { ...UNPLACED, ...own, type: 'entry', look: 'traveling' },
      text || scene.texts.verdicts.noop,
      layout.sizes,
    );
  });
  // In the row layout, the label and entries share one line, so that they fit between two rows.
  if (layout.arrangement === 'rows') return inLine([pill, ...cells]);
  const below = cells.length === 0 ? 0 : cells[0].height / 2 + 1;
  return [{ ...pill, y: -below }, ...inLine(cells).map((cell) => ({ ...cell, y: pill.height / 2 + 1 }))];
}

function wordsOf(scene: StageScene, journey: Journey, message: Message, label: MessageLabel | null): readonly string[] {
  const { kit, texts, subject, view } = scene;
  const { verdicts } = texts;
  if (label !== null) {
    const values = [...(label.snapshot?.values ?? [])].map(([key, value]) => scene.valueLabel(key, value));
    // In rows, a snapshot passes over the other servers' snapshots, so it could seem to come from one of them.
    if (
      label.says === 'snapshot' &&
      view.arrangement === 'rows' &&
      scene.look.explainsMessages &&
      isServerToServerPacket(journey.flight.packet)
    )
      values.push(verdicts.sentBy(scene.nameOf(journey.flight.packet.from)));
    // For one frame after the protocol changes, the texts are still the previous protocol's.
    return [...(verdicts.messageLabels[label.says]?.(label.numbers) ?? []), values.join(', ')];
  }
  const request = kit.summarizeRequest?.(message);
  // If logs are hidden, a request's label includes its term. A late message's always does, because that term may be over.
  const term =
    (journey.isLate || !scene.shows('logs')) && scene.shows('terms') && 'term' in message
      ? texts.chip(Number(message.term))
      : '';
  const hasIndexes = scene.shows('logs') && scene.shows('indexes');
  if (request?.type === 'append') {
    const isLabeled = subject.heartbeats === true || (scene.look.explainsMessages && !isRoutine(scene, journey));
    const commit =
      hasIndexes && subject.commitIndex && request.commitIndex > 0 ? texts.commit(request.commitIndex) : '';
    return kit.hasRoles && isLabeled ? [verdicts.isHeartbeat, commit || term] : [];
  }
  if (request?.type === 'vote')
    return [verdicts.asksVote, comparesLogs(scene, journey, message) ? verdicts.endsAt(request) : term];
  const { mark } = kit.appearanceOf(message);
  // A late reply outlasts the picture of its request, so a mere yes wouldn't say what it answers.
  if (journey.isLate && mark === 'granted') return [texts.labels.vote, term];
  if (journey.isLate && mark === 'success') return [verdicts.arrows.words.ack];
  if (mark === 'granted' || mark === 'denied') return [verdicts.answers[mark]];
  const { origin } = journey;
  // A leader that steps down has compared terms too, but its reply is about its log.
  const blamesTerm = origin?.evidence?.type === 'numbers' && origin.question.type !== 'stepDown';
  const isOutdated = mark === 'rejected' && blamesTerm && origin.asker === message.to;
  return isOutdated && 'term' in message && scene.shows('terms') ? [verdicts.newerTerm(Number(message.term))] : [];
}
