import { type ReactNode, useEffect, useState } from 'react';
import { findStepRunning, type LineSearchResult, SEARCH_SECONDS } from '../../engine/listing/find-steps';
import type { AnyLine } from '../../engine/listing/interpreter';
import { ALGORITHM_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { Button } from '../../ui';
import { showStep } from './algorithm-actions';

/** Buttons that play to the next time a line runs, or go back to the last time. `children` share their row. */
export function LineSearch({ line, children }: { readonly line: AnyLine; readonly children: ReactNode }) {
  const store = useAppStore();
  const words = useTexts(ALGORITHM_TEXTS);
  const trace = useAppState(({ session }) => session.trace);
  const isPlaying = useAppState(({ playback }) => playback.playing);
  const [isArmed, setArmed] = useState(false);
  const [result, setResult] = useState<LineSearchResult | null>(null);
  // A reader's action can change when the line next runs, so repeat a pending search whenever the trace changes.
  useEffect(() => {
    if (!isArmed || !isPlaying) return;
    const found = findStepRunning(trace, store.time(), 1, line.id);
    const { step } = found;
    setResult(found);
    if (step === undefined) return;
    const onArrive = () => {
      setArmed(false);
      showStep(store, step);
    };
    return store.playTo({ until: step.transition.at, hurries: true, waits: true, onArrive });
  }, [store, trace, isArmed, isPlaying, line.id]);
  const search = (direction: -1 | 1) => {
    const found = findStepRunning(trace, store.time(), direction, line.id);
    const jumps = direction < 0 || (found.step !== undefined && store.isMotionReduced());
    setResult(found);
    setArmed(!jumps);
    if (found.step === undefined) return;
    if (jumps) showStep(store, found.step);
    else store.play();
  };
  const disarm = () => {
    setArmed(false);
    setResult(null);
  };
  const status = ({ step, skipped }: LineSearchResult) => {
    if (step !== undefined) return isArmed && words.waiting;
    const isCondition = line.when !== undefined;
    return [
      isArmed ? words.notSoon(SEARCH_SECONDS.forward, isCondition) : words.notLately(SEARCH_SECONDS.back, isCondition),
      skipped ? words.skipped(words.extensions[skipped]) : words.recipes[line.id],
    ].join(' ');
  };
  return (
    <>
      <div className="algorithm__links">
        <Button disabled={line.isOff} aria-pressed={isArmed} onClick={isArmed ? disarm : () => search(1)}>
          {words.stopNext}
        </Button>
        <Button onClick={() => search(-1)}>{words.showLast}</Button>
        {children}
      </div>
      <p role="status">{result && status(result)}</p>
    </>
  );
}
