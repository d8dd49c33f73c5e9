/** Finds positions for the notes and messages of a paused picture, so that none overlap. */
import {
  angleOnCurve,
  type Box,
  boxesOverlap,
  distance,
  isBoxInside,
  type Point,
  pointOnCurve,
  polarPoint,
  type QuadraticCurve,
  roundToTenth,
  type Size,
  subCurve,
} from './geometry';

/** The distance between the places that are tried. */
const SEARCH_STEP_PX = 4;
/** What stays free around a note, in pixels. */
const MARGIN = 3;
/** Distance beyond this costs extra, because the note could be mistaken for that of another mark. */
const FAR_DISTANCE_PX = 70;
/** The cost of covering one square pixel, in pixels of distance. */
const OVERLAP_COST = 8;
/** The same cost for areas that may be covered if nothing else is near. */
const SOFT_OVERLAP_COST = 0.06;

export interface PlacedBox {
  readonly box: Box;
  /** Lower is better. */
  readonly cost: number;
  /** It covers nothing that must stay visible. */
  readonly isFree: boolean;
}

export const boxAround = ({ x, y }: Point, width: number, height = width): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

export const centerOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

/** The point of a box that is nearest to another point. */
export const nearestPointInBox = ({ x, y, width, height }: Box, point: Point): Point => ({
  x: Math.max(x, Math.min(point.x, x + width)),
  y: Math.max(y, Math.min(point.y, y + height)),
});

/** Three boxes that approximate a disc. */
export const boxesApproximatingCircle = (center: Point, r: number): Box[] => [
  boxAround(center, 2 * r, 0.8 * r),
  boxAround(center, 0.8 * r, 2 * r),
  boxAround(center, 1.5 * r),
];

/** The cost of a box whose centre is `dx` and `dy` away from its anchor. */
function distanceCost(dx: number, dy: number, width: number, height: number): number {
  const gap = Math.sqrt(Math.max(0, dx - width / 2) ** 2 + Math.max(0, dy - height / 2) ** 2);
  return gap + 2 * Math.max(0, gap - FAR_DISTANCE_PX) + 0.15 * Math.sqrt(dx * dx + dy * dy);
}

/** Infinite as soon as it exceeds `limit`. */
function coveredArea(box: Box, others: readonly Box[], margin: number, limit = Infinity): number {
  let area = 0;
  for (const other of others) {
    const width = Math.min(box.x + box.width + margin, other.x + other.width) - Math.max(box.x - margin, other.x);
    if (width <= 0) continue;
    const height = Math.min(box.y + box.height + margin, other.y + other.height) - Math.max(box.y - margin, other.y);
    if (height > 0) area += width * height;
    if (area > limit) return Infinity;
  }
  return area;
}

export class LabelPlacer {
  /** What must stay visible. */
  private readonly occupied: Box[] = [];
  private readonly avoided: Box[] = [];
  private readonly size: Size;

  constructor(size: Size) {
    this.size = size;
  }

  take(...boxes: readonly Box[]): void {
    this.occupied.push(...boxes);
  }

  /** A copy in which these boxes are taken, too. */
  without(...boxes: readonly Box[]): LabelPlacer {
    const copy = new LabelPlacer(this.size);
    copy.take(...this.occupied, ...boxes);
    copy.avoid(...this.avoided);
    return copy;
  }

  /** Notes keep off these boxes if they can do so nearby. */
  avoid(...boxes: readonly Box[]): void {
    this.avoided.push(...boxes);
  }

  /** The same for a line. */
  avoidLine(from: Point, to: Point, width: number): void {
    const steps = Math.max(1, Math.ceil(distance(from, to) / width));
    for (let i = 0; i <= steps; i++) {
      const t = i / steps;
      this.avoid(boxAround({ x: from.x + (to.x - from.x) * t, y: from.y + (to.y - from.y) * t }, width));
    }
  }

  /**
   * The best place for a box near a point. It is not taken yet.
   *
   * @param reach how far from the point to look, in pixels
   * @param maxCost places that cost this much or more are ignored; without any other, the cost is infinite
   */
  near({ width, height }: Size, anchor: Point, reach = Infinity, maxCost = Infinity): PlacedBox {
    const [right, bottom] = [this.size.width - width - 1, this.size.height - height - 1];
    let best: PlacedBox = { box: { x: 1, y: 1, width, height }, cost: Infinity, isFree: false };
    let limit = maxCost;
    const ys = placesAlong(anchor.y - height / 2, bottom, reach + height / 2);
    // Thousands of places are tried on each step, so each column looks only at the boxes that cross it.
    for (const x of placesAlong(anchor.x - width / 2, right, reach + width / 2)) {
      const dx = Math.abs(x + width / 2 - anchor.x);
      if (distanceCost(dx, 0, width, height) >= limit) continue;
      const crossesColumn = (other: Box) => other.x < x + width + MARGIN && other.x + other.width > x - MARGIN;
      const occupied = this.occupied.filter(crossesColumn);
      const avoided = this.avoided.filter(crossesColumn);
      for (const y of ys) {
        let cost = distanceCost(dx, Math.abs(y + height / 2 - anchor.y), width, height);
        if (cost >= limit) continue;
        const box = { x, y, width, height };
        cost += coveredArea(box, occupied, MARGIN, (limit - cost) / OVERLAP_COST) * OVERLAP_COST;
        if (cost >= limit) continue;
        cost += coveredArea(box, avoided, 0) * SOFT_OVERLAP_COST;
        if (cost >= limit) continue;
        best = { box, cost, isFree: coveredArea(box, occupied, MARGIN / 2) === 0 };
        limit = cost;
      }
    }
    return best;
  }

  /** How much a box covers of what must stay visible, in square pixels. */
  coveredBy(box: Box): number {
    return coveredArea(box, this.occupied, 0);
  }

  /** Reserves a place for an optional note, which must cover nothing; null if there is none within reach. */
  takeNear(size: Size, anchor: Point, reach: number): Box | null {
    const { box, isFree } = this.near(size, anchor, reach);
    if (!isFree) return null;
    this.take(box);
    return box;
  }

  /**
   * Takes the free place on a message's way that is nearest to where it is. If the way is full, it bends to a free
   * place, so that no message stands beside its own line. Null if there is none close by.
   *
   * @param head how far it has come, 0 to 1
   * @param end how far it can come
   * @param mark its length along the way, and its height
   */
  takeOnWay(curve: QuadraticCurve, head: number, end: number, mark: Size): MessagePlacement | null {
    const way = Array.from({ length: 41 }, (_, i) => (end * i) / 40).sort(
      (a, b) => Math.abs(a - head) - Math.abs(b - head),
    );
    // Bend only in the middle of the path: near its ends, a small offset needs an extreme curve.
    const middle = way.filter((t) => t >= 0.2 * end && t <= 0.8 * end);
    for (const aside of BEND_OFFSETS_PX) {
      for (const t of aside === 0 ? [head, ...way] : middle) {
        const at = polarPoint(pointOnCurve(curve, t), aside, angleOnCurve(curve, t) + Math.PI / 2);
        const place = aside === 0 ? { curve, head: t, end, at } : bentTo(at, subCurve(curve, 0, end), t / end);
        const { width, height } = rotatedSize(mark, angleOnCurve(place.curve, place.head));
        const box = boxAround(at, width, height);
        if (this.occupied.some((other) => boxesOverlap(box, other)) || (aside !== 0 && !isBoxInside(box, this.size)))
          continue;
        this.take(box);
        return place;
      }
    }
    return null;
  }

  /** For a message whose way is full: takes a free place within reach of its middle, and bends the way there. */
  takeBesideWay(curve: QuadraticCurve, end: number, mark: Size, reach: number): MessagePlacement | null {
    const box = this.takeNear(rotatedSize(mark, angleOnCurve(curve, end / 2)), pointOnCurve(curve, end / 2), reach);
    return box && bentTo(centerOf(box), subCurve(curve, 0, end), 0.5);
  }
}

/** A message at `at`, which is `head` of the way along a curve that it follows up to `end`. */
export interface MessagePlacement {
  readonly curve: QuadraticCurve;
  readonly head: number;
  readonly end: number;
  readonly at: Point;
}

/** The sideways offsets to try for a message, best first. */
const BEND_OFFSETS_PX = [0, 8, -8, 16, -16, 26, -26];

/** The curve between the same ends that passes through `at`. */
function bentTo(at: Point, curve: QuadraticCurve, head: number): MessagePlacement {
  const { x, y } = pointOnCurve(curve, head);
  const pull = 2 * head * (1 - head);
  const control = { x: curve.control.x + (at.x - x) / pull, y: curve.control.y + (at.y - y) / pull };
  return { curve: { ...curve, control }, head, end: 1, at };
}

/** The bounding size of a rotated mark, reduced a little because its corners are pointed or round. */
function rotatedSize({ width, height }: Size, angle: number): Size {
  const [cos, sin] = [Math.abs(Math.cos(angle)), Math.abs(Math.sin(angle))];
  const corners = 1 - 0.36 * cos * sin;
  return { width: (width * cos + height * sin) * corners, height: (width * sin + height * cos) * corners };
}

/** Positions from 1 to `last`, nearest to `wanted` first. */
function placesAlong(wanted: number, last: number, reach: number): number[] {
  const start = Math.max(1, Math.min(last, wanted));
  const places = [roundToTenth(start)];
  for (let by = SEARCH_STEP_PX; by <= reach && (start + by <= last || start - by >= 1); by += SEARCH_STEP_PX) {
    if (start + by <= last) places.push(roundToTenth(start + by));
    if (start - by >= 1) places.push(roundToTenth(start - by));
  }
  return places;
}
