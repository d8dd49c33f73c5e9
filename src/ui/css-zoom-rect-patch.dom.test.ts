import { expect, test, vi } from 'vitest';
import { patchZoomedRects } from './css-zoom-rect-patch';

test('a zoomed element is measured in the pixels of the window', () => {
  const measure = () => new DOMRect(10, 20, 30, 40);
  const old = { getBoundingClientRect: measure };
  patchZoomedRects(old);
  const zooms = new Map([
    ['inside', '2'],
    ['page', '1.5'],
  ]);
  vi.stubGlobal('getComputedStyle', ({ id }: Element) => ({ zoom: zooms.get(id) ?? '' }));
  const page = { id: 'page', parentElement: { id: 'root', parentElement: null } };
  const box = old.getBoundingClientRect.call({ id: 'inside', parentElement: page });
  expect(box).toMatchObject({ x: 30, y: 60, width: 90, height: 120 });
  vi.unstubAllGlobals();

  const standard = { getBoundingClientRect: measure, currentCSSZoom: 1 };
  patchZoomedRects(standard);
  expect(standard.getBoundingClientRect).toBe(measure);
});
