/** Every text of every language at once, for tests, the build and the gallery. The page loads one language in parts. */

import type { More, Notes, Spoken, Why } from './first-parts';
import { folderOf, type Language } from './language';
import type { ClientTexts, Inspector, Scenes } from './parts';
import type { Texts } from './react';

const FILES = import.meta.glob<Record<string, unknown>>(
  ['./*/{bookmarks,client,inspector,lab,lecture,more,notes,scenes,spoken,texts,why}.ts'],
  { eager: true },
);

/** A part in this language, or in English if it is not translated yet. */
function read<Words>(language: Language, file: string): Words {
  const found = FILES[`./${folderOf(language)}/${file}.ts`] ?? FILES[`./en/${file}.ts`];
  return found[file] as Words;
}

export const createMore = (language: Language) => read<typeof import('./en/more').more>(language, 'more');
export const createLab = (language: Language) => read<typeof import('./en/lab').lab>(language, 'lab');
export const createLecture = (language: Language) => read<typeof import('./en/lecture').lecture>(language, 'lecture');
export const createBookmarks = (language: Language) =>
  read<typeof import('./en/bookmarks').bookmarks>(language, 'bookmarks');

export type AllTexts = Texts &
  Inspector &
  Notes &
  Pick<More, 'app' | 'legend'> &
  Spoken &
  Why & { readonly client: ClientTexts; readonly scenes: Scenes };

const made = new Map<Language, AllTexts>();

/** All other texts of a language. Returns the same object each time. */
export function createTexts(language: Language): AllTexts {
  const known = made.get(language);
  if (known !== undefined) return known;
  const page = read<Omit<Texts, 'language'>>(language, 'texts');
  const inspector = read<Inspector>(language, 'inspector');
  const { app, legend } = createMore(language);
  const texts: AllTexts = {
    ...page,
    language,
    hints: inspector.hints,
    legend,
    app: { ...page.app, ...inspector.app, ...app },
    ...read<Notes>(language, 'notes'),
    ...read<Spoken>(language, 'spoken'),
    ...read<Why>(language, 'why'),
    client: read(language, 'client'),
    scenes: read(language, 'scenes'),
  };
  made.set(language, texts);
  return texts;
}
