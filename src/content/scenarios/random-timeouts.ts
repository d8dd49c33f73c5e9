/** Scenarios on a new cluster with the paper's random timeouts. */
import { createRaftRun, defaultRunConfig, MILLISECOND } from '../../engine/sim';
import { act } from '../vocabulary';
import { randomTimeoutConfig, type Scenario, scriptedRun } from './scenario-builders';

const firstElection: Scenario = {
  id: 'first-election',
  topic: 'elections',
  about: 'Five servers start; the first timer that runs out makes a leader.',
  run: createRaftRun(3, randomTimeoutConfig()),
  until: 500 * MILLISECOND,
};

export const replicationScenario: Scenario = {
  id: 'replication',
  topic: 'log',
  about: 'One write: appended, replicated, committed, applied, answered; the followers learn of it later.',
  run: scriptedRun(3, randomTimeoutConfig(), [
    [20, act.expireTimer(1)],
    [150, act.put('x', '1')],
    [300, act.put('y', '4')],
  ]),
  until: 500 * MILLISECOND,
};

/** Three of five servers are down, so entries pile up at the leader until one of them comes back. */
const writesWait: Scenario = {
  id: 'writes-wait',
  topic: 'log',
  about:
    'A leader with one follower stores three writes and commits none; a third server returns, and all three count.',
  run: scriptedRun(
    8,
    {
      ...randomTimeoutConfig(),
      // Clients do not retry, so that no duplicates distract from the entries.
      clients: { ...defaultRunConfig().clients, timeout: 3000 * MILLISECOND },
    },
    [
      [20, act.expireTimer(1)],
      ...[3, 4, 5].map((id) => [150, act.crash(id)] as const),
      [200, act.put('x', '1', { to: 1 })],
      [240, act.put('y', '2', { to: 1 })],
      [280, act.put('z', '3', { to: 1 })],
      [500, act.restart(3)],
    ],
  ),
  until: 700 * MILLISECOND,
};

const leaderCrash: Scenario = {
  id: 'leader-crash',
  topic: 'elections',
  about: 'The leader crashes with a write under way; another server leads the next term, and the client asks again.',
  run: scriptedRun(11, randomTimeoutConfig(), [
    [20, act.expireTimer(2)],
    [150, act.put('x', '1')],
    [300, act.put('x', '2')],
    [315, act.crash(2)],
    [900, act.restart(2)],
  ]),
  until: 1200 * MILLISECOND,
};

const splitVoteScenario: Scenario = {
  id: 'split-vote',
  topic: 'elections',
  about:
    'Two servers become candidates at once and get two votes each; nobody wins the term, and the next one settles it.',
  run: scriptedRun(5, randomTimeoutConfig(), [
    [1, act.linkLatency(2, 3, 8), 'trick'],
    [1, act.linkLatency(2, 5, 20), 'trick'],
    [1, act.linkLatency(4, 5, 8), 'trick'],
    [1, act.linkLatency(4, 3, 20), 'trick'],
    [20, act.expireTimer(1)],
    [100, act.crash(1)],
    [130, act.expireTimer(2)],
    [130, act.expireTimer(4)],
  ]),
  until: 700 * MILLISECOND,
};

const twoLeaders: Scenario = {
  id: 'two-leaders',
  topic: 'elections',
  about: 'A cut leaves the leader with two of five servers: two leaders on screen, one that can commit; then it heals.',
  run: scriptedRun(4127, randomTimeoutConfig(), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [200, act.put('y', '4')],
    [300, act.partition([1, 2], [3, 4, 5])],
    [400, act.put('x', '7', { to: 1 })],
    [900, act.put('z', '3', { to: 3 })],
    [1000, act.put('y', '0', { to: 2 })],
    [1500, act.heal()],
  ]),
  until: 1900 * MILLISECOND,
};

const laggingFollowerScenario: Scenario = {
  id: 'lagging-follower',
  topic: 'log',
  about: 'A follower that was down lacks entries; the leader steps back to where the logs meet, then forward.',
  run: scriptedRun(21, randomTimeoutConfig(), [
    [20, act.expireTimer(3)],
    [100, act.crash(5)],
    ...[1, 2, 3, 4, 5].map((n) => [120 + 60 * n, act.put('x', String(n))] as const),
    [550, act.crash(3)],
    [560, act.expireTimer(1)],
    [700, act.restart(5)],
  ]),
  until: 1100 * MILLISECOND,
};

const staleAppend: Scenario = {
  id: 'stale-append',
  topic: 'log',
  about: 'A delayed, shorter AppendEntries arrives after longer ones and deletes nothing.',
  run: scriptedRun(31, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [95, act.linkLatency(1, 2, 130), 'trick'],
    [100, act.put('x', '1')],
    [125, act.linkLatency(1, 2, 5), 'trick'],
    [130, act.put('y', '2')],
  ]),
  until: 350 * MILLISECOND,
};

const repeats: Scenario = {
  id: 'repeats',
  topic: 'log',
  about: 'The network delivers every message twice; votes and copies count once all the same.',
  run: scriptedRun(
    13,
    {
      ...randomTimeoutConfig(3),
      network: { ...defaultRunConfig().network, duplication: 1_000_000 },
    },
    [
      [20, act.expireTimer(1)],
      [150, act.put('x', '1')],
    ],
  ),
  until: 300 * MILLISECOND,
};

const candidateYields: Scenario = {
  id: 'candidate-yields',
  topic: 'elections',
  about: 'A candidate hears the leader of its own term, and follows it.',
  run: scriptedRun(9, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [30, act.expireTimer(2)],
    [90, act.crash(3)],
    [200, act.put('z', '9', { to: 2 })],
  ]),
  until: 500 * MILLISECOND,
};

export const RANDOM_TIMEOUT_SCENARIOS: readonly Scenario[] = [
  firstElection,
  candidateYields,
  splitVoteScenario,
  replicationScenario,
  writesWait,
  leaderCrash,
  laggingFollowerScenario,
  staleAppend,
  repeats,
  twoLeaders,
];
