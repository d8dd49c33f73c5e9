/** The keyboard shortcuts and swipes that move between a story's steps. */
import { useLayoutEffect } from 'react';
import { chapterActionForKey, type StoryKeys } from '../../steps/reader-keys';

export function useChapterKeys(keys: StoryKeys): void {
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const action = chapterActionForKey(event);
      if (action === null || document.querySelector('dialog[open]') !== null) return;
      event.preventDefault();
      keys[action]();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [keys]);
}

/** The shortest swipe in pixels, and the minimum ratio of horizontal to vertical movement. */
const SWIPE = 56;
const SIDEWAYS = 1.6;
/** Elements that use horizontal swipes themselves. */
const HANDLES_SWIPES = '.is-scrollable, .is-cutting, [role="slider"]';

/**
 * Goes forward on a swipe to the left, and back on one to the right.
 *
 * @returns a function that removes the listeners
 */
export function listenToSwipes(element: HTMLElement, { next, back }: Pick<StoryKeys, 'next' | 'back'>): () => void {
  let start: Touch | null = null;
  /** The horizontal distance in pixels, or 0 unless the movement is mostly horizontal. */
  const sideways = ({ changedTouches: [touch] }: TouchEvent): number => {
    if (start === null || touch === undefined) return 0;
    const [dx, dy] = [touch.clientX - start.clientX, touch.clientY - start.clientY];
    return Math.abs(dx) < SIDEWAYS * Math.abs(dy) ? 0 : dx;
  };
  const onStart = ({ touches, target }: TouchEvent) => {
    const isTaken = target instanceof Element && target.closest(HANDLES_SWIPES) !== null;
    // On a page that's zoomed in, a swipe pans instead.
    const isZoomed = (window.visualViewport?.scale ?? 1) > 1.05;
    start = touches.length === 1 && !isTaken && !isZoomed ? touches[0] : null;
  };
  const onMove = (event: TouchEvent) => {
    // Keeps the page from scrolling during a horizontal swipe. Unlike `preventTouchScroll`, this still lets an inner
    // element scroll sideways.
    if (event.cancelable && sideways(event) !== 0) event.preventDefault();
  };
  const onEnd = (event: TouchEvent) => {
    const dx = sideways(event);
    start = null;
    if (Math.abs(dx) < SWIPE) return;
    if (dx < 0) next();
    else back();
  };
  const ending = new AbortController();
  const { signal } = ending;
  element.addEventListener('touchstart', onStart, { signal, passive: true });
  element.addEventListener('touchmove', onMove, { signal, passive: false });
  element.addEventListener('touchend', onEnd, { signal });
  return () => ending.abort();
}
