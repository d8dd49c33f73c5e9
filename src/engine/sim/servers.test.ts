import { describe, expect, test } from 'vitest';
import { termsOf } from '../../testing/runs/raft-test-helpers';
import {
  deliveryTransitions,
  flightsOf,
  lostMessages,
  ms,
  quietTestRun,
  roleLetters,
  simulateTestRun,
  type TestRunOptions,
  type TimedTestActions,
  testRun,
} from '../../testing/runs/simulator-test-helpers';
import type { Action } from './run';

const calm = (actions: TimedTestActions, until: number, words: TestRunOptions = {}) =>
  simulateTestRun(quietTestRun({ actions, ...words }), until);
const crash = (server: number): Action => ({ type: 'crash', server });
const restart = (server: number): Action => ({ type: 'restart', server });
const pause = (server: number): Action => ({ type: 'pause', server });
const resume = (server: number): Action => ({ type: 'resume', server });
const expire = (server: number): Action => ({ type: 'expireTimer', server });
const write = (value: string): Action => ({
  type: 'clientRequest',
  client: 1,
  operation: { type: 'put', key: 'x', value },
  to: 1,
});

describe('an undisturbed cluster', () => {
  test.each([3, 4, 5, 6, 7, 8, 9])('of %i servers elects one leader and keeps it', (servers) => {
    // With a broadcast time far below the election timeout, a leader is elected and stays (§5.6).
    const { cluster, transitions } = simulateTestRun(testRun({ servers }), 10_000);

    expect(roleLetters(cluster)).toMatch(/^F*LF*$/);
    expect(new Set(cluster.hosts.map(({ server }) => server.currentTerm)).size).toBe(1);
    const last = transitions.findLast(({ before, after }) => before?.role !== 'leader' && after?.role === 'leader');
    expect(last?.at).toBeLessThan(ms(3000));
  });

  test('starts with followers that have different election timeouts', () => {
    // Timeouts are drawn from [min, max), so that few servers start elections at the same time (§5.2).
    const { cluster } = simulateTestRun(testRun({ servers: 9 }), 0);

    expect(roleLetters(cluster)).toBe('FFFFFFFFF');
    const waits = cluster.hosts.map(({ electionAt }) => electionAt);
    expect(waits.every((wait) => wait >= ms(150) && wait < ms(300))).toBe(true);
    expect(new Set(waits).size).toBe(9);
  });

  test('draws a new timeout for each wait', () => {
    // Each wait draws a new timeout (§5.2).
    const alone: Action = { type: 'partition', groups: [[1], [2], [3], [4], [5]] };
    const { transitions } = simulateTestRun(testRun({ actions: [[0.5, alone]] }), 3000);
    const elections = transitions.filter(({ kind, server }) => kind === 'electionTimeout' && server === 2);
    const waits = elections.slice(1).map(({ at }, i) => at - elections[i].at);

    expect(waits.length).toBeGreaterThan(8);
    expect(new Set(waits).size).toBe(waits.length);
    expect(waits.every((wait) => wait >= ms(150) && wait < ms(300))).toBe(true);
  });

  test('with equal timeouts keeps splitting its votes', () => {
    // Without randomness the votes are split again and again (§5.2, §9.3).
    const timing = { electionMin: ms(150), electionMax: ms(150), heartbeat: ms(50) };
    const { cluster } = simulateTestRun(testRun({ timing }), 5000);

    expect(cluster.hosts.every(({ server }) => server.currentTerm > 10)).toBe(true);
  });
});

describe('a crash', () => {
  test('stops a server at once: no timer, no response, no heartbeat', () => {
    const played = calm([[100, crash(1)]], 1000);

    expect(roleLetters(played.cluster)).toBe('XFFFF');
    expect(played.transitions.filter(({ server, at }) => server === 1 && at > ms(100))).toEqual([]);
    expect(played.cluster.hosts[0]).toMatchObject({ electionAt: Infinity, heartbeatAt: Infinity });
  });

  test('loses messages that arrive while the server is down', () => {
    const played = calm([[0.5, crash(3)]], 30);

    expect(lostMessages(played, 'RequestVote', 1, 3)).toMatchObject([{ at: 11_002, reason: 'crashed' }]);
    expect(deliveryTransitions(played, 'RequestVote')).toHaveLength(3);
  });

  test('does not recall messages already sent', () => {
    const played = calm([[5, crash(1)]], 30);

    expect(deliveryTransitions(played, 'RequestVote')).toHaveLength(4);
  });

  test('loses messages waiting at a paused server', () => {
    const played = calm(
      [
        [0.5, pause(3)],
        [20, crash(3)],
      ],
      30,
    );

    expect(lostMessages(played, 'RequestVote', 1, 3)).toMatchObject([{ at: 20_000, reason: 'crashed' }]);
    expect(played.cluster.hosts[2]).toMatchObject({ status: 'crashed', inbox: [] });
  });

  test('of the leader leads to a new election', () => {
    // Followers that hear from no leader elect one (§5.2).
    const { cluster } = simulateTestRun(
      testRun({
        actions: [
          [3000, crash(1)],
          [3001, crash(2)],
        ],
      }),
      8000,
    );

    expect(roleLetters(cluster)).toMatch(/^XX(LFF|FLF|FFL)$/);
  });

  test('of a majority leaves no leader', () => {
    // Three of five servers are unreachable, so no candidate can win (§5.2).
    const actions: TimedTestActions = [
      [0.5, crash(1)],
      [0.6, crash(2)],
      [0.7, crash(3)],
    ];
    const { cluster } = simulateTestRun(testRun({ actions }), 5000);

    expect(roleLetters(cluster)).not.toContain('L');
  });
});

describe('a restart', () => {
  const actions: TimedTestActions = [
    [30, write('a')],
    [110, crash(1)],
    [200, restart(1)],
  ];

  test('restores term, vote and log, and nothing else', () => {
    // Only these three are persistent (Figure 2, State; §5.5).
    const { cluster, transitions } = calm(actions, 205);
    const host = cluster.hosts[0];

    expect(host.server).toMatchObject({ currentTerm: 1, votedFor: 1, role: 'follower', leader: null });
    expect(host.server).toMatchObject({ commitIndex: 0, lastApplied: 0, nextIndex: [], votesGranted: [] });
    expect(termsOf(host.server.log)).toEqual([1]);
    expect([...host.store.values]).toEqual([]);
    expect(transitions.find(({ action }) => action?.type === 'restart')?.rules).toEqual(['restartFromDisk']);
  });

  test('starts an election timer', () => {
    // Servers start up as followers (§5.2).
    const host = calm(actions, 205).cluster.hosts[0];

    expect(host.electionSetAt).toBe(ms(200));
    expect(host.electionAt).toBeGreaterThan(ms(200));
    expect(host.heartbeatAt).toBe(Infinity);
  });

  test('applies the log again once the commitIndex is known', () => {
    // The state machine is rebuilt from the log (§5.3, D§3.8).
    const again: TimedTestActions = [...actions, [210, expire(2)], [240, { ...write('b'), to: 2 } as Action]];
    const host = calm(again, 500).cluster.hosts[0];

    expect(host.server).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    expect([...host.store.values]).toEqual([['x', 'b']]);
  });

  test('does not allow a second vote in the same term', () => {
    // The vote was on disk before it was sent (§5.2; Figure 2, State).
    const { cluster } = calm(
      [
        [12, crash(3)],
        [13, restart(3)],
        [14, crash(1)],
      ],
      15,
    );

    expect(cluster.hosts[2].server).toMatchObject({ currentTerm: 1, votedFor: 1 });
  });
});

describe('a pause', () => {
  test('keeps all state and handles nothing', () => {
    const played = calm([[0.5, pause(3)]], 60);

    expect(played.transitions.filter(({ server, kind }) => server === 3 && kind !== 'action')).toEqual([]);
    expect(played.cluster.hosts[2].inbox.map(({ packet }) => packet.type)).toEqual(['RequestVote', 'AppendEntries']);
    expect(flightsOf(played, 'RequestVoteResponse', 3)).toEqual([]);
  });

  test('ends by handling all waiting messages in order of arrival', () => {
    const played = calm(
      [
        [0.5, pause(3)],
        [60, resume(3)],
      ],
      61,
    );

    const handled = played.transitions.filter(({ server, kind }) => server === 3 && kind === 'deliver');
    expect(handled.map(({ at, flight }) => [at, flight?.packet.type])).toEqual([
      [60_001, 'RequestVote'],
      [60_002, 'AppendEntries'],
    ]);
  });

  test('does not stop time: a timer that expired meanwhile fires on resuming', () => {
    const isolate: Action = { type: 'isolate', server: 2 };
    const { transitions } = calm(
      [
        [0.5, isolate],
        [5, pause(2)],
        [6, expire(2)],
        [60, resume(2)],
      ],
      70,
    );

    expect(transitions.filter(({ kind, server }) => kind === 'electionTimeout' && server === 2)).toMatchObject([
      { at: 60_001 },
    ]);
  });

  test('handles a heartbeat that arrived before the timeout first, and so remains a follower', () => {
    const actions: TimedTestActions = [
      [25, pause(2)],
      [40, expire(2)],
      [200, resume(2)],
    ];
    const { transitions, cluster } = calm(actions, 205);

    expect(transitions.some(({ kind, server }) => kind === 'electionTimeout' && server === 2)).toBe(false);
    expect(cluster.hosts[1].server.role).toBe('follower');
  });

  test('of the leader makes it stale; it steps down on resuming', () => {
    // The old leader steps down when it sees the newer term (§5.1).
    const { cluster } = calm(
      [
        [30, pause(1)],
        [40, expire(2)],
        [200, resume(1)],
      ],
      300,
    );

    expect(roleLetters(cluster)).toBe('FLFFF');
  });

  test('can end in a crash', () => {
    expect(
      roleLetters(
        calm(
          [
            [30, pause(1)],
            [40, crash(1)],
            [50, resume(1)],
          ],
          60,
        ).cluster,
      ),
    ).toBe('XFFFF');
  });
});

describe('expiring a timer', () => {
  test('makes a follower start an election at once', () => {
    const { transitions } = calm([], 2);

    expect(transitions.map(({ at, kind, cause }) => [at, kind, cause])).toEqual([
      [1000, 'action', 0],
      [1001, 'electionTimeout', 1],
    ]);
  });

  test('makes a leader send heartbeats at once', () => {
    const played = calm([[40, expire(1)]], 45);

    expect(played.transitions.find(({ kind }) => kind === 'heartbeatTimeout')).toMatchObject({ at: 40_001, server: 1 });
  });

  test('of a crashed server does nothing', () => {
    expect(
      calm(
        [
          [0.2, crash(2)],
          [0.5, expire(2)],
        ],
        10,
      ).transitions,
    ).toHaveLength(4);
  });
});

describe('a clock', () => {
  const clock = (server: number, rate: number): Action => ({ type: 'setClock', server, rate, offset: 0 });
  const heartbeats = (actions: TimedTestActions) =>
    calm(actions, 500)
      .transitions.filter(({ kind }) => kind === 'heartbeatTimeout')
      .map(({ at }) => at);

  test('at half speed doubles the waits it measures', () => {
    // A clock's speed affects how soon its timers expire. Raft's safety doesn't depend on timing (§5.6).
    const [first, second] = heartbeats([[0.5, clock(1, 500_000)]]);

    expect(second - first).toBe(ms(100));
  });

  test('at double speed halves them', () => {
    const [first, second] = heartbeats([[0.5, clock(1, 2_000_000)]]);

    expect(second - first).toBe(ms(25));
  });

  test('that changes speed keeps the remaining local time of a wait', () => {
    // S1 becomes the leader at 21.002 ms. At 41.002 ms, 30 of the 50 ms are left, which now take 60.
    const [first] = heartbeats([[41.002, clock(1, 500_000)]]);

    expect(first).toBe(101_002);
  });

  test('that changes speed affects a running election timer too', () => {
    const timerOf = (rate: number) => calm([[500, clock(2, rate)]], 501).cluster.hosts[1].electionAt - ms(500);

    expect(timerOf(500_000)).toBe(2 * timerOf(1_000_000));
    expect(timerOf(1_000_000)).toBe(calm([], 501).cluster.hosts[1].electionAt - ms(500));
  });

  test('of one server does not affect the others', () => {
    expect(heartbeats([[0.5, clock(2, 500_000)]])).toEqual(heartbeats([]));
  });

  test('has an offset that no timer depends on', () => {
    const { cluster } = calm([[0.5, { type: 'setClock', server: 2, rate: 1_000_000, offset: 12_345 }]], 1);

    expect(cluster.hosts[1]).toMatchObject({ clockRate: 1_000_000, clockOffset: 12_345 });
  });
});

describe('the timing', () => {
  test('can be changed: later waits use the new values', () => {
    const timing = { electionMin: ms(1e5), electionMax: ms(2e5), heartbeat: ms(5) };
    const { transitions } = calm([[25, { type: 'setTiming', timing }]], 110);

    const nextHeartbeats = transitions.filter(({ kind }) => kind === 'heartbeatTimeout').map(({ at }) => at);
    expect(nextHeartbeats.slice(0, 3)).toEqual([71_002, 76_002, 81_002]);
  });
});
