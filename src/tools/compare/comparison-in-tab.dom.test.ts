/** A comparison is a view of the session, so it follows the session's changes and takes nothing from it. */
import { afterEach, describe, expect, onTestFinished, test } from 'vitest';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { MILLISECOND as MS } from '../../engine/sim';
import { comparedBranch, isComparing } from '../../store';
import { sendByHand } from '../../store/commands/send-by-hand';
import { savedBranches } from '../../store/saved-branches';
import { type FakeTab, openFakeTab } from '../../testing/fake-tab';
import { deleteListedBranch, renameListedBranch } from '../branches/listed-branches';

const LAGGING = '#run=AQBQaG3Bq4wAACAhvkT4GMAe';
const RULE = 'noElectionRestriction';

afterEach(() => {
  savedBranches.close();
  localStorage.clear();
});

async function open(hash: string): Promise<FakeTab> {
  const tab = await openFakeTab(hash);
  onTestFinished(tab.close);
  return tab;
}

const crash = (tab: FakeTab, server: number) => tab.store.act({ type: 'crash', server });
const namesIn = (tab: FakeTab) => tab.branches().map(({ name, title }) => title ?? name);
const addBookmark = (tab: FakeTab) => tab.store.setBookmarks([{ at: 100 * MS, name: '', caption: '', notes: '' }]);

async function compareWithFirstBranch(tab: FakeTab): Promise<void> {
  tab.store.compareWith({ branch: tab.branches()[0].id });
  await tab.settle();
}

/** S4 crashes at 700 ms, and the original run is branch A. */
async function branched(): Promise<FakeTab> {
  const tab = await open(`${LAGGING}&t=700`);
  crash(tab, 4);
  return tab;
}

describe('a comparison with a branch', () => {
  test('doesn’t show what the reader did in an earlier one', async () => {
    const tab = await branched();
    await compareWithFirstBranch(tab);
    crash(tab, 3);
    expect(tab.compared()?.run.actions.at(-1)?.action).toEqual({ type: 'crash', server: 3 });
    tab.store.closeComparison();
    await compareWithFirstBranch(tab);
    expect(tab.compared()?.run).toEqual(tab.branches()[0].run);
  });

  test('closes with Back, which returns to the reader’s run and time', async () => {
    const tab = await branched();
    const { hash } = tab;
    await compareWithFirstBranch(tab);
    await tab.back();
    expect([isComparing(tab.store.getState()), tab.hash, namesIn(tab)]).toEqual([false, hash, ['A']]);
  });

  test('stays open when the branch is named, and follows each new name', async () => {
    const tab = await branched();
    const [{ id }] = tab.branches();
    await compareWithFirstBranch(tab);
    for (const title of ['Calm', 'Quiet']) {
      renameListedBranch(tab.store, tab.branches()[0], title);
      expect(isComparing(tab.store.getState())).toBe(true);
      expect(comparedBranch(tab.store.getState())).toMatchObject({ id, title });
    }
    await tab.reload();
    expect(comparedBranch(tab.store.getState())).toMatchObject({ id, title: 'Quiet' });
  });

  test('returns to the reader’s time when another tab deletes the branch', async () => {
    const tab = await branched();
    renameListedBranch(tab.store, tab.branches()[0], 'Calm');
    await compareWithFirstBranch(tab);
    const other = await open(`${LAGGING}&t=1`);
    deleteListedBranch(other.store, other.branches()[0]);
    expect([isComparing(tab.store.getState()), tab.store.time()]).toEqual([false, 700 * MS]);
  });

  test('ends when Undo goes back to a run from before it', async () => {
    const tab = await branched();
    tab.store.seek(650 * MS);
    crash(tab, 2);
    await compareWithFirstBranch(tab);
    crash(tab, 3);
    tab.store.undo();
    expect(isComparing(tab.store.getState())).toBe(true);
    tab.store.undo();
    expect(isComparing(tab.store.getState())).toBe(false);
  });
});

describe('a near miss', () => {
  const [CRASHED, LUCK] = ['#run=AUH0EDPWogCbOg&t=900', 't2at432.241'];

  async function nearMiss(): Promise<FakeTab> {
    const tab = await open(CRASHED);
    await tab.compareWithRule('voteTwice', LUCK);
    return tab;
  }

  test('survives a reload, and leaves the reader’s run and time as they were', async () => {
    const tab = await nearMiss();
    await tab.reload();
    expect(tab.hash).toBe(`#run=AUH0EDPWogCbOg&t=463.681&compare=voteTwice&luck=${LUCK}`);
    tab.store.closeComparison();
    expect([tab.hash, namesIn(tab)]).toEqual([CRASHED, []]);
  });

  test('keeps the reader’s run as a branch when they keep the side that has the rule', async () => {
    const tab = await nearMiss();
    const { run } = tab.session;
    tab.store.keepOtherRun(tab.compared()!.traces[0].run);
    expect(tab.session.run.actions.map(({ action }) => action.type)).toEqual(['crash', 'expireTimer']);
    expect(tab.branches()).toMatchObject([{ run, leftAt: 900 * MS }]);
  });

  test('ends when the reader’s run changes', async () => {
    const tab = await nearMiss();
    crash(tab, 2);
    expect([isComparing(tab.store.getState()), tab.hash.includes('luck')]).toEqual([false, false]);
  });
});

test('closing a comparison after Undo doesn’t name the time that it has left', async () => {
  const tab = await open(`${LAGGING}&t=2021.996`);
  await tab.compareWithRule(RULE);
  crash(tab, 5);
  tab.store.undo();
  tab.store.closeComparison();
  expect([tab.store.time(), tab.store.getState().view.notice]).toEqual([2_021_996, null]);
});

test('Undo after a rename lists the branch once', async () => {
  const tab = await branched();
  addBookmark(tab);
  renameListedBranch(tab.store, tab.branches()[0], 'Calm');
  tab.store.undo();
  expect(namesIn(tab)).toEqual(['Calm']);
});

test.each([false, true])(
  'Back and Forward after acting in a comparison lose no branch (reload: %s)',
  async (reloads) => {
    const tab = await open(`${LAGGING}&t=2021.996`);
    crash(tab, 1);
    tab.store.seek(2100 * MS);
    tab.store.undo();
    await tab.compareWithRule(RULE);
    crash(tab, 5);
    const { run } = tab.session;
    if (reloads) await tab.reload();
    await tab.back();
    expect([tab.hash, namesIn(tab)]).toEqual([`${LAGGING}&t=2021.996`, ['A', 'B']]);
    expect(tab.branches()[1].run).toEqual(run);
    await tab.forward();
    expect([tab.session.run, namesIn(tab), isComparing(tab.store.getState())]).toEqual([run, ['A', 'C'], true]);
  },
);

test('the other run keeps the scenario, the bookmarks, and the waiting writes', async () => {
  const scenario = await open(`#scenario=replication&compare=${RULE}`);
  scenario.store.keepOtherRun(scenario.compared()!.run);
  expect(scenario.session.scenario).toBe('replication');

  const tab = await open(`${LAGGING}&t=2000&compare=${RULE}`);
  tab.compared();
  addBookmark(tab);
  expect(tab.compared()?.run.bookmarks).toHaveLength(1);

  const early = await open(`#run=AQBAAP-4&t=1&compare=${RULE}`);
  for (const value of ['a', 'b']) sendByHand(early.store, { type: 'put', key: 'x', value });
  early.store.keepOtherRun(early.compared()!.run);
  expect(early.session.waiting).toHaveLength(1);
});

test.each<[string, (tab: FakeTab) => unknown]>([
  ['a second comparison', (tab) => tab.compareWithRule('noConsistencyCheck')],
  ['a reload', (tab) => tab.reload()],
  ['a bookmark', addBookmark],
  ['a visit to another run', (tab) => tab.follow('#seed=8').then(tab.back)],
])('closing a comparison after %s returns to where the reader was', async (_, detour) => {
  const tab = await open(`${LAGGING}&t=2021.996`);
  await tab.compareWithRule(RULE);
  expect(tab.store.time()).toBe(1_135_063);
  await detour(tab);
  tab.store.closeComparison();
  expect(tab.store.time()).toBe(2_021_996);
});

test.each<[string, (tab: FakeTab) => unknown]>([
  ['New cluster', ({ store }) => store.newCluster(3)],
  ['Open file', ({ store }) => store.importRun('#run=AQBAAP-4&t=600', 'run.txt')],
  ['a search for a violation', ({ store, session }) => store.replaceRun({ ...session.run, seed: 9 }, 0)],
])('Back after %s returns to the previous run and its branches', async (_, replace) => {
  const tab = await branched();
  const left = tab.hash;
  await replace(tab);
  await tab.settle();
  const link = encodeAnyRun(tab.session.run);
  await tab.back();
  expect([tab.hash, namesIn(tab)]).toEqual([left, ['A']]);
  await tab.forward();
  expect([encodeAnyRun(tab.session.run), namesIn(tab)]).toEqual([link, []]);
});
