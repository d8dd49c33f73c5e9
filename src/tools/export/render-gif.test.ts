import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { changesOf, framesToKeep } from './render-gif';

/** Each step moves for 40 frames and rests for 20. */
const changesIn = (steps: number) => Array.from({ length: steps * 60 }, (_, n) => n).filter((n) => n % 60 <= 40);

test('a GIF has at most 300 frames, among them each one at which a step rests', () => {
  expect(framesToKeep(changesIn(7), 7 * 60)).toEqual(changesIn(7));
  for (const steps of [8, 200]) {
    const kept = framesToKeep(changesIn(steps), steps * 60);
    expect(new Set(kept).size).toBe(300);
    expect(kept[0]).toBe(0);
    expect(kept.filter((n) => n % 60 === 40)).toHaveLength(steps);
  }
});

test('where a digit goes, its cell gets its exact color back', () => {
  const [width, cell, digit] = [40, 0xfff3e2d1, 1500];
  // In the same frame, 800 other pixels change to shades close to the cell's color, and compete for the palette.
  const pixels = Uint32Array.from({ length: width * width }, (_, i) => (i < 800 ? cell + 1 + i : cell));
  const before = pixels.map((pixel, i) => (i < 800 || i === digit ? 0xff000000 : pixel));
  const { indexes, palette } = changesOf(pixels, before, width, createRequire(import.meta.url)('gifenc'));
  expect(palette[indexes[digit]]).toEqual([0xd1, 0xe2, 0xf3]);
  expect(indexes[digit + 1]).toBe(255);
});
