/** Runs the current experiment on workers and stores its results. Continues while the user visits other pages. */
import { createStore } from 'zustand/vanilla';
import {
  type Experiment,
  experimentSeriesOf,
  splitIntoTrialBatches,
  type TrialBatch,
  type TrialOutcome,
} from '../../lab';
import type { StorageArea } from '../../store/browser-storage';
import type { RunningJob, WorkerPool } from '../../workers';
import {
  clearExperimentResults,
  contiguousTrialOutcomes,
  loadExperimentResults,
  saveExperimentResults,
} from './saved-results';

type Status = 'idle' | 'running' | 'paused' | 'done' | 'broken';

export interface ExperimentRunnerState {
  readonly experiment: Experiment;
  /** The finished trials of each series, in order. A new array on each change. */
  readonly results: readonly (readonly TrialOutcome[])[];
  readonly status: Status;
  readonly done: number;
  readonly total: number;
  /** The estimated time left in seconds. Null if it isn't known yet or no trials are running. */
  readonly remaining: number | null;
  /** Whether an unfinished experiment's results were restored from an earlier visit. */
  readonly wasKept: boolean;
  readonly error: string | null;
}

export interface ExperimentRunner {
  getState(): ExperimentRunnerState;
  subscribe(listener: () => void): () => void;
  /** Loads another experiment with its saved results. Does nothing if it is already loaded. */
  open(experiment: Experiment): void;
  /** Runs the missing trials. */
  run(): void;
  pause(): void;
  /** Stops running; the results stay. */
  cancel(): void;
  /** Deletes the results. */
  clear(): void;
  /** Saves the results now, because the page may be about to close. */
  save(): void;
}

/** How often the results are shown and saved, in real milliseconds. */
const SHOW_MS = 150;
const KEEP_MS = 3000;

/** @param openPool creates the workers on first use */
export function createExperimentRunner(
  first: Experiment,
  openPool: () => Promise<WorkerPool> = loadPool,
  store: StorageArea = 'localStorage',
): ExperimentRunner {
  let pool: Promise<WorkerPool> | null = null;
  /** Increases whenever a job is requested or canceled, so that a stale request can be ignored. */
  let turn = 0;
  let job: RunningJob<readonly TrialOutcome[]> | null = null;
  let results: TrialOutcome[][] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  let keptAt = 0;
  let clock = { startedAt: 0, doneBefore: 0 };

  const fresh = (experiment: Experiment): ExperimentRunnerState => {
    const saved = loadExperimentResults(store, experiment);
    const lines = experimentSeriesOf(experiment);
    results = lines.map(({ index }) => saved?.[index] ?? []);
    const total = lines.reduce((sum, { trials }) => sum + trials, 0);
    const done = countOf(results);
    const status = done === total ? 'done' : 'idle';
    const none = { remaining: null, error: null };
    return { experiment, results: copyOf(results), status, done, total, wasKept: done > 0 && done < total, ...none };
  };

  const { getState, setState: set, subscribe } = createStore(() => fresh(first));

  const save = (): void => {
    keptAt = performance.now();
    saveExperimentResults(store, getState().experiment, results);
  };

  const show = (): void => {
    clearTimeout(timer);
    timer = undefined;
    const done = countOf(results);
    const made = done - clock.doneBefore;
    const seconds = (performance.now() - clock.startedAt) / 1000;
    const remaining = made > 0 && seconds > 0.5 ? (seconds / made) * (getState().total - done) : null;
    set({ results: copyOf(results), done, remaining });
    if (performance.now() - keptAt > KEEP_MS) save();
  };

  const take = (line: number, outcomes: readonly TrialOutcome[]): void => {
    for (const outcome of outcomes) results[line][outcome.trial] = outcome;
    timer ??= setTimeout(show, SHOW_MS);
  };

  const startClock = (): void => {
    clock = { startedAt: performance.now(), doneBefore: countOf(results) };
  };

  const end = (status: Status, error: string | null = null): void => {
    job = null;
    show();
    set({ status, error, remaining: null });
    save();
  };

  const start = (): void => {
    // Rerun everything after the first missing trial. That repeats only a few trials, and they're deterministic.
    results = results.map(contiguousTrialOutcomes);
    const shares = splitIntoTrialBatches(
      getState().experiment,
      results.map((outcomes) => outcomes.length),
    );
    startClock();
    set({ status: 'running', wasKept: false, error: null });
    const mine = ++turn;
    pool ??= openPool();
    pool.then(
      (open) => {
        if (turn === mine) begin(open, shares);
      },
      (error: unknown) => {
        pool = null;
        if (turn === mine) end('broken', messageOf(error));
      },
    );
  };

  const begin = (open: WorkerPool, shares: readonly TrialBatch[]): void => {
    const receive = (outcomes: readonly TrialOutcome[], share: number): void => {
      if (job === mine) take(shares[share].line, outcomes);
    };
    const mine = open.start('doTrials', shares, { watch: receive, done: receive });
    job = mine;
    if (getState().status === 'paused') mine.pause();
    mine.result.then(
      () => {
        if (job === mine) end('done');
      },
      (error: unknown) => {
        if (job === mine) end('broken', messageOf(error));
      },
    );
  };

  const cancel = (): void => {
    turn++;
    // Clear `job` before canceling it, so that its rejection is ignored.
    const running = job;
    job = null;
    running?.cancel();
    if (getState().status === 'running' || getState().status === 'paused') end('idle');
  };

  return {
    getState,
    subscribe,
    open: (experiment) => {
      if (JSON.stringify(experiment) === JSON.stringify(getState().experiment)) return;
      cancel();
      clearTimeout(timer);
      timer = undefined;
      set(fresh(experiment));
    },
    run: () => {
      if (getState().status === 'running') return;
      if (getState().status === 'paused') {
        job?.resume();
        startClock();
        set({ status: 'running' });
      } else if (getState().done < getState().total) start();
    },
    pause: () => {
      if (getState().status !== 'running') return;
      job?.pause();
      show();
      set({ status: 'paused', remaining: null });
      save();
    },
    cancel,
    clear: () => {
      cancel();
      results = results.map(() => []);
      set({ results: copyOf(results), done: 0, status: 'idle', wasKept: false, error: null });
      clearExperimentResults(store, getState().experiment);
    },
    save: () => {
      if (getState().done > 0) save();
    },
  };
}

const countOf = (results: readonly (readonly TrialOutcome[])[]): number =>
  results.reduce((sum, outcomes) => sum + outcomes.reduce((count) => count + 1, 0), 0);

/** The finished trials, without gaps. */
const copyOf = (results: readonly (readonly TrialOutcome[])[]): TrialOutcome[][] =>
  results.map((outcomes) => outcomes.filter((outcome) => outcome !== undefined));

async function loadPool(): Promise<WorkerPool> {
  return (await import('../../workers')).createBrowserWorkerPool();
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
