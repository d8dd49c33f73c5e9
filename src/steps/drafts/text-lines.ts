/** Writes plain text as a scenario's caption or note. */
import { stepLineOf, withoutTrailingNote } from '../../engine/scenario-text/syntax/line-kinds';
import type { Spelling } from '../../engine/scenario-text/syntax/line-spelling';
import { markdownOf } from '../../engine/scenario-text/syntax/sentences';
import { plainSentence } from '../step';

/** A caption's line. Its text stays text, whatever Markdown or line breaks it has. */
export const captionLine = (caption: string): string =>
  `> ${markdownOf(plainSentence(caption.replace(/\s+/g, ' ').trim()))}`.trimEnd();

/** A note's lines. One that wouldn't be read as a note, such as a lone colon, is put in quotes. */
export const noteLines = (notes: string, { note }: Spelling): string[] =>
  notes.split(/[\n\r\u2028\u2029]/).flatMap((typed) => {
    const line = typed.trim();
    return line === '' ? [] : note(stepLineOf(withoutTrailingNote(note(line))) ? line : `“${line}”`);
  });
