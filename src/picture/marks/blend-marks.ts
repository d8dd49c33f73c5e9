import { mix } from '../primitives/geometry';
import type { Mark } from './mark-types';

/** The fields that are interpolated. All other fields switch at the halfway point. */
const GRADUAL = ['x', 'y', 'r', 'width', 'height', 'font', 'degrees', 'opacity', 'solid'];

function blendMark(from: Mark, to: Mark, t: number): Mark {
  const blended = { ...(t < 0.5 ? from : to) };
  for (const field of GRADUAL)
    if (field in from && field in to)
      Reflect.set(blended, field, mix(Reflect.get(from, field), Reflect.get(to, field), t));
  return blended;
}

export const faded = <M extends Mark>(marks: readonly M[], opacity: number): readonly M[] =>
  opacity === 1 ? marks : marks.map((mark) => ({ ...mark, opacity: mark.opacity * opacity }));

/**
 * A mark only glides if this value stays the same, and otherwise it fades. A path or tally can't morph into another
 * shape, and text that switches sides would glide across its server.
 */
const shapeOf = (mark: Mark) =>
  mark.type === 'path'
    ? mark.d
    : mark.type === 'strip'
      ? `${mark.seats.length} ${mark.line === undefined}`
      : mark.type === 'text'
        ? mark.anchor
        : '';

/**
 * Blends two pictures, with `t` going from 0 to 1. Marks that are in both with the same shape glide, and the others
 * fade.
 *
 * @param glides if false, a mark that changes position fades too, such as for reduced motion
 */
export function blendMarks(from: readonly Mark[], to: readonly Mark[], t: number, glides = true): Mark[] {
  const leaving = new Map(from.map((mark) => [mark.key, mark]));
  const arriving = to.map((mark) => {
    const before = leaving.get(mark.key);
    const stays = before?.x === mark.x && before.y === mark.y;
    if (before === undefined || !(glides || stays) || shapeOf(before) !== shapeOf(mark))
      return { ...mark, opacity: mark.opacity * t };
    leaving.delete(mark.key);
    return blendMark(before, mark, t);
  });
  const taken = new Set(to.map(({ key }) => key));
  const fading = [...leaving.values()].map((mark) => ({
    ...mark,
    key: taken.has(mark.key) ? `${mark.key} before` : mark.key,
    opacity: mark.opacity * (1 - t),
  }));
  return [...arriving, ...fading];
}
