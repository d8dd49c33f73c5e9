import { describe, expect, test } from 'vitest';
import type { TestServerOptions } from '../../testing/runs/raft-test-helpers';
import {
  effectLabelsOf,
  logWithTerms,
  onlySentMessage,
  sentMessages,
  stepElectionTimeout,
  stepWithMessage,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import { EMPTY_CONFIGURATION } from './configuration';
import { appendToLog, type Term } from './log';
import type { InstallSnapshot, InstallSnapshotResponse } from './message';
import { type RaftServer, restartFromDisk, snapshotLastIndex } from './server';
import type { Snapshot } from './snapshot-types';
import { type ServerStepResult, stepServer } from './step';

const snapshotOf = (terms: readonly Term[], voters = [1, 2, 3, 4, 5]): Snapshot => ({
  last: logWithTerms(terms),
  configuration: { configuration: { voters, next: null }, index: 0 },
  image: { of: terms.length },
});
const compact = (of: RaftServer): ServerStepResult => stepServer(of, { type: 'compact' });
const install = (terms: readonly Term[], words: Partial<InstallSnapshot> = {}): InstallSnapshot => ({
  type: 'InstallSnapshot',
  id: 1,
  from: 1,
  to: 2,
  term: 2,
  stamp: 1,
  lastIncludedIndex: terms.length,
  lastIncludedTerm: terms.at(-1) ?? 0,
  snapshot: snapshotOf(terms),
  ...words,
});
const follower = (words: TestServerOptions = {}) => testServer(2, { term: 2, ...words });

describe('a snapshot', () => {
  const taken = compact(testServer(1, { log: [1, 1, 2], commitIndex: 2 }));

  test('covers the applied entries and stores the last index, its term and the configuration', () => {
    // A snapshot stores the index and term of the last entry it replaces, and the latest configuration (§7).
    expect(taken.rules).toContain('takeSnapshot');
    expect(taken.server.snapshot).toMatchObject({
      last: { index: 2, term: 1 },
      configuration: { configuration: { voters: [1, 2, 3, 4, 5] }, index: 0 },
    });
    expect(snapshotLastIndex(taken.server)).toBe(2);
  });

  test('is written to disk like the log', () => {
    expect(effectLabelsOf(taken)).toEqual(['takeSnapshot', 'persist']);
  });

  test('is taken again only after more entries are applied', () => {
    expect(compact(taken.server).effects).toEqual([]);
    expect(compact(testServer(1, { log: [1] })).effects).toEqual([]);
  });

  test('is taken automatically once enough entries are applied', () => {
    const words = { log: [1, 1, 1], term: 1, options: { snapshotEvery: 2 } };
    const heard = stepWithMessage(
      testServer(2, words),
      testMessage.heartbeat({ term: 1, log: [1, 1, 1], leaderCommit: 3 }),
    );
    expect(heard.server.snapshot?.last.index).toBe(3);
    const early = stepWithMessage(
      testServer(2, words),
      testMessage.heartbeat({ term: 1, log: [1, 1, 1], leaderCommit: 1 }),
    );
    expect(early.server.snapshot).toBeNull();
  });

  test('stores the configuration in effect at its last entry', () => {
    const log = appendToLog(logWithTerms([1]), 1, {
      type: 'configuration',
      configuration: { voters: [1, 2], next: null },
    });
    const made = Object.assign(testServer(1, { log: [1] }), { log, commitIndex: 1, lastApplied: 1 });
    expect(compact(made).server.snapshot?.configuration.configuration.voters).toEqual([1, 2, 3, 4, 5]);
    const later = compact({ ...made, commitIndex: 2, lastApplied: 2 });
    expect(later.server.snapshot?.configuration).toMatchObject({ configuration: { voters: [1, 2] }, index: 2 });
  });
});

describe('a new server', () => {
  const newcomer = Object.assign(testServer(4, { log: [1, 1], commitIndex: 2, lastApplied: 2 }), {
    initial: EMPTY_CONFIGURATION,
    configuration: EMPTY_CONFIGURATION,
  });

  test('takes no snapshot before it knows the voters', () => {
    // A snapshot stores the latest configuration as of its last entry (§7), and this server does not know one yet.
    expect(compact(newcomer).server.snapshot).toBeNull();
    expect(compact(newcomer).effects).toEqual([]);
  });

  test('takes one once an entry has named them', () => {
    const log = appendToLog(newcomer.log, 1, { type: 'configuration', configuration: { voters: [1, 4], next: null } });
    const updated = compact({ ...newcomer, log, commitIndex: 3, lastApplied: 3 });
    expect(updated.server.snapshot?.configuration).toMatchObject({ configuration: { voters: [1, 4] }, index: 3 });
  });
});

describe('a leader', () => {
  const leader = (words: TestServerOptions = {}) =>
    testServer(1, { role: 'leader', log: [1, 1, 2], commitIndex: 3, snapshot: snapshotOf([1, 1]), ...words });

  test('sends its snapshot to a server whose next entry it has discarded', () => {
    // InstallSnapshot is for followers that are too far behind (§7).
    const beaten = stepServer(leader({ nextIndex: { 2: 2 } }), { type: 'heartbeatTimeout' });
    expect(sentMessages(beaten, 'InstallSnapshot')).toMatchObject([
      { to: 2, lastIncludedIndex: 2, lastIncludedTerm: 1 },
    ]);
    expect(sentMessages(beaten, 'AppendEntries').map(({ to }) => to)).toEqual([3, 4, 5]);
  });

  test('sends entries to a server that lacks only what follows the snapshot', () => {
    const beaten = stepServer(leader({ nextIndex: { 2: 3 } }), { type: 'heartbeatTimeout' });
    expect(sentMessages(beaten, 'AppendEntries')[0]).toMatchObject({ to: 2, prevLogIndex: 2, prevLogTerm: 1 });
  });

  test('continues with the entries after the snapshot', () => {
    const response: InstallSnapshotResponse = {
      type: 'InstallSnapshotResponse',
      id: 1,
      from: 2,
      to: 1,
      term: 2,
      stamp: 1,
      matchIndex: 2,
      re: 1,
    };
    const updated = stepWithMessage(leader({ nextIndex: { 2: 2 }, sentIndex: { 2: 2 } }), response);
    expect(updated.server.matchIndex[2]).toBe(2);
    expect(onlySentMessage(updated, 'AppendEntries')).toMatchObject({ prevLogIndex: 2, to: 2 });
    expect(stepWithMessage(testServer(1, { term: 2 }), response).rules).toEqual(['ignoreStaleResponse']);
  });
});

describe('a follower that receives a snapshot', () => {
  test('discards its log if that lacks the last included entry', () => {
    // Without that entry the follower discards its entire log (Figure 13, 7).
    const installed = stepWithMessage(follower({ log: [1, 1, 1] }), install([1, 2]));
    expect(installed.rules).toContain('installSnapshot');
    expect(installed.server).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    expect([installed.server.log.index, installed.server.log.term]).toEqual([2, 2]);
    expect(effectLabelsOf(installed)).toEqual(['set election', 'restore', 'persist', 'send InstallSnapshotResponse']);
  });

  test('keeps the following entries if its log has the last included entry', () => {
    // Otherwise it keeps the entries that follow (Figure 13, 6).
    const installed = stepWithMessage(follower({ log: [1, 2, 2] }), install([1, 2]));
    expect(installed.rules).toContain('keepAfterSnapshot');
    expect(installed.server.log.index).toBe(3);
    expect(snapshotLastIndex(installed.server)).toBe(2);
  });

  test('adopts the configuration', () => {
    const snapshot = snapshotOf([1, 2], [1, 2, 3]);
    const installed = stepWithMessage(follower(), install([1, 2], { snapshot }));
    expect(installed.server.configuration.voters).toEqual([1, 2, 3]);
    expect(stepWithMessage(follower(), install([1, 2])).rules).not.toContain('adoptConfiguration');
  });

  test('votes from then on if it is a member, and starts its election timer', () => {
    const newcomer = follower({ of: 5, voters: [] });
    const installed = stepWithMessage(newcomer, install([1, 2]));
    expect(installed.server.configuration.voters).toEqual([1, 2, 3, 4, 5]);
    expect(effectLabelsOf(installed)).toContain('set election');
    const spare = stepWithMessage(newcomer, install([1, 2], { snapshot: snapshotOf([1, 2], [1, 3]) }));
    expect(effectLabelsOf(spare)).not.toContain('set election');
  });

  test('never moves backwards: committed entries stay', () => {
    const installed = stepWithMessage(follower({ log: [1, 2, 2], commitIndex: 3 }), install([1, 2]));
    expect(installed.rules).toContain('ignoreOldSnapshot');
    expect(installed.server).toMatchObject({ commitIndex: 3, lastApplied: 3, snapshot: null });
    expect(onlySentMessage(installed, 'InstallSnapshotResponse').matchIndex).toBe(2);
  });

  test('rejects one of an older term', () => {
    const refused = stepWithMessage(follower({ term: 3 }), install([1, 2]));
    expect(refused.rules).toEqual(['refuseOlderTerm']);
    expect(onlySentMessage(refused, 'InstallSnapshotResponse')).toMatchObject({ term: 3, matchIndex: 0 });
  });

  test('counts it as hearing from the leader', () => {
    expect(stepWithMessage(follower(), install([1, 2])).rules).toContain('resetTimerByLeader');
  });

  test('with the rule off, keeps a conflicting tail and moves backwards', () => {
    const careless = { options: { off: ['snapshotRules'] as const } };
    const kept = stepWithMessage(follower({ log: [1, 1, 1], ...careless }), install([1, 2])).server;
    expect(kept.log).toMatchObject({ index: 3, term: 1 });
    // The entries before it are gone: the log now continues from the snapshot.
    expect(kept.log.previous).toBe(kept.snapshot?.last);
    const back = stepWithMessage(follower({ log: [1, 2, 2], commitIndex: 3, ...careless }), install([1, 2]));
    expect(back.server.lastApplied).toBe(2);
  });
});

describe('a log that starts after a snapshot', () => {
  const words = { log: [1, 1, 2], snapshot: snapshotOf([1, 1]), term: 2, commitIndex: 2, lastApplied: 2 };

  test('matches at every index that the snapshot covers', () => {
    const heard = stepWithMessage(follower(words), testMessage.appendEntries({ term: 2, log: [1, 1, 2, 2], prev: 0 }));
    expect(heard.server.log.index).toBe(4);
    expect(onlySentMessage(heard, 'AppendEntriesResponse')).toMatchObject({ success: true, matchIndex: 4 });
  });

  test('never loses an entry that the snapshot covers', () => {
    const heard = stepWithMessage(follower(words), {
      ...testMessage.appendEntries({ term: 3, log: [3, 3, 3, 3], prev: 0 }),
    });
    expect(heard.server.snapshot?.last.index).toBe(2);
    expect(heard.server.log.index).toBe(4);
  });

  test('gives no hints that point before the snapshot', () => {
    const hinting = follower({ ...words, options: { conflictHint: true } });
    const refused = stepWithMessage(hinting, {
      ...testMessage.heartbeat({ term: 3 }),
      prevLogIndex: 3,
      prevLogTerm: 3,
    });
    expect(onlySentMessage(refused, 'AppendEntriesResponse').conflict).toEqual({ term: 2, index: 3 });
  });

  test('is restored by a restart, with the snapshot applied', () => {
    const crashed = follower(words);
    const back = restartFromDisk(2, crashed, crashed.initial, crashed.options);
    expect(back).toMatchObject({ commitIndex: 2, lastApplied: 2, log: { index: 3 } });
    expect(stepElectionTimeout(back).server.votedFor).toBe(2);
  });
});
