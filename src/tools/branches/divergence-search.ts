/**
 * Searches for the first difference between two traces, which may be hours away, in slices that leave time for frames.
 */
import type { Microseconds } from '../../engine/sim';
import { type RunDivergence, RunDivergenceSearch } from '../../engine/trace/compare-runs';
import { createLookaheadTrace } from '../../engine/trace/find-transitions';
import type { Trace } from '../../engine/trace/trace-types';

export interface DivergenceSearchProgress {
  readonly found: RunDivergence | null;
  /** If no difference was found, the time up to which the traces are equal. */
  readonly until: Microseconds;
  /** Whether the search is still running. */
  readonly isLooking: boolean;
}

/** The longest slice, in real milliseconds. */
const SLICE = 8;

export class BackgroundDivergenceSearch {
  private readonly search: RunDivergenceSearch;
  private goal: Microseconds = 0;
  private state: DivergenceSearchProgress = { found: null, until: 0, isLooking: false };
  private timer: ReturnType<typeof setTimeout> | undefined;
  private readonly listeners = new Set<() => void>();

  constructor(trace: Trace, other: Trace) {
    this.search = new RunDivergenceSearch(createLookaheadTrace(trace), createLookaheadTrace(other));
  }

  /** Searches up to `goal`. One slice runs immediately, and the rest run as long as there's a subscriber. */
  want(goal: Microseconds): void {
    if (goal <= this.goal) return;
    this.goal = goal;
    if (this.timer === undefined) this.look();
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    this.resume();
    return () => {
      this.listeners.delete(listener);
      if (this.listeners.size > 0) return;
      clearTimeout(this.timer);
      this.timer = undefined;
    };
  };

  readonly snapshot = (): DivergenceSearchProgress => this.state;

  private look(): void {
    const { search, goal } = this;
    const end = performance.now() + SLICE;
    search.searchTo(goal, () => performance.now() >= end);
    const { found, until } = search;
    this.state = { found, until: Math.min(until, goal), isLooking: found === null && until < goal };
    this.resume();
  }

  private resume(): void {
    if (!this.state.isLooking || this.timer !== undefined || this.listeners.size === 0) return;
    this.timer = setTimeout(() => {
      this.timer = undefined;
      this.look();
      for (const listener of this.listeners) listener();
    }, 0);
  }
}

/** Caches each trace's latest search, along with the trace that it was compared to. */
const known = new WeakMap<Trace, { readonly other: Trace; readonly search: BackgroundDivergenceSearch }>();

export function searchForDivergence(trace: Trace, other: Trace): BackgroundDivergenceSearch {
  const last = known.get(trace);
  if (last?.other === other) return last.search;
  const search = new BackgroundDivergenceSearch(trace, other);
  known.set(trace, { other, search });
  return search;
}
