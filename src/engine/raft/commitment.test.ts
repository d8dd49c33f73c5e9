import { describe, expect, test } from 'vitest';
import {
  appliedEntriesOf,
  clientRepliesOf,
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
import type { Message } from './message';
import type { RaftServer } from './server';

const leaderOf = (log: readonly Term[], words = {}) =>
  testServer(1, { role: 'leader', term: log.at(-1) ?? 1, log, ...words });
const accepted = (from: number, matchIndex: number, term: Term): Message =>
  testMessage.accepted({ from, matchIndex, term });
const indexesOf = (taken: Parameters<typeof appliedEntriesOf>[0]) => appliedEntriesOf(taken).map(({ index }) => index);

describe('a leader commits', () => {
  test.each([
    [3, 1],
    [4, 2],
    [5, 2],
    [6, 3],
    [7, 3],
    [9, 4],
  ])('in a cluster of %i, once %i other servers store the entry, and not before', (of, others) => {
    // An entry is committed once the leader that created it has replicated it on a majority of all servers (§5.3).
    let leader = leaderOf([2], { of });
    const commits = [leader.commitIndex];
    for (let from = 2; from < 2 + others; from++) {
      leader = stepWithMessage(leader, accepted(from, 1, 2)).server;
      commits.push(leader.commitIndex);
    }

    expect(commits.indexOf(1)).toBe(others);
  });

  test('an entry of its term that a majority stores', () => {
    // The highest index that a majority has matched and that belongs to the current term (Figure 2, Leaders).
    const leader = leaderOf([1, 1, 1, 1], { matchIndex: { 2: 4, 3: 2 } });

    const after = stepWithMessage(leader, accepted(4, 3, 1));

    expect(after.server.commitIndex).toBe(3);
    expect(after.rules).toContain('commitByCounting');
  });

  test('all entries before it too, including those of earlier leaders', () => {
    // Committing an entry commits all entries before it (§5.3, §5.4.2).
    const leader = leaderOf([1, 1, 2, 4], { matchIndex: { 2: 4 } });

    const after = stepWithMessage(leader, accepted(3, 4, 4));

    expect(after.server.commitIndex).toBe(4);
    expect(indexesOf(after)).toEqual([1, 2, 3, 4]);
    expect(after.rules).toContain('commitEarlier');
  });

  test('no entry of an older term by counting copies', () => {
    // Such an entry can still be overwritten, however many servers store it (§5.4.2, Figure 8).
    const leader = leaderOf([1, 2], { term: 4, matchIndex: { 2: 2 } });

    const after = stepWithMessage(leader, accepted(3, 2, 4));

    expect(after.server.commitIndex).toBe(0);
    expect(after.rules).toContain('holdBackOldTerm');
  });

  test('an entry once, however often it is acknowledged', () => {
    // Responses may be duplicated (§5.5).
    const once = stepWithMessage(leaderOf([1], { matchIndex: { 2: 1 } }), accepted(3, 1, 1));

    const again = stepThroughInputs(once.server, [
      { type: 'receive', message: accepted(3, 1, 1) },
      { type: 'receive', message: accepted(4, 1, 1) },
    ]);

    expect(once.server.commitIndex).toBe(1);
    expect([again.commitIndex, again.lastApplied]).toEqual([1, 1]);
  });

  test('nothing beyond what the acknowledged heartbeats cover', () => {
    // A success says that the logs agree up to the end of the request, not of the leader's log (§5.3).
    const leader = leaderOf([1, 1], { matchIndex: { 2: 1 }, nextIndex: { 2: 2 } });

    const after = stepWithMessage(leader, accepted(3, 1, 1));

    expect(after.server.commitIndex).toBe(1);
  });

  test('nothing on a rejection', () => {
    // A rejection says that the logs differ there (§5.3).
    const after = stepWithMessage(
      leaderOf([1], { matchIndex: { 2: 1 } }),
      testMessage.rejected({ term: 1, from: 3, prev: 1 }),
    );

    expect(after.server.commitIndex).toBe(0);
  });
});

describe('a leader', () => {
  test('tells followers its commitIndex', () => {
    // Each AppendEntries, heartbeats included, carries the leader's commitIndex (§5.3).
    const leader = leaderOf([1, 1], { commitIndex: 1, matchIndex: { 2: 2, 3: 1 } });

    const commits = [
      ...sentMessages(stepHeartbeat(leader), 'AppendEntries'),
      ...sentMessages(stepClientRequest(leader), 'AppendEntries'),
    ];

    expect(new Set(commits.map(({ leaderCommit }) => leaderCommit))).toEqual(new Set([1]));
  });

  test('applies committed entries in log order', () => {
    // lastApplied follows commitIndex one entry at a time (Figure 2, All Servers; §5.3).
    const after = stepWithMessage(leaderOf([1, 1, 1], { matchIndex: { 2: 3 } }), accepted(3, 3, 1));

    expect(indexesOf(after)).toEqual([1, 2, 3]);
    expect(after.server.lastApplied).toBe(3);
    expect(after.rules).toContain('applyCommitted');
  });

  test('responds to the client once its entry is applied, not before', () => {
    // The result is returned after the state machine has executed the command (Figure 2, Leaders; §5.3).
    const asked = stepClientRequest(leaderOf([1]), testCommand(7));
    const half = stepWithMessage(asked.server, accepted(2, 2, 1));
    const whole = stepWithMessage(half.server, accepted(3, 2, 1));

    expect([...clientRepliesOf(asked), ...clientRepliesOf(half)]).toEqual([]);
    expect(clientRepliesOf(whole)).toMatchObject([{ type: 'applied', entry: { index: 2, command: testCommand(7) } }]);
    expect(whole.effects.map(({ type }) => type).filter((type) => type !== 'send')).toEqual([
      'apply',
      'apply',
      'respond',
    ]);
    expect(whole.rules).toContain('respondAfterApply');
  });

  test('responds to several clients in log order', () => {
    // Entries are applied in order, so responses leave in order (§5.3).
    const asked = stepClientRequest(stepClientRequest(leaderOf([]), testCommand(1)).server, testCommand(2)).server;

    const after = stepWithMessage(stepWithMessage(asked, accepted(2, 2, 1)).server, accepted(3, 2, 1));

    expect(clientRepliesOf(after).map((reply) => reply.type === 'applied' && reply.entry.index)).toEqual([1, 2]);
  });

  test('does not respond for entries of earlier leaders', () => {
    // Only the leader that received the request responds (§8).
    const after = stepWithMessage(leaderOf([1, 2], { matchIndex: { 2: 2 } }), accepted(3, 2, 2));

    expect(indexesOf(after)).toEqual([1, 2]);
    expect(clientRepliesOf(after)).toEqual([]);
  });

  test('does not respond after losing leadership, when another leader commits the entry', () => {
    // It cannot tell whether the entry at that index is still the one it appended (§8).
    const asked = stepClientRequest(leaderOf([1]), testCommand(7)).server;

    const after = stepWithMessage(
      asked,
      testMessage.appendEntries({ from: 3, to: 1, term: 2, log: [1, 2], leaderCommit: 2 }),
    );

    expect(indexesOf(after)).toEqual([1, 2]);
    expect(clientRepliesOf(after)).toEqual([]);
  });

  test('reinitializes its per-server indexes after losing an election', () => {
    // nextIndex and matchIndex are reinitialized after each election (Figure 2, State).
    const deposed = stepWithMessage(
      leaderOf([1], { matchIndex: { 2: 1 } }),
      testMessage.requestVote({ from: 3, term: 2 }),
    ).server;

    const standing = { ...deposed, role: 'candidate', votedFor: 1, votesGranted: [1, 2] } as RaftServer;
    const again = stepWithMessage(
      standing,
      testMessage.requestVoteResponse({ from: 4, term: 2, voteGranted: true }),
    ).server;

    expect([deposed.nextIndex, deposed.matchIndex]).toEqual([[], []]);
    expect(again.matchIndex.slice(1)).toEqual([1, 0, 0, 0, 0]);
  });
});

describe('a new leader', () => {
  const elect = (noop: boolean) =>
    stepWithMessage(
      testServer(1, { role: 'candidate', term: 3, log: [1, 2], votesGranted: [1, 2], options: { noop } }),
      testMessage.requestVoteResponse({ from: 4, term: 3, voteGranted: true }),
    );

  test('with the option appends a no-op entry first', () => {
    // It learns which entries are committed without waiting for a command (§8).
    const after = elect(true);

    expect(after.server.log).toMatchObject({ index: 3, term: 3, command: { type: 'noop' } });
    expect(sentMessages(after, 'AppendEntries').every(({ entries }) => entries.length === 1)).toBe(true);
    expect(after.rules).toContain('appendNoop');
  });

  test('with the option commits earlier terms as soon as a majority stores its own entry', () => {
    // The no-op belongs to the current term, so its copies count (§5.4.2, §8).
    const after = stepThroughInputs(elect(true).server, [
      { type: 'receive', message: accepted(2, 3, 3) },
      { type: 'receive', message: accepted(4, 3, 3) },
    ]);

    expect(after.commitIndex).toBe(3);
  });

  test('without the option appends nothing', () => {
    // The basic protocol of section 5 has no no-op.
    expect(termsOf(elect(false).server.log)).toEqual([1, 2]);
  });
});

describe('a follower', () => {
  const follower = (log: readonly Term[], words = {}) => testServer(2, { term: 5, log, ...words });

  test('commits and applies what the leader committed', () => {
    // A follower applies an entry to its state machine once it learns that the entry is committed (§5.3).
    const after = stepWithMessage(
      follower([1, 5, 5]),
      testMessage.heartbeat({ term: 5, log: [1, 5, 5], leaderCommit: 2 }),
    );

    expect(after.server).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    expect(indexesOf(after)).toEqual([1, 2]);
    expect(after.rules).toContain('followCommit');
  });

  test('commits new entries with the request that delivers them', () => {
    // leaderCommit may cover entries of the same request (Figure 2, AppendEntries 5).
    const after = stepWithMessage(follower([1]), testMessage.appendEntries({ term: 5, log: [1, 5], leaderCommit: 2 }));

    expect(indexesOf(after)).toEqual([1, 2]);
  });

  test('commits no further than the last new entry', () => {
    // commitIndex is the lesser of leaderCommit and the index of the last new entry (Figure 2, AppendEntries 5).
    const request = testMessage.appendEntries({ term: 5, log: [1, 5, 5, 5], count: 2, leaderCommit: 4 });

    expect(stepWithMessage(follower([]), request).server.commitIndex).toBe(2);
  });

  test('commits none of its own entries beyond those that the request confirms', () => {
    // Entries that the leader has not confirmed may conflict with the leader's log (Figure 2, AppendEntries 5).
    const strange = follower([1, 2, 2]);

    const after = stepWithMessage(
      strange,
      testMessage.appendEntries({ term: 5, log: [1, 5, 5], count: 1, leaderCommit: 3 }),
    );

    expect(after.server.commitIndex).toBe(1);
    expect(termsOf(after.server.log)).toEqual([1, 2, 2]);
  });

  test('commits nothing when the consistency check fails', () => {
    // A rejected request confirms nothing (Figure 2, AppendEntries 2, 5).
    const after = stepWithMessage(follower([1, 2]), testMessage.heartbeat({ term: 5, log: [1, 5], leaderCommit: 2 }));

    expect(after.server.commitIndex).toBe(0);
  });

  test('never moves commitIndex back', () => {
    // A delayed request with a smaller leaderCommit changes nothing (Figure 2, State).
    const before = follower([5, 5], { commitIndex: 2 });

    const after = stepWithMessage(before, testMessage.heartbeat({ term: 5, log: [5, 5], leaderCommit: 1 }));

    expect(after.server).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    expect(indexesOf(after)).toEqual([]);
  });

  test('applies no entry twice', () => {
    // lastApplied marks the state machine's position (Figure 2, All Servers).
    const before = follower([5, 5, 5], { commitIndex: 2 });

    const after = stepWithMessage(before, testMessage.heartbeat({ term: 5, log: [5, 5, 5], leaderCommit: 3 }));

    expect(indexesOf(after)).toEqual([3]);
  });
});

describe('Figure 8', () => {
  /** S1 leads term 4 and has replicated its entry of term 2 on a majority. */
  const toMajority = () =>
    stepThroughInputs(testServer(1, { role: 'leader', term: 4, log: [1, 2], matchIndex: { 2: 2 } }), [
      { type: 'receive', message: accepted(3, 2, 4) },
    ]);

  test('(c), (d): an entry of term 2 on a majority is not committed and can be overwritten', () => {
    // S5 can still win an election with its later last term, and replace the entry (§5.4.2, Figure 8).
    const leader = toMajority();
    const voters = [2, 3, 4].map((id) => testServer(id, { term: 4, log: id === 4 ? [1] : [1, 2] }));

    const votes = voters.map((voter) =>
      stepWithMessage(voter, testMessage.requestVote({ from: 5, term: 5, log: [1, 3] })),
    );
    const replaced = stepWithMessage(
      votes[0].server,
      testMessage.appendEntries({ from: 5, term: 5, log: [1, 3], prev: 1 }),
    );

    expect(leader.commitIndex).toBe(0);
    expect(votes.map((vote) => onlySentMessage(vote, 'RequestVoteResponse').voteGranted)).toEqual([true, true, true]);
    expect(termsOf(replaced.server.log)).toEqual([1, 3]);
  });

  test('(e): an entry of term 4 on a majority commits both, and S5 can no longer win', () => {
    // An entry of the leader's own term makes everything before it safe too (§5.4.2, Figure 8).
    const asked = stepClientRequest(toMajority()).server;

    const after = stepThroughInputs(asked, [
      { type: 'receive', message: accepted(2, 3, 4) },
      { type: 'receive', message: accepted(3, 3, 4) },
    ]);
    const votes = [2, 3].map((id) =>
      stepWithMessage(testServer(id, { log: [1, 2, 4] }), testMessage.requestVote({ from: 5, term: 5, log: [1, 3] })),
    );

    expect(after.commitIndex).toBe(3);
    expect(votes.map((vote) => onlySentMessage(vote, 'RequestVoteResponse').voteGranted)).toEqual([false, false]);
  });
});
