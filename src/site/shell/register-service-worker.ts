/**
 * Whether this page can register a service worker. Only a built site has one. Embeds leave it to their host, and local
 * files and opaque origins can't have one.
 */
export function canWorkOffline(): boolean {
  if (!import.meta.env.PROD || import.meta.env.MODE === 'single') return false;
  if (window.parent !== window || window.origin === 'null') return false;
  return window.isSecureContext && /^https?:$/.test(location.protocol) && 'serviceWorker' in navigator;
}

/** Starts caching the site, or resumes after a failure. Null if the browser refuses or the host is unreachable. */
export async function registerServiceWorker(): Promise<ServiceWorkerRegistration | null> {
  const { serviceWorker } = navigator;
  const { href } = new URL('sw.js', document.baseURI);
  const known = await serviceWorker.getRegistration().catch(() => null);
  // Registering again would wait for any check for updates, which can hang on a bad network.
  const registration = known?.active?.scriptURL === href ? known : await serviceWorker.register(href).catch(() => null);
  if (!registration) return null;
  keepAlive(registration.installing);
  registration.addEventListener('updatefound', () => keepAlive(registration.installing));
  return registration;
}

const KEEP_ALIVE_MS = 10_000;

/** Firefox stops a worker a minute after its last event, which is too soon to cache the site on a slow network. */
function keepAlive(worker: ServiceWorker | null): void {
  if (worker?.state !== 'installing') return;
  worker.postMessage('keep alive');
  setTimeout(keepAlive, KEEP_ALIVE_MS, worker);
}
