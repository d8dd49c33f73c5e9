/** Tests that whatever a reader does to a correct cluster, its exported trace follows Raft's rules. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readRun } from '../..';
import { findImplementationMistakes } from '../../diagnose/causes';
import { decodeRecording } from '../../diagnose/recordings';
import { defaultRaftOptions } from '../../engine/raft';
import {
  allMessagesInFlight,
  createRaftRun,
  defaultRunConfig,
  lastActionTime,
  MILLISECOND,
  type Run,
  SECOND,
  simulateRaftRun,
  type UngroupedAction,
  withMove,
} from '../../engine/sim';
import { ungroupedActionsByType } from '../arbitrary/arbitrary-run';
import { runsOf, sampleUnlessFull, TEST_SEED } from '../seeded-sample';
import { checkTrace } from './trace-checker';
import { exportedTraceLines } from './trace-editing-helpers';

/** What the independent checker and `raftarium explain` find wrong. */
function violationsOf(run: Run, until: number) {
  const text = exportedTraceLines(run, until).join('\n');
  const decoded = decodeRecording(text);
  if (!decoded.ok) return [decoded.problem];
  // A server whose timer the reader keeps ending really does start its elections too early.
  const mistakes = findImplementationMistakes(decoded.recording).filter(({ type }) => type !== 'impatient');
  return [...checkTrace(text, 3), ...mistakes];
}

test('a leader that was elected by hand appends its no-op before it sends it', () => {
  const { run, time } = readRun('#run=AQEQR33gkD6Amv5v0BQPlg&t=1102.488');
  expect(violationsOf(run, time + SECOND)).toEqual([]);
});

test('a server that starts out crashed is down until it restarts', () => {
  const { run, time } = readRun('S1: 1 |, leader / S2: 1 / S3: 1 |, down\nrestart S3');
  expect(violationsOf(run, time + SECOND)).toEqual([]);
});

test('a leader may begin with a read', () => {
  const { run } = readRun('S1: 1 |, leader / S2: 1 / S3: 1');
  const operation = { type: 'read', key: 'x', mode: 'readIndex' } as const;
  const reading = withMove(run, 1, [{ type: 'clientRequest', client: 1, operation, to: 1 }]);
  expect(violationsOf(reading, SECOND)).toEqual([]);
});

const SERVERS = 4;
const milliseconds = (min: number, max: number) => fc.integer({ min, max }).map((n) => n * MILLISECOND);

const options = fc
  .record({
    noop: fc.boolean(),
    pipeline: fc.boolean(),
    preVote: fc.boolean(),
    checkQuorum: fc.boolean(),
    snapshotEvery: fc.constantFrom(0, 2),
  })
  .map((chosen) => ({ ...defaultRaftOptions(), ...chosen }));

// `wipe` and `decide` are meant to break the rules.
const { wipe: _, decide: __, ...anyAction } = ungroupedActionsByType(SERVERS);
const ACTIONS: Record<keyof typeof anyAction, fc.Arbitrary<UngroupedAction>> = {
  ...anyAction,
  setOptions: options.map((options) => ({ type: 'setOptions', options })),
  setTiming: fc.tuple(milliseconds(40, 300), milliseconds(20, 100)).map(([electionMin, heartbeat]) => ({
    type: 'setTiming',
    timing: { electionMin, electionMax: 2 * electionMin, heartbeat },
  })),
  setClients: fc.constantFrom(0, 50 * MILLISECOND).map((interval) => ({ type: 'setClients', interval })),
};

const FREQUENT = ['talk', 'talk', 'submit', 'crash', 'restart', 'changeMembers', 'transfer'] as const;

/** An action, the time since the previous one, and whether it's aimed at the leader. */
const moveOf = (action: fc.Arbitrary<UngroupedAction>) =>
  fc.record({ action, gap: fc.oneof(fc.integer({ min: 1, max: 2000 }), milliseconds(1, 300)), atLeader: fc.boolean() });

const TABLES = ['S1: 1 |, leader / S2: 1 / S3: 1 |, down / S4: 1', 'S1: 1 2 |, down / S2: 1 / S3: 1 2 / S4: 1 1'];
const start = fc
  .tuple(fc.nat(999), fc.constantFrom(defaultRunConfig(SERVERS), ...TABLES.map((t) => readRun(t).run.config)), options)
  .map(([seed, config, options]) => createRaftRun(seed, { ...config, options }));

test.each(sampleUnlessFull(Object.entries(ACTIONS), 5))(
  'runs with %s among other moves follow the rules',
  async (type, action) => {
    const others = fc.oneof(...FREQUENT.map((type) => ACTIONS[type]), fc.oneof(...Object.values(ACTIONS)));
    const moves = fc.array(moveOf(fc.oneof(action, others, others)), { minLength: 1, maxLength: 16, size: 'max' });
    const follows = fc.property(start, moves, (first, moves) => {
      let run = first;
      for (const { action, gap, atLeader } of moves) {
        const time = lastActionTime(run) + gap;
        const cluster = simulateRaftRun(run, time - 1);
        const leader = cluster.hosts.find(({ server }) => server.role === 'leader');
        const flights = allMessagesInFlight(cluster);
        const aimed = { ...action };
        if ('server' in aimed && atLeader && leader) aimed.server = leader.id;
        if ('message' in aimed) aimed.message = flights[aimed.message % flights.length]?.key ?? 0;
        if ('client' in aimed) aimed.client = 1;
        run = withMove(run, time, [aimed]);
      }
      expect(violationsOf(run, lastActionTime(run) + SECOND / 2), JSON.stringify(run.actions)).toEqual([]);
    });
    await fc.assert(follows, {
      endOnFailure: true,
      numRuns: runsOf(24),
      seed: TEST_SEED + Object.keys(ACTIONS).indexOf(type),
    });
  },
);
