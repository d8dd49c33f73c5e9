/** A browser tab that shows the sandbox, with a history and a sessionStorage that both survive a reload. */
import { vi } from 'vitest';
import { resolveScenarioByName } from '../content/scenario-registry';
import { decodeAnyRun } from '../engine/protocols/run-link';
import { type AppStore, branchesOf, createAppStore } from '../store';
import type { HistoryEntry } from '../store/environment-types';
import { savedBranches } from '../store/saved-branches';
import { persistBranches } from '../tools/branches/tab-branches';
import { comparedRunsOf } from '../tools/compare/useComparison';
import { createFakeEnvironment } from './fake-environment';

export type FakeTab = Awaited<ReturnType<typeof openFakeTab>>;

const entryFor = (hash: string): HistoryEntry & { hash: string } => ({ hash, scenario: null, leftAt: null });

/** @param session the contents of sessionStorage */
export async function openFakeTab(hash: string, session = new Map<string, string>()) {
  const entries = [entryFor(hash)];
  let index = 0;
  const storage = {
    getItem: (key: string) => session.get(key) ?? null,
    setItem: (key: string, text: string) => void session.set(key, text),
    removeItem: (key: string) => void session.delete(key),
  };
  const { page, environment } = createFakeEnvironment({ hash: '#seed=0&t=0.001', reduced: true });
  const push = (entry: (typeof entries)[number]) => void entries.splice(++index, entries.length, entry);
  let store: AppStore;
  let stop: () => void;
  const load = () => {
    store = createAppStore({
      ...environment,
      findScenario: resolveScenarioByName,
      hash: () => entries[index].hash,
      historyEntry: () => entries[index],
      replaceHash: (next, entry) => void entries.splice(index, 1, { hash: next, ...entry }),
      addHistoryEntry: () => push(entries[index]),
    });
    stop = persistBranches(store, storage);
  };
  const close = () => {
    stop();
    store.dispose();
  };
  /** Waits for what the page would do next, which includes playing a new comparison's difference. */
  const settle = async () => {
    const finishSeek = () => {
      while (store.goal() !== null) page.pass(16);
    };
    await vi.dynamicImportSettled();
    finishSeek();
    if (store.getState().view.comparison?.isNew) store.playDifference(tab.compared()?.contrast.scene ?? null);
    finishSeek();
  };
  const move = (change: () => void) => {
    const left = entries[index].hash;
    change();
    if (entries[index].hash !== left) page.goTo(entries[index].hash);
    return settle();
  };
  const tab = {
    get store() {
      return store;
    },
    get session() {
      return store.getState().session;
    },
    get hash() {
      return entries[index].hash;
    },
    compared: () => comparedRunsOf(store.getState()),
    /** The branches that are listed with this run. */
    branches: () => branchesOf(tab.session),
    /** Everything in the Branches panel, including the saved branches of other runs. */
    listed: () => [
      ...tab.branches(),
      ...savedBranches.get().branches.flatMap((saved) => {
        const run = decodeAnyRun(saved.link);
        return run.ok && !tab.branches().some(({ id }) => id === saved.id) ? { ...saved, run: run.value } : [];
      }),
    ],
    settle,
    follow: (link: string) => move(() => link === tab.hash || push(entryFor(link))),
    compareWithRule: (rule: string, luck?: string) => tab.follow(store.address({ rule, luck }) ?? ''),
    back: () => move(() => (index = Math.max(0, index - 1))),
    forward: () => move(() => (index = Math.min(entries.length - 1, index + 1))),
    reload: () => {
      close();
      load();
      return settle();
    },
    /** The sessionStorage that a duplicate of this tab would start with. */
    copyOfStorage: () => {
      window.dispatchEvent(new Event('pagehide'));
      return new Map(session);
    },
    close,
  };
  load();
  await settle();
  return tab;
}
