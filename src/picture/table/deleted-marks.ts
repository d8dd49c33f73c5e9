/** Draws overwritten entries. They move out of their row so that they don't look like part of the log. */

import { greatest, sort } from 'd3';
import type { Entry, ServerId } from '../../engine/cluster-model';
import type { Microseconds } from '../../engine/sim';
import type { ServerView } from '../../engine/trace/frame-types';
import { isAbandoned } from '../../engine/trace/harm';
import { clamp } from '../../engine/utils';
import { isBeyondRepair } from '../logs/committed-entries';
import { entryAtIndex } from '../logs/log-lookup';
import { faded } from '../marks/blend-marks';
import { firstThatFits } from '../marks/fit-text';
import { textMark } from '../marks/label';
import { type EntryMark, LAYER, type Mark } from '../marks/mark-types';
import { crownHeight, MIN_FONT } from '../marks/sizes';
import { boxAround, boxesOverlap, estimateTextWidth } from '../primitives/geometry';
import { blendBoxes } from '../stage/layout/framing';
import type { LogsLayout } from '../stage/layout/stage-layout';
import { SAME_EVENT } from '../stage/scene/labeled-changes';
import type { Deletion } from '../stage/scene/stage-instant';
import type { StageScene } from '../stage/scene/stage-scene';
import { commitmentOf, entryMark, labelOfEntry } from './entry-marks';

/** The size of a deleted entry as a share of its cell, and its tilt in degrees. */
const FALLEN = { width: 0.82, height: 0.6, degrees: 6 };
/** Wider entries tilt less, so that their corners don't touch the rows. */
const MAX_WIDTH_AT_FULL_TILT = 70;
/** A deleted entry shorter than this would be unreadable. */
const MIN_HEIGHT = MIN_FONT + 4;
/** The gap between a deleted entry and its row or label, in pixels. */
const MARGIN = 6;

export function deletedMarks(scene: StageScene): Mark[] {
  const { logs, seats } = scene.layout;
  if (logs === null || !scene.shows('logs')) return [];
  const deletions = scene.servers.flatMap((server) => {
    const deletion = scene.deletionAt(server.id);
    return deletion === null ? [] : { ...deletion, server };
  });
  // Only one row can use each gap, and the earlier deletion gets it.
  const taken: number[] = [];
  return sort(
    deletions,
    ({ at }) => at,
    ({ server }) => seats[server.id - 1].log.y,
  ).flatMap((deletion, i, all) => {
    const { server, at, entries } = deletion;
    // In a step, a lost committed entry is the main point, so draw it even if it overlaps the rows. So is an entry
    // that's deleted from a server that a chapter's step is about, or whose row has no room for even a brief label.
    const hasHarm = entries.some((entry) => isHarm(scene, server, entry, at));
    const isLoss = scene.look.comesToRest && hasHarm;
    const isSubject = scene.look.isQuiet && scene.subject.servers?.includes(server.id);
    const brief = `✕ ${entries.map((entry) => scene.labelOf(entry)).join(', ')}`;
    const isCramped = scene.look.deletionsLinger && wordAfterLog(scene, server.id, [brief]).text === '';
    const leastHeight = scene.view.isHarm || isLoss || isSubject || isCramped ? MIN_HEIGHT : 0;
    const place = placeBesideRow(scene, server.id, deletion, logs, taken, leastHeight);
    if (place.height >= MIN_HEIGHT) taken.push(place.y);
    // If several servers lose the same committed entry at once, one label is enough.
    const isRepeated =
      isLoss &&
      !scene.options.isSpoken &&
      all[i + 1]?.at <= at + SAME_EVENT &&
      all[i + 1].entries[0].index === entries[0].index;
    return marksOf(scene, server, deletion, place, logs).filter(({ type }) => !isRepeated || type !== 'text');
  });
}

/**
 * Whether to flag the deletion of a committed entry. Deletion by a message counts even if other servers still have the
 * entry, but a lost disk counts only if the entry can't be recovered.
 */
function isHarm(scene: StageScene, server: ServerView, entry: Entry, at: Microseconds): boolean {
  if (!scene.shows('commit') || !scene.kit.hasRoles || commitmentOf(scene, server, entry) !== 1) return false;
  const receivedMessage = senderAt(scene, server.id, at) !== undefined;
  return (
    isBeyondRepair(scene.frame.servers, server, entry) ||
    (receivedMessage && entryAtIndex(server.log, entry.index)?.term !== entry.term)
  );
}

function marksOf(
  scene: StageScene,
  server: ServerView,
  { at, entries: gone, opacity }: Deletion,
  { y, height, labelY = y }: { y: number; height: number; labelY?: number },
  logs: LogsLayout,
): readonly Mark[] {
  const { id } = server;
  const isGone = (entry: Entry) =>
    isBeyondRepair(scene.frame.servers, server, entry) && isAbandoned(entry, scene.frame.servers);
  const isFault = (entry: Entry) => isHarm(scene, server, entry, at);
  const pushed = clamp(scene.effect(at) * 1.3);
  const hasRoom = height >= MIN_HEIGHT;
  const afterLog = hasRoom ? [] : placesAfterLog(scene, id, gone.some(isFault) ? gone.filter(isFault) : gone, logs);
  const cells = gone.map((entry): EntryMark => {
    const column = scene.columnOf(entry) ?? 0;
    const from = { ...scene.slot(id, column), width: scene.columns.width(column), height: logs.cellHeight };
    const aside = afterLog.find((place) => place.entry === entry);
    const to = aside ?? { x: from.x, y, width: from.width * FALLEN.width, height: Math.max(height, MIN_HEIGHT) };
    return {
      ...entryMark(
        scene,
        server,
        entry,
        `cell ${id} ${entry.index} ${entry.term} deleted`,
        blendBoxes(from, to, pushed),
      ),
      ...labelOfEntry(scene, server, entry, to),
      ...(aside && { label: aside.label }),
      look: isFault(entry) ? 'lost' : 'deleted',
      layer: LAYER.messages,
      degrees: -FALLEN.degrees * Math.min(1, MAX_WIDTH_AT_FULL_TILT / to.width) * pushed,
      opacity: hasRoom || aside ? 1 : 1 - pushed,
    };
  });
  const { verdicts } = scene.texts;
  // The label names an entry that's drawn beside it, and a write matters more than a no-op.
  const faults = gone.filter(isFault);
  const lost =
    afterLog.findLast(({ entry }) => isFault(entry))?.entry ??
    faults.find(({ command }) => command.type === 'client') ??
    faults.at(0);
  const word = lost === undefined ? verdicts.changes.deleted : isGone(lost) ? verdicts.lost : verdicts.deletedCopy;
  const commandOf = (entry: Entry) => (scene.view.hidesCommands ? '' : scene.labelOf(entry));
  const nameOf = (entry: Entry) => commandOf(entry) || String(entry.term);
  const labels = gone.map(nameOf).join(', ');
  const named = verdicts.withReason(lost ? nameOf(lost) : labels, word);
  const { spoken } = verdicts;
  const saidOf = (entry: Entry) => commandOf(entry) || verdicts.entries(entry.index, entry.index);
  const says = spoken.join([
    spoken.changes.deleted(scene.nameOf(id), spoken.entries(gone.map(saidOf))),
    lost ? spoken.lost(spoken.entries([saidOf(lost)]), isGone(lost)) : '',
  ]);
  // When the step also shows an election win, routine log repair is secondary.
  const isAside = lost === undefined && scene.changes.some(({ kind }) => kind === 'leads');
  const words = {
    key: `deleted ${id}`,
    says,
    look: isAside ? 'quiet' : lost === undefined ? 'strong' : 'fault',
  } as const;
  const outward = Math.sign(y - scene.slot(id, 1).y) * (height / 2 + scene.layout.sizes.line);
  const fallen = cells.map(({ x }, i) => ({
    x,
    width: scene.columns.width(scene.columnOf(gone[i]) ?? 0) * FALLEN.width,
  }));
  // If another entry replaced the deleted one, name what was deleted, or the label would seem to mean the new entry.
  const brief = lost === undefined && gone[0].index <= server.log.index ? `✕ ${labels}` : word;
  // In a table, deleted entries may lie between two rows or below the ring, so the label names their server. If only some of them were
  // committed, it names one of those instead.
  const isMixed = lost !== undefined && faults.length < gone.length;
  const exact = isMixed ? [named] : !lost && logs.table ? [verdicts.deletedFrom(scene.nameOf(id))] : [];
  const isBesideItsEntry = ({ text, x }: { text: string; x: number }) =>
    !isMixed || text !== word || isFault(x < fallen[0].x ? gone[0] : gone[gone.length - 1]);
  const places = hasRoom
    ? [...exact, word, verdicts.changes.deleted]
        .flatMap((text) => placesBeside(scene, fallen, text, labelY, outward))
        .filter(isBesideItsEntry)
    : [wordAfterLog(scene, id, afterLog.length > 0 ? [...exact, named, word] : [named, brief], afterLog.at(-1)?.right)];
  const place = places.find(({ text }) => text !== '');
  const said = place ? [textMark({ ...words, text: place.text }, place.x, place.y, place.font)] : [];
  // A label left of the deleted entries could seem to describe a surviving entry, so add an arrow.
  const edge = fallen[0].x - fallen[0].width / 2;
  if (place && hasRoom && place.x < edge)
    said.push(
      textMark({ key: `arrow deleted ${id}`, text: '→', says: '', look: 'plain' }, edge - 1.3 * MARGIN, y, MIN_FONT),
    );
  return faded([...cells, ...said.map((mark) => ({ ...mark, layer: LAYER.messages, opacity: pushed }))], opacity);
}

/** The sender of the message that was delivered to a server at the given time. */
const senderAt = ({ history }: StageScene, id: ServerId, at: Microseconds) =>
  history.journeys.find(
    ({ end, flight: { packet } }) =>
      end?.at === at && !end.isLost && packet.to === id && packet.type !== 'ClientResponse',
  )?.flight.packet.from;

/**
 * Positions deleted entries above or below their row. Prefers the side below, if it has room and no partition line or
 * server.
 */
function placeBesideRow(
  scene: StageScene,
  id: ServerId,
  { entries }: Deletion,
  { cellHeight, table }: LogsLayout,
  taken: readonly number[],
  leastHeight: number,
) {
  const { layout, viewBox } = scene;
  const { y, free = 1 } = layout.seats[id - 1].log;
  const usual = Math.max(cellHeight * FALLEN.height, scene.view.deletedAt ? MIN_HEIGHT : 0);
  const isUnderServer = (middle: number) =>
    entries.some((entry) => {
      const column = scene.columnOf(entry) ?? 0;
      const box = boxAround(
        { x: scene.slot(id, column).x, y: middle },
        scene.columns.width(column) * FALLEN.width,
        usual,
      );
      return scene.servers.some((other) => boxesOverlap(box, boxAround(layout.seats[other.id - 1], 2 * layout.r)));
    });
  if (table === null) {
    const [near, far] = [free, -free].map((side) => y + side * ((cellHeight + usual) / 2 + 2 * MARGIN));
    return { y: isUnderServer(near) && !isUnderServer(far) ? far : near, height: usual };
  }
  const { line } = layout.sizes;
  // Above its row, an entry would seem to have fallen out of the previous one.
  const places = [1, -1].map((side) => {
    const edge = y + (side * cellHeight) / 2;
    const isOuter = table.rows.filter((row) => scene.isSeated(row)).at(side < 0 ? 0 : -1) === id;
    // Skip the term labels above a row, and the index labels above the first row.
    const terms = table.hasTermsAbove && table.gap >= usual + line + 2 * MARGIN ? line : 0;
    const heads = isOuter && scene.shows('indexes') ? table.head + (line - cellHeight) / 2 : terms;
    const skipped = side < 0 ? heads : 0;
    const bottom = scene.note === null ? viewBox.y + viewBox.height : scene.note.y - (scene.note.lines * line) / 2;
    const room = (!isOuter ? table.gap : side < 0 ? edge - viewBox.y : bottom - edge) - skipped;
    const isTaken = taken.some((other) => Math.abs(other - edge - (side * table.gap) / 2) < table.gap / 2);
    const height = isTaken ? 0 : Math.max(leastHeight, Math.min(usual, room - 2 * MARGIN));
    const isCut = scene.cuts.some(({ a }) => side * (a.y - edge) > 0 && side * (a.y - edge) < table.gap);
    // The entry stays against its own row, or it could be taken for the neighbor's.
    const middle = edge + side * (skipped + Math.min(room, height + MARGIN) / 2);
    const labelY = edge + side * (skipped + Math.min(room, height + 3 * MARGIN) / 2);
    const isClipped = isOuter && (room < height || isUnderServer(labelY));
    const worth =
      isClipped || (scene.view.deletedAt && height < MIN_HEIGHT)
        ? 0
        : Math.min(height, (leastHeight || usual * 0.8) / (isCut ? 2 : 1));
    return { y: middle, labelY, height: isUnderServer(labelY) ? 0 : height, worth };
  });
  return greatest(places, ({ worth }) => worth) ?? places[0];
}

/** Where a label fits next to the deleted entries. Larger fonts come first, then right before left. */
function placesBeside(
  { layout, view, viewBox, look, slack, servers }: StageScene,
  cells: readonly Pick<EntryMark, 'x' | 'width'>[],
  text: string,
  y: number,
  outward: number,
) {
  const { sizes, logs } = layout;
  const strips = logs?.table?.strips;
  const limit = Math.min(viewBox.x + viewBox.width, strips?.width ? strips.left - slack + sizes.strip / 4 : Infinity);
  const [first, last] = [cells[0], cells[cells.length - 1]];
  const crown = crownHeight(layout.r);
  const obstacles = servers.flatMap(({ id, role }) => {
    const seat = layout.seats[id - 1];
    const disc = boxAround(seat, 1.8 * layout.r);
    const crowns = role === 'follower' ? [] : [boxAround({ x: seat.x, y: seat.y - layout.r - crown / 2 }, crown)];
    // The reader's own server keeps the room for its "You".
    const you = id === view.you && seat.label ? [boxAround(seat.label, 1.8 * layout.r, 2 * sizes.line)] : [];
    return [disc, ...crowns, ...you];
  });
  return (look.labelSize === 'note' ? [sizes.note] : [sizes.word, sizes.note]).flatMap((font) => {
    const half = estimateTextWidth(text, font) / 2;
    const xs = [last.x + last.width / 2 + 2 * MARGIN + half, first.x - first.width / 2 - 2.6 * MARGIN - half];
    const isFree = (x: number) => obstacles.every((box) => !boxesOverlap(boxAround({ x, y }, 2 * half, font), box));
    const beside = xs.flatMap((x) =>
      x - half >= viewBox.x && x + half <= limit && isFree(x) ? { text, font, x, y } : [],
    );
    // Outside a table, the label can also go above or below the deleted entries.
    const beyond = { text, font, x: clamp(last.x, viewBox.x + half, limit - half), y: y + outward };
    return logs?.table === null ? [...beside, beyond] : beside;
  });
}

/**
 * When the rows are too close together to draw deleted entries between them, those that a narration may mention go after
 * the log, as many as fit.
 */
function placesAfterLog(scene: StageScene, id: ServerId, gone: readonly Entry[], { cellHeight }: LogsLayout) {
  if (scene.look.hasVerdicts && scene.view.deletedAt === undefined) return [];
  const { note: font } = scene.layout.sizes;
  const { verdicts } = scene.texts;
  // The entry that the page is explaining matters more than the word after it.
  const word = scene.view.deletedAt === undefined ? estimateTextWidth(verdicts.changes.deleted, font) + MARGIN : 0;
  const limit = scene.limitOfRow(id) - word;
  const writes = gone.filter(({ command }) => command.type === 'client');
  let { x: right, y } = scene.endOf(id);
  return (writes.length > 0 ? writes : gone).flatMap((entry) => {
    // The entry ends up under a later index, so it names its own.
    const label = scene.shows('indexes')
      ? verdicts.withReason(verdicts.entries(entry.index, entry.index), scene.labelOf(entry))
      : scene.labelOf(entry);
    const width = estimateTextWidth(label, font) + 2 * MARGIN;
    right += 1.5 * MARGIN + width;
    return right > limit
      ? []
      : { entry, label, x: right - width / 2, y, right, width, height: Math.min(cellHeight, 1.6 * font) };
  });
}

/** The label for a deletion, when the rows are too close together to have it between them. */
function wordAfterLog(scene: StageScene, id: ServerId, wordings: readonly string[], x = scene.endOf(id).x) {
  const { note: font } = scene.layout.sizes;
  const { y } = scene.endOf(id);
  const text = firstThatFits(wordings, scene.limitOfRow(id) - x - MARGIN, font);
  return { text, font, y, x: x + MARGIN + estimateTextWidth(text, font) / 2 };
}
