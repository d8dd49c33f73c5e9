import { expect, test } from 'vitest';
import { nonRaftScenarioById } from '../../content/protocols';
import { emptyRun } from '../../engine/protocols/default-config';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { BUILT_IN_PROTOCOL_IDS, NON_RAFT_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import {
  type AnyAction,
  type AnyRun,
  type AnyTransition,
  MILLISECOND,
  SECOND,
  type SimulatedCluster,
} from '../../engine/sim';
import { clientRequestUpdate } from '../../engine/trace/explain/detect-server-changes';
import { clusterAt, createTrace, extendTrace, transitionAt } from '../../engine/trace/trace-operations';
import { actionOutcomeTime } from './action-outcome-time';

test.each(NON_RAFT_PROTOCOL_IDS)(
  '%s: what comes of a request is the answer to it, whoever else is served first',
  async (id) => {
    await loadProtocol(id);
    const write = (client: number, value: string) =>
      ({ type: 'clientRequest', client, operation: { type: 'put', key: 'x', value }, to: null }) as const;
    const { config, ...run } = emptyRun(id, 1, 5);
    const asked: AnyRun = {
      ...run,
      config: { ...config, clients: { ...config.clients, count: 2 } },
      actions: [
        { at: SECOND, action: write(1, '5') },
        { at: SECOND + 1, action: write(2, '8') },
      ],
    };
    const trace = createTrace(asked);
    extendTrace(trace, 2 * SECOND);
    const outcome = actionOutcomeTime(trace, SECOND + 1);
    expect(transitionAt(trace, outcome)?.events).toContainEqual(expect.objectContaining({ type: 'return', client: 2 }));
  },
);

test.each(BUILT_IN_PROTOCOL_IDS)(
  '%s: what comes of a crash is somebody new in charge, or that all wait',
  async (id) => {
    await loadProtocol(id);
    const { config, ...empty } = emptyRun(id, 1, 5);
    const run = { ...empty, config: { ...config, clients: { ...config.clients, count: 2 } } } as AnyRun;
    const after = (...actions: AnyAction[]) => {
      const trace = createTrace({
        ...run,
        actions: actions.map((action, i) => ({ at: SECOND + i * 30 * MILLISECOND, action })),
      } as AnyRun);
      extendTrace(trace, 2 * SECOND);
      const time = trace.run.actions[actions.length - 1].at;
      return { trace, time, outcome: actionOutcomeTime(trace, time) };
    };
    const first = createTrace(run);
    extendTrace(first, SECOND);
    const leader = first.spans.find((spans) => spans.at(-1)?.role === 'leader')?.at(-1)?.server ?? 1;
    const write: AnyAction = {
      type: 'clientRequest',
      client: 1,
      operation: { type: 'put', key: 'x', value: '5' },
      to: leader,
    };
    const { trace, time, outcome } = after(write, { type: 'crash', server: leader });
    expect(outcome - time).toBeGreaterThan(100 * MILLISECOND);
    expect(outcome).toBeLessThan(2 * SECOND);
    const then = trace.spans.map((spans) => spans.findLast(({ from }) => from <= outcome));
    if (id === 'two-phase-commit') {
      expect(transitionAt(trace, outcome)?.after?.role).toBe('precandidate');
    } else {
      const next = then.find((span) => span?.role === 'leader' && span.status === 'up');
      expect(then.filter((span) => span?.role === 'follower' && span.term === next?.term).length).toBeGreaterThan(1);
      // By then, a write to the new leader succeeds at the first attempt.
      const asked = { at: outcome + 1, action: { ...write, client: 2, to: next?.server } };
      const goesOn = createTrace({ ...trace.run, actions: [...trace.run.actions, asked] } as AnyRun);
      extendTrace(goesOn, outcome + SECOND);
      expect(goesOn.head.clients[1].recent).toMatchObject([{ status: 'ok', attempts: 1 }]);
    }
    // While nothing is written, the crash of another server has no outcome to wait for.
    expect(after({ type: 'crash', server: leader === 5 ? 4 : 5 }).outcome).toBe(Number.POSITIVE_INFINITY);
  },
);

test.each(BUILT_IN_PROTOCOL_IDS.filter((id) => id !== 'two-phase-commit'))(
  '%s: what comes of a crash in the middle of a write is its answer',
  async (id) => {
    await loadProtocol(id);
    const run = emptyRun(id, 1, 5);
    const first = createTrace(run);
    extendTrace(first, SECOND);
    const leader = first.spans.find((spans) => spans.at(-1)?.role === 'leader')?.at(-1)?.server ?? 1;
    const write = {
      type: 'clientRequest',
      client: 1,
      operation: { type: 'put', key: 'x', value: '5' },
      to: null,
    } as const;
    const time = SECOND + 15 * MILLISECOND;
    const actions = [
      { at: SECOND, action: write },
      { at: time, action: { type: 'crash', server: leader } },
    ];
    const trace = createTrace({ ...run, actions } as AnyRun);
    extendTrace(trace, 3 * SECOND);
    const outcome = actionOutcomeTime(trace, time);
    expect(transitionAt(trace, outcome)?.events).toContainEqual(
      expect.objectContaining({ type: 'return', status: 'ok' }),
    );
  },
);

test('when the network is whole again, the old leader takes over the new log', () => {
  const cut = {
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  } as const;
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '5' }, to: 1 } as const;
  const { config, ...run } = emptyRun('raft', 1, 5);
  const healed: AnyRun = {
    ...run,
    config,
    actions: [
      { at: 1, action: { type: 'expireTimer', server: 1 } },
      { at: SECOND, action: cut },
      { at: SECOND + 1, action: write },
      { at: 2 * SECOND, action: { type: 'heal' } },
    ],
  };
  const trace = createTrace(healed);
  extendTrace(trace, 3 * SECOND);
  const { hosts } = clusterAt(trace, actionOutcomeTime(trace, 2 * SECOND)) as SimulatedCluster;
  const [old, , , other] = hosts.map(({ server }) => server);
  expect([old.role, old.currentTerm]).toEqual(['follower', other.currentTerm]);
  expect(old.log.term).toBe(other.log.term);
});

test.each(BUILT_IN_PROTOCOL_IDS)('%s: who asks a server that is down sees that the client waits for it', async (id) => {
  await loadProtocol(id);
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '5' }, to: 1 } as const;
  const actions = [
    { at: SECOND, action: { type: 'crash', server: 1 } },
    { at: SECOND + 1, action: write },
  ];
  const trace = createTrace({ ...emptyRun(id, 1, 5), actions } as AnyRun);
  const outcome = actionOutcomeTime(trace, SECOND + 1);
  extendTrace(trace, outcome);
  expect(clientRequestUpdate(transitionAt(trace, outcome) as AnyTransition)).toMatchObject({ status: 'again', to: 1 });
});

test.each(BUILT_IN_PROTOCOL_IDS)('%s: whoever crashes the server that has a request sees that it waits', async (id) => {
  await loadProtocol(id);
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '5' }, to: 1 } as const;
  const actions = [
    { at: SECOND, action: write },
    { at: SECOND + 1, action: { type: 'crash', server: 1 } },
  ];
  const trace = createTrace({ ...emptyRun(id, 1, 5), actions } as AnyRun);
  const outcome = actionOutcomeTime(trace, SECOND + 1);
  extendTrace(trace, outcome);
  expect(clientRequestUpdate(transitionAt(trace, outcome) as AnyTransition)).toMatchObject({ status: 'again', to: 1 });
});

test('Zab: who is cut off with too few to elect a leader says so', async () => {
  await loadProtocol('zab');
  const cut = { type: 'partition', groups: [[1, 2]] } as const;
  const trace = createTrace({ ...emptyRun('zab', 1, 5), actions: [{ at: SECOND, action: cut }] } as AnyRun);
  const outcome = actionOutcomeTime(trace, SECOND);
  extendTrace(trace, outcome);
  expect(transitionAt(trace, outcome)?.rules).toContain('tooFewAgree');
});

test('Zab: where no side of a cut has a majority, the leader gives up, however often others ask before', async () => {
  await loadProtocol('zab');
  const actions = [
    { at: SECOND, action: { type: 'crash', server: 5 } },
    { at: 2 * SECOND, action: { type: 'partition', groups: [[3, 4]] } },
  ];
  const trace = createTrace({ ...emptyRun('zab', 1, 5), actions } as AnyRun);
  const outcome = actionOutcomeTime(trace, 2 * SECOND);
  extendTrace(trace, outcome);
  expect(transitionAt(trace, outcome)).toMatchObject({ server: 4, before: { role: 'leader' } });
});

test.each([1, 2, 3, 4, 5, 6])(
  'Paxos, seed %i: a write without a majority shows a server that asks in vain',
  async (seed) => {
    await loadProtocol('paxos');
    const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '8' }, to: null };
    const actions = [...[3, 4, 5].map((server) => ({ type: 'crash', server })), write].map((action, i) => ({
      at: i + 1,
      action,
    }));
    const run = emptyRun('paxos', seed, 5, { options: { off: [], mode: 'one' } });
    const trace = createTrace({ ...run, actions } as AnyRun);
    const outcome = actionOutcomeTime(trace, 4);
    extendTrace(trace, outcome);
    expect(transitionAt(trace, outcome)).toMatchObject({ kind: 'electionTimeout', before: { role: 'candidate' } });
  },
);

test('a request to a server that is down is followed until a patient client has asked another', async () => {
  await loadProtocol('paxos');
  const { run, climax } = nonRaftScenarioById('paxos', 'one-leader');
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '9' }, to: null };
  const acts = [{ type: 'crash', server: 4 }, write].map((action, i) => ({
    at: climax + (i + 1) * MILLISECOND,
    action,
  }));
  const trace = createTrace({ ...run, actions: [...run.actions, ...acts] } as AnyRun);
  const outcome = actionOutcomeTime(trace, acts[1].at);
  expect(transitionAt(trace, outcome)?.events).toContainEqual(expect.objectContaining({ type: 'return', client: 1 }));
});
