/** The line whose details are open, and the search for a step that runs it. */

import { useEffect, useRef, useState } from 'react';
import { findStepRunning, type LineSearchResult } from '../../engine/listing/find-steps';
import type { ListingStep } from '../../engine/listing/listing-step';
import { readersLastMove } from '../../engine/sim';
import { useAppState, useAppStore } from '../../store';
import { useLatest } from '../../ui/useLatest';
import { showStep } from './algorithm-actions';

export interface LineSelection {
  readonly id: string | null;
  /** Whether playback will stop the next time that the line runs. */
  readonly isArmed: boolean;
  readonly result: LineSearchResult | null;
  /** Selects a line, and ends any search. */
  select(id: string | null): void;
  /** Plays to the next time that the line runs, or goes back to the last time. */
  search(direction: -1 | 1): void;
}

type State = Pick<LineSelection, 'id' | 'isArmed' | 'result'>;

const at = (id: string | null): State => ({ id, isArmed: false, result: null });

/** @param staysOpen keeps the details open when a search reaches the line, instead of making room for its reason */
export function useSelectedLine(staysOpen: boolean): LineSelection {
  const store = useAppStore();
  const trace = useAppState(({ session }) => session.trace);
  const isPlaying = useAppState(({ playback }) => playback.playing);
  const [state, setState] = useState(at(null));
  const { id, isArmed } = state;
  const arrive = useLatest((step: ListingStep, line: string) => {
    setState(at(staysOpen ? line : null));
    showStep(store, step, line);
  });
  // A reader's action can change when the line next runs, so repeat a pending search whenever the trace changes.
  useEffect(() => {
    if (!isArmed || !isPlaying || id === null) return;
    const result = findStepRunning(trace, store.time(), 1, id);
    const { step } = result;
    setState({ id, isArmed, result });
    if (step === undefined) return;
    const onArrive = () => arrive.current(step, id);
    return store.playTo({ until: step.transition.at, hurries: true, waits: true, onArrive });
  }, [store, trace, isArmed, isPlaying, id]);
  const lastRun = useRef(store.getState().session.run);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the reader's action resumes a search, not a pause.
  useEffect(() => {
    const { run } = store.getState().session;
    const { config, actions } = lastRun.current;
    lastRun.current = run;
    const hasActed = run.config === config && readersLastMove(run)?.actions.some((one) => !actions.includes(one));
    // Undo, another run, or another Raft group ends the search, which would otherwise start playback unasked.
    if (!hasActed) setState(at(id));
    else if (isArmed && id !== null && findStepRunning(trace, store.time(), 1, id).step !== undefined) search(1);
  }, [trace]);
  const search = (direction: -1 | 1) => {
    if (id === null) return;
    const result = findStepRunning(trace, store.time(), direction, id);
    if (result.step !== undefined && (direction < 0 || store.isMotionReduced())) return arrive.current(result.step, id);
    setState({ id, isArmed: direction > 0, result });
    if (result.step !== undefined) store.play();
  };
  return { ...state, select: (line) => setState(at(line)), search };
}
