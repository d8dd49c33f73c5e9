import { describe, expect, test } from 'vitest';
import {
  clientRepliesOf,
  onlySentMessage,
  sentMessages,
  stepClientRequest,
  stepElectionTimeout,
  stepHeartbeat,
  stepWithMessage,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import type { TimeoutNow } from './message';
import type { RaftServer } from './server';
import { type ServerStepResult, stepServer } from './step';

const MINIMUM = 150_000;
const leader = (words = {}) => testServer(1, { role: 'leader', term: 2, electionMin: MINIMUM, ...words });
const transfer = (of: RaftServer, to: number): ServerStepResult => stepServer(of, { type: 'transferLeadership', to });
const timeoutNow = (term = 2): TimeoutNow => ({ type: 'TimeoutNow', id: 1, from: 1, to: 2, term });

describe('a leadership transfer', () => {
  test('sends TimeoutNow to an up-to-date server at once', () => {
    // TimeoutNow makes the target start an election without waiting (D§3.10).
    const transferring = transfer(leader({ log: [1, 2], matchIndex: { 2: 2 } }), 2);
    expect(transferring.rules).toEqual(['beginTransfer', 'sendTimeoutNow']);
    expect(onlySentMessage(transferring, 'TimeoutNow')).toMatchObject({ to: 2, term: 2 });
  });

  test('first brings the server up to date', () => {
    // The prior leader brings the target's log up to date first (D§3.10).
    const begun = transfer(leader({ log: [1, 2], nextIndex: { 2: 2 }, matchIndex: { 2: 1 } }), 2);
    expect(onlySentMessage(begun, 'AppendEntries')).toMatchObject({ to: 2, prevLogIndex: 1 });
    const done = stepWithMessage(begun.server, testMessage.accepted({ term: 2, matchIndex: 2 }));
    expect(sentMessages(done, 'TimeoutNow')).toHaveLength(1);
    expect(
      sentMessages(stepWithMessage(done.server, testMessage.accepted({ term: 2, matchIndex: 2 })), 'TimeoutNow'),
    ).toHaveLength(0);
  });

  test('blocks new commands', () => {
    const handing = transfer(leader({ log: [1] }), 2).server;
    const asked = stepClientRequest(handing);
    expect(asked.rules).toEqual(['holdForTransfer']);
    expect(asked.server.log).toBe(handing.log);
    expect(clientRepliesOf(asked)).toMatchObject([{ type: 'redirect', leader: null }]);
  });

  test('is aborted after an election timeout, and commands are accepted again', () => {
    // If the leader still leads after an election timeout, the transfer has failed (D§3.10).
    const handing = transfer(leader({ log: [1], clock: 1000 }), 2).server;
    const early = stepHeartbeat({ ...handing, clock: 1000 + MINIMUM - 1 });
    expect(early.server.transfer).not.toBeNull();
    const late = stepHeartbeat({ ...handing, clock: 1000 + MINIMUM });
    expect(late.rules).toContain('abandonTransfer');
    expect(stepClientRequest(late.server).rules).toContain('acceptCommand');
  });

  test('to the leader itself, to a non-voter, or during another transfer is ignored', () => {
    expect(transfer(leader(), 1).effects).toEqual([]);
    expect(transfer(leader({ voters: [1, 2, 3] }), 4).effects).toEqual([]);
    const handing = transfer(leader(), 2).server;
    expect(transfer(handing, 3).server.transfer?.to).toBe(2);
  });

  test('is forgotten when the leader steps down', () => {
    const handing = transfer(leader(), 2).server;
    expect(stepWithMessage(handing, testMessage.requestVote({ from: 2, to: 1, term: 3 })).server.transfer).toBeNull();
  });
});

describe('a server that receives TimeoutNow', () => {
  test('starts an election at once, without a pre-vote, and marks its requests', () => {
    const standing = stepWithMessage(testServer(2, { term: 2, options: { preVote: true } }), timeoutNow());
    expect(standing.rules).toEqual(expect.arrayContaining(['electAtOnce', 'beginElection']));
    expect(standing.server).toMatchObject({ role: 'candidate', currentTerm: 3 });
    expect(sentMessages(standing, 'RequestVote').every(({ transfer: asked }) => asked)).toBe(true);
  });

  test('ignores it if it comes from a leader of an older term', () => {
    expect(stepWithMessage(testServer(2, { term: 3 }), timeoutNow(2)).effects).toEqual([]);
  });
});

describe('priorities', () => {
  const priorities = [1, 3, 2, 0, 0];

  test('make the leader hand over to the up-to-date server with the highest one', () => {
    const beaten = stepHeartbeat(leader({ log: [2], matchIndex: { 2: 1, 3: 1 }, options: { priorities } }));
    expect(beaten.rules).toEqual(expect.arrayContaining(['yieldToPriority', 'beginTransfer', 'sendTimeoutNow']));
    expect(sentMessages(beaten, 'TimeoutNow').map(({ to }) => to)).toEqual([2]);
  });

  test('never select a server that lacks entries or has been silent for a minimum timeout', () => {
    const lagging = leader({ log: [2], matchIndex: { 2: 0 }, options: { priorities } });
    expect(stepHeartbeat(lagging).rules).not.toContain('yieldToPriority');
    const silent = leader({
      log: [2],
      matchIndex: { 2: 1 },
      heardAt: { 2: 10 },
      clock: 500_000,
      options: { priorities },
    });
    expect(stepHeartbeat(silent).rules).not.toContain('yieldToPriority');
  });

  test('pause after a failed transfer', () => {
    const failed = leader({
      log: [2],
      matchIndex: { 2: 1 },
      options: { priorities },
      patienceUntil: 5,
    });
    expect(stepHeartbeat(failed).rules).not.toContain('yieldToPriority');
    expect(stepHeartbeat({ ...failed, clock: 5 }).rules).toContain('yieldToPriority');
  });

  test('of 0 keep a server from starting elections, even on TimeoutNow', () => {
    const unwanted = stepElectionTimeout(testServer(4, { options: { priorities } }));
    expect(unwanted.rules).toEqual(['stayQuiet']);
    expect(unwanted.effects).toEqual([]);
    expect(
      stepWithMessage(testServer(4, { term: 2, options: { priorities } }), { ...timeoutNow(), to: 4 }).effects,
    ).toEqual([]);
  });

  test('are off by default', () => {
    expect(testServer(1).options.priorities).toEqual([]);
    expect(stepHeartbeat(leader({ log: [2], matchIndex: { 2: 1 } })).rules).not.toContain('yieldToPriority');
  });
});
