import { expect, test } from 'vitest';
import { lessonOrThrow } from '../testing/runs/scenario-helpers';
import { stepsOfLesson } from './scenario-steps';
import { stepNumbersOf } from './step-numbers';

const steps = stepsOfLesson(
  lessonOrThrow('servers 3\n> A.\nelect S1\n> B.\ncrash S1\nscene\nservers 3\n> C.\nelect S2\n> D.\ncrash S2'),
);

test('the picture that a scene starts from isn’t counted', () => {
  expect(stepNumbersOf(steps)).toEqual([0, 1, 2, 2, 3, 4]);
});

test('a part is numbered as its own figure is', () => {
  expect(stepNumbersOf(steps.slice(3))).toEqual([0, 1, 2]);
  expect(stepNumbersOf(steps.slice(4))).toEqual([1, 2]);
});

test('steps that aren’t from one scenario are counted from 1', () => {
  expect(stepNumbersOf([steps[5], steps[1], steps[2]])).toEqual([1, 2, 3]);
  expect(stepNumbersOf(steps.slice(0, 2).map((step) => ({ ...step, number: undefined })))).toEqual([1, 2]);
});
