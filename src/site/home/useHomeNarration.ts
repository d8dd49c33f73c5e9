/** Drives the home page's cluster: opens its run, narrates it, and sets the speed. */
import { type RefObject, useEffect, useMemo, useSyncExternalStore } from 'react';
import type { Run } from '../../engine/sim';
import { type AppStore, useAppState, useAppStore } from '../../store';
import { loadedLinkCodec } from '../../store/loading/preload-for-address';
import { createHomeNarrator, type NarratedHomeEvent } from './home-narration';
import { createHomePageRun, HOME_PAGE_RUN_START_TIME, withWrites, wordWrittenByAction } from './home-page-run';
import { createNarrationPacer, narrationIndexAt } from './narration-pacer';

/** The playback speed while nothing is narrated, as a ratio of virtual to real time. */
const IDLE_RATE = 1 / 30;

/** How far ahead to narrate, in virtual microseconds. It covers the election timeout after the leader crashes. */
const ELECTION_HORIZON = 700_000;

/** The encoded run that each store has opened, or null for the reader's own cluster. */
const opened = new WeakMap<AppStore, string | null>();
/** The words that each store's run was written with. */
const vocabularies = new WeakMap<AppStore, readonly string[]>();

/**
 * Opens the cluster from a link, or a new one that stores the first of these words. A run that's already open stays as it is.
 *
 * @param sent the encoded run from a link, or null
 * @returns false if the link is damaged
 */
export function openHomePageRun(store: AppStore, words: readonly string[], sent: string | null): boolean {
  const read = sent === null ? null : loadedLinkCodec()?.decodeRun(sent);
  const isRead = read === null || read?.ok === true;
  if (opened.has(store) && (sent === null || sent === opened.get(store))) return isRead;
  opened.set(store, sent);
  vocabularies.set(store, words);
  store.openRun(read?.ok ? read.value : createHomePageRun(words, store.isMotionReduced()), HOME_PAGE_RUN_START_TIME);
  if (!store.isMotionReduced()) store.play();
  return isRead;
}

/** Translates the cluster's words after a change of language, unless the run came from a link or has the reader's words. */
export function translateHomePageRun(store: AppStore, words: readonly string[]): void {
  const from = vocabularies.get(store) ?? words;
  const run = store.getState().session.run as Run;
  const known = run.actions.flatMap(({ action }) => wordWrittenByAction(action) ?? []);
  if (opened.get(store) !== null || from.join() === words.join() || known.some((word) => !from.includes(word))) return;
  vocabularies.set(store, words);
  const { playing } = store.getState().playback;
  store.openRun(
    withWrites(run, (word, key) => [words[from.indexOf(word)], key]),
    store.time(),
  );
  if (playing) store.play();
}

/**
 * The event being narrated at the play head. If a link's run begins without a leader, it's undefined until something
 * happens.
 *
 * @param stays whether to keep playing with reduced motion, which otherwise pauses after the last caption
 */
export function useHomeNarration(stays: RefObject<boolean>): NarratedHomeEvent | undefined {
  const store = useAppStore();
  const run = useAppState((state) => state.session.run as Run);
  const eventsUntil = useMemo(() => createHomeNarrator(run, HOME_PAGE_RUN_START_TIME), [run]);
  const look = () => {
    const events = eventsUntil(store.time() + 1);
    return events.at(Math.max(0, narrationIndexAt(events, store.time())));
  };
  useEffect(() => {
    const pace = createNarrationPacer({
      time: store.time,
      scenes: () => {
        const now = store.time();
        const act = run.actions.find(({ at }) => at > now)?.at ?? 0;
        return eventsUntil(Math.max(now + ELECTION_HORIZON, act));
      },
      usual: IDLE_RATE,
      isStill: store.isMotionReduced,
      onEnd: () => {
        if (store.isMotionReduced() && !stays.current) queueMicrotask(store.pause);
      },
    });
    return store.playTo({ until: Number.POSITIVE_INFINITY, pace, waits: true });
  }, [store, run, eventsUntil, stays]);
  return useSyncExternalStore(store.subscribeTime, look);
}
