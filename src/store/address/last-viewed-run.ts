/** Remembers the last run that the reader viewed, which the Embed page starts with. */
import { type PageId, parseRoute } from '../route';

const WITH_CLUSTER: readonly PageId[] = ['play', 'story', 'challenge', 'server', 'write'];

let last: string | null = null;

/** @param hash the URL hash of the page that the reader is leaving */
export function rememberLastRun(hash: string): void {
  const page = parseRoute(hash)?.page;
  if (page === undefined || !WITH_CLUSTER.includes(page)) return;
  // If the URL doesn't name a run, forget the last one.
  last = /[#&](run|scenario|seed|protocol|story|challenge|server|write)=/.test(hash) ? hash : null;
}

/** The URL hash of the last run that the reader viewed, or null if there's none. */
export const lastRunAddress = (): string | null => last;
