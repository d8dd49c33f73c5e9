/** Asks the browser not to delete the reader's work, which it may otherwise do to free space or after a week away. */
import { createStore } from 'zustand/vanilla';

interface Persistence {
  /** The page says why it asks for as long as the request is `pending`. */
  readonly request: 'none' | 'pending' | 'answered';
  /** Whether the browser has agreed to keep the site's storage, or null if that isn't known yet. */
  readonly isLasting: boolean | null;
}

export const persistence = createStore<Persistence>(() => ({ request: 'none', isLasting: null }));

/** Browsers have `navigator.storage` only on localhost and with HTTPS. */
export async function checkStorage(method: 'persist' | 'persisted'): Promise<void> {
  const isLasting = (await globalThis.navigator?.storage?.[method]().catch(() => false)) ?? false;
  persistence.setState({ isLasting, ...(method === 'persist' && { request: 'answered' }) });
}

/** Firefox prompts the reader, so call this only after a command that they'd call saving, never after an autosave. */
export function protectSavedWork(): void {
  const { request, isLasting } = persistence.getState();
  if (request === 'none' && !isLasting) persistence.setState({ request: 'pending' });
}
