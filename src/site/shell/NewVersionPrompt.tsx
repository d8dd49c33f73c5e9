import './version.css';
import { useEffect, useState } from 'react';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { NewVersionOfferProps } from './NewVersionOffer';
import { canWorkOffline, registerServiceWorker } from './register-service-worker';

/**
 * Offers to switch to a new version of the site. If the page wasn't found, it switches without asking,
 * since the link may be newer than this version.
 */
export function NewVersionPrompt({ isPageUnknown }: { readonly isPageUnknown: boolean }) {
  const [switchVersion, setSwitchVersion] = useState<SwitchVersion | null>(null);
  useEffect(() => {
    let shown = true;
    void watchVersion((newer) => {
      if (shown) setSwitchVersion(() => newer);
    });
    return () => {
      shown = false;
    };
  }, []);
  useEffect(() => {
    if (isPageUnknown) switchVersion?.();
  }, [isPageUnknown, switchVersion]);
  return (
    <div className="newer" aria-live="polite">
      {switchVersion && <NewVersionOffer onAccept={switchVersion} onDismiss={() => setSwitchVersion(null)} />}
    </div>
  );
}

/** Lazy, because every page watches for a new version, and few visits find one. */
const NewVersionOffer = lazyComponent<NewVersionOfferProps>(
  async () => (await import('./NewVersionOffer')).NewVersionOffer,
  () => null,
);

type SwitchVersion = () => void;

/** Resolves once the page has loaded and the browser is idle. */
async function whenIdle(): Promise<void> {
  if (document.readyState !== 'complete') {
    await new Promise((done) => window.addEventListener('load', done, { once: true }));
  }
  const { requestIdleCallback } = window;
  if (requestIdleCallback !== undefined) await new Promise((done) => requestIdleCallback(done));
}

/**
 * Registers the service worker.
 *
 * @param onNewer called when a new version is fully cached and waiting
 */
async function watchVersion(onNewer: (switchVersion: SwitchVersion) => void): Promise<void> {
  if (!canWorkOffline()) return;
  await whenIdle();
  const { serviceWorker } = navigator;
  const registration = await registerServiceWorker();
  if (registration === null) return;
  serviceWorker.controller?.postMessage('here');
  const offer = (worker: ServiceWorker) => onNewer(() => takeOver(worker));
  if (registration.waiting !== null && serviceWorker.controller !== null)
    (wasJustReloaded() ? takeOver : offer)(registration.waiting);
  const watchInstallation = () => {
    const worker = registration.installing;
    worker?.addEventListener('statechange', () => {
      if (worker.state === 'installed' && serviceWorker.controller !== null) offer(worker);
    });
  };
  // The browser may have found the update before this code loaded.
  watchInstallation();
  registration.addEventListener('updatefound', watchInstallation);
  if (serviceWorker.controller !== null) await registration.update().catch(() => undefined);
}

/**
 * Whether the page was just reloaded. Readers expect a reload to bring the latest version, but browsers keep the old
 * service worker across reloads.
 */
function wasJustReloaded(): boolean {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return navigation?.type === 'reload' && performance.now() - navigation.loadEventEnd < JUST_LOADED_MS;
}

/** How long after a page load we can still switch versions without interrupting the reader. */
const JUST_LOADED_MS = 3000;

/** Activates the new service worker and reloads. Other tabs keep the old version, which stays cached for them. */
function takeOver(worker: ServiceWorker): void {
  const reload = () => location.reload();
  if (worker.state === 'activated') reload();
  navigator.serviceWorker.addEventListener('controllerchange', reload, { once: true });
  worker.postMessage('take over');
}
