/** Drives the home page's cluster: opens its run, narrates it, and sets the speed. */
import { type RefObject, useEffect, useMemo, useState } from 'react';
import type { Run } from '../../engine/sim';
import { recentHistory } from '../../picture/stage/scene/recent-history';
import { type AppStore, useAppState, useAppStore } from '../../store';
import { loadedLinkCodec } from '../../store/loading/preload-for-address';
import { createHomeNarrator, type HomeWordLogEntry, type NarratedHomeEvent, storedWordsOf } from './home-narration';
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

export interface HomeNarrationState {
  /** The event being narrated. If a link's run begins without a leader, it's undefined until something happens. */
  readonly narration: NarratedHomeEvent | undefined;
  /** The words in each server's log. Index 0 is S1. */
  readonly words: readonly (readonly HomeWordLogEntry[])[];
}

/**
 * The narration at the play head, and what the servers have stored.
 *
 * @param stays whether to keep playing with reduced motion, which otherwise pauses after the last caption
 */
export function useHomeNarration(stays: RefObject<boolean>): HomeNarrationState {
  const store = useAppStore();
  const run = useAppState((state) => state.session.run as Run);
  const narrator = useMemo(() => createHomeNarrator(run, HOME_PAGE_RUN_START_TIME), [run]);
  const look = () => {
    const time = store.time();
    const all = narrator.until(time + 1);
    // Logs change only in transitions, so reuse the frame that the stage has for the latest transition.
    const { servers } = recentHistory(store.getState().session.trace, time).frame;
    return {
      narration: all.at(Math.max(0, narrationIndexAt(all, time))),
      words: servers.map(({ log }) => storedWordsOf(log, narrator.committedLogAt(time))),
    };
  };
  const [shown, setShown] = useState(() => ({ narrator, ...look() }));
  const current = shown.narrator === narrator ? shown : { narrator, ...look() };
  // biome-ignore lint/correctness/useExhaustiveDependencies: `look` reads the same store and narrator.
  useEffect(() => {
    let last = '';
    const update = () => {
      const next = look();
      const key = JSON.stringify([next.narration?.at, next.words]);
      if (key !== last) setShown({ narrator, ...next });
      last = key;
    };
    update();
    return store.subscribeTime(update);
  }, [store, narrator]);
  useEffect(() => {
    const pace = createNarrationPacer({
      time: store.time,
      scenes: () => {
        const now = store.time();
        const act = run.actions.find(({ at }) => at > now)?.at ?? 0;
        return narrator.until(Math.max(now + ELECTION_HORIZON, act));
      },
      usual: IDLE_RATE,
      isStill: store.isMotionReduced,
      onEnd: () => {
        if (store.isMotionReduced() && !stays.current) queueMicrotask(store.pause);
      },
    });
    return store.playTo({ until: Number.POSITIVE_INFINITY, pace, waits: true });
  }, [store, run, narrator, stays]);
  return current;
}
