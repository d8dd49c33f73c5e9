/** Plays a cluster whose servers make their decisions with the reader's function, even after the reader intervenes. */
import { type Microseconds, type Run, SECOND } from '../../engine/sim';
import type { AppState, AppStore } from '../../store';
import {
  type ConsoleLine,
  type UserCodeFailedResult,
  type UserFunctionCallReport,
  type UserFunctionSource,
  userFunctionDemoRun,
} from '../../user-code/rules';
import type { WorkerPool } from '../../workers';
import { userCodeWorkerFaultOf } from './user-code-worker';
import {
  isUserCodeFailedResult,
  isUserFunctionCallReport,
  isValidConsoleOutput,
  validateRunFromWorker,
} from './validate-worker-output';

/** How far beyond the play head the worker simulates with the function. */
const LOOKAHEAD = 10 * SECOND;
const NEAR = 4 * SECOND;

/** Why the function is no longer being called. `lost` means that the worker didn't give a valid answer. */
export type UserFunctionFault = UserCodeFailedResult | { readonly type: 'lost' };

export function toUserFunctionFault(error: Error): UserFunctionFault {
  const fault = userCodeWorkerFaultOf(error);
  return fault === 'lost' ? { type: fault } : { type: 'failed', error: fault };
}

interface Listeners {
  onFault(fault: UserFunctionFault): void;
  /** Called with everything that the function prints in the current run. */
  onPrinted(lines: readonly ConsoleLine[]): void;
}

/** `call` reports mistakes in the code, such as reading a field that does not exist. */
type StartResult = { readonly call: UserFunctionCallReport | null } | null;

export interface UserFunctionCluster {
  /** Plays a new cluster, or the given run, with this function. Resolves to null if it couldn't start. */
  play(written: UserFunctionSource, run?: Run, from?: Microseconds): Promise<StartResult>;
  /** Shows a new cluster that hasn't started yet, discarding everything from the previous function. */
  reset(written: UserFunctionSource): void;
  /** Keeps the worker simulating ahead of the play head. Returns a function that stops it. */
  start(): () => void;
}

/** The run without the decisions that the function made in it. */
const withoutAnswers = (run: Run): Run => ({
  ...run,
  actions: run.actions.filter(({ action }) => action.type !== 'decide'),
});

export function createUserFunctionCluster(
  store: AppStore,
  thread: WorkerPool,
  { onFault, onPrinted }: Listeners,
): UserFunctionCluster {
  let written: UserFunctionSource | null = null;
  /** The run that the worker recorded last, and the time up to which it's recorded. */
  let recorded: { readonly run: unknown; readonly until: Microseconds } = { run: null, until: 0 };
  let turn = 0;

  const record = async (run: Run, from: Microseconds, show: (run: Run) => void): Promise<StartResult> => {
    const mine = ++turn;
    const until = from + LOOKAHEAD;
    const input = { ...(written as UserFunctionSource), run: withoutAnswers(run), until };
    try {
      const [found] = await thread.start('recordUserFunction', [input]).result;
      if (mine !== turn) return null;
      if (found.type === 'played') {
        const checked = validateRunFromWorker(found.run);
        if (checked === null) return null;
        recorded = { run: checked, until };
        onPrinted([...found.printed].filter(isValidConsoleOutput));
        show(checked);
        return { call: found.call !== null && isUserFunctionCallReport(found.call) ? found.call : null };
      }
      onFault(isUserCodeFailedResult(found) ? found : { type: 'lost' });
    } catch (error) {
      if (mine !== turn) return null;
      onFault(toUserFunctionFault(error as Error));
    }
    store.pause();
    return null;
  };

  const keepAhead = ({ session, playback }: AppState) => {
    if (written === null) return;
    const isOther = session.run !== recorded.run;
    if (!isOther && playback.time < recorded.until - NEAR) return;
    // Until the worker answers, this run is not sent again.
    recorded = { run: session.run, until: Number.POSITIVE_INFINITY };
    void record(session.run as Run, playback.time, store.amend);
  };

  return {
    play: (next, run = userFunctionDemoRun(next.id), from = 0) => {
      written = next;
      recorded = { run: store.getState().session.run, until: Number.POSITIVE_INFINITY };
      return record(run, from, (found) => {
        store.openRun(found, from);
        store.play();
      });
    },
    reset: (next) => {
      turn++;
      written = null;
      onPrinted([]);
      store.showPanel(null);
      store.openRun(userFunctionDemoRun(next.id), 0);
      // Marks the start as recorded, so that the function first runs when the reader plays or acts.
      recorded = { run: store.getState().session.run, until: NEAR + 1 };
      written = next;
    },
    start: () => {
      const stop = store.subscribe(keepAhead);
      return () => {
        turn++;
        stop();
      };
    },
  };
}
