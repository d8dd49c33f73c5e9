const DARK = '(prefers-color-scheme: dark)';

/**
 * Whether the page is dark behind an element. Uses the `color-scheme` if there is one, but many pages don't declare it,
 * so this falls back to the background color.
 */
export function isOnDarkBackground(element: Element): boolean {
  const scheme = getComputedStyle(element).colorScheme;
  const [light, dark] = ['light', 'dark'].map((name) => scheme.includes(name));
  if (light !== dark) return dark;
  if (light) return window.matchMedia(DARK).matches;
  for (let at: Element | null = element; at !== null; at = at.parentElement) {
    const parts = /^rgba?\((.*)\)/.exec(getComputedStyle(at).backgroundColor)?.[1].split(/[,/ ]+/) ?? [];
    const [red, green, blue, alpha = 1] = parts.map(Number);
    if (alpha > 0.5) return red * 0.3 + green * 0.59 + blue * 0.11 < 128;
  }
  return false;
}
