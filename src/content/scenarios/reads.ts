/** Clients: the guarantees of reads (D§6.4), and exactly-once execution (D§6.3). */
import { MILLISECOND } from '../../engine/sim';
import { act } from '../vocabulary';
import { randomTimeoutConfig, type Scenario, scriptedRun, type TimedAction } from './scenario-builders';

/** S1 and S2 are cut off. S3 is the leader of the others, and has written a newer value to x. */
const cutOff: readonly TimedAction[] = [
  [20, act.expireTimer(1)],
  [120, act.put('x', '1')],
  [200, act.partition([1, 2], [3, 4, 5])],
  [220, act.expireTimer(3)],
  [350, act.put('x', '2', { client: 2, to: 3 })],
];

const twoClients = (options = {}) => ({
  ...randomTimeoutConfig(5, options),
  clients: { ...randomTimeoutConfig().clients, count: 2, patience: 2000 * MILLISECOND },
});

export const readIndexScenario: Scenario = {
  id: 'read-index',
  topic: 'clients',
  about: 'A leader that was cut off answers no ReadIndex read: nobody confirms that it still leads.',
  run: scriptedRun(71, twoClients(), [
    [150, act.read('x', 'readIndex')],
    ...cutOff,
    [450, act.read('x', 'readIndex', { to: 1 })],
    [800, act.heal()],
  ]),
  until: 1200 * MILLISECOND,
};

export const staleReadScenario: Scenario = {
  id: 'stale-read',
  topic: 'clients',
  about: 'The same, read stale: the cut-off leader answers at once, and its answer is old.',
  run: scriptedRun(71, twoClients(), [...cutOff, [450, act.read('x', 'stale', { to: 1 })], [800, act.heal()]]),
  until: 900 * MILLISECOND,
};

export const leaseReadScenario: Scenario = {
  id: 'lease-read',
  topic: 'clients',
  about: 'During its lease a leader answers reads by itself; cut off, its lease runs out before another can lead.',
  run: scriptedRun(72, randomTimeoutConfig(5, { stickyLeader: true }), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [200, act.read('x', 'lease', { to: 1 })],
    [230, act.partition([1, 2], [3, 4, 5])],
    [300, act.read('x', 'lease', { to: 1 })],
    [450, act.read('x', 'lease', { to: 1 })],
    [1000, act.heal()],
  ]),
  until: 1300 * MILLISECOND,
};

export const newLeaderReadScenario: Scenario = {
  id: 'new-leader-read',
  topic: 'clients',
  about: 'A new leader has every committed entry but not the knowledge: a read waits for its own empty entry.',
  run: scriptedRun(73, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [200, act.transferLeadership(1, 2)],
    [247, act.read('x', 'readIndex', { to: 2 })],
  ]),
  until: 450 * MILLISECOND,
};

export const followerReadScenario: Scenario = {
  id: 'follower-read',
  topic: 'clients',
  about:
    'A follower answers a read itself: it asks the leader for its ReadIndex and first applies what it still lacks.',
  run: scriptedRun(75, twoClients({ followerReads: true }), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1', { to: 1 })],
    [200, act.put('x', '2', { to: 1 })],
    [232, act.read('x', 'readIndex', { client: 2, to: 4 })],
  ]),
  until: 450 * MILLISECOND,
};

export const exactlyOnceScenario: Scenario = {
  id: 'exactly-once',
  topic: 'clients',
  about: 'A client crashes before it hears the answer and asks again when it is back: the counter has grown by one.',
  run: scriptedRun(74, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [120, act.increment('x', { to: 1 })],
    [150, act.crashClient()],
    [300, act.restartClient()],
    [500, act.increment('x')],
  ]),
  until: 650 * MILLISECOND,
};

// For the chapter on reads: what each kind costs, and what a read from a single server can return.

export const readsComparedScenario: Scenario = {
  id: 'reads-compared',
  about: 'One value read four ways: through the log, by ReadIndex, during a lease, and stale at a follower.',
  run: scriptedRun(33, randomTimeoutConfig(5, { stickyLeader: true }), [
    [20, act.expireTimer(1)],
    [110, act.put('x', '1', { to: 1 })],
    [210, act.get('x', { to: 1 })],
    [320, act.read('x', 'readIndex', { to: 1 })],
    [400, act.read('x', 'lease', { to: 1 })],
    [440, act.put('x', '2', { to: 1 })],
    [483, act.read('x', 'stale', { to: 4 })],
  ]),
  until: 650 * MILLISECOND,
};

export const unconfirmedLeaderReadScenario: Scenario = {
  id: 'read-alone',
  about: 'With the rule off a leader answers reads without asking anybody: cut off, it tells what was true before.',
  run: scriptedRun(71, twoClients({ off: ['readLocal'] }), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1', { to: 1 })],
    [200, act.partition([1, 2], [3, 4, 5])],
    [220, act.expireTimer(3)],
    [350, act.put('x', '2', { client: 2, to: 3 })],
    [450, act.read('x', 'readIndex', { to: 1 })],
    [560, act.heal()],
  ]),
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
