import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { useChallengeProgress } from '../challenge/progress-store';
import { exercisesOfTour } from './tour-exercises';

interface NextExerciseLinkProps {
  readonly tour: string;
  /** The id of the challenge or level on the page. */
  readonly after: string;
}

/** Leads through the exercises of a tour, and then back to the path. */
export function NextExerciseLink({ tour, after }: NextExerciseLinkProps) {
  const words = useTexts(PROGRESS_TEXTS).next;
  const all = exercisesOfTour(tour, useChallengeProgress().answers);
  const next = all.at(all.findIndex(({ id }) => id === after) + 1);
  return (
    <a className="button button--primary" href={next?.address ?? '#learn'}>
      {next === undefined ? words.path : words.exercise}
    </a>
  );
}
