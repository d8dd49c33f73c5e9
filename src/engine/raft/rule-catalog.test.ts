import { describe, expect, test } from 'vitest';
import {
  stepClientRequest,
  stepElectionTimeout,
  stepHeartbeat,
  stepWithMessage,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import { appendToLog } from './log';
import { RAFT_RULES, RULE_IDS, type RuleId } from './rule-catalog';
import type { RaftServer } from './server';
import { type ServerStepResult, stepServer } from './step';

const leader = (words = {}) => testServer(1, { role: 'leader', ...words });
const standing = (words = {}) => testServer(1, { role: 'candidate', term: 2, votesGranted: [1, 2], ...words });
const granted = testMessage.requestVoteResponse({ term: 2, from: 3, voteGranted: true });

const MINIMUM = 150_000;
const change = (of: RaftServer, voters: readonly number[], joint = false): ServerStepResult =>
  stepServer(of, { type: 'changeConfiguration', voters, joint });
const settled = (words = {}) =>
  leader({ log: [1], commitIndex: 1, matchIndex: { 2: 1, 3: 1 }, voters: [1, 2, 3], electionMin: MINIMUM, ...words });
const read = (of: RaftServer, mode: 'readIndex' | 'lease' | 'stale' = 'readIndex'): ServerStepResult => {
  const operation = { type: 'read', key: 'x', mode } as const;
  return stepServer(of, {
    type: 'clientRequest',
    command: { type: 'client', client: 1, serial: 1, oldest: 1, operation },
  });
};
const accepted = (from: number, matchIndex: number, stamp = 1) => ({
  ...testMessage.accepted({ from, term: 1, matchIndex }),
  stamp,
});
const catching = (clock: number, round = 1): ServerStepResult => {
  // A write during the round leaves something for the next one.
  const begun = stepClientRequest(change(settled(), [1, 2, 3, 4]).server).server;
  const catchUp = begun.catchUp && { ...begun.catchUp, round };
  return stepWithMessage({ ...begun, clock, catchUp }, accepted(4, 1));
};
const compacted = (words = {}) => stepServer(settled(words), { type: 'compact' });
const snapshot = (of = compacted()) => {
  const { snapshot: taken } = of.server;
  if (taken === null) throw new Error('no snapshot was taken');
  const [lastIncludedIndex, lastIncludedTerm] = [taken.last.index, taken.last.term];
  const envelope = { type: 'InstallSnapshot', id: 1, from: 1, to: 2, term: 1, stamp: 1 } as const;
  return { ...envelope, lastIncludedIndex, lastIncludedTerm, snapshot: taken };
};
const preVote = {
  type: 'PreVote',
  id: 1,
  from: 1,
  to: 2,
  term: 1,
  nextTerm: 2,
  lastLogIndex: 0,
  lastLogTerm: 0,
} as const;
const readIndex = { type: 'ReadIndex', id: 1, from: 2, to: 1, term: 1, client: 1, serial: 1 } as const;
const preVoter = () => stepElectionTimeout(testServer(1, { term: 1, options: { preVote: true } })).server;
const preGranted = (from: number) =>
  ({ type: 'PreVoteResponse', id: 1, from, to: 1, term: 1, nextTerm: 2, voteGranted: true, re: 1 }) as const;
const handing = (words = {}) => stepServer(settled(words), { type: 'transferLeadership', to: 2 });
const rolledBack = (): ServerStepResult => {
  const command = { type: 'configuration', configuration: { voters: [1, 2], next: null } } as const;
  const entry = appendToLog(testServer(2, { log: [1] }).log, 1, command);
  const updated = stepWithMessage(testServer(2, { log: [1] }), {
    ...testMessage.heartbeat({ term: 1, log: [1] }),
    entries: [entry],
  });
  return stepWithMessage(updated.server, testMessage.appendEntries({ from: 3, term: 2, log: [1, 2], prev: 1 }));
};

const extensions = {
  stayQuiet: () => stepElectionTimeout(testServer(5, { voters: [1, 2, 3] })),
  askPreVote: () => stepElectionTimeout(testServer(1, { options: { preVote: true } })),
  grantPreVote: () => stepWithMessage(testServer(2, { term: 1 }), preVote),
  refusePreVote: () => stepWithMessage(testServer(2, { log: [1] }), preVote),
  countPreVote: () => stepWithMessage(preVoter(), preGranted(2)),
  ignoreWhileLed: () =>
    stepWithMessage(
      testServer(2, { electionMin: MINIMUM, leaderHeardAt: 0, options: { stickyLeader: true } }),
      testMessage.requestVote({ term: 1 }),
    ),

  quorumLost: () => stepHeartbeat(settled({ options: { checkQuorum: true }, heardAt: { 2: 0, 3: 0 }, clock: MINIMUM })),
  beginTransfer: () => handing(),
  sendTimeoutNow: () => handing(),
  electAtOnce: () =>
    stepWithMessage(testServer(2, { term: 1 }), { type: 'TimeoutNow', id: 1, from: 1, to: 2, term: 1 }),
  holdForTransfer: () => stepClientRequest(handing().server),
  abandonTransfer: () => stepHeartbeat({ ...handing().server, clock: MINIMUM }),
  yieldToPriority: () => stepHeartbeat(settled({ options: { priorities: [1, 2] } })),

  catchUp: () => change(settled(), [1, 2, 3, 4]),
  caughtUp: () => catching(1),
  nextRound: () => catching(MINIMUM),
  giveUpCatchUp: () => catching(MINIMUM, 10),
  cancelCatchUp: () => change(change(settled(), [1, 2, 3, 4]).server, [1, 2, 3]),
  changeMember: () => change(settled(), [1, 2]),
  beginJoint: () => change(settled(), [1, 2], true),
  leaveJoint: () => stepWithMessage(change(settled(), [1, 2], true).server, accepted(2, 2)),
  adoptConfiguration: () => change(settled(), [1, 2]),
  rollBackConfiguration: rolledBack,
  leaveCluster: () =>
    stepWithMessage(stepWithMessage(change(settled(), [2, 3]).server, accepted(2, 2)).server, accepted(3, 2)),
  refuseSecondChange: () => change(change(settled(), [1, 2]).server, [1]),
  refuseEarlyChange: () => change(settled({ term: 2 }), [1, 2]),

  takeSnapshot: () => compacted(),
  sendSnapshot: () => stepHeartbeat({ ...compacted().server, nextIndex: [1, 1, 1, 1] }),
  installSnapshot: () => stepWithMessage(testServer(2, { term: 1 }), snapshot()),
  keepAfterSnapshot: () => stepWithMessage(testServer(2, { log: [1, 1] }), snapshot()),
  ignoreOldSnapshot: () => stepWithMessage(testServer(2, { log: [1], commitIndex: 1 }), snapshot()),

  beginRead: () => read(settled()),
  readAwaitsOwnTerm: () => read(settled({ term: 2 })),
  awaitRead: () => read(read(settled()).server),
  serveRead: () => stepWithMessage(read(settled({ clock: 5 })).server, accepted(2, 1, 5)),
  readByLease: () => read(settled({ options: { stickyLeader: true }, ackedStamp: { 2: 1 }, clock: 5 }), 'lease'),
  readStale: () => read(testServer(2), 'stale'),
  heartbeatsWait: () => stepHeartbeat(settled({ options: { heartbeatsWait: true } })),
  askReadIndex: () => read(testServer(2, { leader: 1, options: { followerReads: true } })),
  noteReadIndex: () => stepWithMessage(settled(), readIndex),
  sendReadIndex: () => stepWithMessage(stepWithMessage(settled({ clock: 5 }), readIndex).server, accepted(3, 1, 5)),
  followerRead: () => {
    const asked = read(testServer(2, { term: 1, leader: 1, options: { followerReads: true } })).server;
    return stepWithMessage(asked, { ...readIndex, type: 'ReadIndexResponse', from: 1, to: 2, readIndex: 0, re: 1 });
  },
  abandonRead: () => {
    const asked = read(testServer(2, { term: 1, leader: 1, options: { followerReads: true } })).server;
    return stepWithMessage({ ...asked, clock: 20 * asked.electionMin }, testMessage.heartbeat({ term: 1 }));
  },
};

/** A restart is not a step: see the server tests in sim. Nobody else decides in a step: see `decisions.test.ts`. */
const OTHERS = ['restartFromDisk', 'overruled'] as const;

/** The smallest step that fires each rule. */
const EXAMPLES: Record<Exclude<RuleId, (typeof OTHERS)[number]>, () => ServerStepResult> = {
  adoptNewerTerm: () => stepWithMessage(testServer(2), testMessage.heartbeat({ term: 1 })),
  leaderStepsDown: () => stepWithMessage(leader({ term: 1 }), testMessage.requestVote({ term: 2 })),
  refuseOlderTerm: () => stepWithMessage(testServer(2, { term: 2 }), testMessage.heartbeat({ term: 1 })),
  ignoreOlderResponse: () => stepWithMessage(leader({ term: 2 }), testMessage.accepted({ term: 1, matchIndex: 0 })),
  applyCommitted: () =>
    stepWithMessage(testServer(2, { log: [1] }), testMessage.heartbeat({ term: 1, log: [1], leaderCommit: 1 })),
  persistBeforeSend: () => stepElectionTimeout(testServer(1)),

  beginElection: () => stepElectionTimeout(testServer(1)),
  electAgain: () => stepElectionTimeout(standing()),
  grantVote: () => stepWithMessage(testServer(2), testMessage.requestVote({ term: 1 })),
  grantVoteAgain: () => stepWithMessage(testServer(2, { term: 1, votedFor: 1 }), testMessage.requestVote({ term: 1 })),
  refuseSecondVote: () =>
    stepWithMessage(testServer(2, { term: 1, votedFor: 3 }), testMessage.requestVote({ term: 1 })),
  refuseStaleLog: () => stepWithMessage(testServer(2, { log: [1] }), testMessage.requestVote({ term: 2 })),
  countVote: () => stepWithMessage(standing(), granted),
  countRefusal: () => stepWithMessage(standing(), { ...granted, voteGranted: false }),
  ignoreLateVote: () => stepWithMessage(leader({ term: 2 }), granted),
  winElection: () => stepWithMessage(standing(), granted),
  yieldToLeader: () => stepWithMessage(standing(), testMessage.heartbeat({ from: 2, to: 1, term: 2 })),
  resetTimerByLeader: () => stepWithMessage(testServer(2), testMessage.heartbeat({ term: 0 })),
  resetTimerByVote: () => stepWithMessage(testServer(2), testMessage.requestVote({ term: 1 })),

  initLeader: () => stepWithMessage(standing(), granted),
  appendNoop: () => stepWithMessage(standing({ options: { noop: true } }), granted),
  heartbeat: () => stepHeartbeat(leader({ term: 1 })),
  acceptCommand: () => stepClientRequest(leader({ term: 1 })),
  awaitCommand: () => stepClientRequest(stepClientRequest(leader({ term: 1 })).server),
  sendEntries: () => stepClientRequest(leader({ term: 1 })),
  advanceMatch: () => stepWithMessage(leader({ log: [1] }), testMessage.accepted({ term: 1, matchIndex: 1 })),
  stepBack: () => stepWithMessage(leader({ log: [1] }), testMessage.rejected({ term: 1, prev: 1 })),
  jumpBack: () =>
    stepWithMessage(leader({ log: [1] }), testMessage.rejected({ term: 1, prev: 1, conflict: { term: 0, index: 1 } })),
  ignoreStaleResponse: () => stepWithMessage(leader({ log: [1] }), testMessage.rejected({ term: 1, prev: 0 })),
  commitByCounting: () =>
    stepWithMessage(
      leader({ log: [1], matchIndex: { 2: 1 } }),
      testMessage.accepted({ from: 3, term: 1, matchIndex: 1 }),
    ),
  holdBackOldTerm: () =>
    stepWithMessage(
      leader({ term: 2, log: [1], matchIndex: { 2: 1 } }),
      testMessage.accepted({ from: 3, term: 2, matchIndex: 1 }),
    ),
  commitEarlier: () =>
    stepWithMessage(
      leader({ log: [1, 1], matchIndex: { 2: 2 } }),
      testMessage.accepted({ from: 3, term: 1, matchIndex: 2 }),
    ),
  respondAfterApply: () => {
    const asked = stepClientRequest(leader({ term: 1, matchIndex: { 2: 1 } })).server;
    return stepWithMessage(asked, testMessage.accepted({ from: 3, term: 1, matchIndex: 1 }));
  },

  acceptHeartbeat: () => stepWithMessage(testServer(2, { term: 1 }), testMessage.heartbeat({ term: 1 })),
  failConsistencyCheck: () => stepWithMessage(testServer(2), testMessage.heartbeat({ term: 1, log: [1] })),
  truncateConflict: () =>
    stepWithMessage(testServer(2, { log: [1] }), testMessage.appendEntries({ term: 2, log: [2] })),
  appendEntries: () => stepWithMessage(testServer(2), testMessage.appendEntries({ term: 1, log: [1] })),
  keepEntries: () => stepWithMessage(testServer(2, { log: [1] }), testMessage.appendEntries({ term: 1, log: [1] })),
  followCommit: () =>
    stepWithMessage(testServer(2, { log: [1] }), testMessage.heartbeat({ term: 1, log: [1], leaderCommit: 1 })),

  redirectClient: () => stepClientRequest(testServer(2)),

  ...extensions,
};

describe('every rule fires', () => {
  test.each(Object.entries(EXAMPLES))('%s', (id, example) => {
    expect(example().rules).toContain(id);
  });

  test('and none lacks an example', () => {
    expect([...Object.keys(EXAMPLES), ...OTHERS].sort()).toEqual([...RULE_IDS].sort());
  });
});

test('every rule cites the paper', () => {
  for (const { section } of Object.values(RAFT_RULES)) expect(section).toMatch(/§\d|Figure 2|D§/);
});
