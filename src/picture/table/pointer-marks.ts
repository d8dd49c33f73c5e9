/** Draws the markers below log cells: nextIndex, matchIndex, commitIndex, rejections, and skipped commands. */

import { entriesBetween, entryAt, isMember, type ServerId } from '../../engine/cluster-model';
import type { ServerView } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { entryAtIndex } from '../logs/log-lookup';
import { firstThatFits } from '../marks/fit-text';
import { textMark, type Words } from '../marks/label';
import { LAYER, type Mark, pathMark } from '../marks/mark-types';
import { estimateTextWidth, leaderWhoseIndexesAreShown, type Point } from '../primitives/geometry';
import { crossPath, POINTER_PATH } from '../primitives/svg-paths';
import { rejectedAppendCells } from '../stage/scene/decision-to-show';
import type { StageScene } from '../stage/scene/stage-scene';
import { isAboutPointers } from '../stage/stage-view';
import { commitBarsOf, dropOfBar } from './commit-bars';
import { hasCloseRows } from './table-ways';

const MIN_WIDTH_FOR_CROSS = 13;

export function pointerMarks(scene: StageScene): Mark[] {
  if (scene.isFromLogFiles) return [];
  if (!scene.shows('indexes')) return scene.servers.flatMap((server) => skippedMarks(scene, server));
  return [
    ...refusalMarks(scene),
    ...progressMarks(scene),
    ...scene.servers.flatMap((server) => [...commitMarks(scene, server), ...skippedMarks(scene, server)]),
  ];
}

function below(scene: StageScene, id: ServerId, index: number): Point {
  const { x, y } = index < scene.frame.firstIndex ? scene.layout.seats[id - 1].log : scene.slot(id, index);
  const { logs, sizes } = scene.layout;
  const { gap = 0, hasTermsAbove = false } = logs?.table ?? {};
  // Between tightly packed rows, a pointer would seem to belong to the next log, or cover its term.
  const drop =
    typeof scene.view.pointers !== 'number'
      ? clamp(gap / 2 - 4, 6, sizes.note * 0.5 + 7 + dropOfBar(scene))
      : clamp(hasTermsAbove ? gap - sizes.note * 1.2 - 5 : gap / 2 - 4, 0, 8 + dropOfBar(scene));
  return { x, y: y + (logs?.cellHeight ?? 0) / 2 + drop };
}

/** A small pointer, which fits between tightly packed rows without covering an entry's text. */
const SMALL_POINTER_PATH = 'M0 -2l4.5 5.5h-9z';

function pointer(scene: StageScene, key: string, at: Point, look: 'pointer' | 'filled-pointer', term: number): Mark {
  const isSmall = typeof scene.view.pointers === 'number' && (scene.layout.logs?.table?.gap ?? 0) < 10;
  return pathMark(key, look, isSmall ? SMALL_POINTER_PATH : POINTER_PATH, { ...at, layer: LAYER.notes, term });
}

/** A label's text. One that names only one of the pointers has to stay on that pointer's side. */
type Wording = string | { readonly text: string; readonly side: 'left' | 'right' };

/**
 * Draws a label right of the pointers, or left of them at the table's edge. Omits it if the rows are too close.
 *
 * @param wordings the longest first
 */
function wordsBeside(
  scene: StageScene,
  id: ServerId,
  words: Omit<Words, 'text'>,
  wordings: readonly Wording[],
  points: readonly Point[],
): Mark[] {
  const { sizes, logs, seats } = scene.layout;
  const { gap = 0, hasTermsAbove = false } = logs?.table ?? {};
  if (gap < (hasTermsAbove ? 2 * sizes.note + 8 : sizes.note + 2)) return [];
  const xs = points.map(({ x }) => x);
  const [left, right] = [Math.min(...xs) - 10, Math.max(...xs) + 10];
  const { x: start } = seats[id - 1].log;
  const end = Math.min(
    scene.viewBox.x + scene.viewBox.width - 2,
    logs?.table?.strips?.width ? logs.table.strips.left - scene.slack : Infinity,
  );
  const [before, after] = [left - start, end - right];
  const room = Math.max(before, after);
  const choices = wordings.map((one) => (typeof one === 'string' ? { text: one, side: null } : one));
  const isLarge = gap >= 3 * sizes.line && estimateTextWidth(choices[0].text, sizes.cause) <= room;
  const font = isLarge ? sizes[scene.look.labelSize] : sizes.note;
  const rooms = { left: before, right: after };
  const chosen = choices.find(({ text, side }) => estimateTextWidth(text, font) <= (side ? rooms[side] : room));
  if (!chosen?.text) return [];
  const { text, side } = chosen;
  const isRight = side !== 'left' && estimateTextWidth(text, font) <= after;
  const key = isRight ? words.key : `${words.key} @left`;
  return [textMark({ ...words, key, text }, isRight ? right : left, points[0].y, font, isRight ? 'start' : 'end')];
}

/** Shows the leader backing up, with a cross wherever a follower rejected a request. */
function refusalMarks(scene: StageScene): Mark[] {
  const { view, layout, frame } = scene;
  const isWanted = scene.shows('verdicts') || isAboutPointers(view) || view.pointers === 'rejections';
  if (scene.look.hidesAnswers || !isWanted || scene.detail !== 'all') return [];
  const height = layout.logs?.cellHeight ?? 0;
  return rejectedAppendCells({ decisions: scene.toldDecisions() }).flatMap(({ server, index, at }): Mark | [] => {
    // Skip very narrow columns, where it would be unclear which entry the cross refers to.
    if (!scene.isSeated(server) || index < frame.firstIndex || scene.columns.width(index) < MIN_WIDTH_FOR_CROSS)
      return [];
    const { x, y } = scene.slot(server, index);
    const isEmpty = frame.servers[server - 1].log.index < index;
    const inset = height >= 36 ? height / 4.5 : 3;
    // A term can fill the top of its cell, so the cross sits on the border.
    const [left, down] = scene.look.hasTermsInCells ? [2, 0] : [inset, inset];
    const place = isEmpty ? { x, y } : { x: scene.endOf(server, index).x - left, y: y - height / 2 + down };
    const d = crossPath(isEmpty ? Math.min(6, scene.columns.width(index) / 4) : 4);
    return pathMark(`refused ${server} ${index}`, 'refused', d, {
      ...place,
      layer: LAYER.notes,
      opacity: scene.effect(at),
    });
  });
}

/** The leader's nextIndex and matchIndex for each follower. They're the leader's state, so they use its term's hue. */
function progressMarks(scene: StageScene): Mark[] {
  const { view, frame, subject, texts, layout } = scene;
  const { pointers } = view;
  const tracked = typeof pointers === 'number' ? pointers : null;
  // Without the tallies, a question's reader needs the indexes to count the copies.
  const isShown =
    (pointers !== undefined && pointers !== 'rejections') ||
    (scene.look.hidesAnswers && layout.arrangement === 'rows' && scene.shows('tallies') && scene.look.offersDetails);
  const leader = isShown ? leaderWhoseIndexesAreShown(frame.servers, tracked) : null;
  if (leader?.nextIndex == null) return [];
  const followers = scene.servers
    .map(({ id }) => id)
    .filter((id) => id !== leader.id && (tracked === null || isMember(leader.configuration, id)));
  const named = followers.filter((id) => subject.servers?.includes(id));
  const term = scene.hueOf(leader.term);
  const hasNext = pointers !== 'matchIndex';
  // Other followers' pointers would have no label, and could show a matchIndex before the lesson introduces it.
  return ((pointers === 'named' || pointers === 'apart') && named.length > 0 ? named : followers).flatMap((id) => {
    const next = leader.nextIndex?.[id] ?? 0;
    const match = pointers === 'nextIndex' ? 0 : (leader.matchIndex?.[id] ?? 0);
    const key = `${id} in ${leader.term}`;
    // Only one row has a label, but a screen reader needs the numbers for every follower.
    const says = tracked === null ? undefined : texts.verdicts.progress(id, next, match);
    const marks = [
      ...(hasNext
        ? [{ ...pointer(scene, `nextIndex ${key} ${next}`, below(scene, id, next), 'pointer', term), says }]
        : []),
      ...(match > 0 || pointers === 'apart'
        ? [pointer(scene, `matchIndex ${key} ${match}`, below(scene, id, match), 'filled-pointer', term)]
        : []),
    ];
    if (marks.length === 0) return [];
    if (pointers === 'apart') return [...marks, ...labelsOfBoth(scene, id, next, match, term)];
    const both = texts.verdicts.progress(id, next, match);
    const ofNext = [`nextIndex = ${next}`, 'nextIndex'];
    const ofMatch = [`matchIndex = ${match}`, 'matchIndex'];
    const short: Wording[] =
      match > 0
        ? [
            ...ofMatch.map((text) => ({ text, side: 'left' as const })),
            ...ofNext.map((text) => ({ text, side: 'right' as const })),
          ]
        : ofNext;
    const wordings = hasNext
      ? [both, ...short]
      : [
          texts.verdicts.confirmedTo(scene.labelOf(entryAt(leader.log, match) ?? leader.log), leader.id),
          texts.verdicts.confirmed,
        ];
    const isWorded =
      pointers === 'nextIndex' || !hasNext || (named.length > 0 ? named.includes(id) : id === followers[0]);
    const label = (name: string, text: string, at: Point) =>
      wordsBeside(scene, id, { key: `progress ${key} ${name}`, look: 'term', term }, [text], [at]);
    // Label nextIndex and matchIndex separately if each label fits to the right of its pointer.
    const own =
      isWorded && marks.length === 2 && marks[0].x - marks[1].x > estimateTextWidth(ofMatch[0], layout.sizes.cause) + 24
        ? [...label(`${next} @both`, ofNext[0], marks[0]), ...label(`match ${match}`, ofMatch[0], marks[1])]
        : [];
    if (own.length === 2 && own[0].x > marks[0].x) return [...marks, ...own];
    const words = { key: `progress ${key} ${next} @${match}`, look: 'term', term } as const;
    // Between close rows, a long label on the left would touch the next row's term, so a short one on the right wins.
    const right = scene.viewBox.x + scene.viewBox.width - marks[0].x - 12;
    const brief =
      pointers === 'named' &&
      match === 0 &&
      hasCloseRows(scene) &&
      firstThatFits([both, ...ofNext], right, layout.sizes.note);
    return [...marks, ...(isWorded ? wordsBeside(scene, id, words, brief ? [brief] : wordings, marks) : [])];
  });
}

/** Labels both of a follower's pointers, each on its right if the label fits there, or else on its left. */
function labelsOfBoth(scene: StageScene, id: ServerId, next: number, match: number, term: number): Mark[] {
  const { note: font } = scene.layout.sizes;
  const [atMatch, atNext] = [below(scene, id, match), below(scene, id, next)];
  const label = (text: string, { x, y }: Point, side: 1 | -1) =>
    textMark(
      { key: `progress ${id} ${text} @${side}`, text, look: 'term', term },
      x + 10 * side,
      y,
      font,
      side > 0 ? 'start' : 'end',
    );
  const labelBefore = (end: number, text: string, at: Point) =>
    label(text, at, estimateTextWidth(text, font) + 16 <= end - at.x ? 1 : -1);
  return [
    labelBefore(atNext.x, `matchIndex = ${match}`, atMatch),
    labelBefore(scene.viewBox.x + scene.viewBox.width, `nextIndex = ${next}`, atNext),
  ];
}

/** Labels a server's commit bar, but only in a step about commitIndex. */
function commitMarks(scene: StageScene, server: ServerView): Mark[] {
  const { id, commitIndex, stored } = server;
  const [bar] = scene.subject.commitIndex && stored === null ? commitBarsOf(scene, server) : [];
  if (bar === undefined) return [];
  // Between close rows, the label would touch a term that starts below it, so only the step's own servers keep theirs.
  const next = scene.servers[scene.servers.indexOf(server) + 1];
  const [last, following] = [commitIndex, commitIndex + 1].map((index) => next && entryAtIndex(next.log, index)?.term);
  const isAside = scene.subject.servers?.includes(id) === false;
  if (isAside && hasCloseRows(scene) && following !== undefined && following !== last) return [];
  const words = { key: `commitIndex ${id} ${commitIndex} words`, look: 'strong' } as const;
  const wordings = [`commitIndex = ${commitIndex}`];
  const x = bar.x + bar.width;
  const marks = wordsBeside(scene, id, words, wordings, [{ x, y: bar.y + scene.layout.sizes.note * 0.3 }]);
  // If the label is left of the bar's end, move it below the bar.
  return marks.map((mark) => (mark.x < x ? { ...mark, y: bar.y + scene.layout.sizes.line * 0.7 } : mark));
}

/** The space that a label leaves for a cell's outline. */
const OUTLINE_CLEARANCE = 5;
/** The space that a label leaves below the middle of a commit bar. */
const BAR_CLEARANCE = 4;

/**
 * Labels an applied duplicate command as skipped or applied twice. In a step that shows what goes wrong even though
 * servers detect duplicates, the same write under a new serial number counts as applied twice.
 */
function skippedMarks(scene: StageScene, { id, log, lastApplied }: ServerView): Mark[] {
  const isHarmful = scene.look.comesToRest && scene.frame.options.off.includes('noDedup');
  if (!scene.subject.serials && !isHarmful) return [];
  const { sizes, logs, seating } = scene.layout;
  const isTight = (logs?.table?.gap ?? Infinity) < sizes.note + 2 * OUTLINE_CLEARANCE;
  const rowsBelow = seating.slice(seating.indexOf(id) + 1).map((other) => scene.frame.servers[other - 1]);
  const { skipped, appliedTwice } = scene.texts.verdicts;
  const applied = entriesBetween(log, scene.columns.shown[0], lastApplied).flatMap(({ command, index }) =>
    command.type === 'client' ? { ...command, index, write: JSON.stringify(command.operation) } : [],
  );
  return applied.flatMap(({ client, serial, write, index }, i): Mark | [] => {
    const earlier = applied.slice(0, i).filter((one) => one.client === client);
    const isRetry = earlier.some((one) => one.serial === serial);
    const isTwice = scene.frame.options.off.includes('noDedup')
      ? isRetry
      : !isRetry && scene.view.isHarm && earlier.some((one) => one.write === write);
    if (!isRetry && !isTwice) return [];
    // If the label doesn't fit between the rows, only the lowest row that applied the entry gets one.
    if (isTight && rowsBelow.some((other) => other?.lastApplied >= index)) return [];
    const { x, y } = below(scene, id, scene.columnAt(log, index));
    const words = {
      key: `skipped ${id} ${index}`,
      text: isTwice ? appliedTwice : skipped,
      look: isTwice ? 'fault' : 'strong',
    } as const;
    const font = (logs?.table?.gap ?? 0) >= 3 * sizes.line ? sizes.cause : sizes.note;
    const clear =
      scene.slot(id, index).y +
      ((logs?.cellHeight ?? 0) + font) / 2 +
      Math.max(OUTLINE_CLEARANCE, dropOfBar(scene) + BAR_CLEARANCE);
    return { ...textMark(words, x, Math.max(y, clear), font), layer: LAYER.messages };
  });
}
