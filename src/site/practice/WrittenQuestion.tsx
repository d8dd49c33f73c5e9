/** A part's written question. Readers answer in their own words, then grade themselves against a rubric. */
import { type ReactNode, useMemo, useState } from 'react';
import { STORY_CACHE } from '../../activities/chapter/load-story';
import type { CoursePart } from '../../content/course';
import { PROGRESS_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { Stage } from '../../picture/stage/Stage';
import { StageDescription } from '../../picture/stage/StageDescription';
import type { Step } from '../../steps/step';
import { stillOfStep } from '../../steps/step-stage';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import { Button, Checkbox, onSingleClick } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { Buttons } from '../activity/PracticeFrame';
import { useWrittenAnswer } from './useWrittenAnswer';

interface WrittenQuestionProps {
  readonly part: CoursePart;
  /** Whether to hide any earlier answer, which also won't be overwritten. */
  readonly isFromMemory?: boolean;
  /** The button shown with the rubric. `go` receives the fraction of the points that the reader checked. */
  readonly end: { readonly label: string; go(share: number): void };
  /** Shown next to the Compare button while the reader is writing. */
  readonly children?: ReactNode;
}

export function WrittenQuestion(props: WrittenQuestionProps) {
  const { data: tour, failed, retry } = useLocalizedResource(STORY_CACHE, props.part.tour);
  return tour ? <Answer {...props} steps={tour.steps} /> : <PageLoadingFallback failed={failed} retry={retry} />;
}

type WithSteps = WrittenQuestionProps & { readonly steps: readonly Step[] };

function Answer({ part, steps, isFromMemory = false, end, children }: WithSteps) {
  const texts = useTexts(PROGRESS_TEXTS).explain;
  const { exercise, marking = [] } = steps.find(({ id }) => id === part.steps[0])?.teaching ?? {};
  const { text, ticked, save } = useWrittenAnswer(part.key, isFromMemory);
  const [isMarking, setMarking] = useState(ticked !== null && text.trim() !== '');
  const tick = (point: number, isMade: boolean) =>
    save({ text, ticked: marking.flatMap((_, i) => ((i === point ? isMade : ticked?.includes(i)) ? i : [])) });
  const compare = () => {
    save({ text, ticked: ticked ?? [] });
    setMarking(true);
  };
  return (
    <>
      <main id="narration" className={`explanation${isMarking ? ' is-marking' : ''}`} tabIndex={-1}>
        {!isMarking && <PartPicture part={part} steps={steps} />}
        <PageHeading id="written-question" className="tour__sentence is-long">
          {exercise}
        </PageHeading>
        {isMarking ? (
          <>
            <blockquote translate="no">{text}</blockquote>
            <fieldset className="stack" tabIndex={-1} ref={focusOnMount}>
              <legend>{texts.tick}</legend>
              {marking.map((point, i) => (
                <Checkbox key={point} label={point} checked={!!ticked?.includes(i)} onChange={(is) => tick(i, is)} />
              ))}
            </fieldset>
          </>
        ) : (
          <textarea
            className="input"
            rows={4}
            aria-labelledby="written-question"
            placeholder={texts.invitation}
            value={text}
            onChange={({ target }) => save({ text: target.value, ticked })}
          />
        )}
      </main>
      <Buttons>
        {isMarking ? (
          <>
            <Button variant="plain" onClick={onSingleClick(() => setMarking(false))}>
              {texts.rewrite}
            </Button>
            <Button
              variant="primary"
              className="controls__next"
              onClick={onSingleClick(() => end.go((ticked?.length ?? 0) / marking.length))}
            >
              {end.label}
            </Button>
          </>
        ) : (
          <>
            {children}
            <Button
              variant="primary"
              className="controls__next"
              disabled={text.trim() === ''}
              onClick={onSingleClick(compare)}
            >
              {texts.compare}
            </Button>
          </>
        )}
      </Buttons>
    </>
  );
}

const focusOnMount = (element: HTMLElement | null) => element?.focus({ preventScroll: true });

/** Draws the part's second-to-last key step, which shows the problem but gives away less than the conclusion. */
function PartPicture({ part, steps }: Pick<WithSteps, 'part' | 'steps'>) {
  const { stage, app } = useTexts();
  const still = useMemo(() => {
    const step = steps.filter(({ id, isKey }) => isKey && part.steps.includes(id)).at(-2) ?? steps[0];
    return stillOfStep(step, [step]);
  }, [part, steps]);
  return (
    <section className="tour__stage" aria-label={app.regions.stage}>
      <Stage {...still} texts={stage} />
      <StageDescription {...still} texts={stage} heading={app.regions.describe} />
    </section>
  );
}
