import { expect, test } from 'vitest';
import { defaultEmbedSize } from './embed-size';

test('a cluster is as tall as a figure, with more room for more servers and for a phone’s caption', () => {
  const sizes = [undefined, 3, '7', 9, 99].map((servers) => defaultEmbedSize({ servers }));
  expect(sizes.map(({ height }) => height)).toEqual([470, 470, 566, 662, 662]);
  expect(sizes[0].least(470)).toBe('clamp(470px,1760px - 200vw,600px)');
});

test('a frame of 640 × 302 keeps its minimum height', () => {
  expect(defaultEmbedSize({}).least(302)).toBe('max(302px,494px - 30vw)');
});
