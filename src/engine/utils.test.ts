import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { arbitraryText } from '../testing/arbitrary/arbitrary-text';
import {
  AssertionError,
  assert,
  assertNever,
  clamp,
  errorResult,
  hashText,
  okResult,
  seededRandom,
  seededRandomBetween,
} from './utils';

const uint32 = fc.integer({ min: 0, max: 2 ** 32 - 1 });

describe('random draws', () => {
  test('are integers below 2^32, the same for the same seed, stream and number', async () => {
    await fc.assert(
      fc.property(uint32, uint32, fc.nat(), (seed, stream, n) => {
        const drawn = seededRandom(seed, stream, n);
        expect(Number.isInteger(drawn) && drawn >= 0 && drawn < 2 ** 32).toBe(true);
        expect(seededRandom(seed, stream, n)).toBe(drawn);
      }),
    );
  });

  test('never change, on any machine or in any version, because old links depend on them', () => {
    expect([
      seededRandom(0, 0, 0),
      seededRandom(1, 101, 0),
      seededRandom(1, 101, 1),
      seededRandom(4294967295, 1099, 12345),
    ]).toMatchInlineSnapshot(`
      [
        818880763,
        1545207369,
        3577024206,
        1857215439,
      ]
    `);
  });

  test('are independent for neighboring seeds, streams and numbers', () => {
    const seen = new Set<number>();
    for (let seed = 0; seed < 20; seed++) {
      for (let stream = 0; stream < 20; stream++) for (let n = 0; n < 20; n++) seen.add(seededRandom(seed, stream, n));
    }
    expect(seen.size).toBeGreaterThan(8000 - 3);
  });

  test('are uniform over sixteen classes, within a stream and across streams', () => {
    for (const of of [
      (i: number) => seededRandom(7, 3, i),
      (i: number) => seededRandom(7, i, 3),
      (i: number) => seededRandom(i, 7, 3),
    ]) {
      const counts = new Array<number>(16).fill(0);
      for (let i = 0; i < 16_000; i++) counts[of(i) >>> 28]++;
      // 1000 are expected in each; the standard deviation is about 31.
      for (const count of counts) expect(Math.abs(count - 1000)).toBeLessThan(160);
    }
  });

  test('between two limits include both and nothing outside', async () => {
    await fc.assert(
      fc.property(uint32, fc.integer({ min: -50, max: 50 }), fc.nat(6), (seed, low, width) => {
        const drawn = new Set(Array.from({ length: 300 }, (_, n) => seededRandomBetween(seed, 1, n, low, low + width)));
        expect([...drawn].sort((a, b) => a - b)).toEqual(Array.from({ length: width + 1 }, (_, i) => low + i));
      }),
      { numRuns: 50 },
    );
  });

  test('are uniform between distant limits too', () => {
    const [low, high] = [1000, 4_000_000_000];
    const drawn = Array.from({ length: 4000 }, (_, n) => seededRandomBetween(3, 1, n, low, high));
    const mean = drawn.reduce((sum, each) => sum + each, 0) / drawn.length;

    expect(drawn.every((each) => Number.isInteger(each) && each >= low && each <= high)).toBe(true);
    expect(mean / (high + low)).toBeGreaterThan(0.48);
    expect(mean / (high + low)).toBeLessThan(0.52);
  });

  test('from an interval with at most one number return its lower end', () => {
    expect([seededRandomBetween(1, 1, 1, 5, 5), seededRandomBetween(1, 1, 1, 5, 4)]).toEqual([5, 5]);
  });
});

describe('digests', () => {
  test('are 16 hexadecimal digits, the same for the same text', async () => {
    await fc.assert(
      fc.property(arbitraryText(), (text) => {
        expect(hashText(text)).toMatch(/^[0-9a-f]{16}$/);
        expect(hashText(`${text}`)).toBe(hashText(text));
      }),
    );
  });

  test('differ for slightly different texts', () => {
    const texts = Array.from({ length: 20_000 }, (_, i) => `cluster ${i}`);
    expect(new Set(texts.map(hashText)).size).toBe(texts.length);
    expect(hashText('ab')).not.toBe(hashText('ba'));
    expect(hashText('')).not.toBe(hashText('\0'));
  });

  test('never change', () => {
    expect([hashText(''), hashText('raft'), hashText('任期')]).toMatchInlineSnapshot(`
      [
        "811d9ffc2f0b6151",
        "a1b1e4efc8c0eeb3",
        "77950774053e568c",
      ]
    `);
  });
});

describe('assertions', () => {
  test('pass when the invariant holds, and name it when it does not', () => {
    expect(() => assert(true, 'one is one')).not.toThrow();
    expect(() => assert(false, 'one is two')).toThrow(new AssertionError('Invariant broken: one is two'));
  });

  test('an unhandled value is named', () => {
    expect(() => assertNever({ type: 'odd' } as never)).toThrow('{"type":"odd"}');
  });
});

test('clamp stays within both limits, and returns the lower one for NaN', () => {
  expect([clamp(5, 1, 3), clamp(0, 1, 3), clamp(2, 1, 3), clamp(Number.NaN, 1, 3)]).toEqual([3, 1, 2, 1]);
});

test('a result is a value or an error', () => {
  expect([okResult(1), errorResult('no')]).toEqual([
    { ok: true, value: 1 },
    { ok: false, error: 'no' },
  ]);
});
