/** What the reader saw last on a page with a cluster, so that the Embed page can begin with it. */
import { type PageId, parseRoute } from '../route';

const WITH_CLUSTER: readonly PageId[] = ['play', 'story', 'challenge', 'server', 'write'];

let last: string | null = null;

/** @param url of the page that is left */
export function rememberLastRun(url: string): void {
  const hash = /#.*/.exec(url)?.[0] ?? '';
  const page = parseRoute(hash)?.page;
  if (page === undefined || !WITH_CLUSTER.includes(page)) return;
  // An address without a run, such as that of a recording, is not remembered.
  last = /[#&](run|scenario|seed|protocol|story|challenge|server|write)=/.test(hash) ? hash : null;
}

/** From `#` on; null if there is none. */
export const lastRunAddress = (): string | null => last;
