/** "Test yourself" and "My mistakes". Both follow from the saved answers, so they store nothing of their own. */
import { CORE_CHALLENGE_IDS, CORE_TOPICS } from '../core-topics';
import { firstUnansweredVariant, latestAnswerOf, type SavedAnswers } from './challenge-progress';
import { MAX_CHALLENGE_VARIANTS, SELF_TESTS } from './variant-numbers';
import type { WorksheetItem } from './worksheet-items';

/** The questions of a test, from 0. The topics take turns, and successive tests go through each topic's challenges. */
export function selfTest(number: number): readonly WorksheetItem[] {
  const byTopic = CORE_TOPICS.map(({ challenges, questions }) => {
    const ids = Object.keys(challenges);
    return Array.from({ length: questions }, (_, i) => ids[(number * questions + i) % ids.length]);
  });
  const rounds = Math.max(...byTopic.map(({ length }) => length));
  return Array.from({ length: rounds }, (_, round) => byTopic.flatMap((ids) => ids[round] ?? []))
    .flat()
    .map((id) => ({ id, variant: MAX_CHALLENGE_VARIANTS - number }));
}

export const answerTo = ({ id, variant }: WorksheetItem, answers: SavedAnswers): SavedAnswers[string] | undefined =>
  answers[`${id}.${variant}`];

/** Tests used to have `near-tie` in place of another question. Those that were finished then stay so. */
function isFinished(number: number, answers: SavedAnswers): boolean {
  const items = selfTest(number);
  const former = { id: 'near-tie', variant: items[0].variant };
  return [...items, former].filter((item) => answerTo(item, answers)).length >= items.length;
}

/** How many tests are finished, which is the number of the next. */
export function finishedSelfTests(answers: SavedAnswers): number {
  let count = 0;
  while (count < SELF_TESTS && isFinished(count, answers)) count++;
  return count;
}

/** The test that is begun, or else a new one. */
export const currentSelfTest = (answers: SavedAnswers): readonly WorksheetItem[] =>
  selfTest(Math.min(finishedSelfTests(answers), SELF_TESTS - 1));

/** The challenges whose latest answer was wrong, each in a new variant. */
export const mistakesToAskAgain = (answers: SavedAnswers, among = CORE_CHALLENGE_IDS): readonly WorksheetItem[] =>
  among
    .filter((id) => latestAnswerOf(id, answers)?.right === false)
    .map((id) => ({ id, variant: firstUnansweredVariant(id, answers) }));
