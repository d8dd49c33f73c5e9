import { describe, expect, test } from 'vitest';
import {
  effectLabelsOf,
  onlySentMessage,
  sentMessages,
  stepElectionTimeout,
  stepWithMessage,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import type { PreVote, PreVoteResponse } from './message';

const options = { preVote: true };
const MINIMUM = 150_000;

const preVote = (words: Partial<PreVote> = {}): PreVote => ({
  type: 'PreVote',
  id: 1,
  from: 1,
  to: 2,
  term: 1,
  nextTerm: 2,
  lastLogIndex: 0,
  lastLogTerm: 0,
  ...words,
});
const answer = (words: Partial<PreVoteResponse> = {}): PreVoteResponse => ({
  type: 'PreVoteResponse',
  id: 1,
  from: 2,
  to: 1,
  term: 1,
  nextTerm: 2,
  voteGranted: true,
  re: 1,
  ...words,
});
const asking = (words = {}) =>
  testServer(1, { role: 'precandidate', term: 1, votesGranted: [1], options, electionMin: MINIMUM, ...words });

describe('a server whose election timer expires', () => {
  const asked = stepElectionTimeout(testServer(1, { term: 1, log: [1], options }));

  test('asks the others whether it could win before it starts an election', () => {
    // Pre-Vote comes first: would the others vote for me in the next term? (D§9.6)
    expect(sentMessages(asked, 'PreVote').map(({ to }) => to)).toEqual([2, 3, 4, 5]);
    expect(sentMessages(asked, 'PreVote')[0]).toMatchObject({ term: 1, nextTerm: 2, lastLogIndex: 1, lastLogTerm: 1 });
    expect(asked.server.role).toBe('precandidate');
  });

  test('keeps its term and vote, and writes nothing to disk', () => {
    // A server increments its term only after a majority would vote for it (D§9.6).
    expect([asked.server.currentTerm, asked.server.votedFor]).toEqual([1, null]);
    expect(effectLabelsOf(asked)).not.toContain('persist');
  });

  test('waits an election timeout for the responses, then asks again', () => {
    expect(effectLabelsOf(asked)).toContain('set election');
    const again = stepElectionTimeout(asked.server);
    expect(again.rules).toContain('askPreVote');
    expect(again.server.currentTerm).toBe(1);
  });

  test('starts an election at once with the option off, or with the rule broken', () => {
    for (const words of [{ preVote: false }, { preVote: true, off: ['noPreVote'] as const }]) {
      expect(stepElectionTimeout(testServer(1, { term: 1, options: words })).rules).toContain('beginElection');
    }
  });
});

describe('a server that receives a pre-vote request', () => {
  test('grants it to an up-to-date log', () => {
    // It would vote for the candidate, whose log is at least as up to date as its own (D§9.6, §5.4.1).
    const asked = stepWithMessage(
      testServer(2, { term: 1, log: [1], options }),
      preVote({ lastLogIndex: 1, lastLogTerm: 1 }),
    );
    expect(onlySentMessage(asked, 'PreVoteResponse')).toMatchObject({ voteGranted: true, nextTerm: 2, term: 1 });
  });

  test('changes nothing: not its term, vote, timer or disk', () => {
    const before = testServer(2, { term: 1, options });
    const asked = stepWithMessage(before, preVote({ term: 7, nextTerm: 8 }));
    expect(asked.server).toEqual(before);
    expect(effectLabelsOf(asked)).toEqual(['send PreVoteResponse']);
  });

  test('denies it to a stale log', () => {
    const asked = stepWithMessage(
      testServer(2, { term: 1, log: [1, 1], options }),
      preVote({ lastLogIndex: 1, lastLogTerm: 1 }),
    );
    expect(asked.rules).toEqual(['refusePreVote']);
    expect(onlySentMessage(asked, 'PreVoteResponse').voteGranted).toBe(false);
  });

  test('denies it while it hears a leader, until the minimum timeout has passed', () => {
    // It grants only if it has not heard from a valid leader for the baseline election timeout (D§9.6).
    const led = { term: 1, options, electionMin: MINIMUM, leaderHeardAt: 1000, leader: 3 };
    expect(stepWithMessage(testServer(2, { ...led, clock: 1000 + MINIMUM - 1 }), preVote()).rules).toEqual([
      'refusePreVote',
    ]);
    expect(stepWithMessage(testServer(2, { ...led, clock: 1000 + MINIMUM }), preVote()).rules).toEqual([
      'grantPreVote',
    ]);
  });

  test('denies it as a leader while a majority responds', () => {
    const leads = (words: object) => testServer(2, { role: 'leader', term: 1, electionMin: MINIMUM, ...words });
    const heard = leads({ clock: 900_000, heardAt: { 1: 0, 3: 890_000, 4: 880_000, 5: 0 } });
    const unheard = leads({ clock: 900_000, heardAt: { 1: 0, 3: 890_000, 4: 100_000, 5: 0 } });
    expect(stepWithMessage(heard, preVote()).rules).toEqual(['refusePreVote']);
    expect(stepWithMessage(unheard, preVote()).rules).toEqual(['grantPreVote']);
  });

  test('sends a server that is behind its own term, so that it catches up', () => {
    // Otherwise two servers with different terms might never elect a leader.
    const asked = stepWithMessage(testServer(2, { term: 5, options }), preVote({ term: 1, nextTerm: 2 }));
    expect(onlySentMessage(asked, 'PreVoteResponse')).toMatchObject({ voteGranted: false, term: 5 });
    const silent = stepWithMessage(
      testServer(2, { term: 5, options: { off: ['preVoteIgnoresLowerTerm'] } }),
      preVote(),
    );
    expect(silent.effects).toEqual([]);
  });
});

describe('pre-vote responses', () => {
  test('of a majority start an election in a new term', () => {
    const first = stepWithMessage(asking(), answer({ from: 2 }));
    expect(first.rules).toEqual(['countPreVote']);
    const second = stepWithMessage(first.server, answer({ from: 3 }));
    expect(second.rules).toEqual(expect.arrayContaining(['countPreVote', 'beginElection', 'persistBeforeSend']));
    expect(second.server).toMatchObject({ role: 'candidate', currentTerm: 2, votedFor: 1, votesGranted: [1] });
    expect(sentMessages(second, 'RequestVote').map(({ transfer }) => transfer)).toEqual([false, false, false, false]);
  });

  test('count once per server, and only if granted', () => {
    const counted = stepWithMessage(stepWithMessage(asking(), answer()).server, answer());
    expect(counted.server.role).toBe('precandidate');
    expect(stepWithMessage(asking(), answer({ voteGranted: false })).rules).toEqual(['countRefusal']);
  });

  test('count with an older term too: voters keep theirs', () => {
    const behind = answer({ term: 1, nextTerm: 6 });
    expect(stepWithMessage(asking({ term: 5 }), behind).rules).toEqual(['countPreVote']);
    const broken = asking({ term: 5, options: { ...options, off: ['preVoteIgnoresLowerTerm'] } });
    expect(stepWithMessage(broken, behind).rules).toEqual(['ignoreLateVote']);
  });

  test('to an earlier request do not count', () => {
    expect(stepWithMessage(asking({ term: 5 }), answer({ nextTerm: 2 })).rules).toEqual(['ignoreLateVote']);
    expect(stepWithMessage(testServer(1, { term: 1 }), answer()).rules).toEqual(['ignoreLateVote']);
  });

  test('with a newer term turn the server into a follower of that term', () => {
    const behind = stepWithMessage(asking(), answer({ term: 3, voteGranted: false }));
    expect(behind.server).toMatchObject({ role: 'follower', currentTerm: 3 });
    expect(behind.rules).not.toContain('leaderStepsDown');
  });
});

test('from others do not matter once a precandidate hears the leader', () => {
  const led = stepWithMessage(asking(), testMessage.heartbeat({ from: 2, to: 1, term: 1 }));
  expect(led.rules).toContain('yieldToLeader');
  expect(led.server).toMatchObject({ role: 'follower', leader: 2, votesGranted: [] });
});

describe('a server that believes in a current leader', () => {
  const sticky = { stickyLeader: true };
  const led = { term: 1, electionMin: MINIMUM, leaderHeardAt: 1000, clock: 100_000, leader: 3 };

  test('ignores vote requests: it adopts no term and does not respond', () => {
    // Within the minimum election timeout of hearing a current leader, a RequestVote changes nothing (§6, D§4.2.3).
    const before = testServer(2, { ...led, options: sticky });
    const disturbed = stepWithMessage(before, testMessage.requestVote({ term: 9 }));
    expect(disturbed.server).toEqual(before);
    expect([disturbed.rules, disturbed.effects]).toEqual([['ignoreWhileLed'], []]);
  });

  test('uses the minimum timeout, not its own random one', () => {
    const later = testServer(2, { ...led, options: sticky, clock: 1000 + MINIMUM });
    expect(stepWithMessage(later, testMessage.requestVote({ term: 9 })).rules).toContain('grantVote');
  });

  test('handles a request that the leader itself asked for', () => {
    // A leadership transfer marks its requests, because this election is intended (D§3.10, D§4.2.3).
    const asked = stepWithMessage(testServer(2, { ...led, options: sticky }), {
      ...testMessage.requestVote({ term: 2 }),
      transfer: true,
    });
    expect(asked.rules).toContain('grantVote');
  });

  test('does so only with the option on and the rule intact', () => {
    for (const words of [{ stickyLeader: false }, { stickyLeader: true, off: ['noPreVote'] as const }]) {
      expect(
        stepWithMessage(testServer(2, { ...led, options: words }), testMessage.requestVote({ term: 9 })).rules,
      ).toContain('grantVote');
    }
  });
});
