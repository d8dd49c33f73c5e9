import { useChallengeProgress } from '../../activities/challenge/progress-store';
import { linkTo } from '../../activities/exercise/ExerciseFrame';
import { exercisesOfTour } from '../../activities/progress/tour-exercises';
import { PROGRESS_TEXTS, useTexts } from '../../i18n';

/** An exercise of a tour leads to the tour's next one, and back to the path. Null without a tour. */
export function useTourExercise(tour: string | undefined, id: string) {
  const words = useTexts(PROGRESS_TEXTS).next;
  const { answers } = useChallengeProgress();
  if (tour === undefined) return null;
  const all = exercisesOfTour(tour, answers);
  const next = all.at(all.findIndex((exercise) => exercise.id === id) + 1);
  const own = all.find((exercise) => exercise.id === id);
  return {
    /** The variant that comes next of those which the tour suffices to solve. */
    address: own?.address,
    list: { label: words.path, address: '#learn' },
    end: next === undefined ? linkTo(words.path, '#learn') : linkTo(words.exercise, next.address),
  };
}
