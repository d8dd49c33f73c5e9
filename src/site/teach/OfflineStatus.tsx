import { useEffect, useState } from 'react';
import { TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { Button } from '../../ui';
import { canWorkOffline, registerServiceWorker } from '../shell/register-service-worker';

type Status = 'saving' | 'ready' | 'failed';

/** Tells an instructor when this browser has saved the whole site. */
export function OfflineStatus() {
  const { offline: texts } = useTexts(TEACH_PAGE_TEXTS);
  const [status, setStatus] = useState<Status | null>(() => (canWorkOffline() ? 'saving' : null));
  useEffect(() => {
    if (status === 'saving') void saveSite().then(setStatus);
  }, [status]);
  if (status === null) return null;
  return (
    <p aria-live="polite">
      {texts[status]} {status === 'failed' && <Button onClick={() => setStatus('saving')}>{texts.retry}</Button>}
    </p>
  );
}

/** Caches the site and reports the result. A service worker only finishes installing once it has cached every file. */
async function saveSite(): Promise<Status> {
  const registration = await registerServiceWorker();
  if (registration?.active || registration?.waiting) return 'ready';
  const worker = registration?.installing;
  if (!worker) return 'failed';
  worker.postMessage('hurry');
  await new Promise((done) => worker.addEventListener('statechange', done, { once: true }));
  return worker.state === 'redundant' ? 'failed' : 'ready';
}
