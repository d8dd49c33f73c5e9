import { browserAnimationFrames } from '../steps/animation-clock';
import { browserStorage } from './browser-storage';
import type { StoreEnvironment } from './environment-types';
import type { LinkCodec } from './link-codec-type';

/** The store's environment in a real browser. */
export function browserEnvironment(
  findScenario: StoreEnvironment['findScenario'] = () => null,
  links: LinkCodec | null = null,
  // The first access to storage takes a few milliseconds, so callers that don't need it can pass null.
  storage: StoreEnvironment['storage'] = browserStorage('localStorage'),
): StoreEnvironment {
  const motion = window.matchMedia('(prefers-reduced-motion: reduce)');
  // Cache the preference, because it's read on every frame and a media query would recalculate styles each time.
  let isReduced = motion.matches;
  motion.addEventListener('change', () => {
    isReduced = motion.matches;
  });
  return {
    ...browserAnimationFrames(),
    afterFrame: (callback) => setTimeout(callback),
    storage,
    location: window.location,
    history: window.history,
    onHashChange: (listener) => listen(window, 'hashchange', listener),
    onMotionPreference: (listener) => listen(motion, 'change', listener),
    prefersReducedMotion: () => isReduced,
    randomSeed: () => crypto.getRandomValues(new Uint32Array(1))[0],
    findScenario,
    links,
    loadLinks: importLinkCodec,
    loadMonitor: (kit) => kit.loadMonitor(),
  };
}

function listen(target: EventTarget, type: string, listener: () => void): () => void {
  target.addEventListener(type, listener);
  return () => target.removeEventListener(type, listener);
}

/** Loads the link codec. Rejects when the download fails. */
export async function importLinkCodec(): Promise<LinkCodec> {
  return (await import('./address/link-codec')).linkCodec;
}
