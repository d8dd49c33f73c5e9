import { describe, expect, test } from 'vitest';
import {
  clientRepliesOf,
  sentMessages,
  stepHeartbeat,
  stepWithMessage,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import type { ClientCommand, ReadMode } from './command';
import { hasLease } from './reads';
import { type RaftServer, restartFromDisk } from './server';
import { type ServerStepResult, stepServer } from './step';

const MINIMUM = 150_000;
const read = (mode: ReadMode, serial = 1): ClientCommand => ({
  type: 'client',
  client: 1,
  serial,
  oldest: serial,
  operation: { type: 'read', key: 'x', mode },
});
const ask = (of: RaftServer, mode: ReadMode = 'readIndex', serial = 1): ServerStepResult =>
  stepServer(of, { type: 'clientRequest', command: read(mode, serial) });
const ack = (from: number, stamp: number, matchIndex = 2) => ({
  ...testMessage.accepted({ from, term: 2, matchIndex }),
  stamp,
});

/** A leader of term 2 that has committed and applied an entry of its own term. */
const leader = (words = {}) =>
  testServer(1, {
    role: 'leader',
    log: [1, 2],
    commitIndex: 2,
    clock: 1000,
    electionMin: MINIMUM,
    matchIndex: { 2: 2, 3: 2 },
    ...words,
  });
const isAnswered = (taken: ServerStepResult): boolean => clientRepliesOf(taken).some(({ type }) => type === 'read');

describe('a read at a follower', () => {
  const follower = (words = {}) =>
    testServer(2, { term: 2, log: [1, 2, 2], commitIndex: 2, leader: 1, options: { followerReads: true }, ...words });
  const response = (readIndex: number, serial = 1) =>
    ({ type: 'ReadIndexResponse', id: 9, from: 1, to: 2, term: 2, client: 1, serial, readIndex, re: 8 }) as const;

  test('is redirected unless followers may answer', () => {
    expect(clientRepliesOf(ask(follower({ options: {} })))).toMatchObject([{ type: 'redirect', leader: 1 }]);
    expect(clientRepliesOf(ask(follower({ leader: null })))).toMatchObject([{ type: 'redirect', leader: null }]);
  });

  test('waits for the index of the leader, and until it is applied', () => {
    const asked = ask(follower());
    expect(sentMessages(asked, 'ReadIndex')).toMatchObject([{ to: 1, client: 1, serial: 1 }]);
    expect(isAnswered(asked)).toBe(false);
    expect(isAnswered(stepWithMessage(asked.server, response(2)))).toBe(true);
    const behind = stepWithMessage(asked.server, response(3));
    expect(isAnswered(behind)).toBe(false);
    const nextHeartbeat = { ...testMessage.heartbeat({ term: 2, log: [1, 2, 2] }), leaderCommit: 3 };
    const caughtUp = stepWithMessage(behind.server, nextHeartbeat);
    expect(isAnswered(caughtUp)).toBe(true);
    expect(caughtUp.server.reads).toEqual([]);
  });

  test('is asked for again when the client retries, and forgotten in a new term', () => {
    const twice = ask(ask(follower()).server);
    expect(sentMessages(twice, 'ReadIndex')).toHaveLength(1);
    expect(twice.server.reads).toHaveLength(1);
    expect(ask(twice.server, 'readIndex', 2).server.reads).toHaveLength(1);
    const later = stepWithMessage(twice.server, testMessage.heartbeat({ from: 3, term: 3, log: [1, 2] }));
    expect(later.server.reads).toEqual([]);
    expect(isAnswered(stepWithMessage(later.server, response(2)))).toBe(false);
  });

  test('gets the index only from a leader that a majority has confirmed since', () => {
    const request = { type: 'ReadIndex', id: 8, from: 2, to: 1, term: 2, client: 1, serial: 1 } as const;
    const asked = stepWithMessage(leader(), request);
    const one = stepWithMessage(asked.server, ack(2, 1000));
    expect(sentMessages(one, 'ReadIndexResponse')).toEqual([]);
    const two = stepWithMessage(one.server, ack(3, 1000));
    expect(sentMessages(two, 'ReadIndexResponse')).toMatchObject([{ to: 2, readIndex: 2, re: 8 }]);
    expect(sentMessages(stepWithMessage(follower(), request), 'ReadIndexResponse')).toEqual([]);
  });
});

describe('ReadIndex', () => {
  const asked = ask(leader());

  test('saves the commitIndex and starts a round of heartbeats', () => {
    // The leader saves its commit index and makes sure that it has not been superseded (D§6.4).
    expect(asked.rules).toEqual(['beginRead']);
    expect(asked.server.reads).toMatchObject([{ index: 2, stamp: 1000 }]);
    expect(sentMessages(asked, 'AppendEntries').map(({ to, stamp }) => [to, stamp])).toEqual(
      [2, 3, 4, 5].map((to) => [to, 1000]),
    );
    const before = leader();
    expect(ask(before).server.log).toBe(before.log);
  });

  test('answers once a majority has acknowledged the round', () => {
    const one = stepWithMessage(asked.server, ack(2, 1000));
    expect(isAnswered(one)).toBe(false);
    const two = stepWithMessage(one.server, ack(3, 1000));
    expect(two.rules).toContain('serveRead');
    expect(isAnswered(two)).toBe(true);
    expect(two.server.reads).toEqual([]);
  });

  test('ignores responses to requests sent before the read arrived', () => {
    const old = stepWithMessage(stepWithMessage(asked.server, ack(2, 999)).server, ack(3, 999));
    expect(isAnswered(old)).toBe(false);
    const earlier = leader({ ackedStamp: { 2: 999, 3: 999 } });
    expect(isAnswered(ask(earlier))).toBe(false);
  });

  test('gives two rounds at the same clock time different stamps', () => {
    const again = stepHeartbeat(asked.server);
    expect(sentMessages(again, 'AppendEntries')[0].stamp).toBe(1001);
  });

  test('counts a rejected AppendEntries as confirmation too', () => {
    const refusal = (from: number) => ({ ...testMessage.rejected({ from, term: 2, prev: 2 }), stamp: 1000 });
    expect(isAnswered(stepWithMessage(stepWithMessage(asked.server, refusal(2)).server, refusal(3)))).toBe(true);
  });

  test('waits on a new leader until an entry of its term is committed', () => {
    // Only then does it know which entries are committed (§8, D§6.4).
    const fresh = ask(leader({ commitIndex: 1, matchIndex: {} }));
    expect(fresh.rules).toEqual(['beginRead', 'readAwaitsOwnTerm']);
    const confirmed = stepWithMessage(stepWithMessage(fresh.server, ack(2, 1000, 1)).server, ack(3, 1000, 1));
    expect(isAnswered(confirmed)).toBe(false);
    const committed = stepWithMessage(stepWithMessage(confirmed.server, ack(2, 1000)).server, ack(3, 1000));
    expect(committed.server.commitIndex).toBe(2);
    expect(isAnswered(committed)).toBe(true);
  });

  test('does not wait if the rule is broken', () => {
    const fresh = ask(leader({ commitIndex: 1, matchIndex: {}, options: { off: ['readNoNoop'] } }));
    const confirmed = stepWithMessage(stepWithMessage(fresh.server, ack(2, 1000, 1)).server, ack(3, 1000, 1));
    expect(isAnswered(confirmed)).toBe(true);
  });

  test('needs both majorities of a joint configuration', () => {
    const joint = ask(leader({ voters: [1, 2, 3], next: [1, 4, 5] })).server;
    // S1, S2 and S3 are three of the old five, but only one of the new three.
    const old = stepWithMessage(stepWithMessage(joint, ack(2, 1000)).server, ack(3, 1000));
    expect(isAnswered(old)).toBe(false);
    expect(isAnswered(stepWithMessage(old.server, ack(4, 1000)))).toBe(true);
  });

  test('answers a client once if it retries while waiting', () => {
    const twice = ask(asked.server);
    expect(twice.server.reads).toHaveLength(1);
    expect(ask(asked.server, 'readIndex', 2).server.reads).toHaveLength(2);
  });

  test('is dropped when the leader steps down', () => {
    const deposed = stepWithMessage(asked.server, testMessage.heartbeat({ from: 3, to: 1, term: 3 }));
    expect([deposed.server.reads, clientRepliesOf(deposed)]).toEqual([[], []]);
  });

  test('is redirected by other servers', () => {
    expect(clientRepliesOf(ask(testServer(2, { term: 2, leader: 1 })))).toMatchObject([
      { type: 'redirect', leader: 1 },
    ]);
  });

  test('is skipped if the rule is broken: the leader answers at once', () => {
    expect(isAnswered(ask(leader({ options: { off: ['readLocal'] } })))).toBe(true);
  });
});

describe('a lease', () => {
  const options = { stickyLeader: true };
  const leased = (words = {}) => leader({ options, clock: 100_000, ackedStamp: { 2: 90_000, 3: 80_000 }, ...words });
  const end = 80_000 + MINIMUM * 0.9;

  test('lets the leader answer at once', () => {
    // No other server can be elected yet, so no round of heartbeats is needed (D§6.4.1).
    const asked = ask(leased(), 'lease');
    expect(asked.rules).toEqual(['readByLease']);
    expect(isAnswered(asked)).toBe(true);
  });

  test('lasts a minimum timeout, minus clock drift, from when the acknowledged requests were sent', () => {
    expect(hasLease(leased({ clock: end - 1 }))).toBe(true);
    expect(hasLease(leased({ clock: end }))).toBe(false);
    expect(hasLease(leased({ clock: end, options: { ...options, off: ['leaseDrift'] } }))).toBe(true);
  });

  test('requires voters that ignore vote requests; otherwise the read asks a majority', () => {
    const asked = ask(leased({ options: {} }), 'lease');
    expect(asked.rules).toEqual(['beginRead']);
  });

  test('requires a committed entry of the current term', () => {
    expect(hasLease(leased({ commitIndex: 1 }))).toBe(false);
  });

  test('ends when the leader transfers leadership', () => {
    const handing = (words = {}) => stepServer(leased(words), { type: 'transferLeadership', to: 2 }).server;
    expect(hasLease(handing())).toBe(false);
    expect(hasLease(handing({ options: { ...options, off: ['leaseDrift'] } }))).toBe(true);
  });

  test('does not return in the same term once another server was asked to take over', () => {
    // Voters do not ignore the target's vote requests, which breaks the lease (D§3.10, D§6.4.1), and TimeoutNow may be
    // late.
    const ready = { matchIndex: { 1: 2, 2: 2 }, clock: 100_000 };
    const handing = stepServer(leased(ready), { type: 'transferLeadership', to: 2 });
    expect(handing.rules).toContain('sendTimeoutNow');
    const later = { ...handing.server, clock: 100_000 + 2 * MINIMUM };
    const beaten = stepServer(
      { ...later, ackedStamp: later.ackedStamp.map(() => later.clock) },
      { type: 'heartbeatTimeout' },
    );
    expect(beaten.rules).toContain('abandonTransfer');
    expect(hasLease(beaten.server)).toBe(false);
    expect(hasLease({ ...beaten.server, toldToStand: false })).toBe(true);
    expect(hasLease({ ...beaten.server, options: { ...beaten.server.options, off: ['leaseDrift'] } })).toBe(true);
  });

  test('is respected by a server that has just restarted', () => {
    // It may have acknowledged the leader before the crash, so it waits a minimum timeout before it votes (D§6.4.1).
    const { initial, ...crashed } = testServer(2, { term: 2, options });
    const back = { ...restartFromDisk(2, crashed, initial, crashed.options, 400_000), electionMin: MINIMUM };
    const asked = (clock: number) =>
      stepWithMessage({ ...back, clock }, testMessage.requestVote({ term: 3, from: 3 })).rules;
    expect(asked(400_000 + MINIMUM - 1)).toEqual(['ignoreWhileLed']);
    expect(asked(400_000 + MINIMUM)).toContain('grantVote');
  });
});

test('a stale read is answered by any server at once', () => {
  const asked = ask(testServer(3, { term: 2, leader: 1 }), 'stale');
  expect(asked.rules).toEqual(['readStale']);
  expect(isAnswered(asked)).toBe(true);
});
