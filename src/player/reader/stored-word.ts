/** The reader's word lasts as long as the tab: through all tours, their lectures and their handouts. */
import { browserStorage, saveToStorage } from '../store/browser-storage';
import { TOUR_WORD_KEY } from '../store/stored-keys';

/** It has to fit into a server. */
export const MAX_WORD_LENGTH = 16;

/** Empty: the usual one. */
export const storedWord = (): string =>
  (browserStorage('sessionStorage')?.getItem(TOUR_WORD_KEY) ?? '').slice(0, MAX_WORD_LENGTH);

export const storeWord = (word: string): void => void saveToStorage('sessionStorage', TOUR_WORD_KEY, word);
