/** Saves the branches in the tab's session storage, because the URL only identifies the current run. */

import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { isRecord } from '../../engine/utils';
import { type AppStore, type BranchName, newlyOpened, type RunBranch, type SavedBranches } from '../../store';
import type { RunSession } from '../../store/app-state';
import { type StorageArea, storedJson } from '../../store/browser-storage';
import { preloadForAddress } from '../../store/loading/preload-for-address';

const stored = storedJson('raftarium.branches', (saved) => saved, 1);
/** The same limit as the store's `BRANCHES_MAX`. */
const MAX_BRANCHES = 50;
/** The format of a branch's name. `TITLE` is the maximum length of its title. */
const NAME = /^[A-Z]{1,4}$/;
const TITLE = 60;

/**
 * Restores the branches saved with this run, and saves them whenever the page is hidden or the run is left.
 *
 * @returns a function that saves once more and stops listening
 */
export function persistBranches(store: AppStore, storage: StorageArea = 'sessionStorage'): () => void {
  const restore = () => {
    const { run, trace } = store.getState().session;
    const saved = isImportedRecording(trace) ? null : parseBranches(stored.load(storage), encodeAnyRun(run));
    if (saved === null) return;
    store.restoreBranches(saved);
    // The URL of a changed run doesn't name its scenario, so opening it didn't load the scenario.
    for (const { scenario } of saved.branches) if (scenario !== null) void preloadForAddress(`#scenario=${scenario}`);
  };
  const saveSession = (session: RunSession) => {
    // No URL leads back to a recording, so keep the branches that were saved before it was opened.
    if (isImportedRecording(session.trace)) return;
    const run = encodeAnyRun(session.run);
    if (session.branches.length > 0) stored.update(() => serializeBranches(run, session), storage);
    // Another run's branches stay, because Back may return to it.
    else if (parseBranches(stored.load(storage), run) !== null) stored.update(() => null, storage);
  };
  const save = () => saveSession(store.getState().session);
  restore();
  const unsubscribe = store.subscribe(({ session }, { session: left }) => {
    if (session.run.config === left.run.config || session.current !== null) return;
    // Let the store finish opening the run first.
    queueMicrotask(() => {
      restore();
      saveSession(left);
    });
  });
  // Phones may close a hidden page without further events.
  const leaving = ['pagehide', 'visibilitychange'];
  for (const event of leaving) window.addEventListener(event, save);
  return () => {
    unsubscribe();
    for (const event of leaving) window.removeEventListener(event, save);
    save();
  };
}

/** @param run the current run, encoded as in a link */
export function serializeBranches(run: string, { branches, current }: SavedBranches): object {
  return {
    run,
    current,
    branches: branches.map(({ waiting, group, client, ...branch }) => ({ ...branch, run: encodeAnyRun(branch.run) })),
  };
}

/** The valid branches saved with this run, or null. */
export function parseBranches(saved: unknown, run: string): SavedBranches | null {
  if (!isRecord(saved) || saved.run !== run || !Array.isArray(saved.branches)) return null;
  const branches = saved.branches.slice(0, MAX_BRANCHES).flatMap((branch) => readBranch(branch) ?? []);
  return { branches, current: readName(saved.current) };
}

function readBranch(value: unknown): RunBranch | null {
  const name = readName(value);
  if (name === null || !isRecord(value) || typeof value.run !== 'string') return null;
  const { leftAt, seen } = value;
  const scenario = typeof value.scenario === 'string' ? value.scenario : null;
  const run = decodeAnyRun(value.run);
  return run.ok && isInstant(leftAt) && isInstant(seen)
    ? { ...name, ...newlyOpened(run.value, scenario), leftAt, seen }
    : null;
}

function readName(value: unknown): BranchName | null {
  if (!isRecord(value)) return null;
  const { id, name, title } = value;
  if (!isCount(id, 1_000_000) || typeof name !== 'string' || !NAME.test(name)) return null;
  return { id, name, title: typeof title === 'string' ? title.slice(0, TITLE) : null };
}

const isInstant = (value: unknown): value is number => isCount(value, RUN_LIMITS.time);

const isCount = (value: unknown, most: number): value is number =>
  Number.isInteger(value) && Number(value) >= 0 && Number(value) <= most;
