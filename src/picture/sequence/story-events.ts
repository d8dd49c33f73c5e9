/** Leaves out what isn't part of an author's story. */
import { objectName } from './message-labels';
import type { SequenceReader } from './sequence-reader';
import type { SequenceEvent, SequenceWording } from './sequence-types';

export function eventsOfStory({ events, cutShort, story: { focus }, wording }: SequenceReader): SequenceEvent[] {
  // A request would look ignored without its replies, so it's left out too, unless it has an effect.
  const idle = new Set(cutShort);
  for (const event of events)
    if (event.type === 'send' && (event.arrow.matters || event.arrow.request)) idle.delete(event.arrow.exchange);
  const told = events.filter((event) => !('arrow' in event && idle.has(event.arrow.exchange)));
  return focus ? eventsInFocus(told, focus, wording) : told;
}

/** The events of some columns. A message from another column becomes a note if it has an effect. */
function eventsInFocus(
  events: readonly SequenceEvent[],
  columns: readonly number[],
  wording: SequenceWording,
): SequenceEvent[] {
  return events.flatMap((event): SequenceEvent | [] => {
    if (event.type === 'band') return event;
    if (!columns.includes(event.column)) return [];
    if (event.type === 'note') return event;
    const { arrow, ...occurrence } = event;
    if (columns.includes(arrow.from) && columns.includes(arrow.to)) return event;
    if (event.type === 'send' || !arrow.matters) return [];
    return {
      ...occurrence,
      type: 'note',
      kind: 'minor',
      text: wording.texts.message.receives(arrow.label, objectName(arrow.from, wording)),
    };
  });
}
