import { describe, expect, test } from 'vitest';
import {
  effectLabelsOf,
  stepElectionTimeout,
  stepHeartbeat,
  stepWithMessage,
  testMessage,
  testServer,
} from '../../testing/runs/raft-test-helpers';
import { believesLeaderExists } from './become-leader';

const MINIMUM = 150_000;
const leader = (words = {}) =>
  testServer(1, {
    role: 'leader',
    term: 1,
    electionMin: MINIMUM,
    clock: 1_000_000,
    heardAt: { 2: 0, 3: 0, 4: 0, 5: 0 },
    options: { checkQuorum: true },
    ...words,
  });

describe('a leader that hears from no one', () => {
  test('steps down after a majority has been silent for an election timeout', () => {
    // Otherwise clients could wait forever (D§6.2).
    const beaten = stepHeartbeat(leader({ heardAt: { 2: 999_000, 3: 849_000, 4: 0, 5: 0 } }));
    expect(beaten.rules).toEqual(['quorumLost']);
    expect(beaten.server).toMatchObject({ role: 'follower', leader: null, currentTerm: 1, votedFor: 1 });
    expect(effectLabelsOf(beaten)).toEqual(['clear heartbeat', 'set election']);
  });

  test('keeps leading while a majority responds', () => {
    expect(stepHeartbeat(leader({ heardAt: { 2: 999_000, 3: 851_000, 4: 0, 5: 0 } })).server.role).toBe('leader');
  });

  test('keeps leading for an election timeout after it was elected', () => {
    const now = 900_000;
    expect(stepHeartbeat(leader({ heardAt: { 2: now, 3: now, 4: now, 5: now } })).server.role).toBe('leader');
  });

  test('needs both majorities of a joint configuration', () => {
    const heard = { 2: 999_000, 3: 999_000, 4: 0, 5: 0 };
    const joint = { voters: [1, 2, 3], next: [1, 4, 5], heardAt: heard };
    expect(stepHeartbeat(leader(joint)).rules).toEqual(['quorumLost']);
    expect(stepHeartbeat(leader({ ...joint, heardAt: { ...heard, 4: 999_000 } })).server.role).toBe('leader');
  });

  test('keeps leading with the option off, or with the rule broken', () => {
    for (const options of [{ checkQuorum: false }, { checkQuorum: true, off: ['noCheckQuorum'] as const }]) {
      expect(stepHeartbeat(leader({ options })).rules).toContain('heartbeat');
    }
  });
});

describe('believing in a current leader', () => {
  test('lasts for a minimum timeout after a follower hears one', () => {
    const heard = (clock: number) => ({ ...testServer(2, { electionMin: MINIMUM, leaderHeardAt: 1000 }), clock });
    expect(believesLeaderExists(heard(1000))).toBe(true);
    expect(believesLeaderExists(heard(1000 + MINIMUM))).toBe(false);
  });

  test('is renewed by the current leader, not by an old one', () => {
    const late = { ...testServer(2, { term: 2, electionMin: MINIMUM }), clock: 400_000 };
    expect(stepWithMessage(late, testMessage.heartbeat({ term: 2 })).server.leaderHeardAt).toBe(400_000);
    expect(stepWithMessage(late, testMessage.heartbeat({ term: 1 })).server.leaderHeardAt).toBeLessThan(400_000);
  });
});

describe('a server without a vote', () => {
  test('never starts an election', () => {
    // Without a vote it would only disrupt the cluster (D§4.2.2).
    const spare = stepElectionTimeout(testServer(5, { voters: [1, 2, 3] }));
    expect(spare.rules).toEqual(['stayQuiet']);
  });
});
