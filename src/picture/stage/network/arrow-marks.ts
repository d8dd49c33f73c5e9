/** Draws the arrows that messages leave behind. The layouts route them, and this gives them their look and words. */
import { cross, groups, range, sort } from 'd3';
import { directedLinkIndex } from '../../../engine/sim/cluster-state';
import { faded } from '../../marks/blend-marks';
import { textMark } from '../../marks/label';
import { boxOfMark } from '../../marks/mark-box';
import { LAYER, type Mark, type PillMark, pathMark } from '../../marks/mark-types';
import {
  type Box,
  boxAround,
  boxesOverlap,
  distance,
  estimateTextWidth,
  type Point,
  pointOnCurve,
} from '../../primitives/geometry';
import { crossPath, solidHeadPath } from '../../primitives/svg-paths';
import { ringRoutes } from '../../ring/ring-arrows';
import { laneRoutes } from '../../table/lane-arrows';
import { stepArrowsOf } from '../scene/arrows';
import { type Arrow, fanOf, senderOf, waysOf } from '../scene/exchanges';
import { remember } from '../scene/remember';
import type { StageScene } from '../scene/stage-scene';
import { dotsOn, holds, isSolid, type OpenArrowRoute, touchTest, withGaps } from './arrow-gaps';
import { type ArrowRoute, CROSS, HEAD } from './arrow-route';
import { spokenArrowMarks, wordsOfArrow } from './arrow-words';
import { BLOCKED_AT } from './network-marks';

/** The boxes of the marks that a word must not touch. */
const boxesOf = (marks: readonly Mark[]): Box[] => marks.filter(isSolid).flatMap((mark) => boxOfMark(mark) ?? []);

const barsOfBrokenLinks = ({ servers, network, layout }: StageScene): Box[] =>
  cross(servers, servers).flatMap(([{ id: from }, { id: to }]) =>
    from !== to && network.cuts[directedLinkIndex(from, to)]
      ? boxAround(pointOnCurve(layout.wayBetween(from, to), BLOCKED_AT.broken), 2 * layout.sizes.sign)
      : [],
  );

function lineMarks(scene: StageScene, { arrow, d, points, pieces, cross, spots }: OpenArrowRoute): Mark[] {
  const key = `arrow ${arrow.key}`;
  const headAt = ([tip, behind]: readonly Point[]) => solidHeadPath(tip, behind, HEAD);
  const hasHead = cross === undefined || distance(points[0], points[points.length - 1]) > 1.5 * HEAD;
  const heads = (hasHead ? headAt(points.toReversed()) : '') + (arrow.isMutual ? headAt(points) : '');
  return [
    pathMark(key, arrow.kind === 'no' ? 'refusal' : 'arrow', d + heads, {
      term: hueOf(scene, arrow),
      pieces,
      spots,
      ways: waysOf(arrow),
    }),
    ...(cross
      ? [pathMark(`${key} cross`, 'fault', crossPath(CROSS), { ...cross, layer: LAYER.signs, thickness: 2.3 })]
      : []),
  ];
}

/** An arrow has its sender's color, like the message. A client has no term. */
const hueOf = (scene: StageScene, arrow: Arrow): number =>
  arrow.topic === 'client'
    ? 0
    : scene.hueOf(arrow.isPreVote || !arrow.term ? scene.frame.servers[senderOf(arrow) - 1].term : arrow.term);

/**
 * Gives a word to the first arrow of each group that has room for it at one of its fixed places. Where a fan mixes
 * words, every arrow is its own group.
 */
function wordMarks(scene: StageScene, routes: readonly ArrowRoute[], taken: Box[]): Map<ArrowRoute, Mark> {
  const { viewBox, layout, cuts } = scene;
  const lines = routes.map(({ points }) => dotsOn(points));
  const cutLines = cuts.flatMap((cut) => dotsOn(range(0, 1.01, 0.1).map((t) => pointOnCurve(cut, t))));
  const wordOf = (route: ArrowRoute) => wordsOfArrow(scene, route.arrow)[0];
  const isMixed = (route: ArrowRoute) =>
    routes.some(
      (one) =>
        fanOf(one.arrow) === fanOf(route.arrow) &&
        wordOf(one) !== wordOf(route) &&
        [one, route].every(({ arrow }) => arrow.fate === 'arrived'),
    );
  const placed = new Map<ArrowRoute, Mark>();
  const fits = (route: ArrowRoute, word: PillMark) => {
    const box = boxAround(word, word.width, word.height);
    const { arrow, points } = route;
    // In rows, the arrows of a fan are one line. Anywhere else, a word may only stand on its own.
    const isOwn = (other: ArrowRoute) =>
      other === route || (layout.arrangement === 'rows' && fanOf(other.arrow) === fanOf(arrow));
    const ends = routes.flatMap((one) => [one.points[one.points.length - 1], one.cross ?? []].flat());
    return (
      holds(viewBox, box) &&
      holds(viewBox, { x: box.x + box.width, y: box.y + box.height }) &&
      !holds(box, points[0]) &&
      !ends.some((end) => boxesOverlap(box, boxAround(end, 2 * CROSS + 2))) &&
      !taken.some((other) => boxesOverlap(box, other)) &&
      !cutLines.some((dot) => boxesOverlap(box, boxAround(dot, 4))) &&
      !routes.some((other, i) => !isOwn(other) && lines[i].some((dot) => holds(box, dot)))
    );
  };
  // A reply's track is the inner one, which has fewer places for a word.
  const inOrder = sort(routes, ({ arrow }) => !arrow.isReply);
  for (const [, group] of groups(inOrder, (one) => (isMixed(one) ? one : `${fanOf(one.arrow)} ${wordOf(one)}`))) {
    const font = layout.sizes.note;
    const choices = wordsOfArrow(scene, group[0].arrow).flatMap((text) =>
      group[0].spots.flatMap((_, i) =>
        group.flatMap((route) => {
          const spot = route.spots[i]?.isShared && isMixed(route) ? undefined : route.spots[i];
          const size = { width: estimateTextWidth(text, font) * 1.08 + 6, height: font + 3 };
          const look = { type: 'pill', look: 'word', layer: LAYER.signs, opacity: 1, font, lines: [text] } as const;
          const term = route.arrow.kind === 'no' ? 0 : hueOf(scene, route.arrow);
          // In a narrow lane, a word slides from the picture's edge onto its track.
          const edge = viewBox.x + size.width / 2 + 1;
          const at = spot && { x: Math.max(edge, spot.x - (spot.isLeft ? size.width / 2 : 0)), y: spot.y };
          return at ? { route, word: { ...look, ...size, ...at, term, key: `arrow ${route.arrow.key} word` } } : [];
        }),
      ),
    );
    const chosen = sort(choices, ({ route }) => route.arrow.fate !== 'arrived').find(({ route, word }) =>
      fits(route, word),
    );
    if (chosen === undefined) continue;
    placed.set(chosen.route, chosen.word);
    taken.push(boxAround(chosen.word, chosen.word.width, chosen.word.height));
  }
  return placed;
}

/** Says how many arrows were left out, at the first free place along the picture's edge. */
function earlierMark(scene: StageScene, count: number, taken: readonly Box[], lines: readonly Point[]): Mark {
  const { viewBox, layout, texts } = scene;
  const [text, font] = [texts.verdicts.arrows.earlier(count), layout.sizes.note];
  const [width, height] = [estimateTextWidth(text, font) * 1.08 + 6, font + 6];
  const places = cross([0, 1, 0.5, 0.25, 0.75], [0, 1, 0.5], (down, across) => ({
    x: viewBox.x + width / 2 + across * (viewBox.width - width),
    y: viewBox.y + height / 2 + down * (viewBox.height - height),
  }));
  const isFree = (box: Box) =>
    !taken.some((other) => boxesOverlap(box, other)) && !lines.some((dot) => holds(box, dot));
  const { x, y } = places.find((place) => isFree(boxAround(place, width, height))) ?? places[0];
  return textMark({ key: 'arrow earlier', text, look: 'quiet' }, x, y, font);
}

/** The arrows of a picture at rest, each with the time at which it appears. */
function drawArrows(scene: StageScene, arrows: readonly Arrow[], earlier: number, others: readonly Mark[]) {
  const whole = (scene.layout.arrangement === 'rows' ? laneRoutes : ringRoutes)(scene, arrows);
  // In a small ring, a round trip's label can stand right in front of a disc, where a gap would hide an arrow's end.
  const ends = whole.flatMap(({ points }) => [points[0], points[points.length - 1]]);
  const hidden = others.filter(
    (mark) =>
      mark.key.startsWith('round trip') && boxesOf([mark]).some((box) => ends.some((end) => holds(box, end, HEAD))),
  );
  const standing = others.filter((mark) => !hidden.includes(mark));
  const touches = touchTest(standing);
  // A client's arrow comes from outside, past the labels. If a server took it, the client's label says as much.
  const routes = whole
    .flatMap((route) => withGaps(route, touches) ?? [])
    .filter(
      ({ arrow, pieces }) =>
        arrow.kind !== 'request' || arrow.fate !== 'arrived' || arrow.isPointed || pieces.length === 1,
    );
  const taken = [...boxesOf(standing), ...barsOfBrokenLinks(scene)];
  const words = wordMarks(scene, routes, taken);
  // Where a vote and a refusal share a track, the vote stays on top.
  const drawn = sort(routes, ({ arrow }) => arrow.kind !== 'no').map((route) => ({
    at: route.arrow.at,
    marks: [lineMarks(scene, route), words.get(route) ?? []].flat(),
  }));
  if (earlier > 0) {
    const lines = routes.flatMap(({ points }) => dotsOn(points));
    drawn.push({ at: Math.min(...arrows.map(({ at }) => at)), marks: [earlierMark(scene, earlier, taken, lines)] });
  }
  return { drawn, hidden: hidden.map(({ key }) => key) };
}

/** @param marksAt draws everything else in a scene */
export function withArrows(scene: StageScene, marksAt: (scene: StageScene) => Mark[]): Mark[] {
  const [others, { arrows, earlier }] = [marksAt(scene), stepArrowsOf(scene)];
  if (arrows.length === 0) return others;
  if (scene.options.isSpoken)
    return [
      ...(earlier > 0 ? [earlierMark(scene, earlier, [], [])] : []),
      ...spokenArrowMarks(scene, arrows),
      ...others,
    ];
  const end = scene.atEnd();
  // If a partition moves the servers during the step, the arrows wait for them.
  if (`${end.layout.seating}` !== `${scene.layout.seating}`) return others;
  const { drawn, hidden } = remember(arrows, 'marks', () =>
    drawArrows(end, arrows, earlier, end === scene ? others : marksAt(end)),
  );
  const begun = Math.max(0, ...drawn.map(({ at }) => scene.effect(at)));
  return [
    ...drawn.flatMap(({ at, marks }) => faded(marks, scene.effect(at))),
    ...others.map((mark) => (hidden.includes(mark.key) ? { ...mark, opacity: mark.opacity * (1 - begun) } : mark)),
  ];
}
