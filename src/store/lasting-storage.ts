/** Asks the browser not to delete the reader's work, which it may otherwise do to free space or after a week away. */
import { createStore } from 'zustand/vanilla';

/** The keys of what the reader wrote. Firefox prompts the reader, so saving a setting or a place isn't a reason to ask. */
const OWN_WORK = /^raftarium\.(lectures|example|written|protocol|saved-branches)(\.|$)/;

/** `isLasting` is whether the browser has agreed to keep the site's storage, or null if that isn't known yet. */
export const persistence = createStore(() => ({ hasAsked: false, isLasting: null as boolean | null }));

/** Browsers have `navigator.storage` only on localhost and with HTTPS. */
export const checkStorage = async (method: 'persist' | 'persisted'): Promise<void> =>
  persistence.setState({ isLasting: (await globalThis.navigator?.storage?.[method]().catch(() => false)) ?? false });

export function protectSavedWork(key: string): void {
  if (persistence.getState().hasAsked || !OWN_WORK.test(key)) return;
  persistence.setState({ hasAsked: true });
  void checkStorage('persist');
}
