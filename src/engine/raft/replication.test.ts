import { describe, expect, test } from 'vitest';
import {
  effectLabelsOf,
  logWithTerms,
  onlySentMessage,
  sentMessages,
  stepClientRequest,
  stepHeartbeat,
  stepThroughInputs,
  stepWithMessage,
  termsOf,
  testCommand,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import type { Term } from './log';
import type { RaftServer } from './server';

const leaderOf = (log: readonly Term[], words = {}) =>
  testServer(1, { role: 'leader', term: log.at(-1) ?? 1, log, ...words });

describe('a leader that receives a command', () => {
  test('appends it as a new entry of its term', () => {
    // The entry stores the command and the term in which the leader received it (§5.3).
    const { server: after, rules } = stepClientRequest(leaderOf([1, 1, 4]), testCommand(9));

    expect(after.log).toMatchObject({ index: 4, term: 4, command: testCommand(9) });
    expect(rules).toContain('acceptCommand');
  });

  test('sends it to all other servers at once', () => {
    // The new entry is sent to all other servers in parallel (§5.3).
    const after = stepClientRequest(leaderOf([1]), testCommand(9));

    const requests = sentMessages(after, 'AppendEntries');
    expect(requests.map(({ to }) => to)).toEqual([2, 3, 4, 5]);
    expect(requests.every(({ entries }) => entries.length === 1 && entries[0] === after.server.log)).toBe(true);
  });

  test('includes the index and term of the preceding entry', () => {
    // The index and term of the preceding entry let the follower check that the logs agree (§5.3).
    const [request] = sentMessages(stepClientRequest(leaderOf([1, 1, 4])), 'AppendEntries');

    expect(request).toMatchObject({ prevLogIndex: 3, prevLogTerm: 4, term: 4 });
  });

  test('includes index 0 and term 0 before the first entry', () => {
    // All logs agree at index 0 (§5.3).
    const [request] = sentMessages(stepClientRequest(leaderOf([], { term: 2 })), 'AppendEntries');

    expect(request).toMatchObject({ prevLogIndex: 0, prevLogTerm: 0 });
  });

  test('counts its own copy at once', () => {
    // A leader's own match is its last index.
    const { server: after } = stepClientRequest(leaderOf([1, 1]));

    expect([after.matchIndex[1], after.nextIndex[1]]).toEqual([3, 4]);
  });
});

describe('a leader', () => {
  test('sends heartbeats to all other servers at each interval', () => {
    // Empty AppendEntries prevent elections (Figure 2, Leaders; §5.2).
    const after = stepHeartbeat(leaderOf([1, 1]));

    const heartbeats = sentMessages(after, 'AppendEntries');
    expect(heartbeats.map(({ to, entries }) => [to, entries.length])).toEqual([2, 3, 4, 5].map((to) => [to, 0]));
    expect(effectLabelsOf(after)).toContain('set heartbeat');
    expect(after.rules).toContain('heartbeat');
  });

  test('sends a server the entries from its nextIndex on', () => {
    // A server whose nextIndex is not beyond the last entry receives the entries from there (Figure 2, Leaders).
    const after = stepHeartbeat(leaderOf([1, 1, 2, 2], { nextIndex: { 3: 2 } }));

    const toS3 = sentMessages(after, 'AppendEntries').find(({ to }) => to === 3);
    expect(toS3).toMatchObject({ prevLogIndex: 1, prevLogTerm: 1 });
    expect(toS3?.entries.map(({ index }) => index)).toEqual([2, 3, 4]);
    expect(after.rules).toContain('sendEntries');
  });

  test('retries unanswered requests', () => {
    // The leader retries indefinitely until all servers store all entries (§5.3, §5.5).
    let leader = stepClientRequest(leaderOf([1])).server;
    const repeats: number[][] = [];
    for (let i = 0; i < 3; i++) {
      const after = stepHeartbeat(leader);
      repeats.push(sentMessages(after, 'AppendEntries').flatMap(({ entries }) => entries.map(({ index }) => index)));
      leader = after.server;
    }

    expect(repeats).toEqual([
      [2, 2, 2, 2],
      [2, 2, 2, 2],
      [2, 2, 2, 2],
    ]);
  });

  test('starts with nextIndex after its last entry and matchIndex 0', () => {
    // It assumes that the other logs match its own, and has no confirmation yet (Figure 2, State; §5.3).
    const standing = testServer(1, { role: 'candidate', term: 3, log: [1, 2], votesGranted: [1, 2] });

    const after = stepWithMessage(standing, testMessage.requestVoteResponse({ term: 3, from: 4, voteGranted: true }));

    expect(after.server.nextIndex.slice(1)).toEqual([3, 3, 3, 3, 3]);
    expect(after.server.matchIndex.slice(1)).toEqual([2, 0, 0, 0, 0]);
    expect(after.rules).toContain('initLeader');
  });

  test('advances matchIndex and nextIndex to what a server has stored', () => {
    // On success both indexes are updated for that server only (Figure 2, Leaders).
    const after = stepWithMessage(
      leaderOf([1, 1, 1], { nextIndex: { 2: 2 } }),
      testMessage.accepted({ term: 1, matchIndex: 3 }),
    );

    expect([after.server.matchIndex[2], after.server.nextIndex[2]]).toEqual([3, 4]);
    expect([after.server.matchIndex[3], after.server.nextIndex[3]]).toEqual([0, 4]);
    expect(after.rules).toContain('advanceMatch');
  });

  test('ignores a success older than another', () => {
    // Responses may be delayed, duplicated and reordered; a known match remains known (§5.3, §5.5).
    const leader = leaderOf([1, 1, 1], { matchIndex: { 2: 3 }, ackedStamp: { 2: 1 } });

    const after = stepWithMessage(leader, testMessage.accepted({ term: 1, matchIndex: 1 }));

    expect(after.server).toEqual(leader);
    expect(after.rules).toEqual(['ignoreStaleResponse']);
  });

  test('decrements nextIndex when the consistency check fails, and retries', () => {
    // On a rejection the leader decrements nextIndex and retries AppendEntries (Figure 2, Leaders; §5.3).
    const after = stepWithMessage(leaderOf([1, 1, 2, 2]), testMessage.rejected({ term: 2, prev: 4 }));

    expect(after.server.nextIndex[2]).toBe(4);
    expect(onlySentMessage(after, 'AppendEntries')).toMatchObject({ to: 2, prevLogIndex: 3, prevLogTerm: 2 });
    expect(after.rules).toContain('stepBack');
  });

  test('decrements nextIndex once for a duplicated rejection', () => {
    // The second copy responds to a request that is no longer the latest (§5.5).
    const twice = testMessage.rejected({ term: 2, prev: 4 });

    const once = stepWithMessage(leaderOf([1, 1, 2, 2]), twice);
    const again = stepWithMessage(once.server, twice);

    expect(again.server).toEqual(once.server);
    expect(again.effects).toEqual([]);
  });

  test('never moves nextIndex back below a known match', () => {
    // matchIndex is certain, so a rejection that contradicts it is a delayed one.
    const leader = leaderOf([1, 1, 2], { nextIndex: { 2: 3 }, matchIndex: { 2: 2 }, ackedStamp: { 2: 1 } });

    const after = stepWithMessage(leader, testMessage.rejected({ term: 2, prev: 2 }));

    expect(after.server).toEqual(leader);
    expect(after.rules).toEqual(['ignoreStaleResponse']);
  });

  test('ignores responses from outside the configuration', () => {
    // Only copies on servers of the configuration count (§5.3, §6).
    const leader = leaderOf([1], { options: { pipeline: true } });

    const accepted = stepWithMessage(leader, testMessage.accepted({ term: 1, from: 8, matchIndex: 1 }));
    const rejected = stepWithMessage(leader, testMessage.rejected({ term: 1, from: 8, prev: 1 }));

    expect(accepted.server).toEqual(leader);
    expect([...accepted.effects, ...rejected.effects]).toEqual([]);
  });

  test('continues with the others while one server is slow', () => {
    // A slow server does not slow down the others (§2, §5.3).
    let leader = stepClientRequest(leaderOf([1])).server;
    leader = stepWithMessage(leader, testMessage.accepted({ term: 1, from: 3, matchIndex: 2 })).server;

    const after = stepClientRequest(leader, testCommand(2));

    expect(sentMessages(after, 'AppendEntries').map(({ to, entries }) => [to, entries.length])).toEqual([[3, 1]]);
  });

  test('sends the remaining entries once the first are acknowledged', () => {
    // While the last index is not below nextIndex, the leader sends entries (Figure 2, Leaders).
    const leader = leaderOf([1, 1, 1, 1, 1], { nextIndex: { 2: 1 }, options: { batchMax: 2 } });

    const first = sentMessages(stepHeartbeat(leader), 'AppendEntries').find(({ to }) => to === 2);
    const next = stepWithMessage(stepHeartbeat(leader).server, testMessage.accepted({ term: 1, matchIndex: 2 }));

    expect(first?.entries.map(({ index }) => index)).toEqual([1, 2]);
    expect(onlySentMessage(next, 'AppendEntries').entries.map(({ index }) => index)).toEqual([3, 4]);
  });
});

describe('the pipeline option', () => {
  test('off: a second command waits until the first is acknowledged', () => {
    const once = stepClientRequest(leaderOf([1]), testCommand(1)).server;

    const waiting = stepClientRequest(once, testCommand(2));
    const acknowledged = stepWithMessage(waiting.server, testMessage.accepted({ term: 1, matchIndex: 2 }));

    expect(sentMessages(waiting, 'AppendEntries')).toEqual([]);
    expect(onlySentMessage(acknowledged, 'AppendEntries')).toMatchObject({ to: 2, prevLogIndex: 2 });
  });

  test('on: a second command is sent at once', () => {
    const once = stepClientRequest(leaderOf([1], { options: { pipeline: true } }), testCommand(1)).server;

    const [request] = sentMessages(stepClientRequest(once, testCommand(2)), 'AppendEntries');

    expect(request.prevLogIndex).toBe(2);
    expect(request.entries.map(({ index }) => index)).toEqual([3]);
  });

  test('on: after a lost message the leader resumes at nextIndex', () => {
    // The entries sent ahead fail the consistency check, which says nothing about the entries before them (§5.3).
    const leader = leaderOf([1, 1, 1], { nextIndex: { 2: 2 }, sentIndex: { 2: 3 }, options: { pipeline: true } });

    const after = stepWithMessage(leader, testMessage.rejected({ term: 1, prev: 2 }));

    expect(after.server.nextIndex[2]).toBe(2);
    expect(onlySentMessage(after, 'AppendEntries')).toMatchObject({ prevLogIndex: 1 });
  });
});

describe('the conflict hint of a rejection', () => {
  const hinted = { conflictHint: true };
  const refuse = (follower: readonly Term[], log: readonly Term[], prev: number) =>
    onlySentMessage(
      stepWithMessage(
        testServer(2, { term: 9, log: follower, options: hinted }),
        testMessage.appendEntries({ term: 9, log, prev }),
      ),
      'AppendEntriesResponse',
    );
  const follow = (log: readonly Term[], conflict: { term: number; index: number }, prev = log.length) =>
    stepWithMessage(
      testServer(1, { role: 'leader', term: 9, log, options: hinted }),
      testMessage.rejected({ term: 9, prev, conflict }),
    ).server.nextIndex[2];

  test('is given only with the option on', () => {
    // The basic protocol decrements nextIndex one by one (§5.3).
    const after = stepWithMessage(
      testServer(2, { term: 9, log: [1] }),
      testMessage.heartbeat({ term: 9, log: [1, 2] }),
    );

    expect(onlySentMessage(after, 'AppendEntriesResponse').conflict).toBeNull();
  });

  test('names the end of a log that is too short', () => {
    // There is no conflicting entry, only missing ones (end of §5.3).
    expect(refuse([1, 1], [1, 1, 2, 2, 2], 5).conflict).toEqual({ term: 0, index: 3 });
    expect(follow([1, 1, 2, 2, 2], { term: 0, index: 3 })).toBe(3);
  });

  test('names the conflicting term and its first index', () => {
    // The rejection includes the term of the conflicting entry and the first index stored for it (end of §5.3).
    expect(refuse([1, 2, 2, 2], [1, 3, 3, 3], 4).conflict).toEqual({ term: 2, index: 2 });
  });

  test('skips a term that the leader does not have', () => {
    // One rejection per conflicting term instead of one per entry (end of §5.3).
    expect(follow([1, 3, 3, 3], { term: 2, index: 2 })).toBe(2);
  });

  test('moves to the end of a term that the leader has too', () => {
    // Where both logs have entries of a term, these agree as far as both go (§5.3, Log Matching).
    expect(follow([1, 2, 2, 3, 3, 3], { term: 2, index: 2 })).toBe(4);
  });

  test('never moves nextIndex back below a known match', () => {
    // matchIndex is certain, whatever a delayed hint says.
    const words = { nextIndex: { 2: 5 }, matchIndex: { 2: 2 }, options: hinted };
    const leader = testServer(1, { role: 'leader', term: 9, log: [1, 1, 1, 1], ...words });

    const after = stepWithMessage(leader, testMessage.rejected({ term: 9, prev: 4, conflict: { term: 0, index: 1 } }));

    expect(after.server.nextIndex[2]).toBe(3);
  });

  test('never moves nextIndex forward', () => {
    // An invalid hint still moves nextIndex back by one.
    expect(follow([1, 1, 1], { term: 0, index: 9 })).toBe(3);
  });
});

describe('a follower that receives entries', () => {
  const follower = (log: readonly Term[], words = {}) => testServer(2, { term: 5, log, ...words });
  const logAfter = (start: RaftServer, words: Parameters<typeof testMessage.appendEntries>[0]) =>
    termsOf(stepWithMessage(start, testMessage.appendEntries(words)).server.log);

  test('rejects them if its log ends before prevLogIndex', () => {
    // Without an entry at prevLogIndex nothing is appended (Figure 2, AppendEntries 2; §5.3).
    const after = stepWithMessage(follower([1]), testMessage.appendEntries({ term: 5, log: [1, 1, 5], prev: 2 }));

    expect(onlySentMessage(after, 'AppendEntriesResponse')).toMatchObject({
      success: false,
      prevLogIndex: 2,
      matchIndex: 0,
    });
    expect(termsOf(after.server.log)).toEqual([1]);
    expect(after.rules).toContain('failConsistencyCheck');
  });

  test('rejects them if its entry at prevLogIndex has another term', () => {
    // The entry at prevLogIndex must have prevLogTerm (Figure 2, AppendEntries 2; §5.3).
    const after = stepWithMessage(follower([1, 2]), testMessage.appendEntries({ term: 5, log: [1, 3, 5], prev: 2 }));

    expect(onlySentMessage(after, 'AppendEntriesResponse').success).toBe(false);
    expect(termsOf(after.server.log)).toEqual([1, 2]);
  });

  test('accepts the very first entry', () => {
    // All logs agree before their first entry (§5.3).
    const after = stepWithMessage(follower([]), testMessage.appendEntries({ term: 5, log: [5] }));

    expect(onlySentMessage(after, 'AppendEntriesResponse')).toMatchObject({ success: true, matchIndex: 1 });
  });

  test('appends missing entries', () => {
    // New entries are appended after the existing ones (Figure 2, AppendEntries 4).
    const after = stepWithMessage(follower([1, 1]), testMessage.appendEntries({ term: 5, log: [1, 1, 5, 5], prev: 2 }));

    expect(after.server.log).toBe(logWithTerms([1, 1, 5, 5]));
    expect(after.rules).toContain('appendEntries');
  });

  test('deletes a conflicting entry and all that follow it', () => {
    // Same index, different term: delete that entry and all that follow it (Figure 2, AppendEntries 3; §5.3).
    const after = stepWithMessage(follower([1, 2, 2, 2]), testMessage.appendEntries({ term: 5, log: [1, 3], prev: 1 }));

    expect(termsOf(after.server.log)).toEqual([1, 3]);
    expect(after.rules).toEqual(expect.arrayContaining(['truncateConflict', 'appendEntries']));
  });

  test('keeps the entries before the conflict', () => {
    // Deletion starts at the first conflict, not at prevLogIndex (Figure 2, AppendEntries 3).
    const before = follower([1, 1, 2]);

    const after = stepWithMessage(before, testMessage.appendEntries({ term: 5, log: [1, 1, 3] }));

    expect(termsOf(after.server.log)).toEqual([1, 1, 3]);
    expect(after.server.log.previous).toBe(before.log.previous);
    expect(after.rules).toContain('keepEntries');
  });

  test('deletes nothing for a delayed request with fewer entries', () => {
    // Existing entries stay, and so do those after them (Figure 2, AppendEntries 3-4).
    expect(logAfter(follower([1, 5, 5, 5]), { term: 5, log: [1, 5], prev: 1 })).toEqual([1, 5, 5, 5]);
  });

  test('deletes nothing for a heartbeat with an old prevLogIndex', () => {
    // Without entries there is no conflict, wherever prevLogIndex is (Figure 2, AppendEntries 3).
    const after = stepWithMessage(
      follower([1, 5, 5, 5]),
      testMessage.appendEntries({ term: 5, log: [1, 5], prev: 1, count: 0 }),
    );

    expect(termsOf(after.server.log)).toEqual([1, 5, 5, 5]);
    expect(after.rules).toContain('acceptHeartbeat');
  });

  test('answers a duplicated request like the first', () => {
    // Requests are idempotent: the follower has the entries and only responds (§5.5).
    const request = testMessage.appendEntries({ term: 5, log: [1, 5, 5], prev: 1 });
    const once = stepWithMessage(follower([1]), request);

    const twice = stepWithMessage(once.server, request);

    expect(twice.server).toEqual(once.server);
    expect(sentMessages(twice, 'AppendEntriesResponse')).toEqual(sentMessages(once, 'AppendEntriesResponse'));
    expect(twice.rules).not.toContain('appendEntries');
  });

  test("reports how far its log matches the leader's, not how long it is", () => {
    // The response confirms prevLogIndex and this request's entries, nothing after them (§5.3).
    const after = stepWithMessage(follower([1, 5, 5, 5]), testMessage.appendEntries({ term: 5, log: [1, 5], prev: 1 }));

    expect(onlySentMessage(after, 'AppendEntriesResponse').matchIndex).toBe(2);
  });

  test('responds with the id of the request', () => {
    // Responses may overtake one another, so each names its request.
    const after = stepWithMessage(follower([]), testMessage.appendEntries({ term: 5, id: 31, log: [5] }));

    expect(onlySentMessage(after, 'AppendEntriesResponse')).toMatchObject({ re: 31, from: 2, to: 1, term: 5 });
  });
});

describe('log repair', () => {
  /** Exchanges messages until the leader has nothing more to send. Returns the follower and the number of requests. */
  function talk(leader: RaftServer, follower: RaftServer): { follower: RaftServer; requests: number } {
    let requests = sentMessages(stepHeartbeat(leader), 'AppendEntries').filter(({ to }) => to === follower.id);
    let current = stepHeartbeat(leader).server;
    let reached = follower;
    let count = 0;
    while (requests.length > 0) {
      count++;
      const heard = stepWithMessage(reached, requests[0]);
      reached = heard.server;
      const answered = stepWithMessage(current, onlySentMessage(heard, 'AppendEntriesResponse'));
      current = answered.server;
      requests = sentMessages(answered, 'AppendEntries');
    }
    return { follower: reached, requests: count };
  }

  const leaderLog = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
  const followers: [string, Term[], number, number][] = [
    ['a: one entry missing', [1, 1, 1, 4, 4, 5, 5, 6, 6], 2, 2],
    ['b: many entries missing', [1, 1, 1, 4], 7, 2],
    ['c: one entry too many', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], 1, 1],
    ['d: entries of a later term', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], 1, 1],
    ['e: missing and strange entries', [1, 1, 1, 4, 4, 4, 4], 6, 3],
    ['f: strange entries of two terms', [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], 8, 3],
  ];

  test.each(followers)('makes follower %s of Figure 7 match the leader', (_, log, oneByOne, withHint) => {
    // The leader brings each follower's log into agreement with its own: it finds the last entry on which both agree
    // and sends what follows. Heartbeats start this; no special action is needed (§5.3, Figure 7).
    const newLeader = (options = {}) => testServer(9, { of: 9, role: 'leader', term: 8, log: leaderLog, options });

    const plain = talk(newLeader({ batchMax: 20 }), testServer(2, { of: 9, term: 8, log }));
    const hinted = talk(
      newLeader({ batchMax: 20, conflictHint: true }),
      testServer(2, { of: 9, term: 8, log, options: { conflictHint: true } }),
    );

    for (const { follower } of [plain, hinted]) {
      expect(termsOf(follower.log).slice(0, 10)).toEqual(leaderLog);
    }
    expect([plain.requests, hinted.requests]).toEqual([oneByOne, withHint]);
  });

  test('removes extra entries as soon as one conflicts', () => {
    // The entries of term 7 in Figure 7 (d) are replaced when the leader appends its next entry (§5.3).
    const leader = stepClientRequest(testServer(9, { of: 9, role: 'leader', term: 8, log: leaderLog })).server;

    const { follower } = talk(leader, testServer(2, { of: 9, term: 8, log: [...leaderLog, 7, 7] }));

    expect(termsOf(follower.log)).toEqual([...leaderLog, 8]);
  });

  test('a leader never deletes or overwrites entries of its own log', () => {
    // It only appends, whatever messages it receives in its term (§5.3, Leader Append-Only).
    const leader = leaderOf([1, 1, 2]);

    const after = stepThroughInputs(leader, [
      { type: 'receive', message: testMessage.appendEntries({ term: 2, from: 3, to: 1, log: [1, 2, 2] }) },
      { type: 'receive', message: testMessage.rejected({ term: 2, prev: 3 }) },
      { type: 'receive', message: testMessage.accepted({ term: 2, from: 3, matchIndex: 1 }) },
      { type: 'clientRequest', command: testCommand(1) },
      { type: 'heartbeatTimeout' },
    ]);

    expect(after.log.previous).toBe(leader.log);
  });
});
