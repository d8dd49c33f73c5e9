import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { variantToPractise } from '../../content/challenges/self-test';
import { TOUR_EXERCISES } from '../../content/core-topics';
import type { LevelId } from '../../content/levels/level-ids';
import { challengeAddress, levelAddress } from '../../store/route';

export type TourExercise = { readonly address: string } & (
  | { readonly kind: 'challenges'; readonly id: string }
  | { readonly kind: 'levels'; readonly id: LevelId }
);

/** In the order in which they are listed. Their addresses name the tour, so that "Next" stays among them. */
export function exercisesOfTour(tour: string, answers: SavedAnswers): readonly TourExercise[] {
  if (!Object.hasOwn(TOUR_EXERCISES, tour)) return [];
  const { challenges, levels } = TOUR_EXERCISES[tour];
  return [
    ...challenges.map((id): TourExercise => {
      const address = challengeAddress({ challenge: id, variant: variantToPractise(id, answers), tour });
      return { kind: 'challenges', id, address };
    }),
    ...levels.map((id): TourExercise => ({ kind: 'levels', id, address: levelAddress(id, tour) })),
  ];
}
