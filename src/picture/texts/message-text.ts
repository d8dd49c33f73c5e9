/** Says what a message is, who sends it to whom, and what it carries. */
import type { AnyProtocolTypes, Microseconds } from '../../engine/sim';
import { findSentMessage } from '../../engine/trace/find-transitions';
import type { MessageAppearance } from '../../engine/trace/message-appearance';
import type { Trace } from '../../engine/trace/trace-types';
import type { StageTexts } from '../stage/stage-types';

type Message = AnyProtocolTypes['message'];

export const messageText = (
  texts: StageTexts,
  message: Message,
  { mark: kind, terms }: Pick<MessageAppearance, 'mark' | 'terms'>,
  isDoomed = false,
): string => texts.describeMessage({ kind, term: termOf(message), entries: terms.length, isDoomed, message });

/** The term that a Raft message carries, or 0 if it has none. */
const termOf = (message: object): number => ('term' in message ? Number(message.term) : 0);

/** Describes the message sent at `at`, without the final period. Null unless one server sent it to another. */
export function sentMessageText(texts: StageTexts, trace: Trace, key: number, at: Microseconds): string | null {
  const message = findSentMessage(trace, key, at);
  return message === null ? null : messageText(texts, message, trace.kit.appearanceOf(message)).replace(/[.。]$/, '');
}
