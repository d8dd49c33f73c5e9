/** Scenarios on a new cluster with the paper's random timeouts. */
import { createRaftRun, defaultRunConfig, MILLISECOND } from '../../engine/sim';
import {
  clientPutAction,
  crashAction,
  expireTimerAction,
  healAction,
  partitionAction,
  randomTimeoutConfig,
  restartAction,
  type Scenario,
  setLinkLatencyAction,
  toRecordedActions,
} from './scenario-builders';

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
  run: {
    ...createRaftRun(3, randomTimeoutConfig()),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [150, clientPutAction('x', '1')],
      [300, clientPutAction('y', '4')],
    ),
  },
  until: 500 * MILLISECOND,
};

/** Three of five are down, so entries gather at the leader until one of them is back. */
const writesWait: Scenario = {
  id: 'writes-wait',
  topic: 'log',
  about:
    'A leader with one follower stores three writes and commits none; a third server returns, and all three count.',
  run: {
    ...createRaftRun(8, {
      ...randomTimeoutConfig(),
      // Clients do not retry, so that no duplicates distract from the entries.
      clients: { ...defaultRunConfig().clients, timeout: 3000 * MILLISECOND },
    }),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      ...[3, 4, 5].map((id) => [150, crashAction(id)] as const),
      [200, clientPutAction('x', '1', 1)],
      [240, clientPutAction('y', '2', 1)],
      [280, clientPutAction('z', '3', 1)],
      [500, restartAction(3)],
    ),
  },
  until: 700 * MILLISECOND,
};

const leaderCrash: Scenario = {
  id: 'leader-crash',
  topic: 'elections',
  about: 'The leader crashes with a write under way; another server leads the next term, and the client asks again.',
  run: {
    ...createRaftRun(11, randomTimeoutConfig()),
    actions: toRecordedActions(
      [20, expireTimerAction(2)],
      [150, clientPutAction('x', '1')],
      [300, clientPutAction('x', '2')],
      [315, crashAction(2)],
      [900, restartAction(2)],
    ),
  },
  until: 1200 * MILLISECOND,
};

export const splitVoteScenario: Scenario = {
  id: 'split-vote',
  topic: 'elections',
  about:
    'Two servers become candidates at once and get two votes each; nobody wins the term, and the next one settles it.',
  run: {
    ...createRaftRun(5, randomTimeoutConfig()),
    actions: toRecordedActions(
      [1, setLinkLatencyAction(2, 3, 8)],
      [1, setLinkLatencyAction(2, 5, 20)],
      [1, setLinkLatencyAction(4, 5, 8)],
      [1, setLinkLatencyAction(4, 3, 20)],
      [20, expireTimerAction(1)],
      [100, crashAction(1)],
      [130, expireTimerAction(2)],
      [130, expireTimerAction(4)],
    ),
  },
  until: 700 * MILLISECOND,
};

const twoLeaders: Scenario = {
  id: 'two-leaders',
  topic: 'elections',
  about: 'A cut leaves the leader with two of five servers: two leaders on screen, one that can commit; then it heals.',
  run: {
    ...createRaftRun(4127, randomTimeoutConfig()),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [120, clientPutAction('x', '1')],
      [200, clientPutAction('y', '4')],
      [300, partitionAction([1, 2], [3, 4, 5])],
      [400, clientPutAction('x', '7', 1)],
      [900, clientPutAction('z', '3', 3)],
      [1000, clientPutAction('y', '0', 2)],
      [1500, healAction()],
    ),
  },
  until: 1900 * MILLISECOND,
};

export const laggingFollowerScenario: Scenario = {
  id: 'lagging-follower',
  topic: 'log',
  about: 'A follower that was down lacks entries; the leader steps back to where the logs meet, then forward.',
  run: {
    ...createRaftRun(21, randomTimeoutConfig()),
    actions: toRecordedActions(
      [20, expireTimerAction(3)],
      [100, crashAction(5)],
      ...[1, 2, 3, 4, 5].map((n) => [120 + 60 * n, clientPutAction('x', String(n))] as const),
      [550, crashAction(3)],
      [560, expireTimerAction(1)],
      [700, restartAction(5)],
    ),
  },
  until: 1100 * MILLISECOND,
};

const staleAppend: Scenario = {
  id: 'stale-append',
  topic: 'log',
  about: 'A delayed, shorter AppendEntries arrives after longer ones and deletes nothing.',
  run: {
    ...createRaftRun(31, randomTimeoutConfig(3)),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [95, setLinkLatencyAction(1, 2, 130)],
      [100, clientPutAction('x', '1')],
      [125, setLinkLatencyAction(1, 2, 5)],
      [130, clientPutAction('y', '2')],
    ),
  },
  until: 350 * MILLISECOND,
};

const repeats: Scenario = {
  id: 'repeats',
  topic: 'log',
  about: 'The network delivers every message twice; votes and copies count once all the same.',
  run: {
    ...createRaftRun(13, {
      ...randomTimeoutConfig(3),
      network: { ...defaultRunConfig().network, duplication: 1_000_000 },
    }),
    actions: toRecordedActions([20, expireTimerAction(1)], [150, clientPutAction('x', '1')]),
  },
  until: 300 * MILLISECOND,
};

const candidateYields: Scenario = {
  id: 'candidate-yields',
  topic: 'elections',
  about: 'A candidate hears the leader of its own term, and follows it.',
  run: {
    ...createRaftRun(9, randomTimeoutConfig(3)),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [30, expireTimerAction(2)],
      [90, crashAction(3)],
      [200, clientPutAction('z', '9', 2)],
    ),
  },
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
