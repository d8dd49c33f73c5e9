/** The logs: entries that land, turn solid or are pushed out, and what each server knows to be committed. */
import { range } from 'd3';
import { type Entry, entriesBetween, type ServerId } from '../../engine/cluster-model';
import type { ServerView } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { entryAtIndex, entryStorageStatus } from '../logs/log-table-layout';
import { estimateTextWidth, leaderWhoseIndexesAreShown, type Point } from '../primitives/geometry';
import { crossPath } from '../primitives/svg-paths';
import { rejectedAppendCells } from './decision-to-show';
import { LINGER } from './effects';
import { type EntryMark, LAYER, type Mark, mix } from './marks';
import { earlierSignEnd } from './stage-layout';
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
  const number = hasTerm && /\d/.test(note) ? note : '';
  return {
    type: 'entry',
    key,
    layer: LAYER.bodies,
    ...at,
    ...scene.layout.cell,
    term: hasTerm ? term : 1,
    termNumber: number,
    termText: number !== '' && holder.stored === null ? scene.texts.chip(term) : number,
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
  let entry = log;
  for (; entry.previous !== null && entry.index > base; entry = entry.previous) {
    const { index } = entry;
    const column = scene.columnOf(entry);
    if (column === null) continue;
    if (column <= scene.firstColumn - 1) break;
    const landing = landings.findLast(({ from, to }) => from <= index && index <= to);
    const landed = landing === undefined ? 1 : scene.effect(landing.at);
    const { x, y } = scene.slot(id, column);
    const at = { x: x + HOVER.x * (1 - landed), y: y + HOVER.y * (1 - landed) };
    const isNamed = scene.emphasis.namesCell(id, index);
    const light = scene.emphasis.cell(id, index) * (status === 'crashed' && !isNamed ? 0.85 : 1);
    marks.push({
      ...entryMark(scene, server, entry, `cell ${id} ${index} ${entry.term}`, at),
      cell: `${id} ${index}`,
      emphasis: isNamed ? 1 : 0,
      opacity: light * scene.visibility(column) * Math.min(1, landed * 3),
    });
  }
  return [...marks.reverse(), ...snapshotMarks(scene, server), ...earlierMarks(scene, server)];
}

/** One block with the values, at the index of its last entry. The entries that it replaces slide into it. */
function snapshotMarks(scene: StageScene, server: ServerView): Mark[] {
  const { id, base, log, snapshotValues = [] } = server;
  const last = base > 0 ? entryAtIndex(log, base) : null;
  if (last === null || base < scene.firstColumn) return [];
  const { layout, texts, history, emphasis } = scene;
  const end = scene.slot(id, base);
  const room = end.x - scene.slot(id, scene.firstColumn).x + layout.cell.width;
  const title = texts.verdicts.snapshot(last);
  const label = [...snapshotValues].map(([key, value]) => scene.valueLabel(key, value)).join(', ');
  const width = Math.min(room, Math.max(estimateTextWidth(title, 13), estimateTextWidth(label, 15)) + 14);
  const at = { x: end.x + (layout.cell.width - width) / 2, y: end.y };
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
  const first =
    done < 1 && made?.question.type === 'compact' ? Math.max(made.question.from, scene.firstColumn) : base + 1;
  const replaced = range(Math.ceil(first), base + 1).flatMap((index): Mark | [] => {
    const entry = entryAtIndex(log, index);
    if (entry === null) return [];
    const place = { x: mix(scene.slot(id, index).x, at.x, done), y: at.y };
    return { ...entryMark(scene, server, entry, `cell ${id} ${index} ${entry.term}`, place), opacity: 1 - done ** 2 };
  });
  return [...replaced, block];
}

/** Says below an applied entry that it was skipped, because its client had sent that command before. */
function skippedMarks(scene: StageScene, { id, log, lastApplied }: ServerView): Mark[] {
  if (!scene.subject.serials || scene.frame.options.off.includes('noDedup')) return [];
  const seen = new Set<string>();
  return entriesBetween(log, Math.ceil(scene.firstColumn), lastApplied).flatMap(({ command, index }): Mark | [] => {
    if (command.type !== 'client') return [];
    const name = `${command.client} ${command.serial}`;
    const isRepeat = seen.has(name);
    seen.add(name);
    if (!isRepeat) return [];
    const { x, y } = scene.slot(id, index);
    const { cell, tallyWords } = scene.layout;
    // Where a tally stands below the log, the word stands after it.
    const place =
      tallyWords === 'right'
        ? ({ x: scene.slot(id, log.index).x + cell.width / 2 + 8, y: y + 4, anchor: 'start' } as const)
        : ({ x, y: y + cell.height / 2 + 20, anchor: 'middle' } as const);
    const words = { text: scene.texts.verdicts.skipped, font: 13, opacity: scene.visibility(index) };
    return { type: 'text', key: `skipped ${id} ${index}`, layer: LAYER.notes, look: 'strong', ...words, ...place };
  });
}

/** Says where a log ends if all of it is out of sight, or else that it has more entries. */
function earlierMarks(scene: StageScene, server: ServerView): Mark[] {
  const { id, log } = server;
  const length = scene.lengthOf(server);
  const hidden = scene.firstColumn - scene.frame.firstIndex;
  if (hidden <= 0 || length < scene.frame.firstIndex) return [];
  const { log: corner } = scene.layout.seats[id - 1];
  const isHidden = length < scene.firstColumn - 0.5;
  return [
    {
      type: 'text',
      key: `earlier ${id} ${isHidden}`,
      layer: LAYER.lines,
      x: isHidden ? corner.x + 4 : earlierSignEnd(corner),
      y: corner.y + scene.layout.cell.height / 2 + 4,
      text: isHidden ? `… ${log.index}` : '⋮',
      font: 13,
      anchor: isHidden ? 'start' : 'end',
      look: 'quiet',
      opacity: Math.min(1, hidden),
    },
  ];
}

/** Overwritten entries stay for a while: in their column where columns have numbers, or else past the end of the log. */
function deletedMarks(scene: StageScene, server: ServerView): Mark[] {
  const { id } = server;
  const { cell, pitch, size, arrangement, rowPitch, seats } = scene.layout;
  const height = Math.min(cell.height, clamp(rowPitch - cell.height - 16, 22, 36));
  // An entry makes way upwards, since the verdict stands below. The first row has the numbers above it, and the last
  // of low rows its verdict.
  const up = id === 1 || (id === seats.length && height < 30) ? -1 : 1;
  const hasNumbers = arrangement === 'rows' && scene.shows('indexes');
  return scene.events('truncate', id).flatMap(({ entries, at }) => {
    const pushed = scene.effect(at);
    const left = 1 - scene.effect(at + 2 * LINGER);
    const shown = entries.filter((entry) => (scene.columnOf(entry) ?? 0) >= scene.firstColumn);
    const last = size.width - cell.width / 2 - 4;
    const first = Math.min(last, scene.slot(id, scene.lengthOf(server)).x + pitch + 10);
    const step = Math.min(pitch, (last - first) / Math.max(1, shown.length - 1));
    return (left === 0 ? [] : shown).map((entry, i): Mark => {
      const from = scene.slot(id, scene.columnOf(entry) ?? 0);
      const lifted = pushed * clamp(scene.lengthOf(server) - entry.index + 1);
      const rise = up * (cell.height / 2 + height / 2 - 3) * lifted;
      const place = hasNumbers
        ? { x: from.x, y: from.y - rise }
        : { x: mix(from.x, first + i * step, pushed), y: from.y + 4 * pushed };
      return {
        ...entryMark(scene, server, entry, `cell ${id} ${entry.index} ${entry.term} deleted`, place),
        ...{ layer: LAYER.signals, look: 'deleted', degrees: (hasNumbers ? -5 : 9) * pushed, opacity: left },
        height: hasNumbers ? mix(cell.height, height, lifted) : cell.height,
      };
    });
  });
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
  const { x, y } = scene.slot(id, column);
  const [reach, left] = [cell.height / 2 + 3, seats[id - 1].log.x];
  const length = x + pitch / 2 - left;
  const opacity = scene.visibility(Math.min(column, scene.firstColumn)) * scene.emphasis.server(id);
  const shared = { type: 'path', layer: LAYER.signals, look: 'commit', opacity } as const;
  return [
    { ...shared, key: `commit ${id}`, x: x + pitch / 2, y, d: `M0 ${-reach}V${reach}` },
    { ...shared, key: `committed ${id}`, x: left, y: y + reach, d: `M0 0H${Math.max(0, Math.round(length))}` },
  ];
}

/** Says that a server's last entry is committed, and that it has not heard so: below the log, or after it in low rows. */
function unawareMarks(scene: StageScene, server: ServerView): Mark[] {
  const { layout, subject, texts } = scene;
  if (subject.commitIndex !== true || layout.arrangement === 'ring' || server.status === 'crashed') return [];
  const { cell, rowPitch, seats, size } = layout;
  const { solid, filled } = commitmentOf(scene, server, server.log);
  const last = scene.slot(server.id, scene.lengthOf(server));
  const end = last.x + cell.width / 2;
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
  const { layout, firstColumn, texts } = scene;
  const { seats, columns, cell, pitch } = layout;
  const d = `M0 0${`h${cell.width}m${pitch - cell.width} 0`.repeat(columns)}`;
  const lines = seats.flatMap(({ log }, i): Mark[] => {
    if (scene.emphasis.server(i + 1) === 0) return [];
    const line = { x: log.x, y: log.y + cell.height, d };
    return [{ type: 'path', key: `slots ${i + 1}`, layer: LAYER.bands, ...line, look: 'slots', opacity: 1 }];
  });
  if (!scene.shows('indexes') || layout.arrangement === 'ring') return lines;
  const first = Math.floor(firstColumn);
  const showsAll = scene.view.subject === undefined || scene.view.showsNext === true || scene.view.isQuestion === true;
  // Where there is room they say "entry", so that nobody takes them for terms.
  const hasWord =
    scene.kit.hasRoles && estimateTextWidth(texts.verdicts.entries(first + columns, first + columns), 13) < pitch - 10;
  // Columns that no log has reached have no number, or what flies or falls there would seem to have it.
  const longest = Math.max(firstColumn, scene.longestLog);
  const numbers = Array.from({ length: columns + 1 }, (_, i): Mark => {
    const index = first + i;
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
      opacity: scene.visibility(index) * (isNamed || showsAll ? 1 : clamp(longest + 1 - index)),
    };
  });
  return [...lines, ...numbers];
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
      const place = isEmpty ? { x, y } : { x: x + cell.width / 2 - 3, y: y - cell.height / 2 + 3 };
      const opacity = scene.effect(at) * scene.visibility(index);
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
    const sign = { x, y: y + cell.height / 2 - 5, d: 'M0 0l6 9h-12z', opacity: scene.visibility(index) };
    return { type: 'path', key: `${look} ${id} ${index} in ${leader.term}`, layer: LAYER.signals, look, ...sign };
  };
  const pointers = frame.servers
    .filter(({ id }) => id !== leader.id)
    .flatMap(({ id }) => [
      pointer(id, 'next', leader.nextIndex?.[id] ?? 0),
      ...(view.isQuestion ? [pointer(id, 'match', leader.matchIndex?.[id] ?? 0)] : []),
    ]);
  // Its name stands beside the pointer, where no entry does.
  const labels = (scene.subject.servers ?? []).flatMap((id): Mark | [] => {
    const index = leader.nextIndex?.[id] ?? 0;
    const { x, y } = scene.slot(id, index);
    const place = {
      x: x + Math.max(10, cell.width / 2 + 5),
      y: y + cell.height / 2 - 3,
      opacity: scene.visibility(index),
    };
    const hasRoom =
      index > frame.servers[id - 1].log.index && place.x + estimateTextWidth(NEXT_INDEX, 12) < layout.size.width;
    if (id === leader.id || !hasRoom) return [];
    const words = { text: NEXT_INDEX, font: 12, anchor: 'start', look: 'first-group' } as const;
    return { type: 'text', key: `next ${id} ${index} in ${leader.term} words`, layer: LAYER.lines, ...words, ...place };
  });
  return [...crosses, ...pointers, ...labels];
}
