/** The public address of the page: other devices cannot open local files or localhost. */
import { loadText, storeText } from '../browser-storage';

const KEY = 'raftarium.public-page';

/** Safari has `URL.parse` only from version 18. */
function parseUrl(address: string): URL | null {
  try {
    return new URL(address);
  } catch {
    return null;
  }
}

/** The address without its hash; null if other devices cannot open it. */
export function toPublicUrl(address: string): string | null {
  const url = parseUrl(address);
  if (url === null) return null;
  const { protocol, hostname, origin, pathname } = url;
  const isLocal = /^(?:localhost|.*\.localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(hostname);
  if (!/^https?:$/.test(protocol) || isLocal) return null;
  // An embed is in the same folder as the full page.
  return origin + pathname.replace(/embed\.html$/, '');
}

/** The current address if it is public, else the one entered by the user or set in the build; null: ask for it. */
export function publicPageUrl(
  here = window.location.href,
  built: string = import.meta.env.RAFTARIUM_SITE ?? '',
): string | null {
  const saved = loadText(KEY) ?? '';
  return toPublicUrl(here) ?? toPublicUrl(saved) ?? toPublicUrl(built);
}

/** Saves an address typed by the user, with or without its protocol. Returns false if it is not public. */
export function setPublicPageUrl(typed: string): boolean {
  const text = typed.trim();
  const page = toPublicUrl(/^[a-z]+:\/\//i.test(text) ? text : `https://${text}`);
  if (page === null) return false;
  storeText(KEY, page);
  return true;
}
