/** Restoring and deleting branches, and learning about the saved ones. */
import type { BranchName, RunSession, SessionBranches } from './app-state';
import { hasSameContents, newBranchId, nextBranchName } from './branch-list';
import { changeSession, undoStackWithCurrent } from './session-actions';
import { patchAppState, type StoreInternals, showNotice } from './store-internals';

/** Adds the stored branches that the session doesn't have. One gets new letters if its own are taken. */
export function restoreBranches(core: StoreInternals, stored: SessionBranches): void {
  const { session } = core.state.getState();
  const names = [session.current ?? [], session.branches].flat();
  const isKnown = ({ id }: BranchName) => [...names, ...session.saved].some((known) => known.id === id);
  const named = <Name extends BranchName>(branch: Name): Name => {
    let { name } = branch;
    while (names.some((known) => known.name === name)) name = nextBranchName(core).name;
    names.push({ ...branch, name });
    return { ...branch, name };
  };
  const current = session.current ?? (stored.current && !isKnown(stored.current) ? named(stored.current) : null);
  const branches = [...session.branches];
  for (const branch of stored.branches) {
    const isCopy = branches.some((known) => known.title === branch.title && hasSameContents(known, branch));
    if (!isKnown(branch) && !isCopy) branches.push(named(branch));
  }
  patchAppState(core, 'session', { branches, current, savedAs: session.savedAs ?? stored.savedAs });
}

/** A temporary branch keeps its ID when it's saved, so the saved one takes its place. */
export function setSavedBranches(core: StoreInternals, saved: RunSession['saved'], savedAs: number | null): void {
  const { branches, current } = core.state.getState().session;
  patchAppState(core, 'session', {
    saved,
    savedAs,
    current: saved.some(({ id }) => id === current?.id) ? null : current,
    branches: branches.flatMap((branch) => {
      const twin = saved.find(({ id, isStored }) => isStored && id === branch.id);
      if (twin === undefined) return branch;
      // A duplicate of this tab starts with the same branches, and may save one after either tab has changed it.
      return hasSameContents(twin, branch) ? [] : { ...branch, id: newBranchId() };
    }),
  });
}

/** @param onUndo brings back a saved branch, which the session doesn't own */
export function deleteBranch(core: StoreInternals, branch: BranchName, onUndo?: () => void): void {
  const { session } = core.state.getState();
  const index = session.branches.findIndex(({ id }) => id === branch.id);
  core.past = undoStackWithCurrent(core, () => {
    onUndo?.();
    const { branches } = core.state.getState().session;
    patchAppState(core, 'session', {
      branches: index < 0 ? branches : branches.toSpliced(index, 0, session.branches[index]),
      undoable: session.undoable,
    });
    showNotice(core, { type: 'branchRestored', branch });
  });
  changeSession(core, { branches: session.branches.filter(({ id }) => id !== branch.id) }, true);
  showNotice(core, { type: 'branchDeleted', branch });
}
