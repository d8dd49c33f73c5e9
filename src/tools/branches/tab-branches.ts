/** Stores temporary branches and waiting actions in sessionStorage, because the URL only holds the current run. */

import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { type AnyRun, earliestDivergenceTime, lastActionTime } from '../../engine/sim';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { isRecord } from '../../engine/utils';
import {
  type AppStore,
  BRANCH_TITLE_MAX,
  type BranchName,
  newlyOpened,
  type QueuedAction,
  type RunBranch,
  type SessionBranches,
} from '../../store';
import type { RunSession } from '../../store/app-state';
import { type StorageArea, storedJson } from '../../store/browser-storage';
import { rescueBookmarks } from './rescue-bookmarks';

/** One run's branches as they're stored. `run` is the current one, encoded as in a link. */
type StoredTree = Readonly<Record<string, unknown>>;

/** The latest tree's fields are at the top level, and the other trees are in `earlier`, newest first. */
const stored = storedJson(
  'raftarium.branches',
  (saved): readonly StoredTree[] => {
    if (!isRecord(saved)) return [];
    const { run, current, branches, queue, earlier } = saved;
    return [{ run, current, branches, queue }, ...(Array.isArray(earlier) ? earlier.filter(isRecord) : [])];
  },
  1,
);
/** How many runs keep their branches if none of them has bookmarks or a title. */
const AUTOMATIC_TREES_MAX = 20;
/** Encoding the branches is slow, so the browser gets to paint the action first. */
const SAVE_DELAY_MS = 100;
const NAME = /^[A-Z]{1,4}$/;

/** The JSON of the stored trees that each open tree replaces. A `run` can't identify them, because two trees may share one. */
const storedAs = new WeakMap<RunSession['tree'], readonly string[]>();

const isKept = (name: unknown): boolean => readName(name)?.isKept === true;

const hasKept = ({ current, branches }: StoredTree): boolean => [current, branches].flat().some(isKept);

/**
 * Restores the branches saved with this run. They're saved whenever they change, the page is hidden, or the run is
 * left.
 *
 * @returns a function that saves once more and stops listening
 */
export function persistBranches(store: AppStore, storage: StorageArea = 'sessionStorage'): () => void {
  const restore = () => {
    const { run, trace, tree, branches, current } = store.getState().session;
    if (isImportedRecording(trace)) return;
    const own = storedAs.get(tree);
    const link = encodeAnyRun(run);
    // The reader can reach one run in several ways, and keep branches each time.
    const related = stored
      .load(storage)
      .filter((one) => one.run === link || hasKept(one))
      .toSorted((a, b) => Number(b.run === link) - Number(a.run === link))
      .flatMap((one) => {
        const json = JSON.stringify(one);
        const saved = own?.includes(json) ? null : parseBranches(one, run);
        return saved === null ? [] : { json, saved, queue: one.run === link ? readQueue(one.queue) : undefined };
      });
    if (related.length === 0) return;
    storedAs.set(tree, [...(own ?? []), ...related.map(({ json }) => json)]);
    const [base, ...others] = [...(own ? [{ branches, current }] : []), ...related.map(({ saved }) => saved)];
    const added = own ? [] : [...branches];
    const keyOf = ({ run, title }: RunBranch) => `${encodeAnyRun(run)}${title ?? ''}`;
    const known = new Set([link, ...base.branches.map(keyOf), ...added.map(keyOf)]);
    for (const branch of others.flatMap((other) => other.branches)) {
      const key = keyOf(branch);
      if (!known.has(key)) added.push(branch);
      known.add(key);
    }
    store.restoreBranches(base, added);
    const { queue } = related[0];
    if (queue && !own)
      import('./restore-queue').then(
        ({ restoreQueue }) => {
          const now = store.getState().session;
          if (now.run === run && now.waiting.length === 0) restoreQueue(store, queue);
        },
        () => undefined,
      );
  };
  const saveSession = (session: RunSession) => {
    const { tree, branches, current, waiting } = session;
    const own = branches.length + waiting.length > 0 || current?.isKept;
    // No URL leads back to a recording, so its branches couldn't be restored.
    if (isImportedRecording(session.trace) || !(own || storedAs.has(tree))) return;
    const added = own ? [serializeBranches(encodeAnyRun(session.run), session)] : [];
    const isSaved = stored.update((trees) => {
      const all = [...added, ...trees.filter((one) => !storedAs.get(tree)?.includes(JSON.stringify(one)))];
      const [latest, ...earlier] = all.filter((one, i) => i < AUTOMATIC_TREES_MAX || hasKept(one));
      return latest === undefined ? null : { ...latest, queue: latest.queue, earlier };
    }, storage);
    if (isSaved)
      storedAs.set(
        tree,
        added.map((one) => JSON.stringify(one)),
      );
  };
  const save = () => saveSession(store.getState().session);
  restore();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const unsubscribe = store.subscribe((state, before) => {
    rescueBookmarks(store, state, before);
    const [{ session }, { session: left }] = [state, before];
    // Let the store finish opening the run first.
    if (session.tree !== left.tree)
      queueMicrotask(() => {
        saveSession(left);
        const { current, tree } = store.getState().session;
        if (current === null || storedAs.has(tree)) restore();
      });
    else if (session.branches !== left.branches) {
      clearTimeout(timer);
      timer = setTimeout(save, SAVE_DELAY_MS);
    }
  });
  // Phones may close a hidden page without further events.
  const leaving = ['pagehide', 'visibilitychange'];
  for (const event of leaving) window.addEventListener(event, save);
  return () => {
    unsubscribe();
    clearTimeout(timer);
    for (const event of leaving) window.removeEventListener(event, save);
    save();
  };
}

/** @param run the current run, encoded as in a link */
export function serializeBranches(run: string, { branches, current, waiting }: RunSession): StoredTree {
  return {
    run,
    current,
    branches: branches.map(({ waiting, group, client, ...branch }) => ({
      ...branch,
      queue: branch.queue ?? waiting,
      // Bookmarks are the reader's work too.
      isKept: branch.isKept || branch.run.bookmarks !== undefined,
      run: encodeAnyRun(branch.run),
    })),
    queue: waiting,
  };
}

/**
 * The valid branches of a stored tree, or null if this run isn't part of it. The run may also be the start of one of
 * them, as when the reader opens their original link again. The run that they left is then one more branch.
 */
export function parseBranches(saved: unknown, run: AnyRun): SessionBranches | null {
  if (!isRecord(saved) || !Array.isArray(saved.branches)) return null;
  const branches = saved.branches.flatMap((branch) => readBranch(branch) ?? []);
  if (saved.run === encodeAnyRun(run)) return { branches, current: readName(saved.current) };
  const left = readBranch({ ...readName(saved.current), run: saved.run, leftAt: 0, seen: 0 });
  const all = left === null ? branches : [...branches, { ...left, leftAt: lastActionTime(left.run) }];
  const isStartOf = (branch: RunBranch) => earliestDivergenceTime(branch.run, run) > lastActionTime(run);
  return all.some(({ isKept }) => isKept) && all.some(isStartOf) ? { branches: all, current: null } : null;
}

function readBranch(value: unknown): RunBranch | null {
  const name = readName(value);
  if (name === null || !isRecord(value) || typeof value.run !== 'string') return null;
  const scenario = typeof value.scenario === 'string' ? value.scenario : null;
  const run = decodeAnyRun(value.run);
  return run.ok
    ? {
        ...name,
        ...newlyOpened(run.value, scenario),
        leftAt: readInstant(value.leftAt),
        seen: readInstant(value.seen),
        queue: readQueue(value.queue),
      }
    : null;
}

/** The store validates each action when its turn comes. */
const readQueue = (value: unknown) =>
  Array.isArray(value) && value.length > 0 && value.every((one) => isCount(one?.group, RUN_LIMITS.groups))
    ? (value as QueuedAction[])
    : undefined;

function readName(value: unknown): BranchName | null {
  if (!isRecord(value)) return null;
  const { id, name, title } = value;
  if (!isCount(id, 1_000_000) || typeof name !== 'string' || !NAME.test(name)) return null;
  const isNamed = typeof title === 'string';
  return {
    id,
    name,
    title: isNamed ? title.slice(0, BRANCH_TITLE_MAX) : null,
    isKept: isNamed || value.isKept === true,
  };
}

/** Playback can stop between two microseconds. A bad time only affects where a branch opens, so it's no reason to drop one. */
function readInstant(value: unknown): number {
  const whole = typeof value === 'number' ? Math.floor(value) : null;
  return isCount(whole, RUN_LIMITS.time) ? whole : 0;
}

const isCount = (value: unknown, most: number): value is number =>
  Number.isInteger(value) && Number(value) >= 0 && Number(value) <= most;
