import { expect, it } from 'vitest';
import {
  challengeProgressOf,
  challengeScoreOf,
  EMPTY_CHALLENGE_PROGRESS,
  progressWithAnswer,
  progressWithCompletedTask,
} from './challenge-progress';

const some = progressWithCompletedTask(
  progressWithAnswer(
    progressWithAnswer(
      progressWithAnswer(EMPTY_CHALLENGE_PROGRESS, 'near-tie.1', true, 'guess'),
      'near-tie.2',
      false,
      'certain',
    ),
    'twice.1',
    true,
    'certain',
  ),
  'deposed',
  '#run=AUQ&t=4',
);

it('the first prediction counts; later ones only increase the number of attempts', () => {
  const again = progressWithAnswer(some, 'near-tie.2', true, 'guess');
  expect(again.answers['near-tie.2']).toEqual({ right: false, confidence: 'certain', times: 2 });
  expect(progressWithCompletedTask(some, 'deposed', '#run=other').tasks).toEqual({ deposed: '#run=AUQ&t=4' });
});

it('a score covers one challenge or all', () => {
  expect(challengeScoreOf(some, 'near-tie')).toEqual({ answered: 2, right: 1, certain: 1, certainRight: 0 });
  expect(challengeScoreOf(some, 'near')).toEqual({ answered: 0, right: 0, certain: 0, certainRight: 0 });
  expect(challengeScoreOf(some)).toEqual({ answered: 3, right: 2, certain: 2, certainRight: 1 });
});

it('saved progress is restored', () => {
  for (const progress of [some, EMPTY_CHALLENGE_PROGRESS])
    expect(challengeProgressOf(JSON.parse(JSON.stringify(progress)))).toEqual(progress);
});

it('invalid parts are dropped, and nothing throws', () => {
  for (const saved of [undefined, null, 'x', [], 1, {}, { version: 1, answers: [] }])
    expect(challengeProgressOf(saved)).toEqual(EMPTY_CHALLENGE_PROGRESS);
  const odd = {
    version: 1,
    answers: {
      'twice.1': { right: true, confidence: 'fair', times: 1 },
      'twice.2': { right: 'yes', confidence: 'fair', times: 1 },
      'twice.3': { right: true, confidence: 'sure', times: 1 },
      'twice.4': { right: true, confidence: 'fair', times: 0.5 },
      'twice.6': { right: true, confidence: 'fair', times: 1, inQuiz: 'yes' },
      '<b>': { right: true, confidence: 'fair', times: 1 },
      'twice.5': null,
    },
    tasks: { deposed: 'javascript:alert(1)', 'two-leaders': '#run=A' },
  };
  expect(challengeProgressOf(odd)).toEqual({
    answers: { 'twice.1': { right: true, confidence: 'fair', times: 1 } },
    tasks: { 'two-leaders': '#run=A' },
  });
});
