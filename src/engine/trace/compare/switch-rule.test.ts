import { range } from 'd3';
import { expect, test } from 'vitest';
import { sampleUnlessFull } from '../../../testing/seeded-sample';
import { entriesBetween } from '../../cluster-model';
import { createSafetyMonitor } from '../../invariants';
import { decodeAnyRun, encodeAnyRun } from '../../protocols/run-link';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND as MS,
  movesOf,
  type Run,
  simulateRaftRun,
  withMove,
} from '../../sim';
import { frameAt } from '../frame-at';
import { ableLeaderOf } from '../reach';
import { clusterAt, createTrace, forkTrace, transitionAfter, transitionsBetween } from '../trace-operations';
import type { Trace } from '../trace-types';
import { contrastOf } from './contrast';
import { withActionsSince } from './shared-actions';
import { withRuleSwitched } from './switch-rule';

const traceOf = (run: Run) => createTrace(run, createSafetyMonitor) as Trace;

const runWith = (seed: number, ...actions: (readonly [number, Action])[]): Run => ({
  ...createRaftRun(seed),
  actions: actions.map(([at, action]) => ({ at, action })),
});

const switched = (run: Run, rule: string) => withRuleSwitched(run, rule, traceOf(run));

const eventsOf = (run: Run, until: number) =>
  transitionsBetween(traceOf(run), 0, until)
    .filter(({ action }) => action?.type !== 'setOptions')
    .map(({ at, kind, server, rules }) => [at, kind, server, rules]);

test.each(sampleUnlessFull(range(200), 20))(
  'with seed %i, PreVote keeps the leader that the reader saw elected',
  (seed) => {
    const leader = ableLeaderOf(frameAt(traceOf(createRaftRun(seed)), 1500 * MS))?.id ?? 0;
    const by = (leader % 5) + 1;
    const run = runWith(seed, [1500 * MS, { type: 'isolate', server: by }], [2100 * MS, { type: 'heal' }]);
    const other = switched(run, 'noPreVote').run as Run;
    expect(eventsOf(other, 1500 * MS)).toEqual(eventsOf(run, 1500 * MS));
    expect(contrastOf([run, other].map(traceOf), 'noPreVote').harms).toMatchObject([
      { type: 'deposed', leader, by, survivor: leader },
      null,
    ]);
  },
);

test('a rule that never acts changes no event, even if one happens just before the first move', () => {
  const busy = transitionAfter(traceOf(createRaftRun(1)), 500 * MS)?.at ?? 0;
  const run = runWith(1, [busy + 1, { type: 'crash', server: 1 }], [busy + 2, { type: 'crash', server: 2 }]);
  const other = switched(run, 'configJump').run as Run;
  expect(eventsOf(other, 2000 * MS)).toEqual(eventsOf(run, 2000 * MS));
  expect(decodeAnyRun(encodeAnyRun(other))).toEqual({ ok: true, value: other });
  expect(contrastOf([run, other].map(traceOf), 'configJump').scene).toBeNull();
});

test('the other run has the same moves, and switches the rule after the set-up that came before them', () => {
  const { options } = defaultRunConfig();
  const start: Run = {
    ...createRaftRun(1),
    actions: [{ at: 1, action: { type: 'setOptions', options }, by: 'setUp' }],
  };
  const run = withMove(start, 500 * MS, [
    { type: 'crash', server: 1 },
    { type: 'crash', server: 2 },
  ]);
  const other = switched(run, 'noPreVote').run as Run;
  expect(movesOf(other)).toEqual(movesOf(run));
  expect([499, 500].map((ms) => simulateRaftRun(other, ms * MS).options.preVote)).toEqual([false, true]);
});

test('a move whose first action is skipped doesn’t join the move before it', () => {
  const start = runWith(1, [400 * MS, { type: 'heal' }]);
  const run = withMove(start, 500 * MS, [
    { type: 'drop', message: 1 },
    { type: 'crash', server: 2 },
  ]);
  expect(
    movesOf(switched(run, 'voteTwice').run).map(({ actions }) => actions.map(({ action }) => action.type)),
  ).toEqual([['heal'], ['crash']]);
});

test('the rule stays switched through a later change of options', () => {
  const options = { ...defaultRunConfig().options, preVote: true };
  const run = runWith(1, [400 * MS, { type: 'heal' }], [500 * MS, { type: 'setOptions', options }]);
  const { options: later } = simulateRaftRun(switched(run, 'voteTwice').run as Run, 600 * MS);
  expect(later).toMatchObject({ preVote: true, off: ['voteTwice'] });
});

test('a rule that was off from the start is on from the start', () => {
  const config = defaultRunConfig();
  const run = {
    ...runWith(1, [400 * MS, { type: 'heal' }]),
    config: { ...config, options: { ...config.options, off: ['voteTwice' as const] } },
  };
  expect(switched(run, 'voteTwice').run.config.options.off).toEqual([]);
});

test('a dropped message is dropped in the other run only if it was sent there too', () => {
  const isolated = runWith(1, [500 * MS, { type: 'isolate', server: 5 }]);
  const trace = traceOf(isolated);
  const dropOf = (type: string) => {
    const sent = transitionsBetween(trace, 1000 * MS, 2000 * MS).flatMap(({ events }) =>
      events.flatMap((event) => (event.type === 'send' && event.flight.packet.type === type ? event.flight : [])),
    )[0];
    const run = {
      ...isolated,
      actions: [...isolated.actions, { at: sent.sentAt + 100, action: { type: 'drop', message: sent.key } as const }],
    };
    const other = switched(run, 'noPreVote');
    const [last] = transitionsBetween(forkTrace(trace, other.run), sent.sentAt + 99, sent.sentAt + 100);
    return { sent, skipped: other.skipped, lost: last?.events.find((event) => event.type === 'lose')?.flight };
  };
  const heartbeat = dropOf('AppendEntries');
  expect(heartbeat.skipped).toEqual([]);
  expect(heartbeat.lost).toMatchObject({ sentAt: heartbeat.sent.sentAt, packet: { to: heartbeat.sent.packet.to } });
  expect(dropOf('RequestVote')).toMatchObject({ skipped: [{ action: { type: 'drop' } }], lost: undefined });
});

test('a branch gets the reader’s new actions, except a request to a server that isn’t its leader', () => {
  const own = createRaftRun(1);
  const leader = ableLeaderOf(frameAt(traceOf(own), 500 * MS))?.id ?? 0;
  const branch = runWith(1, [500 * MS, { type: 'isolate', server: leader }], [1000 * MS, { type: 'heal' }]);
  expect(withActionsSince(own, branch, own, traceOf(own)).run).toBe(branch);
  const acted = runWith(
    1,
    [1500 * MS, { type: 'transfer', server: leader, to: 1 }],
    [1600 * MS, { type: 'crash', server: 2 }],
  );
  const other = withActionsSince(own, branch, acted, traceOf(acted));
  expect(other.skipped).toEqual([acted.actions[0]]);
  expect(other.run.actions).toEqual([...branch.actions, acted.actions[1]]);
  expect(clusterAt(forkTrace(traceOf(acted), other.run), 1600 * MS).hosts[1].status).toBe('crashed');
});

test.each([510, 1500])('a write at %i ms also commits in a branch whose leader crashed', (at) => {
  const own = createRaftRun(1);
  const to = ableLeaderOf(frameAt(traceOf(own), 500 * MS))?.id ?? 0;
  const operation = { type: 'put', key: 'x', value: 'tea' } as const;
  const acted = runWith(1, [at * MS, { type: 'clientRequest', client: 1, operation, to, once: true }]);
  const { run } = withActionsSince(own, runWith(1, [500 * MS, { type: 'crash', server: to }]), acted, traceOf(acted));
  const { log, commitIndex } = ableLeaderOf(frameAt(traceOf(run as Run), 4000 * MS))!;
  expect(entriesBetween(log, 1, commitIndex).map(({ command }) => command)).toContainEqual(
    expect.objectContaining({ operation }),
  );
});
