import './steps.css';
import { type ReactNode, useMemo } from 'react';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { EXPLANATION_TEXTS, formatInstant, useTexts } from '../../i18n';
import { recordingMistakes, useAppState, useAppStore, useThrottledSnapshot, violationsOf } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { useNarrator } from '../explain/load-narrator';
import type { NarratedEvent } from '../explain/narrator-types';
import { useExplanation } from '../explain/useExplanation';
import { useShareCaption } from '../screen-reader/shown-view';
import { useSelectedMessage } from '../useSelectedMessage';
import { leaderAtStart } from './leader-at-start';
import { PaperCitation } from './PaperCitation';

export interface ExplanationPaneProps {
  /** Whether to show only the one-sentence explanation and, if there's room, its citation of the paper. */
  readonly brief?: boolean;
  /** In `brief` mode, content to show instead of the citation, after a sentence about an event or a message. */
  readonly after?: ReactNode;
}

/** Shows a problem found in an imported recording, replacing the usual explanation at that moment. */
const LazyRecordingFinding = lazyComponent<{ readonly at: number }>(
  async () => (await import('./RecordingFindingPane')).RecordingFindingPane,
  ({ children }) => <section className="why why--brief why--wrong">{children}</section>,
);

/** The current time if a recording has a mistake or violation at exactly that time, and null otherwise. */
function useWrongInstant(): number | null {
  const store = useAppStore();
  const snapshot = useMemo(
    () => () => {
      const { trace } = store.getState().session;
      if (trace.source.origin?.format !== 'trace') return null;
      const { time } = store.settledFrame();
      return [...recordingMistakes(trace), ...violationsOf(trace)].some(({ at }) => at === time) ? time : null;
    },
    [store],
  );
  return useThrottledSnapshot(snapshot);
}

/** What the selected message says and why it was sent or lost, or null if no message is selected. */
export function useMessageNarration(): Pick<NarratedEvent, 'question' | 'why'> | null {
  const trace = useAppState(({ session }) => session.trace);
  const narrator = useNarrator();
  const sent = useSelectedMessage();
  return useMemo(() => sent && narrator.message(trace, sent), [trace, narrator, sent]);
}

/**
 * Explains the selected message or the latest event. Unless `brief` is set, it lists the steps that led to the event.
 */
export function ExplanationPane({ brief = false, after }: ExplanationPaneProps) {
  const texts = useTexts();
  const words = useTexts(EXPLANATION_TEXTS).pane;
  const server = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  const leader = useAppState(({ session }) => leaderAtStart(session.trace));
  const isRecording = useAppState(({ session }) => isImportedRecording(session.trace));
  const opening = isRecording ? words.nothingRecorded : leader === 0 ? texts.app.quiet : words.led(leader);
  const latest = useExplanation(server);
  const message = useMessageNarration();
  // A selected message is explained instead of the latest event.
  const explanation = message === null ? latest : null;
  const { question, why: sentence } = message ?? explanation ?? { question: words.quietQuestion, why: opening };
  const section = explanation?.section == null ? null : <Citation {...explanation} />;
  const wrongAt = useWrongInstant();
  useShareCaption(brief && wrongAt === null ? sentence : null);
  if (brief && wrongAt !== null) return <LazyRecordingFinding at={wrongAt} />;
  if (brief) {
    return (
      <section className="why why--brief" aria-label={texts.app.regions.why}>
        <p className="why__sentence">
          {message !== null && <b>{words.before(question)}</b>}
          <span key={sentence}>{sentence}</span>
          {(message ?? explanation) !== null && after}
        </p>
        {!after && section !== null && (
          <p className="why__section" data-unspoken>
            {section}
          </p>
        )}
      </section>
    );
  }
  return (
    <section className="why">
      <EventExplanation explanation={explanation ?? { question, why: sentence }} />
    </section>
  );
}

/** A question with its answer and, for an event, the steps that led to it. */
export function EventExplanation({
  explanation,
}: {
  readonly explanation: NarratedEvent | Pick<NarratedEvent, 'question' | 'why'>;
}) {
  return (
    <>
      <h2>{explanation.question}</h2>
      <p className="why__sentence">{explanation.why}</p>
      {'steps' in explanation && <CauseChain explanation={explanation} />}
    </>
  );
}

function Citation({ section, rule, steps }: NarratedEvent) {
  const { citation } = useTexts();
  return section === null ? null : (
    <PaperCitation section={section} rule={rule} at={steps.at(-1)?.at}>
      {citation(section)}
    </PaperCitation>
  );
}

/** The citation of the paper, and the chain of causes, each with a link to the time it happened. */
function CauseChain({ explanation }: { readonly explanation: NarratedEvent }) {
  const store = useAppStore();
  const words = useTexts(EXPLANATION_TEXTS).pane;
  const { section, steps } = explanation;
  return (
    <>
      {section === null ? null : (
        <p className="why__section" data-unspoken>
          <Citation {...explanation} />
        </p>
      )}
      <ol className="steps" aria-label={words.causes}>
        {steps.map((step, i) => {
          return (
            <li key={`${step.seq} ${step.text}`}>
              <button
                type="button"
                className="step"
                aria-current={i === steps.length - 1 ? 'step' : undefined}
                onClick={() => {
                  store.pause();
                  store.seek(step.at);
                }}
              >
                <span className="step__dot" />
                <span className="step__time">{formatInstant(step.at)}</span>
                <span className="step__text">{step.text}</span>
              </button>
            </li>
          );
        })}
      </ol>
    </>
  );
}
