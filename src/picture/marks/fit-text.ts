import { estimateTextWidth } from '../primitives/geometry';

/** Truncates the text with an ellipsis if it's too wide. */
export function fitText(text: string, width: number, font: number): string {
  if (estimateTextWidth(text, font) <= width) return text;
  const chars = [...text];
  while (chars.length > 1 && estimateTextWidth(`${chars.join('')}…`, font) > width) chars.pop();
  return `${chars.join('')}…`;
}

/** The width of a server's name, which is bold and so wider than other text. An ellipsis is as wide as an M. */
export const widthOfServerName = (name: string, font: number): number =>
  1.08 * estimateTextWidth(name.replaceAll('…', 'M'), font);

/**
 * Shortens the names that are too wide, but keeps what tells them apart: the first character, a number at the end, and
 * the first character that differs from each other name. “replica-a” becomes “rep…a,” and at worst “ra.”
 */
export function fitNames(names: readonly string[], width: number, font: number): string[] {
  const fits = (text: string) => widthOfServerName(text, font) <= width;
  // A number counts as one character, because a part of it would be another number.
  const split = (name: string): string[] => name.match(/\d{1,3}|.\p{M}*/gu) ?? [];
  const short = names.map((name) => {
    if (fits(name)) return name;
    const own = split(name);
    const needed = names.map(split).map((other) => own.findIndex((char, i) => char !== other[i]));
    needed.push(0, /\d$/.test(name) ? own.length - 1 : 0);
    const keeping = (count: number, gap: string) =>
      own
        .map((char, i) => (i < count || needed.includes(i) ? char : gap))
        .join('')
        .replace(/[ _.-]?…+/g, '…');
    return own.map((_, i) => keeping(i + 1, '…')).findLast(fits) ?? keeping(0, '');
  });
  // A name that's too wide does less harm than one that could be another server's.
  return short.map((text, i) => (short.indexOf(text) === short.lastIndexOf(text) ? text : names[i]));
}

/** The first text that fits the width, or an empty string if none does. */
export const firstThatFits = (texts: readonly string[], width: number, font: number): string =>
  texts.find((text) => text !== '' && estimateTextWidth(text, font) <= width) ?? '';

/**
 * Where a line may break. A number stays with the word before it, and a Chinese character is never split off alone,
 * because most terms have two or three characters. An opening bracket or quotation mark moves to the next line.
 */
const BREAK =
  /(?<=[ -])(?!\d|ms\b)|(?=[（“‘《])|(?<![\p{sc=Han}\p{Ps}\p{Pi}])(?=\p{sc=Han})|(?<=\p{sc=Han}{2})(?=\p{sc=Han}{2})/u;

/** Wraps text after a colon or comma if possible, and otherwise at spaces or between Chinese characters. */
export function breakLines(text: string, width: number, font: number): string[] {
  const fits = (line: string) => estimateTextWidth(line.trim(), font) <= width;
  const clauses = text.split(/(?<=[:,] |[：，])/);
  const lines = [''];
  for (const piece of clauses.flatMap((clause) => (fits(clause) ? clause : clause.split(BREAK)))) {
    const last = lines.length - 1;
    if (lines[last] === '' || fits(lines[last] + piece)) lines[last] += piece;
    else lines.push(piece);
  }
  return lines.map((line) => line.trim());
}

/** Like `breakLines`, but truncates any word that's too wide for a line. */
export const wrapText = (text: string, width: number, font: number): string[] =>
  breakLines(text, width, font).map((line) => fitText(line, width, font));

/** Splits a text that has no place for a line break into pieces that fit. */
export function splitToFit(text: string, width: number, font: number): string[] {
  if (estimateTextWidth(text.trim(), font) <= width) return [text];
  const parts = [''];
  for (const { segment } of new Intl.Segmenter().segment(text)) {
    if (parts.at(-1) !== '' && estimateTextWidth(parts.at(-1) + segment, font) > width) parts.push('');
    parts[parts.length - 1] += segment;
  }
  return parts;
}

/** Like `breakLines`, but continues a word that's too wide on the next line, so that nothing is lost. */
export const wrapWhole = (text: string, width: number, font: number): string[] =>
  breakLines(text, width, font).flatMap((line) => splitToFit(line, width, font));
