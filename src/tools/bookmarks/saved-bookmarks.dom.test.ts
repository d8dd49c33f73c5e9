import { afterEach, expect, onTestFinished, test } from 'vitest';
import { MILLISECOND as MS } from '../../engine/sim';
import { savedBranches } from '../../store/saved-branches';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { type FakeTab, openFakeTab } from '../../testing/fake-tab';
import { deleteListedBranch, openListedBranch, renameListedBranch } from '../branches/listed-branches';
import { persistBranches } from '../branches/tab-branches';

const QUIET = '#run=AQBAAP-4&t=600';
const OTHER = '#scenario=split-vote';

afterEach(() => {
  savedBranches.close();
  localStorage.clear();
});

async function open(hash = QUIET): Promise<FakeTab> {
  const tab = await openFakeTab(hash);
  onTestFinished(tab.close);
  return tab;
}

const bookmarksOf = (names: string) =>
  [...names].map((name, i) => ({ at: (i + 1) * 200 * MS, name, caption: '', notes: '' }));
/** Sets one bookmark for each letter, 200 ms apart. */
const mark = (tab: FakeTab, names: string) => tab.store.setBookmarks(bookmarksOf(names));
const crash = (tab: FakeTab, server = 1) => tab.store.act({ type: 'crash', server });

/** Each saved branch's bookmarks, followed by its number of actions. */
const savedIn = (tab: FakeTab) =>
  tab
    .listed()
    .filter(({ id }) => savedBranches.getSaved().branches.some((one) => one.id === id))
    .map(({ run }) => `${run.bookmarks?.map(({ name }) => name).join('')} ${run.actions.length}`);

test('a bookmarked run is in Branches after a reload and a visit to another run', async () => {
  const tab = await open();
  mark(tab, 'a');
  await tab.reload();
  await tab.follow(OTHER);
  expect(savedIn(tab)).toEqual(['a 0']);
});

test.each([false, true])('one branch follows the edits and the actions after them (reload: %s)', async (reloads) => {
  const tab = await open();
  mark(tab, 'a');
  const [{ id }] = tab.branches();
  if (reloads) await tab.reload();
  crash(tab);
  expect(savedIn(tab)).toEqual(['a 1']);
  mark(tab, 'ab');
  expect([savedIn(tab), tab.branches()]).toMatchObject([['ab 1'], [{ id }]]);
});

test('Undo and removing the last bookmark are edits too', async () => {
  const tab = await open();
  mark(tab, 'a');
  mark(tab, '');
  expect(savedIn(tab)).toEqual([]);
  tab.store.undo();
  expect(savedIn(tab)).toEqual(['a 0']);
  tab.store.undo();
  expect(savedIn(tab)).toEqual([]);
});

test('changing the past leaves the saved branch whole', async () => {
  const tab = await open();
  mark(tab, 'ab');
  tab.store.seek(300 * MS);
  crash(tab);
  expect([savedIn(tab), tab.session.branches]).toEqual([['ab 0'], []]);
  expect(tab.store.getState().view.notice).toMatchObject({ type: 'branchKept', name: '1' });
  mark(tab, 'c');
  expect(savedIn(tab)).toEqual(['ab 0', 'c 1']);
});

test('a later visit can act without changing the branch, and edit its bookmarks without doubling it', async () => {
  mark(await open(), 'a');
  const tab = await open('#run=AQBAAP-4&t=1');
  await openListedBranch(tab.store, tab.branches()[0]);
  expect(tab.store.getState().view.notice?.type).toBe('branchOpened');
  crash(tab);
  expect(savedIn(tab)).toEqual(['a 0']);
  tab.store.undo();
  mark(tab, 'ab');
  expect(savedIn(tab)).toEqual(['ab 0']);
});

test('the bookmarks of somebody else’s link aren’t saved', async () => {
  const { store } = createFakeEnvironment({ hash: QUIET });
  store.setBookmarks(bookmarksOf('a'));
  const tab = await open(store.address() ?? '');
  crash(tab);
  await tab.follow(OTHER);
  expect(savedIn(tab)).toEqual([]);
});

test('a bookmark from before the code for branches had loaded is saved', () => {
  const { store } = createFakeEnvironment({ hash: QUIET });
  store.setBookmarks(bookmarksOf('a'));
  persistBranches(store, null)();
  expect(savedBranches.getSaved().branches).toHaveLength(1);
});

test('a branch keeps following the reader after it’s named', async () => {
  const tab = await open();
  mark(tab, 'a');
  renameListedBranch(tab.store, tab.branches()[0], 'Mine');
  crash(tab);
  mark(tab, 'b');
  expect(savedIn(tab)).toEqual(['b 1']);
  expect(tab.session.saved).toMatchObject([{ title: 'Mine' }]);
});

test('a deleted branch doesn’t come back without another edit', async () => {
  const tab = await open();
  mark(tab, 'a');
  await tab.follow(OTHER);
  deleteListedBranch(tab.store, { ...savedBranches.get().branches[0] });
  await tab.back();
  crash(tab);
  expect(savedIn(tab)).toEqual([]);
});

test('two tabs that edit the same run don’t overwrite each other', async () => {
  const first = await open();
  mark(first, 'a');
  const second = await openFakeTab(first.hash, first.copyOfStorage());
  onTestFinished(second.close);
  mark(second, 'ab');
  mark(first, 'ac');
  mark(second, 'abd');
  expect(savedIn(first)).toEqual(['abd 0', 'ac 0']);
});
