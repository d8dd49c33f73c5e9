/** Stores in sessionStorage what the URL can't hold: temporary branches, a comparison with a branch, and waiting actions. */

import { encodeAnyRun } from '../../engine/protocols/run-link';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { isRecord } from '../../engine/utils';
import { type AppState, type AppStore, branchesOf, type RunSession } from '../../store';
import { nameOf, newBranchId, temporaryBranchWith } from '../../store/branch-list';
import { type StorageArea, storedJson } from '../../store/browser-storage';
import { areRelated, isSameRun, isStartOf } from '../../store/run-relations';
import { followSavedBranches } from './follow-saved-branches';
import { parseTree, readRun, type StoredTree, serializeTree, type Tree } from './stored-tree';

/** The latest tree's fields are at the top level, and the other trees are in `earlier`, newest first. */
const stored = storedJson(
  'raftarium.branches',
  (saved): readonly StoredTree[] => {
    if (!isRecord(saved)) return [];
    const { version, earlier, ...latest } = saved;
    return [latest, ...(Array.isArray(earlier) ? earlier.filter(isRecord) : [])];
  },
  1,
);
/** How many runs keep their branches if none of them has bookmarks. */
const AUTOMATIC_TREES_MAX = 20;
/** Encoding the branches is slow, so the browser gets to paint the action first. */
const SAVE_DELAY_MS = 100;

const hasKept = ({ branches }: StoredTree): boolean => [branches].flat().some((one) => isRecord(one) && one.isKept);

/** Returns a test for whether a stored tree belongs with a session. */
function belongsWith(store: AppStore, session: RunSession): (tree: StoredTree) => boolean {
  const link = encodeAnyRun(session.run);
  return (tree) => {
    const open = readRun(store, tree);
    const isBranch = [tree.branches].flat().some((branch) => isRecord(branch) && branch.run === link);
    return isBranch || (open !== null && [session, ...session.branches].some((one) => areRelated(one, open)));
  };
}

/** Continues where the reader left this run. */
function resume(store: AppStore, { open, comparison, ...branches }: Tree): void {
  store.restoreBranches(branches);
  const { session, view } = store.getState();
  store.restoreFuture(open.seen);
  if (session.waiting.length === 0 && open.waiting.length > 0) store.restoreWaiting(open.waiting);
  const hasBranch = branchesOf(session).some(({ id }) => id === comparison?.branch);
  if (hasBranch && view.comparison === null && view.sideView === null) store.restoreComparison(comparison);
}

/** Adds the branches of a tree that the reader left in another run, which is now one more branch. */
function join(store: AppStore, { open, current, branches }: Tree): void {
  const { session } = store.getState();
  const opened = temporaryBranchWith(branches, session.run);
  const isSaved = session.saved.some(({ run }) => isSameRun(run, open.run));
  const isNeeded = !isSaved && (current !== null || !isStartOf(open.run, session.run));
  const left = isNeeded ? [{ ...open, ...(current ?? { id: newBranchId(), name: 'A', title: null }) }] : [];
  store.restoreBranches({
    branches: [...branches.filter((branch) => branch !== opened), ...left],
    current: opened ? nameOf(opened) : null,
    savedAs: null,
  });
  if (opened?.waiting.length && session.waiting.length === 0) store.restoreWaiting(opened.waiting);
}

/**
 * Restores the branches of this run and of related ones. They're saved whenever they change, the page is hidden, or the
 * run is left.
 *
 * @returns a function that saves once more and stops listening
 */
export function persistBranches(store: AppStore, storage: StorageArea = 'sessionStorage'): () => void {
  /** @param known an earlier state of this session, whose stored tree has nothing new */
  const restore = (known?: RunSession) => {
    const { session } = store.getState();
    if (isImportedRecording(session.trace)) return;
    const isKnown = known ? belongsWith(store, known) : () => false;
    for (const one of stored.load(storage).filter(belongsWith(store, session))) {
      const tree = isKnown(one) ? null : parseTree(store, one);
      if (tree !== null) (isSameRun(tree.open.run, session.run) ? resume : join)(store, tree);
    }
  };
  const saveState = (state: AppState) => {
    const { session, view, playback } = state;
    const { branches, savedAs, waiting } = session;
    // No URL leads back to a recording, so its branches couldn't be restored.
    if (isImportedRecording(session.trace)) return;
    const isRewound = session.undoable && session.run.actions.some(({ at }) => at > playback.time);
    const own = isRewound || branches.length + waiting.length > 0 || savedAs || view.comparison?.branch;
    const isReplaced = belongsWith(store, session);
    stored.update((trees) => {
      const others = trees.filter((one) => !isReplaced(one));
      if (!own && others.length === trees.length) return undefined;
      const all = own ? [serializeTree(state), ...others] : others;
      const [latest, ...earlier] = all.filter((one, i) => i < AUTOMATIC_TREES_MAX || hasKept(one));
      // `update` keeps the fields that are left out, and those would belong to another tree.
      const cleared = Object.fromEntries(Object.keys(trees[0] ?? {}).map((field) => [field, undefined]));
      return latest === undefined ? null : { ...cleared, ...latest, earlier };
    }, storage);
  };
  const save = () => saveState(store.getState());
  const stopFollowing = followSavedBranches(store);
  restore();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let shown = store.getState();
  const unsubscribe = store.subscribe((state) => {
    // A listener that changes the store makes it report one change twice, so this remembers the last state itself.
    const before = shown;
    shown = state;
    const [{ session }, { session: left }] = [state, before];
    // Let the store finish opening the run first.
    if (session.tree !== left.tree)
      queueMicrotask(() => {
        saveState(before);
        restore();
      });
    else if (session.scenario !== left.scenario) restore(left);
    if (session.branches !== left.branches) {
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
    stopFollowing();
  };
}
