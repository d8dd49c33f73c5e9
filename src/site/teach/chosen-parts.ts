import { textOfParts } from '../../activities/chapter/text-of-parts';
import type { TourPart } from '../../activities/chapter/tour-parts';
import { COURSE, partWithStep } from '../../content/course';
import { findPuzzle } from '../../content/puzzles';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { compileScenario } from '../../engine/scenario-text';
import { createLecture, type Lecture, type LectureStep } from '../../engine/share/lecture-file';
import { editorAddress } from '../../store/route';

/** Roughly how long a class needs to solve a puzzle. */
export const PUZZLE_MINUTES = 5;

/** @param puzzles puzzle texts by ID. Each puzzle is placed where the course teaches its rule */
export function lectureOfParts(
  name: string,
  parts: readonly TourPart[],
  puzzles: Readonly<Record<string, string>> = {},
): Lecture {
  const placeOf = (step = '') => {
    const [tour, stepId] = step.split('/');
    return partWithStep(tour, stepId)?.number ?? COURSE.length;
  };
  const placed: (readonly [number, LectureStep])[] = [
    ...parts.map(
      ({ key, tour, id, minutes }) => [placeOf(key), { type: 'part', chapter: tour.id, cue: id, minutes }] as const,
    ),
    ...Object.entries(puzzles).map(
      ([id, text]) => [placeOf(findPuzzle(id)?.taughtAt), { type: 'scenario', text, minutes: PUZZLE_MINUTES }] as const,
    ),
  ];
  return createLecture(
    name,
    placed.sort(([a], [b]) => a - b).map(([, step]) => step),
  );
}

/**
 * Consecutive parts of a tour are embedded as a range of it. Other selections become a lesson of their own, which opens
 * in the scenario editor instead if it doesn't compile (for example, because it's too long).
 */
export function embedAddressOfParts(name: string, parts: readonly TourPart[]): string {
  const [{ tour, id }] = parts;
  const steps = parts.flatMap((part) => part.steps);
  const first = tour.steps.indexOf(steps[0]);
  if (steps.every((step, i) => step === tour.steps[first + i]))
    return `#embed&story=${tour.id}&cue=${id}&to=${steps[steps.length - 1].id}`;
  const text = textOfParts(name, parts);
  const scene = compileScenario(text);
  return scene.ok ? `#embed&story=own&run=${encodeAnyRun(scene.value.run)}` : editorAddress(text);
}
