/** What the reader asked for in one run stays with that run. */
import { expect, test } from 'vitest';
import { entriesBetween } from '../engine/cluster-model';
import { createRaftRun, defaultRunConfig } from '../engine/sim';
import { leadersOf } from '../engine/trace/reach';
import { createFakeEnvironment } from '../testing/fake-environment';
import type { AppStore } from './app-store';
import { uiCommandContextOf } from './commands/command-hooks';
import { dropNextMessage } from './commands/drop-next-message';
import { uiCommandById } from './commands/registry';
import { sendByHand } from './commands/send-by-hand';

const USUAL = defaultRunConfig(5);
const QUIET = { ...USUAL, clients: { ...USUAL.clients, interval: 0 } };

/** A cluster before its first election. */
function leaderless(config = QUIET) {
  const { store, page } = createFakeEnvironment();
  store.openRun(createRaftRun(1, config), 1000);
  const play = async () => {
    store.play();
    for (let i = 0; i < 700; i++) await Promise.resolve(page.pass(50));
    store.pause();
  };
  return { store, page, play };
}

function write(store: AppStore, values: string) {
  for (const value of values) sendByHand(store, { type: 'put', key: 'x', value });
}
const sessionOf = (store: AppStore) => store.getState().session;
const actionsOf = (store: AppStore) => sessionOf(store).run.actions.map(({ action }) => action.type);
const waitingIn = (store: AppStore) =>
  sessionOf(store)
    .waiting.map(({ operation }) => (operation?.type === 'put' ? operation.value : '+'))
    .join('');
function writtenIn(store: AppStore) {
  const { log } = leadersOf(store.frame())[0];
  const values = entriesBetween(log, 1, log.index).flatMap(({ command }) =>
    'operation' in command && command.operation.type === 'put' ? command.operation.value : [],
  );
  return [...new Set(values)].join('');
}

test('Undo takes back one waiting write and nothing else', () => {
  const { store } = leaderless();
  write(store, 'ab');
  store.act({ type: 'isolate', server: 2 });
  write(store, 'c');
  store.undo();
  expect([waitingIn(store), actionsOf(store)]).toEqual(['b', ['clientRequest', 'isolate']]);
});

test('waiting actions don’t follow the reader to another run, and come back with Undo', async () => {
  const { store, play } = leaderless();
  write(store, 'abc');
  uiCommandById('addServer').run(uiCommandContextOf(store));
  store.replaceRun(createRaftRun(4, QUIET), 0);
  await play();
  expect(actionsOf(store)).toEqual([]);
  store.undo();
  expect(waitingIn(store)).toBe('bc+');
  await play();
  expect(writtenIn(store)).toBe('abc');
  expect(store.frame().servers[5].membership).toBe('voter');
});

test('the notice about waiting writes goes away once they’re sent', async () => {
  const { store, play } = leaderless();
  write(store, 'ab');
  expect(store.getState().view.notice?.type).toBe('queued');
  await play();
  expect(store.getState().view.notice).toBeNull();
});

test('acting in the past leaves later waiting writes with their branch', () => {
  const { store } = leaderless();
  store.seek(50_000);
  write(store, 'abc');
  store.seek(1000);
  store.act({ type: 'crash', server: 1 });
  expect(waitingIn(store)).toBe('');
  store.openBranch(sessionOf(store).branches[0]);
  expect(waitingIn(store)).toBe('bc');
});

test('undoing the restart that let writes through makes them wait again', async () => {
  const { store, play } = leaderless();
  for (const server of [3, 4, 5]) store.act({ type: 'crash', server });
  write(store, 'abc');
  store.act({ type: 'restart', server: 3 });
  await play();
  expect(writtenIn(store)).toBe('abc');
  store.undo();
  expect(waitingIn(store)).toBe('bc');
});

test('a waiting write stays in its Raft group, and the URL names the group on stage', async () => {
  const { store, page, play } = leaderless({ ...QUIET, groups: 2 });
  write(store, 'ab');
  store.showGroup(2);
  await play();
  expect(writtenIn(store)).toBe('');
  expect(sessionOf(createFakeEnvironment({ hash: page.hash }).store).group).toBe(2);
});

test('Undo restores the client and clears the other cluster’s loop', () => {
  const { store } = leaderless();
  write(store, 'a');
  store.replaceRun(createRaftRun(2, { ...QUIET, clients: { ...QUIET.clients, count: 3 } }), 0);
  store.chooseClient(3);
  store.markLoop('from');
  store.undo();
  expect([sessionOf(store).client, store.getState().playback.loop]).toEqual([1, null]);
});

test('a bookmark doesn’t get the scenario’s caption', () => {
  const { store } = createFakeEnvironment({ hash: '#scenario=known' });
  expect(store.getState().playback.climax?.isAsked).toBe(true);
  store.playIntoClimax(900_000);
  expect(store.getState().playback.climax?.isAsked).toBe(false);
});

test('dropping a message happens at once or not at all', () => {
  const { store } = leaderless();
  dropNextMessage(store);
  expect(actionsOf(store)).toEqual(['drop']);
  const silent = leaderless().store;
  for (const server of [1, 2, 3, 4, 5]) silent.act({ type: 'crash', server });
  dropNextMessage(silent);
  expect(silent.getState().view.notice?.type).toBe('nothingToDrop');
});
