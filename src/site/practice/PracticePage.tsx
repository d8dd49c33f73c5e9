/** A five-minute practice round on the rules that are due, with one exercise per screen. */
import { useEffect, useState } from 'react';
import { type CourseExercise, findExercise } from '../../activities/progress/exercises';
import { saveAttempt, saveFinishedRound } from '../../activities/progress/practice-record';
import { daysToNextRound, hasPracticedToday, todaysRound } from '../../activities/progress/practice-round';
import { getProgress, useProgress } from '../../activities/progress/progress';
import type { AttemptResult } from '../../activities/progress/schedule';
import { useNextStep } from '../../activities/progress/useNextStep';
import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { replaceUrl } from '../../store/address/url-writer';
import { type PracticeLink, practiceAddress, SELF_TEST_ADDRESS, stepAddress } from '../../store/route';
import { titleOfPart } from '../../store/texts/part-title';
import { Button, onSingleClick } from '../../ui';
import { HasNavigatedProvider, PageHeading } from '../../views/layout/PageHeading';
import { Buttons, PracticeFrame } from '../activity/PracticeFrame';
import { PracticedExercise } from './PracticedExercise';

interface Round {
  readonly queue: readonly CourseExercise[];
  /** The results so far, in queue order. */
  readonly results: readonly AttemptResult[];
  readonly place: number;
  /** Whether the link specified the exercises, in which case this doesn't count as the daily round. */
  readonly isNamed: boolean;
}

/** Only the first result of an exercise counts. */
const withResult = (round: Round, result: AttemptResult): Round =>
  round.place < round.results.length ? round : { ...round, results: [...round.results, result] };

/** Each link starts a new round. If it names no valid exercise, the round covers the rules that are due. */
export function PracticePage({ link }: { readonly link: PracticeLink }) {
  const [opened, setOpened] = useState({ link, count: 0 });
  if (opened.link !== link) setOpened({ link, count: opened.count + 1 });
  return <PracticeRound key={opened.count} exercises={link.exercises} />;
}

function PracticeRound({ exercises }: PracticeLink) {
  const texts = useTexts(PROGRESS_TEXTS).practice;
  const { next } = useTexts().pages.story;
  const [round, setRound] = useState((): Round => {
    const named = [...new Set(exercises)].flatMap((key) => findExercise(key) ?? []);
    const isNamed = named.length > 0;
    return { queue: isNamed ? named : todaysRound(getProgress()), results: [], place: 0, isNamed };
  });
  const { queue, results, place } = round;
  const exercise = queue.at(place);
  const isOpen = exercise !== undefined && place === results.length;
  const onResult = (result: AttemptResult) => setRound((before) => withResult(before, result));
  const goOn = () => setRound((before) => ({ ...withResult(before, 'skipped'), place: before.place + 1 }));
  const skip = () => {
    if (isOpen) saveAttempt(exercise.key, 'skipped');
    goOn();
  };
  return (
    <PracticeFrame
      page="practise"
      title={texts.title}
      place={exercise && texts.place(place + 1, queue.length)}
      action={
        isOpen &&
        exercise.kind !== 'turn' && (
          <Button variant="plain" onClick={onSingleClick(skip)}>
            {texts.notToday}
          </Button>
        )
      }
    >
      <HasNavigatedProvider value={true}>
        {exercise === undefined ? (
          <RoundEnd round={round} />
        ) : (
          <PracticedExercise
            key={place}
            exercise={exercise}
            onResult={onResult}
            // One click both grades a written question and advances, so `skip` would wrongly record it as skipped.
            end={{ label: next, go: exercise.kind === 'written' ? goOn : skip }}
          />
        )}
      </HasNavigatedProvider>
    </PracticeFrame>
  );
}

/** Tells the reader when to come back and which parts to reread for the missed exercises. */
function RoundEnd({ round: { queue, results, isNamed } }: { readonly round: Round }) {
  const { language } = useTexts();
  const texts = useTexts(PROGRESS_TEXTS).practice;
  const progress = useProgress();
  const nextStep = useNextStep();
  const days = daysToNextRound(progress);
  const missed = [...new Set(queue.filter((_, i) => results[i] === 'wrong').map(({ part }) => part))];
  const isTodays = !isNamed && queue.length > 0;
  useEffect(() => {
    if (isTodays) saveFinishedRound();
    replaceUrl(practiceAddress());
  }, [isTodays]);
  const isDone = queue.length > 0 || hasPracticedToday(progress);
  return (
    <>
      <main id="narration" className="practice-end" tabIndex={-1}>
        <PageHeading className="tour__sentence">{isDone ? texts.over : texts.nothing}</PageHeading>
        <p>{`${isDone ? '' : texts.about}${days === undefined ? '' : texts.comesBack(days)}`}</p>
        {!isDone && <a href={SELF_TEST_ADDRESS}>{texts.testInstead}</a>}
        {missed.length > 0 && (
          <p className="wrap">
            {texts.readAgain}
            {missed.map((part) => (
              <a key={part.key} href={stepAddress(part.key)}>
                {titleOfPart(part, language)}
              </a>
            ))}
          </p>
        )}
      </main>
      <Buttons>
        <a className="button button--primary controls__next" href={nextStep.address}>
          {nextStep.label}
        </a>
      </Buttons>
    </>
  );
}
