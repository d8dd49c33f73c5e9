import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { directedLinkIndex as simLink } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { ringLayout } from '../../testing/ring-layout';
import { distanceToLine, sideOfLine } from '../primitives/geometry';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import {
  linkIndex,
  partitionGroups,
  partitionWallsOf,
  pathFractionAtWall,
  splitServersByLine,
} from './partition-walls';

type Network = Frame['network'];

function networkOf(groups: readonly number[], changes: Partial<Network> = {}): Network {
  const quality = { latency: { min: 1, max: 1 }, shape: 'uniform', loss: 0, duplication: 0 } as const;
  const isolated = groups.map(() => false);
  return { quality, links: {}, groups, isolated, cuts: [], holds: [], sent: [], ...changes };
}

/** Two groups of neighbours in the ring. */
const contiguous = fc
  .record({
    servers: fc.integer({ min: 3, max: 9 }),
    first: fc.nat(8),
    count: fc.nat(7),
    width: fc.integer({ min: 360, max: 1200 }),
    height: fc.integer({ min: 300, max: 900 }),
  })
  .map(({ servers, first, count, width, height }) => {
    const inside = 1 + (count % (servers - 1));
    const groups = Array.from({ length: servers }, (_, i) =>
      (i - (first % servers) + servers) % servers < inside ? 1 : 0,
    );
    return { groups, layout: ringLayout(servers, { width, height }) };
  });

describe('walls', () => {
  test('a straight wall separates the groups and avoids the servers', () => {
    fc.assert(
      fc.property(contiguous, ({ groups, layout }) => {
        const walls = partitionWallsOf(networkOf(groups), layout);
        expect(['line', 'spokes']).toContain(walls.form);
        if (walls.form !== 'line') return;
        const { from, to } = walls.rails[0];
        const sides = layout.places.map((place) => Math.sign(sideOfLine(from, to, place)));
        for (const [i, group] of groups.entries()) expect(sides[i]).toBe(sides[groups.indexOf(group)]);
        expect(new Set(sides).size).toBe(2);
        for (const place of layout.places)
          expect(distanceToLine(from, to, place)).toBeGreaterThan(layout.r * TIMER_RING_RADIUS_RATIO);
      }),
    );
  });

  test('one straight wall separates two of five servers from the others', () => {
    const layout = ringLayout(5, { width: 632, height: 364 });
    expect(partitionWallsOf(networkOf([1, 1, 0, 0, 0]), layout).form).toBe('line');
    expect(partitionWallsOf(networkOf([0, 0, 0, 0, 0]), layout).form).toBe('none');
  });

  test('messages meet a wall exactly if the groups differ', () => {
    fc.assert(
      fc.property(contiguous, ({ groups, layout }) => {
        const walls = partitionWallsOf(networkOf(groups), layout);
        if (walls.form !== 'line') return;
        for (let from = 1; from <= groups.length; from++) {
          for (let to = 1; to <= groups.length; to++) {
            if (from === to || groups[from - 1] === groups[to - 1]) continue;
            expect(pathFractionAtWall(layout, walls, from, to)).not.toBeNull();
          }
        }
      }),
    );
  });

  test('three groups have a spoke at each border, and separated groups have closed walls', () => {
    const layout = ringLayout(7, { width: 700, height: 500 });
    const spokes = partitionWallsOf(networkOf([0, 0, 1, 1, 2, 2, 2]), layout);
    expect([spokes.form, spokes.rails.length]).toEqual(['spokes', 3]);
    const rings = partitionWallsOf(networkOf([0, 1, 0, 1, 1, 1, 1]), layout);
    expect([rings.form, rings.closed.length, rings.closed[0].length]).toEqual(['rings', 1, 2]);
  });

  test('a message from or to an isolated server ends at its wall', () => {
    const layout = ringLayout(5, { width: 632, height: 500 });
    const walls = partitionWallsOf(
      networkOf([0, 0, 0, 0, 0], { isolated: [false, true, false, false, false] }),
      layout,
    );
    expect(walls.isolated).toEqual([2]);
    expect(pathFractionAtWall(layout, walls, 2, 4)).toBeLessThan(0.3);
    expect(pathFractionAtWall(layout, walls, 4, 2)).toBeGreaterThan(0.6);
    expect(pathFractionAtWall(layout, walls, 4, 5)).toBeNull();
  });

  test('one-way cuts and holds are marked only in their direction', () => {
    const layout = ringLayout(3, { width: 632, height: 364 });
    const cuts: boolean[] = [];
    cuts[simLink(1, 3)] = true;
    const walls = partitionWallsOf(networkOf([0, 0, 0], { cuts }), layout);
    expect(walls.cuts.map(({ from, to }) => [from, to])).toEqual([[1, 3]]);
    expect(walls.holds).toEqual([]);
  });

  test('links have the same numbers as in the simulator', () => {
    for (let from = 1; from <= 9; from++) {
      for (let to = 1; to <= 9; to++) expect(linkIndex(from, to)).toBe(simLink(from, to));
    }
  });
});

describe('a line drawn across the stage', () => {
  test('splits the servers into two groups, or keeps all in one', () => {
    const layout = ringLayout(5, { width: 632, height: 500 });
    const { width, height } = layout.size;
    const across = splitServersByLine(
      layout,
      { x: 0, y: layout.places[1].y + 60 },
      { x: width, y: layout.places[1].y + 60 },
    );
    expect(across.map((group) => group.join(''))).toEqual(['125', '34']);
    expect(splitServersByLine(layout, { x: 0, y: height - 1 }, { x: width, y: height - 1 })).toEqual([[1, 2, 3, 4, 5]]);
    expect(partitionGroups(networkOf([0, 1, 0]))).toEqual([[1, 3], [2]]);
  });
});
