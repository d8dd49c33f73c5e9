/** The user's progress, saved in localStorage if available. Never throws. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import {
  type ChallengeProgress,
  EMPTY_CHALLENGE_PROGRESS,
  parseChallengeProgress,
  serializeChallengeProgress,
} from '../../content/challenges';
import { CHALLENGE_PROGRESS_FORMAT_VERSION } from '../../content/challenges/challenge-progress';
import { browserStorage } from '../../store/browser-storage';
import { isSavedByNewerVersion } from '../../store/storage-version';
import { useStoreSelector } from '../../ui/useStoreSelector';

const KEY = 'raftarium.challenges';

interface ProgressStore extends Omit<StoreApi<ChallengeProgress>, 'setState' | 'getInitialState'> {
  change(change: (progress: ChallengeProgress) => ChallengeProgress): void;
  clear(): void;
  /** Whether the last change was saved. */
  isSaved(): boolean;
}

type BrowserStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

/** @param storage null if the browser blocks storage. Its methods may throw. */
export function createChallengeProgressStore(storage: BrowserStorage | null): ProgressStore {
  let saved = storage !== null;
  let unsaved: ((progress: ChallengeProgress) => ChallengeProgress)[] = [];
  const store = createStore(load);
  function load(): ChallengeProgress {
    try {
      return parseChallengeProgress(storage?.getItem(KEY) ?? null);
    } catch {
      saved = false;
      return EMPTY_CHALLENGE_PROGRESS;
    }
  }
  const save = (work: (storage: BrowserStorage) => void) => {
    try {
      if (storage !== null) work(storage);
      saved = storage !== null;
    } catch {
      // Storage is full or blocked, so the progress is kept only in memory.
      saved = false;
    }
  };
  return {
    getState: store.getState,
    subscribe: store.subscribe,
    change: (change) => {
      // Another tab may have added something, so changes always apply to what's in storage.
      unsaved.push(change);
      const progress = unsaved.reduce((before, apply) => apply(before), load());
      save((one) => {
        if (isSavedByNewerVersion(one.getItem(KEY), CHALLENGE_PROGRESS_FORMAT_VERSION))
          throw new Error('A newer version has saved its own.');
        one.setItem(KEY, serializeChallengeProgress(progress));
        unsaved = [];
      });
      store.setState(progress, true);
    },
    clear: () => {
      unsaved = [];
      save((one) => one.removeItem(KEY));
      store.setState(EMPTY_CHALLENGE_PROGRESS, true);
    },
    isSaved: () => saved,
  };
}

let shared: ProgressStore | null = null;

/** The store shared by the page. */
export function getChallengeProgressStore(): ProgressStore {
  shared ??= createChallengeProgressStore(browserStorage('localStorage'));
  return shared;
}

export const useChallengeProgress = (): ChallengeProgress => useStoreSelector(getChallengeProgressStore());
