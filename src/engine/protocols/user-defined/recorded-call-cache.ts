/** Caches the calls of user protocols, as recorded by the worker that runs their code. */
import { type AnyRun, DIRECTED_LINK_INDEX_STRIDE, earliestDivergenceTime, type Microseconds } from '../../sim';
import type { UserProtocolBehavior, UserProtocolStepResult, UserProtocolViolation } from './behavior-types';

/** The recorded calls of a run up to a time. Each transition has its own time, so server and time identify a call. */
export interface RecordedProtocolCalls {
  readonly run: AnyRun;
  readonly until: Microseconds;
  readonly stepResults: ReadonlyMap<number, UserProtocolStepResult>;
  readonly broken: ReadonlyMap<number, readonly UserProtocolViolation[]>;
  /** The names of the protocol's safety properties. */
  readonly promises: readonly string[];
}

/**
 * A key that sorts calls by time and then by server. It includes the server because every server's `start` call happens
 * at time 0.
 */
export const recordedCallSortKey = (server: number, at: Microseconds): number =>
  at * DIRECTED_LINK_INDEX_STRIDE + server;

/** What the servers wrote to the console, in order of time. */
export const consoleOutputIn = (calls: RecordedProtocolCalls | null) =>
  [...(calls?.stepResults ?? [])]
    .filter(([, { consoleOutput }]) => consoleOutput !== '')
    .map(([place, { consoleOutput }]) => ({
      at: Math.floor(place / DIRECTED_LINK_INDEX_STRIDE),
      server: place % DIRECTED_LINK_INDEX_STRIDE,
      text: consoleOutput,
    }));

/**
 * The cached recordings, most recent first. Several are cached, so that switching branches or undoing an action can
 * reuse one.
 */
let known: readonly RecordedProtocolCalls[] = [];
const MAX_CACHE_SIZE = 12;

/** The cached recording that covers the most of a run. */
interface BestRecording {
  readonly from: typeof known;
  readonly recording: RecordedProtocolCalls | null;
  readonly until: Microseconds;
}
const best = new WeakMap<object, BestRecording>();

/** Adds newly recorded calls to the cache. `since` is the time up to which the run was already recorded. */
export function cacheRecordedCalls(calls: RecordedProtocolCalls, since: Microseconds): void {
  const before = recordedCallsOf(calls.run).recording;
  const past = <T>(places: ReadonlyMap<number, T> | undefined) =>
    [...(places ?? [])].filter(([place]) => place < recordedCallSortKey(0, since + 1));
  const whole = {
    ...calls,
    stepResults: new Map([...past(before?.stepResults), ...calls.stepResults]),
    broken: new Map([...past(before?.broken), ...calls.broken]),
  };
  known = [whole, ...known.filter(({ run }) => run !== calls.run)].slice(0, MAX_CACHE_SIZE);
}

/** The best cached recording for a run, and how far it's valid. Runs that begin the same way can share a recording. */
export function recordedCallsOf(run: Pick<AnyRun, 'seed' | 'config' | 'actions'>): Omit<BestRecording, 'from'> {
  const found = best.get(run);
  if (found?.from === known) return found;
  let now: BestRecording = { from: known, recording: null, until: -1 };
  for (const recording of known) {
    const until = Math.min(recording.until, earliestDivergenceTime(recording.run, run) - 1);
    if (until > now.until) now = { from: known, recording, until };
  }
  best.set(run, now);
  return now;
}

export function behaviorFromRecordedCalls(run: Pick<AnyRun, 'seed' | 'config' | 'actions'>): UserProtocolBehavior {
  const { recording } = recordedCallsOf(run);
  return {
    carryOut: ({ id }, _, now) => recording?.stepResults.get(recordedCallSortKey(id, now)) ?? null,
    judge: ({ id }, _, now) => recording?.broken.get(recordedCallSortKey(id, now)) ?? [],
  };
}
