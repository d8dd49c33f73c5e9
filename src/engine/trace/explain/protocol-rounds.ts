/** Finds the rounds of a protocol, such as "S1 asks everybody". Most of its events are part of a round. */

import { type AnyTransition, type Microseconds, moveAt } from '../../sim';
import { actionsOfType } from '../actions-of-type';
import { findTransitionBefore } from '../find-transitions';
import type { ProtocolKit } from '../protocol-kit';
import { keyMomentOf, rolePeriodAt } from '../record-key-moments';
import { transitionAt } from '../trace-operations';
import type { Trace } from '../trace-types';
import { type ClientRequestUpdate, clientRequestUpdate } from './detect-server-changes';

/** Whether a protocol's captions describe whole rounds of messages, instead of single events with their causes. */
export const isNarratedInRounds = ({ rounds }: ProtocolKit): boolean => rounds.length > 0;

/** Whether the user sent this request. Automatic requests are too frequent to narrate. */
export function isManualRequest(
  trace: Trace,
  request: Pick<ClientRequestUpdate, 'client' | 'serial' | 'operation'>,
): boolean {
  return actionsOfType(trace.run, 'clientRequest').some(({ at, action }) => {
    if (action.client !== request.client) return false;
    if (JSON.stringify(action.operation) !== JSON.stringify(request.operation)) return false;
    if (at > trace.horizon) return true;
    // An automatic request may have the same operation, so the serial is compared too.
    const sent = transitionAt(trace, at)?.events.find((event) => event.type === 'invoke');
    return sent?.serial === request.serial;
  });
}

/**
 * An ID for what a transition starts or ends, which is a round, an action, or a request. Null in the middle of a round.
 */
export function roundEventIdOf(trace: Trace, { rules, action, ...step }: AnyTransition): string | null {
  const round = action?.type ?? rules.find((rule) => trace.kit.rounds.includes(rule));
  if (round !== undefined) return round;
  const news = clientRequestUpdate(step);
  if (news === null) return null;
  const isNews = news.status === 'fail' || news.status === 'unknown' || isManualRequest(trace, news);
  return isNews ? `${news.status} ${news.to}` : null;
}

/**
 * Whether two transitions are narrated as one round, as when all servers look for a leader, one move cuts three links,
 * or a client retries. Each new term, ballot or epoch is a separate round.
 */
export function isSameRound(trace: Trace, before: AnyTransition, next: AnyTransition): boolean {
  if (roundEventIdOf(trace, before) !== roundEventIdOf(trace, next)) return false;
  if (next.action !== null) return moveAt(trace.run, before.at) === moveAt(trace.run, next.at);
  if (next.client !== null) return clientRequestUpdate(next)?.status === 'again';
  return before.server !== next.server && before.after?.currentTerm === next.after?.currentTerm;
}

/** Limits the search, because a round never ends if the servers keep asking a crashed one. */
const MAX_ROUND_EVENTS = 40;

/** The latest key moment or event that began or ended a round, or null if nothing has happened yet. */
export const latestRoundEventAt = (trace: Trace, time: Microseconds): AnyTransition | null =>
  findTransitionBefore(trace, time + 1, (step) => roundEventIdOf(trace, step) !== null || isMarkAt(trace, step, time));

/** Whether the step is a key moment at this time. A candidacy counts only while the server is still a candidate. */
function isMarkAt({ kit, spans }: Trace, step: AnyTransition, time: Microseconds): boolean {
  const mark = keyMomentOf(kit, step);
  if (mark !== 'election' || step.server === null) return mark !== null;
  return rolePeriodAt(spans[step.server - 1], time)?.role === 'candidate';
}

/**
 * The transition that began the round in progress at `time`, or null if no round has begun. For a very long round, it's
 * a recent event of that round instead.
 */
export function roundStartAt(trace: Trace, time: Microseconds): AnyTransition | null {
  const events: AnyTransition[] = [];
  findTransitionBefore(trace, time + 1, (event) => {
    if (roundEventIdOf(trace, event) === null) return false;
    if (events.length > 0 && !isSameRound(trace, event, events[events.length - 1])) return true;
    return events.push(event) === MAX_ROUND_EVENTS;
  });
  if (events.length === MAX_ROUND_EVENTS) events.sort((a, b) => (b.server ?? 0) - (a.server ?? 0));
  return events.at(-1) ?? null;
}
