import { afterEach, expect, test } from 'vitest';
import { createRaftRun } from '../../../engine/sim';
import {
  createWindowSync,
  hashStoreState,
  STORE_SYNC_PARSERS,
  type SyncedPlayhead,
  type SyncRole,
  syncStoreAcrossWindows,
  type WindowSync,
} from '../../../presenting/sync';
import { createFakeChannel } from '../../../testing/fake-channel';
import { createFakeEnvironment } from '../../../testing/fake-environment';
import { createAudienceSync, isPlaybackContinuation } from './receive-only-sync';

const open: WindowSync[] = [];

afterEach(() => {
  for (const sync of open.splice(0)) sync.close();
});

function window(id: string, role: SyncRole, wire: ReturnType<typeof createFakeChannel>) {
  const { store, page } = createFakeEnvironment({ reduced: false });
  store.openRun(createRaftRun(7), 100_000);
  const all = createWindowSync({
    id,
    role,
    wire: wire.wire(id),
    readers: STORE_SYNC_PARSERS,
    digest: () => hashStoreState(store),
    now: () => page.now,
  });
  open.push(all);
  const audience = role === 'audience' ? createAudienceSync(all, () => page.now) : null;
  const following = syncStoreAcrossWindows(store, audience?.sync ?? all, () => page.hidden);
  if (audience === null) all.set(following.shown());
  return { store, page, strays: () => audience?.hasLocalChanges() };
}

function setUp() {
  const wire = createFakeChannel();
  const lead = window('a', 'presenter', wire);
  const audience = window('b', 'audience', wire);
  wire.flow();
  const pass = (frames: number) => {
    for (let n = 0; n < frames; n++) {
      audience.page.pass(16);
      if (lead.page.hidden) lead.page.now += 16;
      else lead.page.pass(16);
      wire.flow();
    }
  };
  return { wire, lead, audience, pass };
}

test('continues what a hidden lecturer started, and reports its position', () => {
  const { wire, lead, audience, pass } = setUp();
  lead.page.setHidden(true);
  lead.store.play();
  wire.flow();
  const before = lead.store.time();
  pass(100);
  expect(lead.store.time()).toBeGreaterThan(before);
  const off = (audience.store.time() - lead.store.time()) / 1000 / lead.store.getState().playback.rate;
  expect(Math.abs(off)).toBeLessThan(100);
  lead.store.pause();
  wire.flow();
  expect(audience.store.time()).toBe(lead.store.time());
});

test('keeps its own changes to itself until somebody else does something', () => {
  const { wire, lead, audience, pass } = setUp();
  audience.store.play();
  pass(40);
  expect(audience.strays()).toBe(true);
  expect(lead.store.time()).toBe(100_000);
  expect(lead.store.getState().playback.playing).toBe(false);
  lead.page.setHidden(true);
  lead.store.play();
  wire.flow();
  expect(audience.strays()).toBe(false);
  // The audience embed seeks backward during playback.
  pass(30);
  audience.store.seek(50_000);
  const before = lead.store.time();
  pass(40);
  expect(audience.strays()).toBe(true);
  expect(lead.store.time()).toBe(before);
  lead.store.seek(700_000);
  lead.store.pause();
  wire.flow();
  expect(audience.store.time()).toBe(700_000);
});

test('an instant continues another if the right amount of time has passed', () => {
  const last: SyncedPlayhead = { time: 1_000_000, playing: true, rate: 0.5, auto: false };
  const after = (fields: Partial<SyncedPlayhead>) => isPlaybackContinuation({ ...last, ...fields }, last, 100);
  expect(after({ time: 1_050_000 })).toBe(true);
  expect(after({ time: 2_000_000 })).toBe(false);
  expect(after({ time: 999_999 })).toBe(false);
  expect(after({ time: 1_050_000, rate: 1 })).toBe(false);
  expect(after({ time: 1_050_000, auto: true })).toBe(false);
  expect(isPlaybackContinuation(last, { ...last, playing: false }, 100)).toBe(false);
  expect(isPlaybackContinuation(last, undefined, 100)).toBe(false);
});
