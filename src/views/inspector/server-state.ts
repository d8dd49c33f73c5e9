/** The slowly changing state of a server for the inspector. */
import { type Entry, entryAt, type ServerId } from '../../engine/cluster-model';
import { priorityOf } from '../../engine/raft/options';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { countedMembershipOf } from '../../picture/stage/servers/server-state';

/**
 * State that's in memory but not on disk yet. `term` and `vote` are null if the disk already has them, and `vote` is
 * also null if the server hasn't voted.
 */
export interface UnpersistedState {
  readonly term: number | null;
  readonly vote: ServerId | null;
  /** The index of the first entry that isn't on disk. `to` is the last one, or less than `from` if there are none. */
  readonly from: number;
  readonly to: number;
  /** Whether the disk still has entries that were deleted from memory. */
  readonly shorter: boolean;
}

export type InspectorServerState = Omit<ServerView, 'timer' | 'writing' | 'durable'> & {
  readonly writing: boolean;
  readonly lag: UnpersistedState | null;
  /** The term of the last entry in the snapshot, or 0 if there's no snapshot or its term wasn't recorded. */
  readonly baseTerm: number;
  /** Whether the snapshot is on disk. */
  readonly baseDurable: boolean;
  /** The server's election priority, or null if no priorities are set. */
  readonly priority: number | null;
  /** Whether voters reject candidates while they hear from a leader, which leases need in order to be safe. */
  readonly leases: boolean;
};

export function inspectorServerStateOf(frame: Frame, id: ServerId): InspectorServerState | null {
  const view = frame.servers[id - 1];
  if (view === undefined) return null;
  const { timer: _, durable, ...rest } = view;
  const { priorities = [], stickyLeader = false } = frame.options;
  return {
    ...rest,
    membership: countedMembershipOf(view, frame),
    writing: view.writing !== null,
    lag: lagOf(view, durable),
    baseTerm: view.base === 0 ? 0 : (entryAt(view.log, view.base)?.term ?? 0),
    baseDurable: (durable.snapshot?.last.index ?? 0) >= view.base,
    priority: priorities.length === 0 ? null : priorityOf({ priorities }, id),
    leases: stickyLeader,
  };
}

/** Compares field by field, because the unpersisted state is a new object in each frame. */
export function isSameInspectorServerState(a: InspectorServerState | null, b: InspectorServerState | null): boolean {
  if (a === null || b === null) return a === b;
  return (Object.keys(a) as (keyof InspectorServerState)[]).every((key) => isSameField(a[key], b[key]));
}

function isSameField(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, i) => item === b[i]);
  return isPlain(a) && isPlain(b) && Object.entries(a).every(([key, one]) => isSameField(one, Reflect.get(b, key)));
}

/**
 * Whether a value is rebuilt for each frame, and so has to be compared by its contents. Maps, logs, and configurations
 * keep their identity while they're unchanged.
 */
const isPlain = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && ('shorter' in value || 'hasLease' in value);

function lagOf(view: ServerView, durable: ServerView['durable']): UnpersistedState | null {
  const term = view.term === durable.currentTerm ? null : view.term;
  const vote = view.votedFor === durable.votedFor ? null : view.votedFor;
  const common = view.log === durable.log ? view.log.index : commonIndex(view.log, durable.log);
  const shorter = durable.log.index > common;
  if (term === null && vote === null && !shorter && common === view.log.index) return null;
  return { term, vote, from: common + 1, to: view.log.index, shorter };
}

/** The last index at which both logs have the same entry. */
function commonIndex(a: Entry, b: Entry): number {
  let one: Entry | null = a;
  let other: Entry | null = b;
  while (one !== null && other !== null && one !== other) {
    if (one.index > other.index) one = one.previous;
    else if (other.index > one.index) other = other.previous;
    else if (one.term === other.term) break;
    else {
      one = one.previous;
      other = other.previous;
    }
  }
  return one?.index ?? 0;
}
