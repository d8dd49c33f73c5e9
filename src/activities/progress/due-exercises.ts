/** What is due, and which of it fills five minutes. */
import { latestAnswerOf } from '../../content/challenges/challenge-progress';
import { EXERCISES, type Exercise } from './path';
import type { Progress } from './progress';
import { daysAfter } from './schedule';

function isMissed({ kind, id, key }: Exercise, { practice, answers }: Progress): boolean {
  const attempts = practice.attempts[key];
  if (attempts !== undefined) return attempts.result === 'wrong';
  // Answers from before the practice record.
  return kind === 'challenge' && latestAnswerOf(id, answers)?.right === false;
}

/** Null: never. An exercise that she has not tried is due on the day after she read its part. */
function dueTimeOf(exercise: Exercise, progress: Progress): number | null {
  const { attempts, read } = progress.practice;
  if (isMissed(exercise, progress)) return 0;
  if (exercise.key in attempts) return attempts[exercise.key].due;
  return exercise.part.key in read ? daysAfter(read[exercise.part.key], 1) : null;
}

const scheduleOf = (progress: Progress) =>
  EXERCISES.flatMap((exercise) => {
    const due = dueTimeOf(exercise, progress);
    return due === null ? [] : { exercise, due };
  }).sort((a, b) => a.due - b.due);

/** Her mistakes first, and then what has waited longest. */
export const dueExercises = (progress: Progress, now = Date.now()): readonly Exercise[] =>
  scheduleOf(progress).flatMap(({ exercise, due }) => (due <= now ? exercise : []));

export const nextDueTime = (progress: Progress): number | undefined => scheduleOf(progress).at(0)?.due;

/** Estimates, with the time to watch the outcome. */
const SECONDS: Readonly<Record<Exercise['kind'], number>> = { turn: 30, challenge: 60, puzzle: 120 };
const SESSION_SECONDS = 300;

/** The first of these that fit into five minutes. */
export function sessionOf(due: readonly Exercise[]): readonly Exercise[] {
  let left = SESSION_SECONDS;
  return due.filter(({ kind }) => {
    const fits = SECONDS[kind] <= left;
    if (fits) left -= SECONDS[kind];
    return fits;
  });
}
