/** The exercises of the course, and the part that teaches each. */

import { CORE_TOPICS } from '../../content/core-topics';
import { COURSE, type CoursePart, isAside, partWithStep, writtenKeyOf } from '../../content/course';
import { PRACTICE_RULES } from '../../content/practice-rules';
import { findPuzzle, PUZZLES } from '../../content/puzzles';

export interface CourseExercise {
  readonly kind: 'turn' | 'puzzle' | 'challenge' | 'written';
  /**
   * The puzzle's or challenge's ID, `LESSON/STEP` for a tour or practice question, or the part's key for a written
   * question.
   */
  readonly id: string;
  /** `KIND/ID`, which identifies the exercise in the practice record and in URLs. */
  readonly key: string;
  readonly part: CoursePart;
  /** Whether the step that teaches this exercise is optional, so that the reader may have skipped it. */
  readonly isAside?: boolean;
}

/** @param place the step that teaches the exercise, as `TOUR/STEP` */
function taughtAt(kind: CourseExercise['kind'], id: string, place = ''): CourseExercise | [] {
  const [tour, stepId] = place.split('/');
  const part = partWithStep(tour, stepId);
  return part === undefined ? [] : { kind, id, key: `${kind}/${id}`, part, isAside: isAside(tour, stepId) };
}

export const COURSE_EXERCISES: readonly CourseExercise[] = [
  // A rule's Yes/No cases need only what their part teaches, even if the tour asks them in an aside.
  ...COURSE.flatMap(({ key, tour, turns }) =>
    turns
      .map((turn) => `${tour}/${turn}`)
      .flatMap((id) => taughtAt('turn', id, PRACTICE_RULES.some(({ cases }) => id in cases) ? key : id)),
  ),
  // Practice-only questions aren't in any tour, so they go in the same part as the first question for their rule.
  ...PRACTICE_RULES.flatMap((rule) => {
    const [first, ...others] = Object.keys(rule.cases);
    return others.flatMap((id) => (id.startsWith('practice/') ? taughtAt('turn', id, first) : []));
  }),
  ...CORE_TOPICS.flatMap(({ challenges }) =>
    Object.entries(challenges).flatMap(([id, { chapter, stepId }]) =>
      taughtAt('challenge', id, `${chapter}/${stepId}`),
    ),
  ),
  ...PUZZLES.flatMap(({ id }) => taughtAt('puzzle', id, findPuzzle(id)?.taughtAt)),
  ...COURSE.map((part): CourseExercise => ({ kind: 'written', id: part.key, key: writtenKeyOf(part), part })),
];

/** The challenges that the course doesn't prepare a reader for, which are optional in the same way as an aside. */
const FURTHER_CHALLENGES = PRACTICE_RULES.flatMap(({ more, part }) =>
  more.flatMap((key) =>
    key.startsWith('challenge/') ? taughtAt('challenge', key.slice('challenge/'.length), part) : [],
  ),
).map((exercise): CourseExercise => ({ ...exercise, isAside: true }));

export const findExercise = (key: string): CourseExercise | undefined =>
  [...COURSE_EXERCISES, ...FURTHER_CHALLENGES].find((one) => one.key === key);
