/** What a draft caption says about single messages that are delayed, as opposed to a whole link. */
import { groups } from 'd3';
import { type Flight, isServerToServerPacket, type Microseconds, type Transition } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { futilityOf, isLate } from '../../engine/trace/late-messages';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { StepFact } from '../../i18n/draft-text-params';

function endsOf(flights: readonly Flight[]) {
  const ends = (end: 'from' | 'to') => [...new Set(flights.map(({ packet }) => packet[end]))].sort();
  return { from: ends('from'), to: ends('to'), isSingle: flights.length === 1 };
}

const factOf = (flights: readonly Flight[], isReleased: boolean): StepFact[] =>
  flights.length === 0 ? [] : [{ type: 'late', ...endsOf(flights), isReleased }];

/** Whether a transition only holds a link for a late message, which the caption tells of instead. */
export const holdsLateMessage = ({ run }: Trace, { at, action }: Transition): boolean =>
  action?.type === 'hold' && run.actions.some((one) => one.at === at && one.by === 'setUp');

/** The late messages that are still waiting at the end of a step: those that it overtakes first, and its own. */
export function delaysIn(trace: Trace, from: Microseconds, { time, messages }: Frame): StepFact[] {
  const held = messages.filter(({ phase }) => phase === 'held');
  if (held.length === 0) return [];
  const events = transitionsBetween(trace as RaftTrace, Math.min(...held.map(({ sentAt }) => sentAt)), time);
  const waits = events.flatMap(({ kind, flight, at }) =>
    kind === 'wait' && flight && held.some(({ key }) => key === flight.key) && isLate(trace.run, flight)
      ? { flight, at }
      : [],
  );
  const overtaken = waits.flatMap(({ flight: late }) => {
    const first = events.find(
      ({ kind, flight }) =>
        kind === 'deliver' &&
        flight &&
        isServerToServerPacket(flight.packet) &&
        flight.packet.from === late.packet.from &&
        flight.packet.to === late.packet.to &&
        flight.sentAt > late.sentAt,
    );
    return first && first.at > from ? late : [];
  });
  return [
    ...(overtaken.length > 0 ? [{ type: 'overtaken', ...endsOf(overtaken) } as const] : []),
    ...factOf(
      waits.flatMap(({ flight, at }) => (at > from && !overtaken.includes(flight) ? flight : [])),
      false,
    ),
  ];
}

/** What a receiver does with a late message, unless other sentences tell of it, as they do of a win or a new entry. */
function receptionOf(transition: Transition) {
  const { flight, before, after } = transition;
  const packet = flight?.packet;
  const isOld = packet !== undefined && 'term' in packet && packet.term < (before?.currentTerm ?? 0);
  const isGranted = packet?.type === 'RequestVote' && after?.votedFor === packet.from && !isOld;
  const outcome = isGranted ? 'granted' : futilityOf(transition);
  return outcome && ({ outcome, isOld } as const);
}

/** The messages that were held just before a release and then reach their servers, and what becomes of them there. */
export function releasedIn({ events, before }: { readonly events: readonly Transition[]; readonly before: Frame }) {
  const arrivals = events.flatMap((one) => {
    const { kind, flight } = one;
    const wasHeld = before.messages.some(({ key, phase }) => key === flight?.key && phase === 'held');
    return kind === 'deliver' && flight && wasHeld ? { flight, reception: receptionOf(one) } : [];
  });
  const alike = groups(arrivals, ({ reception }) => JSON.stringify(reception)).map(([, some]) => some);
  const flightsOf = (some: typeof arrivals) => some.map(({ flight }) => flight);
  // If one link's messages fare differently, "the message from A" wouldn't say which is meant.
  const isDistinct = (some: typeof arrivals) =>
    arrivals.every(
      (one) =>
        some.includes(one) ||
        !some.some(
          ({ flight: { packet } }) => packet.from === one.flight.packet.from && packet.to === one.flight.packet.to,
        ),
    );
  const receptions = alike.flatMap((some): StepFact | [] => {
    const [{ reception }] = some;
    return reception && isDistinct(some)
      ? { type: 'lateReceived', ...endsOf(flightsOf(some)), ...reception, isAll: alike.length === 1 }
      : [];
  });
  return [...factOf(flightsOf(arrivals), true), ...receptions];
}
