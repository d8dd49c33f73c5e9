/** The browser's storage, or null where it is blocked: even reading the property may throw. */
export function browserStorage(kind: 'localStorage' | 'sessionStorage'): Storage | null {
  try {
    return window[kind];
  } catch {
    return null;
  }
}

/** Keeps a text for the next visit, or forgets it if it is null. Returns false where storage is full or blocked. */
export function saveToStorage(kind: 'localStorage' | 'sessionStorage', key: string, text: string | null): boolean {
  try {
    if (text === null) window[kind].removeItem(key);
    else window[kind].setItem(key, text);
    return true;
  } catch {
    return false;
  }
}
