/**
 * The storage keys for the reader's data. A page can check whether any data exists without loading the code that reads
 * it.
 */
import { loadText, storedKeys, storeText } from './browser-storage';

export const READING_KEY = 'raftarium.reading';
export const PRACTICE_KEY = 'raftarium.practice';
export const LECTURES_KEY = 'raftarium.lectures';
/** The prefix of the scenarios' keys. A new one's key adds a dot and an ID, but a text under the bare key is read too. */
export const SCENARIO_KEY = 'raftarium.example';
export const CLASS_KEY = 'raftarium.class';
/**
 * The sessionStorage key for the word that the reader wrote on the home page or in a tour, which the tours then use.
 */
const TOUR_WORD_KEY = 'raftarium.tour-word';

const hasStored = (key: string): boolean => (loadText(key) ?? '[]') !== '[]';

export const hasReadChapters = (): boolean => hasStored(READING_KEY);

/** Whether the reader has read or practiced anything, in which case exercises may be due. */
export const hasProgress = (): boolean => hasReadChapters() || hasStored(PRACTICE_KEY);

/** Whether a lecture is saved on this device. Menus offer to add a step to a lecture only if there is one. */
export const hasLecture = (): boolean => hasStored(LECTURES_KEY);

/** The part of a key that goes into URLs and backups. It's the creation time, or empty for the bare key. */
export const idOfKey = (key: string): string => key.slice(SCENARIO_KEY.length + 1);

export const isScenarioKey = (key: string): boolean => key === SCENARIO_KEY || key.startsWith(`${SCENARIO_KEY}.`);

export const scenarioKeys = (): readonly string[] => storedKeys().filter(isScenarioKey);

/** Whether this browser has opened the instructor's link of a class at this address. */
export const hasClass = (): boolean => hasStored(CLASS_KEY);

/** The word that the reader writes has to be short enough to be drawn inside a server. */
export const MAX_WORD_LENGTH = 16;

/** The word that the reader wrote, or an empty string if the tours should use their default. */
export const storedWord = (): string => (loadText(TOUR_WORD_KEY, 'sessionStorage') ?? '').slice(0, MAX_WORD_LENGTH);

export const storeWord = (word: string): void => void storeText(TOUR_WORD_KEY, word, 'sessionStorage');
