import type { KeyboardEvent } from 'react';

/** A key handler for a row of `count` buttons, which moves the focus from the `current` one. */
export const rovingFocusHandler = (current: number, count: number) => (event: KeyboardEvent) => {
  const [before, after] = [Math.max(0, current - 1), Math.min(count - 1, current + 1)];
  const targets = { ArrowLeft: before, ArrowUp: before, ArrowRight: after, ArrowDown: after, Home: 0, End: count - 1 };
  const next = targets[event.key as keyof typeof targets];
  if (count === 0 || next === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  event.currentTarget.querySelectorAll('button')[next].focus();
};
