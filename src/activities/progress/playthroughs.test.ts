import { expect, test } from 'vitest';
import { progressWithQuizResult, type SavedAnswers } from '../../content/challenges/challenge-progress';
import { parseWorksheet, serializeWorksheet } from '../../content/challenges/worksheet-items';
import { puzzleTexts as en } from '../../i18n/en/board/puzzles';
import { puzzleTexts as zh } from '../../i18n/zh/board/puzzles';
import { puzzleIn } from '../../testing/board-games';
import { giveEachTestADevice, goToDay } from '../../testing/teaching/reader-device';
import { type PuzzleAction, puzzleReducer } from '../board/puzzle-state';
import { resumedGame, saveGame } from '../board/saved-game';
import { gradePuzzle } from './grade-puzzle';
import { getProgress } from './progress';
import { answersInQuiz, quizInProgress, startScore } from './quiz-score';
import { finishPlaythrough, openPlaythrough } from './saved-playthroughs';
import { nextToReview, retryOf, selfTest } from './self-test';

giveEachTestADevice();

const choiceAt = (visit: string) => openPlaythrough('exercise', visit).get('choice');
const answered = (right: boolean, times = 1) => ({ right, times, confidence: 'fair' }) as const;

test('a link resumes an unfinished playthrough on the same day, and Back resumes it on any day', () => {
  openPlaythrough('exercise', 'first').set('choice', 2);
  expect(choiceAt('second')).toBe(2);
  goToDay(2);
  expect([choiceAt('third'), choiceAt('second')]).toEqual([undefined, 2]);
});

test('a link starts a finished playthrough over, while Back shows its result until the next day', () => {
  const playthrough = openPlaythrough('exercise', 'first');
  playthrough.set('choice', 2);
  finishPlaythrough(playthrough);
  expect(choiceAt('second')).toBeUndefined();
  openPlaythrough('exercise', 'second').set('choice', 3);
  expect([choiceAt('first'), choiceAt('second')]).toEqual([2, 3]);
  goToDay(2);
  expect(choiceAt('first')).toBeUndefined();
});

test.each([true, false])('a quiz counts its own answer (%s), not an earlier one to the same question', (right) => {
  const questions = parseWorksheet('twice.1,long-log.1');
  const before = { 'long-log.1': answered(!right) };
  const score = { ...startScore(questions, before), results: { twice: true } };
  openPlaythrough('#quiz=twice.1,long-log.1', 'first').set('score', score);
  expect(quizInProgress(before)).toMatchObject({ answered: 1 });
  const results = { twice: true, 'long-log': right };
  const answers = answersInQuiz(questions, { ...score, results }, { 'long-log.1': answered(!right, 2) });
  expect(answers['long-log.1'].right).toBe(right);
  expect(nextToReview(questions, answers)?.id).toBe(right ? undefined : 'long-log');
});

test('trying a quiz again skips the variants that the reader has seen', () => {
  const answersTo = (text: string): SavedAnswers =>
    Object.fromEntries(text.split(',').map((name) => [name, answered(false)]));
  expect(retryOf(parseWorksheet('twice.99'), answersTo('twice.99,twice.1,twice.2'))).toEqual(parseWorksheet('twice.3'));
  const first = selfTest(0, {});
  expect(retryOf(first, answersTo(serializeWorksheet(first)))).toEqual(selfTest(1, {}));
});

test('a puzzle keeps its hints in another language, and remembers that one revealed a move', () => {
  const [english, chinese] = [puzzleIn(en['two-votes']), puzzleIn(zh['two-votes'], 'zh-CN')];
  const reopened = () => openPlaythrough('puzzle', 'first');
  let state = resumedGame(reopened(), english, '12');
  const act = (action: PuzzleAction) => {
    state = puzzleReducer(state, action);
    saveGame(reopened(), state);
    return resumedGame(reopened(), chinese).hint;
  };
  expect(act({ type: 'hint' })).toEqual({ type: 'words', text: chinese.task.hints?.[0] });
  const move = { type: 'talk', from: 3, to: 2 } as const;
  act({ type: 'advice', game: state.game, advice: { type: 'way', moves: [move] } });
  expect([2, 3, 4].map(() => act({ type: 'hint' })).at(-1)).toEqual({ type: 'move', move });
  for (const moves of [3, 2]) expect(gradePuzzle(reopened(), 'two-votes', moves)).toBe('skipped');
  expect(getProgress().puzzles).toEqual({});
  expect(getProgress().practice.attempts['puzzle/two-votes'].count).toBe(1);
});

test('coming back from the sandbox resumes a finished playthrough', () => {
  const playthrough = openPlaythrough('exercise', 'first');
  playthrough.set('choice', 2);
  finishPlaythrough(playthrough);
  expect(openPlaythrough('exercise', 'second', true).get('choice')).toBe(2);
});

test('a new tab shows the score that the quiz gave, even if a question was missed before the quiz', () => {
  const questions = parseWorksheet('twice.1,long-log.1');
  const before = { answers: { 'twice.1': answered(true), 'long-log.1': answered(false, 2) }, tasks: {} };
  const { answers } = progressWithQuizResult(before, 'long-log.1', true);
  const scored = answersInQuiz(questions, startScore(questions, answers), answers);
  expect(Object.values(scored).map(({ right }) => right)).toEqual([true, true]);
});
