import { useEffect, useRef, useState } from 'react';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { type HeldSentence, holdSentence } from '../../steps/narration/hold-sentence';
import type { NarratedSituation } from '../../steps/narration/narrated-situation';
import { useAppState, useAppStore, useSettledFrame } from '../../store';
import { useSelectedMessage } from '../useSelectedMessage';
import { ExplanationPane, useMessageNarration } from './ExplanationPane';
import { useSituation } from './useSituation';

/** Shows one sentence about what's happening on the stage. */
export function Headline() {
  const { regions } = useTexts().app;
  const { pane } = useTexts(EXPLANATION_TEXTS);
  const message = useMessageNarration();
  const isLost = useSelectedMessage()?.lostIn != null;
  const [told] = useUntilRead(useSituation());
  if (told === null) return <ExplanationPane brief />;
  const says = (message && ((isLost ? '' : pane.before(message.question)) + message.why).trim()) || told.says;
  return (
    <section className="why why--brief" aria-label={regions.why}>
      <p className="why__sentence">
        <span key={says}>{says}</span>
      </p>
    </section>
  );
}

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

export interface NarratedDeletionProps {
  readonly onChange: (deletedAt: number | undefined) => void;
}

/**
 * Reports when the write that the narration calls lost was deleted, so that the stage can keep showing it. It's a
 * component because the narrator loads after the stage.
 */
export function NarratedDeletion({ onChange }: NarratedDeletionProps) {
  const situation = useSituation()?.situation;
  const deletedAt = situation?.type === 'lostWrite' ? situation.decidedAt : undefined;
  useEffect(() => onChange(deletedAt), [onChange, deletedAt]);
  return null;
}
