import { useEffect, useRef, useState } from 'react';
import { useTexts } from '../../i18n';
import { type HeldSentence, holdSentence } from '../../steps/narration/hold-sentence';
import type { NarratedSituation } from '../../steps/narration/narrated-situation';
import { useAppState, useAppStore, useSettledFrame } from '../../store';

/**
 * The sentence to show, and a function that pauses where that sentence last described the present. During playback it
 * lags behind the run, so pausing alone would replace the sentence that the reader is asking about.
 */
export function useUntilRead(present: NarratedSituation | null): readonly [NarratedSituation | null, () => void] {
  const store = useAppStore();
  const isPlaying = useAppState(({ playback }) => playback.playing);
  const trace = useAppState(({ session }) => session.trace);
  const frame = useSettledFrame();
  const [held, setHeld] = useState<HeldSentence | null>(null);
  // A sentence is held with its words, which another language can't use.
  const { language } = useTexts();
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new language lets go of the sentence.
  useEffect(() => setHeld(null), [language]);
  const next = holdSentence(isPlaying || held?.told === present ? held : null, present, trace, frame, store.now());
  if (next !== held) setHeld(next);
  const isWaiting = next.told !== present;
  useEffect(() => {
    if (!isWaiting) return;
    const timer = setTimeout(() => setHeld(null), next.until - store.now());
    return () => clearTimeout(timer);
  }, [store, isWaiting, next]);
  const moment = useRef(frame.time);
  useEffect(() => {
    if (!isWaiting) moment.current = frame.time;
  });
  const showItsMoment = () => {
    if (!isPlaying) return;
    const time = moment.current;
    store.pause();
    store.seek(time);
  };
  return [next.told, showItsMoment];
}
