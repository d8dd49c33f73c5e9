import { range } from 'd3';
import { expect, test } from 'vitest';
import { MILLISECOND as MS } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Trace } from '../../engine/trace/trace-types';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { trackedFollowers } from './tracked-followers';

const LOAD: ActionAt = [100, { type: 'setClients', interval: 50 * MS }];

const trackedAt = (trace: Trace, at: number, selected: number | null = null) =>
  trackedFollowers(trace, frameAt(trace, at * MS), selected)?.followers ?? [];

test('during ordinary replication, followers are tracked only while the leader is selected', () => {
  const trace = ledTrace(LOAD);
  expect(range(0, 1500, 7).flatMap((at) => trackedAt(trace, at, 2))).toEqual([]);
  expect(trackedAt(trace, 900, 1)).toEqual([2, 3, 4, 5]);
});

test('a follower is tracked from its restart until it has caught up', () => {
  const trace = ledTrace(LOAD, [200, { type: 'crash', server: 3 }], [900, { type: 'restart', server: 3 }]);
  expect([890, 901, 1400].map((at) => trackedAt(trace, at))).toEqual([[], [3], []]);
});
