/** Draws the logs, with their terms and indexes, and animates entries as they're added, committed, or overwritten. */

import { pairs, range } from 'd3';
import type { Entry } from '../../engine/cluster-model';
import { type AnyProtocolTypes, isServerToServerPacket } from '../../engine/sim';
import type { ServerView } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { entryAtIndex } from '../logs/log-lookup';
import { firstThatFits, fitText } from '../marks/fit-text';
import { textMark } from '../marks/label';
import { tabWidth } from '../marks/MarkShape';
import { type BoxMark, boxMark, type EntryMark, LAYER, type Mark, pathMark } from '../marks/mark-types';
import { cornerOfCell, MIN_FONT, outsetOfCell } from '../marks/sizes';
import { estimateTextWidth, mix } from '../primitives/geometry';
import { isTerse } from '../stage/layout/layout-needs';
import type { LogsLayout, TableLayout } from '../stage/layout/stage-layout';
import type { LogCellPosition } from '../stage/scene/decision-to-show';
import type { StageScene } from '../stage/scene/stage-scene';
import { isInBlindSpot } from '../stage/scene/veil';
import { isAboutPointers } from '../stage/stage-view';
import { cellWords, commandsOf, isTypedWord } from './cell-words';
import { commitBarsOf } from './commit-bars';
import { commandIn, entryMark, labelOfEntry, startOfCommand, termIn } from './entry-marks';
import { isCountable, snapshotsOf } from './log-columns';
import { pointerMarks } from './pointer-marks';
import { slotMarks } from './slot-marks';
import { chipsInGap, gapBeside, heightInGap } from './table-ways';

/** Adjacent cells narrower than this are merged into one bar if they look the same. */
const MIN_CELL_WIDTH = 13;

/** Whether narrow cells show how many entries they stand for, which nothing else would say when indexes are hidden. */
const countsOlderEntries = (scene: StageScene): boolean => !scene.shows('indexes') && !isCountable(scene);

const isThin = (scene: StageScene, column: number): boolean =>
  !isCountable(scene) &&
  (scene.columns.width(column) < MIN_CELL_WIDTH || countsOlderEntries(scene)) &&
  !scene.columns.isWide(column);

/** In a short log that shows only terms, a bare number would be mistaken for an index. */
const namesTerms = ({ view: { hidesCommands, entries = Infinity } }: StageScene) => hidesCommands && entries <= 3;

function pointedMarks(scene: StageScene): Mark[] {
  if (scene.view.pointed === undefined) return [];
  const { server, from, count } = scene.view.pointed;
  const index = from + count - 1;
  const isThere = index <= (scene.frame.servers[server - 1]?.log.index ?? 0);
  return isThere ? outlineMarks(scene, 'pointed', { server, index }, 'named', from) : [];
}

export function logMarks(scene: StageScene): Mark[] {
  const { logs } = scene.layout;
  if (logs === null || !scene.shows('logs')) return [];
  const rows = scene.servers.flatMap((server) => [
    ...snapshotMarks(scene, server, logs),
    ...cellMarks(scene, server, logs),
    ...commitBarsOf(scene, server),
    ...(logs.table?.names == null ? [] : rowMarks(scene, server, logs, logs.table.names)),
  ]);
  const named = (scene.subject.cells ?? []).flatMap(({ servers, from, to }) =>
    servers.flatMap((id) => outlineMarks(scene, 'named', { server: id, index: to }, 'named', from)),
  );
  return [
    ...rows,
    ...slotMarks(scene, logs),
    // A caption can name an entry twice, and a repeated key would leave its outline behind in later steps.
    ...new Map(named.map((mark) => [mark.key, mark])).values(),
    ...pointedMarks(scene),
    ...(logs.table === null ? [] : [...indexMarks(scene, logs.table), ...pointerMarks(scene)]),
  ];
}

/** Neighboring entries in a log that are drawn as one mark. */
interface Piece {
  readonly entry: Entry;
  readonly mark: EntryMark;
  readonly from: number;
  to: number;
}

function piecesOf(scene: StageScene, server: ServerView, height: number): Piece[] {
  const { id, log, base, commitIndex } = server;
  const { columns } = scene;
  const last = scene.columnAt(log, log.index);
  const starts = [...new Set([...columns.shown, base + 1, scene.columnAt(log, commitIndex) + 1])]
    .filter((column) => base < column && columns.shown[0] <= column && column <= last)
    .sort((a, b) => a - b);
  const pieceAt = (i: number): Piece | null => {
    const entry = scene.entryIn(log, starts[i]);
    if (entry === null || entry.previous === null) return null;
    const unplaced = { x: 0, y: 0, width: 0, height };
    const mark = entryMark(scene, server, entry, `cell ${id} ${entry.index} ${entry.term}`, unplaced);
    return { entry, mark, from: starts[i], to: (starts[i + 1] ?? last + 1) - 1 };
  };
  // In a correct Raft log, terms and commit status only change in one direction, so the search for the end of a run can
  // skip ahead.
  const isOrdered = server.stored === null && scene.frame.options.off.length === 0;
  const pieces: Piece[] = [];
  for (let i = 0, thinUntil = 0; i < starts.length; i++) {
    const piece = pieceAt(i);
    if (piece === null) continue;
    pieces.push(piece);
    thinUntil = Math.max(thinUntil, i);
    while (thinUntil < starts.length && isThin(scene, starts[thinUntil])) thinUntil++;
    for (let stride = 1; stride > 0;) {
      const next = i + stride < thinUntil ? pieceAt(i + stride) : null;
      if (
        next !== null &&
        (['term', 'look', 'solid'] as const).every((field) => next.mark[field] === piece.mark[field])
      ) {
        piece.to = next.to;
        i += stride;
        if (isOrdered) stride *= 4;
      } else stride >>= 1;
    }
  }
  return pieces;
}

function cellMarks(scene: StageScene, server: ServerView, { cellHeight, hasCommands, table }: LogsLayout): Mark[] {
  const { id } = server;
  const { sizes } = scene.layout;
  const pieces = piecesOf(scene, server, cellHeight);
  const heads = pieces.map(({ entry }) => scene.headOf(server, entry));
  let hasRunItsTerm = false;
  return pieces.flatMap(({ entry, mark, from, to }, i): Mark[] => {
    const { termText, termNumber } = heads[i];
    const box = { ...scene.slot(id, from, to), width: scene.columns.width(from, to), height: cellHeight };
    const cellWith = (words: Partial<EntryMark>) =>
      landing(scene, id, entry, {
        ...mark,
        ...box,
        ...words,
        head: termText,
        count: to + 1 - from,
        cell: `${id} ${entry.index}`,
      });
    const begins = termNumber !== '' && termNumber !== heads[i - 1]?.termNumber;
    const terms = scene.termLabelsOf(server, entry);
    if (scene.look.hasTermsInCells && hasCommands && termNumber !== '') {
      const commands = to === from ? commandsOf(scene, entry) : [];
      // A typed word may crowd out its term, unless it's the run's last chance to show one.
      const isTermElsewhere = (hasRunItsTerm && !begins) || heads[i + 1]?.termNumber === termNumber;
      const words = cellWords(
        scene.layout,
        box,
        [...terms, termNumber],
        commands,
        isTypedWord(entry) && isTermElsewhere,
      );
      hasRunItsTerm = (hasRunItsTerm && !begins) || words.ownTerm !== undefined;
      return [cellWith(words)];
    }
    // Label the term only once for consecutive entries, either above the first entry or on a tab attached to it.
    const forTab = box.width - estimateTextWidth(scene.labelOf(entry), sizes.note) - 4;
    const tab =
      begins && !table?.hasTermsAbove ? (terms.find((one) => tabWidth(one) <= forTab) ?? terms.at(-1)) : undefined;
    const isCounted = countsOlderEntries(scene) && isThin(scene, from);
    const command = isCounted
      ? { label: firstThatFits(scene.texts.verdicts.older(to + 1 - from), box.width, sizes.note), font: sizes.note }
      : to > from || !hasCommands
        ? null
        : (commandIn(scene.labelsOf(entry), { ...box, width: box.width - tabWidth(tab) }, sizes) ??
          (termNumber === '' ? startOfCommand(scene.labelOf(entry), box) : null));
    // Among cells with commands, a bare number would be read as a value. So a narrow cell has its term on a tab.
    const isBare = !hasCommands || scene.labelOf(entry) === '';
    const words =
      command === null && isBare
        ? termIn(to === from || (begins && tab) ? (namesTerms(scene) ? termText : termNumber) : '', box, sizes)
        : {
            ...command,
            tab: tab && [tab, termNumber].find((one) => tabWidth(one) <= box.width),
          };
    const cell = cellWith(words);
    if (!table?.hasTermsAbove || !begins || (command === null && cell.label !== '')) return [cell];
    const next = pieces.findIndex((_, k) => k > i && heads[k].termNumber !== termNumber);
    const last = pieces[(next < 0 ? pieces.length : next) - 1].to;
    // Serial numbers are compared within one log, so they all go on the row that the step is about.
    const { serials, servers = [] } = scene.subject;
    const isCompared = serials && scene.hasSerialsAbove() && entry.command.type === 'client' && servers.length > 0;
    if (isCompared ? !servers.includes(id) : isNamedAbove(scene, table, id, from, last, termNumber)) return [cell];
    // The label of the server above may reach into the first column, so a repeated term starts only where it's needed.
    const needing =
      i === 0 && !isCompared
        ? pieces.find(({ to }) => !isNamedAbove(scene, table, id, from, to, termNumber))
        : undefined;
    const start = needing?.from ?? from;
    const run = scene.columns.width(start, last);
    const font = table.gap >= 3.5 * sizes.line ? sizes[scene.look.labelSize] : sizes.note;
    const text = firstThatFits(
      [isTerse(scene) && !(i === 0 && id === table.rows[0]) ? '' : termText, ...terms.slice(1), termNumber],
      run,
      font,
    );
    if (text === '') return [cell];
    const shift = scene.columns.left(start) - scene.columns.left(from);
    const [x, y] = [box.x - box.width / 2 + shift + 1, box.y - cellHeight / 2 - liftOfTerm(scene)];
    const above = textMark({ key: `term ${mark.key}`, text, look: 'term', term: mark.term }, x, y, font, 'start');
    return [cell, { ...above, opacity: scene.effect(landedAt(scene, id, entry)) ** 3 }];
  });
}

/**
 * Whether a label farther up also serves a run of entries. The same term must begin in the same column of the row above,
 * and no other term may lie above the run, or only the hue would tell them apart.
 */
function isNamedAbove(
  scene: StageScene,
  { rows }: TableLayout,
  id: number,
  from: number,
  to: number,
  term: string,
): boolean {
  const drawn = rows.filter((row) => scene.isSeated(row));
  const higher = drawn
    .slice(0, drawn.indexOf(id))
    .reverse()
    .map((row) => scene.frame.servers[row - 1]);
  const termAt = (server: ServerView, column: number) => {
    const entry = column > server.base ? scene.entryIn(server.log, column) : null;
    return entry && scene.headOf(server, entry).termNumber;
  };
  if (higher.length === 0 || termAt(higher[0], from) !== term || termAt(higher[0], from - 1) === term) return false;
  // Where a row is shorter than the run, the reader looks past it to the next one.
  let checked = from;
  for (const server of higher) {
    const end = Math.min(to, scene.columnAt(server.log, server.log.index));
    if (end > checked && termAt(server, end) !== term) return false;
    checked = Math.max(checked, end);
  }
  return true;
}

/** The distance from a cell to its term label, which should clear an outline but stay below the indexes. */
const liftOfTerm = ({ layout: { logs, sizes }, look }: StageScene): number =>
  clamp(
    look.labelSize === 'note' ? 0 : (logs?.table?.gap ?? 0) / 2,
    sizes.note * 0.7,
    Math.min(sizes.note, sizes.note * 0.5 + 7),
  );

const landedAt = (scene: StageScene, id: number, { index }: Entry) =>
  scene.events('append', id).findLast(({ from, to }) => from <= index && index <= to)?.at ?? -1;

/**
 * Animates a new entry. In the row layout, an entry that came from another server slides in from the gap where its
 * message stopped. Otherwise, it grows in place.
 */
function landing(scene: StageScene, id: number, entry: Entry, mark: EntryMark): EntryMark {
  const at = landedAt(scene, id, entry);
  const landed = scene.effect(at);
  if (landed === 1) return mark;
  const journey = scene.history.journeys.find(({ end, flight }) => end?.at === at && flight.packet.to === id);
  const isSent = journey !== undefined && journey.flight.packet.type !== 'ClientRequest' && scene.shows('messages');
  if (scene.layout.arrangement === 'ring' || !isSent || !scene.isSeated(journey.flight.packet.from))
    return { ...mark, height: mark.height * mix(0.6, 1, landed), opacity: landed };
  // An entry that overwrites another waits until that one has left.
  const t = scene.events('truncate', id).some((event) => event.at === at) ? clamp(landed * 1.8 - 0.8) : landed;
  const y = mix(gapBeside(scene, id, journey.flight.packet.from), mark.y, t);
  const { packet } = journey.flight;
  const request = isServerToServerPacket<AnyProtocolTypes>(packet) ? scene.kit.summarizeRequest?.(packet) : undefined;
  const chips = request?.type === 'append' ? chipsInGap(scene, id, request.entries) : [];
  const chip = chips.find((one) => one.entry.index === entry.index) ?? { ...mark, height: heightInGap(scene) };
  const [x, width, height] = (['x', 'width', 'height'] as const).map((field) => mix(chip[field], mark[field], t));
  const font = mix(Math.min(mark.font, scene.layout.sizes.note), mark.font, t);
  return { ...mark, x, y, width, height, font, layer: LAYER.signs };
}

/** The bounds of a snapshot. It's no wider than the entries it replaces, and ends where the last of them did. */
export function boxOfSnapshot(
  scene: StageScene,
  { id, base, snapshotValues }: ServerView,
  { cellHeight, column, table }: LogsLayout,
) {
  const replaced = scene.columns.width(scene.frame.firstIndex, base);
  const wanted = scene.layout.sizes.note * ((table?.hasTermsAbove ? 1 : 5) + 4 * (snapshotValues?.size ?? 0));
  // At the width of one cell, it would look like the last entry that it replaced.
  const width = Math.min(replaced, Math.max(column * 1.6, wanted));
  const { x, y } = scene.endOf(id, base);
  return { x: x - width / 2, y, width, height: cellHeight };
}

/** Draws a snapshot as a gray block of values. The entries it replaces slide into it, leaving a thin line. */
function snapshotMarks(scene: StageScene, server: ServerView, logs: LogsLayout): Mark[] {
  const { cellHeight, table } = logs;
  const { id, base, log, snapshotValues = [] } = server;
  const { layout, texts, frame, columns } = scene;
  const last = base >= frame.firstIndex ? entryAtIndex(log, base) : null;
  if (last === null) return [];
  const made = snapshotsOf(scene).findLast(({ server }) => server === id);
  const done = made === undefined ? 1 : scene.effect(made.at);
  const box = boxOfSnapshot(scene, server, logs);
  const span = columns.width(frame.firstIndex, base);
  const { note: font } = layout.sizes;
  const values = [...snapshotValues].map(([key, value]) => scene.valueLabel(key, value)).join(', ');
  const titles = [texts.labels.snapshot, `≤ ${base}`];
  // Leave a gap after the title, or the next entry's term on the same line would read as part of it.
  const inset = scene.atEnd().frame.servers[id - 1].log.index > base ? font : 0;
  const title = table?.hasTermsAbove
    ? firstThatFits(
        [texts.verdicts.snapshot(last), `${titles.join(' ')}, ${texts.chip(last.term)}`, titles.join(' '), ...titles],
        span - inset,
        font,
      )
    : '';
  const isLarge =
    (table?.gap ?? 0) >= 3 * layout.sizes.line &&
    span > Math.max(1.5 * box.width, 1.25 * estimateTextWidth(title, layout.sizes.cause));
  const named = values === '' ? [] : [texts.verdicts.withReason(titles[0], values)];
  const inside = [...named, ...(title === '' ? titles : [values])];
  const label =
    firstThatFits(inside, box.width - 6, font) ||
    (box.width > 4 * font ? fitText(title === '' ? inside[0] : values, box.width - 6, font) : '');
  const key = `snapshot ${id} ${base}`;
  const block: Mark = {
    ...entryMark(scene, server, last, key, box),
    look: 'snapshot',
    ...((title !== '' && commandIn([label], box, layout.sizes)) || { label, font }),
    solid: 1,
    opacity: done,
  };
  const above = textMark(
    { key: `${key} title`, text: title, look: 'plain' },
    box.x + box.width / 2 - 1 - inset,
    box.y - cellHeight / 2 - liftOfTerm(scene),
    isLarge ? layout.sizes[scene.look.labelSize] : font,
    'end',
  );
  const d = `M0 ${-cellHeight / 8}v${cellHeight / 4}M0 0H${Math.round(span - box.width)}`;
  const line = pathMark(`${key} span`, 'rule', d, {
    x: box.x + box.width / 2 - span,
    y: box.y,
    opacity: span > box.width + 4 ? done : 0,
  });
  const first = done < 1 && made?.type === 'compact' ? made.from : base + 1;
  const replaced = columns.shown.flatMap((index): Mark | [] => {
    const entry = first <= index && index <= base ? entryAtIndex(log, index) : null;
    if (entry === null) return [];
    const cell = { ...scene.slot(id, index), width: columns.width(index), height: cellHeight };
    const mark = entryMark(scene, server, entry, `cell ${id} ${index} ${entry.term}`, cell);
    return {
      ...mark,
      ...labelOfEntry(scene, server, entry, cell),
      x: mix(cell.x, box.x, done),
      opacity: 1 - done ** 2,
    };
  });
  return [line, ...replaced, block, ...(title === '' ? [] : [{ ...above, opacity: done }])];
}

/** Draws each log row's background and server name, for the table next to the ring. */
function rowMarks(
  scene: StageScene,
  { id, role, status, term }: ServerView,
  { width, cellHeight }: LogsLayout,
  x: number,
): Mark[] {
  const { sizes, seats } = scene.layout;
  const { x: left, y } = seats[id - 1].log;
  const ground = boxMark(`row ${id}`, 'ground', { x: left + width / 2, y, width, height: cellHeight, r: 6 });
  const font = Math.max(MIN_FONT, Math.min(sizes.note + 1, cellHeight - 2));
  const room = 2 * (left - x) - 8;
  const text = scene.nameIn(id, room, font);
  const name: Mark =
    role === 'leader' &&
    status !== 'crashed' &&
    scene.shows('roles') &&
    !isInBlindSpot(scene.trace, id, 'state', scene.time)
      ? {
          type: 'pill',
          key: `leading row ${id}`,
          layer: LAYER.bodies,
          look: 'heartbeat',
          term: scene.hueOf(term),
          x,
          y,
          width: room,
          height: Math.min(cellHeight, font * 1.7),
          lines: [text],
          font,
          opacity: 1,
        }
      : textMark({ key: `row name ${id}`, text, look: status === 'crashed' ? 'quiet' : 'strong' }, x, y, font);
  return [ground, name];
}

/** The index above each column. Narrow columns show only round numbers, and merged ones show their range. */
function indexMarks(scene: StageScene, { head }: TableLayout): Mark[] {
  const { columns, layout, texts, subject, view, frame } = scene;
  if (!scene.shows('indexes') || scene.servers.length === 0) return [];
  const { note: font } = layout.sizes;
  const isNamed = (index: number) => subject.cells?.some(({ from, to }) => from <= index && index <= to) === true;
  const last = columns.shown[columns.shown.length - 1];
  const every =
    [1, 2, 5, 10, 20, 50].find((step) => step * (columns.left(last) / (last - frame.firstIndex || 1)) >= font) ?? 100;
  const merged = mergedRanges(scene);
  const isMerged = (index: number) => merged.some(({ from, to }) => from <= index && index <= to);
  const candidates = [
    ...columns.shown.filter(isNamed),
    // The last column is empty, so its index mustn't displace an entry's.
    ...columns.shown.filter((index) => columns.isWide(index) && index < last).reverse(),
    ...columns.shown
      .filter((index) => !isMerged(index) && index % (columns.width(index) >= font ? 1 : Math.max(5, every)) === 0)
      .reverse(),
    last,
    ...range(last + 1, scene.lastSlot + 1),
  ];
  const y = Math.min(...scene.servers.map(({ id }) => layout.seats[id - 1].log.y)) - head;
  const placed: { x: number; half: number }[] = [];
  const numbers = [...new Set(candidates)].flatMap((index): Mark | [] => {
    const opacity =
      isNamed(index) || isAboutPointers(view) ? 1 : clamp(Math.max(scene.lastSlot, scene.longestLog) + 1 - index);
    const word = index === frame.firstIndex ? texts.verdicts.index(index) : '';
    const text = firstThatFits([word], columns.width(index), font) || String(index);
    const [{ x }, half] = [scene.slot(scene.servers[0].id, index), estimateTextWidth(text, font) / 2];
    if (opacity === 0 || placed.some((other) => Math.abs(other.x - x) < other.half + half + 3)) return [];
    placed.push({ x, half });
    return {
      ...textMark({ key: `index ${index}`, text, look: isNamed(index) ? 'strong' : 'quiet' }, x, y, font),
      opacity,
    };
  });
  const ranges = merged.flatMap(({ from, to }) => {
    const { x } = scene.slot(scene.servers[0].id, from, to);
    const room = Math.min(
      columns.width(from, to) + font,
      ...placed.map((other) => 2 * (Math.abs(other.x - x) - other.half - 3)),
    );
    const text = firstThatFits([`${from}–${to}`, '…'], room, font);
    return text === '' ? [] : textMark({ key: `indexes from ${from}`, text, look: 'quiet' }, x, y, font);
  });
  return [...numbers, ...ranges];
}

/** The runs of columns that are too thin to draw one by one. */
function mergedRanges(scene: StageScene): { from: number; to: number }[] {
  const ranges: { from: number; to: number }[] = [];
  for (const [from, next] of pairs(scene.columns.shown).filter(([column]) => isThin(scene, column))) {
    const before = ranges.at(-1);
    if (before?.to === from - 1) before.to = next - 1;
    else ranges.push({ from, to: next - 1 });
  }
  return ranges.filter(({ from, to }) => to > from);
}

/** Outlines a log's cells from `first` to `index`. Empty slots are included unless `key` is `named`. */
export function outlineMarks(
  scene: StageScene,
  key: string,
  { server, index }: LogCellPosition,
  look: BoxMark['look'],
  first = index,
): Mark[] {
  const { logs } = scene.layout;
  if (logs === null || !scene.shows('logs') || !scene.isSeated(server)) return [];
  const holder = scene.frame.servers[server - 1];
  const { log, base } = holder;
  const isNamed = key === 'named';
  const last = isNamed ? Math.min(index, log.index) : index;
  if (last < Math.max(first, scene.frame.firstIndex)) return [];
  const [from, to] = [first <= base ? scene.frame.firstIndex : first, Math.max(last, base)].map((one) =>
    scene.columnAt(log, one),
  );
  const length = scene.lengthOf(holder);
  // An installed snapshot is already in place while the drawn log is still growing toward it.
  const end = isNamed ? clamp(length, first <= base ? scene.columnAt(log, base) : from, to) : to;
  const snapshot = first <= base ? boxOfSnapshot(scene, holder, logs) : null;
  const { x: right, y } = scene.endOf(server, end);
  const width = snapshot === null ? scene.columns.width(from, end) : right - snapshot.x + snapshot.width / 2;
  const outset = Math.min(outsetOfCell(logs.cellHeight), (logs.table?.gap ?? Infinity) / 2);
  const size = { width: width + 2 * outset, height: logs.cellHeight + 2 * outset };
  const name = `${key} ${server} ${from} ${index}${snapshot ? ' @snapshot' : ''}`;
  const place = { x: right - width / 2, y, r: cornerOfCell(size) + outset, layer: LAYER.notes };
  return [boxMark(name, look, { ...size, ...place, opacity: isNamed ? clamp(length + 1 - from) ** 4 : 1 })];
}
