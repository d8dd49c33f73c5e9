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
import { repeatSaveWarning } from './failed-saves';
import { storedRecord } from './stored-record';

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

export const savedBranches = storedRecord(
  'raftarium.saved-branches',
  (saved): { readonly branches: readonly SavedBranch[] } => ({
    branches: isRecord(saved) && Array.isArray(saved.branches) ? saved.branches.filter(isSavedBranch) : [],
  }),
  1,
);

/** Adds a branch, or replaces the one with its ID. Returns whether the browser stored it. */
export function putSavedBranch(branch: SavedBranch, isAskedFor = true): boolean {
  const isStored = savedBranches.change(({ branches }) => ({
    branches: [...branches.filter(({ id }) => id !== branch.id), branch].sort((a, b) => a.id - b.id),
  }));
  // Saving after each action or keystroke mustn't bring back a warning that the reader has dismissed.
  if (!isStored && isAskedFor) repeatSaveWarning();
  return isStored;
}

const nextName = (branches: readonly SavedBranch[]) =>
  String(Math.max(0, ...branches.map(({ name }) => Number(name) || 0)) + 1);

const contentsOf = ({ title, link, scenario, group, leftAt, queue }: SavedBranch) =>
  JSON.stringify([title, link, scenario, group, leftAt, queue]);

/** Adds the branches that differ from every saved one. Each keeps its ID and its name if they're free. */
export const addSavedBranches = (others: readonly SavedBranch[]): boolean =>
  savedBranches.change(({ branches }) => {
    const [all, known] = [[...branches], new Set(branches.map(contentsOf))];
    for (const other of others.filter((one) => !known.has(contentsOf(one)))) {
      let { id } = other;
      // An ID is also the branch's date, so it changes as little as possible.
      while (all.some((one) => one.id === id)) id++;
      all.push({ ...other, id, name: all.some(({ name }) => name === other.name) ? nextName(all) : other.name });
    }
    return { branches: all.sort((a, b) => a.id - b.id) };
  });

export const removeSavedBranch = (id: number): boolean =>
  savedBranches.change(({ branches }) => ({ branches: branches.filter((branch) => branch.id !== id) }));

export const findSavedBranch = (id: number | null): SavedBranch | undefined =>
  savedBranches.get().branches.find((branch) => branch.id === id);

export function toSavedBranch(
  { run, scenario, group, waiting }: OpenRun,
  leftAt: Microseconds,
  id: number,
): SavedBranch {
  return {
    id,
    name: findSavedBranch(id)?.name ?? nextName(savedBranches.get().branches),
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
