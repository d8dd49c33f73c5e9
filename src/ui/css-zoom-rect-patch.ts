/**
 * Makes `getBoundingClientRect` account for `zoom`. Safari, and Chrome before version 128, measure a zoomed element in
 * its own pixels, but report pointers in the window's.
 */
export function patchZoomedRects(prototype: Pick<Element, 'getBoundingClientRect'>): void {
  if ('currentCSSZoom' in prototype) return;
  const measure = prototype.getBoundingClientRect;
  prototype.getBoundingClientRect = function (this: Element) {
    let zoom = 1;
    for (let at: Element | null = this; at !== null; at = at.parentElement) {
      zoom *= Number(getComputedStyle(at).zoom) || 1;
    }
    const { x, y, width, height } = measure.call(this);
    return new DOMRect(x * zoom, y * zoom, width * zoom, height * zoom);
  };
}

/** How much an element is scaled on the page, for example by `zoom`. */
export function elementScale(element: HTMLElement): number {
  return element.getBoundingClientRect().width / element.offsetWidth || 1;
}

if (typeof Element !== 'undefined') patchZoomedRects(Element.prototype);
