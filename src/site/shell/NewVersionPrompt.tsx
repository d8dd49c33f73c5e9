import { NoticeBox } from '../../views/notices/NoticeBox';
import '../../views/notices/notices.css';
import './version.css';
import { useEffect, useState } from 'react';
import { NEW_VERSION_TEXTS, useLocalizedResource } from '../../i18n';
import { Button, Icon, IconButton } from '../../ui';

/** Offers to switch to a new version of the page. */
export function NewVersionPrompt() {
  const [switchVersion, setSwitchVersion] = useState<SwitchVersion | null>(null);
  const texts = useLocalizedResource(switchVersion !== null ? NEW_VERSION_TEXTS : null).data;
  useEffect(() => {
    let shown = true;
    void watchVersion((newer) => {
      if (shown) setSwitchVersion(() => newer);
    });
    return () => {
      shown = false;
    };
  }, []);
  return (
    <div className="newer" aria-live="polite">
      {switchVersion === null || texts === undefined ? null : (
        <NoticeBox>
          <p>{texts.text}</p>
          <Button onClick={switchVersion}>{texts.reload}</Button>
          <IconButton
            label={texts.later}
            tip="end"
            icon={<Icon name="close" />}
            onClick={() => setSwitchVersion(null)}
          />
        </NoticeBox>
      )}
    </div>
  );
}

/** Switches to the new version. */
type SwitchVersion = () => void;

/** Embeds leave this to their host; files and opaque origins cannot have a service worker. */
function canKeep(): boolean {
  if (window.parent !== window || window.origin === 'null') return false;
  return window.isSecureContext && /^https?:$/.test(location.protocol) && 'serviceWorker' in navigator;
}

/** After the page has loaded and the browser is idle. */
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
  if (!canKeep()) return;
  await whenIdle();
  const { serviceWorker } = navigator;
  const registration = await serviceWorker.register('./sw.js').catch(() => null);
  if (registration === null || registration === undefined) return;
  serviceWorker.controller?.postMessage('here');
  const offer = (worker: ServiceWorker) => onNewer(() => takeOver(worker));
  if (registration.waiting !== null && serviceWorker.controller !== null) offer(registration.waiting);
  registration.addEventListener('updatefound', () => {
    const worker = registration.installing;
    worker?.addEventListener('statechange', () => {
      if (worker.state === 'installed' && serviceWorker.controller !== null) offer(worker);
    });
  });
}

/** Other tabs keep the old version, which stays cached for them. */
function takeOver(worker: ServiceWorker): void {
  const reload = () => location.reload();
  if (worker.state === 'activated') reload();
  navigator.serviceWorker.addEventListener('controllerchange', reload, { once: true });
  worker.postMessage('take over');
}
