/**
 * Owns the branches that the reader saved on purpose. They're outside the session, so Undo, Back, and closing the tab
 * can't take one away. Opening one makes a copy, so acting on it doesn't change it either.
 */

import { encodeAnyRun } from '../engine/protocols/run-link';
import type { Microseconds } from '../engine/sim';
import { isRecord } from '../engine/utils';
import { type BranchName, type QueuedAction, queueOf, type RunBranch } from './app-state';
import type { AppStore } from './app-store';
import { repeatSaveWarning } from './failed-saves';
import { storedRecord } from './stored-record';

/** Its `id` is the time of saving, in milliseconds since 1970, and its `name` is a number. */
export interface SavedBranch extends BranchName {
  /** The run, encoded as in a link, because it can't be read until its protocol has loaded. */
  readonly link: string;
  readonly scenario: string | null;
  readonly group: number;
  readonly leftAt: Microseconds;
  /** The actions that were waiting for a leader, which a link doesn't include. */
  readonly queue: readonly QueuedAction[];
}

const isSavedBranch = (value: unknown): value is SavedBranch =>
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
export function putSavedBranch(branch: SavedBranch): boolean {
  const isStored = savedBranches.change(({ branches }) => ({
    branches: [...branches.filter(({ id }) => id !== branch.id), branch].sort((a, b) => a.id - b.id),
  }));
  if (!isStored) repeatSaveWarning();
  return isStored;
}

export function newSavedBranch(branch: Omit<RunBranch, keyof BranchName | 'seen'>): SavedBranch {
  const { run, scenario, group, leftAt } = branch;
  const { id = 0, name } = savedBranches.get().branches.at(-1) ?? {};
  return {
    id: Math.max(Date.now(), id + 1),
    name: String((Number(name) || 0) + 1),
    title: null,
    link: encodeAnyRun(run),
    scenario,
    group,
    leftAt: Math.floor(leftAt),
    queue: queueOf(branch),
  };
}

/** Saves the current run as a branch and continues. */
export function branchHere(store: AppStore, session = store.getState().session, leftAt = store.time()): void {
  const branch = newSavedBranch({ ...session, leftAt });
  if (putSavedBranch(branch)) store.notify({ type: 'branchMade', name: branch.name });
}
