/** Simulates students practicing over several days. */
import { range } from 'd3';
import { expect, test } from 'vitest';
import { COURSE } from '../../content/course';
import { caseKeysOf, PRACTICE_RULES, ruleOfExercise } from '../../content/practice-rules';
import { IS_FULL_TEST } from '../../testing/seeded-sample';
import { giveEachTestADevice, goToDay, readParts } from '../../testing/teaching/reader-device';
import { loadTurnCase } from '../practice/load-case';
import { COURSE_EXERCISES, type CourseExercise } from './exercises';
import { getPractice, saveAttempt, saveFinishedRound } from './practice-record';
import { drawExercise, dueRules, isPracticeFirst, nextRound, roundAfter, todaysRound } from './practice-round';
import { getProgress } from './progress';
import { saveSolvedPuzzle } from './solved-puzzles';

giveEachTestADevice();

const rulesIn = (round: readonly CourseExercise[]) => round.map(({ key }) => ruleOfExercise(key)?.id);

/** Reads the whole course and answers the tours' questions, skipping asides. Only the answers to `missed` are wrong. */
function readAll(missed: readonly string[] = []) {
  readParts(...COURSE.map(({ key }) => key));
  for (const { kind, key, id, isAside } of COURSE_EXERCISES)
    if (kind === 'turn' && !isAside && id.startsWith('tour')) saveAttempt(key, missed.includes(id) ? 'wrong' : 'right');
}

/** Completes the given day's round with every answer correct. */
function practise(day: number) {
  goToDay(day);
  const round = todaysRound(getProgress());
  for (const { key } of round) saveAttempt(key, 'right');
  saveFinishedRound();
  return round;
}

test('fifteen rules have all turns, core challenges and puzzles among them, each once', () => {
  const keys = PRACTICE_RULES.flatMap((rule) => [...caseKeysOf(rule), ...rule.others]);
  const isRuled = ({ kind, key }: CourseExercise) => kind !== 'written' || keys.includes(key);
  expect(PRACTICE_RULES).toHaveLength(15);
  expect(keys.sort()).toEqual(
    COURSE_EXERCISES.filter(isRuled)
      .map(({ key }) => key)
      .sort(),
  );
});

test('a rule is due on the day after a part that teaches it was read', () => {
  readParts('tour-2/repair');
  expect(todaysRound(getProgress())).toEqual([]);
  goToDay(2);
  expect(rulesIn(todaysRound(getProgress()))).toEqual(['conflict']);
});

test('a missed Figure 8 question comes first until it’s answered correctly on two later days', () => {
  readAll(['tour-2/turn-count']);
  goToDay(2);
  expect(dueRules(getProgress())).toHaveLength(15);
  const [second, fourth, eighth] = [2, 4, 8].map(practise);
  expect([second, fourth, eighth].map((round) => rulesIn(round)[0] === 'own-term')).toEqual([true, true, false]);
  for (const [{ id }] of [second, fourth]) expect(id).toMatch(/^tour-2\/turn-count/);
  expect(new Set(rulesIn([...second, ...fourth, ...eighth])).size).toBe(15);
});

test('the previous case of a rule doesn’t predict the next one', () => {
  readAll();
  for (const rule of PRACTICE_RULES.filter((one) => caseKeysOf(one).length === 2)) {
    const drawn = range(2, 102).map((day) => {
      goToDay(day);
      const key = drawExercise(rule, getProgress())?.key ?? '';
      saveAttempt(key, 'wrong');
      return key;
    });
    const repeats = drawn.filter((key, i) => key === drawn[i - 1]).length;
    expect(Math.abs(repeats - 50), rule.id).toBeLessThan(25);
  }
});

test('practice comes before reading from the day after a mistake until the round is done', () => {
  readAll(['tour-2/turn-count-2']);
  expect(todaysRound(getProgress())).toHaveLength(1);
  expect(isPracticeFirst(getProgress())).toBe(false);
  goToDay(2);
  expect(isPracticeFirst(getProgress())).toBe(true);
  practise(2);
  expect(isPracticeFirst(getProgress())).toBe(false);
});

test('a round takes five minutes, and there is one a day', () => {
  readAll();
  const seconds = { turn: 30, challenge: 60, puzzle: 120, written: 120 };
  for (const day of range(2, 30)) {
    expect(practise(day).reduce((sum, { kind }) => sum + seconds[kind], 0)).toBeLessThanOrEqual(300);
    expect(todaysRound(getProgress())).toEqual([]);
  }
  const met = Object.keys(getPractice().attempts);
  for (const kind of ['written', 'puzzle', 'challenge']) expect(met.join()).toContain(`${kind}/`);
  expect(COURSE_EXERCISES.filter(({ key, isAside }) => isAside && met.includes(key))).toEqual([]);
});

test('a round asks the exercises that were missed, whatever else was answered for their rules', () => {
  readAll();
  for (const id of ['safe-read', 'slow-votes', 'near-tie']) saveAttempt(`challenge/${id}`, 'wrong');
  saveAttempt('challenge/stale-read', 'right');
  expect(nextRound(getProgress()).map(({ id }) => id)).toEqual(['slow-votes', 'near-tie', 'safe-read']);
});

test('the mistakes that don’t fit in one round make up the next one, on the same day', () => {
  const missed = COURSE_EXERCISES.filter(({ kind }) => kind === 'challenge').slice(0, 8);
  for (const { key } of missed) saveAttempt(key, 'wrong');
  const [first, second] = [practise(1), nextRound(getProgress())];
  expect([first.length, second.length]).toEqual([5, 3]);
  expect(new Set([...first, ...second])).toEqual(new Set(missed));
});

test('a solved puzzle never comes back, unless the hints gave away its moves', () => {
  const [oneVote] = PRACTICE_RULES;
  readParts('tour/raft');
  saveAttempt('written/tour/raft', 'right');
  goToDay(2);
  saveAttempt('puzzle/two-votes', 'skipped');
  goToDay(3);
  saveAttempt('written/tour/raft', 'right');
  expect(drawExercise(oneVote, getProgress())?.key).toBe('puzzle/two-votes');
  goToDay(2);
  saveSolvedPuzzle('two-votes', 2);
  saveAttempt('puzzle/two-votes', 'right');
  expect(drawExercise(oneVote, getProgress())?.key).toBe('written/tour/raft');
});

test('another round asks the remaining mistakes before it repeats any', () => {
  const missed = ['healing', 'short-log', 'long-log', 'figure-8', 'twice', 'safe-read'].map((id) => `challenge/${id}`);
  for (const key of missed) saveAttempt(key, 'wrong');
  const first = nextRound(getProgress()).map(({ key }) => key);
  const after = (asked: readonly string[]) =>
    roundAfter(
      getProgress(),
      asked,
      asked.map(() => 'wrong'),
    ).map(({ key }) => key);
  expect(after(first)).toEqual(['challenge/safe-read']);
  expect(after(missed)).toEqual(first);
});

test.runIf(IS_FULL_TEST)(
  'neither repeating nor flipping the previous answer to a question gets a reader through practice',
  async () => {
    readAll();
    const remembered = new Map<string, string | undefined>();
    const caught = { repeating: new Set(), flipping: new Set() };
    for (const day of range(2, 40)) {
      goToDay(day);
      for (const exercise of todaysRound(getProgress())) {
        const rule = ruleOfExercise(exercise.key)?.id;
        if (exercise.kind === 'turn') {
          const [{ sentence, question }] = await loadTurnCase('en', exercise, 1);
          const asked = `${sentence.text} ${question?.sentence?.text}`;
          const right = question?.options.find(({ correct }) => correct)?.text;
          if (remembered.has(asked)) caught[remembered.get(asked) === right ? 'flipping' : 'repeating'].add(rule);
          remembered.set(asked, right);
        }
        saveAttempt(exercise.key, 'right');
      }
    }
    // Each rule's Yes/No questions come up about twice, so each strategy should fail for about half of the 13 rules
    // that have such questions.
    for (const rules of Object.values(caught)) expect(rules.size).toBeGreaterThanOrEqual(4);
  },
);
