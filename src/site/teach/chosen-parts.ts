/** What some parts of the tours are as a lecture, and as an embed. */

import { textOfParts } from '../../activities/chapter/text-of-parts';
import type { TourPart } from '../../activities/chapter/tour-parts';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { compileScenario } from '../../engine/scenario-text';
import type { Lecture } from '../../engine/share/lecture-file';
import { exampleAddress } from '../../store/route';

export const lectureOfParts = (name: string, parts: readonly TourPart[]): Lecture => ({
  name,
  steps: parts.map(({ tour, id, minutes }) => ({ type: 'part', chapter: tour.id, cue: id, minutes })),
});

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
