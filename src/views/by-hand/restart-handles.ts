import { least, sum } from 'd3';
import type { ServerId } from '../../engine/cluster-model';
import { boxOfMark } from '../../picture/marks/mark-box';
import { type Box, boxAround, estimateTextWidth, overlapDepth } from '../../picture/primitives/geometry';
import type { StagePicture } from '../../picture/stage/scene/stage-scene';

const ICON = 24;
const GAP = 4;

type Picture = Pick<StagePicture, 'layout' | 'marks'>;

interface RestartHandle {
  readonly id: ServerId;
  readonly box: Box;
  readonly font: number | null;
}

export function restartHandles(picture: Picture, servers: readonly ServerId[], word: string): RestartHandle[] {
  const placed: RestartHandle[] = [];
  for (const id of servers) if (picture.layout.seating.includes(id)) placed.push(place(picture, id, word, placed));
  return placed;
}

/**
 * Places a crashed server's Restart button beside its disc. Where the word has no room, the button is an icon on the
 * disc's edge, and `font` is null.
 */
function place({ layout, marks }: Picture, id: ServerId, word: string, others: RestartHandle[]): RestartHandle {
  const { x, y, r = layout.r } = layout.seats[id - 1];
  const font = layout.sizes.cause;
  const [width, height] = [estimateTextWidth(word, font) + 16, Math.max(ICON, font + 10)];
  // Messages don't count, or the button would jump as they pass.
  const taken = marks.flatMap((mark) => (mark.message || mark.type === 'rim' ? [] : (boxOfMark(mark) ?? [])));
  // A finger's target is larger than the button.
  taken.push(...others.map(({ box }) => ({ ...box, y: box.y - ICON, height: box.height + 2 * ICON })));
  const isInside = (box: Box) =>
    box.x >= 0 && box.y >= 0 && box.x + box.width <= layout.size.width && box.y + box.height <= layout.size.height;
  const covered = (box: Box) => (isInside(box) ? sum(taken, (one) => Math.max(0, overlapDepth(one, box))) : 1e6);
  const at = (dx: number, dy: number, ...size: [number, number?]) => boxAround({ x: x + dx, y: y + dy }, ...size);

  const [across, down] = [r + GAP + width / 2, r + GAP + height / 2];
  const beside = [at(-across, 0, width, height), at(across, 0, width, height)];
  // In rows, a button above or below a server could belong to its neighbor.
  if (layout.arrangement === 'ring') beside.unshift(at(0, down, width, height), at(0, -down, width, height));
  const free = beside.find((box) => covered(box) === 0);
  if (free) return { id, box: free, font };
  const edge = r + ICON / 4;
  const icons = [at(-edge, 0, ICON), at(edge, 0, ICON), at(0, edge, ICON), at(0, -edge, ICON)];
  return { id, box: least(icons, covered) ?? icons[0], font: null };
}
