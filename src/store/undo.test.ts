import { expect, test, vi } from 'vitest';
import { raftGroupClusterAt } from '../content/chapters/locate-steps';
import { nonRaftScenarioById } from '../content/protocols';
import { emptyRun } from '../engine/protocols/default-config';
import { loadProtocol } from '../engine/protocols/kit-registry';
import { BUILT_IN_PROTOCOL_IDS } from '../engine/protocols/protocol-registry';
import { type Action, type AnyRun, createRaftRun } from '../engine/sim';
import { changeThePast } from '../testing/change-the-past';
import { createFakeEnvironment } from '../testing/fake-environment';
import { linkCodec } from './address/link-codec';
import { serializeAddress } from './address/serialize-address';
import type { RunBranch } from './app-state';
import type { AppStore } from './app-store';
import { restoreBreakpoints } from './saved-breakpoints';

const MS = 1000;
const run = createRaftRun(7);
const crash = (server: number): Action => ({ type: 'crash', server });
const runOf = (store: AppStore) => store.getState().session.run;

async function paused(time: number): Promise<AppStore> {
  const { store } = createFakeEnvironment({ reduced: true });
  restoreBreakpoints(store);
  await vi.dynamicImportSettled();
  await Promise.resolve();
  store.openRun(run, time);
  return store;
}

test.each(BUILT_IN_PROTOCOL_IDS)('%s: Undo takes back actions, and then the opening of the run', async (id) => {
  await loadProtocol(id);
  const other = emptyRun(id, 7, 5);
  const scripted = { ...other, actions: [{ at: 50 * MS, action: crash(1) }] } as AnyRun;
  const ways: readonly ((store: AppStore) => unknown)[] = [
    (store) => store.replaceRun(other, 90 * MS),
    (store) => store.replaceRun(scripted, 90 * MS, 'known'),
    (store) => store.importRun(serializeAddress(other, 90 * MS, linkCodec), 'a.txt'),
  ];
  for (const open of ways) {
    const store = await paused(376 * MS);
    store.act(crash(3));
    const left = runOf(store);
    await open(store);
    const opened = runOf(store);
    store.act(crash(2));
    store.undo();
    expect([runOf(store), store.time()]).toEqual([opened, 90 * MS]);
    store.undo();
    expect(runOf(store)).toBe(left);
    store.undo();
    expect([runOf(store), store.getState().session.undoable]).toEqual([run, false]);
  }
});

test('undoing a link’s action leaves the bookmarks after it with the original run', async () => {
  const store = await paused(0);
  const bookmarks = [20, 80].map((at) => ({ at: at * MS, name: '', caption: '', notes: '' }));
  const linked = { ...run, actions: [{ at: 50 * MS, action: crash(1) }], bookmarks };
  store.openRun(linked, 90 * MS);
  store.undo();
  expect(runOf(store).bookmarks).toEqual([bookmarks[0]]);
  expect(store.getState().session.branches).toMatchObject([{ run: linked }]);
});

test('one key moment before a scenario’s climax, the one who knows has told nobody', async () => {
  await loadProtocol('two-phase-commit');
  const { run: known, climax } = nonRaftScenarioById('two-phase-commit', 'one-knows');
  const store = await paused(0);
  store.openRun(known, 0, 'known');
  store.playIntoClimax(climax);
  store.stepMark(-1);
  store.act(crash(2));
  expect(store.getState().session.branches).toMatchObject([{ run: known }]);
  expect(raftGroupClusterAt(runOf(store), 1, 2000 * MS).who('inDoubt')).toEqual([3, 4, 5]);
});

test('playing into the very start rests there, as the first slide of a deck asks', async () => {
  const store = await paused(0);
  store.playIntoClimax(0);
  expect([store.getState().playback.playing, store.time()]).toEqual([false, 0]);
});

test('Undo takes out the last action that came with a link', async () => {
  const store = await paused(0);
  store.openRun({ ...run, actions: [{ at: 50 * MS, action: crash(1) }] }, 80 * MS);
  store.undo();
  expect([runOf(store), store.time()]).toEqual([run, 50 * MS - 1]);
});

test('what came of an action is a branch after it is undone, if one has seen it', async () => {
  const store = await paused(100 * MS);
  const branches = () => store.getState().session.branches.map(({ name, run: { actions } }) => [name, actions]);
  store.act(crash(3));
  store.undo();
  expect(branches()).toEqual([]);
  store.act(crash(1));
  const first = runOf(store).actions;
  store.seek(400 * MS);
  store.act(crash(2));
  const whole = runOf(store).actions;
  store.seek(600 * MS);
  store.undo();
  expect(branches()).toEqual([['A', whole]]);
  // Branch A already has this action, so going back over it adds no branch.
  store.undo();
  expect(branches()).toEqual([['A', whole]]);
  expect(runOf(store).actions).toEqual([]);
  store.act(crash(4));
  store.seek(400 * MS);
  store.undo();
  expect(branches()).toEqual([
    ['A', whole],
    ['C', [{ at: first[0].at, action: crash(4) }]],
  ]);
});

test('undoing an action in the past brings the old future back under its name', async () => {
  const store = await paused(100 * MS);
  store.act(crash(3));
  const old = runOf(store);
  store.seek(400 * MS);
  store.seek(50 * MS);
  store.act(crash(1));
  const other = runOf(store);
  store.seek(300 * MS);
  store.undo();
  const { run: restored, branches, current } = store.getState().session;
  expect([restored, current?.name]).toEqual([old, 'A']);
  expect(branches).toMatchObject([{ name: 'C', run: other }]);
});

test('each attempt is a branch of its own, which can be told from the others', async () => {
  const store = await paused(100 * MS);
  for (const server of [1, 2, 3, 4]) {
    store.act(crash(server));
    // Even an attempt of 5 ms is kept, since at a slow speed that is seconds of watching.
    store.seek(store.time() + 5 * MS);
    store.undo();
    const { branches, current } = store.getState().session;
    expect(new Set([...branches, current].map((branch) => branch?.id)).size).toBe(server + 1);
  }
});

test('who does the same again has one branch of it', async () => {
  const store = await paused(100 * MS);
  for (const _ of [1, 2]) {
    store.act(crash(3));
    store.seek(300 * MS);
    store.undo();
    expect(store.getState().session.branches).toHaveLength(1);
  }
});

test('branches stay when a run begins anew without a rule', async () => {
  await loadProtocol('paxos');
  const { store } = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1' });
  store.openRun(emptyRun('paxos', 1, 3), 1000);
  changeThePast(store);
  await vi.waitFor(() => expect(store.getState().session.branches).toHaveLength(1), 20_000);
  const { branches } = store.getState().session;
  store.setDisabledRules(['randomWait']);
  expect(store.getState().session).toMatchObject({ branches, run: { config: { options: { off: ['randomWait'] } } } });
});

test.each<[string, (store: AppStore, branch: RunBranch) => void]>([
  ['a bookmark', (store) => store.setBookmarks([{ at: MS, name: '', caption: '', notes: '' }])],
  ['a switch of branches', (store, branch) => store.openBranch(branch)],
  ['a deletion', (store, branch) => store.deleteBranch(branch)],
])('undoing %s keeps the branch that the previous Undo made', async (_, change) => {
  const store = await paused(600 * MS);
  const first = changeThePast(store);
  change(store, first);
  store.act(crash(2));
  const undone = runOf(store);
  store.seek(900 * MS);
  store.undo();
  store.undo();
  expect(new Set(store.getState().session.branches.map(({ run }) => run))).toEqual(new Set([first.run, undone]));
});

test('Undo says when it took back a change to the bookmarks instead of an action', async () => {
  const store = await paused(600 * MS);
  store.act(crash(1));
  store.setBookmarks([{ at: MS, name: '', caption: '', notes: '' }]);
  for (const type of ['bookmarkUndone', 'undone']) {
    store.undo();
    expect(store.getState().view.notice).toMatchObject({ type });
  }
});

test('only branches without bookmarks make room for new ones', async () => {
  const store = await paused(600 * MS);
  store.setBookmarks([{ at: 600 * MS, name: '', caption: '', notes: '' }]);
  for (let i = 0; i < 60; i++) {
    store.seek((500 - i) * MS);
    store.act(crash(1));
  }
  const { branches } = store.getState().session;
  expect([branches.length, branches[0].name]).toEqual([51, 'A']);
});

test('Undo takes back a rule change that restarted the run, not the scenario’s last action', async () => {
  await loadProtocol('paxos');
  const store = await paused(0);
  const { run: scripted } = nonRaftScenarioById('paxos', 'late-proposer');
  store.openRun(scripted, 100 * MS, 'paxos/late-proposer');
  store.setDisabledRules(['adoptValue']);
  store.undo();
  expect(store.getState().session).toMatchObject({ run: scripted, scenario: 'paxos/late-proposer' });
});

test('after a reload, a changed scenario keeps its name, and the reader’s action can be undone', () => {
  const { store, page } = createFakeEnvironment({ hash: '#scenario=known&t=100' });
  store.act(crash(1));
  store.pause();
  const reloaded = createFakeEnvironment(page).store;
  expect(page.hash).not.toContain('scenario');
  expect(reloaded.getState().session).toMatchObject({ scenario: 'known', undoable: true });
  reloaded.undo();
  expect(runOf(reloaded).actions).toEqual([]);
});

test('a link to the open run only goes to its time', async () => {
  const { store, page } = createFakeEnvironment({ hash: '#seed=7&t=600' });
  store.act(crash(1));
  store.showSideView('diagram');
  page.goTo((store.address() ?? '').replace(/t=.*/, 't=700'));
  expect(store.time()).toBe(700 * MS);
  expect(store.getState().view).toMatchObject({ notice: null, sideView: 'diagram' });
  store.undo();
  expect(runOf(store).actions).toEqual([]);
});

test('a membership change is checked as if its new servers had started', async () => {
  const store = await paused(600 * MS);
  const leader = store.frame().servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const starts: Action[] = [{ type: 'addServer' }, { type: 'addServer' }];
  const refusal = (joint: boolean) =>
    store.refusal({ type: 'changeMembers', server: leader, voters: [1, 2, 3, 4, 5, 6, 7], joint }, starts);
  expect([refusal(false), refusal(true), store.frame().servers.length]).toEqual(['oneAtATime', null, 5]);
});
