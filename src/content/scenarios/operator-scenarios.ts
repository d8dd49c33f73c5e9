import { defaultRunConfig, type LinkQuality, MILLISECOND } from '../../engine/sim';
import { act } from '../vocabulary';
import { randomTimeoutConfig, type Scenario, scriptedRun, type TimedAction } from './scenario-builders';

/** A dead server is replaced in the wrong order. */
export const addBeforeRemoveScenario: Scenario = {
  id: 'add-first',
  topic: 'members',
  about:
    'S3 is dead, and S4 is added before S3 is removed: four members need three, so the next crash stops everything.',
  run: scriptedRun(61, { ...randomTimeoutConfig(4), voters: 3 }, [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [200, act.crash(3)],
    [240, act.changeMembers(1, [1, 2, 3, 4])],
    [420, act.crash(4)],
    [460, act.put('x', '2')],
  ]),
  until: 800 * MILLISECOND,
};

export const twoServersScenario: Scenario = {
  id: 'two-servers',
  topic: 'elections',
  about:
    'Two servers are worse than one: when the leader crashes, the other asks for votes again and again and cannot win.',
  run: scriptedRun(62, { ...randomTimeoutConfig(2), voters: 2 }, [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [260, act.crash(1)],
  ]),
  until: 1200 * MILLISECOND,
};

/** The only survivor of three servers is missing a write that the other two committed. */
const quorumLost: Scenario = {
  id: 'quorum-lost',
  topic: 'elections',
  about: 'S1 and S2 are gone for good. S3 alone cannot lead, and lacks a write that was committed without it.',
  run: scriptedRun(63, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [240, act.crash(3)],
    [260, act.put('x', '2')],
    [400, act.crash(1)],
    [401, act.crash(2)],
    [440, act.restart(3)],
  ]),
  until: 1200 * MILLISECOND,
};

/** A slow disk delays heartbeats, as in etcd. */
export const slowDiskScenario: Scenario = {
  id: 'slow-disk',
  topic: 'calm',
  about: "The leader's disk needs 400 ms for a write, and heartbeats wait for it: the others elect somebody else.",
  run: scriptedRun(64, randomTimeoutConfig(5, { heartbeatsWait: true }), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [240, act.diskLatency(1, 400)],
  ]),
  until: 1500 * MILLISECOND,
};

// Scenarios for the chapters about practice.

/** The slow disk is on a follower instead, where it does no harm. */
export const slowFollowerScenario: Scenario = {
  id: 'slow-follower',
  about: "A follower's disk needs 400 ms for a write: the others are a majority without it, and nothing slows down.",
  run: scriptedRun(65, randomTimeoutConfig(5, { heartbeatsWait: true }), [
    [20, act.expireTimer(1)],
    [120, act.diskLatency(5, 400)],
    [240, act.put('x', '1', { to: 1 })],
    [500, act.put('x', '2', { to: 1 })],
  ]),
  until: 1000 * MILLISECOND,
};

/** Clients that wait longer than the slowest answer takes. */
const PATIENT_CLIENTS = { ...defaultRunConfig().clients, timeout: 3000 * MILLISECOND, patience: 6000 * MILLISECOND };

/** The timeouts are longer than the slow disk's writes. */
export const slowDiskLongTimeoutsScenario: Scenario = {
  id: 'patient-disk',
  about: 'With timeouts far above 400 ms the leader keeps its office, but each write takes as long as its disk.',
  run: scriptedRun(
    66,
    {
      ...randomTimeoutConfig(5, { heartbeatsWait: true }),
      timing: { electionMin: 3000 * MILLISECOND, electionMax: 6000 * MILLISECOND, heartbeat: 600 * MILLISECOND },
      clients: PATIENT_CLIENTS,
    },
    [
      [20, act.expireTimer(1)],
      [120, act.diskLatency(1, 400)],
      [160, act.put('x', '1', { to: 1 })],
      [760, act.transferLeadership(1, 3)],
      [1160, act.put('x', '2', { to: 3 })],
    ],
  ),
  until: 1400 * MILLISECOND,
};

/** Links between continents, where some messages take much longer than others. */
const worldwide: LinkQuality = {
  ...defaultRunConfig().network,
  latency: { min: 80 * MILLISECOND, max: 120 * MILLISECOND },
  shape: 'tail',
};

const highLatencyScenario: Scenario = {
  id: 'far-apart',
  about: 'Five servers far apart, with the timeouts of a single data center: one election after the other.',
  run: scriptedRun(2, { ...randomTimeoutConfig(), network: worldwide }, [[20, act.expireTimer(1)]]),
  until: 2200 * MILLISECOND,
};

const highLatencyLongTimeoutsScenario: Scenario = {
  id: 'far-patient',
  about: 'The same distances with timeouts to match: one leader, until it crashes. Then the pause is longer, too.',
  run: scriptedRun(
    2,
    {
      ...randomTimeoutConfig(),
      network: worldwide,
      timing: { electionMin: 2000 * MILLISECOND, electionMax: 4000 * MILLISECOND, heartbeat: 200 * MILLISECOND },
      clients: PATIENT_CLIENTS,
    },
    [
      [20, act.expireTimer(1)],
      [1000, act.put('x', '1', { to: 1 })],
      [2200, act.crash(1)],
    ],
  ),
  until: 6000 * MILLISECOND,
};

/** The initial state of a server that has three entries. Leaders append no no-ops here, so that the logs stay short. */
const settled = { currentTerm: 1, votedFor: null, log: [1, 1, 1] };
const unsettled = { currentTerm: 0, votedFor: null, log: [] };

export const quorumRestoredScenario: Scenario = {
  id: 'one-comes-back',
  about: 'Two of three servers are gone, and with them the last write; when one of them is repaired, it is back.',
  run: scriptedRun(70, { ...randomTimeoutConfig(3, { noop: false }), initial: [settled, settled, settled] }, [
    [20, act.expireTimer(2)],
    [100, act.crash(1)],
    [120, act.put('x', '2', { to: 2 })],
    [260, act.crash(2)],
    [261, act.crash(3)],
    [300, act.restart(1)],
    [900, act.restart(3)],
    [1300, act.get('x', { to: 3 })],
  ]),
  until: 1500 * MILLISECOND,
};

export const rebuildFromSurvivorScenario: Scenario = {
  id: 'from-survivor',
  about:
    'A new cluster is made of the only server that is left: it leads alone, takes in two others, and lacks a write.',
  run: scriptedRun(
    71,
    {
      ...randomTimeoutConfig(3, { noop: false }),
      voters: 1,
      initial: [{ ...settled, currentTerm: 2 }, unsettled, unsettled],
    },
    [
      [20, act.expireTimer(1)],
      [120, act.put('y', '3', { to: 1 })],
      [260, act.changeMembers(1, [1, 2])],
      [460, act.changeMembers(1, [1, 2, 3])],
      [700, act.put('x', '3', { to: 1 })],
    ],
  ),
  until: 900 * MILLISECOND,
};

/** The same dead server as in `addBeforeRemoveScenario`, replaced in the right order. */
export const removeBeforeAddScenario: Scenario = {
  id: 'remove-first',
  about: 'S3 is dead and removed before S4 is added: when S4 fails as well, two of three are left, and writes go on.',
  run: scriptedRun(61, { ...randomTimeoutConfig(4), voters: 3 }, [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [200, act.crash(3)],
    [240, act.changeMembers(1, [1, 2])],
    [340, act.changeMembers(1, [1, 2, 4])],
    [520, act.crash(4)],
    [560, act.put('x', '2')],
  ]),
  until: 760 * MILLISECOND,
};

export const allMembersLeaveScenario: Scenario = {
  id: 'all-leave',
  about: 'Two of three servers leave one after the other: the last one commits alone, on a single disk.',
  run: scriptedRun(72, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1', { to: 1 })],
    [220, act.changeMembers(1, [1, 2])],
    [320, act.crash(3)],
    [360, act.changeMembers(1, [1])],
    [460, act.crash(2)],
    [500, act.put('x', '2', { to: 1 })],
    [640, act.crash(1)],
    [700, act.restart(2)],
    [701, act.restart(3)],
  ]),
  until: 1400 * MILLISECOND,
};

/** The client gives up after one try, for scenarios in which its response is lost. */
const impatient = {
  ...randomTimeoutConfig(3),
  clients: { ...randomTimeoutConfig().clients, timeout: 200 * MILLISECOND, patience: 200 * MILLISECOND },
};

/** The flight key of the response to the client's first request. */
const FIRST_ANSWER = 18;

export const duplicatePaymentScenario: Scenario = {
  id: 'pressed-twice',
  about: 'The answer to a payment gets lost, and the customer presses the button again: a new command, paid twice.',
  run: scriptedRun(73, impatient, [
    [20, act.expireTimer(1)],
    [120, act.increment('x', { to: 1 })],
    [165, { type: 'drop', message: FIRST_ANSWER }],
    [400, act.increment('x', { to: 1 })],
  ]),
  until: 560 * MILLISECOND,
};

export const conditionalPaymentScenario: Scenario = {
  id: 'on-condition',
  about: 'The same with a condition: pay only if nothing has been paid. The second time changes nothing, and says why.',
  run: scriptedRun(73, impatient, [
    [20, act.expireTimer(1)],
    [120, act.request({ type: 'cas', key: 'x', expected: null, value: '1' }, { to: 1 })],
    [165, { type: 'drop', message: FIRST_ANSWER }],
    [400, act.request({ type: 'cas', key: 'x', expected: null, value: '1' }, { to: 1 })],
  ]),
  until: 560 * MILLISECOND,
};

export const sevenServersScenario: Scenario = {
  id: 'seven-servers',
  about: 'Seven servers: a write goes to six others and waits for three of them; three may crash.',
  run: scriptedRun(74, randomTimeoutConfig(7), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1', { to: 1 })],
    [300, act.crash(5)],
    [301, act.crash(6)],
    [302, act.crash(7)],
    [340, act.put('x', '2', { to: 1 })],
  ]),
  until: 500 * MILLISECOND,
};

// Scenarios for the FAQ.

/** S3 stores entries and votes, but never becomes the leader. */
const witness: Scenario = {
  id: 'witness',
  about: 'S3 is a witness, which never leads. It alone has the last write, so it refuses S2, and nobody leads.',
  run: scriptedRun(75, randomTimeoutConfig(3, { priorities: [1, 1, 0] }), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1', { to: 1 })],
    [240, act.crash(2)],
    [260, act.put('x', '2', { to: 1 })],
    [400, act.crash(1)],
    [440, act.restart(2)],
  ]),
  until: 1200 * MILLISECOND,
};

/** Like the scenario `check-quorum`, but without CheckQuorum, as in the paper. */
const sendOnly: Scenario = {
  id: 'send-only',
  about: 'The leader can send but hears nobody: it commits nothing, and its heartbeats prevent an election.',
  run: scriptedRun(76, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [120, act.cut(2, 1)],
    [121, act.cut(3, 1)],
    [520, act.put('x', '1', { to: 1 })],
  ]),
  until: 900 * MILLISECOND,
};

/** S5's matchIndex and nextIndex are far apart. */
const threeIndexes: Scenario = {
  id: 'three-indexes',
  about: 'S2 leads, and has never heard from S5: it guesses a nextIndex for it, and knows of no match.',
  run: scriptedRun(77, randomTimeoutConfig(5), [
    [20, act.expireTimer(1)],
    [100, act.crash(5)],
    [120, act.put('x', '1', { to: 1 })],
    [220, act.expireTimer(2)],
    [340, act.put('x', '2', { to: 2 })],
  ]),
  until: 500 * MILLISECOND,
};

/** Only S1 and S3 store a committed write. */
const WRITE_WITHOUT_S2: readonly TimedAction[] = [
  [20, act.expireTimer(1)],
  [140, act.isolate(2)],
  [150, act.put('x', '1', { to: 1 })],
  [230, act.rejoin(2)],
];

const wipedDisk: Scenario = {
  id: 'wiped-disk',
  topic: 'members',
  about: 'S3 comes back with an empty disk, and votes for S2, which lacks a committed write.',
  run: scriptedRun(81, randomTimeoutConfig(3), [
    ...WRITE_WITHOUT_S2,
    [232, act.wipe(3)],
    [234, act.crash(1)],
    [260, act.expireTimer(2)],
  ]),
  until: 500 * MILLISECOND,
};

const wipedAndReplaced: Scenario = {
  id: 'wiped-replaced',
  topic: 'members',
  about: 'S3 loses its disk and stays down. It is removed and joins anew as S4, so the write outlives the leader.',
  run: scriptedRun(81, { ...randomTimeoutConfig(4), voters: 3 }, [
    ...WRITE_WITHOUT_S2,
    [231, act.crash(3)],
    [232, act.wipe(3)],
    [240, act.changeMembers(1, [1, 2])],
    [400, act.changeMembers(1, [1, 2, 4])],
    [700, act.crash(1)],
    [740, act.expireTimer(2)],
  ]),
  until: 1000 * MILLISECOND,
};

const brokenLink: Scenario = {
  id: 'broken-link',
  topic: 'calm',
  about: 'Only the link between S1 and S3 is broken. Whichever of them hears no leader deposes it through S2.',
  run: scriptedRun(82, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [120, act.cut(1, 3)],
    [121, act.cut(3, 1)],
  ]),
  until: 1500 * MILLISECOND,
};

const hungDisk: Scenario = {
  id: 'hung-disk',
  topic: 'calm',
  about: "The leader's disk never finishes a write. It falls silent, and the others elect somebody else.",
  run: scriptedRun(83, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [120, act.diskLatency(1, 600_000)],
    [140, act.put('x', '1', { to: 1 })],
  ]),
  until: 800 * MILLISECOND,
};

export const OPERATOR_SCENARIOS: readonly Scenario[] = [
  addBeforeRemoveScenario,
  twoServersScenario,
  quorumLost,
  slowDiskScenario,
  slowFollowerScenario,
  slowDiskLongTimeoutsScenario,
  highLatencyScenario,
  highLatencyLongTimeoutsScenario,
  quorumRestoredScenario,
  rebuildFromSurvivorScenario,
  removeBeforeAddScenario,
  allMembersLeaveScenario,
  duplicatePaymentScenario,
  conditionalPaymentScenario,
  sevenServersScenario,
  witness,
  sendOnly,
  threeIndexes,
  wipedDisk,
  wipedAndReplaced,
  brokenLink,
  hungDisk,
];
