/** Stores in sessionStorage what the URL can't hold: temporary branches, a comparison with a branch, and waiting actions. */

import { encodeAnyRun } from '../../engine/protocols/run-link';
import { SECOND } from '../../engine/sim';
import { extendTrace, isImportedRecording } from '../../engine/trace/trace-operations';
import { isRecord } from '../../engine/utils';
import type { AppState, AppStore, RunBranch } from '../../store';
import type { RunSession } from '../../store/app-state';
import { type StorageArea, storedJson } from '../../store/browser-storage';
import { rescueBookmarks } from './rescue-bookmarks';
import {
  parseBranches,
  readComparison,
  readInstant,
  readName,
  readQueue,
  type StoredTree,
  serializeBranches,
} from './stored-tree';

/** The latest tree's fields are at the top level, and the other trees are in `earlier`, newest first. */
const stored = storedJson(
  'raftarium.branches',
  (saved): readonly StoredTree[] => {
    if (!isRecord(saved)) return [];
    const { run, current, branches, queue, compared, seen, earlier } = saved;
    return [
      { run, current, branches, queue, compared, seen },
      ...(Array.isArray(earlier) ? earlier.filter(isRecord) : []),
    ];
  },
  1,
);
/** How many runs keep their branches if none of them has bookmarks or a title. */
const AUTOMATIC_TREES_MAX = 20;
/** Encoding the branches is slow, so the browser gets to paint the action first. */
const SAVE_DELAY_MS = 100;
/** How far ahead a restored run is simulated, which blocks the page. */
const RESTORED_FUTURE_MAX = 60 * SECOND;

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
        return saved === null ? [] : { json, saved, one };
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
    const { one: latest } = related[0];
    if (own || latest.run !== link) return;
    // The timeline only shows what has been simulated, so the actions after a rewind would look lost.
    if (store.goal() === null) {
      extendTrace(trace, Math.min(readInstant(latest.seen), store.time() + RESTORED_FUTURE_MAX));
      store.seek(store.time());
    }
    const { session, view } = store.getState();
    const comparison = readComparison(latest.compared, session);
    if (comparison !== null && view.comparison === null && view.sideView === null) store.restoreComparison(comparison);
    const queue = readQueue(latest.queue);
    if (queue)
      import('./restore-queue').then(
        ({ restoreQueue }) => {
          const now = store.getState().session;
          if (now.run === run && now.waiting.length === 0) restoreQueue(store, queue);
        },
        () => undefined,
      );
  };
  const saveSession = ({ session, view, playback }: AppState) => {
    const { tree, branches, current, waiting } = session;
    const isRewound = session.undoable && session.run.actions.some(({ at }) => at > playback.time);
    const own = isRewound || branches.length + waiting.length > 0 || current?.isKept || view.comparison?.branch;
    // No URL leads back to a recording, so its branches couldn't be restored.
    if (isImportedRecording(session.trace) || !(own || storedAs.has(tree))) return;
    const added = own ? [serializeBranches(encodeAnyRun(session.run), session, view.comparison)] : [];
    const isSaved = stored.update((trees) => {
      const all = [...added, ...trees.filter((one) => !storedAs.get(tree)?.includes(JSON.stringify(one)))];
      const [latest, ...earlier] = all.filter((one, i) => i < AUTOMATIC_TREES_MAX || hasKept(one));
      // `update` keeps the fields that are left out, and those would belong to another tree.
      return latest === undefined
        ? null
        : { queue: undefined, compared: undefined, seen: undefined, ...latest, earlier };
    }, storage);
    if (isSaved)
      storedAs.set(
        tree,
        added.map((one) => JSON.stringify(one)),
      );
  };
  const save = () => saveSession(store.getState());
  restore();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const unsubscribe = store.subscribe((state, before) => {
    rescueBookmarks(store, state, before);
    const [{ session }, { session: left }] = [state, before];
    // Let the store finish opening the run first.
    if (session.tree !== left.tree)
      queueMicrotask(() => {
        saveSession(before);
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
