/** The tab's branches and the saved ones as a single list, and what the reader can do with each. */
import { parseScenarioName } from '../../engine/protocols/scenario-name';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { type AnyRun, earliestDivergenceTime } from '../../engine/sim';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import {
  type AppStore,
  BRANCH_TITLE_MAX,
  newlyOpened,
  type QueuedAction,
  queueOf,
  type RunBranch,
  type RunSession,
} from '../../store';
import { linkCodec } from '../../store/address/link-codec';
import { navigate, updateHistoryState } from '../../store/address/url-writer';
import { preloadForAddress } from '../../store/loading/preload-for-address';
import { newSavedBranch, putSavedBranch, type SavedBranch, savedBranches } from '../../store/saved-branches';
import { restoreQueue } from './restore-queue';

/** A branch has a `link` if the reader saved it, and a `run` if it belongs with the open run. */
export type ListedBranch = RunBranch | SavedBranch;

/** Ignores the options, because some protocols restart the run to turn off a rule. */
function isSameCluster(a: AnyRun, b: AnyRun): boolean {
  const start = (run: AnyRun) => ({ ...run, actions: [], config: { ...run.config, options: a.config.options } });
  return a.protocol === b.protocol && earliestDivergenceTime(start(a), start(b)) > 0;
}

/** Splits the saved branches into those of the open run and the rest. */
export function listSavedBranches({ run, scenario, trace }: RunSession, saved: readonly SavedBranch[]) {
  const here: (RunBranch & SavedBranch)[] = [];
  const elsewhere: SavedBranch[] = [];
  for (const branch of saved) {
    const read = linkCodec.decodeRun(branch.link);
    // Several scenarios start from the same cluster.
    const isOtherScenario = scenario !== null && branch.scenario !== null && scenario !== branch.scenario;
    if (read.ok && isSameCluster(run, read.value) && !isOtherScenario && !isImportedRecording(trace))
      here.push({ ...newlyOpened(read.value), ...branch, seen: branch.leftAt, isKept: true });
    else elsewhere.push(branch);
  }
  return { here, elsewhere };
}

function addressOf({ link, leftAt, group, scenario }: SavedBranch): string {
  const name = scenario === null ? '' : `&scenario=${parseScenarioName(scenario).scenario}`;
  return `#run=${link}&t=${formatLinkTime(leftAt)}${name}${group > 1 ? `&g=${group}` : ''}`;
}

/** Opens a branch of another run by its URL, so that Back returns to this run. */
function openInSandbox(sandbox: AppStore, branch: SavedBranch): void {
  const unsubscribe = sandbox.subscribe(({ session }, before) => {
    if (session.run === before.session.run) return;
    unsubscribe();
    if (linkCodec.encodeRun(session.run) === branch.link) restoreQueue(sandbox, branch.queue);
  });
  navigate(addressOf(branch));
  updateHistoryState({ scenario: branch.scenario });
}

/** @param sandbox returns the store of `#play`, which isn't `store` in a cluster that was taken over from another page */
export async function openListedBranch(store: AppStore, branch: ListedBranch, sandbox = () => store): Promise<void> {
  if (!('run' in branch)) return openInSandbox(sandbox(), branch);
  // The URL of a changed run doesn't name its scenario, so the scenario may not have loaded.
  if (branch.scenario !== null) await preloadForAddress(`#scenario=${branch.scenario}`);
  const { run, waiting } = store.getState().session;
  store.openBranch(branch, isSaved(run, waiting));
  restoreQueue(store, queueOf(branch));
}

function isSaved(run: AnyRun, queue: readonly QueuedAction[]): boolean {
  const link = linkCodec.encodeRun(run);
  return savedBranches.get().branches.some((branch) => branch.link === link && branch.queue.length === queue.length);
}

function saveTemporaryBranch(store: AppStore, branch: RunBranch): void {
  const saved = { ...newSavedBranch(branch), title: branch.title };
  // If the browser couldn't store the branch, the tab's copy may be the only one to survive a reload.
  if (!putSavedBranch(saved)) return;
  const { session, view } = store.getState();
  store.restoreBranches({ ...session, branches: session.branches.filter(({ id }) => id !== branch.id) }, []);
  if (view.notice?.type === 'branchKept' && view.notice.branch === branch.id)
    store.notify({ type: 'branchKept', branch: saved.id, name: saved.name });
}

/** Saves a branch if it has bookmarks that the open run doesn't, because the reader made them on purpose. */
export function saveIfBookmarked(store: AppStore, branch: RunBranch): void {
  const open = new Set(store.getState().session.run.bookmarks?.map((one) => JSON.stringify(one)));
  const hasOwn = branch.run.bookmarks?.some((one) => !open.has(JSON.stringify(one)));
  if (hasOwn && !isSaved(branch.run, queueOf(branch))) saveTemporaryBranch(store, branch);
}

const latestOf = ({ id }: ListedBranch) => savedBranches.get().branches.find((one) => one.id === id);

/** Sets a branch's title, which also saves a temporary branch. With an empty title, the branch goes by its number. */
export function renameListedBranch(store: AppStore, branch: ListedBranch, text: string): void {
  const title = text.replaceAll(/\s+/g, ' ').trim().slice(0, BRANCH_TITLE_MAX) || null;
  const saved = latestOf(branch);
  if (saved) putSavedBranch({ ...saved, title });
  else if ('run' in branch) saveTemporaryBranch(store, { ...branch, title });
}

export function deleteListedBranch(store: AppStore, branch: ListedBranch): void {
  const saved = latestOf(branch);
  if (saved) savedBranches.change(({ branches }) => ({ branches: branches.filter(({ id }) => id !== saved.id) }));
  store.deleteBranch(branch, saved && (() => putSavedBranch(saved)));
}
