/** The "Test yourself" quiz. It's derived from the saved answers, so it stores nothing itself. */
import { nextUnansweredVariant, type SavedAnswers } from '../../content/challenges/challenge-progress';
import { MAX_CHALLENGE_VARIANTS, SELF_TESTS } from '../../content/challenges/variant-numbers';
import type { WorksheetItem } from '../../content/challenges/worksheet-items';
import { upgradeSelfTest } from '../../upgrade/storage';

/**
 * A test has one question from each row, and successive tests rotate through the row. The first four rows with a single
 * question catch misconceptions that the first tour may leave: that the longer log wins, that no answer means a write
 * was lost, that an entry on a majority is committed, and that an old leader is harmless. The last three rows cover the
 * third tour's remedies.
 */
const QUESTIONS: readonly (readonly string[])[] = [
  ['four-or-five', 'first-candidate', 'short-log'],
  ['long-log'],
  ['wrong-next-index', 'healing', 'possible-followers', 'whose-answer', 'repeated-network', 'legal-logs'],
  ['twice'],
  ['figure-8'],
  ['forgotten-vote', 'silent-leader', 'lost-tail', 'safe-to-apply', 'deposed-leader'],
  ['stale-read'],
  ['safe-read', 'same-number', 'snapshot-gap'],
  ['slow-votes'],
  ['joint-majority'],
];

/**
 * For each of these challenges, picks out the variants that can be solved from the tours alone and in which the
 * misconception that it targets gives the wrong answer.
 */
const TELLING: Readonly<Record<string, (variant: number) => boolean>> = {
  'figure-8': (variant) => variant % 3 !== 0,
  twice: (variant) => variant % 2 === 0,
  'stale-read': (variant) => variant % 5 === 1,
};

const ASCENDING = Array.from({ length: MAX_CHALLENGE_VARIANTS }, (_, i) => i + 1);
const DESCENDING = [...ASCENDING].reverse();

function tellingFirst(id: string, variants: readonly number[]): readonly number[] {
  const tells = TELLING[id] ?? (() => true);
  return [...variants.filter(tells), ...variants.filter((variant) => !tells(variant))];
}

export const answerTo = ({ id, variant }: WorksheetItem, answers: SavedAnswers): SavedAnswers[string] | undefined =>
  answers[`${id}.${variant}`];

/** The first missed question that the reader hasn't answered a second time. */
export const nextToReview = (items: readonly WorksheetItem[], answers: SavedAnswers): WorksheetItem | undefined =>
  items.find((item) => answerTo(item, answers)?.right === false && answerTo(item, answers)?.times === 1);

/** The next variant of a challenge for a reader of the tours to practice. */
export const variantToPractice = (id: string, answers: SavedAnswers): number =>
  tellingFirst(id, ASCENDING).find((variant) => !answerTo({ id, variant }, answers)) ?? MAX_CHALLENGE_VARIANTS;

/** The questions in one of a reader's tests, which are numbered from 0. */
export function selfTest(number: number, answers: SavedAnswers): readonly WorksheetItem[] {
  const itemsOf = (rows: typeof QUESTIONS) =>
    rows.map((row) => row[number % row.length]).map((id) => ({ id, variant: tellingFirst(id, DESCENDING)[number] }));
  return upgradeSelfTest(itemsOf(QUESTIONS), { number, answers, itemsOf });
}

const isFinished = (number: number, answers: SavedAnswers): boolean =>
  selfTest(number, answers).every((item) => answerTo(item, answers));

/** How many tests the reader has finished, which is also the number of the next one. */
export function finishedSelfTests(answers: SavedAnswers): number {
  let count = 0;
  while (count < SELF_TESTS && isFinished(count, answers)) count++;
  return count;
}

/** The test in progress, or else the next one. Once all tests are finished, it's the last one. */
export const currentSelfTest = (answers: SavedAnswers): readonly WorksheetItem[] =>
  selfTest(Math.min(finishedSelfTests(answers), SELF_TESTS - 1), answers);

/** The questions for another try at a quiz. After a self-test, that's the next test, which the course can resume. */
export function retryOf(items: readonly WorksheetItem[], answers: SavedAnswers): readonly WorksheetItem[] {
  const finished = Array.from({ length: finishedSelfTests(answers) }, (_, number) => selfTest(number, answers));
  const isSelfTest = finished.some((test) =>
    test.every(({ id, variant }, i) => items[i]?.id === id && items[i].variant === variant),
  );
  if (isSelfTest && finished.length < SELF_TESTS) return currentSelfTest(answers);
  return items.map(({ id, variant }) => ({ id, variant: nextUnansweredVariant(id, variant, answers) }));
}
