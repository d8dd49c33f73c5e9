/**
 * Steps to the next or previous moment of a kind: an event at a server, or a phase of an exchange between two servers.
 * The moments do not depend on the direction, so each step can be reversed.
 */
import type { ServerId } from '../cluster-model';
import {
  type AnyProtocolTypes,
  type AnyTransition,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
} from '../sim';
import { findTransitionAfter, findTransitionBefore } from './find-transitions';
import type { MessageAppearance } from './message-appearance';
import type { ProtocolKit } from './protocol-kit';
import type { Trace } from './trace-types';

/** Requests from one server to another, with their responses. */
export interface RpcExchange {
  /** The server that sends requests. */
  readonly from: ServerId;
  /** The server that responds. */
  readonly to: ServerId;
}

/** The phases of an exchange. `lost` means that the request or the response never arrives. */
type ExchangePhase = 'sent' | 'arrived' | 'answered' | 'lost';

/** The exchange to which a message belongs. */
export function rpcExchangeOfMessage({
  from,
  to,
  positive,
}: RpcExchange & Pick<MessageAppearance, 'positive'>): RpcExchange {
  return positive !== null ? { from: to, to: from } : { from, to };
}

/** The endpoints and appearance of a message between servers, or null for a client's message. */
function seen(kit: ProtocolKit, { packet }: Flight<AnyProtocolTypes>): (RpcExchange & MessageAppearance) | null {
  return isServerToServerPacket(packet) ? { ...kit.appearanceOf(packet), from: packet.from, to: packet.to } : null;
}

/** The phase of an exchange that a transition represents, or null. */
export function rpcExchangePhaseOf(
  kit: ProtocolKit,
  transition: AnyTransition,
  exchange: RpcExchange,
): ExchangePhase | null {
  const { kind, flight, events } = transition;
  /** Whether a message is a response in this exchange, or null if it belongs to a different exchange. */
  const isAnswer = (one: Flight<AnyProtocolTypes>): boolean | null => {
    const message = seen(kit, one);
    if (message === null) return null;
    const of = rpcExchangeOfMessage(message);
    return of.from === exchange.from && of.to === exchange.to ? message.positive !== null : null;
  };
  const arrived = kind === 'deliver' && flight !== null ? isAnswer(flight) : null;
  if (arrived !== null) return arrived ? 'answered' : 'arrived';
  for (const event of events) {
    if (event.type === 'lose' && isAnswer(event.flight) !== null) return 'lost';
    if (event.type === 'send' && isAnswer(event.flight) === false) return 'sent';
  }
  return null;
}

/**
 * The first exchange that a transition belongs to, or null.
 *
 * @param server if given, only this server's exchanges count
 */
export function rpcExchangeOfTransition(
  kit: ProtocolKit,
  transition: AnyTransition,
  server: ServerId | null,
): RpcExchange | null {
  const flights = transition.events.flatMap((event) => ('flight' in event ? [event.flight] : []));
  for (const flight of transition.flight === null ? flights : [transition.flight, ...flights]) {
    const message = seen(kit, flight);
    if (message === null) continue;
    const exchange = rpcExchangeOfMessage(message);
    if (server !== null && exchange.from !== server && exchange.to !== server) continue;
    if (rpcExchangePhaseOf(kit, transition, exchange) !== null) return exchange;
  }
  return null;
}

/** The next phase of an exchange, or the previous one if `direction` is -1. Null if there's none. */
export function findAdjacentRpcPhase(
  trace: Trace,
  time: Microseconds,
  direction: -1 | 1,
  exchange: RpcExchange,
): AnyTransition | null {
  return step(trace, time, direction, (transition) => rpcExchangePhaseOf(trace.kit, transition, exchange) !== null);
}

/** The nearest exchange in a direction, for when none is selected. Null if there's none. */
export function nearestRpcExchange(
  trace: Trace,
  time: Microseconds,
  direction: -1 | 1,
  server: ServerId | null,
): RpcExchange | null {
  const found = step(trace, time, direction, (transition) => {
    const exchange = rpcExchangeOfTransition(trace.kit, transition, server);
    // Going forward, start with a new request, not in the middle of an exchange.
    return exchange !== null && (direction < 0 || rpcExchangePhaseOf(trace.kit, transition, exchange) === 'sent');
  });
  return found === null ? null : rpcExchangeOfTransition(trace.kit, found, server);
}

/** The next event at a server, or the previous one if `direction` is -1. Null if there's none. */
export function findAdjacentServerTransition(
  trace: Trace,
  time: Microseconds,
  direction: -1 | 1,
  server: ServerId,
): AnyTransition | null {
  return step(trace, time, direction, (transition) => transition.server === server);
}

function step(
  trace: Trace,
  time: Microseconds,
  direction: -1 | 1,
  wanted: (transition: AnyTransition) => boolean,
): AnyTransition | null {
  return direction < 0 ? findTransitionBefore(trace, time, wanted) : findTransitionAfter(trace, time, wanted);
}
