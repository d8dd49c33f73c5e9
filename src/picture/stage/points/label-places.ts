/** The few fixed places where an author's words or their badge may stand, in order of preference. */
import type { PointTarget } from '../../../engine/trace/step-subject';
import { type LabelPlace, labelMarks, textMark } from '../../marks/label';
import { boxOfMark } from '../../marks/mark-box';
import { LAYER, type Mark, type PathMark } from '../../marks/mark-types';
import { type Box, distance, estimateTextWidth, type Point } from '../../primitives/geometry';
import { dropOfBar } from '../../table/commit-bars';
import { dotsOn } from '../network/arrow-gaps';
import { arrowsOf } from '../scene/arrows';
import type { StageScene } from '../scene/stage-scene';
import { placeOfCaption } from '../servers/caption-marks';
import { BADGE, WIDER } from './footnotes';

/** The distance from a cell to its label, which leaves room for its outline. */
const GAP = 7;

/** The offsets of a badge from its arrow's line, in badges. */
const BESIDE = [
  [0, -0.8],
  [0, 0.8],
  [-0.8, 0],
  [0.8, 0],
  [-1.3, 0],
];

function ownPlaceOf(scene: StageScene, target: PointTarget): LabelPlace | null {
  if (target.type === 'server') return placeOfCaption(scene, scene.frame.servers[target.id - 1]);
  return target.type === 'client' ? scene.layout.clients[scene.clients.indexOf(target.id)].label : null;
}

const lettersOf = (texts: readonly string[]) => texts.join('').replaceAll(' ', '');

/** Each way to write the words where our own label would stand. */
export function wordChoices(scene: StageScene, target: PointTarget, mark: Mark, key: string, text: string): Mark[][] {
  const { sizes } = scene.layout;
  const font = sizes.note;
  const width = estimateTextWidth(text, font * WIDER);
  if (mark.type === 'path') {
    const pill = { type: 'pill', look: 'label', key, layer: LAYER.signs, opacity: 1, font, lines: [text] } as const;
    return (mark.spots ?? []).map(({ x, y, isLeft }) => [
      { ...pill, x: x - (isLeft ? width / 2 + 2 : 0), y, width: width + 4, height: font + 3 },
    ]);
  }
  if (target.type === 'server' || target.type === 'client') {
    const roomy = { ...sizes, note: font * WIDER };
    const lines = labelMarks(ownPlaceOf(scene, target), [{ parts: [{ key, text, look: 'strong' }] }], roomy);
    const isWhole = lettersOf(lines.flatMap((line) => (line.type === 'text' ? line.text : []))) === lettersOf([text]);
    if (!isWhole) return [];
    // Below a disc in the rows, a long label would otherwise reach into the arrows' lane.
    const isUnder =
      scene.layout.arrangement === 'rows' &&
      mark.type === 'server' &&
      lines.length === 1 &&
      lines[0].x < mark.x + width;
    const indented = isUnder
      ? [[textMark({ key, text, look: 'strong' }, mark.x - mark.r, lines[0].y, font, 'start')]]
      : [];
    return [lines.map((line) => ({ ...line, font })), ...indented];
  }
  const box = boxOfMark(mark) as Box;
  const words = { key, text, look: 'strong' } as const;
  const reach = box.height / 2 + GAP + font / 2;
  const free = target.type === 'entry' ? (scene.layout.seats[target.server - 1].log.free ?? 1) : 1;
  // A label that's wider than its cell may also start or end with it.
  const at = (y: number) => [
    textMark(words, mark.x, y, font),
    ...(width > box.width
      ? [textMark(words, box.x, y, font, 'start'), textMark(words, box.x + box.width, y, font, 'end')]
      : []),
  ];
  const near = at(mark.y + free * reach);
  const pastBar = at(mark.y + free * (reach + dropOfBar(scene)));
  const after = textMark(words, box.x + box.width + 1.5 * GAP, mark.y, font, 'start');
  return [...near, ...pastBar, after, ...at(mark.y - free * reach)].map((one) => [one]);
}

/** @param sharesTrack whether other arrows run along it, so that only its tip is its own */
function alongArrow({ pieces = [], spots = [] }: PathMark, sharesTrack: boolean): Point[] {
  const dots = pieces.flatMap(dotsOn);
  const along = [0.5, 0.3, 0.7, 0.9, 0.1].flatMap((share) => dots[Math.floor(share * dots.length)] ?? []);
  const beside = along.flatMap(({ x, y }) =>
    BESIDE.map(([right, down]) => ({ x: x + right * BADGE, y: y + down * BADGE })),
  );
  const usual = spots.map(({ x, y, isLeft }) => ({ x: x - (isLeft ? BADGE / 2 : 0), y }));
  const tip = dots[dots.length - 1];
  if (sharesTrack) usual.unshift(...[1, -1].map((side) => ({ x: tip.x + BADGE / 3, y: tip.y + side * BADGE })));
  // A badge would hide most of a short arrow.
  return distance(dots[0], dots[dots.length - 1]) < 3 * BADGE ? [...beside, ...usual] : [...usual, ...along, ...beside];
}

const isFannedOut = (scene: StageScene, { key }: Mark): boolean =>
  arrowsOf(scene).some((one) => key === `arrow ${one.key}` && !one.isReply);

/** The centers that a badge may have. It touches its target, so that it can't be taken for a neighbor's. */
export function badgeChoices(scene: StageScene, target: PointTarget, mark: Mark): Point[] {
  if (mark.type === 'path') return alongArrow(mark, scene.layout.arrangement === 'rows' && isFannedOut(scene, mark));
  const { x, y } = mark;
  if (mark.type === 'server' || mark.type === 'client') {
    const own = ownPlaceOf(scene, target);
    // A crashed server has its cross at the upper right.
    const around = [-3, 1, 3, 4, 0, 2, -1].map((eighths) => {
      const angle = (eighths * Math.PI) / 4;
      return { x: x + (mark.r + BADGE * 0.4) * Math.cos(angle), y: y + (mark.r + BADGE * 0.4) * Math.sin(angle) };
    });
    return [...around, ...(own ? [{ x: Math.max(own.x, own.left + BADGE / 2), y: own.y }] : [])];
  }
  const { width, height } = boxOfMark(mark) as Box;
  const [dx, dy] = [width / 2, height / 2 + BADGE * 0.3];
  return [
    ...[-dy, dy].flatMap((down) => [dx - 2, 0, 2 - dx].map((right) => ({ x: x + right, y: y + down }))),
    ...[1, -1].map((side) => ({ x: x + side * (dx + BADGE * 0.4), y })),
    // A crowded table has no room between its cells, and the entry's outline says which one is meant.
    ...(target.type === 'entry' ? [{ x: scene.endOf(target.server).x + BADGE * 0.7, y }] : []),
  ];
}
