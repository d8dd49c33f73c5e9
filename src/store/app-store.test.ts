import { expect, test } from 'vitest';
import { loadAllProtocols } from '../engine/protocols/kit-registry';
import { type Action, createRaftRun, defaultRunConfig, type Run } from '../engine/sim';
import { clusterAt, clusterHashAt, createTrace, transitionAfter } from '../engine/trace/trace-operations';
import { createFakeEnvironment } from '../testing/fake-environment';
import type { AppStore } from './app-store';

const MS = 1000;
const run: Run = createRaftRun(7, { ...defaultRunConfig(5) });

/** A store with a known run, paused at the given time. */
function paused(time = 0) {
  const fake = createFakeEnvironment({ reduced: true });
  fake.store.openRun(run, time);
  fake.page.pass(16);
  return fake;
}

const digest = (store: AppStore) => clusterHashAt(store.getState().session.trace, store.time());
const crash = (server: number): Action => ({ type: 'crash', server });
const notice = (store: AppStore) => store.getState().view.notice;

test('a first visit plays a fresh cluster of five with a leader within five seconds', () => {
  const { store, page } = createFakeEnvironment();
  expect(store.getState().playback).toMatchObject({ playing: true, rate: 1 / 20, time: 0 });
  expect(store.frame().servers).toHaveLength(5);
  for (let i = 0; i < 5 * 60; i++) page.pass(1000 / 60);
  expect(store.frame().servers.filter(({ role }) => role === 'leader')).toHaveLength(1);
});

test('with reduced motion the first visit is paused and offers to play', () => {
  const { store, page } = createFakeEnvironment({ reduced: true });
  expect(store.getState().playback.playing).toBe(false);
  expect(notice(store)?.type).toBe('offerPlay');
  page.pass(16);
  expect(page.pending()).toBe(0);
  store.play();
  expect(notice(store)).toBeNull();
});

test('playing moves time by real time × rate, exactly', () => {
  const { store, page } = paused();
  store.setRate(1 / 20);
  store.play();
  for (let i = 0; i < 60; i++) page.pass(20);
  expect(store.time()).toBeLessThanOrEqual(60 * MS);
  store.pause();
  expect(store.getState().playback).toMatchObject({ playing: false, time: store.time() });
});

test('playback without reduced motion ends at the exact instant', () => {
  const { store, page } = createFakeEnvironment();
  store.openRun(run, 0);
  page.pass(0);
  store.play();
  for (let i = 0; i < 60; i++) page.pass(20);
  expect(store.time()).toBe(60 * MS);
});

test('reading the frame during a change of run returns the new run', () => {
  const { store } = paused(3000 * MS);
  const seen: number[] = [];
  store.subscribe(({ session }) => {
    seen.push(store.settledFrame().time, session.trace.horizon);
  });
  store.newCluster(3, 5);
  expect(seen.length).toBeGreaterThan(0);
  expect(seen.every((time) => time === 0)).toBe(true);
});

test('a long gap between frames counts as a tenth of a second', () => {
  const { store, page } = createFakeEnvironment();
  store.openRun(run, 0);
  store.play();
  page.pass(60_000);
  expect(store.time()).toBe(5 * MS);
});

test('a hidden page requests no frames, and resumes without a jump', () => {
  const { store, page } = createFakeEnvironment();
  store.openRun(run, 0);
  store.play();
  page.pass(20);
  page.setHidden(true);
  expect(page.pending()).toBe(0);
  page.now += 3_600_000;
  page.setHidden(false);
  page.pass(20);
  expect(store.time()).toBe(2 * MS);
});

test('no frame is pending at rest', () => {
  const { store, page } = paused();
  expect(page.pending()).toBe(0);
  store.seek(300 * MS);
  expect(page.pending()).toBe(1);
  page.pass(16);
  expect(page.pending()).toBe(0);
  store.play();
  store.pause();
  page.pass(16);
  expect(page.pending()).toBe(0);
  store.select({ type: 'server', id: 2 });
  store.showPanel('help');
  expect(page.pending()).toBe(0);
});

test('what is told or shared of an instant stays, because the run stops there', () => {
  const { store } = createFakeEnvironment();
  const playsOn = (['why', 'addToLecture', 'share', 'legend'] as const).filter((panel) => {
    store.play();
    store.showPanel(panel);
    return store.getState().playback.playing;
  });
  expect(playsOn).toEqual(['legend']);
});

test('frames are published once each, and only when something changed', () => {
  const { store, page } = paused();
  const times: number[] = [];
  store.subscribeFrame((frame) => times.push(frame.time));
  store.seek(10 * MS);
  store.seek(20 * MS);
  page.pass(16);
  store.seek(20 * MS);
  page.pass(16);
  expect(times).toEqual([20 * MS]);
});

test('transition listeners are called at most five times a second while playing, and at once after a jump', () => {
  const { store, page } = createFakeEnvironment();
  store.openRun(run, 400 * MS);
  page.pass(16);
  let heard = 0;
  store.subscribeTransition(() => heard++);
  store.setRate(1);
  store.play();
  for (let i = 0; i < 60; i++) page.pass(1000 / 60);
  expect(heard).toBeGreaterThanOrEqual(4);
  expect(heard).toBeLessThanOrEqual(5);
  store.pause();
  store.seek(0);
  page.pass(16);
  expect(store.settledFrame().time).toBe(0);
});

test('an action during playback reaches all listeners in the next frame', () => {
  const { store, page } = createFakeEnvironment();
  store.openRun(run, 400 * MS);
  store.play();
  const panels = Array.from({ length: 12 }, () => ({ time: 0, crashed: false }));
  for (const panel of panels) {
    store.subscribeTransition((frame) => {
      panel.time = frame.time;
      panel.crashed = frame.servers[1].status === 'crashed';
    });
  }
  for (let i = 0; i < 20; i++) page.pass(16);
  store.act({ type: 'crash', server: 2 });
  page.pass(16);
  expect(panels.every(({ crashed }) => crashed)).toBe(true);
  for (let i = 0; i < 3; i++) page.pass(16);
  store.seek(100 * MS);
  page.pass(16);
  expect(new Set(panels.map(({ time }) => time)).size).toBe(1);
  expect(panels[0].crashed).toBe(false);
});

test('the state syncs a few times a second while playing', () => {
  const { store, page } = createFakeEnvironment();
  store.openRun(run, 0);
  let changes = 0;
  store.subscribe((state, before) => {
    if (state.playback.time !== before.playback.time) changes++;
  });
  store.play();
  for (let i = 0; i < 60; i++) page.pass(1000 / 60);
  expect(changes).toBeGreaterThanOrEqual(5);
  expect(changes).toBeLessThanOrEqual(10);
});

test('stepping forward and back visits the same states', () => {
  const { store } = paused(300 * MS);
  store.stepEvent(-1);
  const start = store.time();
  const seen = [digest(store)];
  for (let i = 0; i < 10; i++) {
    const next = transitionAfter(store.getState().session.trace, store.time());
    store.stepEvent(1);
    expect(store.time()).toBe(next?.at);
    seen.push(digest(store));
  }
  for (let i = 9; i >= 0; i--) {
    store.stepEvent(-1);
    expect(digest(store)).toBe(seen[i]);
  }
  expect(store.time()).toBe(start);
});

test('key moments: forward to the first election and its leader, then back to the start', () => {
  const { store } = paused();
  store.stepMark(1);
  expect(store.frame().servers.some(({ role }) => role === 'candidate')).toBe(true);
  store.stepMark(1);
  const { time } = store.getState().playback;
  expect(store.frame().servers.some(({ role }) => role !== 'follower')).toBe(true);
  store.stepMark(-1);
  expect(store.time()).toBeLessThan(time);
  store.stepMark(-1);
  expect(store.time()).toBe(0);
});

test('an action is recorded at the play head and its transition is at exactly that time', () => {
  const { store } = paused(100 * MS);
  expect(store.act(crash(2)).ok).toBe(true);
  const { session, playback } = store.getState();
  expect(session.run.actions).toEqual([{ at: 100 * MS, action: crash(2) }]);
  expect(playback.time).toBe(100 * MS);
  expect(store.frame().servers[1].status).toBe('crashed');
});

test('an action never shares its time with an event', () => {
  const { store } = paused();
  store.act(crash(1));
  store.act(crash(2));
  store.act({ type: 'restart', server: 1 });
  const times = store.getState().session.run.actions.map(({ at }) => at);
  expect(times).toEqual([500, 501, 502]);
  expect(clusterAt(createTrace(store.getState().session.run), 502).transitions).toBe(3);
});

test('the roundest equivalent instant is used for an action', () => {
  const { store } = paused(123_456);
  store.act(crash(2));
  expect(store.getState().session.run.actions).toEqual([{ at: 124_000, action: crash(2) }]);
  // The action stays after all earlier events and before all later ones.
  store.openRun(run, 400 * MS);
  for (let i = 0; i < 40; i++) {
    store.stepEvent(1);
    const before = store.time();
    const next = transitionAfter(createTrace(run), before)?.at ?? Number.POSITIVE_INFINITY;
    store.act(crash(1));
    const [{ at }] = store.getState().session.run.actions;
    expect(at).toBeGreaterThan(before);
    expect(at === before + 1 || at < next).toBe(true);
    expect(at).toBeLessThanOrEqual(before + 1000);
    expect(store.time()).toBe(at);
    store.undo();
    expect(store.time()).toBe(before);
  }
});

test('undo restores run, instant and state exactly', () => {
  const { store } = paused(260 * MS);
  const [before, trace] = [digest(store), store.getState().session.trace];
  store.act(crash(3));
  store.act({ type: 'partition', groups: [[1, 2]] });
  expect(digest(store)).not.toBe(before);
  store.undo();
  store.undo();
  expect(digest(store)).toBe(before);
  expect(store.time()).toBe(260 * MS);
  expect(store.getState().session).toMatchObject({ run, trace, undoable: false });
  store.undo();
  expect(notice(store)?.type).toBe('nothingToUndo');
});

test('undo removes actions that came with a link', () => {
  const { store } = createFakeEnvironment({ reduced: true });
  store.openRun({ ...run, actions: [{ at: 50 * MS, action: crash(1) }] }, 80 * MS);
  const whole = store.getState().session.run;
  store.undo();
  expect(store.getState().session.run).toEqual(run);
  expect(digest(store)).toBe(clusterHashAt(createTrace(run), store.time()));
  expect(store.getState().session.branches).toMatchObject([{ run: whole }]);
});

test('undo takes out a link’s moves one by one, and saves the original once', () => {
  const { store } = createFakeEnvironment({ reduced: true });
  const actions = [50, 60, 90].map((at, i) => ({ at: at * MS, action: crash(i + 1) }));
  const whole = { ...run, actions };
  store.openRun(whole, 80 * MS);
  store.seek(90 * MS);
  for (let left = 2; left >= 0; left--) {
    store.undo();
    expect(store.getState().session.run.actions).toHaveLength(left);
  }
  expect(store.getState().session.branches).toMatchObject([{ run: whole }]);
});

test('acting in the past saves the old future as a branch that can be reopened', () => {
  const { store } = paused(600 * MS);
  store.act(crash(1));
  const old = store.getState().session.run;
  store.seek(200 * MS);
  store.act(crash(2));
  const { branches } = store.getState().session;
  expect(branches).toMatchObject([{ name: 'A', run: old, leftAt: 200 * MS }]);
  expect(notice(store)).toMatchObject({ type: 'branchKept', branch: branches[0].id });
  store.openBranch(branches[0]);
  expect(store.getState().session.run).toBe(old);
  expect(store.getState().session.branches).toHaveLength(1);
  store.seek(600 * MS);
  expect(digest(store)).toBe(clusterHashAt(createTrace(old), 600 * MS));
});

test('acting at or just before the end saves no branch', () => {
  const { store } = paused(300 * MS);
  store.seek(290 * MS);
  store.act(crash(1));
  expect(store.getState().session.branches).toEqual([]);
});

test('a refused action changes nothing and shows the reason', () => {
  const { store } = paused(100 * MS);
  const { run: before, revision } = store.getState().session;
  const refused: [Action, string][] = [
    [{ type: 'restart', server: 1 }, 'notCrashed'],
    [crash(6), 'noServer'],
    [{ type: 'drop', message: 99 }, 'messageGone'],
    [{ type: 'partition', groups: [[1, 2, 3, 4, 5]] }, 'oneGroup'],
    [{ type: 'heal' }, 'healed'],
    [{ type: 'setClock', server: 1, rate: 0, offset: 0 }, 'outOfRange'],
    [{ type: 'setClients', interval: -5 }, 'outOfRange'],
    [{ type: 'cut', from: 1, to: 1 }, 'noLink'],
  ];
  for (const [action, reason] of refused) {
    expect(store.act(action)).toEqual({ ok: false, error: reason });
    expect(notice(store)).toMatchObject({ type: 'refused', reason, action });
  }
  expect(store.getState().session).toMatchObject({ run: before, revision });
});

test('a message in flight can be dropped, duplicated and delivered', () => {
  const { store } = paused();
  for (const type of ['drop', 'duplicate', 'deliver'] as const) {
    store.openRun(run, 0);
    while (store.frame().messages.length === 0) store.stepEvent(1);
    const { key } = store.frame().messages[0];
    expect(store.act({ type, message: key }).ok).toBe(true);
    if (type === 'drop') expect(store.act({ type, message: key })).toMatchObject({ error: 'messageGone' });
  }
});

test('the address names run and instant, and a reload resumes there, paused', () => {
  const { store, page } = paused(100 * MS);
  store.act(crash(2));
  store.seek(432_105);
  const again = createFakeEnvironment({ hash: page.hash });
  expect(again.store.getState().session.run).toEqual(store.getState().session.run);
  expect(again.store.getState().playback).toMatchObject({ time: 432_105, playing: false });
  expect(digest(again.store)).toBe(digest(store));
  expect(page.hash).toMatch(/^#run=[\w-]+&t=432\.105$/);
});

test('while playing the address is written at most once a second', () => {
  const { store, page } = createFakeEnvironment();
  store.openRun(run, 0);
  page.written.length = 0;
  store.play();
  for (let i = 0; i < 180; i++) page.pass(1000 / 60);
  expect(page.written.length).toBeGreaterThan(1);
  expect(page.written.length).toBeLessThanOrEqual(3);
});

test('a slow device writes the address every five seconds, and at once when it pauses', () => {
  const { store, page } = createFakeEnvironment();
  store.openRun(run, 0);
  store.play();
  for (let i = 0; i < 100; i++) page.pass(40);
  page.written.length = 0;
  for (let i = 0; i < 250; i++) page.pass(40);
  expect(page.written).toHaveLength(2);
  page.pass(40);
  store.pause();
  expect(page.written).toHaveLength(3);
});

test('a changed hash is opened, the one written by the store is not', () => {
  const { store, page } = paused(100 * MS);
  const { revision } = store.getState().session;
  page.goTo(page.hash);
  expect(store.getState().session.revision).toBe(revision);
  page.goTo('#servers=3&seed=11');
  expect(store.getState().session.run).toMatchObject({ seed: 11, config: { servers: 3 } });
});

test('a link to a scenario plays into what it is about, and stops there', () => {
  const { store, page } = createFakeEnvironment({ hash: '#scenario=known' });
  const from = store.time();
  expect(from).toBeGreaterThan(130 * MS);
  expect(store.getState().playback.playing).toBe(true);
  // Playback waits until a view subscribes to the time, and then a moment longer, so that the reader can read.
  for (let i = 0; i < 60; i++) page.pass(16);
  store.subscribeTime(() => undefined);
  for (let i = 0; i < 18; i++) page.pass(16);
  expect(store.time()).toBe(from);
  for (let i = 0; i < 90; i++) page.pass(16);
  expect(store.time()).toBe(150 * MS);
  expect(store.getState().playback.playing).toBe(false);
  store.play();
  for (let i = 0; i < 20; i++) page.pass(16);
  expect(store.time()).toBeGreaterThan(150 * MS);
  store.seek(0);
  for (let i = 0; i < 400; i++) page.pass(16);
  expect(store.time()).toBe(150 * MS);
});

test('a link to an instant of a scenario opens exactly there; so does any other if motion is reduced', () => {
  for (const [hash, time] of [
    ['#scenario=known&t=20', 20],
    ['#scenario=known&t=0', 0],
  ] as const) {
    const { store } = createFakeEnvironment({ hash });
    expect([store.time(), store.getState().playback.playing]).toEqual([time * MS, false]);
  }
  const { store } = createFakeEnvironment({ hash: '#scenario=known', reduced: true });
  expect([store.time(), store.getState().playback.playing]).toEqual([150 * MS, false]);
});

test('a scenario stays what it is after reloading, until somebody changes it', () => {
  const { store, page } = createFakeEnvironment({ hash: '#scenario=known', reduced: true });
  expect(page.hash).toMatch(/^#run=[\w-]+&t=150&scenario=known$/);
  const reloaded = createFakeEnvironment({ hash: page.hash });
  expect(reloaded.page.hash).toBe(page.hash);
  const again = reloaded.store.getState();
  expect([again.session.scenario, again.playback.time]).toEqual(['known', 150 * MS]);
  expect(again.playback.climax?.at).toBe(150 * MS);
  store.act({ type: 'crash', server: 1 });
  expect(page.hash).not.toContain('scenario');
  const changed = createFakeEnvironment({ hash: `${page.hash}&scenario=known` }).store.getState();
  expect([changed.session.scenario, changed.playback.climax]).toEqual([null, null]);
});

test('what a scenario invites to plays on up to its answer, and undoing it invites again', async () => {
  const { store, page } = createFakeEnvironment({ hash: '#scenario=known', reduced: true });
  const invitation = store.getState().playback.climax;
  store.setSettings({ motion: 'full' });
  store.act({ type: 'expireTimer', server: 2 });
  const { playing, climax } = store.getState().playback;
  expect([playing, climax?.hasTriedSuggestion]).toEqual([true, true]);
  for (let i = 0; i < 400 && store.getState().playback.playing; i++) page.pass(50);
  expect(store.time()).toBe(climax?.at);
  expect(
    store
      .frame()
      .servers.filter(({ role }) => role === 'leader')
      .map(({ id }) => id),
  ).toEqual([2]);
  store.undo();
  expect(store.getState().playback).toMatchObject({ time: 150 * MS, playing: false, climax: invitation });
});

test('what a page invites to plays on; anything else waits for Play', () => {
  const { store } = paused(100 * MS);
  store.act({ type: 'crash', server: 1 });
  expect(store.getState().playback.playing).toBe(false);
  store.setTask('Crash S2.');
  store.setSettings({ motion: 'full' });
  store.act({ type: 'crash', server: 2 });
  expect(store.getState().playback.playing).toBe(true);
});

test('playback that paused for a selected message resumes when the message is dropped', () => {
  const { store } = createFakeEnvironment();
  while (store.frame().messages.length === 0) store.stepEvent(1);
  const [{ key }] = store.frame().messages;
  store.play();
  store.pick({ type: 'message', key });
  expect(store.getState().playback.playing).toBe(false);
  store.act({ type: 'drop', message: key });
  expect(store.getState().playback.playing).toBe(true);
});

test('who drops a message of a paused run can drop the next, whatever the page invites to', () => {
  for (const hash of ['#scenario=known', '#scenario=known&t=0']) {
    const { store } = createFakeEnvironment({ hash, reduced: true });
    store.setTask('Drop some of these messages.');
    store.setSettings({ motion: 'full' });
    while (store.frame().messages.length < 2) store.stepEvent(1);
    for (const { key } of store.frame().messages.slice(0, 2)) {
      const before = store.time();
      expect(store.act({ type: 'drop', message: key }).ok).toBe(true);
      expect(store.getState().playback.playing).toBe(false);
      expect(store.time() - before).toBeLessThan(MS);
    }
  }
});

test('with reduced motion, an action on a paused run jumps to what follows', async () => {
  const { store } = paused(400 * MS);
  const write = {
    type: 'clientRequest',
    client: 1,
    operation: { type: 'put', key: 'x', value: '1' },
    to: null,
  } as const;
  store.setSettings({ motion: 'reduce' });
  store.act(write);
  expect(store.frame().clients[0].pending).toHaveLength(1);
  store.undo();
  store.showOutcomes(true);
  store.act(write);
  expect([store.getState().playback.playing, store.frame().clients[0].pending]).toEqual([false, []]);

  const leader = () => store.frame().servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const first = leader();
  store.act({ type: 'crash', server: first });
  expect([0, first]).not.toContain(leader());

  const follower = store.frame().servers.find(({ role, status }) => role === 'follower' && status === 'up')?.id ?? 0;
  store.act({ type: 'crash', server: follower });
  store.setSettings({ motion: 'full' });
  store.play();

  // If the reader has paused, an action does not resume playback, even during a task.
  store.toggle();
  store.act(write);
  store.setTask('Restart it');
  store.act({ type: 'restart', server: follower });
  expect(store.getState().playback.playing).toBe(false);

  // The speed passed to `playTo` only applies to that request, so an action restores the automatic speed.
  store.playTo({ until: store.time() + MS, rate: 1 });
  store.act(write);
  expect(store.getState().playback.auto).toBe(true);
});

test('an invalid link opens a new cluster and reports what is wrong', async () => {
  await loadAllProtocols();
  const parts: [string, string, string?][] = [
    ['#run=%00', 'run'],
    ['#run=', 'run'],
    ['#servers=12', 'servers'],
    ['#servers=5&seed=-1', 'seed'],
    ['#scenario=unknown', 'scenario'],
    ['#scenario=known&t=x', 'time'],
    ['#t=5', 'link'],
    ['#protocol=paxos&run=BAM', 'run', 'paxos'],
    ['#protocol=paxos&scenario=unknown', 'scenario', 'paxos'],
    ['#protocol=paxos&servers=12', 'servers', 'paxos'],
    ['#protocol=unknown&run=BAM', 'run'],
    ['#protocol=own&run=BAM', 'run'],
    ['#protocol=unknown&servers=5', 'link'],
  ];
  for (const [hash, part, protocol] of parts) {
    const { store } = createFakeEnvironment({ hash });
    expect(notice(store), hash).toMatchObject({ type: 'badLink', part });
    expect(store.frame().servers.length).toBe(5);
    expect(store.getState().session.run.protocol, hash).toBe(protocol);
  }
});

test('a distant instant is simulated frame by frame, and can be interrupted', () => {
  const { store, page } = paused();
  store.seek(60 * 1000 * MS);
  expect(store.time()).toBe(0);
  for (let i = 0; i < 10_000 && store.time() < 60_000 * MS; i++) page.pass(16);
  expect(store.time()).toBe(60_000 * MS);
  expect(digest(store)).toBe(clusterHashAt(createTrace(run), 60_000 * MS));
  store.seek(120_000 * MS);
  store.pause();
  page.pass(16);
  expect(page.pending()).toBe(0);
});

test('settings work without storage, with broken storage, and are saved where possible', () => {
  const broken = {
    getItem: () => {
      throw new Error('denied');
    },
    setItem: () => {
      throw new Error('denied');
    },
  };
  const denied = createFakeEnvironment({ storage: broken }).store;
  denied.setSettings({ theme: 'dark' });
  expect(denied.getState().settings.theme).toBe('dark');

  const kept = new Map<string, string>();
  const storage = {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
  };
  createFakeEnvironment({ storage }).store.setSettings({ language: 'zh-CN', shortcuts: false });
  expect(createFakeEnvironment({ storage }).store.getState().settings).toMatchObject({
    language: 'zh-CN',
    shortcuts: false,
  });
  for (const nonsense of ['{', '[]', '{"version":2}', '{"version":1,"theme":"pink","shortcuts":1,"scale":99}']) {
    kept.set('raftarium.settings', nonsense);
    expect(createFakeEnvironment({ storage }).store.getState().settings).toMatchObject({
      theme: 'auto',
      language: 'auto',
      shortcuts: true,
      scale: 1,
    });
  }
});

test('a disposed store requests nothing more', () => {
  const { store, page } = createFakeEnvironment();
  store.dispose();
  expect(page.pending()).toBe(0);
});

test('what is read follows the frame while the run plays, and a jump at once', () => {
  const { store, page, environment } = createFakeEnvironment();
  const waiting: (() => void)[] = [];
  environment.afterFrame = (callback) => waiting.push(callback);
  for (let i = 0; i < 30; i++) page.pass(16);
  expect(store.settledFrame().time).toBeLessThan(store.time());
  for (const callback of waiting.splice(0)) callback();
  expect(store.settledFrame().time).toBe(store.time());
  store.seek(900 * MS);
  page.pass(16);
  expect([store.settledFrame().time, waiting]).toEqual([store.time(), []]);
});

test('an action during playback changes the run at once, and the URL in a later task', () => {
  const { store, page, environment } = createFakeEnvironment();
  page.pass(16);
  const waiting: (() => void)[] = [];
  const urls: unknown[] = [];
  environment.afterFrame = (callback) => waiting.push(callback);
  environment.replaceHash = (url) => urls.push(url);
  store.act({ type: 'crash', server: 2 });
  expect([store.settledFrame().servers[1].status, urls]).toEqual(['crashed', []]);
  for (const callback of waiting) callback();
  const reopened = createFakeEnvironment({ hash: String(urls[0]) }).store;
  expect(reopened.getState().session.run.actions).toEqual(store.getState().session.run.actions);
});
