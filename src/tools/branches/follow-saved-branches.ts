/** Connects a store to the saved branches. It learns about its run's branches, and updates the one that follows it. */
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { type AppStore, newlyOpened, type RunSession, type SavedRunBranch } from '../../store';
import { areRelated } from '../../store/run-relations';
import {
  findSavedBranch,
  putSavedBranch,
  removeSavedBranch,
  savedBranches,
  toSavedBranch,
} from '../../store/saved-branches';
import { restoreQueue } from './restore-queue';

function relatedBranches(store: AppStore): SavedRunBranch[] {
  const { session } = store.getState();
  if (isImportedRecording(session.trace)) return [];
  const stored = savedBranches.getSaved().branches;
  return savedBranches.get().branches.flatMap(({ queue, link, ...branch }) => {
    const run = decodeAnyRun(link);
    if (!run.ok || !areRelated(session, { ...branch, run: run.value })) return [];
    const isStored = stored.some((one) => one.id === branch.id && one.link === link);
    return { ...newlyOpened(run.value), ...branch, waiting: restoreQueue(store, queue), seen: branch.leftAt, isStored };
  });
}

/** Whether the run has bookmarks that no other saved branch has with it. */
function needsSaving({ run, savedAs }: RunSession): boolean {
  const link = run.bookmarks && encodeAnyRun(run);
  return link !== undefined && !savedBranches.get().branches.some((one) => one.id !== savedAs && one.link === link);
}

/** Whether the run may still overwrite its saved branch. The reader or another tab may have edited or deleted it. */
function ownsSavedBranch(session: RunSession): boolean {
  const branch = findSavedBranch(session.savedAs);
  return branch === undefined ? !needsSaving(session) : branch.link === encodeAnyRun(session.run);
}

/** @returns a function that stops it */
export function followSavedBranches(store: AppStore): () => void {
  const read = () => {
    const { session } = store.getState();
    store.setSavedBranches(
      relatedBranches(store),
      session.savedAs && ownsSavedBranch(session) ? session.savedAs : null,
    );
  };
  const write = () => {
    const { session } = store.getState();
    const { savedAs } = session;
    if (savedAs === null) return;
    const branch = findSavedBranch(savedAs);
    const { title, isAutomatic } = branch ?? { title: null, isAutomatic: true };
    if (!isAutomatic || needsSaving(session))
      putSavedBranch({ ...toSavedBranch(session, store.time(), savedAs), title, isAutomatic }, false);
    else if (branch) removeSavedBranch(savedAs);
  };
  // The reader may have added a bookmark while this code was loading.
  write();
  read();
  const endings = [
    savedBranches.subscribe(read),
    store.subscribe(({ session }, { session: before }) => {
      if (session.run !== before.run || session.waiting !== before.waiting) write();
      else if (session.savedAs !== null && session.savedAs !== before.savedAs) read();
      if (session.tree !== before.tree || session.scenario !== before.scenario) read();
    }),
  ];
  return () => {
    for (const end of endings) end();
    store.setSavedBranches(store.getState().session.saved, null);
  };
}
