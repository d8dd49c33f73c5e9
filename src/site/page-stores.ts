import { setServerNames } from '../i18n/server-display-names';
import { type AppStore, browserEnvironment, createAppStore, type StoreEnvironment } from '../store';
import { addHistoryEntry, currentHash, hashAfter, historyState, replaceUrl } from '../store/address/url-writer';
import { browserStorage } from '../store/browser-storage';
import {
  loadedLinkCodec,
  loadedScenario,
  loadPageLinks,
  preloadForAddress,
  scenarioOfHistoryEntry,
} from '../store/loading/preload-for-address';
import { parseRoute, type Route, SANDBOX_ADDRESS, withoutSandboxOrigin, withSandboxOrigin } from '../store/route';
import { createSettingsStore } from '../store/settings-store';

export interface PageStores {
  /** Makes a page's store the visible one and returns it. Call this before rendering the page. */
  enter(route: Route): AppStore;
  /** Stops the other pages' stores. Call this after rendering the page. */
  settle(route: Route): void;
  /** The store of `#play`, for pages that hand a run or a file to the sandbox. */
  sandbox(): AppStore;
}

export function createPageStores(): PageStores {
  const stores = new Map<string, AppStore>();
  const storage = browserStorage('localStorage');
  const settings = createSettingsStore(storage);
  let visible = '';
  let wasHomePlaying = false;
  let markMounted: () => void;
  /** Trace observers and the link serializer load after the first render, which does not need them. */
  const mounted = new Promise<void>((resolve) => {
    markMounted = resolve;
  });
  // Most readers of the home page or a story never create a link, so those pages load the codec on first input.
  const input = firstInput();

  function storeOf(id: string): AppStore {
    const known = stores.get(id);
    if (known !== undefined) return known;
    const environment: StoreEnvironment = {
      ...browserEnvironment(),
      storage,
      settings,
      isOnStage: () => visible === id,
      findScenario: loadedScenario,
      links: loadedLinkCodec(),
      loadLinks: loadPageLinks,
      loadMonitor: (kit) => mounted.then(() => kit.loadMonitor()),
    };
    const loadLinks = () => (NEED_LINKS.includes(id) ? mounted : input).then(environment.loadLinks);
    const store = createAppStore({ ...environment, ...(isSandbox(id) ? sandboxUrl(id) : { loadLinks }) });
    // The home page and the sandbox start with automatic speed. Other pages set the speed themselves.
    if (outlivesPage(id)) store.setAuto(true);
    stores.set(id, store);
    return store;
  }

  return {
    sandbox: () => storeOf('play'),
    enter: (route) => {
      visible = storeIdOf(route);
      const store = storeOf(visible);
      setServerNames(store.getState().session.trace);
      return store;
    },
    settle: (route) => {
      markMounted();
      const id = storeIdOf(route);
      const home = stores.get('home');
      if (id !== 'home') wasHomePlaying ||= home?.getState().playback.playing ?? false;
      for (const [other, store] of stores) {
        if (other === id) continue;
        store.pause();
        if (outlivesPage(other)) continue;
        store.dispose();
        stores.delete(other);
      }
      if (id === 'home' && wasHomePlaying) home?.play();
      if (id === 'home') wasHomePlaying = false;
    },
  };
}

/** The sandbox gets a separate store for each place that it's opened from, so undo never crosses between them. */
export function storeIdOf(route: Route): string {
  if (route.page === 'play') return withSandboxOrigin('play', route.back);
  if (route.page === 'write') return `write=${route.id}`;
  return route.page === 'questions' && route.question !== null ? 'question' : route.page;
}

const isSandbox = (id: string) => id.startsWith('play');
const outlivesPage = (id: string) => id === 'home' || isSandbox(id);
const NEED_LINKS = ['challenge', 'server', 'lecture', 'example'];

const firstInput = () =>
  new Promise<unknown>((resolve) => {
    for (const type of ['pointerdown', 'keydown', 'click'])
      window.addEventListener(type, resolve, { capture: true, once: true });
  });

/** Lets a sandbox's store read and write the URL while its page is open. */
function sandboxUrl(id: string): Partial<StoreEnvironment> {
  let written = '';
  /** The URL hash that's being opened. The run that's still playing must not overwrite it. */
  let opening: string | null = null;
  /** The route for a URL hash if it belongs to this store's page, or else null. */
  const routeHere = (hash: string) => {
    const open = parseRoute(hash);
    return open?.page === 'play' && storeIdOf(open) === id ? open : null;
  };
  return {
    hash: () => {
      const hash = currentHash();
      // Neither another page's URL nor the one that this store left behind names a run to open.
      return routeHere(hash) === null || hash === written ? SANDBOX_ADDRESS : withoutSandboxOrigin(hash);
    },
    historyEntry: () => {
      const { leftAt } = historyState();
      return { scenario: scenarioOfHistoryEntry(), leftAt: typeof leftAt === 'number' ? leftAt : null };
    },
    addHistoryEntry: () => {
      if (opening === null && routeHere(window.location.hash) !== null) addHistoryEntry();
    },
    replaceHash: (hash, entry) => {
      const open = routeHere(window.location.hash);
      if (opening !== null || open === null) return;
      // Without `g`, a reload would show the group that the reader arrived with.
      const isGroupNeeded = open.back !== null && 'group' in open.back && !hash.includes('&g=');
      written = withSandboxOrigin(isGroupNeeded ? `${hash}&g=1` : hash, open.back);
      replaceUrl(written, entry);
    },
    onHashChange: (listener) => {
      const onChange = (event: HashChangeEvent) => {
        const hash = hashAfter(event);
        opening = null;
        if (routeHere(hash) === null) return;
        // If the old run overwrote the URL before this event arrived, restore the new hash.
        if (currentHash() === written) replaceUrl(hash, { scenario: null });
        opening = hash;
        void preloadForAddress(hash).then((isReadable) => {
          // If something that the URL needs failed to load, leave the URL unchanged so that the reader can try again.
          if (!isReadable) return;
          if (opening === hash) opening = null;
          // The user may have left in the meantime.
          if (currentHash() === hash) listener();
        });
      };
      window.addEventListener('hashchange', onChange);
      return () => window.removeEventListener('hashchange', onChange);
    },
  };
}
