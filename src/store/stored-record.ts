import { onStorageChange, storedJson } from './browser-storage';

interface OpenRecord<Value> {
  readonly value: Value;
  /** Changes that couldn't be saved. They're applied on top of whatever other tabs save. */
  readonly unsaved: readonly ((value: Value) => Value)[];
  readonly stopFollowing: () => void;
}

/**
 * Owns the value of one localStorage key. It follows other tabs, and keeps working in memory if the browser can't save.
 * The parameters are those of `storedJson`.
 */
export function storedRecord<Value extends object>(key: string, read: (saved: unknown) => Value, version?: number) {
  const stored = storedJson(key, read, version);
  const listeners = new Set<() => void>();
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
  return {
    get: (): Value => open().value,
    /** The record without any changes that exist only in memory. */
    getSaved: (): Value => stored.load(),
    isSaved: (): boolean => !current?.unsaved.length,
    /** Returns whether the change was saved. If it wasn't, `change` is called again later, so it must be pure. */
    change: (change: (value: Value) => Value): boolean => update([...open().unsaved, change]),
    subscribe(listener: () => void): () => void {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    /** Forgets what's in memory, as closing the page does. */
    close(): void {
      current?.stopFollowing();
      current = undefined;
    },
  };
}
