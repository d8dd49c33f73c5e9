import { useEffect } from 'react';
import { transitionAt } from '../engine/trace/trace-operations';
import { SCREEN_READER_TEXTS, useTexts } from '../i18n';
import { leaderWhoseIndexesAreShown } from '../picture/primitives/geometry';
import { useAppStore } from '../store';
import { announce } from '../ui/announcer';
import { useLatest } from '../ui/useLatest';
import { loadNarrator } from './explain/load-narrator';

/** Steps within this many milliseconds, as with a held key, are announced as one. */
const DEBOUNCE_MS = 200;

/**
 * Tells screen readers that playback has started or stopped, and which event each step lands on. The caption can't do
 * that, because it describes the situation, which most events don't change.
 */
export function StepAnnouncer({ hasCaption }: { readonly hasCaption: boolean }) {
  const store = useAppStore();
  const { tables, language } = useTexts();
  const { now } = tables.timeline;
  const spoken = useTexts(SCREEN_READER_TEXTS);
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
      const hasActed = before.session.run !== state.session.run;
      const hasMoved =
        wasPlaying !== state.playback.playing || (!wasPlaying && before.playback.time !== state.playback.time);
      // The caption already says what the reader's action did.
      const isOther = hasActed ? !hasCaption : hasMoved;
      before = state;
      // A focused slider announces its own value, and the sequence diagram its selected row.
      if (isOther && !document.activeElement?.matches('[role=slider], [role=listbox]')) {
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
  }, [store, hasCaption]);
  return null;
}
