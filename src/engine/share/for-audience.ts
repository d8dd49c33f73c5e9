/** Removes the instructor's private material from a run or lesson before it goes to an audience. */
import { withoutNoteLines } from './note-lines';

/** A run, or anything else that holds a lesson's source. It doesn't have to be validated yet. */
interface Annotated {
  readonly text?: unknown;
  readonly bookmarks?: unknown;
}

/** Removes speaker notes, marking guides, and comments. Bookmarks keep their names and captions. */
export function forAudience<Value extends Annotated>(value: Value): Value {
  const { text, bookmarks } = value;
  return {
    ...value,
    ...(typeof text === 'string' && { text: withoutNoteLines(text) }),
    ...(Array.isArray(bookmarks) && { bookmarks: bookmarks.map((mark) => ({ ...mark, notes: '' })) }),
  };
}

export const hasSpeakerNotes = ({ text, bookmarks }: Annotated): boolean =>
  forAudience({ text }).text !== text || (Array.isArray(bookmarks) && bookmarks.some((mark) => mark?.notes));
