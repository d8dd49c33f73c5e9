import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { boxesOverlap, boxTouchesCircle, distance, estimateTextWidth, isBoxInside, pointOnCurve } from './geometry';
import { messageGlyphScale, messageGlyphShapeOf } from './message-glyphs';
import { linkCurve } from './partition-walls';
import { layoutStage, stageFontSizes } from './stage-layout';
import { ISOLATION_RING_RADIUS_RATIO, TIMER_RING_RADIUS_RATIO } from './svg-paths';

const servers = fc.integer({ min: 3, max: 9 });
const size = fc.record({ width: fc.integer({ min: 320, max: 1400 }), height: fc.integer({ min: 260, max: 1000 }) });

describe('stage layout', () => {
  test('in an embed of the usual size, servers without letters become smaller instead of losing their words', () => {
    const options = { r: 30, beside: true, roles: ['shares its history'], details: [''] };
    const embed = { width: 410, height: 256 };
    expect(layoutStage(5, embed, options)).toMatchObject({ r: 30, lines: 0 });
    const { r, lines } = layoutStage(5, embed, { ...options, needsWords: true });
    expect(lines).toBe(1);
    expect(r).toBeGreaterThan(22);
  });

  test('in a low embed on a phone, long words leave room for the messages between servers', () => {
    const options = { roles: ['proposes with 99'], details: [''], needsWords: true, beside: true, r: 30 };
    const { places, r, lines } = layoutStage(5, { width: 390, height: 214 }, options);
    expect(lines).toBe(1);
    expect(places[2].x - places[3].x).toBeGreaterThan(5 * r);
  });

  test('servers and their isolation walls are inside the box, in ring order from the top', () => {
    fc.assert(
      fc.property(servers, size, (count, box) => {
        const { places, r } = layoutStage(count, box);
        expect(places).toHaveLength(count);
        const reach = r * ISOLATION_RING_RADIUS_RATIO;
        for (const { x, y } of places) {
          expect(isBoxInside({ x: x - reach, y: y - reach, width: 2 * reach, height: 2 * reach }, box)).toBe(true);
        }
        expect(Math.abs(places[0].x - box.width / 2)).toBeLessThan(1);
        expect(Math.min(...places.map(({ y }) => y))).toBe(places[0].y);
        expect(places[1].x).toBeGreaterThan(places[0].x);
      }),
    );
  });

  test('a server that is alone stands in the middle, with its label', () => {
    const { places, r, lines } = layoutStage(1, { width: 500, height: 300 });
    expect(places[0]).toMatchObject({ x: 250, y: 150 });
    expect([r > 25, lines]).toEqual([true, 3]);
  });

  test('in a row of clusters, messages fit between the servers', () => {
    for (const [width, height] of [
      [236, 280],
      [165, 170],
    ]) {
      const { places, r, lines } = layoutStage(5, { width, height }, { beside: true, hideLabels: true });
      const [first, second] = places;
      const request = messageGlyphShapeOf({ mark: 'vote', terms: [] }, messageGlyphScale(r)).length;
      expect(distance(first, second) - 2 * r * TIMER_RING_RADIUS_RATIO).toBeGreaterThan(request * 0.6);
      expect(lines).toBe(0);
    }
  });

  test('isolation walls of neighbours do not overlap', () => {
    fc.assert(
      fc.property(servers, size, (count, box) => {
        const { places, r, lines } = layoutStage(count, box);
        if (lines === 0) return;
        for (const [i, a] of places.entries()) {
          for (const b of places.slice(i + 1)) {
            expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(2 * ISOLATION_RING_RADIUS_RATIO * r);
          }
        }
      }),
    );
  });

  test('labels are inside the box and overlap neither each other nor any isolation wall', () => {
    fc.assert(
      fc.property(servers, size, (count, box) => {
        const { places, r, lines } = layoutStage(count, box);
        if (lines === 0) return;
        for (const [i, place] of places.entries()) {
          expect(isBoxInside(place.label.box, box)).toBe(true);
          for (const [j, other] of places.entries()) {
            expect(boxTouchesCircle(place.label.box, other, r * ISOLATION_RING_RADIUS_RATIO + 2)).toBe(false);
            if (j > i) expect(boxesOverlap(place.label.box, other.label.box)).toBe(false);
          }
        }
      }),
    );
  });

  test('messages do not cover the label of a server that is alone at the bottom', () => {
    fc.assert(
      fc.property(fc.constantFrom(4, 6, 8), size, (count, box) => {
        const layout = layoutStage(count, box);
        if (layout.lines < 2) return;
        const low = count / 2 + 1;
        for (const next of [low - 1, low + 1]) {
          for (const curve of [linkCurve(layout, low, next), linkCurve(layout, next, low)]) {
            expect(boxTouchesCircle(layout.places[low - 1].label.box, pointOnCurve(curve, 0.3), layout.r * 0.35)).toBe(
              false,
            );
          }
        }
      }),
    );
  });

  test('the label of the topmost server is not below it, where messages would cover it', () => {
    fc.assert(
      fc.property(size, fc.constantFrom([], ['往返 136 毫秒'], ['136 ms round trip']), (box, notes) => {
        const { places, lines } = layoutStage(5, box, { notes });
        const { anchor, y } = places[0].label;
        if (lines > 0) expect(anchor === 'middle' && y > 0).toBe(false);
      }),
    );
  });

  test('in the lowest boxes, servers are small but do not overlap', () => {
    for (const [width, height] of [
      [366, 127],
      [320, 105],
      [288, 90],
    ]) {
      const { places, r } = layoutStage(5, { width, height }, { r: 30 });
      expect(r).toBeGreaterThanOrEqual(13);
      for (const [i, a] of places.entries()) {
        expect(isBoxInside({ x: a.x - r, y: a.y - r, width: 2 * r, height: 2 * r }, { width, height })).toBe(true);
        for (const b of places.slice(i + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(2 * r);
      }
    }
  });

  test.each([
    ['the sandbox at 1280 × 720', 5, 632, 364, 3, 30],
    ['the sandbox at 1440 × 900', 5, 632, 545, 3, 34],
    ['a phone', 5, 390, 340, 1, 28],
    ['nine servers in the sandbox', 9, 632, 364, 1, 24],
  ])('%s keeps its labels and a readable size', (_, count, width, height, lines, radius) => {
    const layout = layoutStage(count, { width, height });
    expect(layout.lines).toBeGreaterThanOrEqual(lines);
    expect(layout.r).toBeGreaterThanOrEqual(radius);
  });
});

test('however long the words about its servers are, a small picture uses its width', () => {
  for (const role of ['Candidate', 'proposes with 999']) {
    const size = { width: 500, height: 312 };
    const { places, r } = layoutStage(5, size, { roles: [role], details: [''], beside: true });
    const across = places.map(({ x }) => x);
    expect(Math.max(...across) - Math.min(...across), role).toBeGreaterThan(size.width * 0.45);
    expect(r).toBeGreaterThan(28);
  }
});

test('a name, its number and the badge have room in a server of any size, also for an audience', () => {
  for (let r = 24; r < 90; r++) {
    for (const least of [12, 18]) {
      const { name, chip, badge } = stageFontSizes(r, least);
      const badgeSize = Math.max(8.4, r * 0.27);
      expect(estimateTextWidth('S5', name) / 2 + badgeSize, `${r} ${least}`).toBeLessThan(r);
      expect(name + 1.42 * chip, `${r} ${least}`).toBeLessThan(1.4 * r);
      expect(badge, `${r} ${least}`).toBeLessThan(1.5 * badgeSize);
    }
  }
});

test('a low picture with long words keeps its ring wide', () => {
  const options = { r: 30, beside: true, needsWords: true, roles: ['promised 999'], details: [''] };
  const { places, lines } = layoutStage(5, { width: 390, height: 225 }, options);
  const across = places.map(({ x }) => x);
  expect(lines).toBe(1);
  expect(Math.max(...across) - Math.min(...across)).toBeGreaterThan(195);
});

test('a small ring leaves room between its servers', () => {
  for (const size of [
    { width: 390, height: 245 },
    { width: 560, height: 195 },
  ]) {
    const { places, r, lines } = layoutStage(5, size);
    expect(lines).toBeGreaterThan(0);
    expect(distance(places[0], places[1])).toBeGreaterThan(4 * r);
  }
});

test('in embeds, servers stay large enough to say "term"', () => {
  for (const size of [
    { width: 390, height: 132 },
    { width: 365, height: 325 },
  ]) {
    expect(layoutStage(5, size, { r: 30, beside: true }).r).toBeGreaterThanOrEqual(23);
  }
});
