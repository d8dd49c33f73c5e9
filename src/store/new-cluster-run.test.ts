import { beforeAll, expect, test } from 'vitest';
import { loadAllProtocols } from '../engine/protocols/kit-registry';
import { NON_RAFT_PROTOCOL_IDS } from '../engine/protocols/protocol-registry';
import { MILLISECOND, type Run } from '../engine/sim';
import { createTrace, extendTrace } from '../engine/trace/trace-operations';
import { createNewClusterRun } from './new-cluster-run';

beforeAll(loadAllProtocols);

test('a new cluster of any size soon elects its first leader in one election', () => {
  for (let servers = 3; servers <= 9; servers++) {
    for (let first = 0; first < 20; first++) {
      let seed = first * 1000;
      const trace = createTrace(createNewClusterRun(servers, null, () => seed++));
      extendTrace(trace, 250 * MILLISECOND);
      expect(trace.marks.map(({ type }) => type)).toEqual(['election', 'leader']);
    }
  }
});

test('server counts out of range are clamped', () => {
  const create = (servers: number, seed: number) => createNewClusterRun(servers, seed, () => 0);
  expect(create(1, 5).config.servers).toBe(3);
  expect(create(99, 5).config.servers).toBe(9);
  expect(create(Number.NaN, -1)).toMatchObject({ seed: 0xffffffff, config: { servers: 3 } });
});

test('a new cluster of another protocol takes only the options that it has', () => {
  const setup = { voters: 3, groups: 2, clients: { count: 2, reads: 'lease' } } as const;
  for (const protocol of NON_RAFT_PROTOCOL_IDS) {
    const { config } = createNewClusterRun(5, null, () => 9, { ...setup, protocol });
    expect(config).not.toHaveProperty('voters');
    expect(config).not.toHaveProperty('groups');
    expect(config.clients).toMatchObject({ count: 2, interval: 0 });
    expect(config.clients).not.toHaveProperty('reads');
  }
  expect((createNewClusterRun(5, 1, () => 9, setup) as Run).config).toMatchObject({
    ...setup,
    clients: { interval: 350_000 },
  });
});
