import { expect, test } from 'vitest';
import { createRaftRun } from '../sim';
import { findTransitionAfter } from './find-transitions';
import { createTrace, createTraceFromSource } from './trace-operations';
import type { Trace } from './trace-types';

test('a search ahead stops where the known part of a run ends', () => {
  const { kit, run } = createTrace(createRaftRun(7)) as Trace;
  let calls = 0;
  const knownUntil = () => {
    if (++calls > 1000) throw new Error('The search is stuck.');
    return 600_000;
  };
  const trace = createTraceFromSource({ ...kit, knownUntil }, run);
  expect(findTransitionAfter(trace, 0, ({ at }) => at > 400_000)).not.toBeNull();
  expect(findTransitionAfter(trace, 0, ({ at }) => at > 600_000)).toBeNull();
});
