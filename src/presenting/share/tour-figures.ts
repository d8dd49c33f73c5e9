/** A part of a tour as a figure or an iframe. */
import { textOfParts } from '../../activities/chapter/text-of-parts';
import type { TourPart } from '../../activities/chapter/tour-parts';
import { partWithStep } from '../../content/course';
import { forAudience } from '../../engine/share/for-audience';

export const textOfPart = (part: TourPart): string =>
  forAudience({ text: textOfParts(part.title, [part]) }).text.replace(/\n{3,}/g, '\n\n');

export const iframeAddressOfPart = ({ tour, id, steps }: TourPart): string =>
  `#embed&story=${tour.id}&cue=${id}&to=${steps[steps.length - 1].id}`;

/** The tour's part that has this step, or else its first part. */
export function partOfTour(parts: readonly TourPart[], tour: string, stepId?: string | null): TourPart | undefined {
  const own = parts.filter((part) => part.tour.id === tour);
  const named = partWithStep(tour, stepId ?? null)?.steps[0] ?? stepId;
  return own.find(({ steps }) => steps.some(({ id }) => id === named)) ?? own[0];
}
