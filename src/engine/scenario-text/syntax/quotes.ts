/** What counts as quoted text. Links are built without loading the parser, so this file must not import it. */

/** Matches quoted text, in which a backslash escapes the next character. */
export const QUOTED = String.raw`(?<!\\)"(?:[^"\\]|\\.)*"`;

export const quote = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`;

/** The marks that can open a label, and those that can then close it. */
const PAIRS = [
  ['["“”„‟＂〝]', '["“”＂〞〟]'],
  // The apostrophe in “S1’s entry 2” opens nothing.
  [String.raw`(?!(?<=[\p{L}\d])['’]s )['‘’‚‛＇\x60]`, String.raw`['‘’＇\x60]`],
  ['[「『｢]', '[」』｣]'],
  ['[«»‹›]', '[«»‹›]'],
  ['[《〈]', '[》〉]'],
];

/** A label is the only quoted text between `before` and `after`, so any quotation marks inside it are part of it. */
const labelBetween = (before: string, after: string) =>
  `(?=[^\\p{L}\\d ])(?<=^.{0,6}${before})(?:${[
    QUOTED,
    ...PAIRS.map(([open, close]) => `${open}.{0,300}?${close}`),
  ].join('|')})(?=${after})`;

const LINE_END = String.raw`[.。]?\s*(?:$|//|／／)|\s+#\s`;

/** Matches text in any language's quotation marks, as its only group. */
export const ANY_QUOTES = new RegExp(
  `(${[
    labelBetween(String.raw`(?:[Pp]oint [Aa]t\s|POINT AT\s|指向|[Ll]abel\s|标签)[^/"]{1,100}`, LINE_END),
    labelBetween(String.raw`(?:[Bb]utton|按钮)\s?`, ' ?[:：]'),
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
