/** Caches the calls of user protocols, as recorded by the worker that runs their code. */
import { type AnyRun, DIRECTED_LINK_INDEX_STRIDE, earliestDivergenceTime, type Microseconds } from '../../sim';
import type { UserProtocolBehavior, UserProtocolStepResult, UserProtocolViolation } from './behavior-types';

/** The recorded calls of a run up to a time. Each transition has its own time, so server and time identify a call. */
export interface RecordedProtocolCalls {
  readonly run: AnyRun;
  readonly until: Microseconds;
  readonly deeds: ReadonlyMap<number, UserProtocolStepResult>;
  readonly broken: ReadonlyMap<number, readonly UserProtocolViolation[]>;
  /** The protocol's safety properties. */
  readonly promises: readonly string[];
}

/** In order of time. All servers begin at time 0. */
export const recordedCallSortKey = (server: number, at: Microseconds): number =>
  at * DIRECTED_LINK_INDEX_STRIDE + server;

/** What the servers wrote to the console, in order of time. */
export const consoleOutputIn = (told: RecordedProtocolCalls | null) =>
  [...(told?.deeds ?? [])]
    .filter(([, { said }]) => said !== '')
    .map(([place, { said }]) => ({
      at: Math.floor(place / DIRECTED_LINK_INDEX_STRIDE),
      server: place % DIRECTED_LINK_INDEX_STRIDE,
      text: said,
    }));

/** Most recent first. The cache is large enough for branches and undone actions. */
let known: readonly RecordedProtocolCalls[] = [];
const MOST = 12;

/** The cached recording that covers most of a run. */
interface Best {
  readonly from: typeof known;
  readonly told: RecordedProtocolCalls | null;
  readonly until: Microseconds;
}
const best = new WeakMap<object, Best>();

/** @param since the time up to which the run was already recorded */
export function cacheRecordedCalls(told: RecordedProtocolCalls, since: Microseconds): void {
  const before = recordedCallsOf(told.run).told;
  const past = <T>(places: ReadonlyMap<number, T> | undefined) =>
    [...(places ?? [])].filter(([place]) => place < recordedCallSortKey(0, since + 1));
  const whole = {
    ...told,
    deeds: new Map([...past(before?.deeds), ...told.deeds]),
    broken: new Map([...past(before?.broken), ...told.broken]),
  };
  known = [whole, ...known.filter(({ run }) => run !== told.run)].slice(0, MOST);
}

/** What is known of a run. Runs with the same past share it. */
export function recordedCallsOf(run: Pick<AnyRun, 'seed' | 'config' | 'actions'>): Omit<Best, 'from'> {
  const found = best.get(run);
  if (found?.from === known) return found;
  let now: Best = { from: known, told: null, until: -1 };
  for (const told of known) {
    const until = Math.min(told.until, earliestDivergenceTime(told.run, run) - 1);
    if (until > now.until) now = { from: known, told, until };
  }
  best.set(run, now);
  return now;
}

export function behaviorFromRecordedCalls(run: Pick<AnyRun, 'seed' | 'config' | 'actions'>): UserProtocolBehavior {
  const { told } = recordedCallsOf(run);
  return {
    carryOut: ({ id }, _, now) => told?.deeds.get(recordedCallSortKey(id, now)) ?? null,
    judge: ({ id }, _, now) => told?.broken.get(recordedCallSortKey(id, now)) ?? [],
  };
}
