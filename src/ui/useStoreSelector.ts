import { useSyncExternalStore } from 'react';

/** A no-op subscription for `useSyncExternalStore`, for when there's no store. */
export const subscribeToNothing = () => () => undefined;

interface Store<State> {
  getState(): State;
  subscribe(listener: () => void): () => void;
}

/**
 * Subscribes to a store's state, or to a part of it, which must be a primitive or keep its identity. Zustand's hook
 * does the same, but pulls in all of React.
 */
export function useStoreSelector<State, Part = State>(
  store: Store<State>,
  select: (state: State) => Part = (state) => state as unknown as Part,
): Part {
  const now = () => select(store.getState());
  return useSyncExternalStore(store.subscribe, now, now);
}
