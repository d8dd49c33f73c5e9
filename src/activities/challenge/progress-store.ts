/** The user's progress, saved in localStorage if available. Never throws. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type ChallengeProgress, EMPTY_CHALLENGE_PROGRESS } from '../../content/challenges';
import { CHALLENGE_PROGRESS_FORMAT_VERSION, challengeProgressOf } from '../../content/challenges/challenge-progress';
import { browserStorage, type StorageArea, storedJson } from '../../store/browser-storage';
import { useStoreSelector } from '../../ui/useStoreSelector';

const stored = storedJson('raftarium.challenges', challengeProgressOf, CHALLENGE_PROGRESS_FORMAT_VERSION);

interface ProgressStore extends Omit<StoreApi<ChallengeProgress>, 'setState' | 'getInitialState'> {
  change(change: (progress: ChallengeProgress) => ChallengeProgress): void;
  clear(): void;
  /** Whether the last change was saved. */
  isSaved(): boolean;
}

export function createChallengeProgressStore(storage: StorageArea): ProgressStore {
  let saved = storage !== null;
  let unsaved: ((progress: ChallengeProgress) => ChallengeProgress)[] = [];
  const store = createStore(() => stored.load(storage));
  return {
    getState: store.getState,
    subscribe: store.subscribe,
    change: (change) => {
      unsaved.push(change);
      const progress = unsaved.reduce((before, apply) => apply(before), stored.load(storage));
      saved = stored.update(() => progress, storage);
      if (saved) unsaved = [];
      store.setState(progress, true);
    },
    clear: () => {
      unsaved = [];
      saved = stored.update(() => null, storage);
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
