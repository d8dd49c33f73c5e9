/** Finds the events that Next and Previous stop at, which leave out idle heartbeats and repeated retries. */
import type { ServerId } from '../../engine/cluster-model';
import type { AnyTransition, Microseconds, Transition } from '../../engine/sim';
import { leaderSteppedDown, truncatedEntriesOf } from '../../engine/trace/explain/detect-server-changes';
import { findTransitionAfter, findTransitionBefore } from '../../engine/trace/find-transitions';
import { transitionAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { TimeDirection } from '../app-state';

const SHOWN_STATE = ['role', 'currentTerm', 'votedFor', 'commitIndex', 'log', 'snapshot'] as const;

function isNotable(transition: AnyTransition): boolean {
  const { kind, before, after, events, flight, rules } = transition as Transition;
  if (kind === 'action' || events.some(({ type }) => type === 'invoke' || type === 'return')) return true;
  if (before === null || after === null) return false;
  if (SHOWN_STATE.some((name) => before[name] !== after[name])) return true;
  switch (flight?.packet.type) {
    case 'AppendEntries':
      return rules.includes('failConsistencyCheck') || rules.includes('refuseOlderTerm');
    case 'AppendEntriesResponse':
      return !flight.packet.success || rules.includes('serveRead') || rules.includes('advanceMatch');
    case 'RequestVoteResponse':
    case 'PreVoteResponse':
      return before.role.endsWith('candidate');
    case 'ClientRequest':
      return flight.packet.command.operation.type === 'read';
    default:
      return kind === 'deliver';
  }
}

/** A server's events include a leader's handling of its replies, which is where its nextIndex and matchIndex change. */
const involves = ({ server, kind, flight }: AnyTransition, id: ServerId): boolean =>
  server === id ||
  (kind === 'deliver' && flight?.packet.from === id && flight.packet.type.endsWith('Response') && server !== null);

/**
 * The time of the next or previous notable event in a simulated Raft run. Returns null if the step should go to the
 * adjacent event instead, which lets the reader step through an idle cluster's heartbeats and back again.
 *
 * @param only the server whose events to stay with, if any
 */
export function adjacentNotableTime(
  trace: Trace,
  time: Microseconds,
  direction: TimeDirection,
  only: ServerId | null = null,
): Microseconds | null {
  const isOwn = (transition: AnyTransition) => only === null || involves(transition, only);
  const isWanted = (transition: AnyTransition) => isOwn(transition) && isNotable(transition);
  const next = (wanted: typeof isOwn) => findTransitionAfter(trace, time, wanted)?.at ?? null;
  if (direction > 0) return next(isWanted) ?? (only === null ? null : next(isOwn));
  const here = transitionAt(trace, time);
  const isIdle = here?.at === time && !isNotable(here) && next(isWanted) === null;
  if (isIdle && only === null) return null;
  return findTransitionBefore(trace, time, isIdle ? isOwn : isWanted)?.at ?? 0;
}

/** The time at which a leader next or last steps down, or a message makes a server delete entries. */
export function adjacentUpsetTime(trace: Trace, time: Microseconds, direction: TimeDirection): Microseconds | null {
  const isUpset = (one: AnyTransition) =>
    one.action === null && (leaderSteppedDown(one as Transition) || truncatedEntriesOf(one as Transition) !== null);
  return (direction > 0 ? findTransitionAfter : findTransitionBefore)(trace, time, isUpset)?.at ?? null;
}
