import './magnified-slide.css';
import { type RefObject, useEffect } from 'react';

/** No projector has fewer rows than this, so a shorter window on a computer is one that the reader has zoomed in on. */
const SHORT = 480;

/** Scaling the slide down to fit such a window would undo the zoom, so it gets the single-column layout instead. */
export const isMagnified = (height: number): boolean =>
  height < SHORT && window === top && matchMedia('(pointer: fine)').matches;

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
