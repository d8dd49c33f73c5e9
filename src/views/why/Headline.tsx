import { useEffect, useRef, useState } from 'react';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { Button } from '../../ui';
import { useSelectedMessage } from '../useSelectedMessage';
import { ExplanationPane, useMessageTold } from './ExplanationPane';
import { type ToldSituation, useSituation } from './useSituation';
import { WhyButton } from './WhyButton';

export interface HeadlineProps {
  /** "Why?" opens the long explanation, and a remedy has its button. */
  readonly hasButtons?: boolean;
  /** The stage shows words without their key, and so does the sentence. */
  readonly inWords?: boolean;
}

/** The one sentence about what is on stage. */
export function Headline({ hasButtons = false, inWords = false }: HeadlineProps) {
  const store = useAppStore();
  const { regions } = useTexts().app;
  const { pane } = useTexts(EXPLANATION_TEXTS);
  const message = useMessageTold();
  const isLost = useSelectedMessage()?.lostIn != null;
  const situation = useUntilRead(useSituation(inWords));
  const why = hasButtons && <WhyButton />;
  if (situation === null) return <ExplanationPane brief after={why} />;
  // Without the "Why?" button, the reason for a message is appended to the sentence.
  const ofMessage = message && (isLost ? message.why : pane.before(message.question) + (hasButtons ? '' : message.why));
  const { says, button, remedy }: ToldSituation = ofMessage ? { says: ofMessage.trim() } : situation;
  return (
    <section className="why why--brief" aria-label={regions.why}>
      <p className="why__sentence">
        <span key={says}>{says}</span>
        {why}
        {hasButtons && remedy && <Button onClick={() => store.act(remedy)}>{button}</Button>}
      </p>
    </section>
  );
}

/** In real milliseconds. A Chinese character takes half the time of a word. */
const WORD_MS = 220;

export const glanceTimeOf = (text: string): number =>
  (text.split(' ').length + (text.match(/\p{Script=Han}/gu)?.length ?? 0) / 2) * WORD_MS;

/**
 * During playback, keeps a sentence long enough to be read, and then shows the current one. Sentences in between are
 * dropped.
 */
function useUntilRead(present: ToldSituation | null): ToldSituation | null {
  const store = useAppStore();
  const isPlaying = useAppState(({ playback }) => playback.playing);
  const run = useAppState(({ session }) => session.run);
  const [shown, setShown] = useState({ situation: present, run });
  const shownAt = useRef(0);
  const isOutdated = shown.situation !== present || shown.run !== run;
  if (isOutdated && (!isPlaying || shown.run !== run)) setShown({ situation: present, run });
  const says = shown.situation?.says ?? '';
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new sentence starts the clock.
  useEffect(() => {
    shownAt.current = store.now();
  }, [store, says]);
  useEffect(() => {
    if (!isOutdated) return;
    const timer = setTimeout(
      () => setShown({ situation: present, run }),
      shownAt.current + glanceTimeOf(says) - store.now(),
    );
    return () => clearTimeout(timer);
  }, [store, isOutdated, present, run, says]);
  return shown.situation;
}
