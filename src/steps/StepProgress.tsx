import './step-progress.css';
import type { PointerEvent } from 'react';
import { clamp } from '../engine/utils';
import { useTexts } from '../i18n';
import { preventTouchScroll } from '../picture/gestures/prevent-touch-scroll';

interface StepProgressProps {
  /** For each step, the title of the part that it begins, if it begins one. */
  readonly titles: readonly (string | undefined)[];
  readonly index: number;
  readonly onGo: (index: number) => void;
}

/** A progress bar for all the steps. The page's own shortcuts handle the arrow keys. */
export function StepProgress({ titles, index, onGo }: StepProgressProps) {
  const texts = useTexts().pages.story;
  const count = titles.length;
  const position = texts.progressValue(index + 1, count, titles.slice(0, index + 1).findLast(Boolean) ?? '');
  const go = ({ currentTarget, clientX }: PointerEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    onGo(clamp(Math.floor(((clientX - left) / width) * count), 0, count - 1));
  };
  return (
    <div
      ref={preventTouchScroll}
      className="step-progress"
      role="slider"
      tabIndex={0}
      title={position}
      aria-label={texts.progress}
      aria-valuemin={1}
      aria-valuemax={count}
      aria-valuenow={index + 1}
      aria-valuetext={position}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        go(event);
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) go(event);
      }}
    >
      <i style={{ width: `${(100 * (index + 1)) / count}%` }} />
    </div>
  );
}
