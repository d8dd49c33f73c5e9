/** The browser's storage, or null where it is blocked: even reading the property may throw. */
export function browserStorage(kind: 'localStorage' | 'sessionStorage'): Storage | null {
  try {
    return window[kind];
  } catch {
    return null;
  }
}

/** The JSON value in localStorage; null if there is none, or it cannot be read. */
export function loadFromStorage(key: string): unknown {
  try {
    return JSON.parse(browserStorage('localStorage')?.getItem(key) ?? 'null');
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
