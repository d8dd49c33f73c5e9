/** Remembers the page that the reader came from, and the last run that they viewed, which the Embed page starts with. */
import { type PageId, parseRoute } from '../route';

const WITH_CLUSTER: readonly PageId[] = ['play', 'story', 'challenge', 'server', 'write'];

let last: string | null = null;
let previous = '';

/** @param url the URL of the page that the reader is leaving */
export function rememberLastRun(url: string): void {
  const hash = /#.*/.exec(url)?.[0] ?? '';
  previous = hash;
  const page = parseRoute(hash)?.page;
  if (page === undefined || !WITH_CLUSTER.includes(page)) return;
  // If the URL doesn't name a run, forget the last one.
  last = /[#&](run|scenario|seed|protocol|story|challenge|server|write)=/.test(hash) ? hash : null;
}

/** The URL hash of the last run that the reader viewed, or null if there's none. */
export const lastRunAddress = (): string | null => last;

/** The URL hash of the page that the reader came from, if it's one that asks questions. */
export function previousExerciseAddress(): string | null {
  const page = parseRoute(previous)?.page;
  return page === 'challenge' || page === 'quiz' || page === 'practise' ? previous : null;
}

/** Whether the reader is coming back from a sandbox that another page opened. */
export function isBackFromSandbox(): boolean {
  const route = parseRoute(previous);
  return route?.page === 'play' && route.back !== null;
}
