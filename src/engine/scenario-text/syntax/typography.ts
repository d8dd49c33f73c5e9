/** Converts punctuation from other keyboards and word processors to the ASCII characters that the grammar expects. */
import { memoizeLines } from '../../utils';
import { INVISIBLE, LIST_MARK } from './line-kinds';
import { ANY_QUOTES, QUOTED, quote } from './quotes';

const CHECKBOX = /^(?:\\?[[［【〔(（]\s*([xｘ✓✔√×✗✘]?)\s*\\?[\]］】〕)）]|[☐□]|([☑☒✅]))\ufe0f?(.*)$/i;

/** Parses an option of a question and the mark in its checkbox. Returns null for any other line. */
export function optionOf(line: string): { readonly mark: string; readonly text: string } | null {
  const found = CHECKBOX.exec(line) ?? CHECKBOX.exec(line.replace(LIST_MARK, ''));
  return found && { mark: found[1] ?? found[2] ?? '', text: found[3] };
}

const inStraightQuotes = (text: string): string =>
  new RegExp(`^${QUOTED}$`).test(text) ? text : quote(text[0] === '«' ? text.slice(1, -1).trim() : text.slice(1, -1));

const ALL_INVISIBLE = new RegExp(INVISIBLE, 'g');

const inAscii = (text: string): string =>
  text
    .replace(ALL_INVISIBLE, '')
    .replace(/[！-～]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
    .replace(/、/g, ',')
    .replace(/[‐‑−]/g, '-')
    .replace(/[¦∣]|(?<!\p{sc=Han})丨|丨(?!\p{sc=Han})/gu, '|')
    .replace(/<[–—]|《[-–—]|[⟵⬅\uf0df]\ufe0f?/g, '←')
    // `【】` around a log or a role become brackets, but they're left alone in a command's value.
    .replace(/(?<![←=] ?)【([\d\s,|]*|leader|follower|领导者|跟随者)】/gi, '[$1]')
    .replace(/\s+/g, (space) => (space.includes('\t') ? space.replace(/[^\t]/g, '') : ' '));

/** Normalizes a line to ASCII punctuation, straight quotes, and single spaces. Tabs and quoted text are left alone. */
export const normalize = memoizeLines((line) =>
  line
    .split(ANY_QUOTES)
    .map((part, i) => (i % 2 === 1 ? inStraightQuotes(part) : inAscii(part)))
    .join('')
    .trim(),
);
