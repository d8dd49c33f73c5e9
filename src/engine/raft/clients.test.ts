import { describe, expect, test } from 'vitest';
import {
  clientRepliesOf,
  effectLabelsOf,
  sentMessages,
  stepClientRequest,
  stepWithMessage,
  testCommand,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';

describe('a client request', () => {
  test('a follower redirects to the leader', () => {
    // A server that is not the leader rejects the request and names the last leader it heard from (§8).
    const after = stepClientRequest(testServer(2, { term: 3, leader: 4 }), testCommand(5));

    expect(clientRepliesOf(after)).toEqual([{ type: 'redirect', command: testCommand(5), leader: 4 }]);
    expect(after.rules).toEqual(['redirectClient']);
  });

  test('a follower that knows no leader says so', () => {
    // It has no leader to name; the client must try another server (§8).
    expect(clientRepliesOf(stepClientRequest(testServer(2, { term: 3 })))).toMatchObject([
      { type: 'redirect', leader: null },
    ]);
  });

  test('a candidate says that there is no leader', () => {
    // During an election the term has no leader (§5.2, §8).
    expect(clientRepliesOf(stepClientRequest(testServer(2, { role: 'candidate', term: 3 })))).toMatchObject([
      { leader: null },
    ]);
  });

  test('only a leader changes its log', () => {
    // Only leaders create entries (§5.3).
    const follower = testServer(2, { term: 3, leader: 4, log: [1] });

    const after = stepClientRequest(follower);

    expect(after.server).toEqual(follower);
    expect(effectLabelsOf(after)).toEqual(['respond redirect']);
  });

  test('a leader responds later', () => {
    // The leader responds only after the command is committed and applied (§5.3, §8).
    const after = stepClientRequest(testServer(1, { role: 'leader', term: 3 }));

    expect(clientRepliesOf(after)).toEqual([]);
    expect(after.server.requests).toEqual([1]);
  });

  test('a get goes through the log too', () => {
    // Reads that go through the log cannot return stale data (§8).
    const read = { ...testCommand(5), operation: { type: 'get', key: 'x' } } as const;

    const after = stepClientRequest(testServer(1, { role: 'leader', term: 3 }), read);

    expect(after.server.log.command).toEqual(read);
    expect(sentMessages(after, 'AppendEntries')).toHaveLength(4);
  });

  test('a retry while the first attempt is pending adds no entry', () => {
    // The leader recognizes the command by client and serial, and responds once (§8, D§6.3).
    const once = stepClientRequest(testServer(1, { role: 'leader', term: 3 }), testCommand(5));

    const twice = stepClientRequest(once.server, testCommand(5));

    expect(twice.rules).toEqual(['awaitCommand']);
    expect(twice.server).toEqual(once.server);
  });

  test('a retry of a command that another leader received adds an entry with the same serial', () => {
    // The state machine, not the log, filters duplicates (§8).
    const once = stepClientRequest(testServer(1, { role: 'leader', term: 3 }), testCommand(5));
    const later = testServer(1, { role: 'leader', term: 4 });
    later.log = once.server.log;

    const twice = stepClientRequest(later, testCommand(5));

    expect(twice.server.log).toMatchObject({ index: 2, command: testCommand(5) });
    expect(twice.server.log.previous?.command).toEqual(testCommand(5));
  });
});

describe('the known leader', () => {
  test('is learned from AppendEntries of the current term', () => {
    // AppendEntries comes from the leader, so a follower can send clients there (§8; Figure 2, AppendEntries).
    const { server: after } = stepWithMessage(testServer(2, { term: 3 }), testMessage.heartbeat({ from: 5, term: 3 }));

    expect(clientRepliesOf(stepClientRequest(after))).toMatchObject([{ leader: 5 }]);
  });

  test('is not learned from AppendEntries of an older term', () => {
    // That leader was deposed (§5.1).
    const { server: after } = stepWithMessage(testServer(2, { term: 3 }), testMessage.heartbeat({ from: 5, term: 2 }));

    expect(after.leader).toBeNull();
  });

  test('is not learned from a vote', () => {
    // A candidate has not won yet (§5.2).
    const { server: after } = stepWithMessage(
      testServer(2, { term: 3, leader: 5 }),
      testMessage.requestVote({ term: 4 }),
    );

    expect(clientRepliesOf(stepClientRequest(after))).toMatchObject([{ leader: null }]);
  });
});

test('a leader that steps down forgets its waiting clients', () => {
  // It cannot tell whether their commands will commit; the clients retry (§8).
  const asked = stepClientRequest(testServer(1, { role: 'leader', term: 3 })).server;

  const { server: after } = stepWithMessage(asked, testMessage.requestVote({ from: 2, term: 4 }));

  expect(after.requests).toEqual([]);
});
