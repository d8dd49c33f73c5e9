import { describe, expect, test } from 'vitest';
import { termsOf } from '../../testing/runs/raft-test-helpers';
import {
  deliveryTransitions,
  flightsOf,
  ms,
  quietTestRun,
  simulateTestRun,
  type TestRunOptions,
  type TimedTestActions,
  testRun,
} from '../../testing/runs/simulator-test-helpers';
import type { Action } from './run';

/** Simulates the quiet test run with disk writes that take 4 ms. */
const calm = (actions: TimedTestActions, until: number, words: TestRunOptions = {}) =>
  simulateTestRun(quietTestRun({ disk: { min: ms(4), max: ms(4) }, actions, ...words }), until);
const crash = (server: number): Action => ({ type: 'crash', server });

describe('messages that depend on the disk', () => {
  test('a candidate requests votes once its own vote is written', () => {
    // Term and vote are on stable storage before the requests are sent (Figure 2, State).
    const played = calm([], 10);

    expect(played.transitions.map(({ at, kind }) => [at, kind])).toEqual([
      [1000, 'action'],
      [1001, 'electionTimeout'],
      [5001, 'diskWrite'],
    ]);
    expect(flightsOf(played, 'RequestVote').map(({ sentAt }) => sentAt)).toEqual([5001, 5001, 5001, 5001]);
  });

  test('a voter responds once its vote is written', () => {
    const played = calm([], 40);

    expect(deliveryTransitions(played, 'RequestVote', 1, 2)[0].at).toBe(15_001);
    expect(flightsOf(played, 'RequestVoteResponse', 2)[0].sentAt).toBe(19_001);
  });

  test('a leader sends a command once it is written, and a follower acknowledges it once it is written', () => {
    const write: Action = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: 'a' }, to: 1 };
    const played = calm([[50, write]], 110);

    const [sent] = flightsOf(played, 'AppendEntries', 1, 2).filter(
      ({ packet }) => packet.type === 'AppendEntries' && packet.entries.length > 0,
    );
    const [acknowledged] = flightsOf(played, 'AppendEntriesResponse', 2).filter(
      ({ packet }) => packet.type === 'AppendEntriesResponse' && packet.matchIndex === 1,
    );
    expect([sent.sentAt, acknowledged.sentAt]).toEqual([64_000, 78_000]);
  });

  test('messages that need no write are sent at once', () => {
    const played = calm([], 60);

    const [heartbeat] = deliveryTransitions(played, 'AppendEntries', 1, 2);
    expect(flightsOf(played, 'AppendEntriesResponse', 2)[0].sentAt).toBe(heartbeat.at);
  });

  test('messages that arrive during a write are handled after it, in order', () => {
    // The process does one thing at a time.
    const played = calm(
      [
        [0.8, { type: 'expireTimer', server: 3 }],
        [0.9, { type: 'expireTimer', server: 2 }],
      ],
      60,
    );

    // S3, S2, and S1 start elections in that order, so two requests reach S4 while it writes its vote for S3.
    const waits = played.transitions.filter(({ kind }) => kind === 'wait');
    expect(waits.length).toBeGreaterThan(0);
    for (const { flight, at } of waits) {
      const handled = played.transitions.find(({ kind, flight: other }) => kind === 'deliver' && other === flight);
      expect(handled?.at).toBeGreaterThan(at);
    }
    const requestsAtS4 = (step: 'wait' | 'deliver') =>
      played.transitions.flatMap(({ kind, flight }) =>
        kind === step && flight?.packet.type === 'RequestVote' && flight.packet.to === 4 ? flight.packet.from : [],
      );
    expect(requestsAtS4('wait')).toEqual([2, 1]);
    expect(requestsAtS4('deliver')).toEqual([3, 2, 1]);
  });
});

describe('a crash', () => {
  test('during a write loses the write and everything waiting for it', () => {
    const played = calm(
      [
        [3, crash(1)],
        [7, { type: 'restart', server: 1 }],
      ],
      30,
    );

    expect(played.cluster.hosts[0].server).toMatchObject({ currentTerm: 0, votedFor: null });
    expect(flightsOf(played, 'RequestVote')).toEqual([]);
    expect(played.transitions.some(({ kind }) => kind === 'diskWrite')).toBe(false);
  });

  test('during a write leaves nothing to send after the next one', () => {
    const again: TimedTestActions = [
      [3, crash(1)],
      [7, { type: 'restart', server: 1 }],
      [8, { type: 'expireTimer', server: 1 }],
    ];
    expect(flightsOf(calm(again, 15), 'RequestVote').map(({ sentAt }) => sentAt)).toEqual([
      12_001, 12_001, 12_001, 12_001,
    ]);
  });

  test('after a write keeps exactly what was written', () => {
    const played = calm(
      [
        [6, crash(1)],
        [7, { type: 'restart', server: 1 }],
      ],
      8,
    );

    expect(played.cluster.hosts[0].server).toMatchObject({ currentTerm: 1, votedFor: 1 });
  });

  test('during a later write keeps the earlier contents', () => {
    const write: Action = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: 'a' }, to: 1 };
    const { cluster } = calm(
      [
        [50, write],
        [62, crash(1)],
      ],
      63,
    );

    expect(cluster.hosts[0].durable).toMatchObject({ currentTerm: 1, votedFor: 1 });
    expect(termsOf(cluster.hosts[0].server.log)).toEqual([]);
  });
});

describe('disk latency', () => {
  test('is drawn from its range, both ends included', () => {
    const { events } = simulateTestRun(testRun({ disk: { min: 3, max: 5 }, clients: { interval: ms(20) } }), 20_000);

    const lengths = events.flatMap((event) => (event.type === 'write' ? [event.doneAt - event.at] : []));
    expect([...new Set(lengths)].sort()).toEqual([3, 4, 5]);
  });

  test('of 0 makes the write part of the step', () => {
    const { transitions, events } = simulateTestRun(quietTestRun({}), 40);

    expect(transitions.some(({ kind }) => kind === 'diskWrite')).toBe(false);
    expect(events.some(({ type }) => type === 'persist')).toBe(true);
  });

  test('can be changed for one server', () => {
    const slow: Action = { type: 'setDisk', server: 3, latency: { min: ms(9), max: ms(9) } };
    const played = calm([[0.5, slow]], 40);

    const answered = (from: number) => flightsOf(played, 'RequestVoteResponse', from)[0].sentAt;
    expect([answered(2), answered(3)]).toEqual([19_001, 24_002]);
  });

  test('does not stop the election timer', () => {
    const timing = { electionMin: ms(50), electionMax: ms(51), heartbeat: ms(20) };
    const { transitions } = calm([], 400, { disk: { min: ms(200), max: ms(200) }, timing });

    const timeouts = transitions.filter(({ kind, server }) => kind === 'electionTimeout' && server === 1);
    expect(timeouts.slice(0, 2).map(({ at }) => at)).toEqual([1001, 201_002]);
  });
});
