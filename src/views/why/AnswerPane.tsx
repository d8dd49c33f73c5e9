import { useMemo } from 'react';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { reasonText } from '../../i18n/situation-text-params';
import { useAppState } from '../../store';
import { useNarrator } from '../explain/load-narrator';
import { useCurrentClimaxTexts } from '../useCurrentClimaxTexts';
import { useSelectedMessage } from '../useSelectedMessage';
import { decidingEvent } from './deciding-event';
import { EventExplanation, ExplanationPane } from './ExplanationPane';
import { hasAnswer } from './narrate-situation';
import { useSituation } from './useSituation';

/** The pane that "Why?" opens. It shows the sentence that the button followed, its reason, and the deciding event. */
export function AnswerPane() {
  const { reasons } = useTexts(DIALOG_TEXTS);
  const narrator = useNarrator();
  const trace = useAppState(({ session }) => session.trace);
  const told = useSituation();
  const message = useSelectedMessage();
  const caption = useCurrentClimaxTexts()?.sees;
  const time = useAppState(({ playback }) => (caption ? playback.time : null));
  const explanation = useMemo(() => {
    // A scenario's caption is about the event at its key moment, whichever server is selected.
    const event = time === null ? told && decidingEvent(trace as RaftTrace, told) : narrator.headline(trace, time);
    return event && narrator.explain(trace, event);
  }, [narrator, trace, told, time]);
  if (message !== null || told === null || !(caption || hasAnswer(told))) return <ExplanationPane />;
  const { situation, hasReason } = told;
  const reason = !caption && hasReason && situation.type !== 'event' && reasonText(reasons, situation);
  return (
    <section className="why">
      <p className="why__situation">
        <b>{caption ?? told.says}</b> {reason}
      </p>
      {explanation && <EventExplanation explanation={explanation} />}
    </section>
  );
}
