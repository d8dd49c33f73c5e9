/** Finds low-contrast text from its computed colors, which takes only a few milliseconds for all themes. */
import type { Page } from '@playwright/test';

/**
 * Text that fails WCAG 1.4.3 in the light, dark, or projector theme. A page that's already in a projector theme is
 * checked only in that one. Leaves the page's theme as it was.
 */
export function findLowContrastText(page: Page, within = 'body'): Promise<string[]> {
  return page.evaluate(findPaleText, within);
}

/** Runs in the page. */
function findPaleText(within: string): string[] {
  type Color = readonly [red: number, green: number, blue: number, alpha: number];
  const brush = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
  if (brush === null) throw new Error('There is no canvas.');
  const known = new Map<string, Color>();
  const read = (color: string): Color => {
    const found = known.get(color);
    if (found !== undefined) return found;
    brush.clearRect(0, 0, 1, 1);
    brush.fillStyle = color;
    brush.fillRect(0, 0, 1, 1);
    const [red, green, blue, alpha] = brush.getImageData(0, 0, 1, 1).data;
    const made = [red, green, blue, alpha / 255] as const;
    known.set(color, made);
    return made;
  };
  const over = ([r, g, b, a]: Color, [x, y, z]: Color): Color => [
    r * a + x * (1 - a),
    g * a + y * (1 - a),
    b * a + z * (1 - a),
    1,
  ];
  const luminance = (color: Color) => {
    const [r, g, b] = color.slice(0, 3).map((value) => {
      const part = value / 255;
      return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
    });
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  /** The color behind the text, or null if it's an image. */
  const ground = (element: Element): Color | null => {
    const layers: Color[] = [];
    for (let at: Element | null = element; at !== null; at = at.parentElement) {
      const { backgroundColor, backgroundImage } = getComputedStyle(at);
      if (backgroundImage !== 'none' && !backgroundImage.includes(backgroundColor)) return null;
      const color = read(backgroundColor);
      if (color[3] > 0) layers.push(color);
      if (color[3] === 1) break;
    }
    return layers.reduceRight<Color>((below, layer) => over(layer, below), [255, 255, 255, 1]);
  };
  const texts = [...document.querySelectorAll<HTMLElement>(`:is(${within}) *`)].filter(
    (element) =>
      element instanceof HTMLElement &&
      [...element.childNodes].some(
        (node) => node.nodeType === Node.TEXT_NODE && (node.textContent ?? '').trim() !== '',
      ) &&
      element.closest('.unseen, .skip, [inert], :disabled, [aria-disabled="true"], option') === null &&
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
  );
  if (texts.length === 0) return ['there is no text'];
  const { dataset } = document.documentElement;
  const before = dataset.theme;
  const pale = new Set<string>();
  // The lecture view only has the projector themes.
  for (const theme of before?.startsWith('projector') ? [before] : ['light', 'dark', 'projector']) {
    dataset.theme = theme;
    for (const animation of document.getAnimations()) {
      if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish();
    }
    for (const element of texts) {
      const { color, fontSize, fontWeight } = getComputedStyle(element);
      const behind = ground(element);
      if (behind === null) continue;
      const [high, low] = [luminance(over(read(color), behind)), luminance(behind)].sort((a, b) => b - a);
      const ratio = (high + 0.05) / (low + 0.05);
      const size = Number.parseFloat(fontSize);
      const least = size >= 24 || (size >= 18.66 && Number(fontWeight) >= 700) ? 3 : 4.5;
      if (ratio < least) pale.add(`${theme}: ${element.outerHTML.slice(0, 100)} ${ratio.toFixed(2)}`);
    }
  }
  dataset.theme = before;
  return [...pale];
}
