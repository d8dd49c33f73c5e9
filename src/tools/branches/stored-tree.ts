/** The format in which a tab stores one run's branches. */

import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { isRecord } from '../../engine/utils';
import {
  type AppState,
  type AppStore,
  BRANCH_TITLE_MAX,
  type BranchName,
  type Comparison,
  newlyOpened,
  type QueuedAction,
  type RunBranch,
  type SessionBranches,
} from '../../store';
import { branchNumber, nameOf, newBranchId } from '../../store/branch-list';
import { restoreQueue } from './restore-queue';

/** The open run's fields are at the top level, and every `run` is encoded as in a link. */
export type StoredTree = Readonly<Record<string, unknown>>;

type StoredRun = Omit<RunBranch, keyof BranchName>;

export interface Tree extends SessionBranches {
  readonly open: StoredRun;
  /** The comparison with a branch, which the URL can't hold. */
  readonly comparison: Comparison | null;
}

const NAME = /^[A-Z\d]{1,6}$/;
/** IDs below this were stored without `createdAt`, so they're only unique within their tree. */
const OLD_ID_MAX = 1e9;

/** In this format, `id` numbers a tree's branches from 1, and `createdAt` is the ID that a branch has for life. */
const serializeName = (branch: BranchName) => ({
  ...nameOf(branch),
  id: Math.max(0, branchNumber(branch)),
  createdAt: branch.id,
});

const serializeRun = ({ run, scenario, group, waiting, leftAt, seen }: StoredRun) => ({
  run: encodeAnyRun(run),
  scenario,
  group,
  queue: waiting,
  leftAt,
  seen,
});

export function serializeTree({ session, view: { comparison }, playback }: AppState): StoredTree {
  const { branches, current, savedAs, trace } = session;
  return {
    ...serializeRun({ ...session, leftAt: playback.time, seen: trace.horizon }),
    current: current && serializeName(current),
    savedAs,
    branches: branches.map((branch) => ({
      ...serializeName(branch),
      ...serializeRun(branch),
      // Bookmarks are somebody's work too.
      isKept: branch.isKept || branch.run.bookmarks !== undefined,
    })),
    compared: comparison?.branch && {
      branch: { id: comparison.branch },
      run: encodeAnyRun(comparison.run),
      leftAt: comparison.leftAt,
    },
  };
}

/** The valid parts of a stored tree, or null if its run can't be read. */
export function parseTree(store: AppStore, tree: StoredTree): Tree | null {
  const open = readRun(store, tree);
  if (open === null || !Array.isArray(tree.branches)) return null;
  const newIds = new Map<number, number>();
  const unique = (id: number) => {
    if (id < OLD_ID_MAX && !newIds.has(id)) newIds.set(id, newBranchId());
    return newIds.get(id) ?? id;
  };
  const branches = tree.branches.flatMap((value) => {
    const name = readName(value);
    const branch = name && readRun(store, value);
    return branch ? { ...branch, ...name, id: unique(name.id) } : [];
  });
  const current = readName(tree.current);
  const { branch, run, leftAt } = isRecord(tree.compared) ? tree.compared : ({} as StoredTree);
  const before = readRun(store, { run, leftAt });
  return {
    open,
    branches,
    current: current && { ...current, id: unique(current.id) },
    savedAs: typeof tree.savedAs === 'number' ? tree.savedAs : null,
    comparison:
      before && isRecord(branch)
        ? { branch: unique(Number(branch.id)), run: before.run, leftAt: before.leftAt, isNew: false }
        : null,
  };
}

export function readRun(store: AppStore, value: StoredTree): StoredRun | null {
  const run = typeof value.run === 'string' ? decodeAnyRun(value.run) : null;
  if (!run?.ok) return null;
  return {
    ...newlyOpened(run.value, typeof value.scenario === 'string' ? value.scenario : null),
    group: (isCount(value.group, run.value.config.groups ?? 1) && value.group) || 1,
    leftAt: readInstant(value.leftAt),
    seen: readInstant(value.seen),
    waiting: restoreQueue(store, readQueue(value.queue)),
  };
}

/** The store validates each action when its turn comes. */
const readQueue = (value: unknown): readonly QueuedAction[] =>
  Array.isArray(value) && value.every((one) => isCount(one?.group, RUN_LIMITS.groups)) ? value : [];

export function readName(value: unknown): BranchName | null {
  if (!isRecord(value)) return null;
  const { createdAt: id = value.id, name, title } = value;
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
function readInstant(value: unknown): number {
  const whole = typeof value === 'number' ? Math.floor(value) : null;
  return isCount(whole, RUN_LIMITS.time) ? whole : 0;
}

const isCount = (value: unknown, most: number): value is number =>
  Number.isInteger(value) && Number(value) >= 0 && Number(value) <= most;
