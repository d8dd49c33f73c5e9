/** Plays random sequences of what a reader can do in the sandbox, and checks every promise after every step. */
import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { type AnyRun, MILLISECOND, type Run } from '../../engine/sim';
import type { RunBranch } from '../../store';
import { isStartOf } from '../../store/run-relations';
import { branchHere, savedBranches } from '../../store/saved-branches';
import { rulesOf } from '../../testing/comparison/check-rules-panel';
import { type FakeTab, openFakeTab } from '../../testing/fake-tab';
import { IS_FULL_TEST } from '../../testing/seeded-sample';
import { deleteListedBranch, openListedBranch, renameListedBranch } from './listed-branches';

const LINKS = [
  '#run=AQBQaG3Bq4wAACAhvkT4GMAe&t=2021.996',
  '#run=AQBANFvPFnY1AKlm&t=10000',
  '#run=AQBAAP-4&t=600',
  '#scenario=replication',
  '#run=AUH0EDPWogCbOg&t=900',
  '#run=AUD6kFPnfxNTYMiY&compare=countSentAsAcked&luck=w2at624',
];
const RULES = ['noElectionRestriction', 'voteTwice'];

/** What the reader remembers. It's kept from their steps alone, so that the store isn't checked against itself. */
class Reader {
  /** The link of the branch that has each title. */
  readonly titles = new Map<string, string>();
  /** The run that each following branch had when it was named, by title. */
  readonly following = new Map<string, AnyRun>();
  /** The links of named branches that had a twin in the list when they were named. */
  readonly twins = new Set<string>();
  readonly bookmarks = new Set<string>();
  /** The links of the temporary branches that were last listed with each cluster. */
  readonly temporary = new Map<string, readonly string[]>();
  /** The actions that the compared branch may show, which are its own and the ones made since. */
  allowed: number[] = [];
  /** The run and time from which the open comparisons were started, or null if the reader has acted since. */
  home: { readonly link: string; readonly time: number } | null = null;
  private words = 0;
  newWord = () => `word ${++this.words}`;
}

const linkOf = ({ run }: { readonly run: AnyRun }) => encodeAnyRun(run);
const timesOf = ({ actions }: AnyRun) => actions.map(({ at }) => at);
const clusterOf = ({ session }: FakeTab) => `${session.run.seed} ${session.run.config.servers} ${session.scenario}`;
const isComparing = (tab: FakeTab) => tab.store.getState().view.comparison !== null;
const pick = <Item>(items: readonly Item[], n: number): Item | undefined => items[n % items.length];

type Step = (tab: FakeTab, reader: Reader, n: number) => unknown;

const withBranch =
  (step: (tab: FakeTab, reader: Reader, branch: RunBranch) => unknown): Step =>
  (tab, reader, n) => {
    const branch = pick(tab.branches(), n);
    return branch && step(tab, reader, branch);
  };

function rememberHome(tab: FakeTab, reader: Reader): void {
  if (!isComparing(tab)) reader.home = { link: linkOf(tab.session), time: tab.store.time() };
}

const STEPS = {
  act: ({ store }, reader, n) => {
    const server = 1 + (n % 3);
    if (!store.act({ type: 'crash', server }).ok) store.act({ type: 'restart', server });
    reader.allowed.push(...timesOf(store.getState().session.run).slice(-1));
  },
  seek: ({ store }, _, n) => store.seek(Math.max(1, store.time() + ((n % 5) * 200 - 300) * MILLISECOND)),
  undo: (tab, reader) => {
    const { bookmarks = [] } = tab.session.run;
    tab.store.undo();
    if (tab.store.getState().view.notice?.type !== 'bookmarkUndone') return;
    for (const { name } of bookmarks)
      if (!tab.session.run.bookmarks?.some((one) => one.name === name)) reader.bookmarks.delete(name);
  },
  branch: ({ store }) => branchHere(store),
  rename: withBranch((tab, reader, branch) => {
    const [title, wasComparing] = [reader.newWord(), isComparing(tab)];
    if (tab.branches().filter((one) => linkOf(one) === linkOf(branch)).length > 1) reader.twins.add(linkOf(branch));
    renameListedBranch(tab.store, branch, title);
    reader.titles.delete(branch.title ?? '');
    reader.titles.set(title, linkOf(branch));
    const first = reader.following.get(branch.title ?? '');
    if (first || tab.session.savedAs === branch.id) reader.following.set(title, first ?? branch.run);
    expect(isComparing(tab), 'naming a branch leaves the comparison open').toBe(wasComparing);
  }),
  deleteAndUndo: withBranch(({ store }, _, branch) => {
    deleteListedBranch(store, branch);
    store.undo();
  }),
  open: withBranch(({ store }, _, branch) => openListedBranch(store, branch)),
  bookmark: ({ store, session }, reader) => {
    const name = reader.newWord();
    store.setBookmarks([...(session.run.bookmarks ?? []), { at: store.time(), name, caption: '', notes: '' }]);
    reader.bookmarks.add(name);
  },
  compareRule: (tab, reader, n) => {
    rememberHome(tab, reader);
    return tab.compareWithRule(RULES[n % RULES.length]);
  },
  compareNearMiss: (tab, reader) => {
    const { nearMiss } = rulesOf(tab.session.run as Run);
    if (nearMiss === null) return;
    rememberHome(tab, reader);
    return tab.compareWithRule(nearMiss.rule, nearMiss.luck);
  },
  compareBranch: withBranch((tab, reader, branch) => {
    rememberHome(tab, reader);
    tab.store.compareWith({ branch: branch.id });
    reader.allowed = timesOf(branch.run);
  }),
  close: (tab, { home }) => {
    if (!isComparing(tab)) return;
    tab.store.closeComparison();
    if (home?.link === linkOf(tab.session))
      expect(tab.store.time(), 'closing returns to the reader’s time').toBe(home.time);
  },
  keep: (tab, _, n) => {
    const [runs, { scenario }] = [tab.compared(), tab.session];
    const other = runs?.nearMiss && n % 2 === 0 ? runs.traces[0].run : runs?.run;
    if (other === undefined) return;
    tab.store.keepOtherRun(other);
    expect(tab.session.scenario, 'the kept run stays in its scenario').toBe(scenario);
  },
  link: (tab, _, n) => tab.follow(LINKS[n % LINKS.length]),
  newClusterAndBack: async (tab, _, n) => {
    const link = linkOf(tab.session);
    tab.store.newCluster(3, 100 + n);
    await tab.settle();
    await tab.back();
    expect(linkOf(tab.session), 'Back returns to the previous run').toBe(link);
  },
  back: (tab) => tab.back(),
  forward: (tab) => tab.forward(),
  reload: (tab) => tab.reload(),
} satisfies Record<string, Step>;

type StepName = keyof typeof STEPS;

/** The steps after which a comparison may be a different one, so the reader no longer expects a particular time. */
const LEAVE_HOME: readonly StepName[] = ['act', 'undo', 'link', 'back', 'forward'];

function checkSavedWork(tab: FakeTab, reader: Reader): void {
  const listed = tab.listed();
  expect(new Set(listed.map(({ id }) => id)).size, 'IDs are unique').toBe(listed.length);
  const followed = tab.session.saved.find(({ id }) => id === tab.session.savedAs)?.title;
  if (followed) {
    expect(isStartOf(reader.following.get(followed)!, tab.session.run), 'a named branch only grows').toBe(true);
    reader.titles.set(followed, linkOf(tab.session));
  }
  for (const [title, link] of reader.titles) {
    expect(listed.filter((one) => one.title === title).map(linkOf), 'a named branch is listed once').toEqual([link]);
    const copies = tab.session.branches.filter((one) => linkOf(one) === link && !reader.twins.has(link));
    expect(copies.length, 'a named branch isn’t also a temporary one').toBe(0);
  }
  const namesIn = (runs: readonly { readonly run: AnyRun }[]) =>
    runs.flatMap(({ run }) => run.bookmarks?.map(({ name }) => name) ?? []);
  const saved = listed.filter(({ id }) => savedBranches.getSaved().branches.some((one) => one.id === id));
  for (const name of reader.bookmarks) {
    expect(namesIn([tab.session, ...listed]), 'no bookmark is gone').toContain(name);
    expect(namesIn(saved), 'a bookmark would outlast the tab').toContain(name);
  }
}

function checkTemporaryBranches(tab: FakeTab, reader: Reader, step: StepName): void {
  const reachable = [tab.session, ...tab.listed()].map(linkOf);
  for (const link of reader.temporary.get(clusterOf(tab)) ?? [])
    expect(reachable, `no temporary branch is gone after ${step}`).toContain(link);
  reader.temporary.set(clusterOf(tab), tab.session.branches.map(linkOf));
}

function screenOf(tab: FakeTab) {
  const runs = tab.compared();
  expect(runs !== null, 'an open comparison has two runs to show').toBe(isComparing(tab));
  // A trace isn't rebuilt when only the bookmarks change.
  const sides = runs?.traces.map(({ run }) => linkOf({ run: { ...run, bookmarks: undefined } }));
  return { own: linkOf(tab.session), sides, story: runs?.nearMiss, contrast: runs?.contrast };
}

/** A comparison with a branch has no link, so the new tab also gets this one's sessionStorage in that case. */
async function checkAgainstLink(tab: FakeTab, reader: Reader): Promise<void> {
  const hasBranch = tab.compared()?.rule === null;
  const fresh = await openFakeTab(tab.hash, hasBranch ? tab.copyOfStorage() : undefined);
  const expected = screenOf(fresh);
  fresh.close();
  expect(screenOf(tab), `the screen equals its ${hasBranch ? 'reload' : 'link'}`).toEqual(expected);
  if (!hasBranch) return;
  for (const at of timesOf(tab.compared()!.run))
    expect(reader.allowed, 'a branch shows only its own actions and the shared ones').toContain(at);
}

function reset(): void {
  savedBranches.close();
  localStorage.clear();
}
afterEach(reset);

test('nothing that the reader saved is gone or doubled, and the screen always equals its link', async () => {
  // Each sequence uses only a few kinds of steps, which makes it much likelier that those meet in any given order.
  const kinds = fc.subarray(Object.keys(STEPS) as StepName[], { minLength: 3, maxLength: 9 });
  const steps = fc.array(fc.tuple(fc.nat(59), fc.nat(59)), { maxLength: 30, size: 'max' });
  const sequences = fc
    .tuple(kinds, steps)
    .map(([names, all]) => all.map(([kind, n]) => [pick([...names, 'act'], kind) as StepName, n] as const));
  const play = fc.property(fc.constantFrom(...LINKS), sequences, async (link, sequence) => {
    reset();
    const [tab, reader] = [await openFakeTab(link), new Reader()];
    try {
      let checked = '';
      for (const [name, n] of sequence) {
        await STEPS[name](tab, reader, n);
        await tab.settle();
        if (LEAVE_HOME.includes(name)) reader.home = null;
        checkSavedWork(tab, reader);
        checkTemporaryBranches(tab, reader, name);
        const screen = JSON.stringify([tab.hash.replace(/&t=[\d.]+/, ''), screenOf(tab)]);
        if (screen !== checked) await checkAgainstLink(tab, reader);
        checked = screen;
      }
    } finally {
      tab.close();
    }
  });
  await fc.assert(play, { numRuns: IS_FULL_TEST ? 120 : 3, plugins: [fc.unbiased()] });
});
