/**
 * Reloads the page after a failed import, which browsers won't retry otherwise. The phone's answer is already saved.
 */

import { useEffect } from 'react';
import { loadText, storeText } from '../../store/browser-storage';
import { canReload } from '../../store/loading/retry-download';

const KEY = 'raftarium.reloaded';

const RETRY_MS = 1000;
/** Limits reloads, so that the student has time to answer even if a file never loads. */
const MIN_RELOAD_INTERVAL_MS = 20_000;

export function useReloadAfterFailedImport(): void {
  useEffect(() => {
    let timer: ReturnType<typeof setInterval> | undefined;
    const reload = async () => {
      if (Date.now() - Number(loadText(KEY, 'sessionStorage')) < MIN_RELOAD_INTERVAL_MS) return;
      if (!(await canReload()) || timer === undefined) return;
      storeText(KEY, String(Date.now()), 'sessionStorage');
      window.location.reload();
    };
    const onError = () => {
      timer ??= setInterval(reload, RETRY_MS);
    };
    window.addEventListener('vite:preloadError', onError);
    return () => {
      window.removeEventListener('vite:preloadError', onError);
      clearInterval(timer);
      timer = undefined;
    };
  }, []);
}
