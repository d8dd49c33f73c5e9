import { describe, expect, test } from 'vitest';
import { appendToLog, EMPTY_LOG, type Log } from '../../engine/cluster-model';
import { createRaftRun, defaultRunConfig } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { leaderWhoseIndexesAreShown } from '../primitives/geometry';
import { logCommandLabel } from './entry-labels';
import { lastMatchingIndex } from './log-lookup';

const log = (...terms: number[]): Log =>
  terms.reduce((made, term) => appendToLog(made, term, { type: 'noop' }), EMPTY_LOG);

test('two logs agree up to the first different term', () => {
  expect(lastMatchingIndex(log(1, 1, 2), log(1, 1, 2))).toBe(3);
  expect(lastMatchingIndex(log(1, 1, 2), log(1, 1, 3, 3))).toBe(2);
  expect(lastMatchingIndex(log(1, 1), log(1, 1, 3, 3))).toBe(2);
  expect(lastMatchingIndex(log(1), log(2))).toBe(0);
});

describe('what servers know', () => {
  const frame = frameAt(
    createTrace(
      createRaftRun(3, { ...defaultRunConfig(3), clients: { ...defaultRunConfig(3).clients, interval: 30_000 } }),
    ),
    900_000,
  );

  test('shows the view of the selected leader, else that of the leader of the highest term', () => {
    const leader = frame.servers.find(({ role }) => role === 'leader')!;
    expect(leaderWhoseIndexesAreShown(frame.servers, null)).toBe(leader);
    const old = { ...frame.servers.find((server) => server !== leader)!, role: 'leader' as const, term: 0 };
    const two = frame.servers.map((server) => (server.id === old.id ? old : server));
    expect(leaderWhoseIndexesAreShown(two, null)).toBe(leader);
    expect(leaderWhoseIndexesAreShown(two, old.id)).toBe(old);
    expect(leaderWhoseIndexesAreShown([], null)).toBeNull();
  });
});

test('commands are short', () => {
  const client = { type: 'client', client: 1, serial: 1, oldest: 1 } as const;
  expect(logCommandLabel({ type: 'noop' }, 'no-op')).toBe('no-op');
  expect(logCommandLabel({ ...client, operation: { type: 'put', key: 'x', value: '1' } }, '')).toBe('x←1');
  expect(logCommandLabel({ ...client, operation: { type: 'append', key: 'x', value: '1' } }, '')).toBe('x+=1');
  expect(logCommandLabel({ ...client, operation: { type: 'get', key: 'x' } }, '')).toBe('x?');
});
