/**
 * A browser keeps separate storage for `localhost` and `127.0.0.1`. The command line's page lives at `127.0.0.1`, and
 * this brings over whatever was saved under `localhost`, where nothing is deleted. A frame would get yet another
 * storage, so the tab itself goes there and back, and the server carries the work.
 */
import { openProgressFile, progressFileText } from '../../activities/progress/progress-file';
import { parseJson } from '../../engine/utils';
import { browserStorage, loadText, storedJson, storeText } from '../../store/browser-storage';
import { putSavedBranch, type SavedBranch, savedBranches } from '../../store/saved-branches';
import { LECTURES_KEY } from '../../store/stored-keys';

/** Holds the digest of the work that was last brought over, so that something deleted since then doesn't come back. */
const MOVED_KEY = 'raftarium.moved';

/** Undefined if the stored lectures aren't a list, in which case they're left alone. */
const recordsOf = (saved: unknown): ({ readonly changed?: number } | null)[] | undefined =>
  saved === null ? [] : Array.isArray(saved) ? saved : undefined;

const lectures = storedJson(LECTURES_KEY, recordsOf);

export interface Work {
  readonly stored: Readonly<Record<string, string>>;
  readonly progress: string;
  readonly branches: readonly SavedBranch[];
}

/** Takes the next step of the trip. Resolves to whether the tab is leaving this page. */
export async function moveWork(): Promise<boolean> {
  const { hostname, pathname, search, port, hash } = window.location;
  const go = (host: string, path: string) => {
    window.location.replace(`http://${host}:${port}/${path}${hash}`);
    return true;
  };
  if (hostname === 'localhost') {
    const response = await fetch('move', { method: 'POST', body: JSON.stringify(savedWork()) });
    return response.ok && go('127.0.0.1', `move${search ? `${search}&` : '?'}ticket=${await response.text()}`);
  }
  const [, query, ticket] = /^(.*)[?&]ticket=([\w-]+)$/.exec(search) ?? [];
  if (ticket === undefined) {
    if (loadText(MOVED_KEY) === null && storeText(MOVED_KEY, '')) return go('localhost', `move${search}`);
    return pathname === '/move' && go(hostname, search);
  }
  const response = await fetch(`move/${ticket}`);
  // Work that doesn't fit here stays within reach, because `index.html` never sets out on this trip.
  if (response.ok && !(await addWork(await response.json()))) return go('localhost', `index.html${query}`);
  return go(hostname, query);
}

export function savedWork(): Work {
  const keys = Object.keys(browserStorage('localStorage') ?? {}).filter((key) => key.startsWith('raftarium.'));
  const stored = Object.fromEntries(keys.sort().map((key) => [key, loadText(key) ?? '']));
  return { stored, progress: progressFileText(), branches: savedBranches.get().branches };
}

/** Adds the work to what's saved here. Resolves to whether all of it fit. */
export async function addWork({ stored, progress, branches }: Work): Promise<boolean> {
  const bytes = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(JSON.stringify(stored)));
  const digest = new Uint32Array(bytes).join();
  if (Object.keys(stored).length === 0 || loadText(MOVED_KEY) === digest) return storeText(MOVED_KEY, digest);
  const theirs = recordsOf(parseJson(stored[LECTURES_KEY] ?? '[]')) ?? [];
  return (
    Object.entries(stored).every(([key, text]) => loadText(key) !== null || storeText(key, text)) &&
    // Reading the lectures keeps the first one with each ID, so the latest edit wins.
    lectures.update((own) => own && [...own, ...theirs].sort((a, b) => (b?.changed ?? 0) - (a?.changed ?? 0))) &&
    branches.every(putSavedBranch) &&
    openProgressFile(progress) === 'opened' &&
    storeText(MOVED_KEY, digest)
  );
}
