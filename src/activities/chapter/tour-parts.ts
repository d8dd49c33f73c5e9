/** The parts of all the tours, in course order. */

import { TOURS } from '../../content/tours/catalog';
import { createLazyCache } from '../../i18n';
import { type Part, partsOf } from '../../steps/parts';
import type { Story } from '../../steps/step';
import { STORY_CACHE } from './load-story';

export interface TourPart extends Part {
  /** Such as `tour-2/append`. */
  readonly key: string;
  readonly tour: Story & { readonly id: string };
  readonly section: string;
  /** How long the part takes in a lecture. */
  readonly minutes: number;
}

export const TOUR_PARTS = createLazyCache(async (language): Promise<readonly TourPart[]> => {
  const stories = await Promise.all(TOURS.map(({ id }) => STORY_CACHE.load(language, id)));
  return stories.flatMap((story, i) => {
    if (story === null) return [];
    const tour = { ...story, id: TOURS[i].id };
    return partsOf(tour.steps).map((part) => {
      const { section = '', minutes = 0 } = part.steps[0].teaching ?? {};
      return { ...part, key: `${tour.id}/${part.id}`, tour, section, minutes };
    });
  });
});

export const minutesOf = (parts: readonly TourPart[]): number => parts.reduce((sum, { minutes }) => sum + minutes, 0);

/** Groups parts by their tour. */
export const byTour = (parts: readonly TourPart[]): readonly (readonly TourPart[])[] =>
  [...new Set(parts.map(({ tour }) => tour))].map((tour) => parts.filter((part) => part.tour === tour));
