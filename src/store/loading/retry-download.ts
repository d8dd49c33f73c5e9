/** A download that fails within this time of a retry counts as a failure of that retry. */
const RETRY_MS = 10_000;

/** Whether the site is reachable. If it isn't, a reload would end on the browser's error page. */
export async function canReload(): Promise<boolean> {
  const page = await fetch(document.baseURI, { method: 'HEAD', cache: 'no-store' }).catch(() => null);
  return page?.ok === true;
}

/**
 * Retries a failed download. If it fails again although the site is reachable, this reloads the page, because either a
 * new deployment has removed the file or the browser has cached the failure.
 */
export function retryDownload(retry: () => void): void {
  const reload = async () => {
    if (await canReload()) window.location.reload();
  };
  window.addEventListener('vite:preloadError', reload, { once: true });
  setTimeout(() => window.removeEventListener('vite:preloadError', reload), RETRY_MS);
  retry();
}
