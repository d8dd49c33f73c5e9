/** What a reader keeps in localStorage. A page can ask whether there is any, without the code that reads it. */
import { browserStorage } from './browser-storage';

export const READING_KEY = 'raftarium.reading';
export const LECTURES_KEY = 'raftarium.lectures';
/** In sessionStorage: the reader's own word, which the first page passes on to the tours. */
export const TOUR_WORD_KEY = 'raftarium.tour-word';

function hasStored(key: string): boolean {
  try {
    return (browserStorage('localStorage')?.getItem(key) ?? '[]') !== '[]';
  } catch {
    return false;
  }
}

export const hasReadChapters = (): boolean => hasStored(READING_KEY);

/** Buttons for lecturers show only then. */
export const hasLecture = (): boolean => hasStored(LECTURES_KEY);
