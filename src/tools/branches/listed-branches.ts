/** The tab's branches and the saved ones as a single list, and what the reader can do with each. */
import { parseScenarioName } from '../../engine/protocols/scenario-name';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { lastActionTime } from '../../engine/sim';
import { type AppStore, BRANCH_TITLE_MAX, type RunBranch } from '../../store';
import { linkCodec } from '../../store/address/link-codec';
import { navigate } from '../../store/address/url-writer';
import { hasSameContents, newBranchId } from '../../store/branch-list';
import { preloadForAddress } from '../../store/loading/preload-for-address';
import { isStartOf } from '../../store/run-relations';
import {
  findSavedBranch,
  putSavedBranch,
  removeSavedBranch,
  type SavedBranch,
  toSavedBranch,
} from '../../store/saved-branches';
import { restoreQueue } from './restore-queue';

/** A branch has a `run` if it's related to the open run. */
export type ListedBranch = RunBranch | SavedBranch;

function addressOf({ link, leftAt, group, scenario }: SavedBranch): string {
  const name = scenario === null ? '' : `&scenario=${parseScenarioName(scenario).scenario}`;
  return `#run=${link}&t=${formatLinkTime(leftAt)}${name}${group > 1 ? `&g=${group}` : ''}`;
}

/** Opens a branch of another run by its URL, so that Back returns to this run. */
function openInSandbox(sandbox: AppStore, branch: SavedBranch): void {
  const unsubscribe = sandbox.subscribe(({ session }, before) => {
    if (session.run === before.session.run) return;
    unsubscribe();
    if (linkCodec.encodeRun(session.run) !== branch.link) return;
    sandbox.restoreWaiting(restoreQueue(sandbox, branch.queue));
    sandbox.restoreFuture(lastActionTime(session.run));
  });
  navigate(addressOf(branch), { state: { scenario: branch.scenario } });
}

/** @param sandbox returns the store of `#play`, which isn't `store` in a cluster that was taken over from another page */
export async function openListedBranch(store: AppStore, branch: ListedBranch, sandbox = () => store): Promise<void> {
  if (!('run' in branch)) return openInSandbox(sandbox(), branch);
  // The URL of a changed run doesn't name its scenario, so the scenario may not have loaded.
  if (branch.scenario !== null) await preloadForAddress(`#scenario=${branch.scenario}`);
  store.openBranch(branch);
}

const titleOf = (text: string): string | null => text.replaceAll(/\s+/g, ' ').trim().slice(0, BRANCH_TITLE_MAX) || null;

/** Saves the open run under a title, in a branch that follows it from now on. It reuses one if that loses nothing. */
export function nameCurrentBranch(store: AppStore, text: string): void {
  const { session } = store.getState();
  const title = titleOf(text);
  const isReusable = (branch: RunBranch) =>
    branch.title === null
      ? hasSameContents(branch, session)
      : branch.title === title && isStartOf(branch.run, session.run);
  const id = (findSavedBranch(session.savedAs) ?? session.saved.findLast(isReusable))?.id ?? newBranchId();
  putNamed(store, toSavedBranch(session, store.time(), id), title);
  store.setSavedBranches(store.getState().session.saved, id);
}

/** Sets a branch's title, which also saves a temporary branch. With an empty title, the branch goes by its number. */
export function renameListedBranch(store: AppStore, branch: ListedBranch, text: string): void {
  const saved = findSavedBranch(branch.id) ?? ('run' in branch && toSavedBranch(branch, branch.leftAt, branch.id));
  if (saved) putNamed(store, saved, titleOf(text));
}

function putNamed(store: AppStore, branch: SavedBranch, title: string | null): void {
  putSavedBranch({ ...branch, title, isAutomatic: undefined });
  // A notice about a branch may use the old name.
  if ('branch' in (store.getState().view.notice ?? {})) store.dismissNotice();
}

export function deleteListedBranch(store: AppStore, branch: ListedBranch): void {
  const saved = findSavedBranch(branch.id);
  if (saved) removeSavedBranch(saved.id);
  store.deleteBranch(branch, saved && (() => putSavedBranch(saved)));
}
