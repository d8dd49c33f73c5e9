/** The format in which a tab stores one run's branches. */

import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { type AnyRun, earliestDivergenceTime, lastActionTime } from '../../engine/sim';
import { isRecord } from '../../engine/utils';
import {
  BRANCH_TITLE_MAX,
  type BranchName,
  type Comparison,
  newlyOpened,
  type QueuedAction,
  type RunBranch,
  type SessionBranches,
} from '../../store';
import type { RunSession } from '../../store/app-state';

/** `run` is the current branch, encoded as in a link. */
export type StoredTree = Readonly<Record<string, unknown>>;

const NAME = /^[A-Z\d]{1,6}$/;

/** @param run the current run, encoded as in a link */
export function serializeBranches(
  run: string,
  { branches, current, waiting, trace }: RunSession,
  comparison: Comparison | null = null,
): StoredTree {
  const compared = comparison?.branch && {
    branch: serializeBranch(comparison.branch),
    run: encodeAnyRun(comparison.run),
    leftAt: comparison.leftAt,
  };
  return { run, current, branches: branches.map(serializeBranch), queue: waiting, compared, seen: trace.horizon };
}

const serializeBranch = ({ waiting, group, client, ...branch }: RunBranch) => ({
  ...branch,
  queue: branch.queue ?? waiting,
  // Bookmarks are the reader's work too.
  isKept: branch.isKept || branch.run.bookmarks !== undefined,
  run: encodeAnyRun(branch.run),
});

export function readComparison(value: unknown, { run, branches }: RunSession): Comparison | null {
  if (!isRecord(value) || typeof value.run !== 'string') return null;
  const [branch, before] = [readBranch(value.branch), decodeAnyRun(value.run)];
  if (branch === null || !before.ok) return null;
  return {
    // The store recognizes its own runs by identity.
    branch: branches.find(({ id }) => id === branch.id) ?? branch,
    run: value.run === encodeAnyRun(run) ? run : before.value,
    leftAt: readInstant(value.leftAt),
    isNew: false,
  };
}

/**
 * The valid branches of a stored tree, or null if this run isn't part of it. The run may also be the start of one of
 * them, as when the reader opens their original link again. The run that they left is then one more branch.
 */
export function parseBranches(saved: unknown, run: AnyRun): SessionBranches | null {
  if (!isRecord(saved) || !Array.isArray(saved.branches)) return null;
  const branches = saved.branches.flatMap((branch) => readBranch(branch) ?? []);
  if (saved.run === encodeAnyRun(run)) return { branches, current: readName(saved.current) };
  const left = readBranch({ ...readName(saved.current), run: saved.run, leftAt: 0, seen: 0 });
  const all = left === null ? branches : [...branches, { ...left, leftAt: lastActionTime(left.run) }];
  const isStartOf = (branch: RunBranch) => earliestDivergenceTime(branch.run, run) > lastActionTime(run);
  return all.some(({ isKept }) => isKept) && all.some(isStartOf) ? { branches: all, current: null } : null;
}

function readBranch(value: unknown): RunBranch | null {
  const name = readName(value);
  if (name === null || !isRecord(value) || typeof value.run !== 'string') return null;
  const scenario = typeof value.scenario === 'string' ? value.scenario : null;
  const run = decodeAnyRun(value.run);
  return run.ok
    ? {
        ...name,
        ...newlyOpened(run.value, scenario),
        leftAt: readInstant(value.leftAt),
        seen: readInstant(value.seen),
        queue: readQueue(value.queue),
      }
    : null;
}

/** The store validates each action when its turn comes. */
export const readQueue = (value: unknown) =>
  Array.isArray(value) && value.length > 0 && value.every((one) => isCount(one?.group, RUN_LIMITS.groups))
    ? (value as QueuedAction[])
    : undefined;

export function readName(value: unknown): BranchName | null {
  if (!isRecord(value)) return null;
  const { id, name, title } = value;
  if (!isCount(id, Number.MAX_SAFE_INTEGER) || typeof name !== 'string' || !NAME.test(name)) return null;
  const isNamed = typeof title === 'string';
  return {
    id,
    name,
    title: isNamed ? title.slice(0, BRANCH_TITLE_MAX) : null,
    isKept: isNamed || value.isKept === true,
  };
}

/** Playback can stop between two microseconds. A bad time only affects where a branch opens, so it's no reason to drop one. */
export function readInstant(value: unknown): number {
  const whole = typeof value === 'number' ? Math.floor(value) : null;
  return isCount(whole, RUN_LIMITS.time) ? whole : 0;
}

const isCount = (value: unknown, most: number): value is number =>
  Number.isInteger(value) && Number(value) >= 0 && Number(value) <= most;
