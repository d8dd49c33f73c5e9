/** Remembers the page that the reader came from, so that they can go back to where they were. */
import { useEffect, useMemo } from 'react';
import { parseRoute, type Route } from '../route';
import { currentHash, historyState, updateHistoryState } from './url-writer';

let previous = '';

/** @param hash the URL hash of the page that the reader is leaving */
export function rememberPreviousPage(hash: string): void {
  previous = hash;
}

/** The page that the latest detour leads back to. */
let detourOrigin = '';

/**
 * The URL hash of the page that the reader left for this detour, or null if `accepts` rejects that page. The history
 * entry keeps the answer, for a reload and for Back.
 *
 * @param link the detour's route, for a page that stays mounted when the reader opens another link to it
 */
export function useDetourOrigin(accepts: ((route: Route) => boolean) | null, link?: unknown): string | null {
  // biome-ignore lint/correctness/useExhaustiveDependencies: each link has its own history entry.
  const origin = useMemo(() => {
    if (accepts === null) return null;
    const saved = historyState().exercise;
    const route = parseRoute(previous);
    return typeof saved === 'string' ? saved : route && accepts(route) ? previous : '';
  }, [accepts, link]);
  useEffect(() => {
    detourOrigin = origin ?? '';
    if (origin !== null) updateHistoryState({ exercise: origin });
  }, [origin]);
  return origin || null;
}

/** Whether the reader is coming back from a sandbox that this page opened, or from a step that they looked up. */
export function isBackFromDetour(): boolean {
  const route = parseRoute(previous);
  return route?.page === 'story' ? detourOrigin === currentHash() : route?.page === 'play' && route.back !== null;
}
