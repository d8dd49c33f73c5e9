/** Restoring and deleting branches. */
import type { BranchName, RunBranch, SessionBranches } from './app-state';
import { changeSession, nextBranchName, undoStackWithCurrent, withLaterBranches } from './session-actions';
import { patchAppState, type StoreInternals, showNotice } from './store-internals';

/** Replaces the branches with stored ones. The `added` ones come after them, with new letters. */
export function restoreBranches(
  core: StoreInternals,
  { branches, current }: SessionBranches,
  added: readonly RunBranch[],
): void {
  patchAppState(core, 'session', { branches, current });
  patchAppState(core, 'session', {
    branches: [
      ...branches,
      ...added.map((branch) => ({ ...branch, ...nextBranchName(core), title: branch.title, isKept: branch.isKept })),
    ],
  });
}

/** @param onUndo brings back a saved branch, which isn't part of the session */
export function deleteBranch(core: StoreInternals, branch: BranchName, onUndo?: () => void): void {
  const { session, view } = core.state.getState();
  if (view.comparison?.branch?.id === branch.id) patchAppState(core, 'view', { comparison: null });
  core.past = undoStackWithCurrent(core, () => {
    onUndo?.();
    const branches = withLaterBranches(session, core.state.getState().session);
    patchAppState(core, 'session', { branches, undoable: session.undoable });
    showNotice(core, { type: 'branchRestored', branch });
  });
  changeSession(core, { branches: session.branches.filter(({ id }) => id !== branch.id) }, true);
  showNotice(core, { type: 'branchDeleted', branch });
}
