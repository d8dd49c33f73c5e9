/** The Raft groups of a run: which one is shown, and the state of each. */
import type { ServerId, Term } from '../engine/cluster-model';
import { runOfRaftGroup } from '../engine/sim';
import { serverViewsAt } from '../engine/trace/frame-at';
import type { ServerView } from '../engine/trace/frame-types';
import { clusterAt, createTrace, forkTrace } from '../engine/trace/trace-operations';
import type { Trace } from '../engine/trace/trace-types';
import { replaceSession, type StoreInternals, syncAfterSeek } from './store-internals';

/** One Raft group's state at a point in time. */
export interface RaftGroupState {
  /** The group's number, starting at 1. */
  readonly group: number;
  /** The leader with the highest term that hasn't crashed, or null if there's none. */
  readonly leader: ServerId | null;
  /** The highest term in the group. */
  readonly term: Term;
  /** Index 0 is S1. */
  readonly members: readonly Pick<ServerView, 'id' | 'role' | 'status' | 'term'>[];
}

/** Switches to another Raft group without moving the play head. Ignores an unknown group number. */
export function showRaftGroup(core: StoreInternals, group: number): void {
  const { session } = core.state.getState();
  if (group === session.group || group < 1 || group > (session.run.config.groups ?? 1)) return;
  const { trace: left, time, goal } = core.playhead;
  const trace = traceOf(core, group);
  core.others.set(session.group, { whole: session.run, trace: left });
  core.others.delete(group);
  clusterAt(trace, time);
  replaceSession(core, { ...session, group, trace }, time, goal);
  syncAfterSeek(core);
}

/** The state of all groups at the play head. */
export function raftGroupStates(core: StoreInternals): readonly RaftGroupState[] {
  const { run } = core.state.getState().session;
  return Array.from({ length: run.config.groups ?? 1 }, (_, i) => stateOf(core, i + 1));
}

/** The traces of all Raft groups, or an empty list if there's only one group. */
export function raftGroupTraces(core: StoreInternals): readonly Trace[] {
  const { groups = 1 } = core.state.getState().session.run.config;
  return groups === 1 ? [] : Array.from({ length: groups }, (_, i) => traceOf(core, i + 1));
}

function stateOf(core: StoreInternals, group: number): RaftGroupState {
  const members = serverViewsAt(traceOf(core, group), core.playhead.time);
  const leader = members.reduce<(typeof members)[number] | null>(
    (best, one) => (one.role !== 'leader' || one.status === 'crashed' || one.term <= (best?.term ?? -1) ? best : one),
    null,
  );
  return { group, leader: leader?.id ?? null, term: Math.max(...members.map(({ term }) => term)), members };
}

/**
 * The trace of a Raft group. If the run has changed, it reuses what the group's previous trace has in common with it.
 */
function traceOf(core: StoreInternals, group: number): Trace {
  const { session } = core.state.getState();
  if (group === session.group) return core.playhead.trace;
  const known = core.others.get(group);
  if (known?.whole === session.run) return known.trace;
  const run = runOfRaftGroup(session.run, group);
  const trace = known === undefined ? createTrace(run) : forkTrace(known.trace, run);
  core.others.set(group, { whole: session.run, trace });
  return trace;
}
