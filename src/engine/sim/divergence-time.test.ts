import { expect, test } from 'vitest';
import { decodeRun, encodeRun } from '../share/run-link';
import { createRaftRun, earliestDivergenceTime, withRecordedAction } from '.';

const partitioned = (group: number[]) =>
  withRecordedAction(createRaftRun(7), 5000, { type: 'partition', groups: [group] });

test('a run that is read back from its link differs only where its actions do', () => {
  const read = decodeRun(encodeRun(partitioned([1, 2])));
  if (!read.ok) throw new Error(read.error);
  expect(earliestDivergenceTime(partitioned([1, 2]), read.value)).toBe(Number.POSITIVE_INFINITY);
  expect(earliestDivergenceTime(partitioned([1]), read.value)).toBe(5000);
});
