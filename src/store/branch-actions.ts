/** Saving, naming and deleting branches. Each change can be undone. */
import type { RunBranch, SavedBranches } from './app-state';
import { changeSession, nextBranchName, sessionWithRunAsBranch } from './session-actions';
import { patchAppState, type StoreInternals, showNotice } from './store-internals';

/** The longest title, in characters. */
const TITLE_MAX = 60;

/** Saves the current run as a branch and continues. */
export function saveAsBranch(core: StoreInternals): void {
  const saved = sessionWithRunAsBranch(core, true);
  const { id, name } = saved.branches[saved.branches.length - 1];
  changeSession(core, saved);
  showNotice(core, { type: 'branchMade', branch: id, name });
}

/** Replaces the branches with saved ones. The `added` ones come after them, with new letters. */
export function restoreBranches(
  core: StoreInternals,
  { branches, current }: SavedBranches,
  added: readonly RunBranch[],
): void {
  patchAppState(core, 'session', { branches, current });
  patchAppState(core, 'session', {
    current: current ?? nextBranchName(core),
    branches: [
      ...branches,
      ...added.map((branch) => ({ ...branch, ...nextBranchName(core), title: branch.title, isKept: branch.isKept })),
    ],
  });
}

/** Sets the title of a branch. With null or an empty title, the branch goes by its letter again. */
export function renameBranch(core: StoreInternals, id: number, title: string | null): void {
  const { branches } = core.state.getState().session;
  const next = title?.replaceAll(/\s+/g, ' ').trim().slice(0, TITLE_MAX) || null;
  if (branches.find((branch) => branch.id === id)?.title === next) return;
  changeSession(core, {
    branches: branches.map((branch) => (branch.id === id ? { ...branch, title: next, isKept: true } : branch)),
  });
}

export function deleteBranch(core: StoreInternals, id: number): void {
  const { session } = core.state.getState();
  const gone = session.branches.find((branch) => branch.id === id);
  if (gone === undefined) return;
  changeSession(core, { branches: session.branches.filter((branch) => branch !== gone) });
  showNotice(core, { type: 'branchDeleted', branch: gone });
}
