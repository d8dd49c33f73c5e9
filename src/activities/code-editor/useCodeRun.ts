/** What the editors for a function and for a whole protocol share while they run the reader's code. */
import { useEffect, useRef, useState } from 'react';
import { useAppState, useAppStore } from '../../store';
import { createUserCodeWorker } from './user-code-worker';

/** Holds the worker, its search, and the latest result. Editing the code cancels the search. */
export function useCodeRun<Result extends { readonly type: string }>(source: string) {
  const store = useAppStore();
  const [result, setResult] = useState<Result | null>(null);
  /** The code that's on stage, which `result` is about. */
  const [ran, setRan] = useState<string | null>(null);
  const [thread] = useState(createUserCodeWorker);
  const search = useRef<{ cancel(): void }>(null);
  useEffect(
    () => () => {
      thread.close();
      store.pause();
    },
    [thread, store],
  );
  const stop = () => {
    search.current?.cancel();
    search.current = null;
    setResult(null);
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: when the text changes.
  useEffect(() => {
    if (search.current !== null) stop();
  }, [source]);
  // The stage's notice of a violation would repeat the result.
  const isTwice =
    useAppState(({ view }) => view.notice?.type === 'broken') && result?.type === 'broken' && ran === source;
  useEffect(() => {
    if (isTwice) store.dismissNotice();
  }, [isTwice, store]);
  return { result, setResult, ran, setRan, thread, search, stop };
}
