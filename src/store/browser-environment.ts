import { browserAnimationFrames } from '../steps/animation-clock';
import type { StoreEnvironment } from './environment-types';
import type { LinkCodec } from './link-codec-type';
import { createSettingsStore } from './settings-store';

/** The URL hash of an untouched, paused cluster, which is a placeholder until the page opens its run. */
const PAUSED_CLUSTER_HASH = '#seed=0&t=0.001';

/** The environment of a store in a real browser that saves nothing and ignores the URL. */
export function browserEnvironment(): StoreEnvironment {
  const motion = window.matchMedia('(prefers-reduced-motion: reduce)');
  // Cache the preference, because it's read on every frame and a media query would recalculate styles each time.
  let isReduced = motion.matches;
  motion.addEventListener('change', () => {
    isReduced = motion.matches;
  });
  return {
    ...browserAnimationFrames(),
    afterFrame: (callback) => setTimeout(callback),
    storage: null,
    settings: createSettingsStore(null),
    isOnStage: () => true,
    hash: () => PAUSED_CLUSTER_HASH,
    replaceHash: () => undefined,
    onHashChange: () => () => undefined,
    onMotionPreference: (listener) => {
      motion.addEventListener('change', listener);
      return () => motion.removeEventListener('change', listener);
    },
    prefersReducedMotion: () => isReduced,
    randomSeed: () => crypto.getRandomValues(new Uint32Array(1))[0],
    findScenario: () => null,
    links: null,
    loadLinks: importLinkCodec,
    loadMonitor: (kit) => kit.loadMonitor(),
  };
}

/** Loads the link codec. Rejects when the download fails. */
export async function importLinkCodec(): Promise<LinkCodec> {
  return (await import('./address/link-codec')).linkCodec;
}
