/** Finds what's under the pointer, using each mark's key to tell what it represents. */

import { least, range } from 'd3';
import type { LogIndex, ServerId } from '../../../engine/cluster-model';
import { clamp } from '../../../engine/utils';
import { boxOfMark } from '../../marks/mark-box';
import type { Mark, ServerMark } from '../../marks/mark-types';
import { crownHeight } from '../../marks/sizes';
import { distance, type Point, pointOnCurve } from '../../primitives/geometry';
import type { StageSelectionTarget } from '../stage-types';

export type PointedMark =
  | StageSelectionTarget
  | { readonly type: 'timer' | 'snapshot' | 'values' | 'crown'; readonly server: ServerId }
  | { readonly type: 'entries'; readonly server: ServerId; readonly from: LogIndex; readonly count: number }
  /** A tally, meaning either its seats or the text beside them. */
  | { readonly type: 'strip'; readonly key: string }
  | { readonly type: 'client'; readonly id: number }
  | { readonly type: 'link'; readonly from: ServerId; readonly to: ServerId }
  | { readonly type: 'cut' };

/** How far outside a mark the pointer can be and still hit it, in layout units. */
const SLACK = 9;
const CURVE_SAMPLES = 60;

function meaningOf(mark: Mark): PointedMark | null {
  if (mark.message !== undefined) return { type: 'message', key: mark.message.key };
  const [name, ...numbers] = mark.key.split(' ');
  const [first, second] = numbers.map(Number);
  switch (mark.type) {
    case 'server':
      return { type: 'server', id: mark.id };
    case 'rim':
      return name === 'timer' ? { type: 'timer', server: first } : null;
    case 'client':
      return { type: 'client', id: first };
    case 'strip':
      return { type: 'strip', key: mark.key };
    case 'entry': {
      if (name === 'snapshot') return { type: 'snapshot', server: first };
      const [server, from] = mark.cell?.split(' ').map(Number) ?? [];
      return from === undefined ? null : { type: 'entries', server, from, count: mark.count ?? 1 };
    }
    case 'text':
      if (name === 'request' || name === 'result') return { type: 'client', id: first };
      if (name === 'tally') return { type: 'strip', key: mark.key };
      return name === 'value' ? { type: 'values', server: first } : null;
    case 'path':
      if (mark.look === 'cut') return { type: 'cut' };
      return mark.look === 'broken-link' ? { type: 'link', from: first, to: second } : null;
    default:
      return null;
  }
}

/** The distance from a point to a mark's edge, or 0 if the point is inside the mark. */
function gapTo(mark: Mark, point: Point): number {
  const [x, y] = [point.x - mark.x, point.y - mark.y];
  if (mark.type === 'rim') return Math.max(0, Math.abs(Math.hypot(x, y) - mark.r) - mark.thickness);
  if (mark.type === 'path') {
    const numbers = mark.d.match(/-?[\d.]+/g)?.map(Number) ?? [];
    const [a, control, b] = [0, 2, 4].map((i) => ({ x: numbers[i], y: numbers[i + 1] }));
    const steps = range(CURVE_SAMPLES + 1).map((i) => pointOnCurve({ a, control, b }, i / CURVE_SAMPLES));
    return Math.min(...steps.map((step) => distance(step, { x, y })));
  }
  if (mark.type === 'server' || mark.type === 'client') return Math.max(0, Math.hypot(x, y) - mark.r);
  const box = boxOfMark(mark)!;
  return distance(point, { x: clamp(point.x, box.x, box.x + box.width), y: clamp(point.y, box.y, box.y + box.height) });
}

function isOnCrown({ look, x, y, r }: ServerMark, point: Point): boolean {
  const above = y - r - point.y;
  const isCrowned = look !== 'follower' && look !== 'outsider';
  return isCrowned && above > 0 && above <= crownHeight(r) && Math.abs(point.x - x) <= crownHeight(r);
}

/** The nearest mark that can be explained. If several are under the point, the one in front wins. */
export function markAt(marks: readonly Mark[], point: Point): PointedMark | null {
  const near = marks.flatMap((mark) => {
    const meaning = mark.opacity > 0.2 && !mark.isAside ? meaningOf(mark) : null;
    if (meaning !== null && mark.type === 'server' && isOnCrown(mark, point))
      return [{ meaning: { type: 'crown', server: mark.id } as PointedMark, gap: 0, layer: mark.layer }];
    const gap = meaning === null ? Number.POSITIVE_INFINITY : gapTo(mark, point);
    return gap <= SLACK ? [{ meaning, gap, layer: mark.layer }] : [];
  });
  return least(near, (a, b) => a.gap - b.gap || b.layer - a.layer)?.meaning ?? null;
}
