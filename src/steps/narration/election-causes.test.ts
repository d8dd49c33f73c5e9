import { expect, test } from 'vitest';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { failureOf } from './election-causes';

function failureIn(candidates: string, loss = 90) {
  const text = `servers 5\nloss ${loss}%\n> Nobody wins.\n${candidates}`;
  const [{ run, steps }] = lessonOrThrow(text).scenes;
  const trace = createTrace(run);
  return failureOf(trace, frameAt(trace, steps[steps.length - 1].at + 50_000), 1);
}

test('lost votes are blamed only if a candidate could have won with them', () => {
  expect(failureIn('S1 and S2 time out')).toBe('lostVotes');
  expect(failureIn('S1 S2 S3 S4 time out')).toBe('split');
});

test('a split vote isn’t blamed when no message arrives at all', () => {
  expect(failureIn('S1 S2 S3 S4 time out', 100)).toBe('lostVotes');
});
