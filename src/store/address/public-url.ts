/** Finds the page's public URL, because other devices can't open local files or localhost. */
import { loadText, storeText } from '../browser-storage';

const KEY = 'raftarium.public-page';

/** Parses a URL or returns null. Safari didn't have `URL.parse` until version 18. */
function parseUrl(address: string): URL | null {
  try {
    return new URL(address);
  } catch {
    return null;
  }
}

/** The page's URL without its query or hash, or null if other devices can't open it. */
export function toPublicUrl(address: string): string | null {
  const url = parseUrl(address);
  if (url === null) return null;
  const { protocol, hostname, origin, pathname } = url;
  const isLocal = /^(?:localhost|.*\.localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(hostname);
  if (!/^https?:$/.test(protocol) || isLocal) return null;
  // An embed is in the same folder as the full page.
  return origin + pathname.replace(/embed\.html$/, '');
}

/**
 * The current URL if it's public, or else the one that the user entered or the build set. Null means that the user has
 * to be asked for one.
 */
export function publicPageUrl(
  here = window.location.href,
  built: string = import.meta.env.RAFTARIUM_SITE ?? '',
): string | null {
  const saved = loadText(KEY) ?? '';
  return toPublicUrl(here) ?? toPublicUrl(saved) ?? toPublicUrl(built);
}

/** Saves a URL that the user typed, with or without `https://`. Returns false if it isn't public. */
export function setPublicPageUrl(typed: string): boolean {
  const text = typed.trim();
  const page = toPublicUrl(/^[a-z]+:\/\//i.test(text) ? text : `https://${text}`);
  if (page === null) return false;
  storeText(KEY, page);
  return true;
}
