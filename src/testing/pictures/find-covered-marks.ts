/**
 * Finds what can't be read in a still picture of the stage. Messages pass over everything, so they count only when one
 * comes to rest on a server's label.
 */
import { range } from 'd3';
import { boxOfMark } from '../../picture/marks/mark-box';
import { LAYER, type Mark } from '../../picture/marks/mark-types';
import { crownHeight } from '../../picture/marks/sizes';
import {
  type Box,
  boxAround,
  boxesOverlap,
  distance,
  type Point,
  pointOnCurve,
} from '../../picture/primitives/geometry';
import type { StagePicture } from '../../picture/stage/scene/stage-scene';

/** A box, or the disk inside it. */
interface Shape extends Box {
  readonly key: string;
  readonly disc?: Point & { readonly r: number };
}

const shrunk = ({ x, y, width, height }: Box, across: number, down: number): Box => ({
  x: x + across,
  y: y + down,
  width: width - 2 * across,
  height: height - 2 * down,
});

/** The areas that a mark covers, without its empty corners and line spacing. */
function shapesOf(mark: Mark): Shape[] {
  const box = boxOfMark(mark);
  const key = mark.key.replace(/ of \{.*/, '');
  if (box === null || mark.opacity <= 0.3) return [];
  switch (mark.type) {
    case 'text':
      return mark.text === '' ? [] : [{ key, ...shrunk(box, box.width * 0.03, mark.font * 0.14) }];
    case 'server': {
      const crown = {
        ...boxAround(mark, crownHeight(mark.r) * 1.4, 0),
        y: box.y + 1,
        height: mark.y - mark.r - box.y - 2,
      };
      return [{ key, ...boxAround(mark, 2 * mark.r), disc: mark }, ...(crown.height > 0 ? [{ key, ...crown }] : [])];
    }
    case 'entry':
      return mark.look === 'traveling' ? [] : [{ key, ...shrunk(box, 0.5, 1) }];
    case 'pill':
      return key.startsWith('leading row') ? [{ key, ...box }] : [];
    case 'strip':
    case 'client':
      return [{ key, ...shrunk(box, 1, 1.5) }];
    default:
      return [];
  }
}

function touches({ disc, ...box }: Shape, other: Box): boolean {
  if (disc === undefined) return boxesOverlap(box, other);
  const x = Math.max(other.x, Math.min(disc.x, other.x + other.width));
  const y = Math.max(other.y, Math.min(disc.y, other.y + other.height));
  return distance(disc, { x, y }) < disc.r - 0.5;
}

const overlap = (one: Shape, other: Shape): boolean =>
  one.disc && other.disc
    ? distance(one.disc, other.disc) < one.disc.r + other.disc.r
    : touches(one, other) && touches(other, one);

/** Returns one sentence for each problem. */
export function findCoveredMarks({ marks, viewBox, cuts }: Pick<StagePicture, 'marks' | 'viewBox' | 'cuts'>): string[] {
  const shapes = marks.flatMap(shapesOf);
  const line = cuts.flatMap((cut) => range(0, 1.001, 0.004).map((t) => boxAround(pointOnCurve(cut, t), 3)));
  // In the row layout, a vertical tally of votes or copies (a `strip` mark) may cross the line of a partition.
  const mayBeCut = ({ key }: Shape) =>
    marks.some((mark) => mark.type === 'strip' && mark.key.startsWith(key) && mark.height > mark.width);
  return shapes.flatMap((shape, i) => {
    const { key, width, height } = shape;
    const [x, y] = [shape.x - viewBox.x, shape.y - viewBox.y];
    return [
      ...(x < -1 || y < -1 || x + width > viewBox.width + 1 || y + height > viewBox.height + 1
        ? [`${key} is cut off`]
        : []),
      ...(line.some((point) => touches(shape, point)) && !mayBeCut(shape) ? [`a cut crosses ${key}`] : []),
      ...shapes
        .slice(i + 1)
        .flatMap((other) => (other.key !== key && overlap(shape, other) ? `${other.key} covers ${key}` : [])),
    ];
  });
}

/** Finds the captions of servers that a commit bar strikes through. */
export function findStruckCaptions(marks: readonly Mark[]): string[] {
  const bars = marks.flatMap((mark) =>
    mark.type === 'commitBar' && mark.opacity > 0.3 ? { ...mark, y: mark.y - 1.5, height: 3 } : [],
  );
  return marks
    .filter(({ key }) => /^(state|standing|waits|note) /.test(key))
    .flatMap(shapesOf)
    .flatMap((shape) => (bars.some((bar) => touches(shape, bar)) ? `a commit bar crosses ${shape.key}` : []));
}

/** Checks that when a step is at rest, no message hides a server's label or a tally, and no caption is truncated. */
export function findHiddenLabels(marks: readonly Mark[]): string[] {
  const messages = marks.filter(({ layer, opacity }) => layer === LAYER.messages && opacity > 0.8);
  const boxes = messages.flatMap((message) => boxOfMark(message) ?? []);
  return marks.flatMap((mark) => {
    if (mark.type === 'text') return /[^/]…$/.test(mark.text) ? `"${mark.text}" is cut short` : [];
    const [tally] = mark.type === 'strip' && mark.key.includes('@hub') ? shapesOf(mark) : [];
    const core = mark.type === 'server' ? boxAround(mark, mark.r * 0.6) : tally;
    const isHidden = core !== undefined && boxes.some((box) => boxesOverlap(box, core));
    return isHidden ? `a message hides ${mark.key}` : [];
  });
}
