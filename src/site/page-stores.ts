/**
 * The pages' stores, which some pages share. They live as long as the tab, so the sandbox keeps its run when the user
 * switches pages.
 */
import type { ProtocolKit } from '../engine/trace/protocol-kit';
import { setServerNames } from '../i18n/server-display-names';
import { type AppStore, browserEnvironment, createAppStore, type StoreEnvironment, type UserSettings } from '../store';
import { loadedLinkCodec, loadedScenario, preloadForAddress } from '../store/loading/preload-for-address';
import { parseRoute, type Route, withoutSandboxOrigin, withSandboxOrigin } from '../store/route';

/** The sandbox gets a separate store for each place that it's opened from, so undo never crosses between them. */
type StoreId = 'home' | 'story' | 'challenge' | 'lecture' | 'example' | `play${string}`;

export interface PageStores {
  /** The store of a page, created on first visit with the settings of the previous store. */
  storeOf(route: Route): AppStore;
  /** Pauses every store except the route's. If the URL is a bare `#play`, replaces it with a link to the open run. */
  settle(route: Route): void;
}

export function createPageStores(): PageStores {
  const stores = new Map<StoreId, AppStore>();
  let settings: UserSettings | null = null;
  let wasHomePlaying = false;
  let markMounted: () => void;
  /** Trace observers and the link serializer load after the first render, which does not need them. */
  const mounted = new Promise<void>((resolve) => {
    markMounted = resolve;
  });
  return {
    storeOf: (route) => {
      const id = storeIdOf(route);
      const known = stores.get(id);
      if (known !== undefined) return known;
      const store = createAppStore(environmentOf(id, mounted));
      if (settings !== null) store.adoptSettings(settings);
      store.subscribe((state) => {
        settings = state.settings;
      });
      // The home page and the sandbox start with automatic speed. Other pages set the speed themselves.
      if (id === 'home' || route.page === 'play') store.setAuto(true);
      stores.set(id, store);
      return store;
    },
    settle: (route) => {
      markMounted();
      const id = storeIdOf(route);
      const home = stores.get('home');
      if (id !== 'home') wasHomePlaying ||= home?.getState().playback.playing ?? false;
      for (const [other, store] of stores) if (other !== id) store.pause();
      const store = stores.get(id);
      if (id === 'home' && wasHomePlaying) home?.play();
      if (id === 'home') wasHomePlaying = false;
      if (store === undefined) return;
      setServerNames(store.getState().session.trace);
      if (settings !== null && settings !== store.getState().settings) store.adoptSettings(settings);
      const address = store.address();
      if (window.location.hash === '#play' && address !== null)
        window.history.replaceState(window.history.state, '', address);
    },
  };
}

function storeIdOf(route: Route): StoreId {
  if (route.page === 'play') return `play${withSandboxOrigin('', route.back)}`;
  if (route.page === 'challenges' || route.page === 'challenge' || route.page === 'server') return 'challenge';
  if (route.page === 'lecture' || route.page === 'example') return route.page;
  return route.page === 'home' ? 'home' : 'story';
}

function environmentOf(id: StoreId, mounted: Promise<void>): StoreEnvironment {
  const browser = browserEnvironment(loadedScenario, loadedLinkCodec());
  const base = { ...browser, loadMonitor: (kit: ProtocolKit) => mounted.then(() => browser.loadMonitor(kit)) };
  if (id.startsWith('play')) return withAddress(base, id);
  // Most readers of the home page or a story never create a link, so load the codec on first input.
  const isNeeded = id === 'home' || id === 'story' ? firstInput() : mounted;
  return withoutAddress({ ...base, loadLinks: () => isNeeded.then(browser.loadLinks) });
}

const firstInput = () =>
  new Promise<unknown>((resolve) => {
    for (const type of ['pointerdown', 'keydown', 'click'])
      window.addEventListener(type, resolve, { capture: true, once: true });
  });

/** The URL hash of an untouched, paused cluster. */
const PAUSED_CLUSTER_HASH = '#seed=0&t=0.001';

/** An environment that ignores the URL, for pages that open a run of their own. */
function withoutAddress(base: StoreEnvironment): StoreEnvironment {
  return {
    ...base,
    // A placeholder until the page opens its run.
    location: { hash: PAUSED_CLUSTER_HASH },
    history: { replaceState: () => undefined },
    onHashChange: () => () => undefined,
  };
}

/** An environment that reads and writes the URL while its page is open. */
function withAddress(base: StoreEnvironment, id: StoreId): StoreEnvironment {
  let written = '';
  /** The URL hash that's being opened. The run that's still playing must not overwrite it. */
  let opening: string | null = null;
  /** The route for a URL hash if it belongs to this store's page, or else null. */
  const routeHere = (hash: string) => {
    const open = parseRoute(hash);
    return open?.page === 'play' && storeIdOf(open) === id ? open : null;
  };
  return {
    ...base,
    location: {
      get hash() {
        return withoutSandboxOrigin(window.location.hash);
      },
    },
    history: {
      replaceState: (_, unused, url) => {
        const open = routeHere(window.location.hash);
        if (opening !== null || open === null) return;
        written = withSandboxOrigin(url, open.back);
        window.history.replaceState(window.history.state, unused, written);
      },
    },
    onHashChange: (listener) => {
      const onChange = ({ newURL }: HashChangeEvent) => {
        const { hash } = new URL(newURL);
        opening = null;
        // Returning to a run that is already open must not reopen it.
        if (routeHere(hash) === null || hash === '#play' || hash === written) return;
        // If the old run overwrote the URL before this event arrived, restore the new hash.
        if (window.location.hash === written) window.history.replaceState(window.history.state, '', hash);
        opening = hash;
        void preloadForAddress(hash).then((isReadable) => {
          // If something that the URL needs failed to load, leave the URL unchanged so that the reader can try again.
          if (!isReadable) return;
          if (opening === hash) opening = null;
          // The user may have left in the meantime.
          if (window.location.hash === hash) listener();
        });
      };
      window.addEventListener('hashchange', onChange);
      return () => window.removeEventListener('hashchange', onChange);
    },
  };
}
