/** Summarizes events for screen readers, at most once every 1.5 seconds. */
import { useEffect, useState } from 'react';
import type { AnyRun, AnyTransition, Microseconds } from '../../engine/sim';
import {
  addToAnnouncement,
  EMPTY_ANNOUNCEMENT,
  isAnnouncementEmpty,
  type ScreenReaderAnnouncement,
} from '../../engine/trace/explain/screen-reader-announcements';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import { useAppStore } from '../store-hooks';

/** The shortest time between two announcements, in real milliseconds. */
export const ANNOUNCE_INTERVAL_MS = 1500;

/**
 * If virtual time advances by more than this between two checks, it's a jump, and the skipped events aren't announced.
 */
const MIN_JUMP: Microseconds = 5_000_000;

interface Announcer {
  /** Whether an announcement is waiting for the interval to pass. */
  isWaiting(): boolean;
  /**
   * Records the play head's position and returns the text to announce, or null.
   *
   * @param time the play head's time
   * @param run the current run. A different `config` counts as a jump, and any other change means that the user acted.
   * @param playing whether playback is running. While it's paused, each step is announced separately.
   * @param transitions returns what happened after the first time, up to and including the second
   * @param now real time in milliseconds
   */
  look(
    time: Microseconds,
    run: Pick<AnyRun, 'config'>,
    playing: boolean,
    transitions: (after: Microseconds, upTo: Microseconds) => readonly AnyTransition[],
    now: number,
  ): ScreenReaderAnnouncement | null;
}

export function createAnnouncer(): Announcer {
  let seen: { readonly time: Microseconds; readonly run: Pick<AnyRun, 'config'>; readonly playing: boolean } | null =
    null;
  let pending: ScreenReaderAnnouncement = EMPTY_ANNOUNCEMENT;
  let spokeAt = Number.NEGATIVE_INFINITY;
  return {
    isWaiting: () => !isAnnouncementEmpty(pending),
    look(time, run, playing, transitions, now) {
      const isOn = seen?.run.config === run.config && time >= seen.time && time - seen.time <= MIN_JUMP;
      if (seen === null || !isOn) pending = EMPTY_ANNOUNCEMENT;
      else if (!playing && !seen.playing) {
        // Steps taken while paused are announced separately, so there's nothing to add.
      } else if (seen.run === run) pending = addToAnnouncement(pending, transitions(seen.time, time));
      else {
        // The user's action may have the same time as the last check.
        const { time: last } = seen;
        const news = transitions(last - 1, time).filter(({ at, action }) => at > last || action !== null);
        pending = addToAnnouncement(pending, news);
      }
      seen = { time, run, playing };
      if (isAnnouncementEmpty(pending) || now - spokeAt < ANNOUNCE_INTERVAL_MS) return null;
      const announcement = pending;
      pending = EMPTY_ANNOUNCEMENT;
      spokeAt = now;
      return announcement;
    },
  };
}

// This React hook isn't in `store-hooks.ts`, so that it can load after the first render.

/** What to announce in a polite live region. It changes at most every 1.5 seconds. */
export function useAnnouncement(): ScreenReaderAnnouncement | null {
  const store = useAppStore();
  const [announcement, setAnnouncement] = useState<ScreenReaderAnnouncement | null>(null);
  useEffect(() => {
    const announcer = createAnnouncer();
    let later = 0;
    const look = () => {
      clearTimeout(later);
      const { session, playback } = store.getState();
      const { trace, run } = session;
      const between = (after: number, upTo: number) => transitionsBetween(trace, after, upTo);
      const next = announcer.look(store.time(), run, playback.playing, between, store.now());
      if (next !== null) setAnnouncement(next);
      // While playback is paused, there's no frame to trigger the next check.
      else if (announcer.isWaiting()) later = window.setTimeout(look, ANNOUNCE_INTERVAL_MS);
      return next !== null;
    };
    look();
    const unsubscribe = store.subscribeTransition(look);
    return () => {
      clearTimeout(later);
      unsubscribe();
    };
  }, [store]);
  return announcement;
}
