import { expect, test } from 'vitest';
import { rimPath } from './svg-paths';

test('three quarters of a rim go clockwise from 12 to 9 o’clock, and back along the inner edge', () => {
  expect(rimPath(10, 2, 0.75)).toBe(
    'M0 -10A10 10 0 0 1 10 0A10 10 0 0 1 0 10A10 10 0 0 1 -10 0L-8 0A8 8 0 0 0 0 8A8 8 0 0 0 8 0A8 8 0 0 0 0 -8Z',
  );
});
