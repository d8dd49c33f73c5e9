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

/** A branch's ID is the time when it was created. */
const serializeName = ({ id, name, title }: BranchName) => ({ createdAt: id, name, title });

const serializeRun = ({ run, scenario, group, waiting, leftAt, seen, replacedAt }: StoredRun) => ({
  run: encodeAnyRun(run),
  scenario,
  group,
  queue: waiting,
  leftAt,
  seen,
  replacedAt,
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
      // Bookmarks are somebody's work, so this tree must outlast the others.
      isKept: branch.run.bookmarks !== undefined,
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
  const branches = tree.branches.flatMap((value) => {
    const name = readName(value);
    const branch = name && readRun(store, value);
    return branch ? { ...branch, ...name } : [];
  });
  const { branch, run, leftAt } = isRecord(tree.compared) ? tree.compared : ({} as StoredTree);
  const before = readRun(store, { run, leftAt });
  return {
    open,
    branches,
    current: readName(tree.current),
    savedAs: typeof tree.savedAs === 'number' ? tree.savedAs : null,
    comparison:
      before && isRecord(branch)
        ? { branch: Number(branch.id), run: before.run, leftAt: before.leftAt, isNew: false }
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
    replacedAt: typeof value.replacedAt === 'number' ? value.replacedAt : undefined,
    waiting: restoreQueue(store, readQueue(value.queue)),
  };
}

/** The store validates each action when its turn comes. */
const readQueue = (value: unknown): readonly QueuedAction[] =>
  Array.isArray(value) && value.every((one) => isCount(one?.group, RUN_LIMITS.groups)) ? value : [];

function readName(value: unknown): BranchName | null {
  if (!isRecord(value)) return null;
  const { createdAt: id, name, title } = value;
  if (!isCount(id, Number.MAX_SAFE_INTEGER) || typeof name !== 'string' || !NAME.test(name)) return null;
  return { id, name, title: typeof title === 'string' ? title.slice(0, BRANCH_TITLE_MAX) : null };
}

/** Playback can stop between two microseconds. A bad time only affects where a branch opens, so it's no reason to drop one. */
function readInstant(value: unknown): number {
  const whole = typeof value === 'number' ? Math.floor(value) : null;
  return isCount(whole, RUN_LIMITS.time) ? whole : 0;
}

const isCount = (value: unknown, most: number): value is number =>
  Number.isInteger(value) && Number(value) >= 0 && Number(value) <= most;
