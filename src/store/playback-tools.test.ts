import { describe, expect, test } from 'vitest';
import { nonRaftScenarioById } from '../content/protocols';
import { loadProtocol } from '../engine/protocols/kit-registry';
import { RAFT_KIT } from '../engine/protocols/raft';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Run } from '../engine/sim';
import { rpcExchangePhaseOf } from '../engine/trace/find-adjacent-event';
import { clusterHashAt, transitionAt } from '../engine/trace/trace-operations';
import { changeThePast } from '../testing/change-the-past';
import { createFakeEnvironment } from '../testing/fake-environment';
import type { AppStore } from './app-store';
import { restoreBreakpoints, setBreakpoints } from './saved-breakpoints';

const MS = MILLISECOND;
const config = defaultRunConfig();
const run: Run = createRaftRun(7, { ...config, clients: { ...config.clients, interval: 80 * MS } });

/** A store that's paused at the given time. */
function paused(time = 0, storage: Map<string, string> | null = null) {
  const kept =
    storage === null
      ? null
      : { getItem: (key: string) => storage.get(key) ?? null, setItem: storage.set.bind(storage) };
  const fake = createFakeEnvironment({ storage: kept as never });
  fake.store.openRun(run, time);
  fake.page.pass(16);
  return fake;
}

const digest = (store: AppStore) => clusterHashAt(store.getState().session.trace, store.time());
const here = (store: AppStore) => transitionAt(store.getState().session.trace, store.time());
const notice = (store: AppStore) => store.getState().view.notice;

/** Plays until playback stops by itself, for a limited number of frames. */
function playOut({ store, page }: Awaited<ReturnType<typeof paused>>, frames = 4000): void {
  store.play();
  for (let n = 0; n < frames && store.getState().playback.playing; n++) page.pass(16);
}

describe('steps', () => {
  test('by events of the selected server, forward and back to the same states', () => {
    const { store } = paused(600 * MS);
    store.select({ type: 'server', id: 2 });
    const seen: string[] = [];
    for (let n = 0; n < 5; n++) {
      store.stepBy('server', 1);
      expect(here(store)?.server).toBe(2);
      seen.push(digest(store));
    }
    for (let n = 3; n >= 0; n--) {
      store.stepBy('server', -1);
      expect(digest(store)).toBe(seen[n]);
    }
  });

  test('by server events require a selected server', () => {
    const { store } = paused(600 * MS);
    store.stepBy('server', 1);
    expect(notice(store)?.type).toBe('noServer');
    expect(store.time()).toBe(600 * MS);
    store.select({ type: 'server', id: 2 });
    store.stepBy('server', 1);
    expect(notice(store)).toBeNull();
  });

  test('along an RPC stay with its two servers and select the message just sent', () => {
    const { store } = paused(600 * MS);
    store.stepBy('round', 1);
    const { selection } = store.getState().view;
    const sent = store.frame().messages.find(({ key }) => selection?.type === 'message' && selection.key === key);
    const exchange = { from: sent?.from ?? 0, to: sent?.to ?? 0 };
    const times = [store.time()];
    for (let n = 0; n < 6; n++) {
      store.stepBy('round', 1);
      times.push(store.time());
      const transition = here(store);
      expect(transition === null ? null : rpcExchangePhaseOf(RAFT_KIT, transition, exchange)).not.toBeNull();
    }
    for (let n = 5; n >= 0; n--) {
      store.stepBy('round', -1);
      expect(store.time()).toBe(times[n]);
    }
  });
});

describe('stop rules', () => {
  test('stop playback exactly at the transition and say why', () => {
    const fake = paused();
    setBreakpoints(fake.store, [{ type: 'leader' }]);
    fake.store.setRate(1);
    playOut(fake);
    const { store } = fake;
    const [leader] = store.getState().session.trace.marks.filter(({ type }) => type === 'leader');
    expect(store.time()).toBe(leader.at);
    expect(notice(store)).toMatchObject({ type: 'stopped', stop: { facts: { server: leader.server } } });
    playOut(fake, 20);
    expect(store.time()).toBeGreaterThan(leader.at);
  });

  test('a number rises above another only once, though each server gets there in its turn', async () => {
    await loadProtocol('viewstamped-replication');
    const fake = paused();
    const { store } = fake;
    store.openRun(nonRaftScenarioById('viewstamped-replication', 'next-view').run, 110 * MS);
    setBreakpoints(store, [{ type: 'termAbove', term: 0 }]);
    store.setRate(1);
    playOut(fake);
    expect(notice(store)).toMatchObject({ type: 'stopped', stop: { facts: { server: 3, term: 1 } } });
    playOut(fake, 30);
    expect(store.getState().playback.playing).toBe(true);
  });

  test('are saved for the next visit, and invalid ones are dropped', () => {
    const storage = new Map<string, string>();
    const { store } = paused(0, storage);
    setBreakpoints(store, [{ type: 'commit' }, { type: 'termAbove', term: 4 }]);
    expect(storage.get('raftarium.breaks')).toBe(
      '{"version":1,"breaks":[{"type":"commit"},{"type":"termAbove","term":4}]}',
    );
    const other = paused(0, storage);
    expect(other.store.getState().playback.breakpoints).toEqual([{ type: 'violation' }]);
    restoreBreakpoints(other.store);
    expect(other.store.getState().playback.breakpoints).toEqual([{ type: 'commit' }, { type: 'termAbove', term: 4 }]);
    for (const text of ['{', '[]', '{"version":9,"breaks":[]}', '{"version":1,"breaks":5}']) {
      storage.set('raftarium.breaks', text);
      restoreBreakpoints(other.store);
    }
    expect(other.store.getState().playback.breakpoints).toEqual([]);
  });
});

describe('a loop', () => {
  test('repeats, wherever playback starts', () => {
    const { store, page } = paused(100 * MS);
    store.setLoop(300 * MS, 340 * MS);
    store.setRate(1);
    store.play();
    const times: number[] = [];
    for (let n = 0; n < 30; n++) {
      page.pass(16);
      times.push(store.time());
    }
    expect(Math.min(...times.slice(1))).toBeGreaterThanOrEqual(300 * MS);
    expect(Math.max(...times)).toBe(340 * MS);
    expect(times.filter((time, i) => time < times[i - 1]).length).toBeGreaterThan(4);
  });

  test('goes round the instant at which a scenario stops', () => {
    const { store, page } = createFakeEnvironment({ hash: '#scenario=known', reduced: true });
    store.setSettings({ motion: 'full' });
    const at = store.getState().playback.climax?.at ?? Number.NaN;
    store.setLoop(at - 20 * MS, at + 20 * MS);
    store.setRate(1);
    store.play();
    const times = Array.from({ length: 30 }, () => {
      page.pass(16);
      return store.time();
    });
    expect(times.filter((time, i) => time < times[i - 1]).length).toBeGreaterThan(4);
  });

  test('can be set at the play head and removed', () => {
    const { store } = paused(200 * MS);
    store.markLoop('from');
    expect(store.getState().playback.loop).toEqual({ from: 200 * MS, to: null });
    store.seek(150 * MS);
    store.markLoop('to');
    expect(store.getState().playback.loop).toEqual({ from: 150 * MS, to: 200 * MS });
    store.setLoop(5, 4);
    expect(store.getState().playback.loop).toEqual({ from: 150 * MS, to: 200 * MS });
    store.setLoop(null);
    expect(store.getState().playback.loop).toBeNull();
  });
});

test('automatic speed shows a run the same way, whichever speed was chosen before', () => {
  const { store } = paused();
  for (const rate of [1, 1 / 200]) {
    store.setRate(rate);
    store.setAuto(true);
    expect(store.getState().playback.rate).toBe(1 / 20);
  }
});

test('automatic speed slows down near the election and ends when a rate is chosen', () => {
  const { store, page } = paused();
  store.setAuto(true);
  store.play();
  const lengths: number[] = [];
  for (let n = 0; n < 300; n++) {
    const before = store.time();
    page.pass(16);
    lengths.push(store.time() - before);
  }
  expect(Math.max(...lengths)).toBeGreaterThan(5 * Math.min(...lengths));
  store.setRate(1 / 5);
  expect(store.getState().playback).toMatchObject({ auto: false, rate: 1 / 5 });
});

describe('branches', () => {
  test('keep their names when switching between them', () => {
    const { store } = paused(900 * MS);
    store.seek(500 * MS);
    store.act({ type: 'crash', server: 1 });
    const [a] = store.getState().session.branches;
    expect(a).toMatchObject({ name: 'A', seen: 900 * MS });
    store.openBranch(a);
    expect(store.getState().session.current).toMatchObject({ name: 'A' });
    const [b] = store.getState().session.branches;
    expect(b.name).toBe('B');
    store.openBranch(b);
    expect(store.getState().session.branches).toMatchObject([{ id: a.id, name: 'A' }]);
  });

  test('can be deleted, and undo reverts it', () => {
    const { store } = paused(500 * MS);
    const branch = changeThePast(store);
    const time = store.time();
    store.deleteBranch(branch);
    expect(store.getState().session.branches).toEqual([]);
    store.undo();
    expect(store.getState().session.branches).toEqual([branch]);
    expect(store.time()).toBe(time);
  });
});

test('the branches of each run are named from A, and go on from their last name after undo', () => {
  const { store } = paused(300 * MS);
  const names = () => store.getState().session.branches.map(({ name }) => name);
  changeThePast(store, 1);
  changeThePast(store, 2);
  expect(names()).toEqual(['A', 'C']);
  store.replaceRun({ ...run, seed: 8 }, 0);
  changeThePast(store, 3);
  expect(names()).toEqual(['A']);
  store.undo();
  store.undo();
  changeThePast(store, 4);
  expect(names()).toEqual(['A', 'C', 'D']);
});
