/** Scenarios made for single chapters. Other chapters reuse general ones. */
import { MILLISECOND } from '../../engine/sim';
import { act } from '../vocabulary';
import { randomTimeoutConfig, type Scenario, scriptedRun, type TimedAction } from './scenario-builders';

const plain = { noop: false };

const oneServerScenario: Scenario = {
  id: 'one-server',
  about: 'One server remembers one word; when it crashes, nobody else knows.',
  run: scriptedRun(14, { ...randomTimeoutConfig(3, plain), voters: 1 }, [
    [10, act.expireTimer(1)],
    [60, act.put('x', 'tea', { to: 1 })],
    [200, act.crash(1)],
  ]),
  until: 260 * MILLISECOND,
};

const threeServersScenario: Scenario = {
  id: 'three-servers',
  about: 'Three servers remember the same word, because all of them keep the same list in the same order.',
  run: scriptedRun(14, randomTimeoutConfig(3, plain), [
    [10, act.expireTimer(1)],
    [140, act.put('x', 'tea', { to: 1 })],
    [300, act.crash(3)],
    [360, act.restart(3)],
    [520, act.put('x', 'bread', { to: 1 })],
    [700, act.put('x', 'plums', { to: 1 })],
    [703, act.put('x', 'milk', { to: 1 })],
  ]),
  until: 1000 * MILLISECOND,
};

const twoWayPartitionScenario: Scenario = {
  id: 'two-sides',
  about: 'A cut leaves a leader on each side; only the side with a majority can keep a new word.',
  run: scriptedRun(23, randomTimeoutConfig(), [
    [20, act.expireTimer(1)],
    [150, act.put('x', 'tea', { to: 1 })],
    [230, act.partition([1, 2], [3, 4, 5])],
    [340, act.expireTimer(3)],
    [440, act.put('x', 'bread', { to: 1 })],
    [470, act.put('x', 'plums', { to: 3 })],
    [560, act.crash(4)],
    [580, act.put('x', 'milk', { to: 3 })],
    [660, act.restart(4)],
  ]),
  until: 900 * MILLISECOND,
};

const replicatedStateScenario: Scenario = {
  id: 'replicated-state',
  about: 'Three servers hold what one would lose: the same log, in the same order, gives the same state.',
  run: scriptedRun(14, randomTimeoutConfig(3), [
    [10, act.expireTimer(1)],
    [140, act.put('x', '1', { to: 1 })],
    [290, act.put('y', '2', { to: 1 })],
    [293, act.put('x', '3', { to: 1 })],
    [460, act.crash(1)],
    [560, act.expireTimer(2)],
    [680, act.get('x', { to: 2 })],
  ]),
  until: 800 * MILLISECOND,
};

const partitionOrCrashScenario: Scenario = {
  id: 'cut-or-crash',
  about: 'Followers cannot tell a cut from a crash; two majorities always share a server, so one side decides.',
  run: scriptedRun(23, randomTimeoutConfig(), [
    [20, act.expireTimer(1)],
    [150, act.put('x', '1', { to: 1 })],
    [230, act.partition([1, 2], [3, 4, 5])],
    [340, act.expireTimer(3)],
    [440, act.put('x', '2', { to: 1 })],
    [470, act.put('x', '3', { to: 3 })],
    [560, act.crash(4)],
    [580, act.put('y', '4', { to: 3 })],
    [700, act.restart(4)],
  ]),
  until: 900 * MILLISECOND,
};

const termsAsClockScenario: Scenario = {
  id: 'term-clock',
  about: 'Terms are a logical clock: a leader that comes back with an old one steps down.',
  run: scriptedRun(42, randomTimeoutConfig(), [
    [20, act.expireTimer(2)],
    [160, act.isolate(2)],
    [230, act.expireTimer(3)],
    [345, act.rejoin(2)],
  ]),
  until: 520 * MILLISECOND,
};

const electionScenario: Scenario = {
  id: 'election',
  about: 'A timer runs out, votes are asked for and given once; then the leader crashes, and two become candidates.',
  run: scriptedRun(3, randomTimeoutConfig(), [[390, act.crash(4)]]),
  until: 900 * MILLISECOND,
};

export const staleCandidateScenario: Scenario = {
  id: 'stale-candidate',
  about:
    'A server that missed entries is the first candidate and is refused; one that has them all wins the next term.',
  run: scriptedRun(17, randomTimeoutConfig(), [
    [20, act.expireTimer(1)],
    [100, act.crash(5)],
    [130, act.put('x', '1', { to: 1 })],
    [200, act.put('x', '2', { to: 1 })],
    [320, act.crash(1)],
    [330, act.restart(5)],
    [345, act.expireTimer(5)],
    [410, act.expireTimer(3)],
  ]),
  until: 640 * MILLISECOND,
};

const twoClients = { ...randomTimeoutConfig().clients, count: 2 };

const writesDuringPartitionScenario: Scenario = {
  id: 'cut-writes',
  about:
    'A client on each side of a cut: one is answered, the other waits; after the heal the minority is overwritten.',
  run: scriptedRun(29, { ...randomTimeoutConfig(), clients: twoClients }, [
    [20, act.expireTimer(1)],
    [130, act.put('x', '1', { to: 1 })],
    [240, act.partition([1, 2], [3, 4, 5])],
    [262, act.put('x', '7', { to: 1 })],
    [330, act.expireTimer(4)],
    [430, act.put('x', '9', { client: 2, to: 4 })],
    [560, act.heal()],
  ]),
  until: 800 * MILLISECOND,
};

const impatient = { ...randomTimeoutConfig().clients, timeout: 120 * MILLISECOND };

/** S1 is the leader, and the client knows it. The client appends "a" to x, which would reveal a second execution. */
function crashing(id: string, about: string, ...steps: TimedAction[]): Scenario {
  return {
    id,
    about,
    run: scriptedRun(6, { ...randomTimeoutConfig(), clients: impatient }, [
      [20, act.expireTimer(1)],
      [90, act.put('y', '1', { to: 1 })],
      [200, act.append('x', 'a')],
      ...steps,
    ]),
    until: 800 * MILLISECOND,
  };
}

export const crashBeforeRequestScenario: Scenario = crashing(
  'crash-before',
  'The leader crashes before the request arrives: nothing is lost but time.',
  [205, act.crash(1)],
  [260, act.expireTimer(2)],
);

export const crashBeforeReplicationScenario: Scenario = crashing(
  'crash-alone',
  'The leader crashes with an entry that nobody else has: the entry is overwritten later.',
  [190, act.isolate(1)],
  [235, act.crash(1)],
  [238, act.rejoin(1)],
  [260, act.expireTimer(2)],
  [420, act.restart(1)],
);

export const crashAfterOneCopyScenario: Scenario = crashing(
  'crash-some',
  'The leader crashes when one follower has the entry: it may survive, and here it does.',
  [190, act.partition([1, 2], [3, 4, 5])],
  [235, act.crash(1)],
  [238, act.heal()],
  [260, act.expireTimer(2)],
);

export const crashBeforeAcksScenario: Scenario = crashing(
  'crash-all',
  'The leader crashes when all followers have the entry and none has said so.',
  [231, act.crash(1)],
  [260, act.expireTimer(2)],
);

export const crashAfterCommitScenario: Scenario = crashing(
  'crash-committed',
  'The leader crashes when it has committed and answered, and the followers do not know yet.',
  [252, act.crash(1)],
  [290, act.expireTimer(2)],
);

export const lostClientReplyScenario: Scenario = crashing(
  'crash-answer',
  'The entry is committed everywhere, but the answer is lost with the leader: the client asks again.',
  // Flight 52 is the response to the client.
  [245, { type: 'drop', message: 52 }],
  [300, act.crash(1)],
  [315, act.expireTimer(2)],
);

// For the chapter that compares Raft with other protocols: a lost leader and a partition, with three servers.

const leaderLostScenario: Scenario = {
  id: 'leader-lost',
  about: 'A leader crashes before it hears that its entry is stored; the next one commits it without asking for it.',
  run: scriptedRun(91, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [130, act.put('x', '1', { to: 1 })],
    [172, act.crash(1)],
    [520, act.restart(1)],
  ]),
  until: 720 * MILLISECOND,
};

const leaderPartitionedScenario: Scenario = {
  id: 'leader-cut',
  about: 'A leader is cut off alone: it commits nothing, the others elect, and its entry gives way when the cut heals.',
  run: scriptedRun(92, { ...randomTimeoutConfig(3), clients: twoClients }, [
    [20, act.expireTimer(1)],
    [120, act.partition([1], [2, 3])],
    [140, act.put('x', '1', { to: 1 })],
    [400, act.put('x', '2', { client: 2, to: 2 })],
    [560, act.heal()],
  ]),
  until: 760 * MILLISECOND,
};

export const CHAPTER_SCENARIOS: readonly Scenario[] = [
  oneServerScenario,
  threeServersScenario,
  twoWayPartitionScenario,
  replicatedStateScenario,
  partitionOrCrashScenario,
  termsAsClockScenario,
  electionScenario,
  staleCandidateScenario,
  writesDuringPartitionScenario,
  leaderLostScenario,
  leaderPartitionedScenario,
  crashBeforeRequestScenario,
  crashBeforeReplicationScenario,
  crashAfterOneCopyScenario,
  crashBeforeAcksScenario,
  crashAfterCommitScenario,
  lostClientReplyScenario,
];
