import { expect, test } from 'vitest';
import { SLIDE_UNITS, slidePointUnderPointer } from './overlay-state';

test.each([
  [1280, 720],
  [1024, 768],
])('on a screen of %i by %i, the pen is where the pointer is', (width, height) => {
  const box = { left: 10, top: 20, width, height };
  const center = [SLIDE_UNITS.width / 2, SLIDE_UNITS.height / 2];
  expect(slidePointUnderPointer(box, 10 + width / 2, 20 + height / 2)).toEqual(center);
  expect(slidePointUnderPointer(box, -50, 5000)).toEqual([0, SLIDE_UNITS.height]);
});
