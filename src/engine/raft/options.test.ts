import { describe, expect, test } from 'vitest';
import {
  onlySentMessage,
  sentMessages,
  stepElectionTimeout,
  stepThroughInputs,
  stepWithMessage,
  termsOf,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import { defaultRaftOptions, isRuleDisabled, RULE_SWITCHES, type RuleSwitch } from './options';

const off = (rule: RuleSwitch) => ({ off: [rule] });

test('real Raft has no rule switched off', () => {
  expect(RULE_SWITCHES.filter((rule) => isRuleDisabled(defaultRaftOptions(), rule))).toEqual([]);
});

// What a server does with each rule, and what goes wrong without it.
describe('without the rule', () => {
  test('voteTwice: a second candidate gets a vote of the same term', () => {
    // (§5.2)
    const grants = [{}, off('voteTwice')].map((options) => {
      const after = stepWithMessage(
        testServer(2, { term: 3, votedFor: 4, options }),
        testMessage.requestVote({ term: 3 }),
      );
      return onlySentMessage(after, 'RequestVoteResponse').voteGranted;
    });

    expect(grants).toEqual([false, true]);
  });

  test('noElectionRestriction: a candidate with a stale log gets a vote', () => {
    // (§5.4.1)
    const grants = [{}, off('noElectionRestriction')].map((options) => {
      const after = stepWithMessage(
        testServer(2, { log: [1, 2], options }),
        testMessage.requestVote({ term: 3, log: [1] }),
      );
      return onlySentMessage(after, 'RequestVoteResponse').voteGranted;
    });

    expect(grants).toEqual([false, true]);
  });

  test('commitOldTerm: an entry of an older term is committed by counting copies', () => {
    // (§5.4.2)
    const commits = [{}, off('commitOldTerm')].map((options) => {
      const leader = testServer(1, { role: 'leader', term: 4, log: [1, 2], matchIndex: { 2: 2 }, options });
      return stepWithMessage(leader, testMessage.accepted({ from: 3, term: 4, matchIndex: 2 })).server.commitIndex;
    });

    expect(commits).toEqual([0, 2]);
  });

  test("noConsistencyCheck: entries are appended to a different log than the leader's", () => {
    // (§5.3)
    const logs = [{}, off('noConsistencyCheck')].map((options) => {
      const request = testMessage.appendEntries({ term: 3, log: [1, 3, 3], prev: 2 });
      return termsOf(stepWithMessage(testServer(2, { log: [1, 2], options }), request).server.log);
    });

    expect(logs).toEqual([
      [1, 2],
      [1, 2, 3],
    ]);
  });

  test('commitNoMin: a follower commits entries that the leader has not confirmed', () => {
    // (Figure 2, AppendEntries 5)
    const commits = [{}, off('commitNoMin')].map((options) => {
      const request = testMessage.appendEntries({ term: 3, log: [1, 3], count: 1, leaderCommit: 2 });
      return stepWithMessage(testServer(2, { log: [1, 2], options }), request).server.commitIndex;
    });

    expect(commits).toEqual([1, 2]);
  });

  test('acceptStaleLeader: a follower stores the entries of a deposed leader and confirms them', () => {
    // (§5.1)
    const answers = [{}, off('acceptStaleLeader')].map((options) => {
      const request = testMessage.appendEntries({ term: 1, log: [1] });
      return onlySentMessage(stepWithMessage(testServer(2, { term: 2, options }), request), 'AppendEntriesResponse');
    });

    expect(answers).toMatchObject([
      { success: false, term: 2 },
      { success: true, term: 1, matchIndex: 1 },
    ]);
  });

  test('acceptStaleLeader: the stale leader is still not followed', () => {
    const accepting = testServer(2, { term: 2, leader: 3, options: off('acceptStaleLeader') });

    expect(stepWithMessage(accepting, testMessage.heartbeat({ term: 1 })).server.leader).toBe(3);
  });

  test('quorumHalf: half of four servers elect a leader and commit', () => {
    // (§5.2)
    const words = { of: 4, options: off('quorumHalf') };
    const granted = testMessage.requestVoteResponse({ term: 1, voteGranted: true });

    const elected = stepWithMessage(stepElectionTimeout(testServer(1, words)).server, granted).server;
    const committed = stepThroughInputs(testServer(1, { role: 'leader', log: [1], ...words }), [
      { type: 'receive', message: testMessage.accepted({ term: 1, matchIndex: 1 }) },
    ]);

    expect([elected.role, committed.commitIndex]).toEqual(['leader', 1]);
  });

  test.each(['voteTwice', 'noElectionRestriction', 'acceptStaleLeader'] as const)(
    '%s: a leader does not follow another leader of its term',
    (rule) => {
      const leader = testServer(1, { role: 'leader', log: [1], options: off(rule) });

      const after = stepWithMessage(leader, testMessage.heartbeat({ from: 2, to: 1, term: 1 }));

      expect(after.server).toEqual(leader);
      expect(sentMessages(after, 'AppendEntriesResponse')).toEqual([]);
    },
  );
});
