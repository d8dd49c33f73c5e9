/** Loads the lessons that come with Raftarium: the tours, and the cases for practice. */
import type { Lesson } from '../../engine/scenario-text';
import { type Language, languageFolder } from '../../i18n/language';
import { createLazyCache } from '../../i18n/lazy-cache';
import { storyOfLesson } from '../../steps/lesson-story';
import type { Story } from '../../steps/step';

/** Built pages and embeds get them compiled (`src/build/compiled-tours-plugin.ts`), and all else gets their text. */
const FILES = import.meta.glob<string | Lesson>('../../content/tours/*.raft', {
  query: '?raw&compiled',
  import: 'default',
});

/** By id. In English if the language lacks it. */
export const COMPILED_TOURS = createLazyCache(async (language, id = ''): Promise<Lesson> => {
  const fileIn = (folder: string) => FILES[`../../content/tours/${id}.${folder}.raft`];
  const file = await (fileIn(languageFolder(language)) ?? fileIn('en'))();
  return typeof file === 'string' ? (await import('../../content/tours/compile-tour')).compileTour(file) : file;
});

export const loadTour = async (language: Language, id: string): Promise<Story> =>
  storyOfLesson(await COMPILED_TOURS.load(language, id), id);
