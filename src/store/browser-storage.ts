/** The browser's storage, or null where it is blocked: even reading the property may throw. */
export function browserStorage(kind: 'localStorage' | 'sessionStorage'): Storage | null {
  try {
    return window[kind];
  } catch {
    return null;
  }
}

/** Keeps a text for the next visit, or forgets it if it is null. Does nothing where storage is full or blocked. */
export function saveToStorage(kind: 'localStorage' | 'sessionStorage', key: string, text: string | null): void {
  try {
    if (text === null) browserStorage(kind)?.removeItem(key);
    else browserStorage(kind)?.setItem(key, text);
  } catch {
    // It lasts as long as the page.
  }
}
