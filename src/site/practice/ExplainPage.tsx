/** The written question of a part. The reader answers in her own words, and then marks her answer herself. */
import { useMemo, useState } from 'react';
import { STORY_CACHE } from '../../activities/chapter/load-story';
import { titleOfPart } from '../../activities/progress/path';
import { loadPractice, saveExplanation } from '../../activities/progress/practice-record';
import { useWayOn } from '../../activities/progress/useWayOn';
import { type OutlinedPart, TOUR_OUTLINE } from '../../content/tour-outline';
import { PROGRESS_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { Stage } from '../../picture/stage/Stage';
import type { Step } from '../../steps/step';
import { stillOfStep } from '../../steps/step-stage';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import { stepAddress } from '../../store/route';
import { Button, Checkbox } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { Buttons, PracticeFrame } from './PracticeFrame';

interface ExplainPageProps {
  /** As `TOUR/STEP`. */
  readonly part: string;
  /** The step of a tour at which the reader goes on, likewise. */
  readonly from: string | undefined;
}

export function ExplainPage({ part: key, from }: ExplainPageProps) {
  const { language } = useTexts();
  const { explain: texts, next } = useTexts(PROGRESS_TEXTS);
  const part = TOUR_OUTLINE.find((one) => one.key === key);
  const { data: tour, failed, retry } = useLocalizedResource(part ? STORY_CACHE : null, part?.tour);
  return (
    <PracticeFrame page="explain" title={texts.title} place={part && titleOfPart(part, language)}>
      {part === undefined ? (
        <main className="practice-end">
          <PageHeading className="tour__sentence">{texts.noPart}</PageHeading>
          <a href="#learn">{next.path}</a>
        </main>
      ) : tour ? (
        <WrittenQuestion part={part} steps={tour.steps} from={from} />
      ) : (
        <PageLoadingFallback failed={failed} retry={retry} />
      )}
    </PracticeFrame>
  );
}

interface WrittenQuestionProps extends Pick<ExplainPageProps, 'from'> {
  readonly part: OutlinedPart;
  readonly steps: readonly Step[];
}

function WrittenQuestion({ part, steps, from }: WrittenQuestionProps) {
  const { explain: texts, next } = useTexts(PROGRESS_TEXTS);
  const { exercise, marking = [] } = steps.find(({ id }) => id === part.steps[0])?.teaching ?? {};
  const [{ text, ticked }, setAnswer] = useState(() => {
    const { text = '', ticked = null } = loadPractice().explanations[part.key] ?? {};
    return { text, ticked };
  });
  const [isMarking, setMarking] = useState(ticked !== null && text.trim() !== '');
  const [isKept, setKept] = useState(true);
  const wayOn = useWayOn();
  const end = from === undefined ? wayOn : { label: next.readOn, address: stepAddress(from) };
  const save = (answer: { text: string; ticked: typeof ticked }) => {
    setAnswer(answer);
    setKept(saveExplanation(part.key, answer));
  };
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
        <p role="status">{isKept ? '' : texts.notKept}</p>
      </main>
      <Buttons>
        {isMarking ? (
          <>
            <Button variant="plain" onClick={() => setMarking(false)}>
              {texts.rewrite}
            </Button>
            <a className="button button--primary controls__next" href={end.address}>
              {end.label}
            </a>
          </>
        ) : (
          <>
            <a className="button button--plain" href={from === undefined ? '#learn' : end.address}>
              {texts.later}
            </a>
            <Button variant="primary" className="controls__next" disabled={text.trim() === ''} onClick={compare}>
              {texts.compare}
            </Button>
          </>
        )}
      </Buttons>
    </>
  );
}

const focusOnMount = (element: HTMLElement | null) => element?.focus({ preventScroll: true });

/** The key step before the part's conclusion. It shows the problem, and gives less away. */
function PartPicture({ part, steps }: Omit<WrittenQuestionProps, 'from'>) {
  const { stage, app } = useTexts();
  const still = useMemo(() => {
    const step = steps.filter(({ id, isKey }) => isKey && part.steps.includes(id)).at(-2) ?? steps[0];
    return stillOfStep(step, [step]);
  }, [part, steps]);
  return (
    <section className="tour__stage" aria-label={app.regions.stage}>
      <Stage {...still} texts={stage} />
    </section>
  );
}
