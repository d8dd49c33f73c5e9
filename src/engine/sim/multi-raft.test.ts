import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { arbitraryRun } from '../../testing/arbitrary/arbitrary-run';
import { hashCluster } from './cluster-hash';
import { withRecordedAction } from './edit-run';
import { isSingleGroupAction, runOfRaftGroup, toRaftGroupAction } from './multi-raft';
import { simulateRaftRun } from './raft-adapter';
import { createRaftRun, defaultRunConfig, type Run, type UngroupedAction } from './run';

const UNTIL = 800_000;
const three = (actions: Run['actions'] = []): Run => ({
  ...createRaftRun(5, { ...defaultRunConfig(), groups: 3 }),
  actions,
});
const leaders = (run: Run, group: number) =>
  simulateRaftRun(runOfRaftGroup(run, group), UNTIL)
    .hosts.filter(({ server, status }) => server.role === 'leader' && status !== 'crashed')
    .map(({ id }) => id);

describe('groups on the same servers', () => {
  test('a run with one group is its first group', () => {
    const run = createRaftRun(5);
    expect(runOfRaftGroup(run, 1)).toBe(run);
  });

  test('each group has its own, reproducible randomness', () => {
    const seeds = [1, 2, 3].map((group) => runOfRaftGroup(three(), group).seed);
    expect(new Set(seeds).size).toBe(3);
    expect([1, 2, 3].map((group) => runOfRaftGroup(three(), group).seed)).toEqual(seeds);
    expect(seeds[0]).toBe(5);
  });

  test('actions on hosts and the network affect every group', () => {
    const run = three([{ at: 400_000, action: { type: 'crash', server: 2 } }]);
    for (const group of [1, 2, 3])
      expect(simulateRaftRun(runOfRaftGroup(run, group), UNTIL).hosts[1].status).toBe('crashed');
  });

  test('actions on one group do not affect the others', () => {
    const own: UngroupedAction = { type: 'expireTimer', server: 4 };
    const run = withRecordedAction(three(), 20_000, toRaftGroupAction(own, 2));
    expect(leaders(run, 2)).toEqual([4]);
    for (const group of [1, 3]) expect(runOfRaftGroup(run, group).actions).toEqual([]);
    expect(runOfRaftGroup(run, 2).actions).toEqual([{ at: 20_000, action: own }]);
  });

  test('actions on the first group are recorded unchanged', () => {
    const own: UngroupedAction = { type: 'expireTimer', server: 4 };
    const shared: UngroupedAction = { type: 'crash', server: 1 };
    expect(toRaftGroupAction(own, 1)).toBe(own);
    expect(toRaftGroupAction(shared, 3)).toBe(shared);
    expect(isSingleGroupAction(own) && !isSingleGroupAction(shared)).toBe(true);
    expect(runOfRaftGroup(three([{ at: 9, action: own }]), 2).actions).toEqual([]);
  });

  test('each group lacks the actions on the others; together they have all', async () => {
    await fc.assert(
      fc.property(arbitraryRun(), (run) => {
        const whole: Run = { ...run, config: { ...run.config, groups: 5 } };
        const parts = [1, 2, 3, 4, 5].map((group) => runOfRaftGroup(whole, group).actions);
        expect(parts.flat().some(({ action }) => action.type === 'inGroup')).toBe(false);
        const times = new Set(parts.flat().map(({ at }) => at));
        expect(whole.actions.every(({ at }) => times.has(at))).toBe(true);
      }),
    );
  });

  test('a group is simulated like any run, and differs from the other groups', () => {
    const digests = [1, 2, 3].map((group) => hashCluster(simulateRaftRun(runOfRaftGroup(three(), group), UNTIL)));
    expect(new Set(digests).size).toBe(3);
  });
});
