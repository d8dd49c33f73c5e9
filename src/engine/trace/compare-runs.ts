/** Compares two runs, to find where they diverge and how they differ at a given time. */
import { type Entry, entryAt, type Log, type LogIndex, type ServerId } from '../cluster-model';
import { type AnyRun, type AnyTransition, earliestDivergenceTime, type Microseconds, SECOND } from '../sim';
import type { Frame, ServerView } from './frame-types';
import { extendTrace, transitionsBetween } from './trace-operations';
import type { Trace } from './trace-types';

/** Where two runs diverge: the first transition that only one of them has, or that differs. */
export interface RunDivergence {
  readonly at: Microseconds;
  /** The transition in each run, or null if that run has none at that time. */
  readonly a: AnyTransition | null;
  readonly b: AnyTransition | null;
}

const SLICE: Microseconds = SECOND / 4;

/** Finds where two runs first differ. Runs can be very long, so the search can stop and resume. */
export class RunDivergenceSearch {
  /** Null until a difference is found. */
  found: RunDivergence | null = null;
  /** Both runs are equal up to this time. Starts with the part that the runs share. */
  until: Microseconds;
  private readonly a: Trace;
  private readonly b: Trace;

  constructor(a: Trace, b: Trace) {
    this.a = a;
    this.b = b;
    this.until = earliestDivergenceTime(a.run, b.run) - 1;
  }

  /**
   * Searches up to a time, until there is a difference, or until `isOver` returns true. Simulates both traces that far.
   */
  searchTo(upTo: Microseconds, isOver: () => boolean = () => false): void {
    const { a, b } = this;
    const start = Math.min(this.until, upTo);
    // The shared part is not compared, but may still have to be simulated.
    for (const trace of [a, b]) {
      while (trace.horizon < start) {
        extendTrace(trace, Math.min(start, trace.horizon + SLICE));
        if (isOver()) return;
      }
    }
    while (this.until < upTo && this.found === null) {
      const next = Math.min(upTo, this.until + SLICE);
      this.found = differenceIn(transitionsBetween(a, this.until, next), transitionsBetween(b, this.until, next));
      this.until = this.found === null ? next : this.found.at - 1;
      if (isOver()) return;
    }
  }
}

function differenceIn(ofA: readonly AnyTransition[], ofB: readonly AnyTransition[]): RunDivergence | null {
  for (let i = 0; i < Math.max(ofA.length, ofB.length); i++) {
    const a = ofA[i] ?? null;
    const b = ofB[i] ?? null;
    if (a !== null && b !== null && isSameTransition(a, b)) continue;
    const at = Math.min(a?.at ?? Number.POSITIVE_INFINITY, b?.at ?? Number.POSITIVE_INFINITY);
    return { at, a: a?.at === at ? a : null, b: b?.at === at ? b : null };
  }
  return null;
}

/** Whether the same thing happened, with the same result. */
function isSameTransition(a: AnyTransition, b: AnyTransition): boolean {
  return a.at === b.at && a.kind === b.kind && a.server === b.server && isSame(a, b);
}

/**
 * The fields to ignore, because they link to an entry's whole history or to earlier state that's already been compared.
 */
const CHAINS: ReadonlySet<string> = new Set(['previous', 'jump', 'image']);

/** Deep equality, whatever the order of the fields. */
function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((one, i) => isSame(one, b[i]));
  const [one, other] = [a as Record<string, unknown>, b as Record<string, unknown>];
  for (const key in one) if (!CHAINS.has(key) && !isSame(one[key], other[key])) return false;
  for (const key in other) if (!(key in one) && !CHAINS.has(key) && other[key] !== undefined) return false;
  return true;
}

export type DifferingServerField = 'status' | 'role' | 'term' | 'vote' | 'commit' | 'log';

export interface ServerDifference {
  readonly server: ServerId;
  /** The fields that differ. Empty if the server exists in only one run. */
  readonly facets: readonly DifferingServerField[];
  /**
   * The range of indexes to mark. If the logs differ, it's from the first difference to Infinity. Otherwise it covers
   * the entries that only one run has committed, or is null if there are none.
   */
  readonly entries: readonly [LogIndex, LogIndex] | null;
}

/** The servers that differ between two frames, in ascending order. */
export function serverDifferences(a: Frame, b: Frame): readonly ServerDifference[] {
  const count = Math.max(a.servers.length, b.servers.length);
  const found: ServerDifference[] = [];
  for (let i = 0; i < count; i++) {
    const [one, other] = [a.servers[i], b.servers[i]];
    if (one === undefined || other === undefined) {
      found.push({ server: i + 1, facets: [], entries: [1, Number.POSITIVE_INFINITY] });
      continue;
    }
    const from = firstLogDifference(one.log, other.log, (x, y) => isSame(one.stored?.get(x), other.stored?.get(y)));
    const facets = facetsOf(one, other, from > 0);
    if (facets.length > 0) found.push({ server: one.id, facets, entries: entriesOf(one, other, from) });
  }
  return found;
}

function entriesOf(a: ServerView, b: ServerView, from: LogIndex): readonly [LogIndex, LogIndex] | null {
  if (from > 0) return [from, Number.POSITIVE_INFINITY];
  if (a.commitIndex === b.commitIndex) return null;
  return [Math.min(a.commitIndex, b.commitIndex) + 1, Math.max(a.commitIndex, b.commitIndex)];
}

function facetsOf(a: ServerView, b: ServerView, logDiffers: boolean): DifferingServerField[] {
  const differs: Record<DifferingServerField, boolean> = {
    status: a.status !== b.status,
    role: a.role !== b.role || (a.stored !== null && !isSame(a.stateLabel, b.stateLabel)),
    term: a.term !== b.term,
    vote: a.votedFor !== b.votedFor,
    // Only Raft has a commitIndex; other protocols set `stored`.
    commit: a.stored === null && a.commitIndex !== b.commitIndex,
    log: logDiffers,
  };
  return (Object.keys(differs) as DifferingServerField[]).filter((facet) => differs[facet]);
}

/**
 * The first index at which two logs differ, or 0 if they're equal.
 *
 * @param isSameCell compares what non-Raft protocols store with an entry, such as whether it's decided
 */
export function firstLogDifference(a: Log, b: Log, isSameCell = (_: Entry, __: Entry) => true): LogIndex {
  const common = Math.min(a.index, b.index);
  let found = a.index === b.index ? 0 : common + 1;
  let [one, other] = [entryAt(a, common), entryAt(b, common)];
  // Shared entries are one object, so only the entries after them are compared.
  while (one !== null && other !== null && one !== other && one.index > 0) {
    if (!isSameEntry(one, other) || !isSameCell(one, other)) found = one.index;
    one = one.previous;
    other = other.previous;
  }
  return found;
}

function isSameEntry(a: Entry, b: Entry): boolean {
  return a.term === b.term && JSON.stringify(a.command) === JSON.stringify(b.command);
}

/** Where a run branches off from another one in the list. */
export interface ForkPoint {
  /** The index of the run that it branches off from, or null for the first run. */
  readonly parent: number | null;
  /** When the run branches off. It's 0 if the two share nothing, and Infinity if they're the same. */
  readonly at: Microseconds;
}

/** Arranges runs as a tree, by finding the earlier run that shares the longest prefix with each. */
export function findForkPoints(runs: readonly AnyRun[]): readonly ForkPoint[] {
  return runs.map((run, i) => {
    let fork: ForkPoint = { parent: null, at: 0 };
    for (let parent = 0; parent < i; parent++) {
      const at = earliestDivergenceTime(runs[parent], run);
      if (fork.parent === null || at > fork.at) fork = { parent, at };
    }
    return fork;
  });
}
