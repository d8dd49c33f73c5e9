import { type ComponentProps, type ComponentType, type ReactNode, useEffect, useMemo, useState } from 'react';
import { CurrentProtocolTextsProvider } from '../activities/user-protocol/CurrentProtocolTextsProvider';
import {
  type Language,
  loadTexts,
  negotiateLanguage,
  preferredLanguages,
  type Texts,
  TextsProvider,
  useTexts,
} from '../i18n';
import { StoreProvider } from '../store';
import { rememberLastRun } from '../store/address/last-viewed-run';
import { rememberPreviousPage } from '../store/address/previous-page';
import { currentHash, hideNotes } from '../store/address/url-writer';
import { failedSaves, needsSaveWarning } from '../store/failed-saves';
import { persistence } from '../store/lasting-storage';
import { bufferKeyPresses, KeyPressBuffer } from '../store/loading/KeyPressBuffer';
import { type LazyComponent, lazyComponent, PageLoadingFallback } from '../store/loading/lazy-component';
import { preloadForAddress } from '../store/loading/preload-for-address';
import { NOT_FOUND, type PageId, parseRoute, type Route, TOUR_ADDRESS } from '../store/route';
import { usePreferredTexts } from '../store/texts/usePreferredTexts';
import { useStoreSelector } from '../ui/useStoreSelector';
import { ThemeOverrideProvider, useDocumentSettings } from '../views/layout/document-hooks';
import { usePageZoom } from '../views/layout/layout-hooks';
import { HasNavigatedProvider } from '../views/layout/PageHeading';
import { SandboxProvider } from '../views/useSandboxContext';
import { SummaryPlaceContext } from '../views/why/PaperCitation';
import { loadPageContent, PAGE_IMPORTS, prefetchAddress } from './page-imports';
import { createPageStores, type PageStores, storeIdOf } from './page-stores';
import { DropZone } from './shell/DropZone';
import { ErrorBoundary } from './shell/ErrorBoundary';
import { listenToPrinting } from './shell/print-listener';
import { PreloadSandboxContext } from './shell/sandbox-preload';
import { useScrollRestoration } from './shell/useScrollRestoration';

type Pages = {
  readonly [Id in PageId]: LazyComponent<ComponentProps<Awaited<ReturnType<(typeof PAGE_IMPORTS)[Id]>>>>;
};

const PAGES = Object.fromEntries(
  Object.entries(PAGE_IMPORTS).map(([id, load]) => [
    id,
    lazyComponent(load as () => Promise<ComponentType>, PageLoading),
  ]),
) as unknown as Pages;

const HAS_SERVICE_WORKER = import.meta.env.PROD && import.meta.env.MODE !== 'single';

const NewVersionPrompt = lazyComponent<{ readonly isPageUnknown: boolean }>(
  async () => (await import('./shell/NewVersionPrompt')).NewVersionPrompt,
  () => null,
);

const FailedSaveWarning = lazyComponent<object>(
  async () => (await import('./shell/FailedSaveWarning')).FailedSaveWarning,
  () => null,
);

const StorageRequest = lazyComponent<object>(
  async () => (await import('./shell/StorageRequest')).StorageRequest,
  () => null,
);

const ClassReminder = lazyComponent<{ readonly code: string }>(
  async () => (await import('./class/ClassReminder')).ClassReminder,
  () => null,
);

interface AppProps {
  readonly stores: PageStores;
  /** The texts of the initial language. */
  readonly texts: Texts;
  /** Null if the scenarios, protocol, or link codec that the URL needs failed to load. */
  readonly initialRoute: Route | null;
  /** Stops listening for navigation, and returns the one that came after `initialRoute` was read, if any. */
  readonly takeNavigation: () => HashChangeEvent | null;
}

/** Loads what the first render needs: the page that the URL names, and the texts for the chosen language. */
export async function preloadApp(): Promise<AppProps> {
  // Read the hash now, before the store overwrites it with a link to the current run.
  const hash = currentHash();
  let navigation: HashChangeEvent | null = null;
  const onMove = (event: HashChangeEvent) => {
    navigation = event;
  };
  window.addEventListener('hashchange', onMove);
  let initialRoute = await loadRoute(hash);
  const stores = createPageStores();
  const route = initialRoute ?? HOME;
  const store = stores.enter(route);
  const language = negotiateLanguage(store.getState().settings.language, preferredLanguages());
  if (hash.startsWith('#play&file=')) {
    import('./shell/open-files-from-cli').then(
      ({ openFilesFromCli }) => openFilesFromCli(store, hash),
      () => undefined,
    );
  }
  const [texts] = await Promise.all([loadTexts(language), loadPage(route, hash, language)]);
  // The user may have navigated while the page was loading.
  while (navigation !== null) {
    navigation = null;
    initialRoute = await loadRoute(currentHash());
  }
  // React renders in a later task, so keep listening until `useRoute` takes over.
  const takeNavigation = () => {
    window.removeEventListener('hashchange', onMove);
    const taken = navigation;
    navigation = null;
    return taken;
  };
  return { stores, texts, initialRoute, takeNavigation };
}

async function loadRoute(hash: string): Promise<Route | null> {
  return (await preloadForAddress(hash)) ? (parseRoute(hash) ?? NOT_FOUND) : null;
}

/** Preloads a page. It never rejects, because the page itself retries and reports any failure. */
async function loadPage(route: Route, hash: string, language: Language): Promise<void> {
  await Promise.allSettled([PAGES[route.page].load(language), loadPageContent(route, hash, language)]);
}

const HOME: Route = { page: 'home', run: null };

/** Renders the page that the URL names, with that page's store. */
export function App(props: AppProps) {
  const { stores, texts } = props;
  const [found, rereadRoute] = useRoute(props);
  // Fall back to the home page, whose store doesn't overwrite the URL.
  const route = found ?? HOME;
  const store = useMemo(() => stores.enter(route), [stores, route]);
  const [first] = useState(route);
  useEffect(() => stores.settle(route), [stores, route]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each navigation may bring a link with notes.
  useEffect(hideNotes, [route]);
  useScrollRestoration(route);
  useEffect(listenToPrinting, []);
  useTourPrefetch(route.page === 'home' || route.page === 'learn');
  return (
    <StoreProvider value={store}>
      <HasNavigatedProvider value={route !== first}>
        <SandboxProvider value={stores.sandbox}>
          <PreloadSandboxContext value={PAGES.play.load}>
            <Page initial={texts} route={route} isMissing={found === null} onResume={rereadRoute} />
          </PreloadSandboxContext>
        </SandboxProvider>
      </HasNavigatedProvider>
    </StoreProvider>
  );
}

/** Delays prefetching so that it doesn't compete with the page's own downloads and first animation. */
const PREFETCH_AFTER_MS = 2000;

/** Prefetches the first tour on pages that link to it, unless the reader has turned on data saving. */
function useTourPrefetch(leadsThere: boolean): void {
  useEffect(() => {
    const { connection } = navigator as { readonly connection?: { readonly saveData?: boolean } };
    if (!leadsThere || connection?.saveData) return;
    const timer = setTimeout(() => prefetchAddress(TOUR_ADDRESS), PREFETCH_AFTER_MS);
    return () => clearTimeout(timer);
  }, [leadsThere]);
}

/** How long to wait for the next page's code and content before leaving the old page anyway. */
const OLD_PAGE_STAYS_MS = 250;

/** Returns the route and a function to refresh it. The route is null if `preloadForAddress` failed for the URL. */
function useRoute({ texts: { language }, initialRoute, takeNavigation }: AppProps): [Route | null, () => void] {
  const [route, setRoute] = useState(initialRoute);
  useEffect(() => {
    let wanted: Route | null = null;
    const onHashChange = ({ oldURL }: HashChangeEvent) => {
      const left = /#.*/.exec(oldURL)?.[0] ?? '';
      rememberLastRun(left);
      rememberPreviousPage(left);
      const hash = currentHash();
      const next = parseRoute(hash) ?? NOT_FOUND;
      const isAnchor = next === NOT_FOUND && document.getElementById(hash.slice(1)) !== null;
      if (isAnchor) return;
      wanted = next;
      // The user may have gone to another page by the time loading ends.
      const enter = (found: Route | null) => {
        if (wanted === next) setRoute(found);
      };
      const late = new Promise((done) => setTimeout(done, OLD_PAGE_STAYS_MS));
      const ready = Promise.race([loadPage(next, hash, language), late]);
      // Key presses are meant for the page that is loading, not for the one that is still visible.
      if (PAGES[next.page].peek(language) === undefined) void ready.then(bufferKeyPresses());
      void Promise.all([preloadForAddress(hash), ready]).then(([isRead]) => enter(isRead ? next : null));
    };
    window.addEventListener('hashchange', onHashChange);
    const missed = takeNavigation();
    if (missed !== null) onHashChange(missed);
    return () => window.removeEventListener('hashchange', onHashChange);
  }, [language, takeNavigation]);
  // Pages update their step in the URL without firing `hashchange`, so the stored route can be stale.
  return [route, () => setRoute(route && (parseRoute(currentHash()) ?? route))];
}

interface PageProps {
  readonly initial: Texts;
  readonly route: Route;
  readonly isMissing: boolean;
  /** Called when the reader leaves the error page. */
  readonly onResume: () => void;
}

/** Browsers cache a failed module import, so only a reload retries it. */
const reload = () => window.location.reload();

/** The code of the class that the reader attends as a student. It lasts until they open an instructor's page. */
function attendedClass(route: Route, before: string | null): string | null {
  if (route.page === 'class') return route.desk === null ? route.code : null;
  if (route.page === 'play' && route.back !== null && 'room' in route.back) return route.back.room;
  return route.page === 'lecture' ? null : before;
}

function Page({ initial, route, isMissing, onResume }: PageProps) {
  const texts = usePreferredTexts(initial);
  const [attended, setAttended] = useState(() => attendedClass(route, null));
  const code = attendedClass(route, attended);
  if (code !== attended) setAttended(code);
  // Students share the room's network, so their phones don't cache the whole site.
  const [isStudent] = useState(code !== null);
  const hasFailedSave = useStoreSelector(failedSaves, needsSaveWarning);
  const storageRequest = useStoreSelector(persistence, ({ request }) => request);
  return (
    <TextsProvider value={texts}>
      <ThemeOverrideProvider value={themeFor(route)}>
        <ErrorBoundary route={route} onResume={onResume}>
          <DocumentSettings route={route} />
          {HAS_SERVICE_WORKER && !isStudent ? <NewVersionPrompt isPageUnknown={route === NOT_FOUND} /> : null}
          <CurrentProtocolTextsProvider>
            <SummaryPlaceContext value={summaryPlaceFor(route)}>
              {isMissing ? (
                <PageLoadingFallback failed retry={reload} />
              ) : (
                <PageOf key={storeIdOf(route)} route={route} />
              )}
            </SummaryPlaceContext>
          </CurrentProtocolTextsProvider>
          {code !== null && route.page !== 'class' && <ClassReminder code={code} />}
          {hasFailedSave && <FailedSaveWarning />}
          {storageRequest === 'pending' && <StorageRequest />}
          <DropZone isSandbox={route.page === 'play'} />
        </ErrorBoundary>
      </ThemeOverrideProvider>
    </TextsProvider>
  );
}

/** Pages meant for printing or projecting override the reader's theme. */
function themeFor(route: Route): 'projector' | 'light' | null {
  if (route.page === 'handout' || route.page === 'sheet') return 'light';
  const isProjected = route.page === 'lecture' || (route.page === 'class' && route.groups && route.desk !== null);
  return isProjected ? 'projector' : null;
}

function summaryPlaceFor({ page }: Route): 'page' | 'pane' | null {
  if (page === 'lecture' || page === 'class') return null;
  return page === 'play' ? 'pane' : 'page';
}

/** Shown while a page loads. If loading fails, `children` is the error message. */
function PageLoading({ children }: { readonly children: ReactNode }) {
  if (children !== null) return <main>{children}</main>;
  return (
    <>
      <PageLoadingFallback failed={false} retry={reload} />
      <KeyPressBuffer />
    </>
  );
}

function PageOf({ route }: { readonly route: Route }) {
  switch (route.page) {
    case 'home':
      return <PAGES.home key={route.run} sent={route.run} />;
    case 'learn':
      return <PAGES.learn />;
    case 'notFound':
      return <PAGES.notFound />;
    case 'reference':
      return <PAGES.reference />;
    case 'story':
      return <PAGES.story link={route} />;
    case 'questions':
      return <PAGES.questions id={route.question} />;
    case 'embed':
      return <PAGES.embed link={route.link} />;
    case 'lab':
      return <PAGES.lab address={route.address} />;
    case 'challenge':
      return <PAGES.challenge place={route} />;
    case 'puzzle':
      return <PAGES.puzzle link={route} />;
    case 'practice':
      return <PAGES.practice link={route} />;
    case 'round':
      return <PAGES.round link={route} />;
    case 'explain':
      return <PAGES.explain key={route.part} part={route.part} from={route.from} />;
    case 'summary':
      return <PAGES.summary link={route} />;
    case 'server':
      return <PAGES.server id={route.level} from={route.from} />;
    case 'lecture':
      return <PAGES.lecture link={route} />;
    case 'teach':
      return <PAGES.teach lecture={route.lecture} />;
    case 'course':
      return <PAGES.teach course={route.course} />;
    case 'handout':
      return <PAGES.handout lecture={route.lecture} />;
    case 'sheet':
      return <PAGES.sheet items={route.items} show={route.show} lecture={route.lecture} />;
    case 'quiz':
      return <PAGES.quiz key={route.items} items={route.items} review={route.review} />;
    case 'class':
      return <PAGES.class code={route.code} desk={route.desk} groups={route.groups} />;
    case 'write':
      return <PAGES.write id={route.id} code={route.code} from={route.from} />;
    case 'scenarios':
      return <PAGES.scenarios />;
    case 'example':
      return <PAGES.example link={route} />;
    case 'play':
      return <PAGES.play back={route.back} />;
  }
}

/** Sets the document's language, theme, and title. Pages that aren't listed here set their own titles. */
function DocumentSettings({ route }: { readonly route: Route }) {
  const { language, app, pages } = useTexts();
  const titles: Partial<Record<PageId, string>> = {
    home: pages.titles.home,
    learn: pages.titles.learn,
    play: app.pageTitle,
    lab: pages.titles.lab,
    embed: pages.titles.embed,
  };
  useDocumentSettings(language, titles[route.page] ?? null, usePageZoom());
  return null;
}
