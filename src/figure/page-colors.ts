/** Works out whether a host page is light or dark, for figures and embeds alike. */

/** An element and its ancestors, across shadow roots. */
function* outwardsFrom(start: Element): Generator<Element> {
  for (let at: Element | undefined = start; at; at = at.parentElement ?? (at.getRootNode() as ShadowRoot).host)
    yield at;
}

/** A color's red, green, blue, and alpha values from 0 to 255, whatever notation it's written in. */
function channelsOf(color: string): ArrayLike<number> {
  const written = /^rgba?\((.*)\)/.exec(color)?.[1].split(',').map(Number);
  if (written) return [...written.slice(0, 3), 255 * (written[3] ?? 1)];
  const pixel = document.createElement('canvas').getContext('2d');
  if (pixel === null) return [0, 0, 0, 0];
  pixel.fillStyle = color;
  pixel.fillRect(0, 0, 1, 1);
  return pixel.getImageData(0, 0, 1, 1).data;
}

function lightnessOf(color: string): number {
  const channels = channelsOf(color);
  return channels[0] * 0.3 + channels[1] * 0.59 + channels[2] * 0.11;
}

const backgroundAt = (element: Element): string | undefined =>
  [...outwardsFrom(element)]
    .map((at) => getComputedStyle(at).backgroundColor)
    .find((color) => channelsOf(color)[3] > 200);

/**
 * The color scheme and background of the page around an element. Text that's lighter than its background means a dark
 * page, whether or not the page declares that.
 */
export function pageColorsAt(element: Element) {
  const background = backgroundAt(element);
  const text = lightnessOf(getComputedStyle(element).color);
  // An image or a gradient may cover the background color, so trust the color only if it contrasts with the text.
  const isBehindText = background !== undefined && Math.abs(lightnessOf(background) - text) > 60;
  const isDark = text > (isBehindText ? lightnessOf(background) : 128);
  return { colorScheme: isDark ? 'dark' : 'light', background: isBehindText ? background : 'Canvas' } as const;
}

/** A frame doesn't use the page's text color, so a dark background is enough, as on a slide that has no text. */
export const frameThemeAt = (element: Element): 'light' | 'dark' =>
  lightnessOf(backgroundAt(element) ?? 'rgb(255,255,255)') < 128 ? 'dark' : pageColorsAt(element).colorScheme;

/**
 * Calls the listener when the page's theme changes, however that happens. The element needs `transition: color 1ms`,
 * whose end reveals a new text color.
 */
export function onPageColorsChange(element: Element, listener: () => void, signal: AbortSignal): void {
  const afterFade = ({ target, propertyName }: TransitionEvent) => {
    if (propertyName === 'background-color' && [...outwardsFrom(element)].includes(target as Element)) listener();
  };
  element.addEventListener('transitionend', listener, { signal });
  element.ownerDocument.addEventListener('transitionend', afterFade, { signal });
}
