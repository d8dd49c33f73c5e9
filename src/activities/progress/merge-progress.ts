/**
 * Merges the progress of two browsers. What either side has done stays done, this browser's answers and tests stand,
 * and the later attempt decides what's due.
 */
import {
  type ChallengeProgress,
  challengeOfAnswer,
  type SavedAnswers,
  solvedChallenges,
} from '../../content/challenges/challenge-progress';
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

/**
 * The names of the other side's answers that don't count here. Those are the ones that differ from this browser's, and
 * the rest of any test that the two sides took differently, since a mix would have a score that nobody got.
 */
export function overruledAnswers(own: SavedAnswers, other: SavedAnswers): ReadonlySet<string> {
  const differs = (name: string) =>
    name in own &&
    name in other &&
    (own[name].right !== other[name].right || scoreOf(own[name]) !== scoreOf(other[name]));
  const all = { ...other, ...own };
  const inTests = Array.from({ length: Math.min(finishedSelfTests(all) + 1, SELF_TESTS) }, (_, number) => {
    const [ours, theirs, mixed] = [own, other, all].map((answers) =>
      selfTest(number, answers).map(({ id, variant }) => `${id}.${variant}`),
    );
    // The other side may have taken another version of the test, which would replace this one.
    const isKept = ours.every((name) => !differs(name) && (mixed.includes(name) || !(name in own)));
    return isKept ? [] : [...ours, ...theirs].filter((name) => name in other && !(name in own));
  });
  return new Set([...Object.keys(other).filter(differs), ...inTests.flat()]);
}

export function mergedChallenges(own: ChallengeProgress, other: ChallengeProgress): ChallengeProgress {
  const overruled = overruledAnswers(own.answers, other.answers);
  const counted = Object.entries(other.answers).filter(([name]) => !overruled.has(name));
  const answers = {
    // The newest answer comes last, and that stays this browser's.
    ...Object.fromEntries(counted.filter(([name]) => !(name in own.answers))),
    // The count tells whether a mistake has been reviewed, which may have happened on either side.
    ...joined(own.answers, Object.fromEntries(counted), (ours, { times }) => ({
      ...ours,
      times: Math.max(ours.times, times),
    })),
  };
  const evident = solvedChallenges({ answers });
  const solved = [...new Set([...solvedChallenges(own), ...solvedChallenges(other)])].filter((id) => !evident.has(id));
  return { answers, tasks: { ...other.tasks, ...own.tasks }, ...(solved.length > 0 && { solved }) };
}

/**
 * Leaves out the attempts at challenges where this browser's answers overrule the other side's. Otherwise, a challenge
 * could be “Wrong last time” although every answer here is right. The attempts at its rule still decide what's due.
 */
export function withoutOverruledAttempts(other: PracticeRecord, overruled: ReadonlySet<string>): PracticeRecord {
  const keys = new Set([...overruled].map((name) => `challenge/${challengeOfAnswer(name)}`));
  return { ...other, attempts: Object.fromEntries(Object.entries(other.attempts).filter(([key]) => !keys.has(key))) };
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
