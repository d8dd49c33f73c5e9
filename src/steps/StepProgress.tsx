import './step-progress.css';
import type { PointerEvent } from 'react';
import { useTexts } from '../i18n';
import { preventTouchScroll } from '../picture/gestures/prevent-touch-scroll';

interface StepProgressProps {
  /** For each step, the title of the part that it begins, if it begins one. */
  readonly titles: readonly (string | undefined)[];
  readonly index: number;
  readonly onGo: (index: number) => void;
}

/** One bar over all steps, divided into parts. Its arrow keys are the shortcuts of the page. */
export function StepProgress({ titles, index, onGo }: StepProgressProps) {
  const texts = useTexts().pages.story;
  const firsts = titles.flatMap((title, i) => (i === 0 || title !== undefined ? [i] : []));
  const parts = firsts.map((first, i) => ({ first, count: (firsts[i + 1] ?? titles.length) - first }));
  const current = firsts.findLast((first) => first <= index) ?? 0;
  const go = ({ currentTarget, clientX }: PointerEvent) => {
    const lefts = [...currentTarget.querySelectorAll('i')].map((step) => step.getBoundingClientRect().left);
    const step = lefts.findLastIndex((left) => left <= clientX);
    onGo(Math.max(0, step));
  };
  return (
    <div
      ref={preventTouchScroll}
      className="step-progress"
      role="slider"
      tabIndex={0}
      aria-label={texts.progress}
      aria-valuemin={1}
      aria-valuemax={titles.length}
      aria-valuenow={index + 1}
      aria-valuetext={texts.progressValue(index + 1, titles.length, titles[current] ?? '')}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        go(event);
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) go(event);
      }}
    >
      {parts.map(({ first, count }) => (
        <div key={first} className={first === current ? 'is-current' : undefined} style={{ flexGrow: count }}>
          <div className="step-progress__steps">
            {Array.from({ length: count }, (_, i) => first + i).map((step) => (
              <i key={step} className={step <= index ? 'is-seen' : undefined} />
            ))}
          </div>
          <p>
            {titles[first]}
            {first === current && <span dir="ltr">{`${index + 1} / ${titles.length}`}</span>}
          </p>
        </div>
      ))}
    </div>
  );
}
