import { describe, expect, test } from 'vitest';
import {
  effectLabelsOf,
  onlySentMessage,
  restartsElectionTimer,
  sentMessages,
  stepElectionTimeout,
  stepHeartbeat,
  stepThroughInputs,
  stepWithMessage,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import { createRaftCluster, createRaftRun } from '../sim';
import type { Message } from './message';

const vote = (term: number, from: number): Message =>
  testMessage.requestVoteResponse({ term, from, voteGranted: true });
const refusal = (term: number, from: number): Message =>
  testMessage.requestVoteResponse({ term, from, voteGranted: false });
const candidate = (words = {}) => testServer(1, { role: 'candidate', term: 1, ...words });

describe('terms', () => {
  test('a server boots as a follower of term 0 without a vote', () => {
    // A server that has never run starts in term 0 as a follower (Figure 2, State; §5.2).
    const booted = createRaftCluster(createRaftRun(1)).hosts[2].server;

    expect(booted).toMatchObject({ currentTerm: 0, votedFor: null, role: 'follower', commitIndex: 0, lastApplied: 0 });
    expect(booted.log.index).toBe(0);
  });

  test("every message carries its sender's current term", () => {
    // Servers exchange their current terms whenever they communicate (§5.1).
    const follower = testServer(2, { term: 4 });
    const leader = testServer(1, { role: 'leader', term: 4 });

    const steps = [
      stepElectionTimeout(follower),
      stepHeartbeat(leader),
      stepWithMessage(follower, testMessage.requestVote({ term: 4 })),
      stepWithMessage(follower, testMessage.heartbeat({ term: 4 })),
    ];

    const terms = steps.map(({ effects }) => effects.flatMap((e) => (e.type === 'send' ? [e.message.term] : [])));
    expect(terms.map((each) => [...new Set(each)])).toEqual([[5], [4], [4], [4]]);
  });

  const newer: [string, Message][] = [
    ['RequestVote', testMessage.requestVote({ term: 7 })],
    ['RequestVoteResponse', testMessage.requestVoteResponse({ term: 7, voteGranted: false })],
    ['AppendEntries', testMessage.heartbeat({ term: 7 })],
    ['AppendEntriesResponse', testMessage.rejected({ term: 7, prev: 0 })],
  ];

  test.each(newer)('a newer term in a message of type %s is adopted', (_, received) => {
    // A server adopts a larger term from any message (Figure 2, All Servers; §5.1).
    const behind = testServer(2, { term: 3, votedFor: 2 });

    const { server: after, rules } = stepWithMessage(behind, received);

    expect(after.currentTerm).toBe(7);
    expect(rules).toContain('adoptNewerTerm');
  });

  test.each(newer)('a leader that sees a newer term in a %s becomes a follower', (_, received) => {
    // A leader that discovers its term is out of date immediately becomes a follower (§5.1).
    const leader = testServer(2, { role: 'leader', term: 3 });

    const after = stepWithMessage(leader, received);

    expect(after.server.role).toBe('follower');
    expect(after.rules).toContain('leaderStepsDown');
    expect(effectLabelsOf(after)).toEqual(expect.arrayContaining(['clear heartbeat', 'set election']));
  });

  test.each(newer)('a candidate that sees a newer term in a %s becomes a follower', (_, received) => {
    // So does a candidate (§5.1).
    const standing = testServer(2, { role: 'candidate', term: 3, votesGranted: [2, 3] });

    const { server: after } = stepWithMessage(standing, received);

    expect(after).toMatchObject({ role: 'follower', votesGranted: [], votesRefused: [] });
  });

  test('a newer term clears the vote', () => {
    // votedFor is the vote of the current term, so a new term begins without one (Figure 2, State).
    const voted = testServer(2, { term: 3, votedFor: 5 });

    const { server: after } = stepWithMessage(voted, testMessage.requestVoteResponse({ term: 4, voteGranted: false }));

    expect(after.votedFor).toBeNull();
  });

  test('the message with the newer term is handled in the same step', () => {
    // The term is adopted first; then the message is handled as one of the current term (Figure 2, All Servers).
    const { server: after, rules } = stepWithMessage(
      testServer(2, { term: 3, votedFor: 5 }),
      testMessage.requestVote({ term: 4 }),
    );

    expect(after.votedFor).toBe(1);
    expect(rules).toEqual(expect.arrayContaining(['adoptNewerTerm', 'grantVote']));
  });

  test('a follower forgets the leader of the older term', () => {
    // A leader leads one term only, and the new term has no known leader yet (§5.1, §5.2).
    const { server: after } = stepWithMessage(
      testServer(2, { term: 3, leader: 4 }),
      testMessage.requestVote({ term: 4 }),
    );

    expect(after.leader).toBeNull();
  });

  test.each([
    ['RequestVote', testMessage.requestVote({ term: 2 }), 'RequestVoteResponse', { voteGranted: false }],
    ['AppendEntries', testMessage.heartbeat({ term: 2 }), 'AppendEntriesResponse', { success: false }],
  ] as const)('a %s of an older term is rejected with the current term', (_, received, type, refused) => {
    // A request with a stale term is rejected, and the response carries the current term (Figure 2, Receiver 1; §5.1).
    const after = stepWithMessage(testServer(2, { term: 3 }), received);

    expect(onlySentMessage(after, type)).toMatchObject({ term: 3, to: 1, ...refused });
    expect(after.rules).toContain('refuseOlderTerm');
    expect(after.server.currentTerm).toBe(3);
  });

  test('a response to a request of an older term is ignored', () => {
    // Votes and acknowledgements count only in the term of their request (§5.1).
    const standing = candidate({ term: 3, votesGranted: [1, 2] });
    const leader = testServer(1, { role: 'leader', log: [1, 3] });

    const afterVote = stepWithMessage(standing, vote(2, 3));
    const afterSuccess = stepWithMessage(leader, testMessage.accepted({ term: 2, matchIndex: 2 }));

    expect(afterVote.server).toEqual(standing);
    expect(afterSuccess.server).toEqual(leader);
    expect([afterVote.rules, afterSuccess.rules]).toEqual([['ignoreOlderResponse'], ['ignoreOlderResponse']]);
  });
});

describe('starting an election', () => {
  test('a follower that hears from no leader starts an election', () => {
    // Without communication during the election timeout, it starts an election: new term, vote for itself (§5.2).
    const { server: after, rules } = stepElectionTimeout(testServer(3, { term: 4, leader: 1, votedFor: 2 }));

    expect(after).toMatchObject({ currentTerm: 5, role: 'candidate', votedFor: 3, votesGranted: [3], leader: null });
    expect(rules).toContain('beginElection');
  });

  test('a candidate requests votes from all other servers', () => {
    // It sends RequestVote to all other servers in parallel (Figure 2, Candidates; §5.2).
    const after = stepElectionTimeout(testServer(3, { term: 4 }));

    expect(sentMessages(after, 'RequestVote').map(({ from, to, term }) => [from, to, term])).toEqual([
      [3, 1, 5],
      [3, 2, 5],
      [3, 4, 5],
      [3, 5, 5],
    ]);
  });

  test('a candidate sends the index and term of its last entry', () => {
    // Voters compare logs, so the request carries the index and term of the last entry (§5.4.1).
    const after = stepElectionTimeout(testServer(1, { log: [1, 1, 2], term: 4 }));

    expect(sentMessages(after, 'RequestVote')[0]).toMatchObject({ lastLogIndex: 3, lastLogTerm: 2 });
  });

  test('an election restarts the election timer', () => {
    // A candidate waits one election timeout for the outcome (Figure 2, Candidates).
    expect(restartsElectionTimer(stepElectionTimeout(testServer(1)))).toBe(true);
  });

  test('an undecided election is followed by one in a newer term', () => {
    // After a split vote the candidate times out and starts another election in a new term (§5.2).
    const standing = candidate({ term: 3, votesGranted: [1, 2], votesRefused: [3] });

    const after = stepElectionTimeout(standing);

    expect(after.server).toMatchObject({ currentTerm: 4, role: 'candidate', votesGranted: [1], votesRefused: [] });
    expect(sentMessages(after, 'RequestVote')).toHaveLength(4);
    expect(after.rules).toContain('electAgain');
  });

  test('a leader has no election timeout', () => {
    // Only followers and candidates have an election timeout (Figure 2, Followers, Candidates).
    const leader = testServer(1, { role: 'leader', term: 2 });

    const { server: after, effects } = stepElectionTimeout(leader);

    expect(after).toEqual(leader);
    expect(effects).toEqual([]);
  });
});

describe('winning', () => {
  test.each([
    [3, 2],
    [4, 3],
    [5, 3],
    [6, 4],
    [7, 4],
    [8, 5],
    [9, 5],
  ])('in a cluster of %i, %i votes make a leader and one fewer does not', (of, needed) => {
    // A candidate wins with votes from a majority of all servers in the same term (§5.2).
    let standing = stepElectionTimeout(testServer(1, { of })).server;
    const roles = [standing.role];
    for (let from = 2; from <= needed; from++) {
      standing = stepWithMessage(standing, vote(1, from)).server;
      roles.push(standing.role);
    }

    expect(roles.indexOf('leader')).toBe(needed - 1);
  });

  test('a duplicated vote counts once', () => {
    // The network may duplicate a response; the majority is one of servers, not of messages (§5.2).
    const { server: after } = stepWithMessage(candidate({ votesGranted: [1, 2] }), vote(1, 2));

    expect(after).toMatchObject({ role: 'candidate', votesGranted: [1, 2] });
  });

  test('the vote of a server outside the configuration does not count', () => {
    // Only servers of the configuration count (§5.2, §6).
    const { server: after } = stepWithMessage(candidate({ votesGranted: [1, 2] }), vote(1, 8));

    expect(after.role).toBe('candidate');
  });

  test('a denied vote leaves the candidate waiting', () => {
    // A candidate remains one until it wins, another server wins, or it times out (§5.2).
    const after = stepThroughInputs(
      candidate(),
      [2, 3, 4, 5].map((from) => ({ type: 'receive', message: refusal(1, from) })),
    );

    expect(after).toMatchObject({ role: 'candidate', votesGranted: [1], votesRefused: [2, 3, 4, 5] });
  });

  test('a new leader sends heartbeats to all other servers at once', () => {
    // Heartbeats establish its authority and prevent new elections (Figure 2, Leaders; §5.2).
    const after = stepWithMessage(candidate({ log: [1], term: 2, votesGranted: [1, 2] }), vote(2, 3));

    const heartbeats = sentMessages(after, 'AppendEntries');
    expect(heartbeats.map(({ to }) => to)).toEqual([2, 3, 4, 5]);
    expect(heartbeats.every(({ entries, term }) => entries.length === 0 && term === 2)).toBe(true);
    expect(after.rules).toContain('winElection');
  });

  test('a new leader sets its heartbeat timer and stops its election timer', () => {
    // From now on it sends heartbeats periodically (Figure 2, Leaders; §5.2).
    const after = stepWithMessage(candidate({ votesGranted: [1, 2] }), vote(1, 3));

    expect(effectLabelsOf(after).filter((effect) => !effect.startsWith('send'))).toEqual([
      'clear election',
      'set heartbeat',
    ]);
  });

  test('votes that arrive after the election was won change nothing', () => {
    // An election is won once (§5.2).
    const leader = testServer(1, { role: 'leader', term: 1, votesGranted: [1, 2, 3] });

    const after = stepWithMessage(leader, vote(1, 4));

    expect(after.server).toEqual(leader);
    expect(after.effects).toEqual([]);
    expect(after.rules).toEqual(['ignoreLateVote']);
  });

  test('votes that arrive after the candidate became a follower do not make a leader', () => {
    // A server that became a follower again can no longer win that term (§5.2).
    const follower = testServer(1, { term: 1, votedFor: 1, leader: 2 });

    const { server: after } = stepAllVotes(follower, [3, 4, 5]);

    expect(after.role).toBe('follower');
  });

  function stepAllVotes(start: ReturnType<typeof testServer>, from: number[]) {
    return {
      server: stepThroughInputs(
        start,
        from.map((id) => ({ type: 'receive', message: vote(1, id) })),
      ),
    };
  }
});

describe('losing', () => {
  test('a candidate follows the leader of its term', () => {
    // Another server won: AppendEntries of the current term turns the candidate into a follower (§5.2).
    const after = stepWithMessage(candidate({ term: 3 }), testMessage.heartbeat({ from: 4, to: 1, term: 3 }));

    expect(after.server).toMatchObject({ role: 'follower', leader: 4, currentTerm: 3, votesGranted: [] });
    expect(after.rules).toContain('yieldToLeader');
  });

  test('a candidate that becomes a follower keeps its vote', () => {
    // votedFor belongs to the term, and the term has not changed (Figure 2, State).
    const { server: after } = stepWithMessage(
      candidate({ term: 3 }),
      testMessage.heartbeat({ from: 4, to: 1, term: 3 }),
    );

    expect(after.votedFor).toBe(1);
  });

  test('a candidate rejects the leader of an older term and remains a candidate', () => {
    // The candidate rejects a stale leader and remains a candidate (§5.2).
    const after = stepWithMessage(candidate({ term: 3 }), testMessage.heartbeat({ from: 4, to: 1, term: 2 }));

    expect(after.server.role).toBe('candidate');
    expect(onlySentMessage(after, 'AppendEntriesResponse')).toMatchObject({ success: false, term: 3 });
  });

  test('a candidate denies its vote to another candidate of its term', () => {
    // It voted for itself (§5.2).
    const after = stepWithMessage(candidate({ term: 3 }), testMessage.requestVote({ from: 4, to: 1, term: 3 }));

    expect(onlySentMessage(after, 'RequestVoteResponse').voteGranted).toBe(false);
    expect(after.rules).toContain('refuseSecondVote');
  });

  test('a leader denies its vote to a candidate of its term', () => {
    // A leader voted for itself too (§5.2).
    const after = stepWithMessage(
      testServer(1, { role: 'leader', term: 3 }),
      testMessage.requestVote({ from: 4, to: 1, term: 3 }),
    );

    expect(onlySentMessage(after, 'RequestVoteResponse').voteGranted).toBe(false);
    expect(after.server.role).toBe('leader');
  });
});

describe('voting', () => {
  test('the first candidate of a term gets the vote', () => {
    // First-come-first-served (Figure 2, RequestVote 2; §5.2).
    const after = stepWithMessage(testServer(2, { term: 3 }), testMessage.requestVote({ term: 3 }));

    expect(onlySentMessage(after, 'RequestVoteResponse')).toMatchObject({ voteGranted: true, term: 3, to: 1 });
    expect(after.server.votedFor).toBe(1);
  });

  test('the second candidate of a term does not', () => {
    // At most one vote per term (Figure 2, RequestVote 2; §5.2).
    const after = stepWithMessage(testServer(2, { term: 3, votedFor: 4 }), testMessage.requestVote({ term: 3 }));

    expect(onlySentMessage(after, 'RequestVoteResponse').voteGranted).toBe(false);
    expect(after.server.votedFor).toBe(4);
  });

  test('a candidate that has the vote gets it again', () => {
    // The response may have been lost, so a repeated request gets the same answer (Figure 2, RequestVote 2).
    const after = stepWithMessage(testServer(2, { term: 3, votedFor: 1 }), testMessage.requestVote({ term: 3 }));

    expect(onlySentMessage(after, 'RequestVoteResponse').voteGranted).toBe(true);
    expect(after.rules).toContain('grantVoteAgain');
  });

  test('a response names its request', () => {
    // This identifies delayed and duplicated responses (§5.5).
    const after = stepWithMessage(testServer(2), testMessage.requestVote({ term: 1, id: 77 }));

    expect(onlySentMessage(after, 'RequestVoteResponse').re).toBe(77);
  });

  test.each([
    ['a longer log of the same last term', [1, 1], [1, 1, 1], true],
    ['the same log', [1, 2], [1, 2], true],
    ['an empty log like the own', [], [], true],
    ['a shorter log of a newer last term', [1, 1, 1], [2], true],
    ['a shorter log of the same last term', [1, 1, 1], [1, 1], false],
    ['a longer log of an older last term', [1, 2], [1, 1, 1, 1], false],
    ['an empty log', [1], [], false],
  ])('a candidate with %s: voter %j, candidate %j, granted %s', (_, own, theirs, granted) => {
    // The later last term is more up to date; with equal last terms, the longer log. A voter denies its vote if its own
    // log is more up to date (§5.4.1).
    const after = stepWithMessage(
      testServer(2, { term: 5, log: own }),
      testMessage.requestVote({ term: 6, log: theirs }),
    );

    expect(onlySentMessage(after, 'RequestVoteResponse').voteGranted).toBe(granted);
    expect(after.rules.includes('refuseStaleLog')).toBe(!granted);
  });

  test('a vote denied because of a stale log is still available to others', () => {
    // The voter adopts the newer term but keeps its vote for that term (§5.4.1).
    const refused = stepWithMessage(
      testServer(2, { log: [1, 2] }),
      testMessage.requestVote({ from: 1, term: 3, log: [1] }),
    );

    const after = stepWithMessage(refused.server, testMessage.requestVote({ from: 3, term: 3, log: [1, 2] }));

    expect(refused.server).toMatchObject({ currentTerm: 3, votedFor: null });
    expect(after.server.votedFor).toBe(3);
  });
});

describe('the election timer of a follower', () => {
  const follower = testServer(2, { term: 3, log: [1, 3], votedFor: 3 });

  test('restarts when the current leader is heard', () => {
    // A follower that hears from its leader does not start an election (Figure 2, Followers; §5.2).
    const after = stepWithMessage(follower, testMessage.heartbeat({ term: 3, log: [1, 3] }));

    expect(restartsElectionTimer(after)).toBe(true);
    expect(after.rules).toContain('resetTimerByLeader');
    expect(after.server).toMatchObject({ role: 'follower', leader: 1 });
  });

  test('restarts when the current leader is heard, even if the consistency check fails', () => {
    // It is the current leader even if the follower's log lacks entries (Figure 2, Followers).
    const after = stepWithMessage(follower, testMessage.heartbeat({ term: 3, log: [1, 3, 3, 3] }));

    expect(restartsElectionTimer(after)).toBe(true);
    expect(after.rules).toContain('failConsistencyCheck');
  });

  test('restarts when a vote is granted', () => {
    // The candidate that got the vote needs time to win (Figure 2, Followers).
    const after = stepWithMessage(follower, testMessage.requestVote({ term: 4, log: [1, 3] }));

    expect(restartsElectionTimer(after)).toBe(true);
    expect(after.rules).toContain('resetTimerByVote');
  });

  test.each([
    ['a vote is refused for a stale log', testMessage.requestVote({ term: 4, log: [1] })],
    ['a vote is refused because it is given', testMessage.requestVote({ term: 3, log: [1, 3] })],
    ['a candidate of an older term asks', testMessage.requestVote({ term: 2, log: [1, 3] })],
    ['a leader of an older term is heard', testMessage.heartbeat({ term: 2, log: [1] })],
    ['a newer term is seen in an answer', testMessage.requestVoteResponse({ term: 9, voteGranted: false })],
  ])('keeps running when %s', (_, received) => {
    // Only the current leader and a granted vote restart the timer (Figure 2, Followers).
    expect(restartsElectionTimer(stepWithMessage(follower, received))).toBe(false);
  });

  test('keeps running when a newer term turns a candidate into a follower', () => {
    // A candidate's timer is already running; a leader has none, so it starts one (§5.1, §5.2).
    const after = stepWithMessage(
      candidate({ term: 3, log: [1, 3] }),
      testMessage.requestVote({ to: 1, from: 2, term: 4 }),
    );

    expect(after.server.role).toBe('follower');
    expect(restartsElectionTimer(after)).toBe(false);
  });
});
