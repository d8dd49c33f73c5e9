/** What the reader has chosen in the sequence diagram. The diagram and its export dialog share it. */

import { useEffect } from 'react';
import { createStore } from 'zustand/vanilla';
import type { Microseconds } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import { memoize } from '../../engine/utils';
import type { SequenceRow } from '../../picture/sequence/sequence-types';
import { type AppStore, useAppStore } from '../../store';
import { useStoreSelector } from '../../ui/useStoreSelector';

/** How many earlier transitions are read at first. It bounds the cost of a frame, however long the run is. */
export const HISTORY = 4000;

export interface SequenceChoices {
  readonly trace: Trace | null;
  /** The keys of the expanded folds. */
  readonly opened: readonly string[];
  readonly history: number;
  /** The period whose rows stay while the reader selects earlier ones. */
  readonly since: Microseconds;
  readonly seen: Microseconds;
  readonly picked: SequenceRow | null;
}

const NONE: SequenceChoices = { trace: null, opened: [], history: HISTORY, since: 0, seen: 0, picked: null };

const choicesOf = memoize((_: AppStore) => createStore<SequenceChoices>(() => NONE));

export function useSequenceChoices(trace: Trace): [SequenceChoices, (choices: SequenceChoices) => void] {
  const store = useAppStore();
  const shared = choicesOf(store);
  useEffect(
    () => () => {
      // A change of layout also unmounts the diagram, but only closing it starts over.
      if (store.getState().view.sideView !== 'diagram') shared.setState(NONE);
    },
    [store, shared],
  );
  const saved = useStoreSelector(shared);
  return [saved.trace === trace ? saved : { ...NONE, trace, opened: saved.opened }, shared.setState];
}
