import type { PointerEvent } from 'react';

/** A slider's handlers. They call `go` when the main button is pressed, and on every move until it's released. */
export const scrubbingHandlers = (go: (event: PointerEvent<HTMLElement>) => void) => ({
  onPointerDown(event: PointerEvent<HTMLElement>) {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    go(event);
  },
  onPointerMove(event: PointerEvent<HTMLElement>) {
    if (event.currentTarget.hasPointerCapture(event.pointerId)) go(event);
  },
});
