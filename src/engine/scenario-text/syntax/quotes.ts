/** What counts as quoted text. Links are built without loading the parser, so this file must not import it. */

/** Matches quoted text, in which a backslash escapes the next character. */
export const QUOTED = String.raw`(?<!\\)"(?:[^"\\]|\\.)*"`;

export const quote = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`;

/** Matches text in any language's quotation marks, as its only group. */
export const ANY_QUOTES = new RegExp(
  `(${[
    QUOTED,
    '[“”„＂][^“”„＂"]*[“”＂"]',
    '"[^“”"]*”',
    '「[^「」]*」',
    '『[^『』]*』',
    '«[^«»]*»',
    '»[^«»]*«',
    // Single quotes, unless they are apostrophes inside words.
    String.raw`(?<![\p{sc=Latin}\d])(?:[‘‚][^‘’]*[‘’]|(?<= )'[^']*')(?![\p{sc=Latin}\d])`,
  ].join('|')})`,
  'u',
);
