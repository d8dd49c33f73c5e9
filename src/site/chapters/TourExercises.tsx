import { Fragment } from 'react';
import { useChallengeProgress } from '../../activities/challenge/progress-store';
import { exercisesOfTour, type TourExercise } from '../../activities/progress/tour-exercises';
import { latestAnswerOf } from '../../content/challenges/challenge-progress';
import { passedLevels } from '../../content/levels/passed-levels';
import { groupBy } from '../../engine/utils';
import { CHALLENGE_LIST_TEXTS, LEVEL_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { Icon } from '../../ui';

/** The challenges and levels of a tour, and how each went. */
export function TourExercises({ tour }: { readonly tour: string }) {
  const { kinds } = useTexts(PROGRESS_TEXTS);
  const exercises = exercisesOfTour(tour, useChallengeProgress().answers);
  return (
    <dl className="path__exercises">
      {[...groupBy(exercises, ({ kind }) => kind)].map(([kind, own]) => (
        <Fragment key={kind}>
          <dt>{kinds[kind]}</dt>
          <dd>
            {own.map((exercise) => (
              <ExerciseLink key={exercise.id} exercise={exercise} />
            ))}
          </dd>
        </Fragment>
      ))}
    </dl>
  );
}

function ExerciseLink({ exercise: { kind, id, address } }: { readonly exercise: TourExercise }) {
  const words = useTexts(PROGRESS_TEXTS);
  const challengeTitles: Readonly<Record<string, string>> = useTexts(CHALLENGE_LIST_TEXTS).titles;
  const levelTitles = useTexts(LEVEL_TEXTS).titles;
  const progress = useChallengeProgress();
  const isRight =
    kind === 'levels' ? passedLevels(progress).has(id) || undefined : latestAnswerOf(id, progress.answers)?.right;
  const state = isRight === undefined ? null : isRight ? 'done' : 'wrong';
  return (
    <a href={address} data-state={state}>
      {state === null ? null : <Icon name={state === 'done' ? 'check' : 'close'} size={14} />}
      {kind === 'levels' ? levelTitles[id] : challengeTitles[id]}
      {state === null ? null : <span className="unseen"> ({words[state]})</span>}
    </a>
  );
}
