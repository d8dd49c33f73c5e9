/** Dims the servers and messages that the caption is not about. */
import type { ServerId } from '../../engine/cluster-model';

/** The servers that the caption is about. The others are dimmed. */
export type HighlightedServers = readonly ServerId[] | null;

/** The opacity of dimmed messages. */
export const DIMMED_MESSAGE_OPACITY = 0.3;

/** The opacity of dimmed servers. High enough that they do not look crashed. */
export const DIMMED_SERVER_OPACITY = 0.75;

interface SentMessage {
  readonly key: number;
  readonly message: { readonly from: ServerId; readonly to: ServerId };
}

/**
 * Whether a message is dimmed. A selected message is the only one highlighted; without one, those of the single
 * highlighted server are, or those between several.
 */
export function isMessageDimmed(
  { key, message: { from, to } }: SentMessage,
  lit: HighlightedServers,
  selected: number,
): boolean {
  if (lit === null || selected >= 0) return lit !== null && key !== selected;
  return Number(lit.includes(from)) + Number(lit.includes(to)) < Math.min(2, lit.length);
}
