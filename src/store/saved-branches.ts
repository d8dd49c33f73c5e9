/**
 * Owns the branches that the reader created, named, or bookmarked. They're outside the session, so Undo, Back, and
 * closing the tab can't take one away. Opening one makes a copy, so acting on it doesn't change it either.
 */

import { encodeAnyRun } from '../engine/protocols/run-link';
import type { Microseconds } from '../engine/sim';
import { isRecord } from '../engine/utils';
import type { BranchName, OpenRun, QueuedAction } from './app-state';
import type { AppStore } from './app-store';
import { newBranchId } from './branch-list';
import { onStorageChange, storedJson } from './browser-storage';
import { repeatSaveWarning } from './failed-saves';
import { protectSavedWork } from './lasting-storage';
import { unsavedItems } from './unsaved-items';

/** Its `name` is a number. */
export interface SavedBranch extends BranchName {
  /** The run, encoded as in a link, because it can't be read until its protocol has loaded. */
  readonly link: string;
  readonly scenario: string | null;
  readonly group: number;
  readonly leftAt: Microseconds;
  /** The actions that were waiting for a leader, which a link doesn't include. */
  readonly queue: readonly QueuedAction[];
  /** Whether it was saved for its bookmarks, in which case editing them updates it. */
  readonly isAutomatic?: boolean;
}

export const isSavedBranch = (value: unknown): value is SavedBranch =>
  isRecord(value) &&
  Array.isArray(value.queue) &&
  value.queue.every(isRecord) &&
  [value.id, value.group, value.leftAt].every((count) => Number.isSafeInteger(count) && Number(count) >= 0) &&
  [value.name, value.link].every((text) => typeof text === 'string') &&
  [value.title, value.scenario].every((text) => text === null || typeof text === 'string');

const KEY = 'raftarium.saved-branches';

const stored = storedJson(
  KEY,
  (saved): { readonly branches: readonly SavedBranch[] } => ({
    branches: isRecord(saved) && Array.isArray(saved.branches) ? saved.branches.filter(isSavedBranch) : [],
  }),
  1,
);
const unsaved = unsavedItems<SavedBranch>();
const oldestFirst = (branches: readonly SavedBranch[]) => ({ branches: branches.toSorted((a, b) => a.id - b.id) });
const load = () => oldestFirst(unsaved.appliedTo(stored.load().branches));

const listeners = new Set<() => void>();
let current: ReturnType<typeof load> | undefined;
let stopFollowing: (() => void) | undefined;

function refresh(): void {
  current = undefined;
  for (const listener of listeners) listener();
}

export const savedBranches = {
  get(): { readonly branches: readonly SavedBranch[] } {
    stopFollowing ??= onStorageChange(KEY, refresh);
    current ??= load();
    return current;
  },
  /** The branches without any changes that exist only in memory. */
  getSaved: () => stored.load(),
  subscribe(listener: () => void): () => void {
    listeners.add(listener);
    return () => listeners.delete(listener);
  },
  /** Forgets what's in memory, as closing the page does. */
  close(): void {
    stopFollowing?.();
    [current, stopFollowing] = [undefined, undefined];
    unsaved.forget();
  },
};

/** Returns whether the browser stored the change. */
function changeBranches(change: (branches: readonly SavedBranch[]) => readonly SavedBranch[]): boolean {
  const { isSaved } = unsaved.change(stored.load().branches, change, (all) => stored.update(() => oldestFirst(all)));
  refresh();
  return isSaved;
}

/** Adds a branch, or replaces the one with its ID. Returns whether the browser stored it. */
export function putSavedBranch(branch: SavedBranch, isAskedFor = true): boolean {
  const isStored = changeBranches((branches) => [...branches.filter(({ id }) => id !== branch.id), branch]);
  // Saving after each action or keystroke mustn't bring back a warning that the reader has dismissed.
  if (!isStored && isAskedFor) repeatSaveWarning();
  if (isStored && isAskedFor) protectSavedWork();
  return isStored;
}

const highestNumber = (branches: readonly SavedBranch[]) =>
  branches.reduce((highest, { name }) => Math.max(highest, Number(name) || 0), 0);

const contentsOf = ({ title, link, scenario, group, leftAt, queue }: SavedBranch) =>
  JSON.stringify([title, link, scenario, group, leftAt, queue]);

/**
 * Adds the branches that differ from every saved one. Each keeps its ID and its name if they're free. Returns whether
 * all branches are stored.
 */
export function addSavedBranches(others: readonly SavedBranch[]): boolean {
  changeBranches((branches) => {
    const known = new Set(branches.map(contentsOf));
    const [ids, names] = [new Set(branches.map(({ id }) => id)), new Set(branches.map(({ name }) => name))];
    const missing = oldestFirst(others.filter((one) => !known.has(contentsOf(one)))).branches;
    let [id, number] = [0, highestNumber([...branches, ...missing])];
    const added = missing.map((other) => {
      // An ID is also the branch's date, so it changes as little as possible.
      id = Math.max(id, other.id);
      while (ids.has(id)) id++;
      const name = names.has(other.name) ? String(++number) : other.name;
      ids.add(id);
      names.add(name);
      return { ...other, id, name };
    });
    return [...branches, ...added];
  });
  return !unsaved.has();
}

export const removeSavedBranch = (id: number): boolean =>
  changeBranches((branches) => branches.filter((branch) => branch.id !== id));

export const findSavedBranch = (id: number | null): SavedBranch | undefined =>
  savedBranches.get().branches.find((branch) => branch.id === id);

export function toSavedBranch(
  { run, scenario, group, waiting }: OpenRun,
  leftAt: Microseconds,
  id: number,
): SavedBranch {
  return {
    id,
    name: findSavedBranch(id)?.name ?? String(highestNumber(savedBranches.get().branches) + 1),
    title: null,
    link: encodeAnyRun(run),
    scenario,
    group,
    leftAt: Math.floor(leftAt),
    queue: waiting.map(({ isReady, perform, ...action }) => action),
  };
}

/** Saves the current run as a branch and continues. */
export function branchHere(store: AppStore, session = store.getState().session, leftAt = store.time()): void {
  const branch = toSavedBranch(session, leftAt, newBranchId());
  if (putSavedBranch(branch)) store.notify({ type: 'branchMade', name: branch.name });
}
