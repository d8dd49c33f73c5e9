/**
 * A sitting is one pass through a tour, a quiz, an exercise, or a practice round. It holds the reader's choices, hints,
 * and moves as JSON. Keys are built from IDs, because switching languages replaces the content's objects.
 */
import { createContext, useContext, useMemo, useSyncExternalStore } from 'react';

export type SittingValues = Readonly<Record<string, unknown>>;

export interface Sitting {
  get(key: string): unknown;
  set(key: string, value: unknown): void;
  subscribe(listener: () => void): () => void;
}

export function createSitting(first: SittingValues = {}, save?: (values: SittingValues) => void): Sitting {
  let values = first;
  const listeners = new Set<() => void>();
  return {
    get: (key) => values[key],
    set: (key, value) => {
      if (values[key] === value) return;
      values = { ...values, [key]: value };
      save?.(values);
      for (const listener of listeners) listener();
    },
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

/** Runs `work` only the first time that the sitting sees this key. */
export function oncePerSitting(sitting: Sitting, key: string, work: () => void): void {
  if (sitting.get(key) === true) return;
  sitting.set(key, true);
  work();
}

export const SittingContext = createContext<Sitting | null>(null);

/**
 * The page's sitting. Embeds, previews, and class polls have none, so they get an unsaved one that lasts until the
 * component unmounts or `owner` changes.
 */
export function useSitting(owner?: unknown): Sitting {
  const provided = useContext(SittingContext);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new owner starts over.
  return useMemo(() => provided ?? createSitting(), [provided, owner]);
}

/** Like `useState`, for a value in a sitting. It's undefined if nothing valid has been set. */
export function useSittingValue<Value>(sitting: Sitting, key: string, isValid: (value: unknown) => value is Value) {
  const get = () => sitting.get(key);
  const value = useSyncExternalStore(sitting.subscribe, get, get);
  return [isValid(value) ? value : undefined, (next: Value) => sitting.set(key, next)] as const;
}

export const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;

export const isIndexList = (value: unknown): value is readonly number[] => Array.isArray(value) && value.every(isCount);
