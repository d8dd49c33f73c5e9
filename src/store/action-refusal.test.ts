import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { emptyRun } from '../engine/protocols/default-config';
import { loadProtocol, protocolKitOf } from '../engine/protocols/kit-registry';
import { RAFT_KIT } from '../engine/protocols/raft';
import { decodeRun, encodeRun } from '../engine/share/run-link';
import {
  type Action,
  type AnyRun,
  createRaftRun,
  MILLISECOND,
  type Run,
  simulateRaftRun,
  withRecordedAction,
} from '../engine/sim';
import { actionRefusalReason } from '../engine/trace/action-refusal';
import { simulateRun } from '../engine/trace/trace-operations';
import { linkCodec } from './address/link-codec';

const MS = MILLISECOND;
const fresh = createRaftRun(7);

const after = (...actions: Action[]): Run =>
  actions.reduce((run, action, i) => withRecordedAction(run, i + 1, action), fresh);

const refused = (action: Action, ...before: Action[]) =>
  actionRefusalReason(RAFT_KIT, simulateRaftRun(after(...before), 10), action, linkCodec);

test('an action that is already in effect is refused', () => {
  const twice: [Action, string][] = [
    [{ type: 'crash', server: 1 }, 'crashed'],
    [{ type: 'pause', server: 1 }, 'paused'],
    [{ type: 'isolate', server: 1 }, 'isolated'],
    [{ type: 'cut', from: 1, to: 2 }, 'cut'],
    [{ type: 'hold', from: 1, to: 2 }, 'held'],
    [{ type: 'partition', groups: [[1, 2]] }, 'samePartition'],
    [{ type: 'setClients', interval: 50 * MS }, 'noChange'],
    [{ type: 'setDisk', server: 2, latency: { min: 0, max: 0 } }, 'noChange'],
    [{ type: 'setClock', server: 2, rate: 2_000_000, offset: 0 }, 'noChange'],
  ];
  for (const [action, reason] of twice) {
    expect(refused(action), JSON.stringify(action)).toBeNull();
    expect(refused(action, action), JSON.stringify(action)).toBe(reason);
  }
});

test('an action that is not in effect cannot be reverted', () => {
  const undone: [Action, string, Action][] = [
    [{ type: 'restart', server: 1 }, 'notCrashed', { type: 'crash', server: 1 }],
    [{ type: 'resume', server: 1 }, 'notPaused', { type: 'pause', server: 1 }],
    [{ type: 'rejoin', server: 1 }, 'notIsolated', { type: 'isolate', server: 1 }],
    [{ type: 'repair', from: 1, to: 2 }, 'notCut', { type: 'cut', from: 1, to: 2 }],
    [{ type: 'release', from: 1, to: 2 }, 'notHeld', { type: 'hold', from: 1, to: 2 }],
    [{ type: 'heal' }, 'healed', { type: 'partition', groups: [[1]] }],
  ];
  for (const [action, reason, before] of undone) {
    expect(refused(action)).toBe(reason);
    expect(refused(action, before)).toBeNull();
  }
});

test('a crashed server has no timer and cannot be paused', () => {
  const crash: Action = { type: 'crash', server: 1 };
  expect(refused({ type: 'expireTimer', server: 1 }, crash)).toBe('crashed');
  expect(refused({ type: 'pause', server: 1 }, crash)).toBe('crashed');
});

test('timers can be moved together only if two are running', () => {
  const crashes = [1, 2, 3, 4].map((server): Action => ({ type: 'crash', server }));
  expect(refused({ type: 'alignTimers' }, ...crashes.slice(1))).toBeNull();
  expect(refused({ type: 'alignTimers' }, ...crashes)).toBe('fewTimers');
});

test('a partition with other group numbers is the same partition', () => {
  const before: Action = {
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  };
  expect(refused({ type: 'partition', groups: [[5, 4, 3]] }, before)).toBe('samePartition');
  expect(refused({ type: 'partition', groups: [[1, 2, 3]] }, before)).toBeNull();
  expect(refused({ type: 'partition', groups: [[1, 1]] })).toBe('serverTwice');
  expect(refused({ type: 'partition', groups: [[1, 6]] })).toBe('noServer');
  expect(refused({ type: 'partition', groups: [] })).toBe('oneGroup');
});

test('a message across a partition cannot be delivered, nor can one that is gone', () => {
  const run = withRecordedAction(fresh, 30, { type: 'expireTimer', server: 1 });
  let time = 30;
  while (simulateRaftRun(run, time).flights.length === 0) time += 100;
  const cluster = simulateRaftRun(run, time);
  const { key } = cluster.flights[0];
  expect(actionRefusalReason(RAFT_KIT, cluster, { type: 'deliver', message: key }, linkCodec)).toBeNull();
  expect(actionRefusalReason(RAFT_KIT, cluster, { type: 'drop', message: key + 100 }, linkCodec)).toBe('messageGone');
  const isolated = simulateRaftRun(withRecordedAction(run, time + 1, { type: 'isolate', server: 1 }), time + 1);
  expect(actionRefusalReason(RAFT_KIT, isolated, { type: 'deliver', message: key }, linkCodec)).toBe(
    'messageBehindCut',
  );
  expect(actionRefusalReason(RAFT_KIT, isolated, { type: 'drop', message: key }, linkCodec)).toBeNull();
});

test('values out of range are refused; everything accepted can be shared', async () => {
  const number = fc.oneof(
    fc.integer({ min: -5, max: 12 }),
    fc.integer(),
    fc.double(),
    fc.constantFrom(Number.NaN, Number.POSITIVE_INFINITY, 1_000_000),
  );
  const span = fc.record({ min: number, max: number });
  const action: fc.Arbitrary<Action> = fc.oneof(
    fc.record({ type: fc.constantFrom('crash', 'isolate', 'pause'), server: number }),
    fc.record({ type: fc.constant('setClock'), server: fc.integer({ min: 1, max: 5 }), rate: number, offset: number }),
    fc.record({ type: fc.constant('setDisk'), server: fc.integer({ min: 1, max: 5 }), latency: span }),
    fc.record({ type: fc.constant('setClients'), interval: number }),
    fc.record({
      type: fc.constant('setTiming'),
      timing: fc.record({ electionMin: number, electionMax: number, heartbeat: number }),
    }),
    fc.record({ type: fc.constant('partition'), groups: fc.array(fc.array(number)) }),
    fc.record({
      type: fc.constant('setNetwork'),
      quality: fc.record({ latency: span, shape: fc.constant('uniform'), loss: number, duplication: number }),
    }),
    fc.record({
      type: fc.constant('clientRequest'),
      client: number,
      operation: fc.record({ type: fc.constant('put'), key: fc.string(), value: fc.string({ maxLength: 200 }) }),
      to: fc.option(number),
    }),
  ) as fc.Arbitrary<Action>;
  const cluster = simulateRaftRun(fresh, 10);
  await fc.assert(
    fc.property(action, (candidate) => {
      if (actionRefusalReason(RAFT_KIT, cluster, candidate, linkCodec) !== null) return;
      const run = withRecordedAction(fresh, 11, candidate);
      expect(decodeRun(encodeRun(run)).ok).toBe(true);
    }),
    { numRuns: 500 },
  );
});

test('a participant of two-phase commit can say no once, unless it is down; the coordinator cannot', async () => {
  await loadProtocol('two-phase-commit');
  const run = emptyRun('two-phase-commit', 1, 5);
  const no = { type: 'refuse', server: 4, refuses: true } as const;
  expect(actionRefusalReason(protocolKitOf(run), simulateRun(run, 10), no, linkCodec)).toBeNull();
  const down = { ...run, actions: [{ at: 1, action: { type: 'crash', server: 4 } }] } as AnyRun;
  expect(actionRefusalReason(protocolKitOf(run), simulateRun(down, 10), no, linkCodec)).toBe('crashed');
  expect(actionRefusalReason(protocolKitOf(run), simulateRun(run, 10), { ...no, server: 1 }, linkCodec)).toBe('noSay');
  const said = { ...run, actions: [{ at: 1, action: no }] } as AnyRun;
  expect(actionRefusalReason(protocolKitOf(run), simulateRun(said, 10), no, linkCodec)).toBe('noChange');
});
