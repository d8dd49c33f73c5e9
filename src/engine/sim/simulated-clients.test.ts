import { describe, expect, test } from 'vitest';
import {
  ms,
  quietTestRun,
  simulateTestRun,
  type TestRunOptions,
  type TimedTestActions,
  testRun,
} from '../../testing/runs/simulator-test-helpers';
import type { Operation } from '../cluster-model';
import { MAX_FINISHED_OPERATIONS } from './cluster-state';
import type { Action } from './run';

const calm = (actions: TimedTestActions, until: number, words: TestRunOptions = {}) =>
  simulateTestRun(quietTestRun({ actions, ...words }), until);
const put: Operation = { type: 'put', key: 'x', value: 'a' };
const ask = (operation: Operation, to: number | null = null, client = 1): Action => ({
  type: 'clientRequest',
  client,
  operation,
  to,
});

/** The time of each request that the client sent, in microseconds, and the server that it went to. */
const asked = ({ events }: ReturnType<typeof simulateTestRun>) =>
  events.flatMap((event) =>
    event.type === 'send' && event.flight.packet.type === 'ClientRequest' ? [[event.at, event.flight.packet.to]] : [],
  );

describe('a client', () => {
  test('keeps up a steady load after losing a write, but waits in runs without that flag', () => {
    const requests = (flag: { steady?: true }) =>
      asked(
        calm(
          [
            [30, { type: 'crash', server: 2 }],
            [40, { type: 'clientRequest', client: 1, operation: put, to: 2, once: true }],
            [50, { type: 'setClients', interval: ms(50), ...flag }],
          ],
          1000,
        ),
      ).length;
    expect(requests({})).toBe(1);
    expect(requests({ steady: true })).toBeGreaterThan(5);
  });

  test('gets the answer after one round of replication if it asks the leader', () => {
    // The request, the entries, the acknowledgment, and the response take 10 ms each (§5.3, §8).
    const { cluster } = calm([[40, ask(put, 1)]], 90);

    expect(cluster.clients[0]).toMatchObject({ leader: 1, pending: [] });
    expect(cluster.clients[0].recent).toMatchObject([
      { serial: 1, status: 'ok', index: 1, value: 'a', attempts: 1, invokedAt: 40_000, target: 1 },
    ]);
    expect(cluster.clients[0].recent[0].finishedAt).toBeLessThan(ms(80) + 20);
  });

  test('is redirected to the leader if it asks a follower', () => {
    // A follower rejects the request and names the leader (§8).
    const played = calm([[40, ask(put, 3)]], 150);

    expect(asked(played).map(([, to]) => to)).toEqual([3, 1]);
    expect(played.cluster.clients[0].recent).toMatchObject([{ status: 'ok', target: 1, attempts: 2 }]);
  });

  test('asks the known leader next time', () => {
    const played = calm(
      [
        [40, ask(put, 3)],
        [150, ask(put)],
      ],
      300,
    );

    expect(asked(played).map(([, to]) => to)).toEqual([3, 1, 1]);
  });

  test('retries with another server after its timeout', () => {
    // A request to a crashed server times out; the client then tries another (§8).
    const played = calm(
      [
        [40, ask(put)],
        [150, { type: 'crash', server: 1 }],
        [160, ask(put)],
      ],
      900,
    );

    const later = asked(played).filter(([at]) => at >= ms(160));
    expect(later.slice(0, 2).map(([at]) => at)).toEqual([ms(160), ms(360)]);
    expect(later[0][1]).toBe(1);
    expect(later[1][1]).not.toBe(1);
    const answeredBy = played.events.flatMap(({ at, ...event }) =>
      at >= ms(160) && event.type === 'send' && event.flight.packet.type === 'ClientResponse'
        ? [event.flight.packet.from]
        : [],
    );
    expect(answeredBy).not.toEqual([]);
    expect(answeredBy).not.toContain(1);
  });

  test('waits exactly its timeout', () => {
    const played = calm(
      [
        [30, { type: 'pause', server: 1 }],
        [40, ask(put, 1)],
      ],
      460,
    );

    expect(asked(played).map(([at]) => at)).toEqual([40_000, 240_000, 440_000]);
  });

  test('keeps to the server chosen for it', () => {
    const played = calm(
      [
        [30, { type: 'crash', server: 4 }],
        [40, ask(put, 4)],
      ],
      1000,
    );

    expect(new Set(asked(played).map(([, to]) => to))).toEqual(new Set([4]));
  });

  test('gives up eventually, with an unknown outcome', () => {
    // A command without a response may or may not have been executed (§8).
    const actions: TimedTestActions = [
      [30, { type: 'partition', groups: [[1]] }],
      [40, ask(put, 1)],
    ];
    const { cluster, events } = calm(actions, 2000, { clients: { timeout: ms(100), patience: ms(500) } });

    expect(cluster.clients[0].pending).toEqual([]);
    expect(cluster.clients[0].recent).toMatchObject([{ status: 'unknown', finishedAt: 540_000, attempts: 5 }]);
    expect(events.filter(({ type }) => type === 'return')).toMatchObject([{ status: 'unknown', value: null }]);
  });

  test('that gave up has its command executed at most once, even later', () => {
    const actions: TimedTestActions = [
      [30, { type: 'partition', groups: [[1]] }],
      [40, ask({ type: 'append', key: 'x', value: 'a' }, 1)],
      [700, { type: 'heal' }],
    ];
    const { cluster } = calm(actions, 1500, { clients: { timeout: ms(100), patience: ms(500) } });

    for (const { store } of cluster.hosts) expect(store.values.get('x')).toBe('a');
  });

  test('may have several numbered operations in progress', () => {
    const played = calm(
      [
        [40, ask(put, 1)],
        [41, ask({ type: 'get', key: 'x' }, 1)],
      ],
      43,
    );

    expect(played.cluster.clients[0].pending.map(({ serial }) => serial)).toEqual([1, 2]);
    const commands = played.events.flatMap((event) =>
      event.type === 'send' && event.flight.packet.type === 'ClientRequest' ? [event.flight.packet.command] : [],
    );
    expect(commands).toMatchObject([
      { serial: 1, oldest: 1 },
      { serial: 2, oldest: 1 },
    ]);
  });

  test('uses the same serial for each retry', () => {
    const played = calm(
      [
        [30, { type: 'pause', server: 1 }],
        [40, ask(put, 1)],
      ],
      460,
    );

    const serials = played.events.flatMap((event) =>
      event.type === 'send' && event.flight.packet.type === 'ClientRequest' ? [event.flight.packet.command.serial] : [],
    );
    expect(serials).toEqual([1, 1, 1]);
  });

  test('remembers only its latest operations', () => {
    const actions = Array.from({ length: 20 }, (_, i) => [40 + i, ask(put, 1)] as const);
    const { cluster } = calm(actions, 600);

    expect(cluster.clients[0].recent.map(({ serial }) => serial)).toEqual(
      Array.from({ length: MAX_FINISHED_OPERATIONS }, (_, i) => i + 21 - MAX_FINISHED_OPERATIONS),
    );
  });

  test('forgets a leader that no longer leads', () => {
    const actions: TimedTestActions = [
      [40, ask(put, 1)],
      [150, { type: 'crash', server: 1 }],
      [160, { type: 'expireTimer', server: 2 }],
      [300, ask(put)],
    ];
    const { cluster } = calm(actions, 1500);

    expect(cluster.clients[0].leader).toBe(2);
    expect(cluster.clients[0].recent.at(-1)).toMatchObject({ status: 'ok', target: 2 });
  });
});

describe('clients that choose their own operations', () => {
  test('start one about once per interval, each independently', () => {
    const { events } = simulateTestRun(testRun({ clients: { count: 3, interval: ms(100) } }), 20_000);

    for (const client of [1, 2, 3]) {
      const begun = events.filter((event) => event.type === 'invoke' && event.client === client).length;
      expect(begun).toBeGreaterThan(150);
      expect(begun).toBeLessThan(250);
    }
  });

  test('start none before the first interval, and none with an interval of 0', () => {
    const quiet = simulateTestRun(testRun({ clients: { interval: 0 } }), 5000);
    const busy = simulateTestRun(testRun({ clients: { interval: ms(100) } }), 5000);

    expect(quiet.events.some(({ type }) => type === 'invoke')).toBe(false);
    expect(busy.events.find(({ type }) => type === 'invoke')?.at).toBe(ms(100));
  });

  test('start and stop on request', () => {
    const { events } = simulateTestRun(
      testRun({
        actions: [
          [1000, { type: 'setClients', interval: ms(50) }],
          [2000, { type: 'setClients', interval: 0 }],
        ],
      }),
      5000,
    );
    const begun = events.filter(({ type }) => type === 'invoke').map(({ at }) => at);

    expect(begun.length).toBeGreaterThan(8);
    expect(begun.every((at) => at > ms(1000) && at <= ms(2000))).toBe(true);
  });

  test('have one operation in progress at a time', () => {
    const { events } = simulateTestRun(testRun({ clients: { interval: ms(1) } }), 3000);

    let open = 0;
    for (const { type } of events) {
      if (type === 'invoke') open++;
      if (type === 'return') open--;
      expect(open).toBeLessThanOrEqual(1);
    }
  });
});

// With sessions the state machine executes each command exactly once, whatever is lost or duplicated (§8, D§6.3).
describe('exactly once', () => {
  test.each([1, 2, 3, 4, 5, 6])('each append appears once in the value despite retries (seed %i)', (seed) => {
    const letters = 'abcdefghijklmnopqrstuvwx';
    const appends = [...letters].map((value, i) => [500 + i * 130, ask({ type: 'append', key: 'x', value })] as const);
    const trouble: TimedTestActions = [
      [900, { type: 'isolate', server: 1 }],
      [1500, { type: 'heal' }],
      [1700, { type: 'crash', server: 2 }],
      [2100, { type: 'isolate', server: 3 }],
      [2500, { type: 'restart', server: 2 }],
      [2900, { type: 'heal' }],
      [4100, { type: 'setNetwork', quality: { ...testRun().config.network } }],
    ];
    const run = testRun({
      seed,
      network: { loss: 150_000, duplication: 150_000 },
      clients: { timeout: ms(60), patience: ms(60_000) },
      actions: [...appends, ...trouble].sort(([a], [b]) => a - b),
    });

    const { cluster, events } = simulateTestRun(run, 9000);

    const retried = cluster.clients[0].recent.some(({ attempts }) => attempts > 1);
    const answered = events.filter((event) => event.type === 'return' && event.status === 'ok');
    expect(retried).toBe(true);
    expect(answered).toHaveLength(letters.length);
    for (const { store } of cluster.hosts) {
      expect([...(store.values.get('x') ?? '')].sort().join('')).toBe(letters);
    }
  });
});
