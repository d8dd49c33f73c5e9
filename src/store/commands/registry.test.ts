import { expect, test } from 'vitest';
import { emptyRun } from '../../engine/protocols/default-config';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { type AnyRun, createRaftRun } from '../../engine/sim';
import { createFakeEnvironment } from '../../testing/fake-environment';
import type { StageSelection } from '../app-state';
import { commandSuitsProtocol, UI_COMMAND_REGISTRY, uiCommandById } from './registry';
import type { UiCommandContext } from './ui-command';

interface Situation {
  readonly run?: AnyRun;
  readonly time?: number;
  readonly target?: StageSelection;
}

function contextOf({ run = createRaftRun(7), time = 260_000, target }: Situation = {}) {
  const { store, page } = createFakeEnvironment({ reduced: true });
  store.openRun(run, time);
  let fullScreen = 0;
  const saved: string[] = [];
  const context: UiCommandContext = {
    store,
    target,
    toggleFullScreen: () => fullScreen++,
    save: (what) => saved.push(what),
  };
  return { store, page, context, saved, fullScreens: () => fullScreen };
}

const lastAction = (context: UiCommandContext) => context.store.getState().session.run.actions.at(-1)?.action;

test('every entry can run in any situation', () => {
  const situations = [
    contextOf(),
    contextOf({ time: 0 }),
    contextOf({ target: { type: 'server', id: 3 } }),
    contextOf({ target: { type: 'server', id: 99 } }),
    contextOf({ target: { type: 'message', key: 1 } }),
  ];
  for (const { context } of situations) {
    for (const one of UI_COMMAND_REGISTRY) {
      one.enabled(context);
      one.state?.(context);
      one.run(context);
    }
  }
});

test.each(PROTOCOL_IDS)('keys and the search open only what there is in runs of %s', async (id) => {
  await loadProtocol(id);
  const { context, store } = contextOf({ run: emptyRun(id, 7, 5), target: { type: 'server', id: 2 } });
  const { kit } = store.getState().session.trace;
  expect(
    UI_COMMAND_REGISTRY.filter((one) => one.enabled(context) && !commandSuitsProtocol(one, kit)).map((one) => one.id),
  ).toEqual([]);
  expect(uiCommandById('members').enabled(context)).toBe(id === 'raft');
  expect(uiCommandById('makeFigure').enabled(context)).toBe(id === 'raft');
  expect(uiCommandById('timing').enabled(context)).toBe(true);
});

test('an entry with an action is enabled exactly when the action makes sense', () => {
  const { context } = contextOf({ target: { type: 'server', id: 2 } });
  expect(uiCommandById('heal').enabled(context)).toBe(false);
  uiCommandById('isolate').run(context);
  expect(uiCommandById('heal').enabled(context)).toBe(true);
  expect(uiCommandById('drop').enabled(context)).toBe(false);
});

test('one key crashes and restarts, pauses and resumes, isolates and rejoins', () => {
  const { context } = contextOf({ target: { type: 'server', id: 2 } });
  const done: (string | undefined)[] = [];
  for (const id of ['crash', 'crash', 'freeze', 'freeze', 'isolate', 'isolate'] as const) {
    expect(uiCommandById(id).state?.(context)).toBe(done.length % 2);
    uiCommandById(id).run(context);
    done.push(lastAction(context)?.type);
  }
  expect(done).toEqual(['crash', 'restart', 'pause', 'resume', 'isolate', 'rejoin']);
});

test('all servers come back at once, and undo takes that back at once', () => {
  const { context, store } = contextOf();
  const statuses = () => store.frame().servers.map(({ status }) => status);
  expect(uiCommandById('restartAll').enabled(context)).toBe(false);
  uiCommandById('crash').run({ ...context, target: { type: 'server', id: 2 } });
  uiCommandById('crash').run({ ...context, target: { type: 'server', id: 3 } });
  uiCommandById('freeze').run({ ...context, target: { type: 'server', id: 4 } });
  const before = statuses();
  uiCommandById('restartAll').run(context);
  expect(statuses()).toEqual(['up', 'up', 'up', 'up', 'up']);
  store.undo();
  expect(statuses()).toEqual(before);
});

test('a menu acts on its target, a key on the selection', () => {
  const { context, store } = contextOf();
  uiCommandById('selectServer').run(context, '4');
  uiCommandById('expireTimer').run({ ...context, target: { type: 'server', id: 1 } });
  expect(lastAction(context)).toEqual({ type: 'expireTimer', server: 1 });
  uiCommandById('crash').run(context);
  expect(lastAction(context)).toEqual({ type: 'crash', server: 4 });
  expect(store.getState().view.selection).toMatchObject({ type: 'server', id: 4 });
});

test('messages can be selected and dropped with the keyboard', () => {
  const { context, store } = contextOf({ time: 0 });
  while (store.frame().messages.length < 2) store.stepEvent(1);
  const keys = store.frame().messages.map(({ key }) => key);
  uiCommandById('selectMessage').run(context, '.');
  uiCommandById('selectMessage').run(context, '.');
  expect(store.getState().view.selection).toEqual({ type: 'message', key: keys[1] });
  uiCommandById('drop').run(context);
  expect(lastAction(context)).toEqual({ type: 'drop', message: keys[1] });
});

test('the first write goes to the leader, and after its crash to whoever leads then', () => {
  const { context, store } = contextOf({ time: 1_000_000 });
  const leader = () => store.frame().servers.find(({ role, status }) => role === 'leader' && status === 'up')?.id ?? 0;
  const first = leader();
  uiCommandById('write').run(context);
  expect(lastAction(context)).toMatchObject({ to: first });
  store.seek(2_000_000);
  store.act({ type: 'crash', server: first });
  store.seek(4_000_000);
  uiCommandById('write').run(context);
  expect(lastAction(context)).toMatchObject({ to: leader() });
  expect(leader()).not.toBe(first);
});

test('an added server joins, and one undo takes it away', () => {
  const { context, store } = contextOf({ time: 1_000_000 });
  uiCommandById('addServer').run(context);
  store.seek(2_000_000);
  expect(store.frame().servers.map(({ membership }) => membership)).toEqual(Array(6).fill('voter'));
  store.undo();
  expect(store.getState().session.run.actions).toEqual([]);
});

test('a server that is added before there is a leader joins once there is one', async () => {
  const { context, store, page } = contextOf({ time: 0 });
  uiCommandById('addServer').run(context);
  expect(lastAction(context)).toEqual({ type: 'addServer' });
  store.seek(1_000_000);
  page.pass(300);
  await Promise.resolve();
  expect(lastAction(context)).toMatchObject({ type: 'changeMembers', voters: [1, 2, 3, 4, 5, 6] });
});

test('the client writes one value after another', () => {
  const { context } = contextOf();
  uiCommandById('write').run(context);
  const first = lastAction(context);
  uiCommandById('write').run(context);
  expect(first).toMatchObject({ type: 'clientRequest', client: 1 });
  expect(lastAction(context)).not.toEqual(first);
});

test('time, view and run can be changed', () => {
  const { context, store, saved, fullScreens } = contextOf();
  uiCommandById('secondForward').run(context);
  expect(store.time()).toBe(1_260_000);
  uiCommandById('secondBack').run(context);
  uiCommandById('toStart').run(context);
  expect(store.time()).toBe(0);
  uiCommandById('toEnd').run(context);
  expect(store.time()).toBe(1_260_000);
  uiCommandById('faster').run(context);
  expect(store.getState().playback.rate).toBe(1 / 10);
  uiCommandById('theme').run(context);
  uiCommandById('zoomIn').run(context);
  expect(store.getState().settings).toMatchObject({ theme: 'light', scale: 1.25 });
  uiCommandById('help').run(context);
  expect(store.getState().view.panel).toBe('help');
  uiCommandById('close').run(context);
  expect(store.getState().view.panel).toBeNull();
  uiCommandById('fullScreen').run(context);
  expect(fullScreens()).toBe(1);
  uiCommandById('saveRun').run(context);
  uiCommandById('saveTrace').run(context);
  expect(saved).toEqual(['run', 'trace']);
  uiCommandById('open').run(context);
  expect(store.getState().view.panel).toBe('open');
});

test('the selected server can be added, made leader and removed', () => {
  const { store, context: base } = contextOf({ time: 600_000 });
  const leader = store.frame().servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const other = (leader % 5) + 1;
  const context: UiCommandContext = { ...base, target: { type: 'server', id: 6 } };
  expect(uiCommandById('membership').enabled(context)).toBe(false);
  uiCommandById('addServer').run(context);
  expect(store.frame().servers.length).toBe(6);
  expect(uiCommandById('membership').state?.(context)).toBe(0);
  const voters = [1, 2, 3, 4, 5, 6];
  expect(lastAction(context)).toEqual({ type: 'changeMembers', server: leader, voters, joint: false });
  store.seek(store.time() + 400_000);
  expect(store.frame().servers[5].membership).toBe('voter');
  const hand = { ...context, target: { type: 'server', id: other } as const };
  expect(uiCommandById('transfer').enabled({ ...context, target: { type: 'server', id: leader } })).toBe(false);
  uiCommandById('transfer').run(hand);
  expect(lastAction(context)).toEqual({ type: 'transfer', server: leader, to: other });
  store.seek(store.time() + 400_000);
  expect(store.frame().servers[other - 1].role).toBe('leader');
  uiCommandById('compact').run(hand);
  expect(store.frame().servers[other - 1].base).toBeGreaterThan(0);
  uiCommandById('membership').run(context);
  expect(lastAction(context)).toMatchObject({ type: 'changeMembers', voters: [1, 2, 3, 4, 5] });
});

test('one key crashes and restarts the selected client', () => {
  const { context, store } = contextOf();
  uiCommandById('crashClient').run(context);
  expect(store.frame().clients[0].crashed).toBe(true);
  uiCommandById('crashClient').run(context);
  expect(lastAction(context)).toEqual({ type: 'restartClient', client: 1 });
});
