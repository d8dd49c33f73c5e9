import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest';
import { emptyRun } from '../../engine/protocols/default-config';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { defaultRaftOptions } from '../../engine/raft';
import { createRaftRun } from '../../engine/sim';
import { DIALOG_TEXTS, LECTURE_EDITOR_TEXTS, NOTICE_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { StoreProvider } from '../../store/store-hooks';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { createStrictRoot } from '../../testing/strict-root';
import { en } from '../../testing/wording';
import { ActivePanel } from './ActivePanel';

const { store } = createFakeEnvironment({ reduced: true });
const host = document.body.appendChild(document.createElement('div'));
const root = createStrictRoot(host);

beforeEach(async () => {
  document.documentElement.dataset.motion = 'reduce';
  await Promise.all([LECTURE_EDITOR_TEXTS, DIALOG_TEXTS, NOTICE_TEXTS].map((part) => part.load('en')));
  store.openRun(createRaftRun(7), 0);
  root.render(
    <TextsProvider value={loadAllTextsSync('en')}>
      <StoreProvider value={store}>
        <ActivePanel onClose={() => store.showPanel(null)} />
      </StoreProvider>
    </TextsProvider>,
  );
});

afterEach(() => store.showPanel(null));

afterAll(() => {
  root.unmount();
  store.dispose();
});

const namesSides = (servers: number) =>
  vi.waitFor(() => expect(host.querySelectorAll('.sides li')).toHaveLength(servers), 20_000);

test('a partition is made of the servers that there are', async () => {
  store.showPanel('partition');
  await namesSides(5);
  store.act({ type: 'addServer' });
  await namesSides(6);
  store.newCluster(3);
  await namesSides(3);
});

test('a panel closes if the next protocol has no use for it', async () => {
  await loadProtocol('paxos');
  store.showPanel('members');
  await vi.waitFor(() => expect(host.querySelector('.members')).not.toBeNull(), 20_000);
  store.openRun(emptyRun('paxos', 7, 5), 0);
  await vi.waitFor(() => expect(store.getState().view.panel).toBeNull());
});

test('the members panel marks unsent edits, and asks for a leader only once there are some', async () => {
  const { now, add, remove, unstarted, noLeader } = en.dialogs.members;
  const labels = () => [...host.querySelectorAll('.members span')].map(({ textContent }) => textContent);
  store.showPanel('members');
  await vi.waitFor(() => expect(labels()).toEqual([...Array(5).fill(now), unstarted, unstarted]), 20_000);
  expect(host.textContent).not.toContain(noLeader);
  for (const [i, label] of [
    [0, remove],
    [5, add],
  ] as const) {
    host.querySelectorAll<HTMLElement>('.member')[i].click();
    await vi.waitFor(() => expect(labels()[i]).toBe(label));
  }
  expect(host.textContent).toContain(noLeader);
});

test('where one value is chosen once, the load of clients leads to a cluster that takes many', async () => {
  await loadProtocol('paxos');
  const run = emptyRun('paxos', 7, 3);
  const options = { off: [], mode: 'one' };
  store.openRun({ ...run, config: { ...run.config, options } }, 0);
  store.act({ type: 'setClients', interval: 100_000 });
  store.showPanel('timing');
  await vi.waitFor(() => expect(host.textContent).toContain(en.panels.clients.inVain.one), 20_000);
  [...host.querySelectorAll('button')]
    .find(({ textContent }) => textContent.includes(en.panels.clients.usual))
    ?.click();
  await vi.waitFor(() => expect(host.textContent).not.toContain(en.panels.clients.inVain.one));
  expect(store.getState().session.run).toMatchObject({
    protocol: 'paxos',
    config: { servers: 3, options: { mode: null } },
  });
});

test('rules are named in words, without the names that they have in the code', async () => {
  store.showPanel('rules');
  await vi.waitFor(() => expect(host.querySelector('input[type="checkbox"]')).not.toBeNull(), 20_000);
  const { switches } = store.getState().session.trace.kit;
  expect(switches.filter((id) => host.textContent.includes(id))).toEqual([]);
});

test('bookmarks are offered to a lecture as long as there are any', async () => {
  store.openRun({ ...createRaftRun(7), bookmarks: [{ at: 0, name: 'Start', caption: '', notes: '' }] }, 0);
  store.showPanel('addToLecture');
  const choices = () => host.querySelectorAll<HTMLInputElement>('input[type="radio"]');
  await vi.waitFor(() => expect(choices()).toHaveLength(2), 20_000);
  choices()[1].click();
  await vi.waitFor(() => expect(choices()[1].checked).toBe(true));
  store.newCluster(3);
  await vi.waitFor(() => expect(choices()).toHaveLength(0));
  expect(host.textContent).toContain(en.lectureEditor.thisMoment(0));
});

test('a rule links to its place on the Practice page', async () => {
  store.showPanel('rules');
  const link = () => host.querySelector('.rule-foot a')?.getAttribute('href');
  await vi.waitFor(() => expect(link()).toBe('#practice&rule=one-vote'), 20_000);
});

const labeled = (text: string) =>
  vi.waitUntil(
    () => [...host.querySelectorAll('label')].find((one) => one.textContent === text)?.control as HTMLInputElement,
    20_000,
  );

test('an option that a rule switch cancels is shown as off, and turning it on turns on nothing else', async () => {
  store.act({
    type: 'setOptions',
    options: { ...defaultRaftOptions(), preVote: true, stickyLeader: true, off: ['noPreVote'] },
  });
  store.showPanel('rules');
  const preVote = await labeled(en.dialogs.options.preVote);
  expect(preVote.checked).toBe(false);
  preVote.click();
  expect(store.frame().options).toEqual({ ...defaultRaftOptions(), preVote: true });
});

test('only a local read that missed a write is marked as stale', async () => {
  store.seek(1_000_000);
  const [behind, fresh] = store.frame().servers.filter(({ role }) => role === 'follower');
  store.act({ type: 'isolate', server: behind.id });
  const read = { type: 'read', key: 'k', mode: 'stale' } as const;
  for (const [operation, to] of [
    [{ type: 'put', key: 'k', value: '5' }, null],
    [read, behind.id],
    [read, fresh.id],
  ] as const) {
    store.act({ type: 'clientRequest', client: 1, operation, to });
    store.seek(store.time() + 1_000_000);
  }
  store.showPanel('write');
  const stale = () => [...host.querySelectorAll('.operation--stale')].map(({ textContent }) => textContent);
  await vi.waitFor(
    () => expect(stale()).toEqual([`k? stale${en.client.to(behind.id)}${en.client.stale(null, '5')}`]),
    20_000,
  );
});
