/** Handles dragging from one server to another. It listens on the whole stage, so it doesn't block clicks. */

import { type RefObject, useEffect, useState } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import { distance, type Point } from '../../picture/primitives/geometry';
import type { StageLayout } from '../../picture/stage/layout/stage-layout';
import { serverAt } from '../../picture/stage/pointer/server-at';
import { useLatest } from '../../ui/useLatest';
import type { BoardGesture } from './useBoardGesture';

/** A press that moves less than this many stage pixels counts as a tap. */
const LEAST_DRAG = 10;

export interface Draggable {
  readonly layout: StageLayout;
  readonly gesture: BoardGesture;
  readonly canSend: (id: ServerId) => boolean;
  readonly selected?: ServerId | null;
}

interface Press {
  readonly from: ServerId;
  readonly at: Point;
  /** Whether a vertical swipe belongs to the page around this frame. */
  readonly mayScroll: boolean;
  becomes: 'tap' | 'drag' | 'scroll';
}

/** Returns where the pointer is during a drag, in the coordinates of `group`. */
export function useServerDrag(group: RefObject<SVGGElement | null>, draggable: Draggable): Point | null {
  const [pointer, setPointer] = useState<Point | null>(null);
  const latest = useLatest(draggable);
  useEffect(() => {
    const svg = group.current?.ownerSVGElement;
    if (!svg) return;
    let press: Press | null = null;
    let wasDrag = false;
    const pointOf = ({ clientX, clientY }: PointerEvent): Point => {
      // WebKit's `getScreenCTM` ignores CSS zoom, which slides use, so measure the stage's bounds instead.
      const { left, top, width } = group.current?.firstElementChild?.getBoundingClientRect() ?? new DOMRect();
      const scale = latest.current.layout.size.width / width;
      return { x: (clientX - left) * scale, y: (clientY - top) * scale };
    };
    const targetOf = (event: PointerEvent) => {
      const id = serverAt(latest.current.layout, pointOf(event), true);
      return id === press?.from ? null : id;
    };
    const end = (to: ServerId | null) => {
      const { gesture } = latest.current;
      wasDrag = press?.becomes === 'drag';
      if (press && wasDrag && to !== null) gesture.make({ type: 'talk', from: press.from, to });
      else if (wasDrag) gesture.begin(null);
      // The press focused a server, whose focus ring would otherwise appear at the next shortcut.
      if (wasDrag) svg.querySelector<SVGElement>(':focus')?.blur();
      press = null;
      setPointer(null);
    };
    const onDown = (event: PointerEvent) => {
      // A second finger cancels the drag.
      end(null);
      wasDrag = false;
      const { layout, canSend, selected, gesture } = latest.current;
      const at = pointOf(event);
      const from = serverAt(layout, at);
      if (from === null || !canSend(from) || event.button !== 0 || !event.isPrimary) return;
      const isChosen = from === selected || from === gesture.from;
      const mayScroll = event.pointerType !== 'mouse' && window.parent !== window && !isChosen;
      press = { from, at, mayScroll, becomes: 'tap' };
    };
    const onMove = (event: PointerEvent) => {
      if (press === null || event.buttons === 0 || !event.isPrimary) return;
      const at = pointOf(event);
      if (press.becomes !== 'drag') {
        const isVertical = Math.abs(at.y - press.at.y) > Math.abs(at.x - press.at.x);
        press.becomes = press.mayScroll && isVertical ? 'scroll' : 'tap';
        if (distance(at, press.at) < LEAST_DRAG) return;
        if (press.becomes === 'scroll') return end(null);
        press.becomes = 'drag';
        svg.setPointerCapture(event.pointerId);
        latest.current.gesture.begin(press.from);
      }
      setPointer(at);
      latest.current.gesture.pointAt(targetOf(event));
    };
    const onTouchMove = (event: TouchEvent) => {
      if (press !== null && press.becomes !== 'scroll' && event.cancelable) event.preventDefault();
    };
    // The click at the end of a drag must not select anything.
    const onClick = (event: MouseEvent) => {
      if (wasDrag && event.detail > 0) event.stopImmediatePropagation();
      wasDrag = false;
    };
    const ending = new AbortController();
    const { signal } = ending;
    svg.addEventListener('pointerdown', onDown, { signal });
    svg.addEventListener('pointermove', onMove, { signal });
    svg.addEventListener('pointerup', (event) => end(targetOf(event)), { signal });
    svg.addEventListener('pointercancel', () => end(null), { signal });
    svg.addEventListener('click', onClick, { signal, capture: true });
    svg.addEventListener('touchmove', onTouchMove, { signal, passive: false });
    return () => ending.abort();
  }, [group]);
  return pointer;
}
