import { describe, expect, test } from 'vitest';
import {
  effectLabelsOf,
  onlySentMessage,
  sentMessages,
  stepClientRequest,
  stepElectionTimeout,
  stepHeartbeat,
  stepWithMessage,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import type { Command } from './command';
import {
  type Configuration,
  configurationOf,
  highestValueOnQuorum,
  isQuorum,
  majoritySize,
  membersOf,
} from './configuration';
import { appendToLog, type Entry, type Log } from './log';
import type { RaftServer } from './server';
import { configurationAt, mayStartElection, restartFromDisk } from './server';
import { type ServerStepResult, stepServer } from './step';

const MINIMUM = 150_000;
const three = { of: 5, voters: [1, 2, 3] };

const change = (of: RaftServer, voters: readonly number[], joint = false): ServerStepResult =>
  stepServer(of, { type: 'changeConfiguration', voters, joint });

/** A leader of term 1 that has committed an entry of its own term, which membership changes require. */
const leader = (words = {}) =>
  testServer(1, {
    role: 'leader',
    term: 1,
    log: [1],
    commitIndex: 1,
    matchIndex: { 2: 1, 3: 1 },
    electionMin: MINIMUM,
    ...words,
  });

const commandOfLast = ({ server: { log } }: ServerStepResult): Command => log.command;
const members = (configuration: Configuration): Command => ({ type: 'configuration', configuration });

describe('a configuration', () => {
  test.each([
    [3, 2],
    [4, 3],
    [5, 3],
    [6, 4],
    [7, 4],
  ])('of %i servers needs %i', (servers, needed) => {
    // A majority of all servers decides, running or not (§5.2).
    expect(majoritySize(configurationOf(Array.from({ length: servers }, (_, i) => i + 1)))).toBe(needed);
  });

  test('that is joint needs a majority of both its halves', () => {
    // Agreement needs separate majorities of the old and of the new configuration (§6).
    const joint = { voters: [1, 2, 3], next: [3, 4, 5] };
    const has = (...ids: number[]) => isQuorum(joint, ids);
    expect([has(1, 2, 3), has(3, 4), has(1, 3), has(3, 1, 5), has(1, 2, 4, 5)]).toEqual([
      false,
      false,
      false,
      true,
      true,
    ]);
    expect(membersOf(joint)).toEqual([1, 2, 3, 4, 5]);
    // S1 to S5 store up to index 9, 8, 7, 3 and 2: a majority of the old half has 8, of the new half 3.
    expect(highestValueOnQuorum(joint, [0, 9, 8, 7, 3, 2])).toBe(3);
  });

  test('without voters decides nothing', () => {
    expect(isQuorum(configurationOf([]), [1, 2])).toBe(false);
    expect(highestValueOnQuorum(configurationOf([]), [0, 9])).toBe(0);
  });
});

describe('single-server changes', () => {
  test('removing a server takes one entry, which the leader uses as soon as it is stored', () => {
    // Each server uses the latest configuration in its log, committed or not (D§4.1).
    const begun = change(leader(three), [1, 2]);
    expect(begun.rules).toEqual(expect.arrayContaining(['changeMember', 'adoptConfiguration']));
    expect(commandOfLast(begun)).toEqual(members(configurationOf([1, 2])));
    expect(begun.server.configuration.voters).toEqual([1, 2]);
    expect(sentMessages(begun, 'AppendEntries').map(({ to }) => to)).toEqual([2]);
  });

  test('the entry is committed by a majority of the new configuration', () => {
    const begun = change(leader(three), [1, 2]).server;
    const done = stepWithMessage(begun, testMessage.accepted({ term: 1, matchIndex: 2 }));
    expect(done.rules).toContain('commitByCounting');
    expect(done.server.commitIndex).toBe(2);
  });

  test('cannot add or remove several servers at once', () => {
    // Majorities always overlap if the configurations differ by one server, but not if they differ by more (D§4.1).
    expect(change(leader(three), [1]).rules).toEqual([]);
    expect(change(leader({ ...three, options: { off: ['configJump'] } }), [1]).rules).toContain('changeMember');
  });

  test('wait until the previous change is committed', () => {
    // A leader starts no change while another is uncommitted (D§4.1).
    const begun = change(leader(three), [1, 2]).server;
    expect(change(begun, [1]).rules).toEqual(['refuseSecondChange']);
    const broken = change(leader({ ...three, options: { off: ['configOverlap'] } }), [1, 2]).server;
    expect(change(broken, [1]).rules).toContain('changeMember');
  });

  test('wait until an entry of the current term is committed', () => {
    // The correction of 2015: an uncommitted change of an earlier leader could otherwise survive and conflict.
    const early = { ...three, log: [1], term: 2, commitIndex: 1 };
    expect(change(leader(early), [1, 2]).rules).toEqual(['refuseEarlyChange']);
    expect(change(leader({ ...early, options: { off: ['configBeforeNoop'] } }), [1, 2]).rules).toContain(
      'changeMember',
    );
  });

  test('need a leader that is not transferring leadership', () => {
    expect(change(testServer(2, { term: 1 }), [1, 2, 3, 4]).effects).toEqual([]);
    const handing = stepServer(leader(), { type: 'transferLeadership', to: 2 }).server;
    expect(change(handing, [1, 2, 3, 4]).effects).toEqual([]);
  });

  test('to the same voters, or to none, are ignored', () => {
    expect(change(leader(three), []).effects).toEqual([]);
    expect(change(leader(three), [1, 2, 3]).effects).toEqual([]);
  });
});

describe('a new server', () => {
  test('catches up without a vote before the configuration changes', () => {
    // New servers first join as non-voting members, so that no majority depends on them (§6, D§4.2.1).
    const begun = change(leader(three), [1, 2, 3, 4]);
    expect(begun.rules).toContain('catchUp');
    expect(begun.server.configuration.voters).toEqual([1, 2, 3]);
    expect(onlySentMessage(begun, 'AppendEntries')).toMatchObject({ to: 4, prevLogIndex: 0 });
    expect(stepHeartbeat(begun.server).effects.filter(({ type }) => type === 'send')).toHaveLength(3);
  });

  test('is added after a round that was faster than an election timeout', () => {
    const begun = change(leader({ ...three, clock: 1000 }), [1, 2, 3, 4]).server;
    const caught = stepWithMessage(
      { ...begun, clock: 20_000 },
      testMessage.accepted({ from: 4, term: 1, matchIndex: 1 }),
    );
    expect(caught.rules).toEqual(expect.arrayContaining(['caughtUp', 'changeMember']));
    expect(caught.server.configuration.voters).toEqual([1, 2, 3, 4]);
    expect(sentMessages(caught, 'AppendEntries').map(({ to }) => to)).toEqual([2, 3, 4]);
  });

  test('starts another round if the last one took too long', () => {
    // A round replicates all entries present at its start (D§4.2.1).
    const begun = change(leader({ ...three, clock: 1000 }), [1, 2, 3, 4]).server;
    const slow = stepWithMessage(
      { ...stepClientRequest(begun).server, clock: 1000 + MINIMUM },
      testMessage.accepted({ from: 4, term: 1, matchIndex: 1 }),
    );
    expect(slow.rules).toContain('nextRound');
    expect(slow.server.catchUp).toMatchObject({ round: 2, target: 2 });
  });

  test('is added after a slow round that leaves nothing to send', () => {
    const begun = change(leader({ ...three, clock: 1000 }), [1, 2, 3, 4]).server;
    const slow = stepWithMessage(
      { ...begun, clock: 1000 + MINIMUM },
      testMessage.accepted({ from: 4, term: 1, matchIndex: 1 }),
    );
    expect(slow.rules).not.toContain('nextRound');
    expect(slow.server).toMatchObject({ catchUp: null, configuration: { voters: [1, 2, 3, 4] } });
  });

  test.each([false, true])('can be removed while it catches up, which cancels its change (joint: %s)', (joint) => {
    const begun = change(leader(three), joint ? [2, 3, 4, 5] : [1, 2, 3, 4], joint).server;
    expect(change(begun, [1, 2]).rules).toEqual(['refuseSecondChange']);
    const canceled = change(begun, [1, 2, 3]);
    expect([canceled.rules, canceled.effects]).toEqual([['cancelCatchUp'], []]);
    expect(canceled.server).toMatchObject({ catchUp: null, peers: [2, 3], log: { index: 1 } });
    const late = stepWithMessage(canceled.server, testMessage.accepted({ from: 4, term: 1, matchIndex: 1 }));
    expect(late.server.configuration.voters).toEqual([1, 2, 3]);
    expect(change(canceled.server, [1, 2]).rules).toContain('changeMember');
  });

  test('is abandoned after ten slow rounds', () => {
    const begun = change(leader({ ...three, clock: 1000 }), [1, 2, 3, 4]).server;
    const tenth = { ...begun, clock: 900_000, catchUp: begun.catchUp && { ...begun.catchUp, round: 10 } };
    const late = stepWithMessage(tenth, testMessage.accepted({ from: 4, term: 1, matchIndex: 1 }));
    expect(late.rules).toContain('giveUpCatchUp');
    expect(late.server).toMatchObject({ catchUp: null, peers: [2, 3] });
  });

  test('does not count toward commitment before it votes', () => {
    // It receives entries but counts toward no majority (D§4.2.1).
    const begun = change(leader({ of: 5, voters: [1, 2, 3, 4] }), [1, 2, 3, 4, 5]).server;
    const asked = stepClientRequest(begun).server;
    const accepted = (from: number) => testMessage.accepted({ from, term: 1, matchIndex: 2 });
    // The round is for entries that the new server doesn't have yet.
    const catchUp = asked.catchUp && { ...asked.catchUp, target: 3 };
    const learner = stepWithMessage({ ...asked, catchUp }, accepted(5)).server;
    expect([learner.matchIndex[5], learner.configuration.voters]).toEqual([2, [1, 2, 3, 4]]);
    // Three of five servers store the entry, but only two of the four voters.
    const two = stepWithMessage(learner, accepted(2)).server;
    expect(two.commitIndex).toBe(1);
    expect(stepWithMessage(two, accepted(3)).server.commitIndex).toBe(2);
  });
});

describe('joint consensus', () => {
  const begun = change(leader({ of: 5, voters: [1, 2, 3], matchIndex: { 2: 1, 3: 1 } }), [1, 2], true);

  test('begins with an entry of both configurations', () => {
    // The cluster first switches to Cold,new (§6).
    expect(begun.rules).toContain('beginJoint');
    expect(commandOfLast(begun)).toEqual(members({ voters: [1, 2, 3], next: [1, 2] }));
    expect(begun.server.configuration).toEqual({ voters: [1, 2, 3], next: [1, 2] });
  });

  test('replicates entries to all servers of both configurations', () => {
    expect(sentMessages(begun, 'AppendEntries').map(({ to }) => to)).toEqual([2, 3]);
  });

  test('commits with both majorities only, and Cnew follows', () => {
    // Once Cold,new is committed, the leader may append Cnew (§6).
    const old = stepWithMessage(begun.server, testMessage.accepted({ from: 3, term: 1, matchIndex: 2 }));
    expect(old.server.commitIndex).toBe(1);
    const both = stepWithMessage(old.server, testMessage.accepted({ from: 2, term: 1, matchIndex: 2 }));
    expect(both.rules).toContain('leaveJoint');
    expect(commandOfLast(both)).toEqual(members(configurationOf([1, 2])));
    expect(both.server.commitIndex).toBe(2);
  });

  test('needs votes from both majorities', () => {
    const standing = { role: 'candidate' as const, term: 2, voters: [1, 2, 3], next: [1, 4, 5], votesGranted: [1] };
    const vote = (from: number) => testMessage.requestVoteResponse({ from, term: 2, voteGranted: true });
    const old = stepWithMessage(testServer(1, standing), vote(2));
    expect(old.server.role).toBe('candidate');
    expect(stepWithMessage(old.server, vote(4)).server.role).toBe('leader');
  });

  test('allows any change at once', () => {
    expect(change(leader({ of: 5, voters: [1, 2, 3] }), [1, 4, 5], true).rules).toContain('catchUp');
  });
});

describe('a leader that is not in Cnew', () => {
  const leaving = change(leader(three), [2, 3]);

  test('leads until Cnew is committed, without counting itself', () => {
    // It manages a cluster without being a member, and does not count itself in majorities (§6).
    expect(leaving.server.role).toBe('leader');
    const one = stepWithMessage(leaving.server, testMessage.accepted({ from: 2, term: 1, matchIndex: 2 }));
    expect(one.server).toMatchObject({ role: 'leader', commitIndex: 1 });
    const both = stepWithMessage(one.server, testMessage.accepted({ from: 3, term: 1, matchIndex: 2 }));
    expect(both.rules).toContain('leaveCluster');
    expect(both.server).toMatchObject({ role: 'follower', commitIndex: 2, leader: null });
  });

  test('may still start an election while Cnew is uncommitted, because the others may need it', () => {
    // Until then, a server outside its own latest configuration still starts elections (D§4.2.2).
    expect(mayStartElection({ ...leaving.server, role: 'follower' })).toBe(true);
    expect(mayStartElection({ ...leaving.server, role: 'follower', commitIndex: 2 })).toBe(false);
    expect(stepElectionTimeout({ ...leaving.server, role: 'follower', commitIndex: 2 }).rules).toEqual(['stayQuiet']);
  });

  test('steps down at once when the rule is broken', () => {
    const gone = change(leader({ ...three, options: { off: ['removeSelfEarly'] } }), [2, 3]);
    expect(gone.rules).toContain('leaveCluster');
    expect(gone.server).toMatchObject({ role: 'follower', commitIndex: 1 });
    expect(mayStartElection(gone.server)).toBe(false);
  });
});

describe('a leader that is a majority by itself', () => {
  test('commits at its next timeout, when its own copy is on disk', () => {
    const alone = change(leader({ of: 5, voters: [1, 2], matchIndex: { 2: 1 } }), [1]);
    expect(alone.server.commitIndex).toBe(1);
    const woken = stepHeartbeat(alone.server);
    expect(woken.rules).toContain('commitByCounting');
    expect(woken.server.commitIndex).toBe(2);
  });
});

describe('a follower', () => {
  const configurationEntry = (log: Log, term: number, voters: readonly number[]): Entry =>
    appendToLog(log, term, members(configurationOf(voters)));
  const follower = testServer(2, { of: 5, voters: [1, 2, 3], term: 1, log: [1] });
  const entry = configurationEntry(follower.log, 1, [1, 2, 3, 4]);
  const updated = stepWithMessage(follower, { ...testMessage.heartbeat({ term: 1, log: [1] }), entries: [entry] });

  test('uses the configuration of an entry as soon as it stores it', () => {
    expect(updated.rules).toContain('adoptConfiguration');
    expect(updated.server).toMatchObject({ configurationIndex: 2, peers: [1, 3, 4] });
    expect(updated.server.configuration.voters).toEqual([1, 2, 3, 4]);
  });

  test('starts its election timer once it becomes a voter', () => {
    // The leader may have crashed, so the server must not wait for it forever.
    const newcomer = testServer(4, { of: 5, voters: [], term: 1, log: [1] });
    const taken = stepWithMessage(newcomer, {
      ...testMessage.heartbeat({ to: 4, term: 1, log: [1] }),
      entries: [entry],
    });
    expect(effectLabelsOf(taken)).toContain('set election');
    const spare = stepWithMessage(newcomer, testMessage.heartbeat({ to: 4, term: 1, log: [1] }));
    expect(effectLabelsOf(spare)).not.toContain('set election');
  });

  test('returns to the previous configuration when the entry is deleted', () => {
    // Removing a configuration entry from the log restores the previous configuration (D§4.1).
    const overwritten = stepWithMessage(
      updated.server,
      testMessage.appendEntries({ from: 3, term: 2, log: [1, 2], prev: 1 }),
    );
    expect(overwritten.rules).toEqual(expect.arrayContaining(['truncateConflict', 'rollBackConfiguration']));
    expect(overwritten.server.configuration.voters).toEqual([1, 2, 3]);
  });

  test('finds the latest configuration in its log after a crash', () => {
    const back = restartFromDisk(2, updated.server, updated.server.initial, updated.server.options);
    expect(back.configuration.voters).toEqual([1, 2, 3, 4]);
    expect(configurationAt(back, 1).configuration.voters).toEqual([1, 2, 3]);
  });

  test('accepts leaders and candidates from outside its configuration', () => {
    // Servers accept requests from servers outside their latest configuration (D§4.1).
    expect(stepWithMessage(follower, testMessage.heartbeat({ from: 5, term: 1, log: [1] })).server.leader).toBe(5);
    expect(stepWithMessage(follower, testMessage.requestVote({ from: 5, term: 2, log: [1] })).rules).toContain(
      'grantVote',
    );
  });
});
