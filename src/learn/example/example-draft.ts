/** The scenario's text that the reader typed last. */
import { browserStorage, saveToStorage } from '../../store/browser-storage';

const KEY = 'raftarium.example';

export const exampleDraft = (): string | null => browserStorage('localStorage')?.getItem(KEY) || null;

export const saveExampleDraft = (text: string): void => void saveToStorage('localStorage', KEY, text);
