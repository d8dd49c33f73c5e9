import { expect, type Locator, type Page } from '@playwright/test';

/** Runs in the page. A line has no inside, so it needs a stroke. A transparent color counts as deliberate. */
function unpaintedAmong(shapes: SVGGeometryElement[]): string[] {
  // A shape that no rule reaches is black by default, which would count as paint.
  const holders = new Set(shapes.map((shape) => shape.closest<HTMLElement>(':not(svg, svg *)')));
  for (const holder of holders) holder?.style.setProperty('fill', 'none');
  const unpainted = shapes.filter((shape) => {
    // Handles only show when they're pointed at or focused.
    if (shape.closest('defs, clipPath, mask, .hit, .board-handles :is(rect, circle)')) return false;
    if (!shape.checkVisibility({ visibilityProperty: true })) return false;
    const { fill, stroke, pointerEvents } = getComputedStyle(shape);
    const onlyCatchesPointer = !['auto', 'none'].includes(pointerEvents);
    if (onlyCatchesPointer || stroke !== 'none') return false;
    const { width, height } = shape.getBBox();
    return width + height > 0 && (fill === 'none' || (shape.tagName !== 'rect' && width * height === 0));
  });
  for (const holder of holders) holder?.style.removeProperty('fill');
  const nameOf = (element: Element) => [element.tagName, ...element.classList].join('.');
  return [...new Set(unpainted.map((shape) => `${nameOf(shape.parentElement!)} > ${nameOf(shape)}`))];
}

/** Fails on an SVG shape that paints nothing, which usually means that its style sheet is missing. */
export async function expectMarksPainted(within: Page | Locator, where = 'the page'): Promise<void> {
  const shapes = within.locator('path, line, polyline, polygon, rect, circle, ellipse');
  expect.soft(await shapes.evaluateAll(unpaintedAmong), `marks that paint nothing in ${where}`).toEqual([]);
}
