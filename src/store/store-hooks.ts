/** React context and hooks for the store. The hooks re-render only when the selected value changes. */
import { createContext, useContext, useMemo, useRef, useSyncExternalStore } from 'react';
import type { Violation } from '../engine/invariants/safety-property';
import type { Frame } from '../engine/trace/frame-types';
import { latestViolationAt, type SafetyStatus } from '../steps/safety-status';
import { useStoreSelector } from '../ui/useStoreSelector';
import type { AppState } from './app-state';
import type { AppStore } from './app-store';

const StoreContext = createContext<AppStore | null>(null);

/** Provides the store: `<StoreProvider value={store}>`. */
export const StoreProvider = StoreContext.Provider;

/** The store, for its methods and subscriptions. */
export function useAppStore(): AppStore {
  const store = useContext(StoreContext);
  if (store === null) throw new Error('There is no StoreProvider above this component.');
  return store;
}

/**
 * Selects part of the state. The selector must return an existing object or a primitive: a new object each time
 * re-renders forever.
 */
export function useAppState<Part>(selector: (state: AppState) => Part): Part {
  return useStoreSelector(useAppStore(), selector);
}

const wholeFrame = (frame: Frame): Frame => frame;

/** The whole frame, updated as often as `useFrameSelector` is. */
export const useSettledFrame = (): Frame => useFrameSelector(wholeFrame);

/**
 * Selects part of the frame, for values that change with events and not with motion. It updates about five times a
 * second at most during playback.
 *
 * @param isEqual whether two values look the same; if so, the earlier object is reused
 */
export function useFrameSelector<Part>(
  selector: (frame: Frame) => Part,
  isEqual: (a: Part, b: Part) => boolean = Object.is,
): Part {
  const store = useAppStore();
  const cached = useRef<{ readonly part: Part } | null>(null);
  const snapshot = useMemo(() => {
    let seen: Frame | null = null;
    return () => {
      const frame = store.settledFrame();
      if (seen !== frame || cached.current === null) {
        const part = selector(frame);
        if (cached.current === null || !isEqual(cached.current.part, part)) cached.current = { part };
        seen = frame;
      }
      return cached.current.part;
    };
  }, [store, selector, isEqual]);
  return useThrottledSnapshot(snapshot);
}

/**
 * A value derived from the latest transition.
 *
 * @param snapshot a stable function that returns the same object while nothing changes
 */
export function useThrottledSnapshot<Part>(snapshot: () => Part): Part {
  return useSyncExternalStore(useAppStore().subscribeTransition, snapshot);
}

/**
 * The state of the safety properties at the play head, or null until the monitor has loaded. It updates as often as
 * `useFrameSelector` does.
 */
export function useSafetyStatus(): SafetyStatus | null {
  const store = useAppStore();
  const time = useFrameSelector((frame) => frame.time);
  const trace = useAppState((state) => state.session.trace);
  const watched = useAppState((state) => state.session.watched);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the result also depends on the current run and monitor.
  return useMemo(() => store.safety(time), [store, trace, watched, time]);
}

/** The latest violation up to the play head, or null. */
export const useLatestViolation = (): Violation<string> | null =>
  useAppState(({ session, playback }) => latestViolationAt(session.trace, playback.time));

/** The violation to explain at the play head, or null. It's the same object until the violation changes. */
export function useViolationToExplain(): Violation<string> | null {
  const store = useAppStore();
  return useFrameSelector((frame) => store.violation(frame.time));
}
