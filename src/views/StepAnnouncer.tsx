import { type ReactNode, useCallback, useEffect, useState } from 'react';
import { transitionAt } from '../engine/trace/trace-operations';
import { CLIENT_TEXTS, SCREEN_READER_TEXTS, useTexts } from '../i18n';
import { leaderWhoseIndexesAreShown } from '../picture/primitives/geometry';
import { useAppStore } from '../store';
import { useLatest } from '../ui/useLatest';
import { operationRowForDisplay } from './client/latest-operations';
import { userOperations } from './client/user-operations';
import { loadNarrator } from './explain/load-narrator';

/** Steps within this many milliseconds, as with a held key, are announced as one. */
const DEBOUNCE_MS = 200;
/** How many of the user's latest operations to watch for results. */
const OPERATIONS = 8;
/** The outcomes of an operation that a screen reader announces. */
const ANNOUNCED_OUTCOMES = ['ok', 'fail', 'read', 'unknown', 'unread', 'stuck', 'down', 'awaits'];

/** Tells screen readers what happened after each step, and the results of the operations that the user sent. */
export function StepAnnouncer() {
  const step = useStepWords();
  const answer = useAnswerWords();
  return (
    <>
      <p className="unseen" aria-live="polite">
        {step}
      </p>
      <p className="unseen" aria-live="polite">
        {answer}
      </p>
    </>
  );
}

/** Wraps each announcement in a new element, because screen readers otherwise skip a text that repeats. */
function useAnnouncement(): readonly [ReactNode, (text: string) => void] {
  const [{ text, count }, setAnnouncement] = useState({ text: '', count: 0 });
  const announce = useCallback((text: string) => setAnnouncement(({ count }) => ({ text, count: count + 1 })), []);
  return [<span key={count}>{text}</span>, announce];
}

/** The announcement that playback has started or, while it's paused, of what's happening at the play head. */
function useStepWords(): ReactNode {
  const store = useAppStore();
  const { tables, language } = useTexts();
  const { now } = tables.timeline;
  const spoken = useTexts(SCREEN_READER_TEXTS);
  const [announcement, announce] = useAnnouncement();
  const words = async (wasPlaying: boolean): Promise<string> => {
    const { session, playback } = store.getState();
    const time = store.time();
    if (playback.playing) return spoken.playing;
    const transition = transitionAt(session.trace, time);
    if (transition?.at === time) {
      // The run's protocol may have changed since this component rendered.
      const narrator = await loadNarrator(session.trace, language);
      const what = spoken.happened(time, transition.server ?? 0, narrator.step(session.trace, transition));
      return wasPlaying ? spoken.pausedWhen(what) : what;
    }
    if (wasPlaying) return spoken.pausedAt(time);
    const { servers } = store.frame();
    const leader = leaderWhoseIndexesAreShown(servers, null);
    return now(time, leader?.term ?? Math.max(...servers.map(({ term }) => term)), leader?.id ?? null);
  };
  const latest = useLatest(words);
  useEffect(() => {
    let before = store.getState();
    let seen = before;
    let timer = 0;
    const speak = () => {
      const state = store.getState();
      const wasPlaying = before.playback.playing;
      const isOther =
        wasPlaying !== state.playback.playing ||
        (!wasPlaying && (before.playback.time !== state.playback.time || before.session.run !== state.session.run));
      before = state;
      // A focused slider announces its own value.
      if (isOther && document.activeElement?.role !== 'slider') {
        latest.current(wasPlaying).then(announce, () => undefined);
      }
    };
    const stop = store.subscribe((state) => {
      const { playback, session } = seen;
      seen = state;
      // During playback, individual events aren't announced.
      if (playback.playing && state.playback.playing) return;
      if (playback === state.playback && session.run === state.session.run) return;
      clearTimeout(timer);
      timer = window.setTimeout(speak, DEBOUNCE_MS);
    });
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [store, announce]);
  return announcement;
}

/**
 * Announces the results of the user's latest operations, during playback or when playback stops on one. While the user
 * steps through the run, each event is announced anyway.
 */
function useAnswerWords(): ReactNode {
  const store = useAppStore();
  const { outcome } = useTexts(CLIENT_TEXTS);
  const { answered } = useTexts(SCREEN_READER_TEXTS);
  const [announcement, announce] = useAnnouncement();
  const latest = useLatest({ outcome, answered });
  useEffect(() => {
    let known = new Map<string, string>();
    return store.subscribeTransition((frame) => {
      const { session, playback } = store.getState();
      const rows = userOperations(session.trace, frame, OPERATIONS).map((row) =>
        operationRowForDisplay(row, session.trace.kit),
      );
      const news = rows.filter((row) => ANNOUNCED_OUTCOMES.includes(row.outcome) && known.get(row.key) !== row.outcome);
      known = new Map(rows.map(({ key, outcome: now }) => [key, now]));
      const { playing, climax } = playback;
      const isWatched = playing || (climax?.hasTriedSuggestion && climax.at === frame.time);
      if (!isWatched || news.length === 0) return false;
      announce(news.map((row) => latest.current.answered(row.command, latest.current.outcome(row))).join(' '));
      return true;
    });
  }, [store, announce]);
  return announcement;
}
