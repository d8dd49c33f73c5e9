import * as fc from 'fast-check';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { isRecord, parseJson } from '../../engine/utils';
import { type AppStore, createAppStore, type SessionBranches } from '../../store';
import { sendByHand } from '../../store/commands/send-by-hand';
import { failedSaves } from '../../store/failed-saves';
import { loadedScenario } from '../../store/loading/preload-for-address';
import { changeThePast } from '../../testing/change-the-past';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { openListedBranch } from './listed-branches';
import { parseTree, serializeTree } from './stored-tree';
import { persistBranches } from './tab-branches';

const open = (hash: string): AppStore => createAppStore(createFakeEnvironment({ hash }).environment);

const keptOf = ({ branches, current }: SessionBranches) => ({ branches, current });

/** Gives the newest branch a title, to recognize it by. */
function nameNewest(store: AppStore, title: string): void {
  const newest = store.getState().session.branches.at(-1)!;
  store.deleteBranch(newest);
  store.restoreBranches({ branches: [{ ...newest, title }], current: null, savedAs: null });
}

/** A store in which the user has acted at an earlier time, and has named the branch that keeps the previous run. */
function forked(): AppStore {
  const store = open('#seed=7&t=900');
  store.seek(400_000);
  store.act({ type: 'crash', server: 2 });
  nameNewest(store, 'Nobody crashes');
  return store;
}

beforeEach(() => sessionStorage.clear());

test('branches are restored with their own run only', async () => {
  const left = forked();
  await expect.poll(() => left.getState().session.branches[0]?.title).toBe('Nobody crashes');
  persistBranches(left)();

  const other = open('#seed=8');
  onTestFinished(persistBranches(other));
  const reloaded = open(left.address() ?? '');
  onTestFinished(persistBranches(reloaded));
  const kept = keptOf(left.getState().session);
  await expect.poll(() => keptOf(reloaded.getState().session)).toEqual(kept);
  expect(other.getState().session.branches).toEqual([]);

  // New branches get unused names.
  changeThePast(reloaded);
  expect(reloaded.getState().session.branches.map(({ name }) => name)).toEqual(['A', 'C']);
});

test('branches survive opening another run, reloading, and going back', async () => {
  const store = forked();
  const left = store.getState().session;
  const end = persistBranches(store);
  store.newCluster(3, 8);
  await Promise.resolve();
  end();
  const reloaded = open(store.address() ?? '');
  const endReloaded = persistBranches(reloaded);
  reloaded.replaceRun(left.run, 0);
  await Promise.resolve();
  endReloaded();
  expect(keptOf(reloaded.getState().session)).toEqual(keptOf(left));
});

test('Back restores a run’s branches', async () => {
  const { page, store } = createFakeEnvironment({ hash: '#seed=7&t=100' });
  onTestFinished(persistBranches(store));
  const branch = changeThePast(store);
  const address = store.address() ?? '';
  page.goTo('#seed=8');
  await Promise.resolve();
  expect(store.getState().session.branches).toEqual([]);
  page.goTo(address);
  await expect.poll(() => store.getState().session.branches).toEqual([branch]);
});

const titlesOf = (store: AppStore) => store.getState().session.branches.map(({ title }) => title);

function reopened(hash: string): AppStore {
  const store = open(hash);
  persistBranches(store)();
  return store;
}

test('a write that waits for a leader survives reloads, in the open run and in a branch', async () => {
  const queued = [{ operation: { value: 'b' }, perform: expect.any(Function) }];
  let store = open('#run=AQBAAP-4&t=1');
  for (const value of ['a', 'b']) sendByHand(store, { type: 'put', key: 'x', value });
  const reload = async () => {
    persistBranches(store)();
    store = open(store.address() ?? '');
    const end = persistBranches(store);
    await vi.dynamicImportSettled();
    end();
  };
  await reload();
  await reload();
  expect(store.getState().session.waiting).toMatchObject(queued);
  store.seek(10);
  store.act({ type: 'crash', server: 1 });
  await reload();
  expect(store.getState().session.waiting).toEqual([]);
  await openListedBranch(store, store.getState().session.branches[0]);
  expect(store.getState().session.waiting).toMatchObject(queued);
});

test('after a rewind and a reload, the timeline still reaches as far as the reader had seen', () => {
  const store = open('#seed=7&t=900');
  store.act({ type: 'crash', server: 2 });
  store.seek(2_000_000);
  store.seek(400_000);
  persistBranches(store)();
  const reloaded = reopened(store.address() ?? '');
  expect([reloaded.time(), reloaded.getState().session.trace.horizon]).toEqual([400_000, 2_000_000]);
});

test('branching in a second run keeps the first run’s branches', async () => {
  const store = forked();
  const first = store.address() ?? '';
  const end = persistBranches(store);
  store.newCluster(3, 8);
  await Promise.resolve();
  changeThePast(store);
  nameNewest(store, 'Second');
  end();
  expect(titlesOf(reopened(store.address() ?? ''))).toEqual(['Second']);
  expect(titlesOf(reopened(first))).toEqual(['Nobody crashes']);
});

test('the original link brings back a named branch, and the run that was left', () => {
  const store = forked();
  persistBranches(store)();
  const { branches } = reopened('#seed=7&t=900').getState().session;
  expect(branches).toMatchObject([{ title: 'Nobody crashes' }, { name: 'B', run: store.getState().session.run }]);
});

test('Back keeps a branch that was named on a second visit to the same link', async () => {
  const { environment, page } = createFakeEnvironment({ hash: '#seed=7&t=900' });
  const store = createAppStore(environment);
  const end = persistBranches(store);
  const keep = (server: number, title: string) => {
    store.seek(400_000);
    store.act({ type: 'crash', server });
    nameNewest(store, title);
    return store.address() ?? '';
  };
  const first = keep(2, 'First');
  page.goTo('#seed=7&t=900');
  await expect.poll(() => titlesOf(store)).toContain('First');
  const second = keep(3, 'Second');
  page.goTo(first);
  await expect.poll(() => store.getState().session.run.actions).toMatchObject([{ action: { server: 2 } }]);
  await expect.poll(() => titlesOf(store).filter(Boolean)).toEqual(['First', 'Second']);
  end();
  for (const link of [first, second, '#seed=7&t=900'])
    expect(titlesOf(reopened(link)).filter(Boolean).sort()).toEqual(['First', 'Second']);
});

test('a branch is stored as soon as it’s created, and a deleted one doesn’t come back', async () => {
  const store = open('#seed=7&t=900');
  const end = persistBranches(store);
  const branch = changeThePast(store);
  await expect.poll(() => sessionStorage.length).toBe(1);
  store.act({ type: 'crash', server: 2 });
  store.deleteBranch(branch);
  end();
  expect(titlesOf(reopened(store.address() ?? ''))).toEqual([]);
});

test('a branch that an action saved is reported if it can’t be stored, before the reader leaves', async () => {
  const reset = () => failedSaves.setState(failedSaves.getInitialState());
  const setItem = () => {
    throw new Error('full');
  };
  reset();
  onTestFinished(reset);
  const store = open('#seed=7&t=900');
  onTestFinished(persistBranches(store, { getItem: () => null, setItem }));
  store.seek(400_000);
  store.act({ type: 'crash', server: 2 });
  await expect.poll(() => failedSaves.getState().failed).toEqual(['raftarium.branches']);
});

test('reaching a run in a second way keeps the branches from the first', () => {
  const first = open('#seed=7&t=900');
  first.openBranch(changeThePast(first));
  nameNewest(first, 'First');
  persistBranches(first)();
  const crashed = open('#seed=7&t=900');
  crashed.act({ type: 'crash', server: 2 });
  const second = open(crashed.address() ?? '');
  const end = persistBranches(second);
  second.undo();
  window.dispatchEvent(new Event('pagehide'));
  end();
  for (const _ of ['reload', 'again']) expect(titlesOf(reopened('#seed=7&t=900'))).toEqual(['First', null, null]);
});

test('a branch with bookmarks outlasts the runs whose branches were only saved automatically', () => {
  const addresses = Array.from({ length: 22 }, (_, seed) => {
    const store = open(`#seed=${seed}&t=100`);
    const bookmarks = [{ at: 90_000, name: 'Here', caption: '', notes: '' }];
    if (seed === 0) store.openRun({ ...store.getState().session.run, bookmarks }, 100_000);
    store.seek(10_000);
    store.act({ type: 'crash', server: 2 });
    persistBranches(store)();
    return store.address() ?? '';
  });
  expect([1, 0].map((seed) => titlesOf(reopened(addresses[seed])).length)).toEqual([0, 1]);
});

test('a branch made before the saved ones have loaded joins them', () => {
  const store = forked();
  persistBranches(store)();
  const hasty = open(store.address() ?? '');
  hasty.openBranch(changeThePast(hasty));
  persistBranches(hasty)();
  expect(hasty.getState().session.branches).toMatchObject([{ title: null }, { title: 'Nobody crashes' }]);
  const { branches, current } = hasty.getState().session;
  expect(new Set([...branches, current].map((branch) => branch?.name)).size).toBe(3);
});

test('a restored branch still names its scenario in the URL', async () => {
  const left = open('#scenario=known&t=100');
  changeThePast(left, 2);
  expect(left.address()).not.toContain('scenario=');
  persistBranches(left)();
  const reloaded = open(left.address() ?? '');
  persistBranches(reloaded)();
  await openListedBranch(reloaded, reloaded.getState().session.branches[0]);
  expect(loadedScenario('joint-consensus')).not.toBeNull();
  expect(reloaded.address()).toContain('scenario=known');
});

test('deleting the last branch clears the storage', async () => {
  const store = forked();
  const end = persistBranches(store);
  window.dispatchEvent(new Event('pagehide'));
  expect(sessionStorage).toHaveLength(1);
  store.deleteBranch(store.getState().session.branches[0]);
  await expect.poll(() => store.getState().session.branches).toEqual([]);
  end();
  expect(sessionStorage).toHaveLength(0);
});

test('the page works without storage', () => {
  const denied = () => {
    throw new Error('denied');
  };
  const store = forked();
  const end = persistBranches(store, { getItem: denied, setItem: denied, removeItem: denied });
  expect(end).not.toThrow();
  expect(persistBranches(store, null)).not.toThrow();
});

test('unreadable data is ignored and never throws', async () => {
  const store = forked();
  const { session } = store.getState();
  const tree = serializeTree(store.getState());
  const text = JSON.stringify(tree);
  const parse = (json: string) => {
    const value = parseJson(json);
    return isRecord(value) ? parseTree(store, value) : null;
  };
  expect(parse(text)).toMatchObject(keptOf(session));
  expect(parse(text.replace('"name":"A"', '"name":"<b>"'))).toMatchObject({
    branches: [],
    current: session.current,
  });
  const other = forked();
  const restore = vi.spyOn(other, 'restoreBranches');
  for (const version of [2, 1])
    persistBranches(other, { getItem: () => JSON.stringify({ version, ...JSON.parse(text) }), setItem() {} })();
  expect(restore).toHaveBeenCalledOnce();
  await fc.assert(
    fc.property(fc.nat(text.length - 1), fc.string({ maxLength: 3 }), (at, put) => {
      const read = parse(text.slice(0, at) + put + text.slice(at + 1));
      expect(read?.branches.length ?? 0).toBeLessThanOrEqual(1);
    }),
  );
  await fc.assert(
    fc.property(fc.constantFrom(...Object.keys(tree)), fc.jsonValue(), (field, value) => {
      expect(() => parseTree(store, { ...tree, [field]: value })).not.toThrow();
    }),
  );
});

test.each([
  [600_833.35, 600_833],
  [null, 0],
])('a branch that was seen up to %s is still restored', (seen, read) => {
  const store = forked();
  const tree = serializeTree(store.getState());
  const branches = (tree.branches as object[]).map((branch) => ({ ...branch, seen }));
  expect(parseTree(store, { ...tree, branches })?.branches).toMatchObject([{ name: 'A', seen: read }]);
});

test('after a reload, undoing a move in the past brings back the future that it replaced', async () => {
  const left = open('#seed=7&t=900');
  left.act({ type: 'crash', server: 1 });
  const before = left.getState().session.run;
  left.seek(400_000);
  left.act({ type: 'crash', server: 2 });
  left.pause();
  persistBranches(left)();

  const reloaded = open(left.address() ?? '');
  onTestFinished(persistBranches(reloaded));
  await expect.poll(() => reloaded.getState().session.branches).toHaveLength(1);
  reloaded.undo();
  expect(reloaded.getState().session.run).toEqual(before);
});
