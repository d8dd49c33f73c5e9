import { expect, test } from 'vitest';
import { boxesOverlap, distance, isBoxInside, pointOnCurve, type QuadraticCurve } from './geometry';
import { boxAround, LabelPlacer } from './label-placer';

const SIZE = { width: 300, height: 200 };
const SERVER = boxAround({ x: 40, y: 40 }, 70);
const MARK = { width: 30, height: 20 };
const WAY: QuadraticCurve = { a: { x: 20, y: 150 }, control: { x: 150, y: 150 }, b: { x: 280, y: 150 } };

function spaceWithServer(): LabelPlacer {
  const space = new LabelPlacer(SIZE);
  space.take(SERVER);
  return space;
}

test('a note stands near its mark, inside of the picture, and covers nothing', () => {
  const { box, isFree } = spaceWithServer().near({ width: 120, height: 40 }, { x: 40, y: 40 });
  expect([isFree, boxesOverlap(box, SERVER), isBoxInside(box, SIZE)]).toEqual([true, false, true]);
  expect(boxesOverlap(box, SERVER, 10)).toBe(true);
});

test('a note without a free place within reach is left out', () => {
  expect(spaceWithServer().takeNear({ width: 20, height: 10 }, { x: 40, y: 40 }, 10)).toBeNull();
});

test('a message stays where it is, unless another is there: then it slides along its way', () => {
  const space = new LabelPlacer(SIZE);
  const [first, second] = [0, 1].flatMap(() => space.takeOnWay(WAY, 0.5, 1, MARK) ?? []);
  expect(first).toEqual({ curve: WAY, head: 0.5, end: 1, at: pointOnCurve(WAY, 0.5) });
  expect(second.at.y).toBeCloseTo(150);
  expect(distance(first.at, second.at)).toBeGreaterThanOrEqual(30);
});

test('where a way is full, it bends, so that each message stands on its own line', () => {
  const space = new LabelPlacer(SIZE);
  const places = Array.from({ length: 20 }).flatMap(
    () => space.takeOnWay(WAY, 0.3, 0.6, MARK) ?? space.takeBesideWay(WAY, 0.6, MARK, 200) ?? [],
  );
  expect(places).toHaveLength(20);
  expect(places.filter(({ at }) => Math.abs(at.y - 150) > 10).length).toBeGreaterThan(10);
  for (const { curve, head, end, at } of places) {
    expect(distance(pointOnCurve(curve, head), at)).toBeCloseTo(0);
    expect(distance(pointOnCurve(curve, end), pointOnCurve(WAY, 0.6))).toBeCloseTo(0);
  }
});
