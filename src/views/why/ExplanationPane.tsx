import './steps.css';
import { useMemo } from 'react';
import { EXPLANATION_TEXTS, formatInstant, useTexts } from '../../i18n';
import { recordingMistakes, useAppState, useAppStore, useThrottledSnapshot, violationsOf } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { withoutWordKey } from '../../store/texts/operation-text';
import { markOverflowingTextRef } from '../../ui';
import { useNarrator } from '../explain/load-narrator';
import type { NarratedEvent } from '../explain/narrator-types';
import { useExplanation } from '../explain/useExplanation';
import { useSelectedMessage } from '../useSelectedMessage';
import { leaderAtStart } from './leader-at-start';
import { PaperCitation } from './PaperCitation';
import { SituationCaption } from './SituationCaption';

export interface ExplanationPaneProps {
  /** Only the sentence and, if there is room, its reference to the paper. */
  readonly brief?: boolean;
  /** With `brief`: also shows the question, and a link to the steps. */
  readonly showsQuestion?: boolean;
  /** With `brief` and no question: the link to the steps follows the sentence while paused. */
  readonly linksToSteps?: boolean;
  /** Begins with what the reader has brought about. */
  readonly namesSituation?: boolean;
  /** With `brief`: the stage shows words without their key, and so do the sentences. */
  readonly inWords?: boolean;
}

/** A recording's finding replaces the explanation at its instant. */
const LazyRecordingFinding = lazyComponent<{ readonly at: number }>(
  async () => (await import('./RecordingFindingPane')).RecordingFindingPane,
  ({ children }) => <section className="why why--brief why--wrong">{children}</section>,
);

/** The present instant, if something went wrong at it in a recording. */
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

/** What the selected message says, and why it was sent; null if there is none. */
function useMessageTold(): Pick<NarratedEvent, 'question' | 'why'> | null {
  const trace = useAppState(({ session }) => session.trace);
  const narrator = useNarrator();
  const sent = useSelectedMessage();
  return useMemo(() => sent && narrator.message(trace, sent), [trace, narrator, sent]);
}

/** Explains the latest event in one sentence, with the steps that led to it. */
export function ExplanationPane({
  brief = false,
  showsQuestion = false,
  linksToSteps = false,
  namesSituation = false,
  inWords = false,
}: ExplanationPaneProps) {
  const store = useAppStore();
  const texts = useTexts();
  const words = useTexts(EXPLANATION_TEXTS).pane;
  const server = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  const leader = useAppState(({ session }) => leaderAtStart(session.trace));
  const latest = useExplanation(server);
  const message = useMessageTold();
  // A selected message is explained instead of the latest event.
  const explanation = brief && message !== null ? null : latest;
  const { question, why: sentence } = (brief ? message : null) ??
    explanation ?? { question: words.quietQuestion, why: leader === 0 ? texts.app.quiet : words.led(leader) };
  const section = explanation?.section == null ? null : <Citation {...explanation} />;
  const trails = useAppState(({ playback }) => linksToSteps && !showsQuestion && !playback.playing);
  const more =
    explanation === null ? null : (
      <button type="button" className="why__more" aria-haspopup="dialog" onClick={() => store.showPanel('why')}>
        {words.causes}
      </button>
    );
  const wrongAt = useWrongInstant();
  if (brief && wrongAt !== null) return <LazyRecordingFinding at={wrongAt} />;
  if (brief) {
    return (
      <section className="why why--brief" aria-label={texts.app.regions.why}>
        {namesSituation && message === null ? <SituationCaption inWords={inWords} /> : null}
        {showsQuestion ? (
          <div className="why__head">
            <h2>{question}</h2>
            {more}
          </div>
        ) : null}
        <p ref={markOverflowingTextRef} className="why__sentence">
          {message === null || showsQuestion ? null : <b>{words.before(question)}</b>}
          {inWords ? withoutWordKey(sentence) : sentence}
          {showsQuestion && section !== null ? (
            <>
              {/* An en space: at the end of a line it takes no room in the next one. */}
              {'\u2002'}
              <small>{section}</small>
            </>
          ) : null}
          {trails && more !== null ? <> {more}</> : null}
        </p>
        {showsQuestion || section === null ? null : <p className="why__section">{section}</p>}
      </section>
    );
  }
  return (
    <section className="why">
      {namesSituation ? <SituationCaption /> : null}
      <h2>{question}</h2>
      <p className="why__sentence">{sentence}</p>
      {explanation === null ? null : <CauseChain explanation={explanation} />}
    </section>
  );
}

function Citation({ section, rule }: NarratedEvent) {
  const { citation } = useTexts();
  return section === null ? null : <PaperCitation {...{ section, rule }}>{citation(section)}</PaperCitation>;
}

/** The reference to the paper, and the chain of causes with links to their instants. */
function CauseChain({ explanation }: { readonly explanation: NarratedEvent }) {
  const store = useAppStore();
  const words = useTexts(EXPLANATION_TEXTS).pane;
  const { section, steps } = explanation;
  return (
    <>
      {section === null ? null : (
        <p className="why__section">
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
