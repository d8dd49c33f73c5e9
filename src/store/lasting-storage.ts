/** Asks the browser not to delete the reader's work, which it may otherwise do to free space or after a week away. */
import { createStore } from 'zustand/vanilla';

/** The keys of what the reader wrote. Firefox prompts the reader, so saving a setting or a place isn't a reason to ask. */
const OWN_WORK = /^raftarium\.(lectures|example|written|protocol|saved-branches)(\.|$)/;

/** Whether the browser has agreed to keep the site's storage, or null if that isn't known yet. */
export const isStorageLasting = createStore<boolean | null>(() => null);

let hasAsked = false;

/** Browsers have `navigator.storage` only on localhost and with HTTPS. */
export const checkStorage = async (method: 'persist' | 'persisted'): Promise<void> =>
  isStorageLasting.setState((await globalThis.navigator?.storage?.[method]().catch(() => false)) ?? false, true);

export function protectSavedWork(key: string): void {
  if (hasAsked || !OWN_WORK.test(key)) return;
  hasAsked = true;
  void checkStorage('persist');
}
