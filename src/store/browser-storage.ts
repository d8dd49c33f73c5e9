/** The browser's storage, or null where it is blocked: even reading the property may throw. */
export function browserStorage(kind: 'localStorage' | 'sessionStorage'): Storage | null {
  try {
    return window[kind];
  } catch {
    return null;
  }
}

/** The JSON value in storage; null if there is none, or it cannot be read. */
export function loadFromStorage(key: string, kind: 'localStorage' | 'sessionStorage' = 'localStorage'): unknown {
  try {
    return JSON.parse(browserStorage(kind)?.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

/** Saves a string, or removes the key if the value is null. Returns false if storage is full or blocked. */
export function saveToStorage(kind: 'localStorage' | 'sessionStorage', key: string, text: string | null): boolean {
  try {
    if (text === null) window[kind].removeItem(key);
    else window[kind].setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** Calls the listener when another tab may have changed this key in localStorage. Returns a function that stops it. */
export function onStorageChange(key: string, listener: () => void): () => void {
  const onStorage = (event: StorageEvent) => {
    if (event.key === key) listener();
  };
  window.addEventListener('storage', onStorage);
  // A page gets no storage events while it's in the back/forward cache.
  window.addEventListener('pageshow', listener);
  return () => {
    window.removeEventListener('storage', onStorage);
    window.removeEventListener('pageshow', listener);
  };
}
