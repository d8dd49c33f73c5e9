/**
 * The service worker. It finishes installing only once it has cached all of its files. An older build's cache is kept
 * until the pages that use it are closed, so they can still load their assets, which have hashed names. A new worker
 * waits until the reader accepts the update, reloads, or closes all pages.
 */

/** Injected at build time: the build's ID, and its files, each with a prefix of its SHA-256 in hex. */
declare const BUILD: string;
declare const FILES: readonly (readonly [path: string, digest: string])[];
/** How long a first visit waits before its first download, and between the starts of the others. */
declare const PACE: { readonly delayMs: number; readonly intervalMs: number };

const worker = self as unknown as ServiceWorkerGlobalScope;
const base = new URL('.', worker.location.href).href;
/** Cache names include the scope, because the same origin may host other copies of the site. */
const PREFIX = `raftarium ${worker.registration.scope} `;
const NAME = PREFIX + BUILD;
const addressOf = (path: string) => new URL(path, base).href;
/** The worker's own state, stored in the cache. */
const MEMORY = addressOf('.raftarium/memory');

interface Memory {
  /** The caches of earlier builds. */
  readonly older: readonly string[];
  /** The client IDs of the pages that were open when this build took over. */
  readonly pages: readonly string[];
}

const remember = async (memory: Memory) => (await caches.open(NAME)).put(MEMORY, new Response(JSON.stringify(memory)));

async function remembered(): Promise<Memory> {
  const kept = await (await caches.open(NAME)).match(MEMORY);
  return kept === undefined ? { older: [], pages: [] } : kept.json();
}

let hurry = () => {};
/** Resolves once the download should run at full speed, because it's an update or a page has asked to hurry. */
const hurried = new Promise<void>((resolve) => {
  hurry = resolve;
});

let nextDownloadAt = performance.now() + PACE.delayMs;

/** Spaces out the starts of downloads, so that a slow network's latency doesn't add to the pauses. */
function waitForTurn(): Promise<void> {
  const now = performance.now();
  const start = Math.max(now, nextDownloadAt);
  nextDownloadAt = start + PACE.intervalMs;
  return Promise.race([wait(start - now), hurried]);
}

worker.addEventListener('install', (event) => event.waitUntil(install()));
worker.addEventListener('activate', (event) => event.waitUntil(takeOver()));
worker.addEventListener('message', (event) => {
  if (event.data === 'take over') event.waitUntil(worker.skipWaiting());
  if (event.data === 'hurry') hurry();
  if (event.data === 'refill')
    event.waitUntil(
      refill()
        .then(
          () => true,
          () => false,
        )
        .then((isWhole) => event.ports[0].postMessage(isWhole)),
    );
  // A page sends this when it has loaded. The previous page in its window is closed by then.
  if (event.data === 'here') event.waitUntil(tidy());
});

async function install(): Promise<void> {
  const names = (await caches.keys()).filter((name) => name.startsWith(PREFIX));
  const older = names.filter((name) => name !== NAME);
  const cache = await caches.open(NAME);
  const isWhole = (await cache.match(MEMORY)) !== undefined;
  try {
    // An update runs at full speed, since the reader is on a stale version until it finishes.
    if (worker.registration.active !== null) hurry();
    await waitForTurn();
    await keepAll(cache, FILES);
    await remember({ older, pages: [] });
  } catch (error) {
    // Only delete the cache if the host has a different build and the cache wasn't already complete, as it is after a
    // rollback.
    if (error instanceof NotOfBuild && !isWhole) await caches.delete(NAME);
    throw error;
  }
}

/** Downloads the files that are missing, since any other site on this origin can empty the cache. */
async function refill(): Promise<void> {
  hurry();
  const cache = await caches.open(NAME);
  const cached = new Set((await cache.keys()).map(({ url }) => url));
  await keepAll(
    cache,
    FILES.filter(([path]) => !cached.has(addressOf(path))),
  );
}

async function keepAll(cache: Cache, files: typeof FILES): Promise<void> {
  const rest = files.values();
  await Promise.all(Array.from({ length: CONCURRENT_FETCHES }, () => keepEach(cache, rest)));
}

class NotOfBuild extends Error {}

const CONCURRENT_FETCHES = 6;

const wait = (milliseconds: number) => new Promise<undefined>((done) => setTimeout(done, milliseconds));

async function keepEach(cache: Cache, files: Iterable<(typeof FILES)[number]>): Promise<void> {
  for (const [path, digest] of files) {
    const address = addressOf(path);
    const known = await caches.match(address);
    if (known !== undefined && (await putIfSame(cache, address, known, digest))) continue;
    await waitForTurn();
    await download(cache, address, digest);
  }
}

/** Rejects with `NotOfBuild` if the file is missing or belongs to a different build. */
async function download(cache: Cache, address: string, digest: string): Promise<void> {
  const fetched = await fetch(address, { cache: 'no-cache' });
  // A host that's overloaded or limiting requests may well have the file, so this counts as a network failure.
  if (fetched.status === 429 || fetched.status >= 500) throw new Error(`${address} returned ${fetched.status}`);
  if (!fetched.ok || !(await putIfSame(cache, address, fetched, digest)))
    throw new NotOfBuild(`${address} is not of build ${BUILD}`);
}

/** A host may edit a page, so a page is identified by the digest that the build stamped into it. */
async function hasDigest(address: string, bytes: ArrayBuffer, digest: string): Promise<boolean> {
  if (address.endsWith('.html')) return new TextDecoder().decode(bytes).includes(`raftarium-${digest}`);
  const found = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  const written = [...found].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  return written.startsWith(digest);
}

async function putIfSame(cache: Cache, address: string, response: Response, digest: string): Promise<boolean> {
  const bytes = await response.arrayBuffer();
  if (!(await hasDigest(address, bytes, digest))) return false;
  const headers = new Headers(response.headers);
  // These headers describe the transfer, not the decoded bytes.
  for (const name of ['content-encoding', 'content-length']) headers.delete(name);
  // Browsers reject a redirected response for a navigation, so cache a newly constructed one.
  await cache.put(address, new Response(bytes, { headers }));
  return true;
}

const openPages = () => worker.clients.matchAll({ type: 'window', includeUncontrolled: true });

async function takeOver(): Promise<void> {
  const pages = (await openPages()).map(({ id }) => id);
  await remember({ ...(await remembered()), pages });
  await worker.clients.claim();
  await tidy();
}

/** Deletes the caches of older builds once no open page needs them. */
async function tidy(): Promise<void> {
  const { older, pages } = await remembered();
  const open = new Set((await openPages()).map(({ id }) => id));
  if (older.length === 0 || pages.some((id) => open.has(id))) return;
  await Promise.all(older.map((name) => caches.delete(name)));
  await remember({ older: [], pages: [] });
}

const BUILD_URLS = new Set(FILES.map(([path]) => addressOf(path)));

/** The URL that a file is cached under. It has no query string, because only the page's scripts read that. */
function fileOf(address: string): string {
  const { origin, pathname } = new URL(address);
  const file = `${origin}${pathname}`;
  if (file === base) return addressOf('index.html');
  // Some hosts, such as Cloudflare Pages, redirect `book.html` to `book`.
  return BUILD_URLS.has(`${file}.html`) ? `${file}.html` : file;
}

/** Whether the name of the file contains a hash of its content. */
const isPart = (file: string) => file.startsWith(addressOf('assets/')) || file.startsWith(addressOf('embed/'));

worker.addEventListener('fetch', (event) => {
  const { request } = event;
  const file = fileOf(request.url);
  if (request.method !== 'GET' || !(BUILD_URLS.has(file) || isPart(file))) return;
  event.respondWith(answer(request, file));
});

/** The article has no prompt for new versions and shares no code with the site, so its cached copy is only a fallback. */
const isArticle = (file: string) => file.startsWith(addressOf('book.'));

const NETWORK_TIMEOUT_MS = 3000;

/** Fetches a file from the network. Resolves to undefined if the host is unreachable, failing, or too slow. */
async function fetchLatest(request: Request): Promise<Response | undefined> {
  const fetching = fetch(request, { cache: 'no-cache' }).catch(() => undefined);
  const response = await Promise.race([fetching, wait(NETWORK_TIMEOUT_MS)]);
  return response !== undefined && response.status < 400 ? response : undefined;
}

async function answer(request: Request, file: string): Promise<Response> {
  const own = await (await caches.open(NAME)).match(file);
  if (own !== undefined && isArticle(file)) return (await fetchLatest(request)) ?? own;
  // The name of an asset identifies its content, so a copy from any build will do.
  return own ?? (isPart(file) ? await caches.match(file) : undefined) ?? fetch(request);
}
