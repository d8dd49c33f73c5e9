/**
 * Merges the progress of two browsers. What either side has done stays done, a test stays whole, and the later attempt
 * decides what's due.
 */
import type { ChallengeProgress, SavedAnswers } from '../../content/challenges/challenge-progress';
import { SELF_TESTS } from '../../content/challenges/variant-numbers';
import { isTour } from '../../content/tours/catalog';
import type { PracticeRecord } from './practice-record';
import type { ReadingProgress } from './reading-progress';
import { hasBeenRight } from './schedule';
import { finishedSelfTests, selfTest } from './self-test';

/** Merges two records, calling `choose` for the keys that both have. */
function joined<Value>(
  own: Readonly<Record<string, Value>>,
  other: Readonly<Record<string, Value>>,
  choose: (own: Value, other: Value, key: string) => Value,
): Record<string, Value> {
  const chosen = Object.entries(other).map(([key, one]) => [
    key,
    Object.hasOwn(own, key) ? choose(own[key], one, key) : one,
  ]);
  return { ...own, ...Object.fromEntries(chosen) };
}

/** A place has no date, so the one in a tour stays. Continue still skips the parts that the other side has read. */
export const mergedReading = (own: ReadingProgress, other: ReadingProgress): ReadingProgress => ({
  last: own.last ?? other.last,
  places: joined(own.places, other.places, (a, b, story) => (!isTour(story) && b.step > a.step ? b : a)),
});

const scoreOf = ({ inQuiz, right }: SavedAnswers[string]) => inQuiz ?? right;

/** Each self-test is scored as on the side that got further in it, or else did better. */
function testScores(own: SavedAnswers, other: SavedAnswers): ReadonlyMap<string, boolean> {
  const all = { ...other, ...own };
  return new Map(
    Array.from({ length: Math.min(finishedSelfTests(all) + 1, SELF_TESTS) }, (_, number) => {
      const names = selfTest(number, all).map(({ id, variant }) => `${id}.${variant}`);
      const [ours, theirs] = [own, other].map((answers) =>
        names.filter((name) => name in answers).map((name) => [name, scoreOf(answers[name])] as const),
      );
      const points = (scores: typeof ours) => scores.filter(([, isRight]) => isRight).length;
      return (theirs.length - ours.length || points(theirs) - points(ours)) > 0 ? theirs : ours;
    }).flat(),
  );
}

export function mergedChallenges(own: ChallengeProgress, other: ChallengeProgress): ChallengeProgress {
  const scores = testScores(own.answers, other.answers);
  return {
    answers: joined(other.answers, own.answers, (theirs, ours, name) => {
      const { right, confidence } = theirs.right && !ours.right ? theirs : ours;
      const score = scores.get(name) ?? ours.inQuiz ?? theirs.inQuiz ?? right;
      // The count tells whether a mistake has been reviewed, which may have happened on either side.
      const times = Math.max(ours.times, theirs.times);
      return { right, confidence, times, ...((score !== right || ours.inQuiz !== undefined) && { inQuiz: score }) };
    }),
    tasks: { ...other.tasks, ...own.tasks },
  };
}

const paragraphsOf = (text: string) => text.split('\n\n').map((paragraph) => paragraph.trim());

const laterFirst = <Dated extends { readonly at: number }>(a: Dated, b: Dated) => (b.at > a.at ? [b, a] : [a, b]);

/** The later written answer gains the paragraphs that only the earlier one has. */
export const mergedPractice = (own: PracticeRecord, other: PracticeRecord): PracticeRecord => ({
  ...((other.practisedAt ?? 0) > (own.practisedAt ?? 0) ? other : own),
  read: joined(own.read, other.read, (a, b) => Math.min(a, b)),
  attempts: joined(own.attempts, other.attempts, (a, b) => {
    const [later, earlier] = laterFirst(a, b);
    return hasBeenRight(earlier) && !hasBeenRight(later) ? { ...later, wasRight: true } : later;
  }),
  explanations: joined(own.explanations, other.explanations, (a, b) => {
    const [later, earlier] = laterFirst(a, b);
    const missing = paragraphsOf(earlier.text).filter((one) => !paragraphsOf(later.text).includes(one));
    const text = [later.text, ...missing].filter(Boolean).join('\n\n');
    return { ...later, text, ticked: later.ticked ?? earlier.ticked };
  }),
});
