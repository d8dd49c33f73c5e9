import { type ComponentType, useMemo } from 'react';
import type { AnyTransition } from '../../engine/sim';
import { transitionThatSent } from '../../engine/trace/find-transitions';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { reasonText } from '../../i18n/situation-text-params';
import type { NarratedSituation } from '../../steps/narration/narrated-situation';
import { useAppState } from '../../store';
import { useNarrator } from '../explain/load-narrator';
import { useCurrentClimaxTexts } from '../useCurrentClimaxTexts';
import { useSelectedMessage } from '../useSelectedMessage';
import { decidingEvent } from './deciding-event';
import { EventExplanation, ExplanationPane } from './ExplanationPane';
import { hasAnswer } from './narrate-situation';
import { useSituation } from './useSituation';

/** What an explanation is about. */
export interface AnswerSubject {
  readonly situation: NarratedSituation['situation']['type'] | undefined;
  readonly event: AnyTransition | null;
}

export interface AnswerPaneProps {
  /** Shown after the reason, to offer more about its subject. */
  readonly Offer?: ComponentType<AnswerSubject>;
}

/** The pane that "Why?" opens. It shows the sentence that the button followed, its reason, and the deciding event. */
export function AnswerPane({ Offer }: AnswerPaneProps) {
  const { reasons } = useTexts(DIALOG_TEXTS);
  const narrator = useNarrator();
  const trace = useAppState(({ session }) => session.trace);
  const told = useSituation();
  const message = useSelectedMessage();
  const caption = useCurrentClimaxTexts()?.sees;
  const time = useAppState(({ playback }) => (caption ? playback.time : null));
  const event = useMemo(
    // A scenario's caption is about the event at its key moment, whichever server is selected.
    () => (time === null ? told && decidingEvent(trace as RaftTrace, told) : narrator.headline(trace, time)),
    [narrator, trace, told, time],
  );
  const explanation = useMemo(() => event && narrator.explain(trace, event), [narrator, trace, event]);
  if (message !== null || told === null || !(caption || hasAnswer(told))) {
    const sending = message && transitionThatSent(trace, message.message, message.sentAt);
    return (
      <>
        <ExplanationPane />
        {Offer && sending && <Offer situation={undefined} event={sending} />}
      </>
    );
  }
  const { situation, hasReason } = told;
  const reason = !caption && hasReason && !('transition' in situation) && reasonText(reasons, situation);
  return (
    <section className="why">
      <p className="why__situation">
        <b>{caption ?? told.says}</b> {reason}
      </p>
      {explanation && <EventExplanation explanation={explanation} />}
      {Offer && <Offer situation={caption ? undefined : situation.type} event={event} />}
    </section>
  );
}
