/** Runs and fuzzes a user function, and holds the outcome. */
import { useEffect, useState } from 'react';
import { useAppStore } from '../../store';
import {
  type ConsoleLine,
  type FunctionFuzzResult,
  type UserFunctionSource,
  userFunctionDemoRun,
} from '../../user-code/rules';
import type { UserFunctionOutcome } from './UserFunctionOutcomeMessage';
import { useCodeRun } from './useCodeRun';
import { createUserFunctionCluster, toUserFunctionFault } from './user-function-cluster';
import { validateFuzzResult } from './validate-worker-output';

/** The number of random runs when fuzzing. */
const RUNS = 1000;

/**
 * Runs the reader's function, either in the cluster on stage or in a thousand random runs.
 *
 * @param isTrusted whether to play immediately. Code from a link is untrusted, so it waits for a click.
 */
export function useUserFunction(written: UserFunctionSource, isTrusted: boolean, onJudged: (isRight: boolean) => void) {
  const store = useAppStore();
  const { result, setResult, ran, setRan, thread, search, stop } = useCodeRun<UserFunctionOutcome>(written.source);
  const [printed, setPrinted] = useState<readonly ConsoleLine[]>([]);

  const [cluster] = useState(() =>
    createUserFunctionCluster(store, thread, { onFault: setResult, onPrinted: setPrinted }),
  );
  useEffect(cluster.start, []);
  const play = () => {
    stop();
    setRan(written.source);
    void cluster.play(written).then((started) => started && setResult({ type: 'playing', ...started }));
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, when the page opens.
  useEffect(() => {
    // The stage may still show the previous page's run.
    store.openRun(userFunctionDemoRun(written.id), 0);
    store.setAuto(true);
    if (isTrusted) play();
  }, []);

  /** Plays the run that the search found, or the demo run if the function passed. */
  const watch = (found: FunctionFuzzResult) => {
    if (found.type === 'failed') return;
    const run = 'run' in found ? found.run : undefined;
    const from = 'because' in found ? Math.max(0, found.because.at - 40_000) : 0;
    void cluster.play(written, run, from);
  };
  const hunt = () => {
    setRan(written.source);
    cluster.reset(written);
    setResult({ type: 'searching', done: 0, all: RUNS });
    const job = thread.start('fuzzUserFunction', [{ ...written, seed: 1, runs: RUNS }], {
      watch: (done) => setResult({ type: 'searching', done, all: RUNS }),
    });
    search.current = job;
    job.result
      .then(([told]) => {
        const found = validateFuzzResult(told);
        search.current = null;
        setResult(found);
        onJudged(found.type === 'right');
        watch(found);
      })
      .catch((error: Error) => error.name !== 'Canceled' && setResult(toUserFunctionFault(error)));
  };
  const isCurrent = ran === written.source;
  return { result: isCurrent ? result : null, printed: isCurrent ? printed : [], hunt, stop, watch, play };
}
