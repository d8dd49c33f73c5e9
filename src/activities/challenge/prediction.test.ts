import { expect, it } from 'vitest';
import type { ChallengeQuestionPart } from '../../content/challenges';
import {
  choicesMarkedNo,
  choicesMarkedYes,
  countCorrectParts,
  EMPTY_PREDICTION,
  isPredictionCorrect,
  markChoiceYesOrNo,
  predictionOf,
  toggleChoice,
  unansweredQuestionParts,
} from './prediction';

const choices = [1, 2, 3].map((value) => ({ type: 'number', value }) as const);
const one: ChallengeQuestionPart = { id: 'one', form: 'one', choices, answer: [1] };
const several: ChallengeQuestionPart = { id: 'several', form: 'several', choices, answer: [0, 2] };
const each: ChallengeQuestionPart = { id: 'each', form: 'each', choices, answer: [2] };
const parts = [one, several, each];

it('a single choice replaces the previous one; multiple choices toggle', () => {
  const chosen = toggleChoice(toggleChoice(EMPTY_PREDICTION, one, 0), one, 1);
  expect(choicesMarkedYes(chosen, one)).toEqual([1]);
  const some = toggleChoice(toggleChoice(toggleChoice(EMPTY_PREDICTION, several, 2), several, 0), several, 1);
  expect(choicesMarkedYes(some, several)).toEqual([0, 1, 2]);
  expect(choicesMarkedYes(toggleChoice(some, several, 1), several)).toEqual([0, 2]);
});

it('each choice can be judged, and judged again', () => {
  const judged = markChoiceYesOrNo(markChoiceYesOrNo(EMPTY_PREDICTION, each, 0, true), each, 0, false);
  expect([choicesMarkedYes(judged, each), choicesMarkedNo(judged, each)]).toEqual([[], [0]]);
});

it('it is complete when every part is answered; with multiple choices, none is an answer', () => {
  expect(unansweredQuestionParts(EMPTY_PREDICTION, parts).map(({ id }) => id)).toEqual(['one', 'each']);
  const judged = [0, 1].reduce(
    (all, place) => markChoiceYesOrNo(all, each, place, false),
    toggleChoice(EMPTY_PREDICTION, one, 1),
  );
  expect(unansweredQuestionParts(judged, parts).map(({ id }) => id)).toEqual(['each']);
  const complete = markChoiceYesOrNo(judged, each, 2, true);
  expect(unansweredQuestionParts(complete, parts)).toEqual([]);
  expect(parts.map((part) => isPredictionCorrect(complete, part))).toEqual([true, false, true]);
  expect(countCorrectParts(complete, parts)).toBe(2);
});

it('an earlier answer is complete again', () => {
  const before = predictionOf(parts, [[1], [], [0, 2]]);
  expect(unansweredQuestionParts(before, parts)).toEqual([]);
  expect(parts.map((part) => [choicesMarkedYes(before, part), choicesMarkedNo(before, part)])).toEqual([
    [[1], []],
    [[], []],
    [[0, 2], [1]],
  ]);
});
