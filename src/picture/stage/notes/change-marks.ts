/** Labels state changes next to what changed. Deletions are labeled in `deleted-marks.ts`. */

import { min } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { clamp } from '../../../engine/utils';
import { faded } from '../../marks/blend-marks';
import { asLabelOf, type Statement, textMark } from '../../marks/label';
import { LAYER, type Mark } from '../../marks/mark-types';
import { estimateTextWidth, type Point } from '../../primitives/geometry';
import { dropOfBar } from '../../table/commit-bars';
import { outlineMarks } from '../../table/log-marks';
import { arrowsOf, hasArrow } from '../scene/arrows';
import { EVENT_LABEL_DURATION, isDecisive, isInLog, type LabeledChange, SAME_EVENT } from '../scene/labeled-changes';
import type { StageScene } from '../scene/stage-scene';
import { isAboutPointers } from '../stage-view';

/** The gap between a label and its log cell, in pixels. */
const MARGIN = 11;
/** The gap between a label and the picture's edge, which allows for bold text being wider than estimated. */
const EDGE = 8;

/** In rows, an event's label takes the place of the server's role. */
const hidesRole = (scene: StageScene, change: LabeledChange): boolean =>
  scene.layout.arrangement === 'rows' && fitsLabel(scene, change);

const votesOn = ({ history }: StageScene, id: ServerId) =>
  history.decisions.filter(({ question }) => question.type === 'vote' && question.candidate === id);

/** Whether the step's arrows already say what the label would. A screen reader gets both. */
function isToldByArrow(scene: StageScene, { kind, server }: LabeledChange): boolean {
  const arrows = scene.options.isSpoken ? [] : arrowsOf(scene);
  if (arrows.length === 0) return false;
  if (kind === 'refuses')
    return arrows.some((one) => (one.isReply && one.other === server) || (one.kind === 'vote' && one.asker === server));
  if (kind === 'timesOut')
    return !scene.subject.timers && arrows.some(({ asker, topic }) => asker === server && topic === 'votes');
  return kind === 'copied'
    ? hasArrow(scene, 'entries', server)
    : kind === 'appended' && arrows.some((one) => one.kind === 'entries' && one.asker === server);
}

/**
 * An event's label disappears when its server changes state or a later event replaces it, if it hasn't timed out by
 * then. The label for an election win can be replaced only by another win. A timeout's label gives way to “Candidate”
 * at the first vote, so that a candidate that loses isn't taken for a leader.
 */
function opacityOf(scene: StageScene, labeledChange: LabeledChange): number {
  const { kind, server, at } = labeledChange;
  if (isToldByArrow(scene, labeledChange)) return 0;
  const { role, status } = scene.frame.servers[server - 1];
  const changes = [
    ...scene.events('status', server),
    ...(isInLog(labeledChange) ? [] : scene.events('role', server)),
    ...(kind === 'refuses' ? scene.events('append', server) : []),
    ...(kind === 'timesOut' && hidesRole(scene, labeledChange) ? votesOn(scene, server) : []),
  ].filter((change) => change.at > at + SAME_EVENT);
  const isTrue = (status === 'crashed') === (kind === 'crashes') && (kind !== 'leads' || role === 'leader');
  if (!isTrue && changes.length === 0) return 0;
  const replacing = scene.changes.filter(
    (other) =>
      (other.at > at + SAME_EVENT &&
        isDecisive(labeledChange) &&
        isDecisive(other) &&
        (kind !== 'leads' || other.kind === kind)) ||
      (other.at > at + SAME_EVENT && kind === 'timesOut' && other.kind === kind) ||
      (other.at > at && other.server === server && other.kind === kind),
  );
  const end = min([...changes, ...replacing], (one) => one.at) ?? Infinity;
  if (kind === 'refuses')
    return scene.during(at, Math.min(end, at + EVENT_LABEL_DURATION, scene.endOfRefusal(server, at)));
  return scene.during(
    at,
    Math.min(end, scene.look.comesToRest || scene.view.deletedAt ? Infinity : at + EVENT_LABEL_DURATION),
  );
}

const shownKindOf = (scene: StageScene, { kind }: LabeledChange) =>
  kind === 'learned' && scene.shows('values') ? 'applied' : kind;

const wordOf = (scene: StageScene, change: LabeledChange): string =>
  scene.texts.verdicts.changes[shownKindOf(scene, change)];

function sentenceOf(scene: StageScene, change: LabeledChange): string {
  const { server, index } = change;
  const { verdicts } = scene.texts;
  const entry = index === undefined || !scene.shows('indexes') ? '' : verdicts.entries(index, index);
  return verdicts.spoken.changes[shownKindOf(scene, change)](scene.nameOf(server), entry);
}

/** Whether the event's text fits in its server's label area. */
function fitsLabel(scene: StageScene, labeledChange: LabeledChange): boolean {
  const { seats, sizes } = scene.layout;
  const { label } = seats[labeledChange.server - 1];
  return label !== null && estimateTextWidth(wordOf(scene, labeledChange), sizes.note) <= label.right - label.left;
}

/** The label for a server's latest event that isn't about its log. It usually replaces the server's role. */
export function changeStatement(scene: StageScene, id: ServerId, rank: number): Statement | null {
  const labeledChange = scene.changes.findLast((one) => one.server === id && !isInLog(one) && one.at <= scene.time);
  const opacity = labeledChange === undefined ? 0 : opacityOf(scene, labeledChange);
  if (labeledChange === undefined || opacity < 0.01 || !fitsLabel(scene, labeledChange)) return null;
  const text = wordOf(scene, labeledChange);
  return {
    parts: [
      {
        key: `change ${labeledChange.kind} ${id} ${labeledChange.at}`,
        text,
        says: sentenceOf(scene, labeledChange),
        look: 'strong',
        font: scene.layout.sizes.word,
      },
    ],
    rank,
    opacity,
  };
}

/**
 * Draws the labels for log events, and for server events that don't fit next to their server. Log events aren't labeled
 * if a red label already shows what went wrong (`isHarmMarked`).
 */
export function changeMarks(scene: StageScene, isHarmMarked: boolean): Mark[] {
  const { layout } = scene;
  return scene.changes.flatMap((labeledChange): readonly Mark[] => {
    const { kind, server, index } = labeledChange;
    const hasOwnMark = isInLog(labeledChange) ? kind !== 'deleted' && !isHarmMarked : !fitsLabel(scene, labeledChange);
    const opacity = hasOwnMark && scene.isSeated(server) ? opacityOf(scene, labeledChange) : 0;
    if (opacity === 0) return [];
    const key = `change ${kind} ${server} ${labeledChange.at}`;
    const text = wordOf(scene, labeledChange);
    const font = layout.sizes.word;
    const half = estimateTextWidth(text, font) / 2;
    const place = placeOf(scene, labeledChange, half);
    const says = sentenceOf(scene, labeledChange);
    const words = place ? [textMark({ key, text, says, look: 'strong' }, place.x, place.y, font)] : [];
    if (place?.pointsBack)
      words.push({ ...words[0], key: `${key} arrow`, text: '←', says: '', x: place.x - half - font * 0.6 });
    const isNamed = scene.subject.cells?.some(({ servers }) => servers.includes(server));
    const outline =
      index === undefined || isNamed || !isDecisive(labeledChange)
        ? []
        : outlineMarks(scene, 'outline', { server, index }, 'named');
    const label = words.map((word) => ({ ...word, layer: isDecisive(labeledChange) ? LAYER.messages : LAYER.notes }));
    return faded(
      [...outline, ...(index === undefined ? label : asLabelOf({ type: 'entry', server, index }, label))],
      opacity,
    );
  });
}

/**
 * Positions an event's label after the log, or above or below the cell of the entry that it's about. Returns null if
 * there's no room or the label isn't needed. A label in an empty slot could be mistaken for an entry, so that position
 * is a last resort and gets an arrow.
 */
function placeOf(
  scene: StageScene,
  { kind, server, index }: LabeledChange,
  half: number,
): (Point & { pointsBack?: boolean }) | null {
  const { layout, viewBox } = scene;
  const { logs, sizes } = layout;
  // A rejection needs no label when a cross in the log or the line below the picture can show it.
  if (logs === null || (kind === 'refuses' && (isAboutPointers(scene.view) || scene.shows('verdicts')))) return null;
  // The arrow to the state machine already shows that the entry was applied.
  if (kind === 'learned' && layout.machines && scene.shows('values')) return null;
  // In a step about duplicate commands, "committed" would distract from "skipped".
  if (kind === 'committed' && scene.subject.serials) return null;
  const end = scene.atEnd();
  // The end of the row may be needed to say what was deleted or committed.
  if (index === undefined && end.deletionAt(server) !== null) return null;
  const hasLogEvent = scene.changes.some((other) => other.server === server && isInLog(other));
  if (index === undefined && scene.look.isQuiet && hasLogEvent) return null;
  const { log } = end.frame.servers[server - 1];
  const seat = layout.seats[server - 1];
  const [left, right] = [viewBox.x + half + EDGE, viewBox.x + viewBox.width - half - EDGE];
  const isRows = layout.arrangement === 'rows';
  const length = end.columnAt(log, log.index);
  const pointsBack = isRows && index !== undefined && (length < end.lastSlot || layout.machines !== undefined);
  const after = end.endOf(server, isRows && index === undefined ? Math.max(length, end.lastSlot) : undefined);
  // A label about the server follows any about its log.
  const taken = (index === undefined ? scene.changes : []).flatMap((other) => {
    if (other.server !== server || other.index === undefined || opacityOf(end, other) === 0) return [];
    const own = estimateTextWidth(wordOf(scene, other), sizes.word) / 2;
    const place = placeOf(scene, other, own);
    return place?.y === after.y ? place.x + own : [];
  });
  const start = Math.max(after.x, ...taken) + MARGIN + (pointsBack ? sizes.word * 0.7 : 0);
  const isLast = index === undefined || index === log.index;
  const hasRoomAfter = start + 2 * half <= Math.min(right + half, end.limitOfRow(server) - EDGE);
  const inRow = isLast && hasRoomAfter && seat.log.align === 0 ? { x: start + half, y: after.y, pointsBack } : null;
  if (inRow && !pointsBack) return inRow;
  // The gap between rows that the label needs, in lines. A decisive event's label may cover the next row's term
  // numbers, so it needs less, unless it also fits at the end of its own row.
  const lines = inRow || (logs.table?.hasTermsAbove && !isDecisive({ kind })) ? 2.4 : 1.25;
  const hasPointers = isAboutPointers(scene.view) || scene.subject.commitIndex || scene.subject.serials;
  if (
    index === undefined ||
    hasPointers ||
    (logs.table !== null && logs.table.gap < lines * sizes.line + dropOfBar(scene))
  )
    return inRow;
  const { x, y } = scene.slotOfIndex(server, index);
  const line = y + (seat.log.free ?? 1) * (logs.cellHeight / 2 + sizes.line * 0.8 + dropOfBar(scene));
  const isOnCut = isRows && scene.cuts.some(({ a }) => Math.abs(a.y - line) < sizes.line * 0.7);
  // If the label is wider than its cell, shift it away from the server.
  const away =
    seat.log.align === 1
      ? Math.min(x, seat.log.x - half - MARGIN)
      : seat.log.align === 0
        ? Math.max(x, seat.log.x + half)
        : x;
  return isOnCut ? inRow : { x: clamp(away, left, right), y: line };
}
