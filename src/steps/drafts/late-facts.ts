/** What a draft caption says about single messages that are delayed, as opposed to a whole link. */
import { type Flight, isServerToServerPacket, type Transition } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import type { StepFact } from '../../i18n/draft-text-params';

/** A hold within this many microseconds of a message counts as simultaneous. */
const AT_ONCE = 100;

function factOf(messages: readonly Pick<Flight['packet'], 'from' | 'to'>[], isReleased: boolean): StepFact[] {
  const ends = (end: 'from' | 'to') => [...new Set(messages.map((message) => message[end]))].sort();
  if (messages.length === 0) return [];
  return [{ type: 'late', from: ends('from'), to: ends('to'), isSingle: messages.length === 1, isReleased }];
}

/**
 * The holds that come just as a message leaves, as with `held for`, and the sentence that's said instead of them. Any
 * other hold is about its link.
 */
export function delaysIn(events: readonly Transition[], { messages }: Frame) {
  const heldBy = ({ action }: Transition) =>
    action?.type === 'hold'
      ? messages.filter(({ phase, from, to }) => phase === 'held' && from === action.from && to === action.to)
      : [];
  const holds = events.filter((one) => heldBy(one).some(({ sentAt }) => sentAt < one.at && one.at - sentAt < AT_ONCE));
  return { holds, facts: factOf(holds.flatMap(heldBy), false) };
}

/** The messages that were held just before a release, and that then reach their servers. */
export function releasedIn({ events, before }: { readonly events: readonly Transition[]; readonly before: Frame }) {
  const wasHeld = ({ key }: Flight) => before.messages.some((one) => one.key === key && one.phase === 'held');
  const arrived = events.flatMap(({ kind, flight }) =>
    kind === 'deliver' && flight && isServerToServerPacket(flight.packet) && wasHeld(flight) ? flight.packet : [],
  );
  return factOf(arrived, true);
}
