import { joinExcerpts } from '../../engine/scenario-text/excerpt';
import type { TextStep } from '../../steps/scenario-steps';
import { byTour, type TourPart } from './tour-parts';

/** Joins parts of the tours into the source text of a standalone lesson. */
export const textOfParts = (name: string, parts: readonly TourPart[]): string =>
  joinExcerpts(
    name,
    byTour(parts).map((ofTour) => ({
      text: ofTour[0].tour.lesson?.text ?? '',
      steps: ofTour.flatMap(({ steps }) => (steps as readonly TextStep[]).flatMap(({ line }) => line ?? [])),
    })),
  );
