import { useState } from 'react';
import type { ScenarioFigureTexts } from '../i18n/figure-texts';
import { SentenceText } from '../steps/SentenceText';
import type { Step } from '../steps/step';
import { stepsBehindTurn } from '../steps/turns';
import { announceChangesRef } from '../ui/announcer';
import { onSingleClick } from '../ui/single-click';
import { directionOf } from '../ui/text-direction';

interface FigureCaptionProps {
  /** All steps, so that room can be reserved for the longest caption. */
  readonly steps: readonly Step[];
  readonly step: Step;
  /** The options of the step's question that have already been played. */
  readonly tried?: readonly number[];
  /** Plays the outcome of an option. If this is omitted, the answer is only marked right or wrong. */
  readonly onChoose?: (option: number) => void;
  /** Whether screen readers announce each new caption. */
  readonly isLive: boolean;
  readonly texts: ScenarioFigureTexts;
}

/** A step's caption or question. Renders nothing if the author wrote none for any step. */
export function FigureCaption({ steps, step, isLive, texts, ...turn }: FigureCaptionProps) {
  if (steps.every(({ sentence, question }) => sentence.text === '' && !question)) return null;
  const possible = steps.flatMap((one, i) => [one, ...stepsBehindTurn(steps, i).map((behind) => behind.step)]);
  return (
    <figcaption className="figure__words" part="caption">
      {possible.map((other, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the steps of a figure never change.
        <div key={i} className="figure__spacer" aria-hidden="true">
          <StepWords step={other} texts={texts} />
        </div>
      ))}
      <div className="figure__caption" ref={isLive ? announceChangesRef : undefined}>
        <StepWords key={step.id} step={step} texts={texts} {...(step.question?.turn && turn)} />
      </div>
    </figcaption>
  );
}

function StepWords({
  step: { sentence, question },
  texts,
  tried,
  onChoose,
}: Omit<FigureCaptionProps, 'steps' | 'isLive'>) {
  const options = question?.options;
  const direction = directionOf(sentence.text + (question?.sentence?.text ?? ''));
  const [chosen, setChosen] = useState<number | null>(null);
  // A question may have no option marked correct, leaving its answer to the next step.
  const isJudged = chosen !== null && options?.some(({ correct }) => correct);
  return (
    <>
      <p dir={direction}>
        <SentenceText sentence={sentence} />
        {question?.sentence && (
          <b>
            {' '}
            <SentenceText sentence={question.sentence} />
          </b>
        )}
      </p>
      {options && (
        <div className="figure__buttons" dir={direction}>
          {options.map((option, i) => (
            <button
              // biome-ignore lint/suspicious/noArrayIndexKey: the options of a question never change.
              key={i}
              type="button"
              part="button"
              aria-pressed={chosen === i}
              onClick={onSingleClick(() => (onChoose ?? setChosen)(i))}
            >
              <span className="figure__mark" aria-hidden="true">
                {isJudged && option.correct
                  ? '✓'
                  : (isJudged && chosen === i) || (tried?.includes(i) && !option.correct)
                    ? '✕'
                    : '○'}
              </span>
              <SentenceText sentence={option} />
            </button>
          ))}
          {isJudged && <span className="unseen">{options[chosen].correct ? texts.right : texts.wrong}</span>}
        </div>
      )}
    </>
  );
}
