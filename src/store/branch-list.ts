/** Names branches, and decides what becomes of the open run when another one takes its place. */
import type { AnyRun } from '../engine/sim';
import {
  type BranchName,
  branchesOf,
  type OpenRun,
  type RunBranch,
  type RunSession,
  type SessionBranches,
} from './app-state';
import { isSameRun, isStartOf } from './run-relations';
import { returnTime, type StoreInternals, type UndoRecord, undoableMove } from './store-internals';

/** The most branches that were saved automatically. Past that, the oldest one goes. */
const AUTOMATIC_BRANCHES_MAX = 50;

let latestId = 0;

export function newBranchId(): number {
  latestId = Math.max(Date.now(), latestId + 1);
  return latestId;
}

/** The nth name in the sequence A, B, …, Z, AA, AB, and so on, counting from 1. */
function letters(n: number): string {
  const last = String.fromCharCode(65 + ((n - 1) % 26));
  return n <= 26 ? last : letters(Math.floor((n - 1) / 26)) + last;
}

/** The position of a temporary branch's letters in their sequence. */
export const branchNumber = ({ name }: BranchName): number =>
  [...name].reduce((n, letter) => 26 * n + letter.charCodeAt(0) - 64, 0);

export function nextBranchName(core: StoreInternals): BranchName {
  const { branches, current } = core.state.getState().session;
  core.branches = 1 + Math.max(core.branches, ...[current ?? [], branches].flat().map(branchNumber));
  return { id: newBranchId(), name: letters(core.branches), title: null };
}

export const nameOf = ({ id, name, title }: BranchName): BranchName => ({ id, name, title });

export const openRunOf = ({ run, scenario, group, client, waiting }: OpenRun): OpenRun => ({
  run,
  scenario,
  group,
  client,
  waiting,
});

/** The branches with the open run added. The oldest go past the limit, except those with the reader's own work. */
function withOpenRun(
  core: StoreInternals,
  branches: readonly RunBranch[],
  name: BranchName | null,
  replacedAt?: number,
): RunBranch[] {
  const { time, trace } = core.playhead;
  const left = { ...(name ?? nextBranchName(core)), ...openRunOf(core.state.getState().session) };
  const all = [...branches, { ...left, leftAt: returnTime(core) ?? time, seen: trace.horizon, replacedAt }];
  const dropped = all.filter(({ run }) => !run.bookmarks).slice(0, -AUTOMATIC_BRANCHES_MAX);
  return all.filter((branch) => !dropped.includes(branch));
}

export const hasSameContents = (a: OpenRun, b: OpenRun): boolean =>
  a.waiting.length === b.waiting.length && isSameRun(a.run, b.run);

/** The saved branches that would survive a reload, except for the one that's about to change along with the open run. */
const storedBranches = ({ saved }: RunSession, changing: number | null = null) =>
  saved.filter(({ id, isStored }) => isStored && id !== changing);

/** The branches after the open run is changed into `run`, with its old future among them. */
export function branchesAfterChange(core: StoreInternals, run: AnyRun, replacedAt?: number): SessionBranches {
  const { session } = core.state.getState();
  const { branches, current } = session;
  // Acting never takes anything away from a saved branch.
  const savedAs = isStartOf(session.run, run) ? session.savedAs : null;
  if ([...branches, ...storedBranches(session, savedAs)].some((branch) => hasSameContents(branch, session)))
    return { branches, current, savedAs };
  return { branches: withOpenRun(core, branches, null, replacedAt), current: current ?? nextBranchName(core), savedAs };
}

/**
 * The branches after a switch to a related run.
 *
 * @param opened the temporary branch that has this run, which leaves the list
 * @param keepsLeft whether to list the run that's left even if the reader hasn't made anything of it
 */
export function branchesAfterSwitch(
  core: StoreInternals,
  run: AnyRun,
  opened: RunBranch | undefined,
  keepsLeft = false,
): SessionBranches {
  const { session } = core.state.getState();
  const others = session.branches.filter((branch) => branch !== opened);
  const isListed = [...others, ...storedBranches(session)].some((branch) => hasSameContents(branch, session));
  const isOwn = undoableMove(session) !== undefined || session.run.bookmarks !== undefined;
  const isContained = [{ run }, ...others].some((other) => isStartOf(session.run, other.run));
  const isNeeded = keepsLeft || session.current !== null || session.waiting.length > 0 || (isOwn && !isContained);
  return {
    branches: isNeeded && !isListed ? withOpenRun(core, others, session.current) : others,
    current: opened ? nameOf(opened) : null,
    savedAs: null,
  };
}

/** The temporary branch that the reader is back on when this run opens. One with a title stays in the list. */
export const temporaryBranchWith = (branches: readonly RunBranch[], run: AnyRun): RunBranch | undefined =>
  branches.findLast((branch) => branch.title === null && isSameRun(branch.run, run));

/**
 * The branches after an undo. They come from the session as it is now, because the record doesn't know which ones have
 * been named or added since. An undone future becomes a branch if the reader saw any of it.
 */
export function branchesAfterUndo(core: StoreInternals, last: UndoRecord): SessionBranches {
  const { session } = core.state.getState();
  const before = last.session;
  if (before.tree !== session.tree) return { branches: before.branches, current: before.current, savedAs: null };
  const { branches, current } = session;
  const restored = temporaryBranchWith(branches, before.run);
  const isSwitch = core.opened !== last.opened;
  const named = ({ saved }: RunSession, id: number | null) => saved.find((one) => one.id === id && !one.isAutomatic);
  const followed = named(before, before.savedAs) && named(session, before.savedAs);
  // A named branch follows an undo only as far back as where it was named, and follows again if the undo returns to it.
  const follows = followed && (followed.id === session.savedAs || isSameRun(followed.run, before.run));
  const savedAs = follows ? followed.id : named(session, session.savedAs) ? null : session.savedAs;
  if (isSwitch ? isSameRun(session.run, before.run) : session.run.actions === before.run.actions)
    return { branches, current, savedAs };
  if (isSwitch) return { ...branchesAfterSwitch(core, before.run, restored), savedAs: follows ? savedAs : null };
  // Only the branch that the action itself saved is no longer needed.
  const made = before.branches.some(({ id }) => id === restored?.id) ? undefined : restored;
  const others = branches.filter((branch) => branch !== made);
  const undone = session.run.actions.at(-1);
  const isListed = [...others, ...storedBranches(session, savedAs)].some(({ run }) => isStartOf(session.run, run));
  const isSeen = undone !== undefined && undone.at < core.playhead.trace.horizon && !isListed;
  return {
    branches: isSeen ? withOpenRun(core, others, null) : others,
    current: made && before.current === null ? nameOf(made) : (current ?? (isSeen ? nextBranchName(core) : null)),
    savedAs,
  };
}

/** The branch that has just received the run that was open, if there is one. */
export function branchLeftBehind(before: RunSession, after: SessionBranches): BranchName | undefined {
  const added = after.branches.find((branch) => !before.branches.includes(branch));
  return added ?? branchesOf(before).find(({ id }) => id === before.savedAs && after.savedAs === null);
}

/** The ID under which to save the open run when its bookmarks change. If it was saved that way before, it's the same. */
export function idForBookmarks({ savedAs, saved, run, current }: RunSession): number {
  const earlier = saved.find((branch) => branch.isAutomatic && isSameRun(branch.run, run));
  return savedAs ?? earlier?.id ?? current?.id ?? newBranchId();
}
