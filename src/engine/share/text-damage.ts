/** What terminals and hand edits do to a file, so that an error can name the cause. */
import { isJsonTooDeep } from '../utils';

/** Matches terminal color codes, including the ways that syslog and `cat -v` spell the escape character. */
export const COLOR_CODES = /(?:[^\P{Cc}\s]|#033|\^\[)\[[\d;]*[A-Za-z]/gu;

const STRING_OR_COMMENT = /("[^"\\\n]*(?:\\.[^"\\\n]*)*"?)|(?:\/\/|#).*|\/\*[\s\S]*?(?:\*\/|$)/g;
const MAX_SEARCHED_CHARS = 200_000;

/**
 * Finds color codes or comments in a saved run or lecture. Returns null if the text has neither, or isn't meant to be
 * such a file.
 */
export function jsonDamageOf(text: string): 'colorCodes' | 'comment' | null {
  const head = text.slice(0, MAX_SEARCHED_CHARS);
  const plain = head.replace(COLOR_CODES, '');
  const bare = plain.replace(STRING_OR_COMMENT, '$1');
  if (bare === head || !/^\s*\{\s*"(?:version|format|seed|config|actions)"/.test(bare)) return null;
  return plain === head ? 'comment' : 'colorCodes';
}

/** Why `parseJson` rejected a text. */
export const jsonErrorOf = (text: string) => jsonDamageOf(text) ?? (isJsonTooDeep(text) ? 'tooDeep' : 'notJson');
