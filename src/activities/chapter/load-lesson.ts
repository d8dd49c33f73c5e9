/** Loads the lessons that come with Raftarium, such as the tours and the practice questions. */
import { isTour } from '../../content/tours/catalog';
import type { Lesson } from '../../engine/scenario-text';
import { type Language, languageFolder } from '../../i18n/language';
import { createLazyCache } from '../../i18n/lazy-cache';
import { storyOfLesson } from '../../steps/lesson-story';
import type { Story } from '../../steps/step';
import { withDirection } from './direct-tour';

/**
 * Built pages and embeds get the lessons precompiled (see `src/build/compiled-tours-plugin.ts`). Everything else gets
 * their source text.
 */
const FILES = import.meta.glob<string | Lesson>('../../content/tours/*.raft', {
  query: '?raw&compiled',
  import: 'default',
});

/** The compiled lessons, by ID. Falls back to English if there's no translation. */
export const COMPILED_TOURS = createLazyCache(async (language, id = ''): Promise<Lesson> => {
  const fileIn = (folder: string) => FILES[`../../content/tours/${id}.${folder}.raft`];
  const file = await (fileIn(languageFolder(language)) ?? fileIn('en'))();
  return typeof file === 'string' ? (await import('../../content/tours/compile-tour')).compileTour(file) : file;
});

const TOURS = createLazyCache(async (language, id = '') => {
  const lesson = await COMPILED_TOURS.load(language, id);
  const story = storyOfLesson(lesson, id);
  return isTour(id) ? withDirection(story) : story;
});

export const loadTour = (language: Language, id: string): Promise<Story> => TOURS.load(language, id);
