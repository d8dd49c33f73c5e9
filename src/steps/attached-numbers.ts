/** A number with the word before it and its unit. A line must not break inside it, as in “term / 1”. */
const ATTACHED = /((?:[a-z]{1,20}|\p{sc=Han}{1,2}) \d+(?: ms\b)?)/giu;

/** Splits a text so that the pieces at odd positions are the ones that must not break. */
export const splitAtNumbers = (text: string): string[] => text.split(ATTACHED);

/** The space and number at the start of a text, which belong to the word before that text. */
export const leadingNumberOf = (text = ''): string => /^ \d+/.exec(text)?.[0] ?? '';

/** Joins numbers to their words with no-break spaces, for exports whose lines another program wraps. */
export const withNoBreakSpaces = (text: string): string =>
  text.replace(/^ (?=\d)/, '\u00a0').replace(ATTACHED, (piece) => piece.replaceAll(' ', '\u00a0'));
