import { useMemo } from 'react';
import { transitionByNumber } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { DIAGRAM_TEXTS, formatInstant, useTexts } from '../../i18n';
import { useAppState } from '../../store';
import { useNarrator } from '../../views/explain/load-narrator';
import type { NarratedStep, Narrator } from '../../views/explain/narrator-types';
import type { SpacetimeDiagramController } from './diagram-controller';
import type { DiagramState } from './diagram-state';
import { diagramEventText, messageLineTexts } from './diagram-texts';
import '../../views/why/steps.css';

interface ChosenEventProps {
  readonly driver: SpacetimeDiagramController;
  readonly state: DiagramState;
}

/** The selected event, its messages, and the chain of causes behind it. */
export function SelectedEventDetails({ driver, state }: ChosenEventProps) {
  const texts = useTexts(DIAGRAM_TEXTS);
  const narrator = useNarrator();
  const trace = useAppState(({ session }) => session.trace);
  const seq = state.chosen?.seq ?? 0;
  const steps = useMemo(() => stepsTo(narrator, trace, seq), [narrator, trace, seq]);
  const { row } = driver;
  if (row < 0) {
    return (
      <section className="diagram__chosen" aria-label={texts.chosen}>
        <p className="diagram__hint quiet">{texts.choose}</p>
      </section>
    );
  }
  const { events } = driver.eventTable;
  const counts = texts.counts(state.past, state.future, state.isPart);
  return (
    <section className="diagram__chosen" aria-label={texts.chosen}>
      <h2>
        {diagramEventText(trace, seq, narrator)}
        <small>{formatInstant(events.at[row])}</small>
      </h2>
      <p className="diagram__counts" role="status">
        {counts}
      </p>
      <Messages driver={driver} row={row} />
      {steps.length > 1 ? (
        <>
          <h3>{texts.because}</h3>
          <ol className="steps" aria-label={texts.because}>
            {steps.map((step) => (
              <li key={`${step.seq} ${step.text}`}>
                <button
                  type="button"
                  className="step"
                  aria-current={step.seq === seq ? 'step' : undefined}
                  onClick={() => {
                    driver.choose(driver.eventTable.rowOf(step.seq));
                    driver.goTo(step.at);
                  }}
                >
                  <span className="step__dot" />
                  <span className="step__time">{formatInstant(step.at)}</span>
                  <span className="step__text">{step.text}</span>
                </button>
              </li>
            ))}
          </ol>
        </>
      ) : null}
    </section>
  );
}

function stepsTo(narrator: Narrator, trace: Trace, seq: number): readonly NarratedStep[] {
  const transition = transitionByNumber(trace, seq);
  return transition === null ? [] : narrator.explain(trace, transition).steps;
}

/** The message that caused the event, and those it sent, with their outcomes. */
function Messages({ driver, row }: { readonly driver: SpacetimeDiagramController; readonly row: number }) {
  const texts = useTexts(DIAGRAM_TEXTS);
  const { stage } = useTexts();
  const trace = useAppState(({ session }) => session.trace);
  const { eventTable } = driver;
  const { messages, events } = eventTable;
  const [from, to] = eventTable.sentBy(row);
  const received = events.message[row];
  const sent = Array.from({ length: to - from }, (_, i) => from + i);
  const textOf = (m: number, ...more: readonly string[]) => {
    return texts.facts([...messageLineTexts(trace, eventTable, m, texts, stage), ...more]);
  };
  const go = (target: number, m: number) => {
    if (target < 0) return;
    driver.choose(target, messages.key[m]);
    driver.goTo(events.at[target]);
  };
  if (received < 0 && sent.length === 0) return null;
  return (
    <ul className="diagram__messages">
      {received < 0 ? null : (
        <li>
          <b>{texts.received}</b>
          <button type="button" className="link" onClick={() => go(messages.origin[received], received)}>
            {textOf(received, texts.sentAt(messages.start[received]))}
          </button>
        </li>
      )}
      {sent.map((m, i) => (
        <li key={m}>
          <b>{i === 0 ? texts.sent : ''}</b>
          <button type="button" className="link" onClick={() => go(messages.ending[m], m)}>
            {textOf(m)}
          </button>
        </li>
      ))}
    </ul>
  );
}
