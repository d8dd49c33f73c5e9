import { expect, test } from 'vitest';
import { type AttemptResult, type Attempts, daysUntil, withAttempt } from './schedule';

/** An evening, so that "tomorrow" is less than 24 hours away. Clocks change in this month. */
const evening = (day: number) => new Date(2027, 2, 20 + day, 22).getTime();

/** The day on which the exercise is due after each attempt. */
function dueDays(...attempts: (readonly [day: number, result: AttemptResult])[]) {
  let latest: Attempts | undefined;
  return attempts.map(([day, result]) => {
    latest = withAttempt(latest, result, evening(day));
    return latest.due === null ? null : daysUntil(latest.due, evening(0));
  });
}

test('a rule returns after one, three, seven and fourteen days, and then no more', () => {
  expect(dueDays([0, 'right'], [1, 'right'], [4, 'right'], [11, 'right'], [25, 'right'])).toEqual([1, 4, 11, 25, null]);
});

test('a miss is due at once, and the intervals begin anew on the next day', () => {
  expect(dueDays([0, 'right'], [1, 'right'], [4, 'wrong'], [4, 'right'], [5, 'right'], [6, 'right'])).toEqual([
    1, 4, 4, 5, 6, 9,
  ]);
});

test('a right answer before its time changes nothing, and a skipped exercise waits a day', () => {
  expect(dueDays([0, 'right'], [0, 'right'], [1, 'skipped'], [2, 'right'], [3, 'skipped'])).toEqual([1, 1, 2, 5, 5]);
});
