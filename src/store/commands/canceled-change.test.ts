import { expect, test } from 'vitest';
import { type Action, createRaftRun } from '../../engine/sim';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { type UiCommandId, uiCommandById } from './registry';

/** A cluster of five servers with a leader. */
function ledCluster() {
  const { store } = createFakeEnvironment({ reduced: false });
  store.openRun(createRaftRun(7), 600_000);
  const { id } = store.frame().servers.find(({ role }) => role === 'leader')!;
  const on = (server: number) => ({ store, save() {}, target: { type: 'server', id: server } as const });
  return {
    store,
    on,
    follower: (id % 5) + 1,
    leader: () => store.frame().servers[id - 1],
    run: (command: UiCommandId, server: number) => uiCommandById(command).run(on(server)),
    wait: () => store.seek(store.time() + 400_000),
  };
}

test.each<[string, Action[], Action[]]>([
  ['running', [], []],
  ['crashed', [{ type: 'crash', server: 6 }], [{ type: 'restart', server: 6 }]],
  ['isolated', [{ type: 'isolate', server: 6 }], [{ type: 'rejoin', server: 6 }]],
])('a new server that’s %s can be removed before it catches up, and added again', (_, faults, repairs) => {
  const { store, on, leader, run, wait } = ledCluster();
  run('addServer', 1);
  for (const fault of faults) store.act(fault);
  const { configurationIndex } = leader();
  expect(store.frame().servers[5].membership).toBe('learner');
  expect(uiCommandById('membership').state?.(on(6))).toBe(0);
  expect(uiCommandById('membership').enabled(on(6))).toBe(true);
  run('membership', 6);
  for (const repair of repairs) store.act(repair);
  wait();
  expect(store.frame().servers[5].membership).toBe('spare');
  expect(leader().configurationIndex).toBe(configurationIndex);
  expect(uiCommandById('membership').state?.(on(6))).toBe(1);
  run('membership', 6);
  wait();
  expect(leader().configuration.voters).toEqual([1, 2, 3, 4, 5, 6]);
});

test.each(['membership', 'transfer'] as const)('the key for %s names the server that blocks it', (id) => {
  const { store, on, follower, run, wait } = ledCluster();
  run('addServer', 1);
  run('crash', 6);
  wait();
  expect(uiCommandById(id).enabled(on(follower))).toBe(false);
  uiCommandById(id).explain?.(on(follower));
  expect(store.getState().view.notice).toMatchObject({ type: 'refused', reason: 'catchingUp', newcomers: [6] });
  run('membership', 6);
  expect(uiCommandById(id).enabled(on(follower))).toBe(true);
});

test('removing one new server cancels the whole joint change, and Undo brings it back', () => {
  const { store, leader, run, wait } = ledCluster();
  const setUp: Action[] = [{ type: 'addServer' }, { type: 'addServer' }];
  store.act({ type: 'changeMembers', server: leader().id, voters: [3, 4, 5, 6, 7], joint: true }, { setUp });
  run('crash', 6);
  wait();
  run('membership', 7);
  expect(leader().leaderActivity?.catchUp).toBeNull();
  expect(leader().configuration).toEqual({ voters: [1, 2, 3, 4, 5], next: null });
  store.undo();
  expect(leader().leaderActivity?.catchUp?.newcomers).toEqual([6, 7]);
});
