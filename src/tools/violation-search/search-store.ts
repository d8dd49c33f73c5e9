/** Searches for runs with a violation, one search at a time, using workers that stop when it ends. */
import { createStore } from 'zustand/vanilla';
import { counterexampleLength, type GuidedSearchInput, searchMovesPerRound, type ViolatingRun } from '../../lab';
import { createBrowserWorkerPool, JobCanceledError, type RunningJob, type WorkerPool } from '../../workers';

export type ViolationSearchState =
  | { readonly phase: 'idle' }
  | {
      readonly phase: 'hunting' | 'paused';
      /**
       * The number of actions tried. `situations` is the sum of the states seen in each round, and `rate` is the number
       * of actions tried per second of work.
       */
      readonly moves: number;
      readonly situations: number;
      readonly rate: number;
    }
  | { readonly phase: 'shrinking'; readonly actions: number }
  | { readonly phase: 'found'; readonly finding: ViolatingRun }
  | { readonly phase: 'none'; readonly moves: number }
  | { readonly phase: 'failed'; readonly reason: string };

/** With these limits, a search that finds nothing takes a few minutes on one core. */
const ROUNDS = 120;
const MOVES = 20_000;

type SearchTarget = Omit<GuidedSearchInput, 'round' | 'moves'>;

const roundsOf = (what: SearchTarget): GuidedSearchInput[] =>
  Array.from({ length: ROUNDS }, (_, round) => ({ ...what, round, moves: MOVES }));

/** How many moves a search makes if it finds nothing. */
export const totalSearchMoves = (what: SearchTarget): number =>
  roundsOf(what).reduce((sum, round) => sum + searchMovesPerRound(round), 0);

const PROGRESS_INTERVAL_MS = 150;

export interface ViolationSearchStore {
  state(): ViolationSearchState;
  subscribe(listener: () => void): () => void;
  start(what: SearchTarget): void;
  pause(): void;
  resume(): void;
  cancel(): void;
  /** What the latest search was for, or null if there hasn't been one. */
  searched(): SearchTarget | null;
}

/** @param now real time in milliseconds */
export function createViolationSearchStore(
  makePool: () => WorkerPool,
  now: () => number = () => performance.now(),
): ViolationSearchStore {
  const store = createStore<ViolationSearchState>(() => ({ phase: 'idle' }));
  let job: RunningJob<unknown> | null = null;
  let searched: SearchTarget | null = null;
  let tally = new Tally(now);

  const report = (next: ViolationSearchState): void => store.setState(next, true);

  const hunt = async (what: SearchTarget, pool: WorkerPool): Promise<ViolationSearchState> => {
    const count = tally;
    const search = pool.start('explore', roundsOf(what), {
      enough: ({ findings }) => findings.length > 0,
      watch: ({ moves, places }, round) => {
        if (count.note(round, moves, places)) report({ phase: 'hunting', ...count.sum() });
      },
      done: ({ moves, places }, round) => count.note(round, moves, places),
    });
    job = search;
    const findings = (await search.result).at(-1)?.findings ?? [];
    if (findings.length === 0) return { phase: 'none', moves: count.sum().moves };
    report({ phase: 'shrinking', actions: Math.min(...findings.map(counterexampleLength)) });
    const shrinking = pool.start('shrinkAll', [findings], {
      watch: ({ best }) => {
        if (count.isTime()) report({ phase: 'shrinking', actions: counterexampleLength(best) });
      },
    });
    job = shrinking;
    const [{ best }] = await shrinking.result;
    return { phase: 'found', finding: best };
  };

  return {
    state: store.getState,
    subscribe: store.subscribe,
    start(what) {
      job?.cancel();
      searched = what;
      tally = new Tally(now);
      report({ phase: 'hunting', ...tally.sum() });
      const pool = makePool();
      hunt(what, pool)
        .finally(pool.close)
        .then(report, (error: unknown) => {
          if (error instanceof JobCanceledError) return;
          report({ phase: 'failed', reason: error instanceof Error ? error.message : String(error) });
        });
    },
    pause() {
      if (store.getState().phase !== 'hunting') return;
      job?.pause();
      tally.stop();
      report({ phase: 'paused', ...tally.sum() });
    },
    resume() {
      if (store.getState().phase !== 'paused') return;
      tally.resume();
      job?.resume();
      report({ phase: 'hunting', ...tally.sum() });
    },
    cancel() {
      job?.cancel();
      report({ phase: 'idle' });
    },
    searched: () => searched,
  };
}

export const isSearchRunning = ({ phase }: ViolationSearchState): boolean =>
  phase === 'hunting' || phase === 'paused' || phase === 'shrinking';

/** Adds up the progress of all the rounds, and measures the speed. */
class Tally {
  private readonly moves: number[] = [];
  private readonly places: number[] = [];
  private readonly now: () => number;
  private since: number;
  private worked = 0;
  private isRunning = true;
  private reportedAt: number;

  constructor(now: () => number) {
    this.now = now;
    this.since = now();
    this.reportedAt = this.since;
  }

  /** Records a round's progress, and returns whether the next progress report is due. */
  note(round: number, moves: number, places: number): boolean {
    this.moves[round] = moves;
    this.places[round] = places;
    return this.isTime();
  }

  isTime(): boolean {
    if (!this.isRunning || this.now() - this.reportedAt < PROGRESS_INTERVAL_MS) return false;
    this.reportedAt = this.now();
    return true;
  }

  stop(): void {
    this.worked += this.now() - this.since;
    this.isRunning = false;
  }

  resume(): void {
    this.since = this.now();
    this.isRunning = true;
  }

  sum(): { moves: number; situations: number; rate: number } {
    const moves = total(this.moves);
    const seconds = (this.worked + (this.isRunning ? this.now() - this.since : 0)) / 1000;
    return { moves, situations: total(this.places), rate: seconds > 0.1 ? Math.round(moves / seconds) : 0 };
  }
}

const total = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + (number ?? 0), 0);

/** One store is shared by the whole page, so that a run that was found is still there when the panel opens again. */
export const violationSearchStore = createViolationSearchStore(createBrowserWorkerPool);
