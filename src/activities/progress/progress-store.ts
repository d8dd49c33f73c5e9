/** Owns the reader's progress, which consists of one record for each localStorage key. */
import { useSyncExternalStore } from 'react';
import { browserStorage } from '../../store/browser-storage';
import { storedRecord } from '../../store/stored-record';

const records = new Set<{ isSaved(): boolean; close(): void }>();
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Adds a record to the store. The parameters are those of `storedJson`. */
export function progressRecord<Value extends object>(key: string, read: (saved: unknown) => Value, version?: number) {
  const record = storedRecord(key, read, version);
  records.add(record);
  record.subscribe(() => {
    for (const listener of listeners) listener();
  });
  return record;
}

/** Forgets what's in memory, as closing the page does. */
export function closeProgress(): void {
  for (const record of records) record.close();
}

export const isProgressSaved = (): boolean =>
  browserStorage('localStorage') !== null && [...records].every((record) => record.isSaved());

/** @param get returns a record or a primitive value */
export const useProgressValue = <Value>(get: () => Value): Value => useSyncExternalStore(subscribe, get, get);
