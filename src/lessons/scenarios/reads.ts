/** Clients: the guarantees of reads (D§6.4), and exactly-once execution (D§6.3). */
import { createRaftRun, MILLISECOND } from '../../engine/sim';
import {
  clientGetAction,
  clientPutAction,
  clientReadAction,
  clientRequestAction,
  crashClientAction,
  expireTimerAction,
  healAction,
  partitionAction,
  randomTimeoutConfig,
  restartClientAction,
  type Scenario,
  type TimedAction,
  toRecordedActions,
  transferLeadershipAction,
} from './scenario-builders';

/** S1 is cut off with S2. S3 leads the others and has written a newer x. */
const cutOff: readonly TimedAction[] = [
  [20, expireTimerAction(1)],
  [120, clientPutAction('x', '1')],
  [200, partitionAction([1, 2], [3, 4, 5])],
  [220, expireTimerAction(3)],
  [350, clientRequestAction({ type: 'put', key: 'x', value: '2' }, 3, 2)],
];

const twoClients = (options = {}) => ({
  ...randomTimeoutConfig(5, options),
  clients: { ...randomTimeoutConfig().clients, count: 2, patience: 2000 * MILLISECOND },
});

export const readIndexScenario: Scenario = {
  id: 'read-index',
  topic: 'clients',
  about: 'A leader that was cut off answers no ReadIndex read: nobody confirms that it still leads.',
  run: {
    ...createRaftRun(71, twoClients()),
    actions: toRecordedActions(
      [150, clientReadAction('x', 'readIndex')],
      ...cutOff,
      [450, clientReadAction('x', 'readIndex', 1)],
      [800, healAction()],
    ),
  },
  until: 1200 * MILLISECOND,
};

export const staleReadScenario: Scenario = {
  id: 'stale-read',
  topic: 'clients',
  about: 'The same, read stale: the cut-off leader answers at once, and its answer is old.',
  run: {
    ...createRaftRun(71, twoClients()),
    actions: toRecordedActions(...cutOff, [450, clientReadAction('x', 'stale', 1)], [800, healAction()]),
  },
  until: 900 * MILLISECOND,
};

export const leaseReadScenario: Scenario = {
  id: 'lease-read',
  topic: 'clients',
  about: 'During its lease a leader answers reads by itself; cut off, its lease runs out before another can lead.',
  run: {
    ...createRaftRun(72, randomTimeoutConfig(5, { stickyLeader: true })),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [120, clientPutAction('x', '1')],
      [200, clientReadAction('x', 'lease', 1)],
      [230, partitionAction([1, 2], [3, 4, 5])],
      [300, clientReadAction('x', 'lease', 1)],
      [450, clientReadAction('x', 'lease', 1)],
      [1000, healAction()],
    ),
  },
  until: 1300 * MILLISECOND,
};

export const newLeaderReadScenario: Scenario = {
  id: 'new-leader-read',
  topic: 'clients',
  about: 'A new leader has every committed entry but not the knowledge: a read waits for its own empty entry.',
  run: {
    ...createRaftRun(73, randomTimeoutConfig(3)),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [120, clientPutAction('x', '1')],
      [200, transferLeadershipAction(1, 2)],
      [247, clientReadAction('x', 'readIndex', 2)],
    ),
  },
  until: 450 * MILLISECOND,
};

export const followerReadScenario: Scenario = {
  id: 'follower-read',
  topic: 'clients',
  about:
    'A follower answers a read itself: it asks the leader for its ReadIndex and first applies what it still lacks.',
  run: {
    ...createRaftRun(75, twoClients({ followerReads: true })),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [120, clientPutAction('x', '1', 1)],
      [200, clientPutAction('x', '2', 1)],
      [232, clientRequestAction({ type: 'read', key: 'x', mode: 'readIndex' }, 4, 2)],
    ),
  },
  until: 450 * MILLISECOND,
};

export const exactlyOnceScenario: Scenario = {
  id: 'exactly-once',
  topic: 'clients',
  about: 'A client crashes before it hears the answer and asks again when it is back: the counter has grown by one.',
  run: {
    ...createRaftRun(74, randomTimeoutConfig(3)),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [120, clientRequestAction({ type: 'inc', key: 'x' }, 1)],
      [150, crashClientAction()],
      [300, restartClientAction()],
      [500, clientRequestAction({ type: 'inc', key: 'x' })],
    ),
  },
  until: 650 * MILLISECOND,
};

// For the chapter on reads: what each kind costs, and what a read from a single server can return.

export const readsComparedScenario: Scenario = {
  id: 'reads-compared',
  about: 'One value read four ways: through the log, by ReadIndex, during a lease, and stale at a follower.',
  run: {
    ...createRaftRun(33, randomTimeoutConfig(5, { stickyLeader: true })),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [110, clientPutAction('x', '1', 1)],
      [210, clientGetAction('x', 1)],
      [320, clientReadAction('x', 'readIndex', 1)],
      [400, clientReadAction('x', 'lease', 1)],
      [440, clientPutAction('x', '2', 1)],
      [483, clientReadAction('x', 'stale', 4)],
    ),
  },
  until: 650 * MILLISECOND,
};

export const unconfirmedLeaderReadScenario: Scenario = {
  id: 'read-alone',
  about: 'With the rule off a leader answers reads without asking anybody: cut off, it tells what was true before.',
  run: {
    ...createRaftRun(71, {
      ...randomTimeoutConfig(5, { off: ['readLocal'] }),
      clients: { ...randomTimeoutConfig().clients, count: 2, patience: 2000 * MILLISECOND },
    }),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [120, clientPutAction('x', '1', 1)],
      [200, partitionAction([1, 2], [3, 4, 5])],
      [220, expireTimerAction(3)],
      [350, clientRequestAction({ type: 'put', key: 'x', value: '2' }, 3, 2)],
      [450, clientReadAction('x', 'readIndex', 1)],
      [560, healAction()],
    ),
  },
  until: 700 * MILLISECOND,
};

export const READ_SCENARIOS: readonly Scenario[] = [
  readIndexScenario,
  staleReadScenario,
  leaseReadScenario,
  newLeaderReadScenario,
  followerReadScenario,
  exactlyOnceScenario,
  readsComparedScenario,
  unconfirmedLeaderReadScenario,
];
