/** Decides which rules are due for practice and which exercise tests each one. */

import { latestAnswerOf } from '../../content/challenges/challenge-progress';
import {
  caseKeysOf,
  exerciseKeysOf,
  PRACTICE_RULES,
  type PracticeRule,
  ruleOfExercise,
} from '../../content/practice-rules';
import { seededRandomBetween } from '../../engine/utils';
import { type CourseExercise, findExercise } from './exercises';
import { attemptsOfRule } from './practice-record';
import type { Progress } from './progress';
import { type AttemptResult, type Attempts, daysAfter, daysUntil, isMissed, withAttempt } from './schedule';

/** Whether the reader last got this challenge wrong, at a time before practice attempts were recorded. */
const wasMissedEarlier = ({ kind, id, key }: CourseExercise, { practice, answers }: Progress): boolean =>
  kind === 'challenge' && !(key in practice.attempts) && latestAnswerOf(id, answers)?.right === false;

/**
 * The exercises that can be used to practice a rule, given what the reader has read or tried. Omits solved puzzles,
 * unless their latest result is `skipped`.
 */
function exercisesFor(rule: PracticeRule, progress: Progress): readonly CourseExercise[] {
  const { attempts, read } = progress.practice;
  const all = exerciseKeysOf(rule).flatMap((key) => findExercise(key) ?? []);
  const isKnown = ({ kind, id, key }: CourseExercise) =>
    kind === 'puzzle' && id in progress.puzzles && attempts[key]?.result !== 'skipped';
  const hasMet = (one: CourseExercise) =>
    one.key in attempts || wasMissedEarlier(one, progress) || (!one.isAside && one.part.key in read);
  // Once the reader has come across a required question about this rule in a part of the course, the rule's other
  // Yes/No questions from that part can come up in practice.
  const begun = all.filter((one) => one.kind === 'turn' && !one.isAside && hasMet(one)).map(({ part }) => part);
  const isCase = (one: CourseExercise) => caseKeysOf(rule).includes(one.key);
  return all.filter((one) => !isKnown(one) && (hasMet(one) || (isCase(one) && begun.includes(one.part))));
}

function attemptsOf(rule: PracticeRule, progress: Progress): Attempts | undefined {
  const isOldMiss =
    !(`rule/${rule.id}` in progress.practice.attempts) &&
    exercisesFor(rule, progress).some((one) => wasMissedEarlier(one, progress));
  return isOldMiss ? withAttempt(undefined, 'wrong', 0) : attemptsOfRule(rule, progress.practice);
}

/** When a rule is due, or null for never. An untried rule is due the day after a part that teaches it was read. */
function dueTimeOf(rule: PracticeRule, progress: Progress): number | null {
  const exercises = exercisesFor(rule, progress);
  if (exercises.length === 0) return null;
  const attempts = attemptsOf(rule, progress);
  if (attempts !== undefined) return attempts.due;
  return daysAfter(Math.min(...exercises.map(({ part }) => progress.practice.read[part.key])), 1);
}

const scheduleOf = (progress: Progress) =>
  PRACTICE_RULES.flatMap((rule) => {
    const due = dueTimeOf(rule, progress);
    return due === null ? [] : { rule, due, isMissed: isMissed(attemptsOf(rule, progress)) };
  });

/** The rules that are due, with missed rules first and then the most overdue. */
export const dueRules = (progress: Progress, now = Date.now()): readonly PracticeRule[] =>
  scheduleOf(progress)
    .filter(({ due }) => due <= now)
    .sort((a, b) => Number(b.isMissed) - Number(a.isMissed) || a.due - b.due)
    .map(({ rule }) => rule);

/** The number of days until the next round after today's, or undefined if nothing is scheduled. */
export function daysToNextRound(progress: Progress, now = Date.now()): number | undefined {
  const days = scheduleOf(progress).map(({ due }) => daysUntil(due, now));
  return days.length === 0 ? undefined : Math.max(1, Math.min(...days));
}

/**
 * Picks the next exercise for a rule, alternating between Yes/No questions ("cases") and other exercises. After a miss,
 * it prefers a Yes/No question. Those are picked at random, because a fixed order would give away the answers. Among
 * other exercises, it picks the least recently tried.
 */
export function drawExercise(rule: PracticeRule, progress: Progress): CourseExercise | undefined {
  const { attempts, read } = progress.practice;
  const all = exercisesFor(rule, progress);
  const own = attemptsOf(rule, progress);
  const wantsCase = own === undefined || isMissed(own) || own.rights === 0 || own.rights % 2 === 1;
  const wanted = all.filter(({ key }) => caseKeysOf(rule).includes(key) === wantsCase);
  const pool = wanted.length > 0 ? wanted : all;
  const number = PRACTICE_RULES.findIndex(({ id }) => id === rule.id);
  // Seeding with a saved time keeps the round the same after a reload.
  const seed = (own?.at ?? Math.max(0, ...Object.values(read))) >>> 0;
  if (pool.every(({ key }) => caseKeysOf(rule).includes(key)))
    return pool.at(seededRandomBetween(seed, number, own?.count ?? 0, 0, pool.length - 1));
  // Rotate the pool by rule to vary which untried exercise comes first, so that a round isn't all challenges.
  const shift = number % pool.length;
  const metAt = ({ key }: CourseExercise) => attempts[key]?.at ?? -1;
  return [...pool.slice(shift), ...pool.slice(0, shift)].sort((a, b) => metAt(a) - metAt(b)).at(0);
}

/** The estimated time for each kind of exercise, including watching the outcome. */
const SECONDS: Readonly<Record<CourseExercise['kind'], number>> = {
  turn: 30,
  challenge: 60,
  puzzle: 120,
  written: 120,
};
const ROUND_SECONDS = 300;

export const hasPracticedToday = ({ practice: { practisedAt } }: Progress, now = Date.now()): boolean =>
  practisedAt !== undefined && daysUntil(now, practisedAt) === 0;

/** The exercises that the reader got wrong on their latest try, in the order of the course. */
export const mistakesOf = (progress: Progress, now = Date.now()): readonly CourseExercise[] =>
  PRACTICE_RULES.flatMap((rule) => exercisesFor(rule, progress)).filter((exercise) => {
    const attempts = progress.practice.attempts[exercise.key];
    return attempts ? attempts.result === 'wrong' && attempts.at <= now : wasMissedEarlier(exercise, progress);
  });

/** Everything that's waiting to be practiced: the reader's mistakes, and then one exercise for each other due rule. */
function exercisesToPractice(progress: Progress, now = Date.now()): readonly CourseExercise[] {
  const mistakes = mistakesOf(progress, now);
  const others = dueRules(progress, now).filter((rule) => !mistakes.some(({ key }) => ruleOfExercise(key) === rule));
  return [...mistakes, ...others.flatMap((rule) => drawExercise(rule, progress) ?? [])];
}

/** What still waits after these exercises and their results. Whatever the reader skipped is left for another time. */
export const exercisesLeft = (progress: Progress, asked: readonly string[], results: readonly AttemptResult[]) =>
  exercisesToPractice(progress).filter(({ key }) => results[asked.lastIndexOf(key)] !== 'skipped');

/** The round that follows these exercises. It repeats one only if nothing else is waiting. */
export function roundAfter(progress: Progress, asked: readonly string[], results: readonly AttemptResult[]) {
  const left = exercisesLeft(progress, asked, results);
  const fresh = left.filter(({ key }) => !asked.includes(key));
  return roundOf(fresh.length > 0 ? fresh : left);
}

export const nextRound = (progress: Progress, now = Date.now()) => roundOf(exercisesToPractice(progress, now));

/** As many of the waiting exercises as fit in five minutes. */
function roundOf(waiting: readonly CourseExercise[]): readonly CourseExercise[] {
  let left = ROUND_SECONDS;
  return waiting.filter(({ kind }) => {
    const fits = SECONDS[kind] <= left;
    if (fits) left -= SECONDS[kind];
    return fits;
  });
}

/** The round that the course suggests, which is empty once the reader has finished one today. */
export const todaysRound = (progress: Progress, now = Date.now()): readonly CourseExercise[] =>
  hasPracticedToday(progress, now) ? [] : nextRound(progress, now);

/** Whether practice was already due when the day began. A mistake made today doesn't interrupt today's reading. */
export const isPracticeFirst = (progress: Progress, now = Date.now()): boolean =>
  todaysRound(progress, daysAfter(now, 0)).length > 0;
