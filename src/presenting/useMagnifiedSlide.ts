import './magnified-slide.css';
import { type RefObject, useEffect } from 'react';

/** No projector has fewer rows than this, so a shorter window on a computer is one that the reader has zoomed in on. */
const SHORT = 480;
/** The size of a 1920 × 1080 screen at 200%. Windows of laptops with dense screens are wider. */
const DOUBLED = { width: 1000, height: 600 };
/** An instructor who reads the site at a smaller zoom than this still wants the whole slide on the projector. */
const LEAST_ZOOM = 1.75;

/** Whether the reader has zoomed in. Scaling the slide to fit would undo that, so it gets the single-column layout instead. */
export const isMagnified = (): boolean =>
  window === top &&
  matchMedia('(pointer: fine)').matches &&
  (innerHeight < SHORT ||
    (devicePixelRatio >= 2 && innerWidth < DOUBLED.width && innerHeight < DOUBLED.height) ||
    // Chromium and Safari measure the window's outside without the zoom.
    Math.min(outerWidth / innerWidth, outerHeight / innerHeight) >= LEAST_ZOOM);

const ARROWS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 };
/** How far an arrow key scrolls, in pixels. */
const LINE = 60;

/**
 * Shows each step from its top, and lets the vertical arrows scroll it. Past its end, they change the step as usual,
 * because some clickers send them.
 */
export function useMagnifiedSlide(box: RefObject<HTMLElement | null>, isOn: boolean, step: unknown): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the slide shows the step.
  useEffect(() => {
    const slide = isOn ? box.current?.querySelector('.slide') : null;
    if (!slide) return;
    slide.scrollTop = 0;
    const onKeyDown = (event: KeyboardEvent) => {
      const isTaken =
        event.target instanceof Element && event.target.closest('dialog, input, select, textarea, [role=menu]');
      if (!(event.key in ARROWS) || isTaken || event.shiftKey) return;
      const before = slide.scrollTop;
      slide.scrollTop += ARROWS[event.key] * LINE;
      if (slide.scrollTop === before) return;
      event.preventDefault();
      event.stopPropagation();
    };
    addEventListener('keydown', onKeyDown, true);
    return () => removeEventListener('keydown', onKeyDown, true);
  }, [box, isOn, step]);
}
