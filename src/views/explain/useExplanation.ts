/** Tracks the latest notable event and its explanation during playback. */
import { useCallback, useMemo, useSyncExternalStore } from 'react';
import type { AnyTransition, TransitionNumber } from '../../engine/sim';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import type { Trace } from '../../engine/trace/trace-types';
import { type AppStore, useAppState, useAppStore } from '../../store';
import { useNarrator } from './load-narrator';
import type { NarratedEvent, Narrator } from './narrator-types';

/** The fastest playback rate (virtual time divided by real time) at which each step of a request can be read. */
const READABLE = 1 / 60;

/**
 * While Raft plays at automatic speed, a sentence about the whole cluster stays for at least this many real
 * milliseconds, unless the reader acts.
 */
const LEAST_SHOWN = 1500;

/** Explains the latest notable event on a server, or in the whole cluster. The result is stable until the next one. */
export function useExplanation(server: number | null): NarratedEvent | null {
  const store = useAppStore();
  const narrator = useNarrator();
  const isPassing = useAppState(({ playback: { playing, auto, rate } }) => playing && (auto || rate > READABLE));
  const passing = isPassing && server === null;
  // Also listens to the clock, so that a delayed sentence appears even if no event follows.
  const subscribe = useCallback(
    (update: () => void) => {
      const stops = [store.subscribeTransition(update), store.subscribeTick(update)];
      return () => {
        for (const stop of stops) stop();
      };
    },
    [store],
  );
  return useSyncExternalStore(
    subscribe,
    useMemo(() => explanationOf(store, narrator, server, passing), [store, narrator, server, passing]),
  );
}

function explanationOf(
  store: AppStore,
  narrator: Narrator,
  server: number | null,
  passing: boolean,
): () => NarratedEvent | null {
  let seen: { readonly frame: unknown; readonly explanation: NarratedEvent | null; readonly waits: boolean } | null =
    null;
  let cached: { readonly trace: Trace; readonly seq: TransitionNumber; readonly explanation: NarratedEvent } | null =
    null;
  let shownAt = 0;
  return () => {
    const frame = store.settledFrame();
    const isFresh = store.now() < shownAt + LEAST_SHOWN;
    if (seen?.frame === frame && (isFresh || !seen.waits)) return seen.explanation;
    const { session, playback } = store.getState();
    const { trace } = session;
    // A crashed or paused server has no new events, so use the cluster's latest event instead.
    const isDown = server !== null && frame.servers[server - 1]?.status !== 'up';
    const found = passing
      ? narrator.news(trace, frame.time)
      : eventAt(narrator, trace, frame.time, isDown ? null : server);
    const isBeingRead = passing && playback.auto && !isNarratedInRounds(trace.kit) && isFresh;
    if (found === null) cached = null;
    else if (cached === null || cached.trace !== trace || (cached.seq !== found.seq && !isBeingRead)) {
      if (cached?.seq !== found.seq) shownAt = store.now();
      cached = { trace, seq: found.seq, explanation: narrator.explain(trace, found, passing) };
    }
    seen = { frame, explanation: cached?.explanation ?? null, waits: cached?.seq !== found?.seq };
    return seen.explanation;
  };
}

/** The server's latest notable event, falling back to the cluster's. */
function eventAt(narrator: Narrator, trace: Trace, time: number, server: number | null): AnyTransition | null {
  const own = server === null ? null : narrator.headline(trace, time, server);
  return own ?? narrator.headline(trace, time);
}
