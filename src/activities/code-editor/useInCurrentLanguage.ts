import { useState } from 'react';

/**
 * An editor's text. If it's a built-in text that the reader hasn't touched, it follows a change of language.
 *
 * @param builtIn the built-in texts in the current language, in the same order in every language
 */
export function useInCurrentLanguage(text: string, builtIn: readonly string[]): string {
  const [seen, setSeen] = useState([builtIn]);
  if (!seen.some((texts) => texts[0] === builtIn[0])) setSeen([...seen, builtIn]);
  const index = seen.map((texts) => texts.indexOf(text)).find((found) => found >= 0);
  return index === undefined ? text : builtIn[index];
}
