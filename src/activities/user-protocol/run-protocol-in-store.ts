/**
 * Runs the user's protocol in a worker and records its results, for the current run and for the branch being compared.
 */

import { cacheRecordedCalls, recordedCallsOf } from '../../engine/protocols/user-defined/recorded-call-cache';
import { hasServerStarted } from '../../engine/protocols/user-defined/user-protocol-kit';
import { decompressUserCode } from '../../engine/share/compress-text';
import { type AnyRun, type Microseconds, SECOND } from '../../engine/sim';
import { type AppState, type AppStore, comparedBranch } from '../../store';
import type { WorkerPool } from '../../workers';
import { userCodeWorkerFaultOf } from '../code-editor/user-code-worker';
import type { UserProtocolFault } from './draft-and-consent';
import { validateUserProtocolWorkerOutput } from './validate-worker-output';

/**
 * How far ahead of the play head to record, and how close it can get before recording more. Exporting a video needs the
 * next eight seconds.
 */
const LOOKAHEAD = 12 * SECOND;
const NEAR = 8 * SECOND;

/** Starts recording, and returns a function that stops it. */
export function runUserProtocolInStore(
  store: AppStore,
  thread: WorkerPool,
  onFault: (fault: UserProtocolFault) => void,
): () => void {
  let isBusy = false;
  /** The runs whose code has failed, so there's nothing more to record for them. */
  const ended = new Set<AnyRun>();

  const record = async (run: AnyRun, until: Microseconds): Promise<UserProtocolFault | null> => {
    const since = recordedCallsOf(run).until;
    const source = decompressUserCode(run.config.code ?? '') ?? '';
    const [output] = await thread.start('recordUserProtocol', [{ run, source, since, until }]).result;
    const { error, ...known } = validateUserProtocolWorkerOutput(run, output);
    cacheRecordedCalls(known, since);
    return error;
  };

  /**
   * The next run that needs more recording. Only runs with the current run's code qualify, because that's the code that
   * the reader has allowed.
   */
  const nextOf = (state: AppState): AnyRun | undefined => {
    const { run } = state.session;
    const time = store.goal() ?? store.time();
    return [run, comparedBranch(state)?.run ?? run].find(
      (one) =>
        run.config.code !== undefined &&
        one.config.code === run.config.code &&
        !ended.has(one) &&
        time >= recordedCallsOf(one).until - NEAR,
    );
  };

  const follow = () => {
    const { run, trace } = store.getState().session;
    // Undoing an early action can restore a trace that was built before the start of the run had been recorded.
    if (trace.horizon === 0 && recordedCallsOf(run).until >= 0 && !hasServerStarted(trace.head.hosts[0] as never))
      store.amend(run);
    const next = isBusy ? undefined : nextOf(store.getState());
    if (next === undefined) return;
    isBusy = true;
    const go = (fault: UserProtocolFault | null) => {
      isBusy = false;
      if (fault !== null) ended.add(next);
      // The reader may have changed the run in the meantime.
      if (store.getState().session.run !== run) follow();
      else {
        store.amend(run);
        if (fault !== null) onFault(fault);
      }
    };
    record(next, (store.goal() ?? store.time()) + LOOKAHEAD).then(
      go,
      (error: Error) => error.name !== 'Canceled' && go(userCodeWorkerFaultOf(error)),
    );
  };
  const stop = store.subscribe(follow);
  follow();
  return stop;
}
