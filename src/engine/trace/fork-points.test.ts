import { expect, test } from 'vitest';
import { createRaftRun, type Run } from '../sim';
import { findForkPoints } from './fork-points';

const calm = createRaftRun(11);

test('branches fork from the earlier run with which they share most', () => {
  const at = (...times: number[]): Run => ({
    ...calm,
    actions: times.map((time) => ({ at: time, action: { type: 'crash', server: 1 } as const })),
  });
  expect(findForkPoints([at(1, 2, 3), at(1, 2), at(1, 2, 5), at(9), { ...calm, seed: 8 }])).toEqual([
    { parent: null, at: 0 },
    { parent: 0, at: 3 },
    { parent: 1, at: 5 },
    { parent: 0, at: 1 },
    { parent: 0, at: 0 },
  ]);
});
