/** The logs: entries that land, turn solid or are pushed out, and what each server knows to be committed. */
import { type Entry, entriesBetween, type ServerId } from '../../engine/cluster-model';
import type { ServerView } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { entryAtIndex, entryStorageStatus } from '../logs/log-lookup';
import {
  boxesOverlap,
  estimateTextWidth,
  interpolatePoint,
  isBoxInside,
  leaderWhoseIndexesAreShown,
  type Point,
  roundToTenth,
} from '../primitives/geometry';
import { crossPath } from '../primitives/svg-paths';
import { cellWidthFor } from './cell-texts';
import { rejectedAppendCells } from './decision-to-show';
import { CHANGE_STAYS } from './effects';
import { FOLD_WIDTH } from './fold-columns';
import { type EntryMark, LAYER, type Mark, mix } from './marks';
import type { StageScene } from './stage-scene';
import { toldDecisions } from './verdict-marks';

/** An entry arrives this far from its slot, and waits there until the server has taken it. */
export const HOVER: Point = { x: 7, y: -7 };

/** The paper's name, in every language. */
export const NEXT_INDEX = 'nextIndex';

const has = (log: Entry, { index, term }: Entry): boolean => entryAtIndex(log, index)?.term === term;

/** Whether an entry is committed, and whether its holder knows, each from 0 to 1. */
function commitmentOf(scene: StageScene, holder: ServerView, entry: Entry): Pick<EntryMark, 'solid' | 'filled'> {
  if (!scene.shows('commit')) return { solid: 1, filled: 1 };
  const knows = (server: ServerView) => {
    if (server.stored !== null) return entryStorageStatus(server, entry).look === 'open' ? 0 : 1;
    if (entry.index > server.commitIndex || !has(server.log, entry)) return 0;
    const event = scene.events('commit', server.id).findLast(({ from, to }) => from < entry.index && entry.index <= to);
    return event === undefined ? 1 : scene.effect(event.at);
  };
  const filled = knows(holder);
  if (filled === 1 || scene.view.isQuestion) return { solid: filled, filled };
  if (holder.stored !== null) {
    // Without terms, only its text tells an entry from another in its place.
    const isSure = (log: Entry) => {
      const other = entryAtIndex(log, entry.index);
      const isSame = other?.term === entry.term && scene.labelOf(other) === scene.labelOf(entry);
      return isSame && other.index === entry.index && entryStorageStatus(holder, other).look === 'sure';
    };
    const logs = [...scene.history.committed, ...scene.frame.servers.map(({ log }) => log)];
    return { solid: Number(logs.some(isSure)), filled };
  }
  const wasCommitted =
    scene.history.committed.some((log) => has(log, entry)) ||
    scene.view.safe?.some(({ index, term }) => index === entry.index && term === entry.term);
  const solid = wasCommitted ? 1 : Math.max(...scene.frame.servers.map(knows));
  // Without indexes there is no commitIndex, and nobody asks who knows.
  return { solid, filled: scene.shows('indexes') ? filled : solid };
}

/** An entry as it stands in the log of a server. */
export function entryMark(scene: StageScene, holder: ServerView, entry: Entry, key: string, at: Point): EntryMark {
  const { note, look } = entryStorageStatus(holder, entry);
  const term = Number.parseInt(note, 10) || 0;
  const hasTerm = scene.shows('terms') && scene.shows('indexes');
  return {
    type: 'entry',
    key,
    layer: LAYER.bodies,
    ...at,
    ...scene.layout.cell,
    term: hasTerm ? term : 1,
    ...scene.headOf(holder, entry),
    label: scene.labelOf(entry),
    ...commitmentOf(scene, holder, entry),
    emphasis: 0,
    degrees: 0,
    look: look === 'void' ? 'deleted' : 'stored',
    opacity: 1,
  };
}

export function logMarks(scene: StageScene): Mark[] {
  if (scene.layout.columns === 0) return [];
  const perServer = scene.frame.servers.flatMap((server) => [
    ...cellMarks(scene, server),
    ...deletedMarks(scene, server),
    ...commitMarks(scene, server),
    ...unawareMarks(scene, server),
    ...skippedMarks(scene, server),
  ]);
  return [...gridMarks(scene), ...perServer, ...repairMarks(scene)];
}

function cellMarks(scene: StageScene, server: ServerView): Mark[] {
  const { id, log, base, status } = server;
  const landings = scene.events('append', id);
  const marks: Mark[] = [];
  for (const column of scene.columns.shown) {
    const entry = scene.entryIn(log, column);
    if (entry === null || entry.previous === null || entry.index <= base) continue;
    const { index } = entry;
    const landing = landings.findLast(({ from, to }) => from <= index && index <= to);
    const landed = landing === undefined ? 1 : scene.effect(landing.at);
    const { x, y } = scene.slot(id, column);
    const at = { x: x + HOVER.x * (1 - landed), y: y + HOVER.y * (1 - landed) };
    const isNamed = scene.emphasis.namesCell(id, index);
    const light = scene.emphasis.cell(id, index) * (status === 'crashed' && !isNamed ? 0.85 : 1);
    marks.push({
      ...entryMark(scene, server, entry, `cell ${id} ${index} ${entry.term}`, at),
      width: scene.columns.width(column),
      cell: `${id} ${index}`,
      emphasis: isNamed ? 1 : 0,
      opacity: light * scene.columns.opacity(column) * Math.min(1, landed * 3),
    });
  }
  return [...marks, ...snapshotMarks(scene, server), ...foldMarks(scene, server)];
}

/** One block with the values, at the index of its last entry. The entries that it replaces slide into it. */
function snapshotMarks(scene: StageScene, server: ServerView): Mark[] {
  const { id, base, log, snapshotValues = [] } = server;
  const last = base > 0 ? entryAtIndex(log, base) : null;
  if (last === null || scene.columns.opacity(base) === 0) return [];
  const { layout, texts, history, emphasis } = scene;
  const end = scene.endOf(id, base);
  const room = end.x - layout.seats[id - 1].log.x;
  const title = texts.verdicts.snapshot(last);
  const label = [...snapshotValues].map(([key, value]) => scene.valueLabel(key, value)).join(', ');
  const width = Math.min(room, Math.max(estimateTextWidth(title, 13), estimateTextWidth(label, 15)) + 14);
  const at = { x: end.x - width / 2, y: end.y };
  const made = history.decisions.findLast(
    ({ server, question, answer }) =>
      server === id && answer === 'yes' && (question.type === 'compact' || question.type === 'install'),
  );
  const done = made === undefined ? 1 : scene.effect(made.at);
  const block: Mark = {
    ...entryMark(scene, server, last, `snapshot ${id} ${base}`, at),
    ...{ width, label, look: 'snapshot', termText: title, termNumber: `≤ ${base}`, solid: 1, filled: 1 },
    emphasis: Number(emphasis.namesCell(id, base)),
    opacity: emphasis.server(id) * done,
  };
  const first = done < 1 && made?.question.type === 'compact' ? made.question.from : base + 1;
  const replaced = scene.columns.shown.flatMap((index): Mark | [] => {
    const entry = first <= index && index <= base ? entryAtIndex(log, index) : null;
    if (entry === null) return [];
    const place = { x: mix(scene.slot(id, index).x, at.x, done), y: at.y };
    return {
      ...entryMark(scene, server, entry, `cell ${id} ${index} ${entry.term}`, place),
      width: scene.columns.width(index),
      opacity: 1 - done ** 2,
    };
  });
  return [...replaced, block];
}

/** Says below an applied entry that it was skipped, because its client had sent that command before. */
function skippedMarks(scene: StageScene, { id, log, lastApplied }: ServerView): Mark[] {
  if (!scene.subject.serials || scene.frame.options.off.includes('noDedup')) return [];
  const seen = new Set<string>();
  return entriesBetween(log, scene.columns.shown[0], lastApplied).flatMap(({ command, index }): Mark | [] => {
    if (command.type !== 'client') return [];
    const name = `${command.client} ${command.serial}`;
    const isRepeat = seen.has(name);
    seen.add(name);
    if (!isRepeat) return [];
    const { x, y } = scene.slot(id, index);
    const { cell, tallyWords, size } = scene.layout;
    const words = { text: scene.texts.verdicts.skipped, font: 13, opacity: scene.columns.opacity(index) };
    const after = scene.endOf(id).x + 8;
    // Where a tally stands below the log, the word stands after it, or else above.
    const isTaken = tallyWords === 'right';
    const place =
      isTaken && after + estimateTextWidth(words.text, words.font) <= size.width
        ? ({ x: after, y: y + 4, anchor: 'start' } as const)
        : ({ x, y: isTaken ? y - cell.height / 2 - 5 : y + cell.height / 2 + 20, anchor: 'middle' } as const);
    return { type: 'text', key: `skipped ${id} ${index}`, layer: LAYER.notes, look: 'strong', ...words, ...place };
  });
}

/** Dots stand for the entries that a log has in a fold. */
function foldMarks(scene: StageScene, server: ServerView): Mark[] {
  const { columns, layout } = scene;
  const { log } = layout.seats[server.id - 1];
  return columns.folds.map((from) => ({
    ...{ type: 'path', key: `fold ${server.id} ${from}`, layer: LAYER.lines, d: 'M0 -6v12.5', look: 'fold' },
    x: log.x + columns.left(from) + (FOLD_WIDTH - layout.pitch + layout.cell.width) / 2,
    y: log.y + layout.cell.height / 2,
    opacity: from > server.base ? columns.opacity(from, true) * clamp(scene.lengthOf(server) + 1 - from) : 0,
  }));
}

/** Overwritten entries stay for a while. They slide out from behind their successors, down their columns. */
function deletedMarks(scene: StageScene, server: ServerView): Mark[] {
  const { id } = server;
  const { cell, arrangement, rowPitch, size } = scene.layout;
  const height = arrangement === 'ring' ? 17 : clamp(rowPitch - cell.height - 8, 15, Math.min(22, cell.height));
  return scene.events('truncate', id).flatMap(({ entries, at }) => {
    const pushed = scene.effect(at);
    const left = 1 - scene.effect(at + CHANGE_STAYS);
    const beside = entries.length === 1 && !scene.shows('indexes') ? roomBesideLog(scene, id) : null;
    return (left === 0 ? [] : entries).flatMap((entry): Mark | [] => {
      const column = scene.columnOf(entry);
      if (column === null) return [];
      const from = scene.slot(id, column);
      const lifted = pushed * clamp(scene.lengthOf(server) - column + 1);
      const y = Math.min(size.height - height / 2, from.y + (cell.height + height) / 2 + (height > 18 ? 4 : 0));
      const to = beside ?? { x: from.x, y };
      const key = `cell ${id} ${entry.index} ${entry.term} deleted`;
      const mark = entryMark(scene, server, entry, key, interpolatePoint(from, to, lifted));
      // Where only one of them fits, its colour tells the term.
      const fits = (term: string) => cellWidthFor(term, mark.label, height) <= scene.columns.width(column);
      return {
        ...{ ...mark, layer: LAYER.lines, look: 'deleted', degrees: (beside ? 9 : -3) * pushed },
        width: Math.max(scene.columns.width(column), mark.termNumber === '' ? cellWidthFor('', mark.label, 0) : 16),
        termNumber: lifted > 0 && fits('') && !(fits(mark.termNumber) && scene.shows('keys')) ? '' : mark.termNumber,
        height: beside ? cell.height : mix(cell.height, height, lifted),
        opacity: left * scene.columns.opacity(column),
      };
    });
  });
}

/** The opacity of a server's overwritten entries. */
export const struckOut = (scene: StageScene, id: ServerId): number =>
  Math.max(0, ...scene.events('truncate', id).map(({ at }) => scene.during(at, at + CHANGE_STAYS)));

/** Where a whole cell can lie after a log of a ring; null if nowhere. */
function roomBesideLog({ layout }: StageScene, id: ServerId): Point | null {
  const { logs, cell, size, arrangement } = layout;
  const { x, y, width } = logs[id - 1];
  const box = { x: x + width + 8, y: y + 4, ...cell };
  const isFree = arrangement === 'ring' && isBoxInside(box, size) && !logs.some((log) => boxesOverlap(log, box));
  return isFree ? { x: box.x + cell.width / 2, y: box.y + cell.height / 2 } : null;
}

/** A server's commitIndex, with a fraction while it advances. */
const commitColumn = (scene: StageScene, { id, commitIndex }: ServerView): number =>
  scene
    .events('commit', id)
    .reduce((index, { from, to, at }) => index - (to - from) * (1 - scene.effect(at)), commitIndex);

/** A line under the entries up to commitIndex, and a bar there: the server knows that they are committed. */
function commitMarks(scene: StageScene, server: ServerView): Mark[] {
  const { id, status, stored } = server;
  if (!scene.shows('commit') || status === 'crashed' || stored !== null || !scene.shows('indexes')) return [];
  const { cell, pitch, seats } = scene.layout;
  const column = commitColumn(scene, server);
  const { x, y } = seats[id - 1].log;
  const length = Math.max(0, Math.round(scene.columns.left(column + 1) - (pitch - cell.width) / 2));
  const opacity = clamp(1 + (column - scene.frame.firstIndex) * 2.5) * scene.emphasis.server(id);
  const d = `M0 ${roundToTenth(cell.height + 3)}H${length}V-3`;
  return [{ type: 'path', key: `commit ${id}`, layer: LAYER.signals, look: 'commit', x, y, d, opacity }];
}

/** Says that a server's last entry is committed, and that it has not heard so: below the log, or after it in low rows. */
function unawareMarks(scene: StageScene, server: ServerView): Mark[] {
  const { layout, subject, texts } = scene;
  if (subject.commitIndex !== true || layout.arrangement === 'ring' || server.status === 'crashed') return [];
  const { cell, rowPitch, seats, size } = layout;
  const { solid, filled } = commitmentOf(scene, server, server.log);
  const last = scene.endOf(server.id);
  const end = last.x;
  const [place, room] =
    rowPitch - cell.height >= 36
      ? [{ x: end, y: last.y + cell.height / 2 + 18, anchor: 'end' } as const, end - seats[server.id - 1].log.x]
      : [{ x: end + 12, y: last.y + 4.5, anchor: 'start' } as const, size.width - end - 12];
  const text = texts.verdicts.unaware.find((one) => estimateTextWidth(one, 13) < room) ?? '';
  const key = `unaware ${server.id}`;
  return [
    { type: 'text', key, layer: LAYER.lines, ...place, text, font: 13, look: 'plain', opacity: filled > 0 ? 0 : solid },
  ];
}

/** The numbers of the columns, and a hairline under each slot. */
function gridMarks(scene: StageScene): Mark[] {
  const { layout, columns, texts } = scene;
  const { seats, cell } = layout;
  const d = columns.shown
    .map((one) => `M${roundToTenth(columns.left(one))} 0h${roundToTenth(columns.width(one))}`)
    .join('');
  const lines = seats.flatMap(({ log }, i): Mark[] => {
    if (scene.emphasis.server(i + 1) === 0) return [];
    const line = { x: log.x, y: log.y + cell.height, d };
    return [{ type: 'path', key: `slots ${i + 1}`, layer: LAYER.bands, ...line, look: 'slots', opacity: 1 }];
  });
  if (!scene.shows('indexes')) return lines;
  if (layout.arrangement === 'ring') return [...lines, ...scene.frame.servers.flatMap((one) => indexMarks(scene, one))];
  const showsAll = scene.view.subject === undefined || scene.view.showsNext === true || scene.view.isQuestion === true;
  // Where there is room they say "entry", so that nobody takes them for terms.
  const hasWord =
    scene.kit.hasRoles &&
    columns.shown.every((one) => estimateTextWidth(texts.verdicts.entries(one, one), 13) < columns.width(one) - 4);
  // Columns that no log has reached have no number, or what flies or falls there would seem to have it.
  const longest = Math.max(scene.frame.firstIndex, scene.longestLog);
  const numbers = columns.shown.map((index): Mark => {
    const isNamed = scene.subject.cells?.some(({ from, to }) => from <= index && index <= to);
    return {
      type: 'text',
      key: `index ${index}`,
      layer: LAYER.lines,
      x: scene.slot(1, index).x,
      y: Math.max(12, Math.min(seats[0].log.y - 8, seats[0].y - layout.r * 1.22 - 9)),
      text: hasWord ? texts.verdicts.entries(index, index) : String(index),
      font: 13,
      anchor: 'middle',
      look: isNamed ? 'strong' : 'quiet',
      opacity: scene.columns.opacity(index) * (isNamed || showsAll ? 1 : clamp(longest + 1 - index)),
    };
  });
  return [...lines, ...numbers];
}

/** In a ring, each log has its indexes below it, unless struck-out entries lie there. */
function indexMarks(scene: StageScene, server: ServerView): Mark[] {
  const { id, base } = server;
  const { layout, columns, emphasis } = scene;
  if (layout.numbers === 0) return [];
  const covered = struckOut(scene, id);
  const length = scene.lengthOf(server);
  return columns.shown.map((index) => ({
    ...{
      type: 'text',
      key: `index ${id} ${index}`,
      layer: LAYER.lines,
      text: String(index),
      font: 12,
      anchor: 'middle',
    },
    x: scene.slot(id, index).x,
    y: layout.seats[id - 1].log.y + layout.cell.height + layout.numbers - 1,
    look: emphasis.namesCell(id, index) ? 'strong' : 'quiet',
    opacity: index < base ? 0 : columns.opacity(index) * clamp(length + 1 - index) * (1 - covered),
  }));
}

/** The leader's walk back: a cross wherever a follower refused, and where the leader will send next. */
function repairMarks(scene: StageScene): Mark[] {
  const { layout, frame, view } = scene;
  if (!scene.shows('indexes')) return [];
  const isTold = !view.isQuestion && scene.shows('verdicts') && scene.detail === 'all';
  const { cell } = layout;
  const crosses = (isTold ? rejectedAppendCells({ decisions: toldDecisions(scene) }) : []).map(
    ({ server, index, at }): Mark => {
      const { x, y } = scene.slot(server, index);
      const isEmpty = frame.servers[server - 1].log.index < index;
      const place = isEmpty ? { x, y } : { x: scene.endOf(server, index).x - 3, y: y - cell.height / 2 + 3 };
      const opacity = scene.effect(at) * scene.columns.opacity(index);
      const d = crossPath(isEmpty ? Math.min(7, cell.width / 4) : 5);
      return {
        type: 'path',
        key: `refused ${server} ${index}`,
        layer: LAYER.notes,
        ...place,
        d,
        look: 'refused',
        opacity,
      };
    },
  );
  const leader =
    view.showsNext || (view.isQuestion && layout.arrangement === 'rows')
      ? leaderWhoseIndexesAreShown(frame.servers, null)
      : null;
  if (leader?.nextIndex == null) return crosses;
  const pointer = (id: ServerId, look: 'next' | 'match', index: number): Mark => {
    const { x, y } = scene.slot(id, index);
    const sign = { x, y: y + cell.height / 2 - 5, d: 'M0 0l6 9h-12z', opacity: scene.columns.opacity(index) };
    return { type: 'path', key: `${look} ${id} ${index} in ${leader.term}`, layer: LAYER.signals, look, ...sign };
  };
  const pointers = frame.servers
    .filter(({ id }) => id !== leader.id)
    .flatMap(({ id }) => [
      pointer(id, 'next', leader.nextIndex?.[id] ?? 0),
      ...(view.isQuestion ? [pointer(id, 'match', leader.matchIndex?.[id] ?? 0)] : []),
    ]);
  // Where the servers have no words, its name stands beside the pointer.
  const labels = (scene.subject.servers ?? []).flatMap((id): Mark | [] => {
    const index = leader.nextIndex?.[id] ?? 0;
    const { x, y } = scene.slot(id, index);
    const place = {
      x: x + Math.max(10, scene.columns.width(index) / 2 + 5),
      y: y + cell.height / 2 - 3,
      opacity: scene.columns.opacity(index),
    };
    const hasRoom =
      index > frame.servers[id - 1].log.index && place.x + estimateTextWidth(NEXT_INDEX, 12) < layout.size.width;
    if (id === leader.id || !hasRoom || layout.seats[id - 1].state !== null) return [];
    const words = { text: NEXT_INDEX, font: 12, anchor: 'start', look: 'first-group' } as const;
    return { type: 'text', key: `next ${id} ${index} in ${leader.term} words`, layer: LAYER.lines, ...words, ...place };
  });
  return [...crosses, ...pointers, ...labels];
}
