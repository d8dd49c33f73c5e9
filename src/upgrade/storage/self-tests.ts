/** Earlier versions of the self-test. A reader who has started or finished one keeps that version. */
import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { MAX_CHALLENGE_VARIANTS } from '../../content/challenges/variant-numbers';
import type { WorksheetItem } from '../../content/challenges/worksheet-items';

/** The test's rows before it had questions about the third tour's remedies. */
const QUESTIONS_WITHOUT_REMEDIES: readonly (readonly string[])[] = [
  ['four-or-five', 'first-candidate', 'short-log'],
  ['long-log'],
  ['healing', 'whose-answer', 'legal-logs'],
  ['twice'],
  ['wrong-next-index', 'possible-followers', 'repeated-network'],
  ['figure-8'],
  ['forgotten-vote', 'lost-tail'],
  ['stale-read'],
  ['silent-leader', 'safe-to-apply', 'deposed-leader'],
  ['snapshot-gap', 'joint-majority'],
];

/**
 * The test as it was before it followed the tours. Each row has a topic's number of questions, and the challenges that
 * they came from.
 */
const TOPICS: readonly (readonly [number, readonly string[]])[] = [
  [1, ['four-or-five']],
  [2, ['first-candidate', 'forgotten-vote']],
  [3, ['whose-answer', 'legal-logs', 'wrong-next-index', 'possible-followers', 'repeated-network']],
  [3, ['short-log', 'figure-8', 'silent-leader', 'safe-to-apply', 'lost-tail']],
  [1, ['healing', 'deposed-leader']],
];

interface SelfTestContext {
  readonly number: number;
  readonly answers: SavedAnswers;
  /** Picks this test's question from each row. */
  itemsOf(rows: readonly (readonly string[])[]): readonly WorksheetItem[];
}

/** Today's test, unless the saved answers show that the reader has started an earlier version of it. */
export function upgradeSelfTest(
  current: readonly WorksheetItem[],
  { number, answers, itemsOf }: SelfTestContext,
): readonly WorksheetItem[] {
  const ownAnswers = (one: readonly WorksheetItem[], other: readonly WorksheetItem[]) =>
    one.filter(({ id, variant }) => answers[`${id}.${variant}`] && !other.some((item) => item.id === id)).length;
  return [current, itemsOf(QUESTIONS_WITHOUT_REMEDIES), testByTopics(number, answers)].reduce((newer, older) =>
    ownAnswers(older, newer) > ownAnswers(newer, older) ? older : newer,
  );
}

function testByTopics(number: number, answers: SavedAnswers): readonly WorksheetItem[] {
  const variant = MAX_CHALLENGE_VARIANTS - number;
  const ids = [0, 1, 2].flatMap((round) =>
    TOPICS.flatMap(([count, all]) => (round < count ? all[(number * count + round) % all.length] : [])),
  );
  // In an even earlier version, `near-tie` took the place of another question.
  const replaced = answers[`near-tie.${variant}`] && ids.find((id) => !answers[`${id}.${variant}`]);
  return ids.map((id) => ({ id: id === replaced ? 'near-tie' : id, variant }));
}
