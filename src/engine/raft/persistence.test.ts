import { describe, expect, test } from 'vitest';
import {
  effectLabelsOf,
  logWithTerms,
  onlySentMessage,
  stepClientRequest,
  stepElectionTimeout,
  stepHeartbeat,
  stepWithMessage,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import { cloneServer, restartFromDisk } from './server';
import type { ServerStepResult } from './step';

/** The effects before the first message or reply. */
const beforeFirstSend = (taken: ServerStepResult) => {
  const effects = effectLabelsOf(taken);
  return effects.slice(
    0,
    effects.findIndex((effect) => effect.startsWith('send') || effect.startsWith('respond')),
  );
};

describe('written to disk before a message is sent', () => {
  const winning = testServer(1, { role: 'candidate', term: 3, votesGranted: [1, 2], options: { noop: true } });

  test.each([
    ['its own vote and term, before it asks for others', stepElectionTimeout(testServer(1, { term: 3 }))],
    [
      'a vote, before the candidate hears of it',
      stepWithMessage(testServer(2, { term: 3 }), testMessage.requestVote({ term: 3 })),
    ],
    [
      'a newer term, before a refusal',
      stepWithMessage(testServer(2, { log: [3] }), testMessage.requestVote({ term: 4 })),
    ],
    [
      'new entries, before they are acknowledged',
      stepWithMessage(testServer(2), testMessage.appendEntries({ term: 1, log: [1] })),
    ],
    ['a command, before it is sent on', stepClientRequest(testServer(1, { role: 'leader', term: 1 }))],
    ['the empty entry of a new leader, before it is sent', stepWithMessage(winning, vote(3))],
  ])('%s', (_, taken) => {
    // Term, vote and log are on stable storage before a message that depends on them is sent (Figure 2, State).
    expect(beforeFirstSend(taken)).toContain('persist');
    expect(taken.rules).toContain('persistBeforeSend');
  });

  test('a step writes once, however much it changed', () => {
    // Adopting the term and granting the vote take one write.
    const after = stepWithMessage(testServer(2, { term: 3, votedFor: 4 }), testMessage.requestVote({ term: 4 }));

    expect(effectLabelsOf(after)).toEqual(['set election', 'persist', 'send RequestVoteResponse']);
  });

  test('a newer term is written even if nothing is sent', () => {
    // Terms never decrease, even across a crash (Figure 2, State; §5.1).
    const after = stepWithMessage(
      testServer(2, { term: 3 }),
      testMessage.requestVoteResponse({ term: 4, voteGranted: false }),
    );

    expect(effectLabelsOf(after)).toEqual(['persist']);
  });

  function vote(term: number) {
    return testMessage.requestVoteResponse({ term, from: 3, voteGranted: true });
  }
});

describe('not written to disk', () => {
  const follower = testServer(2, { log: [1, 2], votedFor: 1, commitIndex: 1 });

  test.each([
    ['a heartbeat', stepWithMessage(follower, testMessage.heartbeat({ term: 2, log: [1, 2], leaderCommit: 2 }))],
    ['entries that are there already', stepWithMessage(follower, testMessage.appendEntries({ term: 2, log: [1, 2] }))],
    ['a refused request', stepWithMessage(follower, testMessage.heartbeat({ term: 2, log: [1, 2, 2] }))],
    ['a vote given again', stepWithMessage(follower, testMessage.requestVote({ term: 2, log: [1, 2] }))],
    ['a refused vote', stepWithMessage(follower, testMessage.requestVote({ term: 2, from: 3, log: [1, 2] }))],
    ['the heartbeats of a leader', stepHeartbeat(testServer(1, { role: 'leader', log: [1, 2] }))],
    ['a command that is sent elsewhere', stepClientRequest(follower)],
  ])('%s', (_, taken) => {
    // commitIndex, lastApplied and the leader's indexes are volatile (Figure 2, State).
    expect(effectLabelsOf(taken)).not.toContain('persist');
  });
});

describe('a restart', () => {
  const leader = testServer(1, {
    role: 'leader',
    term: 4,
    log: [1, 4, 4],
    commitIndex: 3,
    matchIndex: { 2: 3 },
    requests: [3],
    votesGranted: [1, 2, 3],
  });
  const restarted = restartFromDisk(1, leader, leader.configuration, leader.options);

  test('restores the term, the vote and the log', () => {
    // These three survive a crash (Figure 2, Persistent state).
    expect(restarted).toMatchObject({ currentTerm: 4, votedFor: 1 });
    expect(restarted.log).toBe(logWithTerms([1, 4, 4]));
  });

  test('loses everything else', () => {
    // All other state is volatile and starts as on first boot, including commitIndex (Figure 2, Volatile state; D§3.8).
    const { id, options, initial, configuration, peers, electionMin, ...rest } = restarted;
    const { currentTerm, votedFor, log, snapshot, ...volatile } = rest;

    expect(volatile).toEqual({
      role: 'follower',
      leader: null,
      commitIndex: 0,
      lastApplied: 0,
      votesGranted: [],
      votesRefused: [],
      nextIndex: [],
      matchIndex: [],
      sentIndex: [],
      ackedStamp: [],
      heardAt: [],
      stamp: 0,
      clock: 0,
      // It may have acknowledged a leader before the crash.
      leaderHeardAt: 0,
      configurationIndex: 0,
      requests: [],
      reads: [],
      transfer: null,
      toldToStand: false,
      leaseFrom: 0,
      patienceUntil: 0,
      catchUp: null,
    });
  });

  test('does not clear the vote', () => {
    // A server cannot vote for another candidate of the same term after a crash (Figure 2, State; §5.2).
    const voter = testServer(2, { term: 4, votedFor: 3 });
    const back = restartFromDisk(2, voter, voter.configuration, voter.options);

    const after = stepWithMessage(back, testMessage.requestVote({ term: 4, from: 1 }));

    expect(onlySentMessage(after, 'RequestVoteResponse').voteGranted).toBe(false);
  });

  test('does not return to an older term', () => {
    // A stale leader remains stale (§5.1).
    const back = restartFromDisk(2, testServer(2, { term: 4 }), leader.configuration, leader.options);

    const after = stepWithMessage(back, testMessage.heartbeat({ term: 3 }));

    expect(onlySentMessage(after, 'AppendEntriesResponse')).toMatchObject({ success: false, term: 4 });
  });
});

test('a clone shares nothing mutable', () => {
  const original = testServer(1, { role: 'leader', log: [1], votesGranted: [1, 2], requests: [1] });
  const before = structuredClone(original);

  const copy = cloneServer(original);
  for (const list of [copy.votesGranted, copy.nextIndex, copy.matchIndex, copy.sentIndex, copy.requests]) list.push(9);

  expect(original).toEqual(before);
});
