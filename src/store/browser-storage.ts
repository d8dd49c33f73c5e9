/** All access to the browser's storage goes through this file. Nothing here throws. */
import { isRecord, parseJson } from '../engine/utils';
import { reportSave } from './failed-saves';

/** One of the browser's storage areas, or a stand-in for one. Null means that there's no storage. */
export type StorageArea =
  | 'localStorage'
  | 'sessionStorage'
  | (Pick<Storage, 'getItem' | 'setItem'> & Partial<Pick<Storage, 'removeItem'>>)
  | null;

/** The browser's storage, or null where it is blocked: even reading the property may throw. */
export function browserStorage(kind: 'localStorage' | 'sessionStorage'): Storage | null {
  try {
    return window[kind];
  } catch {
    return null;
  }
}

const open = (area: StorageArea) => (typeof area === 'string' ? browserStorage(area) : area);

/** Every key in localStorage. */
export function storedKeys(): readonly string[] {
  const storage = browserStorage('localStorage');
  return Array.from({ length: storage?.length ?? 0 }, (_, i) => storage?.key(i) ?? '');
}

export function loadText(key: string, area: StorageArea = 'localStorage'): string | null {
  try {
    return open(area)?.getItem(key) ?? null;
  } catch {
    return null;
  }
}

/** Saves plain text, which has no version and no parts to merge. Null removes the key. Returns whether it worked. */
export function storeText(key: string, text: string | null, area: StorageArea = 'localStorage'): boolean {
  // A caller that passes null on purpose isn't trying to save anything.
  if (area === null && browserStorage('localStorage') !== null) return false;
  try {
    if (text === null) open(area)?.removeItem?.(key);
    else open(area)?.setItem(key, text);
    const isSaved = open(area) !== null;
    return text === null ? isSaved : reportSave(key, isSaved);
  } catch {
    return reportSave(key, false);
  }
}

/**
 * The JSON under one key, which other tabs and other versions of the site may also write.
 *
 * @param read picks out the valid parts. It gets null if nothing is stored, and undefined if the data is unreadable or
 * has a different version.
 * @param version omitted if the format has no `version` field
 */
export function storedJson<Value>(key: string, read: (saved: unknown) => Value, version?: number) {
  const current = (area?: StorageArea) => {
    const saved = parseJson(loadText(key, area) ?? 'null');
    const found = isRecord(saved) ? (saved.version ?? version) : version;
    return { saved: found === version ? saved : undefined, isNewer: Number(found) > (version ?? 0) };
  };
  return {
    load: (area?: StorageArea): Value => read(current(area).saved),
    /**
     * Applies a change to the latest stored value, unless a newer version saved it. Fields that `change` leaves out are
     * kept, null removes the key, and undefined changes nothing. Returns whether the change was saved.
     */
    update(change: (value: Value) => object | null | undefined, area?: StorageArea): boolean {
      const { saved, isNewer } = current(area);
      const next = change(read(saved));
      if (next === undefined) return false;
      if (isNewer) return reportSave(key, false);
      const merged = isRecord(next) ? { version, ...(isRecord(saved) && saved), ...next } : next;
      return storeText(key, merged && JSON.stringify(merged), area);
    },
  };
}

/**
 * Calls the listener when another tab may have changed this key, or any key that passes this test, in localStorage.
 * Returns a function that stops it.
 */
export function onStorageChange(key: string | ((key: string) => boolean), listener: () => void): () => void {
  const onStorage = (event: StorageEvent) => {
    // The key is null when the whole storage is cleared.
    if (event.key === null || (typeof key === 'string' ? event.key === key : key(event.key))) listener();
  };
  window.addEventListener('storage', onStorage);
  // A page gets no storage events while it's in the back/forward cache.
  window.addEventListener('pageshow', listener);
  return () => {
    window.removeEventListener('storage', onStorage);
    window.removeEventListener('pageshow', listener);
  };
}
