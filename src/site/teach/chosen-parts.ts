/** What some parts of the tours are as a lecture, as a text, and as an embed. */

import { byTour, type TourPart } from '../../activities/chapter/tour-parts';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { compileScenario } from '../../engine/scenario-text';
import { joinExcerpts } from '../../engine/scenario-text/excerpt';
import type { Lecture } from '../../engine/share/lecture-file';
import type { TextStep } from '../../steps/scenario-steps';
import { exampleAddress } from '../../store/route';

export const lectureOfParts = (name: string, parts: readonly TourPart[]): Lecture => ({
  name,
  steps: parts.map(({ tour, id, minutes }) => ({ type: 'part', chapter: tour.id, cue: id, minutes })),
});

export const textOfParts = (name: string, parts: readonly TourPart[]): string =>
  joinExcerpts(
    name,
    byTour(parts).map((ofTour) => ({
      text: ofTour[0].tour.lesson?.text ?? '',
      steps: ofTour.flatMap(({ steps }) => (steps as readonly TextStep[]).flatMap(({ line }) => line ?? [])),
    })),
  );

/**
 * Consecutive parts of a tour are embedded as a range of it. Other selections become a lesson of their own; if that is
 * too long, the editor says so.
 */
export function embedAddressOfParts(name: string, parts: readonly TourPart[]): string {
  const [{ tour, id }] = parts;
  const steps = parts.flatMap((part) => part.steps);
  const first = tour.steps.indexOf(steps[0]);
  if (steps.every((step, i) => step === tour.steps[first + i]))
    return `#embed&story=${tour.id}&cue=${id}&to=${steps[steps.length - 1].id}`;
  const text = textOfParts(name, parts);
  const scene = compileScenario(text);
  return scene.ok ? `#embed&story=own&run=${encodeAnyRun(scene.value.run)}` : exampleAddress(text);
}
