/** How the non-Raft protocols behave under failures. */
import { describe, expect, test } from 'vitest';
import { raftGroupClusterAt } from '../../content/chapters/locate-steps';
import { nonRaftScenarioById } from '../../content/protocols';
import { type ScenarioPlan, scenarioFromPlan } from '../../content/protocols/scenario-plan';
import { act, on } from '../../content/vocabulary';
import { chaosProtocolRun, faultFreeProtocolRun } from '../../lab/random-protocol-runs';
import { findProtocolViolations, transitionsOf } from '../../testing/runs/protocol-run-helpers';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import { entriesBetween } from '../cluster-model';
import { type AnyAction, type AnyRun, type AnyTransition, isServerToServerPacket, MILLISECOND, SECOND } from '../sim';
import { createTraceFromSource, extendTrace, simulateRun } from '../trace/trace-operations';
import { createProtocolKit } from './create-kit';
import { protocolKitOf } from './kit-registry';
import { NAIVE_REPLICATION_DEFINITION } from './naive-replication';
import { defaultNonRaftRunConfig, type NonRaftProtocolId } from './protocol-definition';

const PROTOCOLS = ['two-phase-commit', 'paxos', 'zab'] as const satisfies readonly NonRaftProtocolId[];
const SERVERS = [1, 2, 3, 4, 5];

const play = (id: NonRaftProtocolId, plan: Pick<ScenarioPlan, 'config' | 'steps'>): AnyRun =>
  scenarioFromPlan(id, { ...plan, id, climax: () => true }).run;

/** The values on each server that holds data. */
function valuesAt(run: AnyRun, time: number): object[] {
  const states = simulateRun(run, time).hosts.map((host) => protocolKitOf(run).stateOf?.(host) ?? {});
  return states.flatMap(({ values }) => (values === undefined ? [] : [values as object]));
}

/** The time one second after the last action. */
const later = ({ actions }: AnyRun) => (actions.at(-1)?.at ?? 0) + SECOND;

describe.each(PROTOCOLS)('%s', (id) => {
  test('keeps its promises, and all have the same data once everything is repaired', async () => {
    const end = 4 * SECOND;
    const repair: AnyAction[] = [
      { type: 'heal' },
      { type: 'setNetwork', quality: defaultNonRaftRunConfig(5).network },
      ...SERVERS.flatMap((server): AnyAction[] => [
        { type: 'restart', server },
        { type: 'resume', server },
      ]),
    ];
    for (let seed = 1; seed <= 12; seed++) {
      const chaos = chaosProtocolRun(id, seed, 5, end);
      const actions = [
        ...chaos.actions,
        ...repair.map((action, i) => ({ at: end + i, action })),
        { at: end + 3 * SECOND, action: { type: 'setClients', interval: 0 } as const },
      ];
      const run = { ...chaos, actions };
      const [first, ...others] = valuesAt(run, end + 4 * SECOND);
      expect(await findProtocolViolations(run, end + 4 * SECOND), `seed ${seed}`).toEqual([]);
      expect(Object.keys(first), `seed ${seed}`).toEqual(expect.arrayContaining(['x', 'y', 'z']));
      for (const values of others) expect(values, `seed ${seed}`).toEqual(first);
    }
  });

  test('does nothing for a client that has moved on', () => {
    // The client asks again long before an answer can come, so requests arrive late and more than once.
    const network = { latency: { min: 2000, max: 90_000 }, shape: 'uniform', loss: 0, duplication: 500_000 } as const;
    const calm = faultFreeProtocolRun(id, 1, 3);
    const clients = { ...calm.config.clients, count: 1, interval: 0, timeout: 20 * MILLISECOND };
    const actions = Array.from({ length: 60 }, (_, i) => ({
      at: SECOND + i * 150 * MILLISECOND,
      action: act.put('x', String(i)),
    }));
    const run = { ...calm, config: { ...calm.config, network, clients }, actions };
    const latest = [0, 0, 0, 0];
    simulateRun(run, 11 * SECOND, ({ server }, { hosts }) => {
      if (server === null) return;
      const { values } = (protocolKitOf(run).stateOf?.(hosts[server - 1]) ?? {}) as {
        readonly values?: { readonly x?: string };
      };
      const value = Number(values?.x ?? 0);
      expect(value).toBeGreaterThanOrEqual(latest[server]);
      latest[server] = value;
    });
    expect(Math.min(...latest.slice(2))).toBeGreaterThan(50);
  });
});

describe('two-phase commit', () => {
  const sentTo4 = (type: string, { events }: AnyTransition) =>
    events
      .flatMap((event) => (event.type === 'send' ? [event.flight] : []))
      .find(({ packet }) => packet.type === type && packet.to === 4);

  const votesOf = (run: AnyRun, server: number) =>
    transitionsOf(run, SECOND).flatMap(({ events }) =>
      events.flatMap((event) => {
        if (event.type !== 'send' || !isServerToServerPacket(event.flight.packet)) return [];
        const packet = event.flight.packet as { readonly type: string; readonly from: number; readonly yes?: boolean };
        return packet.type === 'Vote' && packet.from === server ? [packet.yes] : [];
      }),
    );

  test('whoever has said no does not say yes to the same question', () => {
    const run = play('two-phase-commit', {
      steps: [
        { when: 10, act: act.voteNo(4) },
        { when: 30, act: act.put('x', '5') },
        {
          when: (step) => sentTo4('Prepare', step) !== undefined,
          act: (step) => ({ type: 'duplicate', message: sentTo4('Prepare', step)?.key ?? 0 }),
        },
        { when: on.rule('voteNo', 4), after: 0.1, act: act.voteNo(4, false) },
      ],
    });
    expect(votesOf(run, 4)).toEqual([false]);
  });

  test('whoever has heard the end knows it after a crash, and does not vote any more', () => {
    const run = play('two-phase-commit', {
      steps: [
        { when: 10, act: { type: 'hold', from: 1, to: 4 } },
        { when: 30, act: act.put('x', '5') },
        {
          when: (step) => sentTo4('Abort', step) !== undefined,
          act: (step) => ({ type: 'deliver', message: sentTo4('Abort', step)?.key ?? 0 }),
        },
        { when: on.decision(4), after: 40, act: act.crash(4) },
        { when: 'then', after: 5, act: act.restart(4) },
        { when: 'then', after: 5, act: { type: 'release', from: 1, to: 4 } },
      ],
    });
    expect(raftGroupClusterAt(run, 1, later(run)).who('aborted')).toContain(4);
    expect(votesOf(run, 4)).toEqual([]);
  });

  test('whoever knows the end tells the others, though the coordinator is down', () => {
    const run = play('two-phase-commit', {
      steps: [
        { when: 30, act: act.put('x', '5') },
        { when: on.rule('commitWhenAll'), act: [act.cut(1, 3), act.cut(1, 4), act.cut(1, 5)] },
        { when: on.decision(2), act: act.crash(1) },
      ],
    });
    expect(raftGroupClusterAt(run, 1, later(run)).who('committed')).toEqual([2, 3, 4, 5]);
    expect(valuesAt(run, later(run))).toEqual([{ x: '5' }, { x: '5' }, { x: '5' }, { x: '5' }]);
  });

  test('who missed the second write says that it has committed the first', () => {
    const run = play('two-phase-commit', {
      steps: [
        { when: 30, act: act.put('x', '5') },
        { when: 300, act: act.cut(1, 4) },
        { when: 310, act: act.put('x', '6') },
      ],
    });
    const says = (time: number) => {
      const cluster = simulateRun(run, time);
      return protocolKitOf(run).viewOf(cluster.hosts[3], cluster, time).stateLabel;
    };
    expect(says(290 * MILLISECOND)).toMatchObject({ state: 'committed', numbers: [] });
    expect(says(350 * MILLISECOND)).toMatchObject({ state: 'committed', numbers: [1] });
  });

  test('whoever has not voted frees the others', () => {
    const run = play('two-phase-commit', {
      steps: [
        { when: 10, act: act.cut(1, 4) },
        { when: 30, act: act.put('x', '5') },
        { when: on.rule('voteYes'), act: act.crash(1) },
      ],
    });
    expect(raftGroupClusterAt(run, 1, later(run)).who('aborted')).toEqual([2, 3, 4, 5]);
    expect(valuesAt(run, later(run))).toEqual([{}, {}, {}, {}]);
  });
});

const KEEPING = [...PROTOCOLS, 'viewstamped-replication'] as const;
test.each(sampleUnlessFull(KEEPING, 1))(
  '%s: the table shows all that a server has stored, also if it missed something',
  (id) => {
    const chaos = chaosProtocolRun(id, 2, 5, 2 * SECOND);
    const clients = { ...chaos.config.clients, count: 4, interval: 10 * MILLISECOND };
    const run = { ...chaos, config: { ...chaos.config, clients } } as AnyRun;
    let gaps = 0;
    let most = 0;
    const decided = new Map<number, ReadonlySet<string>>();
    simulateRun(run, 2 * SECOND, ({ at }, cluster) => {
      for (const host of cluster.hosts) {
        const { log, stored } = protocolKitOf(run).viewOf(host, cluster, at);
        const shown = entriesBetween(log, 0, log.index);
        const sure = shown.filter((entry) => stored?.get(entry)?.look === 'sure');
        const now = new Set(sure.map(({ index, command }) => `${index} ${command.type === 'opaque' && command.text}`));
        // A protocol that writes nothing to disk loses its decisions in a crash.
        const before = host.status === 'crashed' ? [] : (decided.get(host.id) ?? []);
        expect([...before].filter((one) => !now.has(one))).toEqual([]);
        decided.set(host.id, now);
        most = Math.max(most, shown.length);
        gaps += log.index - shown.length;
      }
    });
    expect(most).toBeGreaterThan(12);
    if (id === 'two-phase-commit') expect(gaps).toBeGreaterThan(0);
  },
);

test('paxos: the table of what is stored names the same promise as the picture, also while it is being written', () => {
  const run = chaosProtocolRun('paxos', 2, 5, SECOND);
  let promises = 0;
  simulateRun(run, SECOND, ({ at }, cluster) => {
    for (const host of cluster.hosts) {
      const { stateLabel, promisedNumber } = protocolKitOf(run).viewOf(host, cluster, at);
      if (stateLabel?.state !== 'promised') continue;
      promises++;
      expect(promisedNumber).toBe(stateLabel.numbers[0]);
    }
  });
  expect(promises).toBeGreaterThan(0);
});

describe('zab', () => {
  test('a proposal in the place of one that was carried out is not drawn as decided', () => {
    const { run } = nonRaftScenarioById('zab', 'greatest-number');
    const follower = (ms: number) => raftGroupClusterAt(run, 1, ms * MILLISECOND).view(1);
    expect([follower(895).log.index, follower(895).commitIndex, follower(925).commitIndex]).toEqual([1, 0, 1]);
  });

  test('who has agreed to a later epoch than the leader’s is not left out', () => {
    // S2 opens epochs 2 and 3, but no other server hears about them. Then S1 and S3 begin their own epoch 2.
    const unheard = [
      { when: on.rule('newEpoch', 2), after: 3, act: { type: 'isolate', server: 2 } },
      { when: on.rule('quorumLost', 2), after: 1, act: { type: 'rejoin', server: 2 } },
    ] as const;
    const run = play('zab', {
      config: { servers: 3 },
      steps: [
        { when: on.rule('activate'), after: 80, act: act.crash(3) },
        ...unheard,
        unheard[0],
        { when: 'then', after: 1, act: act.restart(3) },
        { when: on.rule('activate'), after: 80, act: { type: 'rejoin', server: 2 } },
      ],
    });
    const end = later(run) + SECOND;
    expect(transitionsOf(run, end).flatMap(({ rules }) => rules)).toContain('laterEpoch');
    const states = simulateRun(run, end).hosts.map((host) => protocolKitOf(run).stateOf?.(host));
    expect(states).toMatchObject(Array(3).fill({ phase: 'broadcast' }));
  });

  test.each([3, 4, 7, 12, 14])(
    'a bare majority elects at the first try, though some settle before others: seed %i',
    (seed) => {
      const actions = [4, 5].map((server) => ({ at: SECOND / 2, action: act.crash(server) }));
      const steps = transitionsOf({ ...faultFreeProtocolRun('zab', seed, 5), actions }, 2 * SECOND);
      const rules = steps.filter(({ at }) => at > SECOND / 2).flatMap((step) => step.rules);
      expect(rules.filter((rule) => ['elected', 'activate', 'quorumLost'].includes(rule))).toEqual([
        'elected',
        'activate',
      ]);
    },
  );

  test('a follower that missed some proposals catches up while others come', () => {
    const calm = faultFreeProtocolRun('zab', 3, 5);
    const network = { latency: { min: 2000, max: 30_000 }, shape: 'tail', loss: 20_000, duplication: 0 } as const;
    const clients = { ...calm.config.clients, count: 4, interval: 20 * MILLISECOND };
    const at = raftGroupClusterAt({ ...calm, config: { ...calm.config, network, clients } }, 1, 8 * SECOND);
    const counts = at.ids.map((id) => at.view(id).log.index);
    expect(Math.max(...counts)).toBeGreaterThan(200);
    expect(Math.max(...counts) - Math.min(...counts)).toBeLessThan(20);
  });
});

test('a server that speaks for another one is found out', () => {
  const impostor = {
    ...NAIVE_REPLICATION_DEFINITION,
    create: (world: Parameters<typeof NAIVE_REPLICATION_DEFINITION.create>[0]) =>
      Object.assign(NAIVE_REPLICATION_DEFINITION.create(world), {
        timeout: () => world.send({ type: 'Copy', id: 0, from: 1, to: 3, last: null }),
      }),
  };
  const run = { ...faultFreeProtocolRun('copying', 1, 3), actions: [{ at: 1, action: act.crash(1) }] };
  const trace = createTraceFromSource(createProtocolKit(impostor), run as never);
  expect(() => extendTrace(trace, SECOND)).toThrow(/S[23] sends Copy in the name of S1/);
});
