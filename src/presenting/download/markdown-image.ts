/**
 * The Markdown line that shows an image. Only what would be read as markup is escaped, because some tools, such as
 * Eleventy, drop every escaped character from alt text.
 *
 * @param isMdx whether any brace starts code. Elsewhere, only `{{`, `{%`, and `{#` start a template.
 */
export function markdownImageOf(url: string, altText: string, isMdx = false): string {
  const text = altText.replaceAll(/\s+/g, ' ').trim();
  const markup = new Set([
    ...placesOf(text, /\\(?=[!-/:-@[-`{-~]|$)/g),
    ...placesOf(text, isMdx ? /<(?! )/g : /<(?=[a-z/!?][^<]*>|[^ <>]+@[^ <>]+>)/gi),
    ...bracketsToEscape(text),
    // These are markup only in pairs. A `*` or `_` between spaces never is, and neither is a `_` inside a word.
    ...[/`+/g, /(?<![ *])\*+|\*+(?![ *])/g, /(?<![\p{L}\p{N}_])_+(?![ _])|(?<![ _])_+(?![\p{L}\p{N}_])/gu].flatMap(
      (pattern) => ((text.match(pattern)?.length ?? 0) > 1 ? placesOf(text, pattern) : []),
    ),
  ]);
  const escaped = text
    .replaceAll(/./g, (character, at) => (markup.has(at) ? `\\${character}` : character))
    .replaceAll(/&(?=#?\w+;)/g, '&amp;')
    .replaceAll(isMdx ? /\{/g : /\{(?=[{%#])/g, '&#123;');
  return `![${escaped}](${url})`;
}

/** The index of every character that the pattern matches. */
const placesOf = (text: string, pattern: RegExp): number[] =>
  [...text.matchAll(pattern)].flatMap(({ 0: { length }, index }) => Array.from({ length }, (_, i) => index + i));

/** The brackets that have no partner, and the pairs that would make a link or a footnote. */
function bracketsToEscape(text: string): number[] {
  const open: number[] = [];
  const found: number[] = [];
  for (const { 0: bracket, index } of text.matchAll(/[[\]]/g)) {
    const start = bracket === ']' ? open.pop() : undefined;
    if (bracket === '[') open.push(index);
    else if (start === undefined) found.push(index);
    else if (text[index + 1] === '(' || text[start + 1] === '^') found.push(start, index);
  }
  return [...found, ...open];
}
