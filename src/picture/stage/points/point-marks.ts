/** Makes what an author points at stand out, labels it in the author's words, and lets the rest recede. */
import { least, range, sum } from 'd3';
import { keyOfTarget, type PointTarget, type StepPoint } from '../../../engine/trace/step-subject';
import { clamp } from '../../../engine/utils';
import { faded } from '../../marks/blend-marks';
import { textMark } from '../../marks/label';
import { boxOfMark } from '../../marks/mark-box';
import type { Mark } from '../../marks/mark-types';
import { type Box, boxAround, boxesOverlap, distance, type Point, pointOnCurve } from '../../primitives/geometry';
import { dotsOn, holds } from '../network/arrow-gaps';
import { CROSS, HEAD } from '../network/arrow-route';
import { arrowsOf } from '../scene/arrows';
import { waysOf } from '../scene/exchanges';
import { remember } from '../scene/remember';
import type { StageScene } from '../scene/stage-scene';
import { BADGE, badgeMark, type Footnote, footnoteMarks, WIDER } from './footnotes';
import { badgeChoices, wordChoices } from './label-places';
import { markOfTarget, nameOfTarget, targetsOfMark } from './targets';

/** The opacity of everything else. It stays readable, because a label often compares its target with it. */
const RECEDED = 0.5;
/** A word on an arrow stays nearly opaque, or its line would show through. So does a cross, which is too thin to fade. */
const RECEDED_WORD = 0.85;
const POINTED_LINE = 2.8;
const MIN_BADGE_SCALE = 0.85;

const isWord = (mark: Mark) => mark.type === 'pill' && mark.look === 'word';

const isCross = (mark: Mark) => mark.type === 'path' && mark.look === 'fault';

const roomOf = (mark: Mark): Box | null =>
  mark.type === 'commitBar'
    ? { x: mark.x, y: mark.y - mark.height / 2, width: mark.width, height: mark.height }
    : mark.type === 'path'
      ? mark.x === 0
        ? null
        : boxAround(mark, 2 * CROSS + 4)
      : boxOfMark(mark.type === 'text' && mark.key.startsWith('point ') ? { ...mark, font: mark.font * WIDER } : mark);

/** A label may stand on a row's background or inside an outline, but in an empty slot it would look like an entry. */
const isInTheWay = (mark: Mark): boolean =>
  mark.opacity > 0.1 &&
  mark.type !== 'rim' &&
  (mark.type !== 'box' || mark.look === 'machine' || mark.look === 'veil' || mark.key.includes(' slot '));

const lineOf = (mark: Mark): Point[] => (mark.type === 'path' ? (mark.pieces ?? []).flatMap(dotsOn) : []);

/** A badge has to go somewhere, so it hides what matters least. */
const weightOf = (mark: Mark): number => (mark.type === 'box' ? 0.25 : givesWay(mark) ? 2 : 6);

/** Our own words make way for a badge that has no other place. */
const givesWay = ({ type, key }: Mark): boolean => type === 'text' && !key.startsWith('point ');

/** Returns a measure of how much a box would hide. It may hide part of its own arrow, but neither end. */
function coverTest({ viewBox, cuts }: StageScene, own: Mark, others: readonly Mark[]): (box: Box) => number {
  const ownLine = lineOf(own);
  const ends = [ownLine[0] ?? [], ownLine.at(-1) ?? []].flat();
  const isShared = (dot: Point) => ownLine.some((one) => distance(one, dot) < 2);
  const lines = [
    ...others.map((mark) => lineOf(mark).filter((dot) => !isShared(dot))),
    ...cuts.map((cut) => dotsOn(range(0, 1.01, 0.1).map((t) => pointOnCurve(cut, t)))),
  ];
  const touches = (box: Box, mark: Mark) => {
    const room = roomOf(mark);
    if (room === null || !boxesOverlap(box, room)) return false;
    if (mark.type !== 'server' || box.y + box.height < mark.y) return true;
    const [x, y] = [Math.max(box.x, Math.min(mark.x, box.x + box.width)), Math.max(box.y, mark.y)];
    return distance(mark, { x, y }) < mark.r;
  };
  return (box) =>
    sum(others, (mark) => (touches(box, mark) ? weightOf(mark) : 0)) +
    lines.filter((dots) => dots.some((dot) => holds(box, dot, 1))).length +
    ends.filter((end) => holds(box, end, HEAD / 2)).length +
    (holds(viewBox, box, 0.5) && holds(viewBox, { x: box.x + box.width, y: box.y + box.height }, 0.5) ? 0 : 99);
}

const isLabelOf = (mark: Mark, target: PointTarget, own: Mark): boolean =>
  mark.labelOf === keyOfTarget(target) || mark.key === `${own.key} word`;

/** A target, its labels, and what it can't be understood without: an arrow's ends, or the server that holds an entry. */
function isPartOf(mark: Mark, target: PointTarget, own: Mark): boolean {
  if (mark === own || isLabelOf(mark, target, own) || mark.key === `${own.key} cross`) return true;
  if (own.flight !== undefined && mark.flight === own.flight) return true;
  if (mark.type === 'box' || mark.type === 'rim') return mark.look !== 'ground' && distance(mark, own) < 1;
  const isOf = (one: PointTarget) => {
    if (target.type === 'arrow') return [target.from, target.to].some((end) => keyOfTarget(end) === keyOfTarget(one));
    if (target.type === 'entry') return one.type === 'server' && one.id === target.server;
    return target.type === 'server' && one.type === 'entry' && one.server === target.id;
  };
  return targetsOfMark(mark).some(isOf);
}

/** The labels of a picture at rest, and how much each of its other marks keeps of its opacity. */
function drawPoints(scene: StageScene, points: readonly StepPoint[], marks: readonly Mark[]) {
  const found = points.flatMap((point, i) => {
    const own = markOfTarget(scene, marks, point.target);
    return own ? { ...point, own, key: `point ${i}` } : [];
  });
  const [labels, replaced, notes] = [[] as Mark[], new Set<Mark>(), [] as Footnote[]];
  // A badge is no taller than the rows of a crowded table.
  const scale = clamp((scene.layout.logs?.cellHeight ?? BADGE) / BADGE, MIN_BADGE_SCALE, 1);
  for (const { target, words, own, key } of found.filter((one) => one.words !== '')) {
    const ours = marks.filter((mark) => isLabelOf(mark, target, own));
    const others = [...marks, ...labels].filter((mark) => isInTheWay(mark) && mark !== own && !replaced.has(mark));
    const covered = coverTest(
      scene,
      own,
      others.filter((mark) => !ours.includes(mark)),
    );
    const fitting = wordChoices(scene, target, own, key, words).find((lines) =>
      lines.every((line) => covered(roomOf(line) as Box) === 0),
    );
    const badges = badgeChoices(scene, target, own).map((at) => badgeMark(`${key} badge`, notes.length + 1, at, scale));
    const coversOurs = (badge: Mark) => ours.some((mark) => boxesOverlap(roomOf(mark) as Box, roomOf(badge) as Box));
    const badge = least(
      badges,
      (one) => 2 * covered(roomOf(one) as Box) + 9 * covered(boxAround(one, one.width / 2)) + Number(coversOurs(one)),
    ) as Mark;
    labels.push(...(fitting ?? [badge]));
    if (!fitting) notes.push({ key, words });
    for (const mark of fitting ? [] : others.filter(givesWay))
      if (boxesOverlap(roomOf(mark) as Box, roomOf(badge) as Box)) replaced.add(mark);
    if (fitting || coversOurs(badge)) for (const mark of ours) replaced.add(mark);
  }
  const stays = (mark: Mark) => found.length === 0 || found.some(({ target, own }) => isPartOf(mark, target, own));
  return {
    labels: [...labels, ...footnoteMarks(notes, scene.viewBox, scene.layout.size.width)],
    shares: new Map(
      marks.map((mark) => [
        mark.key,
        replaced.has(mark) ? 0 : stays(mark) ? 1 : isWord(mark) || isCross(mark) ? RECEDED_WORD : RECEDED,
      ]),
    ),
    lines: found.flatMap(({ own }) => (own.type === 'path' ? own.key : [])),
  };
}

/** A screen reader hears each label whole, after the name of its target. */
function spokenPointMarks(scene: StageScene, points: readonly StepPoint[], marks: readonly Mark[]): Mark[] {
  return points.flatMap(({ target, words }, i) => {
    const hasArrow = arrowsOf(scene).some((one) => waysOf(one).map(keyOfTarget).includes(keyOfTarget(target)));
    if (!hasArrow && !markOfTarget(scene, marks, target)) return [];
    const name = nameOfTarget(target, (id) => scene.nameOf(id), scene.texts);
    const text = scene.texts.verdicts.arrows.points(name, words);
    return textMark({ key: `point ${i}`, text, look: 'plain' }, 0, 0, 0);
  });
}

/** @param marksAt draws everything else in a scene */
export function withPoints(scene: StageScene, marksAt: (scene: StageScene) => Mark[]): Mark[] {
  const { subject, progress } = scene;
  const marks = marksAt(scene);
  const shown = progress.since === progress.until ? 1 : progress.settle;
  if (subject.points === undefined || shown === 0) return marks;
  if (scene.options.isSpoken) return [...spokenPointMarks(scene, subject.points, marks), ...marks];
  const end = scene.atEnd();
  const { points } = subject;
  const { labels, shares, lines } = remember(end.frame, `points ${end.id}`, () =>
    drawPoints(end, points, end === scene ? marks : marksAt(end)),
  );
  const pointed = marks.map((mark) => ({
    ...mark,
    opacity: mark.opacity * (1 - shown * (1 - (shares.get(mark.key) ?? 1))),
    ...(lines.includes(mark.key) && shown > 0.5 && { thickness: POINTED_LINE }),
  }));
  return [...pointed, ...faded(labels, shown)];
}
