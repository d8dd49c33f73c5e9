import { useState } from 'react';
import type { FigureWords } from '../i18n/figure-texts';
import { SentenceText } from '../steps/SentenceText';
import type { TextStep } from '../steps/scenario-steps';

interface FigureCaptionProps {
  /** All steps, so that room can be reserved for the longest caption. */
  readonly steps: readonly TextStep[];
  readonly step: TextStep;
  /** Whether screen readers say each new sentence. */
  readonly isLive: boolean;
  readonly texts: FigureWords;
}

/** The sentence or question of a step; nothing if the author wrote none. */
export function FigureCaption({ steps, step, isLive, texts }: FigureCaptionProps) {
  if (steps.every(({ sentence, question }) => sentence.text === '' && !question)) return null;
  return (
    <figcaption className="figure__words" part="caption">
      {steps.map((other) => (
        <div key={other.id} className="figure__spacer" aria-hidden="true">
          <StepWords step={other} texts={texts} />
        </div>
      ))}
      <div aria-live={isLive ? 'polite' : 'off'}>
        <StepWords key={step.id} step={step} texts={texts} />
      </div>
    </figcaption>
  );
}

function StepWords({ step: { sentence, question }, texts }: Pick<FigureCaptionProps, 'step' | 'texts'>) {
  const options = question?.options;
  const [chosen, setChosen] = useState<number | null>(null);
  // A question may leave its answer to the next step.
  const isJudged = chosen !== null && options?.some(({ correct }) => correct);
  return (
    <>
      <p>
        <SentenceText sentence={sentence} />
        {question?.sentence && (
          <b>
            {' '}
            <SentenceText sentence={question.sentence} />
          </b>
        )}
      </p>
      {options && (
        <div className="figure__buttons">
          {options.map((option, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the options of a question never change.
            <button key={i} type="button" part="button" aria-pressed={chosen === i} onClick={() => setChosen(i)}>
              <span className="figure__mark" aria-hidden="true">
                {isJudged && option.correct ? '✓' : isJudged && chosen === i ? '✕' : '○'}
              </span>
              <SentenceText sentence={option} />
            </button>
          ))}
          {isJudged && <span className="figure__unseen">{options[chosen].correct ? texts.right : texts.wrong}</span>}
        </div>
      )}
    </>
  );
}
