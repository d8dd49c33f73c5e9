import type { ReactNode } from 'react';
import { SentenceText } from '../steps/SentenceText';
import { answeredQuestionOf, printedSentenceOf, type SlideStep } from './plan/lecture-plan';

export const SlideLines = ({ lines = [] }: Pick<SlideStep, 'lines'>) =>
  lines.length > 0 && (
    <ul className="step-lines">
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );

export const SlideTask = ({ task }: Pick<SlideStep, 'task'>) =>
  task && (
    <p className="slide-task">
      <SentenceText sentence={task} target="_blank" />
    </p>
  );

interface SlideWordsProps {
  readonly step: SlideStep;
  /** The slide's number. It goes before the caption, or before the question if that's shown first. */
  readonly number?: ReactNode;
  /** Shown instead of the step's `lines`. */
  readonly children?: ReactNode;
}

/**
 * A slide's sentence, question, and options, for the projector, exported slides, and handouts. An answer comes after
 * its question.
 */
export function SlideWords({ step, number, children = <SlideLines lines={step.lines} /> }: SlideWordsProps) {
  const answered = answeredQuestionOf(step);
  const question = answered ?? step.asks;
  const sentence = (
    <p className={answered ? 'step-outcome' : undefined}>
      {!answered && number}
      <SentenceText sentence={printedSentenceOf(step)} target="_blank" />
    </p>
  );
  return (
    <>
      {step.task?.text !== step.sentence.text && <SlideTask task={step.task} />}
      {!answered && sentence}
      {question && (
        <p className="slide-question">
          {answered && number}
          <SentenceText sentence={question} target="_blank" />
        </p>
      )}
      {children}
      {answered && sentence}
    </>
  );
}
