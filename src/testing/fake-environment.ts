import { createSafetyMonitor } from '../engine/invariants/safety-monitor';
import { createRaftRun } from '../engine/sim';
import { createAppStore } from '../store/address/create-app-store';
import { linkCodec } from '../store/address/link-codec';
import type { StoreEnvironment } from '../store/environment-types';
import { createSettingsStore } from '../store/settings-store';

const FAKE_SCENARIO = { run: createRaftRun(9), climax: 150_000 };

/** A fake browser environment whose clock a test advances. */
export function createFakeEnvironment({
  hash = '',
  scenario = null as string | null,
  reduced = false,
  storage = null as StoreEnvironment['storage'],
} = {}) {
  const frames = new Map<number, (now: number) => void>();
  const visibility = new Set<() => void>();
  const hashes = new Set<() => void>();
  const add = (listeners: Set<() => void>) => (listener: () => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  const page = {
    now: 1000,
    asked: 0,
    hidden: false,
    written: [] as string[],
    hash,
    scenario,
    leftAt: null as number | null,
    pending: () => frames.size,
    /** Advances the clock by some milliseconds, then runs the pending frame. */
    pass(ms: number) {
      page.now += ms;
      const [next] = frames;
      if (next === undefined) return;
      frames.delete(next[0]);
      next[1](page.now);
    },
    setHidden(hidden: boolean) {
      page.hidden = hidden;
      for (const listener of visibility) listener();
    },
    goTo(next: string) {
      page.hash = next;
      page.scenario = null;
      page.leftAt = null;
      for (const listener of hashes) listener();
    },
  };
  let seed = 0;
  const environment: StoreEnvironment = {
    requestFrame: (callback) => {
      frames.set(++page.asked, callback);
      return page.asked;
    },
    cancelFrame: (id) => frames.delete(id),
    afterFrame: (callback) => callback(),
    now: () => page.now,
    storage,
    settings: createSettingsStore(storage),
    isOnStage: () => true,
    hash: () => page.hash,
    replaceHash: (next, entry) => {
      page.written.push(next);
      Object.assign(page, { hash: next, ...entry });
    },
    historyEntry: () => page,
    isHidden: () => page.hidden,
    onVisibility: add(visibility),
    onHashChange: add(hashes),
    onMotionPreference: add(new Set()),
    prefersReducedMotion: () => reduced,
    randomSeed: () => ++seed,
    links: linkCodec,
    loadLinks: () => Promise.resolve(linkCodec),
    loadMonitor: (kit) => (kit.id === 'raft' ? Promise.resolve(createSafetyMonitor) : kit.loadMonitor()),
    findScenario: (id) => (id === 'known' ? FAKE_SCENARIO : null),
  };
  return { page, environment, store: createAppStore(environment) };
}
