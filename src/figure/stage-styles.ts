/** The style sheets of the stage and the colours of the themes, as text: a figure is outside our page. */

import marks from '../picture/marks/marks.css?inline';
import symbols from '../picture/primitives/symbols.css?inline';
import stage from '../picture/stage/stage.css?inline';
import tokens from '../ui/tokens.css?inline';

export const STAGE_CSS = [symbols, marks, stage].join('\n');

/** `name: value; …` as an object. */
export const declarationsIn = (block: string): Record<string, string> =>
  Object.fromEntries([...block.matchAll(/([\w-]+)\s*:\s*([^;]+)/g)].map(([, name, value]) => [name, value.trim()]));

export const withoutComments = (css: string): string => css.replace(/\/\*[\s\S]*?\*\//g, '');

/** The colours of a theme, by the names of their custom properties. */
export function coloursOf(theme: 'light' | 'dark'): Readonly<Record<string, string>> {
  const block = new RegExp(`\\[data-theme="?${theme}"?\\][^{]*\\{([^}]*)`).exec(withoutComments(tokens))?.[1] ?? '';
  return Object.fromEntries(
    Object.entries(declarationsIn(block)).filter(([, value]) => /^(?:#\w+|[a-z]+)$/.test(value)),
  );
}
