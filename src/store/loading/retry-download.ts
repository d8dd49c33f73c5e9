/** How long after a retry a failure counts as its result. */
const RETRY_MS = 10_000;

/** Without a network, a reload would end on the browser's error page. */
export async function canReload(): Promise<boolean> {
  const page = await fetch(document.baseURI, { method: 'HEAD', cache: 'no-store' }).catch(() => null);
  return page?.ok === true;
}

/**
 * Tries a failed download again. If it fails once more though the site answers, only a reload helps: the file is gone
 * since a redeployment, or the browser remembers the failure.
 */
export function retryDownload(retry: () => void): void {
  const reload = async () => {
    if (await canReload()) window.location.reload();
  };
  window.addEventListener('vite:preloadError', reload, { once: true });
  setTimeout(() => window.removeEventListener('vite:preloadError', reload), RETRY_MS);
  retry();
}
