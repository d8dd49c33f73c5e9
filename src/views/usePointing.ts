import { useCallback, useEffect, useRef, useState } from 'react';
import type { PointedMark } from '../picture/stage/pointer/pointed-mark';
import type { PointHandler } from '../picture/stage/pointer/useStageEvents';
import { useAppState, useAppStore } from '../store';

/** In real milliseconds: how long the pointer must rest, and how long it is ignored after the subject has changed. */
const DWELL = 200;
const QUIET = 1000;
/** A pointer that was merely left somewhere must not hide what happens. */
const LONGEST = 5000;

/** The mark that the reader points at. It is forgotten when `subject` changes, such as the run or the step. */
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
