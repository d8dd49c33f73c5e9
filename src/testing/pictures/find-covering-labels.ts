/** Checks an author's labels against the rest of a picture. */
import { boxOfMark } from '../../picture/marks/mark-box';
import type { Mark } from '../../picture/marks/mark-types';
import { type Box, distance, overlapDepth } from '../../picture/primitives/geometry';
import type { StagePicture } from '../../picture/stage/scene/stage-scene';

const wordsOn = (mark: Mark) => (mark.type === 'text' ? [mark.text] : mark.type === 'pill' ? mark.lines : []);

/** A badge is pinned to its target, so it may overlap an edge by this much, though never as far as any words. */
const PINNED = 5;

function covers(label: Mark, other: Mark): boolean {
  const [box, under] = [label, other].map(boxOfMark);
  if (!box || !under) return false;
  const slack = label.key.endsWith('badge') && other.type !== 'text' && other.type !== 'pill' ? PINNED : 1.5;
  if (other.type !== 'server' && other.type !== 'client') return overlapDepth(box, under) > slack;
  if (label.key.endsWith('badge')) return distance(label, other) < other.r + box.width / 2 - slack;
  const x = Math.max(box.x, Math.min(other.x, box.x + box.width));
  return distance(other, { x, y: Math.max(box.y, Math.min(other.y, box.y + box.height)) }) < other.r - slack;
}

/** @param typed the words of each of the step's labels */
export function findCoveringLabels(
  { marks, viewBox }: Pick<StagePicture, 'marks' | 'viewBox'>,
  typed: readonly string[],
) {
  const solid = marks.filter(({ opacity, type }) => opacity > 0.2 && type !== 'box' && type !== 'rim');
  const isInView = ({ x, y, width, height }: Box) =>
    x >= viewBox.x - 0.5 &&
    y >= viewBox.y - 0.5 &&
    x + width <= viewBox.x + viewBox.width + 0.5 &&
    y + height <= viewBox.y + viewBox.height + 0.5;
  return typed.flatMap((words, i) => {
    const own = marks.filter(({ key }) => `${key} `.startsWith(`point ${i} `));
    const drawn = own.filter(({ key }) => !/(badge|number)$/.test(key)).flatMap(wordsOn);
    return [
      ...(drawn.join('').replaceAll(' ', '') === words.replaceAll(' ', '') ? [] : [`point ${i} isn’t whole`]),
      ...own.flatMap((label) => [
        ...(isInView(boxOfMark(label) as Box) ? [] : [`${label.key} is cut off`]),
        ...solid
          .filter((other) => other !== label && covers(label, other))
          .map(({ key }) => `${label.key} covers ${key}`),
      ]),
    ];
  });
}
