import type { ReactNode } from 'react';
import { SentenceText } from '../steps/SentenceText';
import { answeredQuestionOf, type LectureCue, printedSentenceOf } from './plan/lecture-plan';

export const CueLines = ({ lines = [] }: Pick<LectureCue, 'lines'>) =>
  lines.length > 0 && (
    <ul className="cue-lines">
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );

interface CueWordsProps {
  readonly cue: LectureCue;
  /** Before the sentence. */
  readonly number?: ReactNode;
  /** In place of the lines. */
  readonly children?: ReactNode;
}

/** Sentence, question and choices, on the projector, on a slide and on paper. An answer comes after its question. */
export function CueWords({ cue, number, children = <CueLines lines={cue.lines} /> }: CueWordsProps) {
  const answered = answeredQuestionOf(cue);
  const question = answered ?? cue.asks;
  const sentence = (
    <p className={answered ? 'cue-outcome' : undefined}>
      {!answered && number}
      <SentenceText sentence={printedSentenceOf(cue)} target="_blank" />
    </p>
  );
  return (
    <>
      {!answered && sentence}
      {question && (
        <p className="cue-question">
          {answered && number}
          <SentenceText sentence={question} target="_blank" />
        </p>
      )}
      {children}
      {answered && sentence}
    </>
  );
}
