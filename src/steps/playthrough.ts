/**
 * A playthrough is one pass through a tour, a quiz, an exercise, or a practice round. It holds the reader's choices,
 * hints, and moves as JSON. Keys are built from IDs, because switching languages replaces the content's objects.
 */
import { createContext, useContext, useMemo, useSyncExternalStore } from 'react';

export type PlaythroughValues = Readonly<Record<string, unknown>>;

export interface Playthrough {
  get(key: string): unknown;
  set(key: string, value: unknown): void;
  subscribe(listener: () => void): () => void;
}

export function createPlaythrough(
  first: PlaythroughValues = {},
  save?: (values: PlaythroughValues) => void,
): Playthrough {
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

/** Runs `work` only the first time that the playthrough sees this key. */
export function oncePerPlaythrough(playthrough: Playthrough, key: string, work: () => void): void {
  if (playthrough.get(key) === true) return;
  playthrough.set(key, true);
  work();
}

export const PlaythroughContext = createContext<Playthrough | null>(null);

/**
 * The page's playthrough. Embeds, previews, and class polls have none, so they get an unsaved one that lasts until the
 * component unmounts or `owner` changes.
 */
export function usePlaythrough(owner?: unknown): Playthrough {
  const provided = useContext(PlaythroughContext);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new owner starts over.
  return useMemo(() => provided ?? createPlaythrough(), [provided, owner]);
}

/** Like `useState`, for a value in a playthrough. It's undefined if nothing valid has been set. */
export function usePlaythroughValue<Value>(
  playthrough: Playthrough,
  key: string,
  isValid: (value: unknown) => value is Value,
) {
  const get = () => playthrough.get(key);
  const value = useSyncExternalStore(playthrough.subscribe, get, get);
  return [isValid(value) ? value : undefined, (next: Value) => playthrough.set(key, next)] as const;
}

export const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;

export const isIndexList = (value: unknown): value is readonly number[] => Array.isArray(value) && value.every(isCount);
