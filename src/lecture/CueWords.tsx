import type { ReactNode } from 'react';
import { SentenceText } from '../steps/SentenceText';
import { type LectureCue, printedSentenceOf } from './plan/lecture-plan';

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

/** Sentence, question and choices, on the projector, on a slide and on paper. */
export function CueWords({ cue, number, children = <CueLines lines={cue.lines} /> }: CueWordsProps) {
  return (
    <>
      <p>
        {number}
        <SentenceText sentence={printedSentenceOf(cue)} target="_blank" />
      </p>
      {cue.asks && (
        <p className="cue-question">
          <SentenceText sentence={cue.asks} target="_blank" />
        </p>
      )}
      {children}
    </>
  );
}
