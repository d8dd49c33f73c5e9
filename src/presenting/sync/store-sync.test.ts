import { afterEach, describe, expect, test, vi } from 'vitest';
import { emptyRun } from '../../engine/protocols/default-config';
import { NON_RAFT_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { createRaftRun, withRecordedAction } from '../../engine/sim';
import { seekSynchronously } from '../../store';
import { createFakeChannel } from '../../testing/fake-channel';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { type AlreadyLoadedRun, hashStoreState, STORE_SYNC_PARSERS, syncStoreAcrossWindows } from './store-sync';
import { createWindowSync, type WindowSync } from './window-sync';

const open: WindowSync[] = [];

afterEach(() => {
  for (const sync of open.splice(0)) sync.close();
});

function window(
  id: string,
  wire: ReturnType<typeof createFakeChannel>,
  run = createRaftRun(7),
  known: readonly AlreadyLoadedRun[] = [],
) {
  const { store, page } = createFakeEnvironment({ reduced: false });
  store.openRun(run, 100_000);
  const sync = createWindowSync({
    id,
    role: 'audience',
    wire: wire.wire(id),
    readers: STORE_SYNC_PARSERS,
    digest: () => hashStoreState(store),
    now: () => page.now,
  });
  open.push(sync);
  const following = syncStoreAcrossWindows(
    store,
    sync,
    () => page.hidden,
    () => known,
  );
  return { store, page, sync, following, digest: () => hashStoreState(store) };
}

function two() {
  const wire = createFakeChannel();
  const a = window('a', wire);
  const b = window('b', wire);
  wire.flow();
  const seeSame = () => {
    expect(b.store.time()).toBe(a.store.time());
    expect(b.digest()).toBe(a.digest());
    expect(b.store.getState().session.run).toEqual(a.store.getState().session.run);
    expect(b.store.getState().view.selection).toEqual(a.store.getState().view.selection);
  };
  return { wire, a, b, seeSame };
}

test.each(NON_RAFT_PROTOCOL_IDS)('a window follows to a run of %s, which it has not loaded', async (id) => {
  const { wire, a, b } = two();
  // Send the run as if from a window that has loaded the protocol.
  const text = encodeAnyRun(emptyRun(id, 7, 5));
  a.sync.set({ run: { run: text, group: 1 } });
  wire.flow();
  await vi.waitFor(() => expect(b.store.getState().session.trace.kit.id).toBe(id));
});

describe('two windows', () => {
  test('show the same after any change in either of them', () => {
    const { wire, a, b, seeSame } = two();
    const changes = [
      () => a.store.seek(400_000),
      () => b.store.act({ type: 'crash', server: 2 }),
      () => a.store.stepEvent(1),
      () => b.store.select({ type: 'server', id: 3 }),
      () => a.store.undo(),
      () => b.store.openRun(withRecordedAction(createRaftRun(9), 5000, { type: 'isolate', server: 1 }), 800_000),
      () => a.store.stepMark(-1),
    ];
    for (const change of changes) {
      change();
      wire.flow();
      seeSame();
    }
    expect(a.sync.peers().get('b')?.digest).toBe(a.digest());
  });

  test('keep their loop after an action, and drop it for another cluster', () => {
    const { wire, a, b } = two();
    for (const { store } of [a, b]) store.setLoop(50_000, 200_000);
    a.store.act({ type: 'crash', server: 2 });
    wire.flow();
    expect(b.store.getState().playback.loop).toEqual({ from: 50_000, to: 200_000 });
    a.store.openRun(createRaftRun(9), 0);
    wire.flow();
    expect(b.store.getState().playback.loop).toBeNull();
  });

  test('stay at the same instant when another run opens at the one that was shown', () => {
    const { wire, a, b, seeSame } = two();
    a.store.openRun(createRaftRun(9), a.store.time());
    wire.flow();
    expect(b.store.time()).toBe(100_000);
    seeSame();
  });

  test('stay in sync when one is hidden, gets no animation frames, and has to seek far', () => {
    const { wire, a, b, seeSame } = two();
    b.page.setHidden(true);
    seekSynchronously(a.store, 60_000_000);
    wire.flow();
    expect(b.page.pending()).toBe(0);
    expect(b.store.time()).toBe(60_000_000);
    seeSame();
  });

  test('play together, and the slower display follows', () => {
    const { wire, a, b, seeSame } = two();
    a.store.play();
    wire.flow();
    expect(b.store.getState().playback.playing).toBe(true);
    for (let n = 0; n < 60; n++) {
      a.page.pass(16);
      b.page.pass(n % 4 === 0 ? 16 : 0);
      wire.flow();
      const off = Math.abs(a.store.time() - b.store.time()) / 1000 / a.store.getState().playback.rate;
      expect(off).toBeLessThan(100);
    }
    a.store.pause();
    wire.flow();
    expect(b.store.getState().playback.playing).toBe(false);
    seeSame();
  });

  test('stop when either pauses, whatever is still on its way', () => {
    for (const pausing of ['a', 'b'] as const) {
      const { wire, seeSame, ...windows } = two();
      windows.a.store.play();
      wire.flow();
      for (let n = 0; n < 30; n++) windows.a.page.pass(16);
      windows[pausing].store.pause();
      wire.flow();
      expect([windows.a, windows.b].map(({ store }) => store.getState().playback.playing)).toEqual([false, false]);
      seeSame();
    }
  });

  test('keep playing in the visible one when the one that started is hidden', () => {
    const { wire, a, b, seeSame } = two();
    a.store.play();
    wire.flow();
    a.page.setHidden(true);
    const before = a.store.time();
    for (let n = 0; n < 60; n++) {
      b.page.pass(16);
      a.page.now += 16;
      wire.flow();
    }
    expect(b.following.drivesPlayback()).toBe(true);
    expect(a.store.time()).toBeGreaterThan(before);
    b.store.pause();
    wire.flow();
    seeSame();
  });

  test('recover from lost messages', () => {
    const { wire, a, b, seeSame } = two();
    a.store.seek(300_000);
    b.store.act({ type: 'crash', server: 4 });
    wire.drop();
    a.store.seek(350_000);
    wire.flow((n) => n % 2 === 1);
    const late = window('c', wire);
    wire.flow();
    seeSame();
    expect(late.digest()).toBe(a.digest());
  });

  test('share the automatic speed, and end it together', async () => {
    const { wire, a, b } = two();
    a.store.setAuto(true);
    const paces = () => [a, b].map(({ store }) => store.getState().playback.auto);
    const settled = () => {
      wire.flow();
      return paces();
    };
    await expect.poll(settled).toEqual([true, true]);
    b.store.play();
    wire.flow();
    expect(paces()).toEqual([true, true]);
    a.store.setRate(0.1);
    wire.flow();
    expect(paces()).toEqual([false, false]);
    expect(b.store.getState().playback.rate).toBe(0.1);
  });

  test('reuse a run that both already have', () => {
    const wire = createFakeChannel();
    const a = window('a', wire);
    const own = withRecordedAction(createRaftRun(9), 5000, { type: 'isolate', server: 1 });
    const b = window('b', wire, createRaftRun(7), [{ run: own, scenario: 'mine' }]);
    wire.flow();
    a.store.openRun(structuredClone(own), 6000, 'theirs');
    wire.flow();
    expect(b.store.getState().session.run).toBe(own);
    expect(b.store.getState().session.scenario).toBe('mine');
  });

  test('quiet changes are not sent, and are overwritten by the shared state', () => {
    const { wire, a, b, seeSame } = two();
    a.sync.set(a.following.shown());
    a.store.seek(400_000);
    a.store.select({ type: 'server', id: 4 });
    wire.flow();
    b.following.quietly(() => {
      b.store.openRun(createRaftRun(3), 900_000);
      b.store.play();
    });
    wire.flow();
    expect(a.store.time()).toBe(400_000);
    expect(b.store.getState().playback.playing).toBe(false);
    seeSame();
    a.store.play();
    wire.flow();
    b.following.quietly(() => b.store.pause());
    wire.flow();
    expect([a, b].map(({ store }) => store.getState().playback.playing)).toEqual([true, true]);
  });

  test('know of each other, and notice when one closes', () => {
    const { wire, a, b } = two();
    expect([...a.sync.peers().keys()]).toEqual(['b']);
    b.sync.close();
    wire.flow();
    expect([...a.sync.peers().keys()]).toEqual([]);
  });
});
