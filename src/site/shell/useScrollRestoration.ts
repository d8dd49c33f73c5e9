/** Restores the scroll position when going back. The browser can't, because all pages share one document. */
import { useEffect, useLayoutEffect, useRef } from 'react';
import { historyState, updateHistoryState } from '../../store/address/url-writer';
import { storedJson } from '../../store/browser-storage';
import type { Route } from '../../store/route';

/** How long a page may take to reach its former height. */
const RESTORE_TIMEOUT_MS = 3000;
const SETTLED = 400;

/** Saves the scroll position of each entry in the tab's history. */
export function useScrollRestoration(route: Route): void {
  const page = pageOf(route);
  const shown = useRef<string | null>(null);
  useEffect(() => {
    const before = window.history.scrollRestoration;
    window.history.scrollRestoration = 'manual';
    let entry = currentHistoryEntry();
    const leave = () => positions.set(entry, window.scrollY);
    const onMove = () => {
      leave();
      entry = currentHistoryEntry();
    };
    const onHide = () => {
      leave();
      savePositions();
    };
    // `popstate` fires before `hashchange`, which renders the next page.
    window.addEventListener('popstate', onMove);
    window.addEventListener('pagehide', onHide);
    return () => {
      window.history.scrollRestoration = before;
      window.removeEventListener('popstate', onMove);
      window.removeEventListener('pagehide', onHide);
    };
  }, []);
  useLayoutEffect(() => {
    const isFirst = shown.current === null;
    shown.current = page;
    const place = positions.get(currentHistoryEntry()) ?? 0;
    // The summary scrolls by itself to the line that its URL names.
    return place === 0 && (isFirst || page === 'summary line') ? undefined : scrollWhenLong(place);
  }, [page]);
}

/**
 * A key for the page, which scrolls to the top when the key changes. A new chapter changes it, but a new step doesn't.
 */
function pageOf(route: Route): string {
  if (route.page === 'story') return `story ${route.chapter}`;
  if (route.page === 'questions') return `question ${route.question}`;
  if (route.page === 'practice') return `practice ${route.rule}`;
  if (route.page === 'quiz') return `quiz ${route.items}`;
  if (route.page === 'summary' && route.place !== '') return 'summary line';
  if (route.page === 'server') return `server ${route.level}`;
  if (route.page === 'challenge') return `challenge ${route.challenge} ${route.variant}`;
  return route.page === 'lab' ? `lab ${new URLSearchParams(route.address.slice(1)).get('lab')}` : route.page;
}

const stored = storedJson('raftarium.places', (saved) => (Array.isArray(saved) ? saved.filter(Array.isArray) : []));

/** The scroll position of each history entry, in pixels. */
const positions = new Map(stored.load('sessionStorage') as [string, number][]);

const savePositions = () => void stored.update(() => [...positions].slice(-50), 'sessionStorage');

/** The id of the current history entry. */
export function currentHistoryEntry(): string {
  const { entry = `${Date.now()}-${Math.random()}` } = historyState();
  updateHistoryState({ entry });
  return String(entry);
}

/** Scrolls once the page is tall enough, unless the user acts first. Returns a function that cancels. */
function scrollWhenLong(place: number): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  const end = () => listening.abort();
  const start = performance.now();
  let reached = Number.POSITIVE_INFINITY;
  const go = () => {
    if (signal.aborted) return;
    const now = performance.now();
    if (Math.abs(window.scrollY - place) >= 2) {
      window.scrollTo({ top: place, behavior: 'instant' });
      reached = now;
    }
    reached = Math.min(reached, now);
    if (now - reached > SETTLED || now - start > RESTORE_TIMEOUT_MS) end();
    else setTimeout(go, 30);
  };
  for (const type of ['wheel', 'touchstart', 'pointerdown', 'keydown']) {
    window.addEventListener(type, end, { signal, capture: true, passive: true });
  }
  go();
  return end;
}
