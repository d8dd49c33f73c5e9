import { useEffect, useRef, useState } from 'react';
import type { Action } from '../../engine/sim';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import type { PointedMark } from '../../picture/stage/pointer/pointed-mark';
import { type HeldSentence, holdSentence } from '../../steps/narration/hold-sentence';
import type { NarratedSituation } from '../../steps/narration/narrated-situation';
import { type AppStore, useAppState, useAppStore, useSettledFrame } from '../../store';
import { changeAllLinks, changeTiming } from '../../store/setting-moves';
import { Button } from '../../ui';
import { ComparisonLink } from '../ComparisonLink';
import { useShareCaption } from '../screen-reader/shown-view';
import { showOutage } from '../show-outage';
import { useSelectedMessage } from '../useSelectedMessage';
import { ExplanationPane, useMessageNarration } from './ExplanationPane';
import { useMarkSentence } from './MarkSentence';
import { hasAnswer } from './narrate-situation';
import { useSituation } from './useSituation';
import { WhyButton } from './WhyButton';

export interface HeadlineProps {
  /** Whether to show the "Why?" button, and a button for the suggested fix if there is one. */
  readonly hasButtons?: boolean;
  /** Whether the sentence omits the key from writes ("tea" instead of "x←tea"), to match the stage. */
  readonly inWords?: boolean;
  /** The mark that the reader is pointing at, which is explained instead of the situation. */
  readonly pointed?: PointedMark | null;
}

/** Shows one sentence about what's happening on the stage. */
export function Headline({ hasButtons = false, inWords = false, pointed = null }: HeadlineProps) {
  const store = useAppStore();
  const { regions } = useTexts().app;
  const { otherOutcomes } = useTexts().tables.timeline;
  const { pane } = useTexts(EXPLANATION_TEXTS);
  const message = useMessageNarration();
  const isLost = useSelectedMessage()?.lostIn != null;
  const [situation, showItsMoment] = useUntilRead(useSituation(inWords));
  const ofMark = useMarkSentence(message === null ? pointed : null);
  const told = ofMark === null ? situation : { says: ofMark };
  // Without the "Why?" button, the reason for a message is appended to the sentence.
  const ofMessage = message && (isLost ? message.why : pane.before(message.question) + (hasButtons ? '' : message.why));
  useShareCaption(told && (ofMessage?.trim() || told.says));
  if (told === null) return <ExplanationPane brief after={hasButtons && <WhyButton />} />;
  const { says, button, link, remedy, replayWith }: Omit<NarratedSituation, 'situation'> = ofMessage
    ? { says: ofMessage.trim() }
    : told;
  const isAnswered = ofMessage ? !isLost && message.why !== '' : hasAnswer(told);
  const [start, end] = link && hasButtons ? says.split(link) : [says];
  return (
    <section className="why why--brief" aria-label={regions.why}>
      <p className="why__sentence">
        <span key={says}>
          {start}
          {end !== undefined && (
            <button
              type="button"
              className="why__link"
              data-in-sentence=""
              title={otherOutcomes}
              onClick={() => showOutage(store)}
            >
              {link}
            </button>
          )}
          {end}
        </span>
        {hasButtons && isAnswered && (
          <span onClickCapture={ofMessage ? undefined : showItsMoment}>
            <WhyButton />
          </span>
        )}
        {hasButtons && remedy && <Button onClick={() => applyRemedy(store, remedy)}>{button}</Button>}
        {hasButtons && replayWith && (
          <ComparisonLink className="button button--outline" rule={replayWith}>
            {button}
          </ComparisonLink>
        )}
      </p>
    </section>
  );
}

function applyRemedy(store: AppStore, remedy: Action): void {
  store.setWhatIf(null);
  if (remedy.type === 'setTiming') changeTiming(store, remedy.timing);
  else if (remedy.type === 'setNetwork') changeAllLinks(store, { latency: remedy.quality.latency });
  else store.act(remedy);
}

/**
 * The sentence to show, and a function that pauses where that sentence last described the present. During playback it
 * lags behind the run, so pausing alone would replace the sentence that the reader is asking about.
 */
function useUntilRead(present: NarratedSituation | null): readonly [NarratedSituation | null, () => void] {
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
