/** Searches for transitions before and after a given time, without extending the trace unnecessarily. */
import { type AnyProtocolTypes, type AnyTransition, isServerToServerPacket, type Microseconds, SECOND } from '../sim';
import { causalChain, extendTrace, forkTrace, isImportedRecording, transitionsBetween } from './trace-operations';
import type { KeyMoment, Trace } from './trace-types';

/** How far to search ahead. */
const SEARCH_HORIZON: Microseconds = 10 * SECOND;
/** Maximum number of transitions to search ahead, so that a step responds at once even in a busy run. */
const OUTLOOK_MOST = 50_000;
const SLICE: Microseconds = SECOND / 4;

/** A copy of a trace for simulating ahead, without its observer. */
export function createLookaheadTrace(trace: Trace): Trace {
  return forkTrace({ ...trace, createCompanion: null, companion: null, companions: [] }, trace.run);
}

/**
 * Runs `look` after each quarter of a second simulated beyond the horizon, until it finds something. Gives up and
 * returns null after ten virtual seconds or 50,000 transitions.
 */
function searchBeyondHorizon<Found>(
  trace: Trace,
  time: Microseconds,
  look: (probe: Trace) => Found | null | undefined,
): Found | null {
  // A recording has no more to simulate.
  if (isImportedRecording(trace)) return null;
  const probe = createLookaheadTrace(trace);
  const until = Math.min(Math.max(time, trace.horizon) + SEARCH_HORIZON, probe.source.known);
  const most = probe.head.transitions + OUTLOOK_MOST;
  while (probe.horizon < until && probe.head.transitions < most) {
    const limit = extendTrace(probe, probe.horizon + SLICE, most - probe.head.transitions);
    const found = look(probe) ?? null;
    if (found !== null || limit !== null) return found;
  }
  return null;
}

/** The message with this flight key that a server sent at this time, or null if there's none. */
export function findSentMessage(trace: Trace, key: number, at: Microseconds): AnyProtocolTypes['message'] | null {
  for (const { events } of transitionsBetween(trace, at - 1, at)) {
    for (const event of events) {
      if (event.type !== 'send' || event.flight.key !== key) continue;
      return isServerToServerPacket(event.flight.packet) ? event.flight.packet : null;
    }
  }
  return null;
}

/** The transition that made a server send a message, skipping any disk write that delayed it. Null if it's unknown. */
export function transitionThatSent(
  trace: Trace,
  { id }: AnyProtocolTypes['message'],
  sentAt: Microseconds,
): AnyTransition | null {
  const sending = transitionsBetween(trace, sentAt - 1, sentAt).find(({ events }) =>
    events.some((event) => event.type === 'send' && event.flight.packet.id === id),
  );
  if (sending === undefined) return null;
  return causalChain(trace, sending.seq).find(({ kind }) => kind !== 'diskWrite') ?? null;
}

/** The first matching transition after a time, or null if `searchBeyondHorizon` gives up. */
export function findTransitionAfter(
  trace: Trace,
  time: Microseconds,
  wanted: (transition: AnyTransition) => boolean,
): AnyTransition | null {
  let seen = time;
  const search = (of: Trace): AnyTransition | null => {
    while (seen < of.horizon) {
      const upTo = Math.min(of.horizon, seen + SLICE);
      const found = transitionsBetween(of, seen, upTo).find(wanted);
      seen = upTo;
      if (found !== undefined) return found;
    }
    return null;
  };
  return search(trace) ?? searchBeyondHorizon(trace, time, search);
}

/** The last matching transition before a time, or null. */
export function findTransitionBefore(
  trace: Trace,
  time: Microseconds,
  wanted: (transition: AnyTransition) => boolean,
): AnyTransition | null {
  let length = SLICE;
  for (let upTo = time - 1; upTo >= 0; length *= 2) {
    const after = Math.max(-1, upTo - length);
    const found = transitionsBetween(trace, after, upTo).findLast(wanted);
    if (found !== undefined) return found;
    upTo = after;
  }
  return null;
}

// Key moments: elections, leaders, crashes, cuts.

/** The last key moment before a time, or null. */
export function keyMomentBefore(trace: Trace, time: Microseconds): KeyMoment | null {
  return trace.marks.findLast((mark) => mark.at < time) ?? null;
}

/**
 * The first key moment after a time. Returns null if there's none in the simulated part and `searchBeyondHorizon` gives
 * up.
 */
export function keyMomentAfter(trace: Trace, time: Microseconds): KeyMoment | null {
  const next = (of: Trace) => of.marks.find((mark) => mark.at > time);
  return next(trace) ?? searchBeyondHorizon(trace, time, next);
}
