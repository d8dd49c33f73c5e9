import { expect, test } from 'vitest';
import { emptyRun } from '../../protocols/default-config';
import { loadProtocol } from '../../protocols/kit-registry';
import { SECOND } from '../../sim';
import { createTrace, extendTrace, transitionsBetween } from '../trace-operations';
import { roundStartAt } from './protocol-rounds';

test('the second of two crashes is news', async () => {
  await loadProtocol('paxos');
  const crash = (server: number, at: number) => ({ at, action: { type: 'crash', server } as const });
  const trace = createTrace({ ...emptyRun('paxos', 1, 5), actions: [crash(1, SECOND), crash(2, 1.1 * SECOND)] });
  extendTrace(trace, 1.2 * SECOND);
  expect([1.05, 1.15].map((time) => roundStartAt(trace, time * SECOND)?.server)).toEqual([1, 2]);
});

test('servers that call for the same view are told once, and each view is news', async () => {
  await loadProtocol('viewstamped-replication');
  const crash = (server: number) => ({ at: SECOND, action: { type: 'crash', server } as const });
  const run = { ...emptyRun('viewstamped-replication', 5, 5), actions: [crash(1), crash(2), crash(3)] };
  const trace = createTrace(run);
  extendTrace(trace, 3 * SECOND);
  const calls = transitionsBetween(trace, SECOND, 3 * SECOND).filter(({ rules }) => rules.includes('startViewChange'));
  const views = calls.map(({ after }) => after?.currentTerm);
  expect(calls.map(({ at }) => roundStartAt(trace, at)?.after?.currentTerm)).toEqual(views);
  expect(new Set(calls.map(({ at }) => roundStartAt(trace, at)?.seq)).size).toBe(new Set(views).size);
  expect(calls.length).toBeGreaterThan(new Set(views).size);
});

test('what becomes of a request is news, and asking the same server again is told once', async () => {
  await loadProtocol('zab');
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '5' }, to: 5 } as const;
  const actions = [
    { at: SECOND, action: { type: 'crash', server: 5 } as const },
    { at: 2 * SECOND, action: write },
    { at: 3 * SECOND, action: { type: 'restart', server: 5 } as const },
  ];
  const trace = createTrace({ ...emptyRun('zab', 1, 5), actions });
  extendTrace(trace, 4 * SECOND);
  const asked = transitionsBetween(trace, 2 * SECOND, 4 * SECOND).filter(({ kind }) => kind === 'client');
  expect(asked.length).toBeGreaterThan(2);
  expect(roundStartAt(trace, asked[0].at)?.seq).toBe(asked[0].seq);
  expect(roundStartAt(trace, asked[1].at)?.seq).toBe(asked[0].seq);
  const answer = transitionsBetween(trace, 3 * SECOND, 4 * SECOND).find(({ events }) =>
    events.some(({ type }) => type === 'return'),
  );
  expect(roundStartAt(trace, answer?.at ?? 0)?.seq).toBe(answer?.seq);
});
