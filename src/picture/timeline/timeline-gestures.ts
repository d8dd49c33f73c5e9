import { type RefObject, useEffect } from 'react';
import { elementScale } from '../../ui/css-zoom-rect-patch';
import { useLatest } from '../../ui/useLatest';
import { preventTouchScroll } from '../gestures/prevent-touch-scroll';
import type { Point } from '../primitives/geometry';

/** What the pointer can do on the timeline. Lengths are pixels from its top left corner. */
interface TimelineGestures {
  /** Seeks to the time at `x`. */
  seek(x: number): void;
  /** A press that ended where it began, and not on the handle. It has already caused a seek. */
  tap(point: Point): void;
  drag(dragging: boolean): void;
  /** Zooms out by `factor` around x. */
  zoom(factor: number, x: number): void;
  pan(pixels: number): void;
  hover(point: Point | null): void;
}

/** Handles pointer, wheel and pinch. Buttons and the overview strip keep their own events. */
export function useTimelinePointer(element: RefObject<HTMLElement | null>, gestures: TimelineGestures): void {
  const latest = useLatest(gestures);
  useEffect(() => (element.current === null ? undefined : listen(element.current, latest)), [element]);
}

/** A finger that has moved less than this may still be the start of a pinch. */
const TOUCH_SLOP_PX = 6;
/** How many pixels of wheel movement zoom by a factor of two. */
const WHEEL_PX_PER_DOUBLING = 240;
const WHEEL_LINE = 20;

const spread = (one: number, other: number): number => Math.max(12, Math.abs(one - other));

function listen(element: HTMLElement, latest: RefObject<TimelineGestures>): () => void {
  /** The x coordinate of each pressed pointer. */
  const fingers = new Map<number, number>();
  // A pinch never seeks, either when the first finger goes down or when the last one lifts.
  let gesture: 'press' | 'seek' | 'zoom' = 'press';
  let start = 0;
  let tap: Point | null = null;
  const listeners = new AbortController();
  const on = <K extends keyof HTMLElementEventMap>(type: K, listener: (event: HTMLElementEventMap[K]) => void) =>
    // React's wheel listeners are passive, so they could not stop the page from zooming.
    element.addEventListener(type, listener, { signal: listeners.signal, passive: false });
  const pointOf = (event: MouseEvent): Point => {
    const box = element.getBoundingClientRect();
    const scale = elementScale(element);
    return { x: (event.clientX - box.left) / scale, y: (event.clientY - box.top) / scale };
  };
  const isOwn = (event: Event) => !(event.target as Element).closest('button, [data-own-pointer]');
  const seek = (x: number) => {
    gesture = 'seek';
    latest.current.seek(x);
  };
  const onUp = ({ pointerId, type }: PointerEvent) => {
    if (!fingers.delete(pointerId) || fingers.size > 0) return;
    if (gesture === 'press' && type === 'pointerup') seek(start);
    latest.current.drag(false);
    if (gesture !== 'zoom' && type === 'pointerup' && tap !== null) latest.current.tap(tap);
  };
  on('pointerdown', (event) => {
    if (event.button !== 0 || !isOwn(event)) return;
    const at = pointOf(event);
    element.setPointerCapture(event.pointerId);
    fingers.set(event.pointerId, at.x);
    gesture = fingers.size > 1 ? 'zoom' : 'press';
    if (gesture === 'zoom') return;
    latest.current.drag(true);
    latest.current.hover(null);
    start = at.x;
    tap = element.querySelector('.timeline-handle:hover') ? null : at;
    if (event.pointerType !== 'touch') seek(at.x);
  });
  on('pointermove', (event) => {
    const before = fingers.get(event.pointerId);
    if (before === undefined) {
      if (event.pointerType === 'mouse') latest.current.hover(isOwn(event) ? pointOf(event) : null);
      return;
    }
    const { x } = pointOf(event);
    const other = [...fingers].find(([id]) => id !== event.pointerId)?.[1];
    const hasMoved = Math.abs(x - start) >= TOUCH_SLOP_PX;
    fingers.set(event.pointerId, x);
    if (hasMoved) tap = null;
    if (other !== undefined) latest.current.zoom(spread(before, other) / spread(x, other), (x + other) / 2);
    else if (gesture === 'seek' || (gesture === 'press' && hasMoved)) seek(x);
  });
  on('pointerup', onUp);
  on('pointercancel', onUp);
  on('pointerleave', () => latest.current.hover(null));
  on('wheel', (event) => {
    const { deltaX, deltaY, deltaMode, shiftKey, ctrlKey, metaKey } = event;
    const unit = deltaMode === 0 ? 1 : WHEEL_LINE;
    const sideways = shiftKey && deltaX === 0 ? deltaY : deltaX;
    if (ctrlKey || metaKey) latest.current.zoom(2 ** ((deltaY * unit) / WHEEL_PX_PER_DOUBLING), pointOf(event).x);
    else if (sideways !== 0 && (shiftKey || Math.abs(sideways) > Math.abs(deltaY))) latest.current.pan(sideways * unit);
    else return;
    event.preventDefault();
  });
  const endOfMoves = preventTouchScroll(element, true);
  return () => {
    listeners.abort();
    endOfMoves?.();
  };
}
