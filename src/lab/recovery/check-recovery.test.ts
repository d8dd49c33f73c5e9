import { afterEach, describe, expect, test } from 'vitest';
import { protocolKitOf, registerProtocolKit } from '../../engine/protocols/kit-registry';
import type { PaxosServer } from '../../engine/protocols/paxos/server';
import { BUILT_IN_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import type { RaftServer } from '../../engine/raft';
import { type Run, SECOND } from '../../engine/sim';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import { simulateRun } from '../../engine/trace/trace-operations';
import { IS_FULL_TEST, TEST_SEED } from '../../testing/seeded-sample';
import { checkRandomRecovery } from './check-recovery';
import { KNOWN_STALLS } from './known-stalls';
import { faultyRun } from './recovery-runs';

const inputOf = (protocol: string, seed: number, servers = 5) =>
  ({ protocol, seed, servers, length: 6 * SECOND, wide: true }) as const;
const seedsOf = (count: number, first = 1) => Array.from({ length: count }, (_, i) => first + i);

describe.each(BUILT_IN_PROTOCOL_IDS)('%s', (protocol) => {
  test('recovers once its faults end', () => {
    const runs = (IS_FULL_TEST ? 1000 : 20) * (protocol === 'raft' ? 5 : 1);
    const seeds = seedsOf(runs, TEST_SEED);
    const results = seeds.map((seed) => checkRandomRecovery(inputOf(protocol, seed, [3, 4, 5, 5, 9][seed % 5])));
    expect(results.flatMap(({ stall }, i) => (stall ? `seed ${seeds[i]}: ${stall.symptom.text}` : []))).toEqual([]);
    // The known stalls mustn't excuse everything.
    expect(results.filter(({ known }) => known.length === 0).length).toBeGreaterThan(runs / 5);
  });
});

test('the runs cover every option, sites, and several groups', () => {
  const configs = seedsOf(200).map((seed) => (faultyRun(inputOf('raft', seed)).run as Run).config);
  const valuesOf = (of: (config: Run['config']) => unknown) => new Set(configs.map((one) => JSON.stringify(of(one))));
  const options = [...new Set(configs.flatMap((config) => Object.keys(config.options)))];
  const varied = options.filter((name) => valuesOf((config) => Reflect.get(config.options, name)).size > 1);
  expect(varied.sort().join(' ')).toBe(
    'batchMax checkQuorum conflictHint followerReads heartbeatsWait noop pipeline preVote priorities retryLookup snapshotEvery stickyLeader',
  );
  expect(valuesOf(({ sites }) => sites?.length).size).toBe(3);
  expect(valuesOf(({ groups }) => groups).size).toBe(3);
});

test.each([
  ['raft', 'removedServer', 33, 6],
  ['raft', 'halfConnectedServer', 11, 6],
  ['raft', 'noNoop', 73, 6],
  ['raft', 'onlyPriorityZeroCanWin', 82, 6],
  ['raft', 'wipedFollower', 85, 6],
  ['raft', 'wipeBrokeSafety', 937, 10],
  ['paxos', 'uninformedLearner', 28, 6],
  ['two-phase-commit', 'blockedCommit', 2, 6],
  ['viewstamped-replication', 'tooManyRecovering', 3, 6],
] as const)('%s really runs into the known stall %s', (protocol, id, seed, seconds) => {
  const { known, stall } = checkRandomRecovery({ ...inputOf(protocol, seed), length: seconds * SECOND });
  expect([known[0], stall]).toEqual([id, null]);
  expect(KNOWN_STALLS[id].source).toMatch(/§|\d{4}/);
});

describe('the check finds a planted bug', () => {
  let original: ProtocolKit | undefined;
  afterEach(() => original && registerProtocolKit(original));

  /** Lets `meddle` change a server before it handles a message or a request, which it drops if `meddle` returns true. */
  function plant<Server>(protocol: string, meddle: (server: Server, type: string) => unknown): void {
    const kit = protocolKitOf({ protocol });
    original = kit;
    const create: ProtocolKit['create'] = (world) => {
      const real = kit.create(world);
      const [receive, request] = [real.receive.bind(real), real.request.bind(real)];
      real.receive = (host, message) => meddle(host.server as Server, message.type) === true || receive(host, message);
      real.request = (host, command) =>
        meddle(host.server as Server, command.operation.type) === true || request(host, command);
      return real;
    };
    registerProtocolKit({ ...kit, create });
  }

  function findStall(protocol: string, symptom: RegExp) {
    for (const seed of seedsOf(100)) {
      const { stall } = checkRandomRecovery(inputOf(protocol, seed));
      if (stall !== null && symptom.test(stall.symptom.text)) return stall;
    }
    return null;
  }

  test('a Paxos leader that ignores heartbeats', () => {
    plant<PaxosServer>('paxos', ({ phase }, type) => phase === 'leading' && type === 'Heartbeat');
    expect(findStall('paxos', /each believe/)).not.toBeNull();
  });

  test.each<[string, RegExp, (server: RaftServer, type: string) => unknown]>([
    ['nobody votes', /no leader/, (_, type) => type === 'RequestVote'],
    ['S2 takes no entries', /different logs/, (server, type) => server.id === 2 && type === 'AppendEntries'],
    ['writes are ignored', /new write/, (_, type) => type === 'put'],
    ['reads are ignored', /new read/, (_, type) => type === 'read'],
    [
      'a catch-up round never ends',
      /still has a membership change/,
      (server) => {
        if (server.catchUp) server.catchUp = { ...server.catchUp, target: server.log.index + 1 };
      },
    ],
    [
      'a follower never drops a read',
      /still has a read/,
      (server, type) => {
        if (server.role === 'follower') server.reads = server.reads.map((read) => ({ ...read, stamp: server.clock }));
        return type === 'ReadIndex';
      },
    ],
    [
      'a transfer never times out',
      /still has a leadership transfer/,
      (server, type) => {
        if (server.transfer) server.transfer = { ...server.transfer, since: server.clock };
        return type === 'TimeoutNow';
      },
    ],
    [
      'followers keep deposing their leader',
      /keeps changing/,
      (server, type) => {
        if (type === 'AppendEntries' && server.clock % 31 === 0) server.currentTerm++;
      },
    ],
  ])('in Raft, if %s', (_, symptom, meddle) => {
    plant('raft', meddle);
    expect(findStall('raft', symptom)).not.toBeNull();
  });

  test('and its link replays the stall', () => {
    plant<RaftServer>('raft', (_, type) => type === 'RequestVote');
    const { run, at } = findStall('raft', /no leader/) ?? expect.fail();
    expect(decodeAnyRun(encodeAnyRun(run))).toEqual({ ok: true, value: run });
    expect(simulateRun(run, at).hosts.map(({ server }) => (server as RaftServer).role)).not.toContain('leader');
  });
});
