import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { emptyRun } from '../../engine/protocols/default-config';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { type AppStore, isComparing, uiCommandById } from '../../store';
import { uiCommandContextOf } from '../../store/commands/command-hooks';
import { sendByHand } from '../../store/commands/send-by-hand';
import { dismissSaveWarning, failedSaves, needsSaveWarning } from '../../store/failed-saves';
import { branchHere, savedBranches } from '../../store/saved-branches';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { followSavedBranches } from './follow-saved-branches';
import { deleteListedBranch, nameCurrentBranch, openListedBranch, renameListedBranch } from './listed-branches';

const KEY = 'raftarium.saved-branches';
const LINK = '#run=AQBAAP-4&t=600';

function openPage(hash = LINK) {
  const opened = createFakeEnvironment({ hash });
  onTestFinished(followSavedBranches(opened.store));
  return opened;
}

const open = (hash = LINK) => openPage(hash).store;
const sessionOf = (store: AppStore) => store.getState().session;
const listOf = (store: AppStore, here = sessionOf(store).saved) => ({
  here,
  elsewhere: savedBranches.get().branches.filter(({ id }) => !here.some((branch) => branch.id === id)),
});
const crash = (store: AppStore, server: number) => store.act({ type: 'crash', server });
const storedTitles = () => savedBranches.getSaved().branches.map(({ title }) => title);

function saveAs(store: AppStore, title: string) {
  branchHere(store);
  renameListedBranch(store, listOf(store).here.at(-1)!, title);
  return listOf(store).here.at(-1)!;
}

function reset(): void {
  vi.unstubAllGlobals();
  savedBranches.close();
  localStorage.clear();
  failedSaves.setState(failedSaves.getInitialState());
}
beforeEach(reset);
afterEach(reset);

test('a saved branch outlasts Undo and the tab', () => {
  const store = open();
  crash(store, 2);
  saveAs(store, '  S2   is down ');
  crash(store, 1);
  store.undo();
  store.undo();
  expect(sessionOf(store).run.actions).toEqual([]);
  savedBranches.close();
  expect(listOf(open()).here).toMatchObject([{ title: 'S2 is down', run: { actions: [{ action: { server: 2 } }] } }]);
  expect(listOf(open('#seed=8'))).toMatchObject({ here: [], elsewhere: [{ title: 'S2 is down' }] });
});

test('acting on an opened branch leaves it as it was saved, and only unsaved runs become temporary branches', async () => {
  const store = open();
  const calm = saveAs(store, 'Calm');
  crash(store, 1);
  const crashed = saveAs(store, 'Crashed');
  await openListedBranch(store, calm);
  expect([store.address(), sessionOf(store).branches]).toEqual([LINK, []]);
  crash(store, 2);
  const { run } = sessionOf(store);
  await openListedBranch(store, crashed);
  expect(sessionOf(store)).toMatchObject({ run: crashed.run, branches: [{ run }] });
  expect(listOf(store).here).toEqual([calm, crashed]);
});

test.each([LINK, '#seed=8&t=1'])(
  'actions that waited for a leader happen when their branch is opened from %s',
  async (hash) => {
    const first = open();
    crash(first, 1);
    for (const value of ['a', 'b']) sendByHand(first, { type: 'put', key: 'x', value });
    uiCommandById('addServer').run(uiCommandContextOf(first));
    expect(sessionOf(first).waiting).toHaveLength(2);
    branchHere(first);
    savedBranches.close();

    const { store, page } = openPage(hash);
    onTestFinished(() => history.replaceState(null, '', '/'));
    const { here, elsewhere } = listOf(store);
    await openListedBranch(store, here[0] ?? elsewhere[0]);
    await vi.dynamicImportSettled();
    if (elsewhere.length > 0) page.goTo(location.hash);
    store.play();
    for (let i = 0; i < 600; i++) await Promise.resolve(page.pass(50));
    expect(sessionOf(store).run.actions.map(({ action }) => action)).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ operation: { type: 'put', key: 'x', value: 'b' } }),
        expect.objectContaining({ type: 'changeMembers', voters: [1, 2, 3, 4] }),
      ]),
    );
  },
);

test('naming a temporary branch saves it', () => {
  const store = open();
  store.seek(300_000);
  crash(store, 1);
  renameListedBranch(store, sessionOf(store).branches[0], 'Calm');
  expect(sessionOf(store).branches).toEqual([]);
  expect(savedBranches.getSaved().branches).toMatchObject([{ title: 'Calm', link: 'AQBAAP-4', leftAt: 300_000 }]);
});

test('deleting a saved branch ends its comparison, and Undo puts the branch back in its place', () => {
  const store = open();
  const branch = saveAs(store, 'First');
  saveAs(store, 'Second');
  store.compareWith({ branch: branch.id });
  expect(isComparing(store.getState())).toBe(true);
  deleteListedBranch(store, branch);
  expect([storedTitles(), isComparing(store.getState())]).toEqual([['Second'], false]);
  store.seek(900_000);
  store.undo();
  expect([storedTitles(), store.time()]).toEqual([['First', 'Second'], 900_000]);
});

test('saving keeps what another tab stored in version 1 of the format', async () => {
  const store = open();
  expect(listOf(store).here).toEqual([]);
  localStorage.setItem(
    KEY,
    '{"version":1,"branches":[{"id":1798934400000,"name":"1","title":"计划","link":"AQBAAP-4","scenario":null,"group":1,"leftAt":250000,"queue":[]}]}',
  );
  branchHere(store);
  expect(storedTitles()).toHaveLength(2);
  await openListedBranch(store, listOf(store).here.find(({ title }) => title === '计划')!);
  expect(store.address()).toBe('#run=AQBAAP-4&t=250');
});

test('a branch that can’t be stored is reported, stays usable, and is stored with the next one', () => {
  const setItem = () => {
    throw new Error('full');
  };
  vi.stubGlobal('localStorage', { getItem: () => null, setItem });
  const store = open();
  expect(saveAs(store, 'First')).toMatchObject({ title: 'First' });
  expect(failedSaves.getState().failed).toEqual([KEY]);
  expect(store.getState().view.notice).toBeNull();
  dismissSaveWarning();
  renameListedBranch(store, listOf(store).here[0], 'First');
  expect(needsSaveWarning(failedSaves.getState())).toBe(true);
  vi.unstubAllGlobals();
  saveAs(store, 'Second');
  expect([storedTitles(), failedSaves.getState().failed]).toEqual([['First', 'Second'], []]);
  expect(store.getState().view.notice).toMatchObject({ type: 'branchMade', name: '2' });
});

test('a saved branch stays with a run that restarts without a rule', async () => {
  await loadProtocol('paxos');
  const store = open();
  store.openRun(emptyRun('paxos', 1, 3), 1000);
  branchHere(store);
  store.setDisabledRules(['randomWait']);
  expect(listOf(store).here).toHaveLength(1);
});

test('a damaged branch doesn’t affect the others', async () => {
  const store = open();
  saveAs(store, 'Intact');
  const [intact] = savedBranches.get().branches;
  await fc.assert(
    fc.property(fc.constantFrom(...Object.keys(intact)), fc.jsonValue(), (field, value) => {
      localStorage.setItem(
        KEY,
        JSON.stringify({ version: 1, branches: [value, { ...intact, [field]: value }, intact] }),
      );
      window.dispatchEvent(new StorageEvent('storage', { key: KEY }));
      expect(listOf(store).here.at(-1)).toMatchObject({ id: intact.id, title: 'Intact', run: sessionOf(store).run });
    }),
  );
});

test('a saved branch opens with the actions that come after the play head', async () => {
  const store = open();
  store.seek(5_000_000);
  crash(store, 2);
  store.seek(700_000);
  saveAs(store, 'Rewound');
  const later = open();
  await openListedBranch(later, listOf(later).here[0]);
  expect(later.time()).toBe(700_000);
  expect(sessionOf(later).trace.horizon).toBeGreaterThanOrEqual(5_000_000);
});

test('naming the open run saves it once, however often it’s named', () => {
  const store = open();
  crash(store, 2);
  nameCurrentBranch(store, 'First');
  nameCurrentBranch(store, ' Second ');
  expect(storedTitles()).toEqual(['Second']);
});

const storedActions = () =>
  savedBranches.getSaved().branches.map(({ title, link }) => {
    const run = decodeAnyRun(link);
    return [title, run.ok && run.value.actions.length];
  });

test('a named branch follows the reader, and naming it again makes no twin', () => {
  const store = open();
  nameCurrentBranch(store, 'Plan');
  crash(store, 1);
  expect(storedActions()).toEqual([['Plan', 1]]);
  renameListedBranch(store, listOf(store).here[0], 'Renamed');
  crash(store, 2);
  expect(storedActions()).toEqual([['Renamed', 2]]);
  nameCurrentBranch(store, 'Again');
  expect(storedActions()).toEqual([['Again', 2]]);
});

test('a named branch follows Undo only as far back as where it was named', () => {
  const store = open();
  crash(store, 1);
  nameCurrentBranch(store, 'Plan');
  crash(store, 2);
  store.undo();
  expect(storedActions()).toEqual([['Plan', 1]]);
  store.undo();
  crash(store, 3);
  crash(store, 2);
  expect(storedActions()).toEqual([['Plan', 1]]);
});

test('changing the past leaves a named branch whole and says so, and Undo returns to it', () => {
  const store = open();
  nameCurrentBranch(store, 'Plan');
  crash(store, 1);
  crash(store, 2);
  store.seek(300_000);
  crash(store, 3);
  expect(store.getState().view.notice).toMatchObject({ type: 'branchKept', name: 'Plan' });
  expect(storedActions()).toEqual([['Plan', 2]]);
  store.undo();
  store.seek(2_000_000);
  crash(store, 3);
  expect(storedActions()).toEqual([['Plan', 3]]);
});

test('a copy replaces its original only if it gets the same name', async () => {
  const store = open();
  const plan = saveAs(store, 'Plan');
  await openListedBranch(store, plan);
  nameCurrentBranch(store, 'Other');
  crash(store, 1);
  await openListedBranch(store, plan);
  crash(store, 2);
  crash(store, 3);
  nameCurrentBranch(store, 'Plan');
  expect(storedActions()).toEqual([
    ['Plan', 2],
    ['Other', 1],
  ]);
});
