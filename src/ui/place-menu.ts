import { elementScale } from './css-zoom-rect-patch';

export interface PixelSize {
  readonly width: number;
  readonly height: number;
}

export interface Rect extends PixelSize {
  readonly left: number;
  readonly top: number;
}

const GAP = 6;
const MARGIN = 8;

/** Places a menu below its anchor, or above it if there's no room, and always on the screen. */
export function placeMenu(
  anchor: Rect,
  menu: PixelSize,
  screen: PixelSize,
): { readonly left: number; readonly top: number } {
  const below = anchor.top + anchor.height + GAP;
  const above = anchor.top - GAP - menu.height;
  const fitsBelow = below + menu.height <= screen.height - MARGIN;
  const top = fitsBelow || above < MARGIN ? below : above;
  return {
    left: within(anchor.left, screen.width - MARGIN - menu.width),
    top: within(top, screen.height - MARGIN - menu.height),
  };
}

/** Moves a fixed box to where a menu would be. */
export function positionBesideAnchor(anchor: Rect, box: HTMLElement): void {
  const screen = { width: window.innerWidth, height: window.innerHeight };
  const { left, top } = placeMenu(anchor, box.getBoundingClientRect(), screen);
  const zoom = elementScale(box);
  box.style.left = `${left / zoom}px`;
  box.style.top = `${top / zoom}px`;
}

/**
 * The maximum height of a menu. If at least three quarters of the screen is below its button, the menu scrolls instead
 * of covering the button.
 */
export function maxMenuHeight(anchor: Rect, screen: PixelSize): number {
  const below = screen.height - MARGIN - (anchor.top + anchor.height + GAP);
  return below >= screen.height * 0.75 ? below : screen.height - 2 * MARGIN;
}

const within = (value: number, max: number): number => Math.max(MARGIN, Math.min(value, max));
