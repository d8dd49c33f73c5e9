import { describe, expect, it } from 'vitest';
import { cumulativePlotLayout } from './cumulative-plot';
import { dotJitter, dotPlotLayout, sharedValueAxis } from './dot-plot';
import { linearAxis, logarithmicAxis, tickLabelRows } from './plot-axis';
import { nearestPlotPointIndex } from './plot-points';
import { trendPlotLayout } from './trend-plot';

const BOX = { left: 50, right: 650, top: 20, bottom: 420 };

describe('axes', () => {
  it('end at their limits', () => {
    const axis = linearAxis(0, 100, [BOX.bottom, BOX.top], 4);
    expect([axis.of(0), axis.of(50), axis.of(100), axis.of(300)]).toEqual([420, 220, 20, 20]);
  });

  it('have ticks at one to nine times each power of ten, with numbers that do not touch', () => {
    const axis = logarithmicAxis(10, 1000, [0, 600]);
    expect(axis.of(100)).toBeCloseTo(300);
    expect(axis.ticks.map(({ value }) => value).slice(0, 11)).toEqual([10, 20, 30, 40, 50, 60, 70, 80, 90, 100, 200]);
    expect(axis.ticks.filter(({ labeled }) => labeled).map(({ value }) => value)).toEqual([10, 30, 100, 300, 1000]);
    const wide = logarithmicAxis(70, 100_000, [0, 600]).ticks.filter(({ labeled }) => labeled);
    expect(wide.map(({ value }) => value)).toEqual([100, 1000, 10_000, 100_000]);
  });
});

describe('texts below an axis', () => {
  const ticks = [0, 40, 80, 200].map((at, value) => ({ value, at, labeled: value !== 3 }));

  it('use a second row where they would touch, and are left out if that is full', () => {
    expect(tickLabelRows(ticks, () => '1')).toEqual([0, 0, 0, null]);
    expect(tickLabelRows(ticks, () => '170 毫秒')).toEqual([0, 1, 0, null]);
    expect(tickLabelRows(ticks, () => 'leader in São Paulo')).toEqual([0, 1, null, null]);
  });
});

describe('cumulative curves', () => {
  const line = { id: 'a', sorted: [100, 200, 200, 400], count: 8 };

  it('rise at the value of each trial, and end with the last finished one', () => {
    const { lines, y, x } = cumulativePlotLayout([line], [], BOX, 1000);
    const points = lines[0].path
      .split(/[ML]/)
      .filter(Boolean)
      .map((text) => text.split(',').map(Number));
    expect(points[0]).toEqual([Math.round(x.of(100) * 10) / 10, y.of(0)]);
    expect(points.at(-1)?.[1]).toBe(y.of(50));
    for (let i = 1; i < points.length; i++) {
      expect(points[i][0]).toBeGreaterThanOrEqual(points[i - 1][0]);
      expect(points[i][1]).toBeLessThanOrEqual(points[i - 1][1]);
    }
  });

  it('are flat if no trial ended, and the reference stops at the limit', () => {
    const reference = {
      id: 'a',
      curve: [
        [0.1, 100],
        [0.5, 900],
        [1, 2000],
      ] as const,
    };
    const scene = cumulativePlotLayout([{ ...line, sorted: [] }], [reference], BOX, 1000);
    expect(scene.flat).toEqual(['a']);
    expect(scene.references[0].points).toHaveLength(2);
    expect(cumulativePlotLayout([{ ...line, sorted: [], count: 0 }], [], BOX, 1000).flat).toEqual([]);
  });

  it('have their symbols on the curves, at different heights', () => {
    const sorted = Array.from({ length: 100 }, (_, k) => 100 + k * 3);
    const { lines, x, y } = cumulativePlotLayout(
      ['a', 'b'].map((id) => ({ id, sorted, count: 100 })),
      [],
      BOX,
      1000,
    );
    expect(lines.map(({ mark }) => mark)).toEqual([25, 75].map((share) => [x.of(sorted[share - 1]), y.of(share)]));
  });
});

describe('trends', () => {
  const point = (x: number, y: number) => ({ x, y, low: y * 0.9, high: y * 1.1 });

  it('have a mark with its spread for each measured value', () => {
    const line = { id: 'a', points: [point(0, 10), point(10, Number.NaN), point(20, 40)] };
    const { lines, x } = trendPlotLayout([line], [0, 10, 20], BOX, false, null);
    expect(lines[0].marks.map(({ index }) => index)).toEqual([0, 2]);
    expect(lines[0].marks[0].x).toBe(x.of(0));
    expect(lines[0].marks[1].low).toBeGreaterThan(lines[0].marks[1].y);
    expect(lines[0].marks[1].high).toBeLessThan(lines[0].marks[1].y);
  });

  it('have evenly spaced places joined by a line, and sizes on a log axis', () => {
    const places = trendPlotLayout(
      [{ id: 'a', points: [1, 2, 4].map((x) => point(x, 5)) }],
      [1, 2, 4],
      BOX,
      true,
      null,
    );
    const [one, two, three] = places.lines[0].marks;
    expect(two.x - one.x).toBe(three.x - two.x);
    expect(places.lines[0].path.match(/L/g)).toHaveLength(2);
    const sizes = trendPlotLayout(
      [{ id: 'a', points: [1, 30, 900].map((x) => point(x, x)) }],
      [1, 30, 900],
      BOX,
      false,
      null,
    );
    expect(sizes.x.log && sizes.y.log).toBe(true);
  });

  it('show differences near 100%', () => {
    const { y } = trendPlotLayout([{ id: 'a', points: [point(3, 88), point(9, 97)] }], [3, 9], BOX, false, 100);
    expect(y.ticks[0].value).toBeGreaterThanOrEqual(70);
    expect(y.ticks.at(-1)?.value).toBe(100);
  });
});

describe('dots', () => {
  it('show each finished trial in the column of its group', () => {
    const y = sharedValueAxis([0, 10], BOX);
    const { columns } = dotPlotLayout(
      [
        { id: 'a', values: [1, null, 3], median: 3 },
        { id: 'b', values: [], median: Number.NaN },
      ],
      BOX,
      y,
    );
    expect(columns[0].path.match(/M/g)).toHaveLength(2);
    expect(columns[0].median).toBe(y.of(3));
    expect(columns[1]).toMatchObject({ path: '', median: null });
    for (let trial = 0; trial < 50; trial++) {
      expect(dotJitter(trial)).toBeGreaterThanOrEqual(0);
      expect(dotJitter(trial)).toBeLessThan(1);
    }
  });
});

it('the nearest spot within reach is selected', () => {
  const spots = [
    { x: 0, y: 0 },
    { x: 10, y: 0 },
  ];
  expect(nearestPlotPointIndex(spots, 7, 1, 20)).toBe(1);
  expect(nearestPlotPointIndex(spots, 70, 1, 20)).toBe(-1);
});
