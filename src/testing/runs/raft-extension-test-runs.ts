/** Short runs that fire the rules beyond Figure 2, for testing the texts about them. */
import type { ServerId } from '../../engine/cluster-model';
import type { RaftOptions, RuleSwitch } from '../../engine/raft';
import { type Action, defaultRunConfig, type Run } from '../../engine/sim';
import { ms, type TimedTestActions, testRun } from './simulator-test-helpers';

interface ExtensionTestRun {
  readonly name: string;
  readonly run: Run;
  /** Length in ms. */
  readonly until: number;
}

const expire = (server: ServerId): Action => ({ type: 'expireTimer', server });
const transfer = (server: ServerId, to: ServerId): Action => ({ type: 'transfer', server, to });
const members = (server: ServerId, voters: readonly ServerId[], joint = false): Action => ({
  type: 'changeMembers',
  server,
  voters,
  joint,
});
const put = (value: string, to: ServerId | null = null): Action => ({
  type: 'clientRequest',
  client: 1,
  operation: { type: 'put', key: 'x', value },
  to,
});
const read = (mode: 'readIndex' | 'lease' | 'stale', to: ServerId): Action => ({
  type: 'clientRequest',
  client: 1,
  operation: { type: 'read', key: 'x', mode },
  to,
});
const slow = (from: ServerId, to: ServerId, latency: number): Action => ({
  type: 'setLink',
  from,
  to,
  quality: { ...defaultRunConfig().network, latency: { min: ms(latency), max: ms(latency) } },
});

/** S1 starts an election at 20 ms and becomes the leader soon after. */
const led = (...actions: TimedTestActions): TimedTestActions => [[20, expire(1)], ...actions];

const calm: readonly ExtensionTestRun[] = [
  {
    name: 'pre-votes',
    run: testRun({
      options: { preVote: true, stickyLeader: true, checkQuorum: true },
      actions: led(
        [150, { type: 'isolate', server: 5 }],
        [700, { type: 'rejoin', server: 5 }],
        [701, expire(5)],
        [900, { type: 'partition', groups: [[1, 2]] }],
      ),
    }),
    until: 1500,
  },
  {
    name: 'somebody decides for a server',
    run: testRun({
      actions: [
        [15, { type: 'decide', server: 3, decision: { type: 'grantVote', answer: false } }],
        ...led([200, { type: 'decide', server: 2, decision: { type: 'acceptEntries', answer: false } }]),
      ],
    }),
    until: 500,
  },
  {
    name: 'a vote request is repeated',
    run: testRun({
      actions: [
        [1, { type: 'expireTimer', server: 1 }],
        [3, { type: 'askVote', server: 1, to: 2 }],
        [4, { type: 'askVote', server: 3, to: 2 }],
      ],
    }),
    until: 100,
  },
  { name: 'a lost disk', run: testRun({ actions: led([200, { type: 'wipe', server: 3 }]) }), until: 400 },
  {
    name: 'a given timeout, and a retry',
    run: testRun({
      actions: led(
        [100, { type: 'setElectionTimeout', server: 2, timeout: { min: 200_000, max: 200_000 } }],
        [105, { type: 'setElectionMin', server: 2, electionMin: 200_000 }],
        [110, { type: 'retryRequest', client: 1, to: 1 }],
        [120, { type: 'clientRequest', client: 1, operation: { type: 'inc', key: 'x' }, to: 1 }],
        [125, { type: 'retryRequest', client: 1, to: 1 }],
      ),
    }),
    until: 300,
  },
  {
    name: 'timers at once, then one by one',
    run: testRun({ actions: led([200, { type: 'alignTimers' }], [300, { type: 'spreadTimers' }]) }),
    until: 500,
  },
  {
    name: 'sticky',
    run: testRun({
      servers: 4,
      options: { stickyLeader: true },
      actions: led([150, members(1, [1, 2, 3])], [300, read('lease', 1)]),
    }),
    until: 700,
  },
  {
    name: 'handing over',
    run: testRun({ actions: led([190, put('1', 1)], [215, transfer(1, 3)], [216, put('2', 1)]) }),
    until: 500,
  },
  {
    name: 'handing over in vain',
    run: testRun({ actions: led([150, { type: 'isolate', server: 3 }], [160, put('1')], [200, transfer(1, 3)]) }),
    until: 600,
  },
  {
    name: 'priorities',
    run: testRun({ options: { priorities: [1, 1, 2, 1, 0] }, actions: led([40, expire(5)]) }),
    until: 600,
  },
  {
    name: 'priority 0',
    run: testRun({
      options: { priorities: [1, 1, 1, 1, 1] },
      actions: [
        [10, setOptions({ priorities: [1, 1, 1, 1, 0] })],
        [20, expire(5)],
      ],
    }),
    until: 60,
  },
];

const changes: readonly ExtensionTestRun[] = [
  {
    name: 'one server at a time',
    run: testRun({
      voters: 3,
      actions: led(
        [62, members(1, [1, 2, 3, 4])],
        [120, put('1')],
        [200, members(1, [1, 2, 3, 4])],
        [201, members(1, [1, 2, 3, 5])],
        [500, members(1, [2, 3, 4])],
      ),
    }),
    until: 1000,
  },
  {
    name: 'joint',
    run: testRun({
      voters: 3,
      actions: led([120, put('1')], [200, members(1, [3, 4, 5], true)]),
    }),
    until: 900,
  },
  {
    name: 'election while joint',
    run: testRun({
      voters: 3,
      options: { preVote: true },
      actions: led(
        [120, put('1')],
        [160, members(1, [1, 2, 4, 5], true)],
        [192, { type: 'cut', from: 4, to: 1 }],
        [192.001, { type: 'cut', from: 5, to: 1 }],
        [260, { type: 'crash', server: 1 }],
        [261, { type: 'heal' }],
      ),
    }),
    until: 1200,
  },
  {
    name: 'slow newcomer',
    run: testRun({
      servers: 4,
      voters: 3,
      clients: { interval: ms(100) },
      actions: led([100, slow(1, 4, 160)], [101, slow(4, 1, 80)], [200, members(1, [1, 2, 3, 4])]),
    }),
    until: 2450,
  },
  {
    name: 'dead newcomer',
    run: testRun({
      servers: 4,
      voters: 3,
      actions: led([100, { type: 'crash', server: 4 }], [200, members(1, [1, 2, 3, 4])], [300, members(1, [1, 2, 3])]),
    }),
    until: 400,
  },
  {
    name: 'lost read index',
    run: testRun({
      servers: 3,
      options: { followerReads: true },
      clients: { patience: ms(100) },
      actions: led([200, { type: 'cut', from: 2, to: 1 }], [201, read('readIndex', 2)], [300, { type: 'heal' }]),
    }),
    until: 3400,
  },
  {
    name: 'rolled back',
    run: testRun({
      actions: led(
        [150, { type: 'isolate', server: 1 }],
        [160, members(1, [1, 2, 3, 4])],
        [200, expire(2)],
        [300, put('2', 2)],
        [450, { type: 'rejoin', server: 1 }],
      ),
    }),
    until: 700,
  },
];

const writes = (from: number, every: number, count: number): TimedTestActions =>
  Array.from({ length: count }, (_, i) => [from + every * i, put(String(i + 1))] as const);

const storage: readonly ExtensionTestRun[] = [
  {
    name: 'snapshots',
    run: testRun({
      servers: 3,
      network: { duplication: 1_000_000 },
      options: { snapshotEvery: 3 },
      actions: led([90, { type: 'crash', server: 3 }], ...writes(120, 60, 5), [500, { type: 'restart', server: 3 }]),
    }),
    until: 800,
  },
  {
    name: 'kept after a snapshot',
    run: testRun({
      servers: 3,
      actions: led(
        [100, { type: 'cut', from: 3, to: 1 }],
        ...writes(120, 40, 4),
        [300, { type: 'compact', server: 1 }],
        [301, { type: 'crash', server: 3 }],
        [305, put('9')],
        [320, { type: 'restart', server: 3 }],
        [480, { type: 'heal' }],
      ),
    }),
    until: 700,
  },
  {
    name: 'reads',
    run: testRun({
      servers: 3,
      actions: led(
        [120, put('1')],
        [200, read('readIndex', 1)],
        [300, read('stale', 2)],
        [400, transfer(1, 2)],
        [438, read('readIndex', 2)],
      ),
    }),
    until: 700,
  },
];

function setOptions(options: Partial<RaftOptions>): Action {
  return { type: 'setOptions', options: { ...defaultRunConfig().options, ...options } };
}
const off = (...rules: RuleSwitch[]): Partial<RaftOptions> => ({ off: rules });

/** Runs with disabled rules, changed settings, crashed clients, and requests that have no effect. */
const others: readonly ExtensionTestRun[] = [
  {
    name: 'broken',
    run: testRun({
      voters: 3,
      actions: led(
        [100, setOptions({ ...off('readLocal', 'configJump', 'removeSelfEarly'), preVote: true, snapshotEvery: 20 })],
        [200, members(2, [1, 2])],
        [210, transfer(2, 3)],
        [220, { type: 'compact', server: 5 }],
        [260, read('readIndex', 1)],
        [300, members(1, [2, 4, 5])],
        [400, setOptions({ ...off('readLocal'), priorities: [1, 2] })],
        [420, { type: 'crashClient', client: 1 }],
        [440, { type: 'restartClient', client: 1 }],
      ),
    }),
    until: 700,
  },
  {
    name: 'new settings',
    run: testRun({
      timing: { electionMin: ms(1000), electionMax: ms(2000), heartbeat: ms(75) },
      actions: [
        [1, { type: 'setNetwork', quality: { ...defaultRunConfig().network, loss: 50_000 } }],
        [102, slow(1, 2, 30)],
        [203, { type: 'setTiming', timing: { electionMin: ms(298), electionMax: ms(300), heartbeat: ms(75) } }],
        [304, { type: 'setClients', interval: ms(350) }],
        [405, { type: 'setDisk', server: 3, latency: { min: ms(1), max: ms(5) } }],
        [506, { type: 'setClock', server: 3, rate: 1_100_000, offset: 0 }],
      ],
    }),
    until: 600,
  },
  {
    name: 'forgotten client',
    run: testRun({
      servers: 3,
      actions: led(
        [120, put('1', 1)],
        [125, { type: 'crashClient', client: 1 }],
        [300, { type: 'restartClient', client: 1 }],
      ),
    }),
    until: 500,
  },
];

/** Runs of at most five servers, none of which adds a host. */
export const RAFT_EXTENSION_TEST_RUNS: readonly ExtensionTestRun[] = [...calm, ...changes, ...storage, ...others];
