/** The reader's path: the parts of the course, the test, and a review of the missed questions. */

import { SELF_TESTS } from '../../content/challenges/variant-numbers';
import { quizReviewAddress } from '../../content/challenges/worksheet-items';
import { COURSE, type CoursePart, partWithStep } from '../../content/course';
import { isTour, TOURS } from '../../content/tours/catalog';
import { chapterAddress, practiceAddress, SELF_TEST_ADDRESS, stepAddress } from '../../store/route';
import type { Progress } from './progress';
import { answerTo, currentSelfTest, finishedSelfTests, nextToReview, selfTest } from './self-test';

export type NextStep = { readonly address: string } & (
  | { readonly type: 'begin' | 'firstTest' | 'review' | 'finished' }
  | { readonly type: 'part'; readonly part: CoursePart }
  | { readonly type: 'test'; readonly answered: number }
);

export function nextStepOf({ reading, answers, practice }: Omit<Progress, 'puzzles'>): NextStep {
  const answered = currentSelfTest(answers).filter((item) => answerTo(item, answers)).length;
  const tests = finishedSelfTests(answers);
  if (answered > 0 && tests < SELF_TESTS) return { type: 'test', answered, address: SELF_TEST_ADDRESS };
  const { last, places } = reading;
  const tour = (isTour(last) ? last : TOURS.findLast(({ id }) => id in places)?.id) ?? '';
  const stepId = places[tour]?.cue ?? null;
  const here = partWithStep(tour, stepId);
  const unread = COURSE.filter(({ key }) => !(key in practice.read));
  if (here !== undefined && unread.includes(here))
    return { type: 'part', part: here, address: chapterAddress({ chapter: tour, stepId }) };
  if (unread.length === COURSE.length)
    return { type: 'begin', address: chapterAddress({ chapter: TOURS[0].id, stepId: null }) };
  // Skipped parts aren't suggested until after the test.
  const part = unread.find(({ number }) => number > (here?.number ?? 0)) ?? (tests > 0 ? unread.at(0) : undefined);
  if (part !== undefined) return { type: 'part', part, address: stepAddress(part.key) };
  if (tests === 0) return { type: 'firstTest', address: SELF_TEST_ADDRESS };
  const questions = selfTest(tests - 1, answers);
  const missed = nextToReview(questions, answers);
  return missed
    ? { type: 'review', address: quizReviewAddress(questions, missed.id) }
    : { type: 'finished', address: practiceAddress({ kind: 'puzzle' }) };
}
