/**
 * Owns the reader's progress, which consists of one record for each localStorage key. It follows other tabs, and keeps
 * working in memory if the browser can't save.
 */
import { useSyncExternalStore } from 'react';
import { browserStorage, onStorageChange, storedJson } from '../../store/browser-storage';

interface OpenRecord<Value> {
  readonly value: Value;
  /** Changes that couldn't be saved. They're applied on top of whatever other tabs save. */
  readonly unsaved: readonly ((value: Value) => Value)[];
  readonly stopFollowing: () => void;
}

const records = new Set<{ isSaved(): boolean; close(): void }>();
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Adds a record to the store. The parameters are those of `storedJson`. */
export function progressRecord<Value extends object>(key: string, read: (saved: unknown) => Value, version?: number) {
  const stored = storedJson(key, read, version);
  let current: OpenRecord<Value> | undefined;
  const open = (): OpenRecord<Value> => {
    current ??= {
      value: stored.load(),
      unsaved: [],
      stopFollowing: onStorageChange(key, () => update(open().unsaved)),
    };
    return current;
  };
  const update = (changes: OpenRecord<Value>['unsaved']) => {
    const value = changes.reduce((before, change) => change(before), stored.load());
    const isSaved = changes.length === 0 || stored.update(() => value);
    current = { ...open(), value, unsaved: isSaved ? [] : changes };
    for (const listener of listeners) listener();
    return isSaved;
  };
  records.add({
    isSaved: () => !current?.unsaved.length,
    close: () => {
      current?.stopFollowing();
      current = undefined;
    },
  });
  return {
    get: (): Value => open().value,
    /** The record without any changes that exist only in memory. */
    getSaved: (): Value => stored.load(),
    /** Returns whether the change was saved. If it wasn't, `change` is called again later, so it must be pure. */
    change: (change: (value: Value) => Value): boolean => update([...open().unsaved, change]),
  };
}

/** Forgets what's in memory, as closing the page does. */
export function closeProgress(): void {
  for (const record of records) record.close();
}

export const isProgressSaved = (): boolean =>
  browserStorage('localStorage') !== null && [...records].every((record) => record.isSaved());

/** @param get returns a record or a primitive value */
export const useProgressValue = <Value>(get: () => Value): Value => useSyncExternalStore(subscribe, get, get);
