/** Extends a trace, and reads its state at any time. */

import { protocolKitOf } from '../protocols/kit-registry';
import {
  type AnyCluster,
  type AnyProtocolTypes,
  type AnyRun,
  type AnyTransition,
  type BudgetLimit,
  earliestDivergenceTime,
  limitReachedBy,
  type Microseconds,
  type ProtocolRunOf,
  type ProtocolTypes,
  type RaftTypes,
  type Run,
  SIMULATOR_BUDGET,
  type SimulatedCluster,
  SimulatedWorld,
  type Transition,
  type TransitionNumber,
  type TransitionObserver,
} from '../sim';
import { countLeadingMatches } from '../utils';
import type { ProtocolKit } from './protocol-kit';
import { initialRolePeriods, recordKeyMoments, recordRolePeriod } from './record-key-moments';
import { hasAvailability, recordLeadership, recordWrites, writesUntil } from './service-record';
import type { TraceObserver, TraceObserverFactory } from './trace-observer';
import type { Trace, TraceCache, TraceObserverState, TraceSource } from './trace-types';

/** Initial number of transitions between keyframes. Simulating that many takes a fraction of a frame. */
const INTERVAL = 2000;
/** Above this number, every other keyframe is dropped, so memory stays bounded however long a page runs. */
const KEYFRAMES_MAX = 3000;
/** The observer is copied only at every fourth keyframe, because it holds more state than a cluster. */
const COPIES = 4;
/**
 * Beyond this many keyframes back, every other copy of the observer is dropped, which keeps an hour of history to about
 * 25 MB.
 */
const FAR = 128;
/** Maximum number of cached segments of past transitions. */
const SEGMENTS_MAX = 6;
/** The rate of events is measured over this many keyframes, to even out bursts such as a follower catching up. */
const RATE_KEYFRAMES = 10;

/**
 * A trace that has simulated nothing yet.
 *
 * @param createCompanion creates an observer from the cluster before its first transition
 */
export function createTrace(run: Run, createCompanion?: TraceObserverFactory<RaftTypes> | null): Trace<RaftTypes>;
export function createTrace(run: AnyRun, createCompanion?: TraceObserverFactory | null): Trace;
export function createTrace(run: AnyRun, createCompanion: TraceObserverFactory<never> | null = null): Trace<never> {
  return createTraceFromSource(protocolKitOf(run) as ProtocolKit<never>, run as never, null, createCompanion);
}

/** @param recording the source of the transitions, or null to simulate the run */
export function createTraceFromSource<P extends ProtocolTypes>(
  kit: ProtocolKit<P>,
  run: P['run'],
  recording: TraceSource<P> | null = null,
  createCompanion: TraceObserverFactory<P> | null = null,
): Trace<P> {
  const source = recording ?? simulationOf(kit, run);
  const head = source.start();
  // Sets the first timers at time 0, so that the start looks the same before and after more is simulated.
  source.advance(head, 0);
  const companion = createCompanion?.(head) ?? null;
  const trace: Trace<P> = {
    kit,
    run,
    source,
    horizon: 0,
    head,
    keyframes: [kit.copy(head)],
    interval: INTERVAL,
    spans: initialRolePeriods(kit, head),
    marks: [],
    leadership: [],
    writes: [],
    tail: [],
    createCompanion,
    companion,
    companions: companion === null ? [] : [companion.clone()],
    cache: emptyCache(),
  };
  recordLeadership(trace as unknown as Trace, head as unknown as AnyCluster);
  return trace;
}

function simulationOf<P extends ProtocolTypes>(kit: ProtocolKit<P>, run: P['run']): TraceSource<P> {
  const worldOf = (cluster: SimulatedCluster<P>, observe: TransitionObserver<P> | null) =>
    new SimulatedWorld<P>((world) => kit.create(world), cluster, run as ProtocolRunOf<P>, observe);
  const known = () => kit.knownUntil?.(run) ?? Number.POSITIVE_INFINITY;
  return {
    origin: null,
    end: Number.POSITIVE_INFINITY,
    get known() {
      return known();
    },
    start: () => kit.start(run),
    advance: (cluster, until, observe = null) => void worldOf(cluster, observe).advance(Math.min(until, known()), null),
    nextTime: (cluster) => worldOf(cluster, null).nextTime(),
  };
}

/**
 * Simulates a run without keeping its history.
 *
 * @param from the result of an earlier call to continue from, or null to start at the beginning
 */
export function simulateRun(
  run: AnyRun,
  until: Microseconds,
  observe: TransitionObserver<AnyProtocolTypes> | null = null,
  from: AnyCluster | null = null,
): AnyCluster {
  const { start, advance } = simulationOf(protocolKitOf(run), run);
  const cluster = from ?? start();
  advance(cluster, until, observe);
  return cluster;
}

/** Whether the trace is a recording of another Raft implementation, which can be viewed but not changed. */
export function isImportedRecording({ source }: { readonly source: Pick<TraceSource, 'origin'> }): boolean {
  return source.origin !== null;
}

/** Attaches an observer to an existing trace and replays the whole past to it. */
export function attachTraceObserver<P extends ProtocolTypes>(
  trace: Trace<P>,
  begin: (start: SimulatedCluster<P>) => TraceObserver<P>,
): void {
  const { kit, source, keyframes, head } = trace;
  const cluster = kit.copy(keyframes[0]);
  const companion = begin(cluster);
  const companions = keyframes.map(({ time }, k) => {
    show(source, companion, cluster, time);
    return k % COPIES === 0 ? companion.clone() : null;
  });
  show(source, companion, cluster, head.time);
  Object.assign(trace, { createCompanion: begin, companion, companions });
}

/** Feeds an observer the transitions after the cluster that it saw last. */
function show<P extends ProtocolTypes>(
  source: TraceSource<P>,
  companion: TraceObserver<P>,
  cluster: SimulatedCluster<P>,
  until: Microseconds,
): void {
  source.advance(cluster, until, (transition) => companion.observe(transition, cluster));
}

/** A copy of the observer at a keyframe, or null if there's none. */
function companionOf<P extends ProtocolTypes>(trace: Trace<P>, k: number): TraceObserverState<P> | null {
  const { kit, source, keyframes, companions } = trace;
  const copied = companions.findLastIndex((companion, i) => i <= k && companion !== null);
  const companion = companions[copied]?.clone() ?? null;
  if (companion === null) return null;
  const cluster = kit.copy(keyframes[copied]);
  show(source, companion, cluster, keyframes[k].time);
  return { companion, cluster };
}

function emptyCache<P extends ProtocolTypes>(): TraceCache<P> {
  return { segments: new Map(), partlyRead: new Set(), cursor: null, companion: null };
}

/** Frees the cache of re-simulated transitions. */
export function clearTraceCache<P extends ProtocolTypes>({ cache }: Trace<P>): void {
  cache.segments.clear();
  cache.partlyRead.clear();
  cache.cursor = null;
  cache.companion = null;
}

/**
 * Simulates up to a time, or as far as the source can go. Does nothing if that has been simulated already. Returns the
 * limit of the simulator's budget that puts the time out of reach, or null.
 *
 * @param most stops after this many transitions, in which case the horizon shows how far it got
 */
export function extendTrace<P extends ProtocolTypes>(
  trace: Trace<P>,
  upTo: Microseconds,
  most = Number.POSITIVE_INFINITY,
): BudgetLimit | null {
  const until = Math.min(upTo, trace.source.end, trace.source.known);
  if (until <= trace.horizon) return null;
  const limit = limitBefore(trace, until);
  if (limit !== null) return limit;
  const last = trace.head.transitions + most;
  let goesOn = true;
  // Every kit's server summary has a role and a term, so the cast is safe.
  const known = trace as unknown as Trace;
  const timesWrites = hasAvailability(known);
  trace.source.advance(trace.head, until, (transition, cluster) => {
    trace.tail.push(transition);
    const step = transition as unknown as AnyTransition;
    if (
      recordRolePeriod(known, step) ||
      step.action !== null ||
      step.events.some(({ type }) => type === 'write' || type === 'persist') ||
      step.before?.configuration !== step.after?.configuration
    )
      recordLeadership(known, cluster as unknown as AnyCluster);
    recordKeyMoments(known, step);
    if (timesWrites) recordWrites(known, step as Transition);
    trace.companion?.observe(transition, cluster);
    goesOn = cluster.transitions < last;
    if (trace.tail.length >= trace.interval) {
      addKeyframe(trace, cluster);
      goesOn &&= limitBefore(trace, until) === null;
    }
    return goesOn;
  });
  const isCutShort = !goesOn || (!isImportedRecording(trace) && limitReachedBy(trace.head) !== null);
  trace.horizon = isCutShort ? trace.head.time : until;
  return trace.horizon < until ? limitBefore(trace, until) : null;
}

/**
 * The limit that the simulator has reached, or will reach before a time. Using up the events would take minutes, so
 * their number is projected from the recent rate, as far as the next action or timer stop, which could change it.
 */
function limitBefore<P extends ProtocolTypes>(trace: Trace<P>, time: Microseconds): BudgetLimit | null {
  if (isImportedRecording(trace)) return null;
  const { head, keyframes } = trace;
  const reached = limitReachedBy(head);
  const since = keyframes.at(-RATE_KEYFRAMES);
  if (reached !== null || since?.actionsDone !== head.actionsDone) return reached;
  const { actions, config } = trace.run as AnyRun;
  const stop = config.timerStops?.find(({ to }) => to > head.time);
  const steadyUntil = Math.min(time, actions[head.actionsDone]?.at ?? time, stop?.from ?? time);
  const rate = (head.transitions - since.transitions) / (head.time - since.time);
  return head.transitions + rate * (steadyUntil - head.time) > SIMULATOR_BUDGET.events ? 'events' : null;
}

/** The trace of another run. Reuses the part that both runs share. */
export function forkTrace<P extends ProtocolTypes>(trace: Trace<P>, run: P['run']): Trace<P> {
  const { kit } = trace;
  // A trace that has simulated nothing has nothing to reuse, and its initial state may have been incomplete.
  if (isImportedRecording(trace) || trace.horizon === 0)
    return createTraceFromSource(kit, run, null, trace.createCompanion);
  const end = Math.min(trace.horizon, earliestDivergenceTime(trace.run, run) - 1);
  if (end < 0) return createTraceFromSource(kit, run, null, trace.createCompanion);
  const last = keyframeAt(trace, end);
  const transitions = segmentOf(trace, last);
  return {
    kit,
    run,
    source: simulationOf(kit, run),
    horizon: end,
    head: kit.copy(clusterAt(trace, end)),
    keyframes: trace.keyframes.slice(0, last + 1),
    interval: trace.interval,
    // Servers added later do not exist yet.
    spans: trace.spans
      .map((spans) =>
        spans
          .filter((span) => span.from <= end)
          .map((span) => (span.to > end ? { ...span, to: Number.POSITIVE_INFINITY } : span)),
      )
      .filter((spans) => spans.length > 0),
    marks: trace.marks.filter((mark) => mark.at <= end),
    leadership: trace.leadership.filter(({ from }) => from <= end),
    writes: writesUntil(trace.writes, end),
    tail: transitions.slice(0, firstAfter(transitions, end)),
    createCompanion: trace.createCompanion,
    companion: traceObserverAt(trace, end)?.clone() ?? null,
    companions: trace.companions.slice(0, last + 1),
    cache: emptyCache(),
  };
}

/** The cluster at a time. Read-only, and valid only until the next call. */
export function clusterAt<P extends ProtocolTypes>(trace: Trace<P>, time: Microseconds): SimulatedCluster<P> {
  extendTrace(trace, time);
  if (time >= trace.head.time) return trace.head;
  const keyframe = trace.keyframes[keyframeAt(trace, time)];
  const { cache } = trace;
  if (cache.cursor === null || cache.cursor.time > time || cache.cursor.transitions < keyframe.transitions) {
    cache.cursor = trace.kit.copy(keyframe);
  }
  trace.source.advance(cache.cursor, time);
  return cache.cursor;
}

/** The observer at a time. Read-only, and valid only until the next call. */
export function traceObserverAt<P extends ProtocolTypes>(trace: Trace<P>, time: Microseconds): TraceObserver<P> | null {
  extendTrace(trace, time);
  if (time >= trace.head.time || trace.companion === null) return trace.companion;
  const k = keyframeAt(trace, time);
  const { cache, keyframes } = trace;
  const known = cache.companion;
  const isNear = known !== null && known.cluster.time <= time && known.cluster.transitions >= keyframes[k].transitions;
  const here = isNear ? known : companionOf(trace, k);
  cache.companion = here;
  if (here !== null) show(trace.source, here.companion, here.cluster, time);
  return here?.companion ?? null;
}

export const clusterHashAt = (trace: Trace, time: Microseconds): string => trace.kit.digest(clusterAt(trace, time));

/** The transitions with after < at <= upTo, in order. Keep the interval short. */
export function transitionsBetween<P extends ProtocolTypes>(
  trace: Trace<P>,
  after: Microseconds,
  upTo: Microseconds,
): readonly Transition<P>[] {
  extendTrace(trace, upTo);
  const found: Transition<P>[] = [];
  const last = keyframeAt(trace, upTo);
  for (let k = keyframeAt(trace, Math.max(0, after)); k <= last; k++) {
    const segment = partOf(trace, k, after, upTo);
    for (let i = firstAfter(segment, after); i < segment.length && segment[i].at <= upTo; i++) found.push(segment[i]);
  }
  return found;
}

/**
 * At least the part of a segment between two times. If the segment was requested recently, all of it is returned and
 * cached.
 */
function partOf<P extends ProtocolTypes>(
  trace: Trace<P>,
  k: number,
  after: Microseconds,
  upTo: Microseconds,
): readonly Transition<P>[] {
  const { kit, keyframes, source, cache } = trace;
  const next = keyframes[k + 1]?.time ?? 0;
  const isWhole = after <= keyframes[k].time && upTo >= next;
  if (next === 0 || isWhole || cache.segments.has(k) || cache.partlyRead.has(k)) return segmentOf(trace, k);
  if (cache.partlyRead.size >= SEGMENTS_MAX) cache.partlyRead.clear();
  cache.partlyRead.add(k);
  // Record only the requested part. A user who jumps around sees just one moment in each segment, and recording
  // transitions takes eight times as long as simulating them.
  const cluster = kit.copy(keyframes[k]);
  if (after > cluster.time) source.advance(cluster, after);
  const part: Transition<P>[] = [];
  source.advance(cluster, Math.min(upTo, next), (transition) => part.push(transition));
  return part;
}

/** The last transition at or before a time, or null. */
export function transitionAt<P extends ProtocolTypes>(trace: Trace<P>, time: Microseconds): Transition<P> | null {
  extendTrace(trace, time);
  for (let k = keyframeAt(trace, time); k >= 0; k--) {
    const segment = segmentOf(trace, k);
    const i = firstAfter(segment, time);
    if (i > 0) return segment[i - 1];
  }
  return null;
}

/** The last transition before a time, or null. */
export function transitionBefore<P extends ProtocolTypes>(trace: Trace<P>, time: Microseconds): Transition<P> | null {
  return transitionAt(trace, time - 1);
}

/** The first transition after a time, simulated if necessary, or null if there won't be one. */
export function transitionAfter<P extends ProtocolTypes>(trace: Trace<P>, time: Microseconds): Transition<P> | null {
  extendTrace(trace, time);
  if (time >= trace.head.time) {
    const next = trace.source.nextTime(trace.head);
    if (next === Number.POSITIVE_INFINITY) return null;
    extendTrace(trace, next);
  }
  for (let k = keyframeAt(trace, time); k < trace.keyframes.length; k++) {
    const segment = segmentOf(trace, k);
    const i = firstAfter(segment, time);
    if (i < segment.length) return segment[i];
  }
  return null;
}

/** The transition with this number, or null. */
export function transitionByNumber<P extends ProtocolTypes>(
  trace: Trace<P>,
  seq: TransitionNumber,
): Transition<P> | null {
  if (seq < 1 || seq > trace.head.transitions) return null;
  let k = trace.keyframes.length - 1;
  while (trace.keyframes[k].transitions >= seq) k--;
  return segmentOf(trace, k)[seq - trace.keyframes[k].transitions - 1] ?? null;
}

/** A transition and its chain of causes, newest first, with at most `most` transitions in all. */
export function causalChain<P extends ProtocolTypes>(
  trace: Trace<P>,
  seq: TransitionNumber,
  most = 12,
): readonly Transition<P>[] {
  const chain: Transition<P>[] = [];
  for (let next = transitionByNumber(trace, seq); next !== null && chain.length < most;) {
    chain.push(next);
    next = transitionByNumber(trace, next.cause);
  }
  return chain;
}

function addKeyframe<P extends ProtocolTypes>(trace: Trace<P>, cluster: SimulatedCluster<P>): void {
  const k = trace.keyframes.length - 1;
  keepSegment(trace, k, trace.tail);
  trace.keyframes.push(trace.kit.copy(cluster));
  const isCopied = (trace.keyframes.length - 1) % COPIES === 0;
  if (trace.companion !== null) {
    trace.companions.push(isCopied ? trace.companion.clone() : null);
    const far = trace.companions.length - 1 - FAR;
    if (far > 0 && far % (2 * COPIES) === COPIES) trace.companions[far] = null;
  }
  trace.tail = [];
  if (trace.keyframes.length <= KEYFRAMES_MAX) return;
  // The number of keyframes is odd here, so the ones that remain have even indexes, like those with observer copies.
  const newest = trace.keyframes.length - 1;
  const isKept = (_: unknown, i: number) => i === 0 || (newest - i) % 2 === 0;
  trace.keyframes = trace.keyframes.filter(isKept);
  trace.companions = trace.companions.filter(isKept);
  trace.interval *= 2;
  trace.cache.segments.clear();
  trace.cache.partlyRead.clear();
}

/** The index of the last keyframe at or before a time. */
function keyframeAt<P extends ProtocolTypes>(trace: Trace<P>, time: Microseconds): number {
  return Math.max(0, countLeadingMatches(trace.keyframes, (keyframe) => keyframe.time <= time) - 1);
}

/** The transitions after keyframe `k`, up to and including the next keyframe's. */
function segmentOf<P extends ProtocolTypes>(trace: Trace<P>, k: number): readonly Transition<P>[] {
  if (k === trace.keyframes.length - 1) return trace.tail;
  const known = trace.cache.segments.get(k);
  if (known !== undefined) {
    keepSegment(trace, k, known);
    return known;
  }
  const segment: Transition<P>[] = [];
  const cluster = trace.kit.copy(trace.keyframes[k]);
  trace.source.advance(cluster, trace.keyframes[k + 1].time, (transition) => segment.push(transition));
  keepSegment(trace, k, segment);
  return segment;
}

/** Caches the most recently used segments. */
function keepSegment<P extends ProtocolTypes>(trace: Trace<P>, k: number, segment: readonly Transition<P>[]): void {
  const { segments } = trace.cache;
  segments.delete(k);
  segments.set(k, segment);
  if (segments.size <= SEGMENTS_MAX) return;
  for (const oldest of segments.keys()) {
    segments.delete(oldest);
    return;
  }
}

/** The index of the first transition after a time. */
function firstAfter(segment: readonly { readonly at: Microseconds }[], time: Microseconds): number {
  return countLeadingMatches(segment, ({ at }) => at <= time);
}
