import { useEffect, useState } from 'react';
import { TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { Button } from '../../ui';
import { useEventListener } from '../../ui/useEventListener';
import { canWorkOffline, registerServiceWorker } from '../shell/register-service-worker';

type Status = 'saving' | 'ready' | 'failed';

/** Tells an instructor when this browser has saved the whole site. */
export function OfflineStatus() {
  const { offline: texts } = useTexts(TEACH_PAGE_TEXTS);
  const [status, setStatus] = useState<Status | null>(() => (canWorkOffline() ? 'saving' : null));
  useEffect(() => {
    if (status === 'saving') void saveSite().then(setStatus);
  }, [status]);
  // A site in another tab may have emptied the cache in the meantime.
  useEventListener('document', 'visibilitychange', () => {
    if (status === 'ready' && !document.hidden) setStatus('saving');
  });
  if (status === null) return null;
  return (
    <p aria-live="polite">
      {texts[status]} {status === 'failed' && <Button onClick={() => setStatus('saving')}>{texts.retry}</Button>}
    </p>
  );
}

/** Bad Wi-Fi can leave the check for a new version unanswered for minutes. */
const UPDATE_TIMEOUT_MS = 10_000;

/** Caches the site, or whatever is missing from an earlier visit, and reports the result. */
async function saveSite(): Promise<Status> {
  const registration = await registerServiceWorker();
  if (registration === null) return 'failed';
  // The host only has the files of its latest build.
  if (registration.active && !registration.installing)
    await Promise.race([
      registration.update().catch(() => undefined),
      new Promise((done) => setTimeout(done, UPDATE_TIMEOUT_MS)),
    ]);
  const { installing } = registration;
  if (installing) {
    installing.postMessage('hurry');
    await new Promise((done) => installing.addEventListener('statechange', done, { once: true }));
  }
  // Check even a new worker's cache, since another site may have emptied it during the download.
  const worker = registration.waiting ?? registration.active;
  if (!worker) return 'failed';
  const { port1, port2 } = new MessageChannel();
  worker.postMessage('refill', [port2]);
  return new Promise((done) => {
    port1.onmessage = ({ data: isWhole }) => done(isWhole ? 'ready' : 'failed');
  });
}
