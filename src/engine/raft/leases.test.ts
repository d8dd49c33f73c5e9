import { describe, expect, it } from 'vitest';
import {
  ms,
  roleLetters,
  simulateTestRun,
  type TimedTestActions,
  testRun,
} from '../../testing/runs/simulator-test-helpers';
import { findViolations } from '../invariants/safety-monitor';
import type { Action, Run } from '../sim';
import type { RaftOptions, ServerId } from '.';

const sticky = { stickyLeader: true, preVote: true, checkQuorum: true };
const stand = (server: ServerId): Action => ({ type: 'expireTimer', server });
const put = (value: string, to: ServerId): Action => ({
  type: 'clientRequest',
  client: 1,
  operation: { type: 'put', key: 'x', value },
  to,
});
const read: Action = { type: 'clientRequest', client: 2, operation: { type: 'read', key: 'x', mode: 'lease' }, to: 1 };

/** S1 leads and writes x←1, another server is elected and writes x←2, and then a client reads from S1. */
const runWith = (options: Partial<RaftOptions>, actions: TimedTestActions): Run =>
  testRun({
    options,
    network: { latency: { min: ms(1), max: ms(2) } },
    clients: { count: 2, interval: 0 },
    actions: [[20, stand(1)], [100, put('1', 1)], ...actions],
  });
const broken = (run: Run) => findViolations(run, ms(1000)).map(({ property }) => property);

describe('a leader that was cut off does not return old values because of a lease', () => {
  const isolate: Action = { type: 'isolate', server: 1 };

  /** Reads from S1 while it still acts as the leader and its successor has committed x←2. `readAt` is in ms. */
  function expectNoStaleRead(actions: TimedTestActions, readAt: number) {
    const run = runWith({ stickyLeader: true }, [...actions, [readAt, read]]);
    const { cluster } = simulateTestRun(run, readAt + 3);
    expect(roleLetters(cluster)).toMatch(/^L.*L/);
    expect(cluster.clients[0].recent.map(({ status }) => status)).toEqual(['ok', 'ok']);
    expect(broken(run)).toEqual([]);
  }

  it('that only a minority renews', () => {
    const split: Action = {
      type: 'partition',
      groups: [
        [1, 2],
        [3, 4, 5],
      ],
    };
    expectNoStaleRead(
      [
        [200, split],
        [360, stand(3)],
        [450, put('2', 3)],
      ],
      500,
    );
  });

  it('that would count from when delayed acknowledgments arrive', () => {
    const slow = (from: ServerId, to: ServerId, delay: number): Action => ({
      type: 'setLink',
      from,
      to,
      quality: { ...testRun().config.network, latency: { min: ms(delay), max: ms(delay) } },
    });
    const followers = [2, 3, 4, 5];
    // The last heartbeat that gets through is sent between 185 and 260 ms, and acknowledged 400 ms later.
    expectNoStaleRead(
      [
        ...followers.map((id) => [150, slow(id, 1, 400)] as const),
        ...followers.map((id) => [260, slow(1, id, 5000)] as const),
        [600, put('2', 2)],
      ],
      680,
    );
  });

  it('that longer timeouts would extend', () => {
    const timing = { electionMin: ms(1000), electionMax: ms(2000), heartbeat: ms(50) };
    const run = runWith({ stickyLeader: true }, [
      [200, isolate],
      [360, stand(2)],
      [450, put('2', 2)],
      [480, { type: 'setTiming', timing }],
      [500, read],
    ]);
    expect(broken(run)).toEqual([]);
  });

  it('that its voters never agreed to', () => {
    const options = { ...testRun().config.options, stickyLeader: true };
    const run = runWith({}, [
      [200, isolate],
      [201, stand(2)],
      [215, put('2', 2)],
      [260, { type: 'setOptions', options }],
      [262, read],
    ]);
    expect(broken(run)).toEqual([]);
  });
});

it('a timer expired by the user affects leases like a clock that jumps', () => {
  // Leases assume that a voter that has just heard its leader starts no election for a minimum timeout (D§6.4.1).
  const run = runWith(sticky, [
    [
      200,
      {
        type: 'partition',
        groups: [
          [1, 2, 3],
          [4, 5],
        ],
      },
    ],
    [
      400,
      {
        type: 'partition',
        groups: [
          [1, 3],
          [2, 4, 5],
        ],
      },
    ],
    [401, stand(2)],
    [420, put('2', 2)],
    [440, read],
  ]);
  expect(broken(run)).toEqual(['linearizability']);
  const patient = { ...run, actions: run.actions.filter(({ at }) => at !== ms(401)) };
  expect(broken(patient)).toEqual([]);
});
