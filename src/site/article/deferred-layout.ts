/**
 * Keeps a slow phone from laying out the whole article while it loads. Sections below the reader only have an estimated
 * height (see `article.css`). Those above always have their real one, so a saved scroll position stays valid.
 */
import { browserAnimationFrames } from '../../steps/animation-clock';

/**
 * Whether the reader arrived by reloading or with Back or Forward, in which case the browser restores the scroll
 * position.
 */
export const isReturning = (): boolean =>
  (performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]).some(({ type }) => type !== 'navigate');

export function deferLayout(): void {
  // The browser needs real heights to scroll to an anchor or a saved position while the page loads.
  if (location.hash !== '' || isReturning()) return;
  const { classList } = document.documentElement;
  classList.add('is-deferring', 'is-opening');
  // Until `is-opening` is removed, only the introduction is laid out, which speeds up the first frame.
  const showAll = () => classList.remove('is-opening');
  browserAnimationFrames().requestFrame(() => setTimeout(showAll));
  document.addEventListener('DOMContentLoaded', showAll);
  addEventListener('hashchange', () => {
    const target = document.getElementById(location.hash.slice(1));
    const section = target?.closest('section');
    if (section && layOutThrough(section)) target?.scrollIntoView();
  });
}

/** Gives the sections up to this one their real heights, without moving it. Returns whether any were still deferred. */
export function layOutThrough(section: Element): boolean {
  const waiting = [...document.querySelectorAll('.is-deferring section:not(.is-reached)')];
  const reached = waiting.slice(0, waiting.indexOf(section) + 1);
  if (reached.length === 0) return false;
  const { top } = section.getBoundingClientRect();
  for (const one of reached) one.classList.add('is-reached');
  // Even scrolling by nothing would interrupt a swipe.
  const shift = Math.round(section.getBoundingClientRect().top - top);
  if (shift !== 0) scrollBy(0, shift);
  return true;
}
