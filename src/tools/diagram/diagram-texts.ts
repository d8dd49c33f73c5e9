/** Describes events and messages of the event table. */
import type { EventTable } from '../../engine/trace/event-table';
import { FATE_FLYING, MESSAGE_FATES } from '../../engine/trace/event-table-columns';
import { transitionByNumber } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { DiagramMessageTextParams, DiagramTexts, Texts } from '../../i18n';
import { sentMessageText } from '../../picture/texts/message-text';
import type { Narrator } from '../../views/explain/narrator-types';

/** What a message says, and what became of it. */
export function messageLineTexts(
  trace: Trace,
  eventTable: EventTable,
  m: number,
  texts: DiagramTexts,
  stage: Texts['stage'],
): readonly string[] {
  const facts = lineFacts(eventTable, m);
  const { key, start } = eventTable.messages;
  return [sentMessageText(stage, trace, key[m], start[m]) ?? texts.client(facts), texts.fate(facts)];
}

/** The facts about a message that `i18n` needs to build a sentence. */
function lineFacts({ messages }: EventTable, m: number): DiagramMessageTextParams {
  return {
    positive: messages.positive[m] === 2 ? null : messages.positive[m] === 1,
    from: messages.from[m],
    to: messages.to[m],
    start: messages.start[m],
    end: messages.fate[m] === FATE_FLYING ? messages.arrives[m] : messages.end[m],
    fate: MESSAGE_FATES[messages.fate[m]],
  };
}

/** The event of a transition, worded as a step in a chain of causes. */
export function diagramEventText(trace: Trace, seq: number, narrator: Narrator): string {
  const transition = transitionByNumber(trace, seq);
  return transition === null ? '' : narrator.step(trace, transition);
}
