/**
 * The only code that changes the page's URL or its history state. The address bar is projected, printed, and copied, so
 * it never has an instructor's notes, not even for a moment, which the browser's history would record. The history
 * entry holds the hash that has them, as `withNotes`.
 */
import { NOTED_FIELDS, parseRoute } from '../route';

/**
 * WebKit throws after 100 updates in ten seconds. A burst is written at once and the rest at this interval, which
 * leaves room for the updates that can't wait, such as the last one before leaving a page.
 */
const BURST = 40;
const INTERVAL_MS = 250;

type HistoryState = Readonly<Record<string, unknown>>;

interface Update {
  readonly url: string;
  readonly state: HistoryState;
}

/** The update that's waiting for its turn, and the URL that it will replace. */
let waiting: (Update & { readonly replaces: string }) | null = null;
let timer: ReturnType<typeof setTimeout> | undefined;
/** The time at which a whole burst is allowed again. */
let restedAt = 0;

let noteFilter: typeof import('./hash-without-notes') | null = null;

/** The codecs that find the notes are large, so they load only when an address needs them. */
export async function loadNoteFilter(hash = ''): Promise<void> {
  noteFilter ??= await import('./hash-without-notes');
  if (noteFilter.needsParser(hash)) await noteFilter.loadParser();
}

/** `preloadForAddress` has loaded the filter if the page's own URL can have notes. */
export const withoutNotes = (hash: string): string => noteFilter?.hashWithoutNotes(hash) ?? hash;

/** Another page's hash without notes. Until the filter has loaded, every field that could have some is left empty. */
export const publicHash = (hash: string): string =>
  noteFilter?.hashWithoutNotes(hash) ?? hash.replace(NOTED_FIELDS, '$1$2=');

export const needsNoteFilter = (hash: string): boolean =>
  (noteFilter?.needsParser(hash) ?? true) && publicHash(hash) !== hash;

/** The URL of this page with another hash, for sharing. */
export const shareableUrl = (hash: string): string => `${window.location.href.split('#')[0]}${withoutNotes(hash)}`;

const waitingUpdate = () => (waiting?.replaces === window.location.href ? waiting : null);

/** The page's URL, including an update that hasn't reached the address bar yet. */
export const currentUrl = (): string => waitingUpdate()?.url ?? window.location.href;
/** The hash that the page shows, including any notes. */
export const currentHash = (): string =>
  (historyState().withNotes as string | undefined) ?? withOpenersNotes(new URL(currentUrl()).hash);
/** The hash that a navigation went to, including any notes. */
export const hashAfter = ({ newURL }: HashChangeEvent): string =>
  (newURL === window.location.href && window.history.state?.withNotes) || new URL(newURL).hash;
export const historyState = (): HistoryState => waitingUpdate()?.state ?? window.history.state ?? {};

/**
 * Updates the URL to match what the page shows, unless the reader has just navigated to another page.
 *
 * @param fields added to the history state, which several features share
 */
export function replaceUrl(address: string, fields: HistoryState = {}): void {
  const { href, hash } = new URL(address, currentUrl());
  if (!['', placeOf(hash)].includes(placeOf(window.location.hash))) return;
  const bare = withoutNotes(hash);
  write(href.slice(0, href.length - hash.length) + bare, { ...fields, withNotes: bare === hash ? undefined : hash });
}

/** Moves the notes of a link that was just opened out of the address bar. */
export function hideNotes(): void {
  const hash = currentHash();
  if (withoutNotes(hash) !== hash) replaceUrl(hash);
}

function write(url: string, fields: HistoryState): void {
  const before = historyState();
  if (url === currentUrl() && Object.keys(fields).every((name) => fields[name] === before[name])) return;
  waiting = { url, state: { ...before, ...fields }, replaces: window.location.href };
  const delay = restedAt - (BURST - 1) * INTERVAL_MS - performance.now();
  if (delay > 0) flushAfter(delay);
  else flush();
}

export const updateHistoryState = (fields: HistoryState): void => write(currentUrl(), fields);

interface NavigateOptions {
  /** Makes Back skip the current page. */
  readonly replace?: boolean;
  /** The history state of the new entry. */
  readonly state?: HistoryState;
}

/** Goes to another page. */
export function navigate(address: string, options: NavigateOptions = {}): void {
  const go = () => enter(address, options);
  if (address.startsWith('#') && needsNoteFilter(address)) loadNoteFilter(address).then(go, go);
  else go();
}

function enter(address: string, { replace = false, state }: NavigateOptions): void {
  flush();
  const bare = address.startsWith('#') ? publicHash(address) : address;
  if (bare === address) {
    window.location[replace ? 'replace' : 'assign'](address);
    if (state) updateHistoryState(state);
    return;
  }
  const oldURL = window.location.href;
  try {
    window.history[replace ? 'replaceState' : 'pushState']({ ...state, withNotes: address }, '', bare);
  } catch {
    // Safari's limit counts new entries too.
    setTimeout(() => enter(address, { replace, state }), 4 * INTERVAL_MS);
    return;
  }
  // `location` can't give an entry its state, and `history` fires no events.
  const moved = new HashChangeEvent('hashchange', { oldURL, newURL: window.location.href });
  queueMicrotask(() => {
    window.dispatchEvent(new PopStateEvent('popstate', { state: window.history.state }));
    window.dispatchEvent(moved);
  });
}

type Opener = Window & { raftariumOpened?: { readonly bare: string; readonly withNotes: string } };

/** Opens a hash in another window, which asks this one for the notes. */
export function openWindow(hash: string, name: string, features: string): Window | null {
  (window as Opener).raftariumOpened = { bare: withoutNotes(hash), withNotes: hash };
  return window.open(shareableUrl(hash), name, features);
}

function withOpenersNotes(hash: string): string {
  try {
    const opened = window.name ? (window.opener as Opener | null)?.raftariumOpened : undefined;
    return opened?.bare === hash ? opened.withNotes : hash;
  } catch {
    // Another site opened this window.
    return hash;
  }
}

/** Repeats the current history entry, unless it was only made for the file that's about to replace it. */
export function addHistoryEntry(): void {
  const { awaitsFile } = historyState();
  updateHistoryState({ awaitsFile: undefined });
  flush();
  try {
    if (!awaitsFile) window.history.pushState(historyState(), '', currentUrl());
  } catch {
    // Safari's limit counts new entries too. Undo still returns to the previous run.
  }
}

/** The page, chapter, puzzle, or challenge in a URL hash. For an anchor within the page, it's an empty string. */
function placeOf(hash: string): string {
  const route = parseRoute(hash);
  if (route?.page === 'story') return `story ${route.chapter}`;
  if (route?.page === 'puzzle') return `puzzle ${route.puzzle}`;
  return route?.page === 'challenge' ? `challenge ${route.challenge}` : (route?.page ?? '');
}

function flush(): void {
  const update = waitingUpdate();
  try {
    if (update !== null) {
      window.history.replaceState(update.state, '', update.url);
      restedAt = Math.max(restedAt, performance.now()) + INTERVAL_MS;
    }
    waiting = null;
  } catch {
    // Older versions of Safari have a lower limit.
    flushAfter(4 * INTERVAL_MS);
  }
}

function flushAfter(delay: number): void {
  clearTimeout(timer);
  timer = setTimeout(flush, delay);
  window.addEventListener('click', flushBeforeLink, true);
}

function flushBeforeLink({ target }: Event): void {
  if (target instanceof Element && target.closest('a[href]') !== null) flush();
}

export const linkTo = (label: string, address: string) => ({ label, address, go: () => navigate(address) });
