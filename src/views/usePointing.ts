import { useCallback, useEffect, useRef, useState } from 'react';
import type { PointedMark } from '../picture/stage/pointer/pointed-mark';
import type { PointHandler } from '../picture/stage/pointer/useStageEvents';
import { useAppState, useAppStore } from '../store';

/**
 * `DWELL` is how long the pointer must rest on a mark, and `QUIET` is how long hovering is ignored after the subject
 * changes. Both are in real milliseconds.
 */
const DWELL = 200;
const QUIET = 1000;
/**
 * During playback, pointing expires after this many milliseconds, so that an idle pointer doesn't hide what's
 * happening.
 */
const LONGEST = 5000;

/** Tracks the mark that the reader is pointing at. It resets when `subject`, such as the run or the step, changes. */
export function usePointing(subject: unknown): readonly [PointedMark | null, PointHandler] {
  const store = useAppStore();
  const isPlaying = useAppState(({ playback }) => playback.playing);
  const [pointed, setPointed] = useState<PointedMark | null>(null);
  const last = useRef({ name: 'null', timer: 0, quietUntil: 0, subject });
  useEffect(() => {
    const state = last.current;
    if (state.subject !== subject) Object.assign(state, { subject, quietUntil: store.now() + QUIET });
    setPointed(null);
    return () => clearTimeout(state.timer);
  }, [store, subject]);
  useEffect(() => {
    if (pointed === null || !isPlaying) return;
    const timer = setTimeout(() => setPointed(null), LONGEST);
    return () => clearTimeout(timer);
  }, [pointed, isPlaying]);
  const point = useCallback<PointHandler>(
    (mark, pressed) => {
      const state = last.current;
      const name = JSON.stringify(mark);
      if (!pressed && (name === state.name || (mark !== null && store.now() < state.quietUntil))) return;
      state.name = name;
      clearTimeout(state.timer);
      if (pressed) setPointed(mark);
      else state.timer = window.setTimeout(() => setPointed(mark), DWELL);
    },
    [store],
  );
  return [pointed, point];
}
