/** Recognizes a sentence that an editor wrapped onto a second line. */
import { excerpt, type ScenarioError } from '../scenario-errors';
import type { ReadingNote } from '../scenario-types';
import { stepLineOf } from './line-kinds';
import { optionOf } from './typography';
import { narratesOutcome } from './unknown-lines';

export const isComment = (line: string) => /^(?:\/\/|```|~~~)/.test(line);

const PROSE_KEYWORDS = ['note', 'predict', 'turn', 'opening', 'rule', 'exercise', 'marking'];

export const isProse = (line: string) =>
  /^(?:[>?]|(?:if |如果).*[:：])/i.test(line) ||
  optionOf(line) !== null ||
  PROSE_KEYWORDS.includes(stepLineOf(line)?.keyword ?? '');

const endsSentence = (line: string) => /[\p{Sentence_Terminal}…][\p{Quotation_Mark})）*_`]*$/u.test(line.slice(-9));

/** A line longer than this may have been wrapped, since editors wrap at about 72 columns. */
const LONG_LINE = 60;

/** Whether a line looks like the rest of the sentence directly above it. */
function continues(above: string, line: string): boolean {
  if (!isProse(above) || isComment(line)) return false;
  if (line.startsWith('>')) {
    return (
      above.startsWith('>') && (!endsSentence(above) || above.length > LONG_LINE || /^>\s*(?:\p{Ll}|$)/u.test(line))
    );
  }
  if (isProse(line) && stepLineOf(line) !== null && /^[>?]/.test(above) && !endsSentence(above)) {
    // In "…, and you should / note that …", `note` is part of the sentence and not a keyword.
    const runsOn = /^(?:[a-z]+ \p{Ll}|\p{sc=Han}{3})/u.test(line);
    return /[,，、]$/.test(above) || (runsOn && (endsSentence(line) || above.length > LONG_LINE));
  }
  return !isProse(line) && !line.startsWith('#') && !endsSentence(above) && endsSentence(line);
}

/** Finds sentences that were wrapped onto a second line. `lines` is the whole source, after `withUsualMarks`. */
export const wrappedSentencesIn = (lines: readonly string[]): ReadingNote[] =>
  lines.flatMap((text, i) =>
    i > 0 && continues(lines[i - 1], text) ? { type: 'wrapped', line: i + 1, text: excerpt(text) } : [],
  );

/** Whether a line that causes an error is the rest of the option above it. */
function continuesOption(lines: readonly string[], line: number): boolean {
  const [above = '', text = '', below = ''] = [lines[line - 2], lines[line - 1], lines[line]];
  if (optionOf(above) === null || text === '' || isProse(text) || isComment(text)) return false;
  return optionOf(below) !== null || (!endsSentence(above) && above.length > LONG_LINE);
}

/**
 * A better error for a line that can't be parsed because it continues a wrapped sentence, or null for any other line.
 */
export function wrappedSentenceAt(lines: readonly string[], error: ScenarioError): ScenarioError | null {
  const wrapped = (line: number) => ({ type: 'wrapped', line, text: excerpt(lines[line - 1]) }) as const;
  if (continuesOption(lines, error.line)) return wrapped(error.line);
  // If the second line of a wrapped option looks like an action, it ends the list, so the error is on the next option.
  if (error.type === 'strayOption' && continuesOption(lines, error.line - 1)) return wrapped(error.line - 1);
  const [above = '', line = ''] = [lines[error.line - 2], lines[error.line - 1]];
  const isLikeNoLine =
    (error.type === 'unsayable' ||
      (error.type === 'unknownLine' && ((error.hint === null && !error.forms?.length) || error.isSentence))) &&
    !narratesOutcome(line) &&
    isProse(above) &&
    !endsSentence(above);
  return !isProse(line) && (isLikeNoLine || continues(above, line)) ? wrapped(error.line) : null;
}
