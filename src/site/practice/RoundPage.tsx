/** A five-minute practice round on the reader's mistakes and the rules that are due, with one exercise per screen. */
import { useState } from 'react';
import { findExercise } from '../../activities/progress/exercises';
import { saveAttempt, saveFinishedRound } from '../../activities/progress/practice-record';
import {
  daysToNextRound,
  exercisesLeft,
  hasPracticedToday,
  mistakesOf,
  nextRound,
  roundAfter,
} from '../../activities/progress/practice-round';
import { getProgress, useProgress } from '../../activities/progress/progress';
import { finishPlaythrough } from '../../activities/progress/saved-playthroughs';
import type { AttemptResult } from '../../activities/progress/schedule';
import { useNextStep } from '../../activities/progress/useNextStep';
import { useRulePath } from '../../activities/progress/useRulePath';
import { isRecord } from '../../engine/utils';
import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { isCount, PlaythroughContext, usePlaythrough, usePlaythroughValue } from '../../steps/playthrough';
import { LOOKUP, type RoundLink, roundAddress, SELF_TEST_ADDRESS, stepAddress } from '../../store/route';
import { titleOfPart } from '../../store/texts/part-title';
import { Button, onSingleClick } from '../../ui';
import { HasNavigatedProvider, PageHeading } from '../../views/layout/PageHeading';
import { Buttons, PracticeFrame } from '../activity/PracticeFrame';
import { PlaythroughPart, usePagePlaythrough } from '../activity/page-playthrough';
import { PracticedExercise } from './PracticedExercise';
import { WrittenQuestion } from './WrittenQuestion';

interface Round {
  /** The exercises' keys. */
  readonly queue: readonly string[];
  /** The results so far, in queue order. */
  readonly results: readonly AttemptResult[];
  readonly place: number;
  /** Whether the link specified the exercises, in which case this doesn't count as the daily round. */
  readonly isNamed: boolean;
}

const isRound = (value: unknown): value is Round =>
  isRecord(value) &&
  isCount(value.place) &&
  Array.isArray(value.results) &&
  Array.isArray(value.queue) &&
  value.queue.every(findExercise);

/** If the link names no valid exercise, the round covers the rules that are due. */
function startRound(exercises: readonly string[]): Round {
  const named = [...new Set(exercises)].filter(findExercise);
  const isNamed = named.length > 0;
  return { queue: isNamed ? named : nextRound(getProgress()).map(({ key }) => key), results: [], place: 0, isNamed };
}

export function RoundPage({ link }: { readonly link: RoundLink }) {
  const playthrough = usePagePlaythrough(roundAddress(link.exercises), link);
  return (
    <PlaythroughContext key={`${link.exercises} ${playthrough.visit}`} value={playthrough}>
      <PracticeRound {...link} />
    </PlaythroughContext>
  );
}

function PracticeRound({ exercises, from }: RoundLink) {
  const path = useRulePath('', from);
  const texts = useTexts(PROGRESS_TEXTS).practice;
  const { next } = useTexts().pages.story;
  const playthrough = usePlaythrough();
  // The round isn't saved until its first result, so it includes whatever becomes due before then.
  const [first] = useState(() => startRound(exercises));
  const [round = first, setRound] = usePlaythroughValue(playthrough, 'round', isRound);
  const { queue, results, place } = round;
  const exercise = findExercise(queue[place]);
  const isOpen = exercise !== undefined && place === results.length;
  /** Only the first result of an exercise counts. */
  const withResult = (result: AttemptResult) => (isOpen ? { ...round, results: [...results, result] } : round);
  const goOn = (result: AttemptResult) => {
    // Skipping a mistake doesn't fix it, so its last result stands.
    const isPutOff = result === 'skipped' && mistakesOf(getProgress()).some(({ key }) => key === exercise?.key);
    if (isOpen && !isPutOff) saveAttempt(exercise.key, result);
    setRound({ ...withResult(result), place: place + 1 });
    if (place + 1 < queue.length) return;
    if (!round.isNamed) saveFinishedRound();
    finishPlaythrough(playthrough);
  };
  const skip = () => goOn('skipped');
  const addRound = () => {
    playthrough.set('isFinished', false);
    const more = roundAfter(getProgress(), queue, results).map(({ key }) => key);
    setRound({ ...round, queue: [...queue, ...more], isNamed: false });
  };
  return (
    <PracticeFrame
      page="round"
      title={texts.title}
      back={path?.skip.address}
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
          <RoundEnd round={round} next={path?.end} onMore={addRound} />
        ) : (
          <PlaythroughPart name={`${place}/${exercise.key}`}>
            {exercise.kind === 'written' ? (
              <WrittenQuestion
                part={exercise.part}
                isFromMemory
                end={{ label: next, go: (share) => goOn(share > 0.5 ? 'right' : 'wrong') }}
              />
            ) : (
              <PracticedExercise
                exercise={exercise}
                onResult={(result) => setRound(withResult(result))}
                end={{ label: next, go: skip }}
              />
            )}
          </PlaythroughPart>
        )}
      </HasNavigatedProvider>
    </PracticeFrame>
  );
}

interface RoundEndProps {
  readonly round: Round;
  /** The way on through a rule, which takes the place of another round. */
  readonly next: { readonly label: string; readonly address: string } | undefined;
  readonly onMore: () => void;
}

/** Offers another round or says when to come back, and names the parts to reread. */
function RoundEnd({ round: { queue, results }, next, onMore }: RoundEndProps) {
  const { language } = useTexts();
  const texts = useTexts(PROGRESS_TEXTS).practice;
  const progress = useProgress();
  const nextStep = useNextStep();
  const days = daysToNextRound(progress);
  const missed = [
    ...new Set(queue.filter((_, i) => results[i] === 'wrong').flatMap((key) => findExercise(key)?.part ?? [])),
  ];
  const left = next ? 0 : exercisesLeft(progress, queue, results).length;
  const isDone = queue.length > 0 || hasPracticedToday(progress);
  return (
    <>
      <main id="narration" className="practice-end" tabIndex={-1}>
        <PageHeading className="tour__sentence">
          {left > 0 || next ? texts.roundOver : isDone ? texts.over : texts.nothing}
        </PageHeading>
        <p>
          {left > 0
            ? texts.left(left)
            : `${isDone ? '' : texts.about}${days === undefined || next ? '' : texts.comesBack(days)}`}
        </p>
        {!isDone && left === 0 && <a href={SELF_TEST_ADDRESS}>{texts.testInstead}</a>}
        {missed.length > 0 && (
          <p className="wrap">
            {texts.readAgain}
            {missed.map((part) => (
              <a key={part.key} href={stepAddress(part.key, LOOKUP)}>
                {titleOfPart(part, language)}
              </a>
            ))}
          </p>
        )}
      </main>
      <Buttons>
        {left > 0 ? (
          <Button variant="primary" className="controls__next" onClick={onSingleClick(onMore)}>
            {texts.goOn}
          </Button>
        ) : (
          <a className="button button--primary controls__next" href={(next ?? nextStep).address}>
            {(next ?? nextStep).label}
          </a>
        )}
      </Buttons>
    </>
  );
}
