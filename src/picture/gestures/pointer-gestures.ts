/** Reports pointer and wheel events on an element, in the element's coordinates. */
import { elementScale } from '../../ui/css-zoom-rect-patch';
import type { Point } from '../primitives/geometry';
import { preventTouchScroll } from './prevent-touch-scroll';

/** A picture's event handlers. Each pointer is identified by its ID. */
interface PointerEvents {
  down(id: number, at: Point, isFinger: boolean): void;
  /** Called for pressed pointers only. */
  move(id: number, at: Point): void;
  /** @param isPress false if the browser canceled the pointer */
  up(id: number, isPress: boolean): void;
  /**
   * Reports the mouse's position while no button is pressed. Null means it's outside, or over a child that handles its
   * own events.
   */
  hover(at: Point | null): void;
  /**
   * @param unit the number of pixels per unit of the event's delta
   * @returns whether the page may handle the event
   */
  wheel(event: WheelEvent, unit: number, x: number): boolean;
}

/** How many pixels of wheel movement zoom by a factor of two. */
const WHEEL_PX_PER_DOUBLING = 240;
const WHEEL_LINE = 20;

/** The zoom factor for a wheel movement in pixels. */
export const wheelZoomFactor = (pixels: number): number => 2 ** (pixels / WHEEL_PX_PER_DOUBLING);

/** The zoom factor for a change in the distance between two fingers. */
export const pinchZoomFactor = (before: number, after: number): number =>
  Math.max(12, Math.abs(before)) / Math.max(12, Math.abs(after));

/**
 * Starts listening. Returns a function that stops it.
 *
 * @param others a selector for inner elements that keep their own events
 */
export function listenToPointers(element: HTMLElement, others: string, on: PointerEvents): () => void {
  const pressed = new Set<number>();
  const listeners = new AbortController();
  const { signal } = listeners;
  const at = (event: MouseEvent): Point => {
    const box = element.getBoundingClientRect();
    const scale = elementScale(element);
    return { x: (event.clientX - box.left) / scale, y: (event.clientY - box.top) / scale };
  };
  const isOwn = (event: Event) => !(event.target as Element).closest(others);
  const onUp = (event: PointerEvent) => {
    if (pressed.delete(event.pointerId)) on.up(event.pointerId, event.type === 'pointerup');
  };
  const listen = <K extends keyof HTMLElementEventMap>(type: K, listener: (event: HTMLElementEventMap[K]) => void) =>
    // React's wheel listeners are passive, so they could not stop the page from zooming.
    element.addEventListener(type, listener, { signal, passive: false });
  listen('pointerdown', (event) => {
    if (event.button !== 0 || !isOwn(event)) return;
    element.setPointerCapture(event.pointerId);
    pressed.add(event.pointerId);
    on.down(event.pointerId, at(event), event.pointerType === 'touch');
  });
  listen('pointermove', (event) => {
    if (pressed.has(event.pointerId)) on.move(event.pointerId, at(event));
    else if (event.pointerType === 'mouse') on.hover(isOwn(event) ? at(event) : null);
  });
  listen('pointerup', onUp);
  listen('pointercancel', onUp);
  listen('pointerleave', () => on.hover(null));
  listen('wheel', (event) => {
    if (!on.wheel(event, event.deltaMode === 0 ? 1 : WHEEL_LINE, at(event).x)) event.preventDefault();
  });
  const endOfMoves = preventTouchScroll(element, true);
  return () => {
    listeners.abort();
    endOfMoves?.();
  };
}
