/** Finds where a text stops being JSON. `JSON.parse` doesn't say in every browser, or for every mistake. */

import type { TextPosition } from './link-errors';

const TOKEN =
  /[{}[\],:]|"(?:[^"\\\n\r\t]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*"|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null|[^ \t\r\n]/g;

/** The offset of the first token that doesn't fit, or the text's length if it ends too soon. */
function errorOffset(text: string): number {
  const closers: string[] = [];
  let expected: 'value' | 'key' | 'colon' | 'comma' = 'value';
  let last = { 0: '', index: 0 };
  for (const match of text.matchAll(TOKEN)) {
    const [token] = match;
    if (token === closers.at(-1) && (expected === 'comma' || last[0] === '{' || last[0] === '[')) {
      closers.pop();
      expected = 'comma';
    } else if (expected === 'comma' && token === ',' && closers.length > 0) {
      expected = closers.at(-1) === '}' ? 'key' : 'value';
    } else if (expected === 'key' && /^"./.test(token)) expected = 'colon';
    else if (expected === 'colon' && token === ':') expected = 'value';
    else if (expected === 'value' && (token === '{' || token === '[')) {
      closers.push(token === '{' ? '}' : ']');
      expected = token === '{' ? 'key' : 'value';
    } else if (expected === 'value' && /^(?:..|\d)/.test(token)) expected = 'comma';
    // A trailing comma is the mistake, not the bracket after it.
    else return last[0] === ',' && token === closers.at(-1) ? last.index : match.index;
    last = match;
  }
  return text.trimEnd().length;
}

export function jsonErrorPosition(json: string): TextPosition {
  const lines = json.slice(0, errorOffset(json)).split('\n');
  return { line: lines.length, column: lines[lines.length - 1].length + 1 };
}
