/** Kinds of messages in time diagrams. */
import type { MessageSymbol } from '../cluster-model';
import type { AnyProtocolTypes } from '../sim';
import type { ProtocolKit } from './protocol-kit';

/** In Raft, a request and its response are the same kind. Heartbeats are a separate kind from `append`. */
export type ServerMessageKind = 'vote' | 'prevote' | 'handover' | 'append' | 'snapshot' | 'read' | 'heartbeat';

const KINDS: Readonly<Record<MessageSymbol, ServerMessageKind>> = {
  vote: 'vote',
  granted: 'vote',
  denied: 'vote',
  append: 'append',
  heartbeat: 'heartbeat',
  success: 'append',
  rejected: 'append',
  snapshot: 'snapshot',
  installed: 'snapshot',
  prevote: 'prevote',
  pregranted: 'prevote',
  predenied: 'prevote',
  handover: 'handover',
  readindex: 'read',
  readable: 'read',
};

/** How a message looks in a time diagram. */
interface FlightLook {
  readonly kind: ServerMessageKind;
  /** Whether a response is positive, or null for a request. See `MessageAppearance`. */
  readonly positive: boolean | null;
  /**
   * How many entries it carries. In non-Raft protocols, it's 1 for a message that's drawn as AppendEntries, and
   * otherwise 0.
   */
  readonly entries: number;
}

/** @param heartbeats the IDs of heartbeat messages, so that their responses count as heartbeats too */
export function flightAppearance(
  kit: ProtocolKit,
  packet: AnyProtocolTypes['message'],
  heartbeats: ReadonlySet<number>,
): FlightLook {
  const { mark, positive, terms } = kit.appearanceOf(packet);
  const { re } = packet as { readonly re?: number };
  const kind = re !== undefined && heartbeats.has(re) ? 'heartbeat' : KINDS[mark];
  return { kind, positive, entries: terms.length };
}
