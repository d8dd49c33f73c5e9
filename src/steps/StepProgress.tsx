import { scrubbingHandlers } from '../ui/pointer-scrubbing';
import './step-progress.css';
import type { KeyboardEvent, PointerEvent } from 'react';
import { clamp } from '../engine/utils';
import { useTexts } from '../i18n';
import { preventTouchScroll } from '../picture/gestures/prevent-touch-scroll';
import { chapterActionForKey } from './reader-keys';

interface StepProgressProps {
  /** For each step, the title of the part that it begins, if it begins one. */
  readonly titles: readonly (string | undefined)[];
  readonly index: number;
  readonly onGo: (index: number) => void;
  /** Whether the bar handles the arrow keys itself, because its page has no shortcuts for moving between steps. */
  readonly handlesKeys: boolean;
}

/** A progress bar for all the steps, which also works as a slider. */
export function StepProgress({ titles, index, onGo, handlesKeys }: StepProgressProps) {
  const texts = useTexts().pages.story;
  const count = titles.length;
  const position = texts.progressValue(index + 1, count, titles.slice(0, index + 1).findLast(Boolean) ?? '');
  const go = ({ currentTarget, clientX }: PointerEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    onGo(clamp(Math.floor(((clientX - left) / width) * count), 0, count - 1));
  };
  const goByKey = (event: KeyboardEvent) => {
    const action = chapterActionForKey(event.nativeEvent);
    if (action === null) return;
    event.preventDefault();
    onGo(clamp({ next: index + 1, back: index - 1, first: 0, last: count - 1 }[action], 0, count - 1));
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
      onKeyDown={handlesKeys ? goByKey : undefined}
      {...scrubbingHandlers(go)}
    >
      <i style={{ width: `${(100 * (index + 1)) / count}%` }} />
    </div>
  );
}
