/**
 * Prevents the browser's default handling of touch moves on the element. Otherwise, Chromium ignores the next tap for
 * half a second, as if that tap were stopping a scroll. This also works as a React `ref`.
 *
 * @param sideways whether to prevent only horizontal moves, so that vertical ones still scroll the page
 * @returns a function that removes the listeners
 */
export function preventTouchScroll(element: HTMLElement | null, sideways = false): (() => void) | undefined {
  if (element === null) return undefined;
  let start: Touch | undefined;
  const ending = new AbortController();
  const { signal } = ending;
  const onStart = ({ touches }: TouchEvent) => {
    start = touches[0];
  };
  const onMove = (event: TouchEvent) => {
    const [touch] = event.changedTouches;
    const isUpright =
      start !== undefined && Math.abs(touch.clientY - start.clientY) > Math.abs(touch.clientX - start.clientX);
    if (event.cancelable && !(sideways && (isUpright || event.touches.length > 1))) event.preventDefault();
  };
  element.addEventListener('touchstart', onStart, { signal, passive: true });
  element.addEventListener('touchmove', onMove, { signal, passive: false });
  return () => ending.abort();
}
