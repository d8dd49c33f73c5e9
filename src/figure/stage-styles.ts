/** The stage's style sheets and the themes' colors as text, because a figure doesn't have our page's styles. */

import marks from '../picture/marks/marks.css?inline';
import symbols from '../picture/primitives/symbols.css?inline';
import stage from '../picture/stage/stage.css?inline';
import tokens from '../ui/tokens.css?inline';

export const STAGE_CSS = [symbols, marks, stage].join('\n');

/** Parses `name: value; …` into an object. */
export const declarationsIn = (block: string): Record<string, string> =>
  Object.fromEntries([...block.matchAll(/([\w-]+)\s*:\s*([^;]+)/g)].map(([, name, value]) => [name, value.trim()]));

export const withoutComments = (css: string): string => css.replace(/\/\*[\s\S]*?\*\//g, '');

/** A theme's colors, by the names of their custom properties. */
export function colorsOf(theme: 'light' | 'dark'): Readonly<Record<string, string>> {
  const block = new RegExp(`\\[data-theme="?${theme}"?\\][^{]*\\{([^}]*)`).exec(withoutComments(tokens))?.[1] ?? '';
  return Object.fromEntries(
    Object.entries(declarationsIn(block)).filter(([, value]) => /^(?:#\w+|[a-z]+)$/.test(value)),
  );
}
