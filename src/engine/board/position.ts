/** The state of a puzzle's cluster between moves. Moves are compiled as scenario lines and run on the simulator. */
import type { Entry } from '../cluster-model';
import { knownAtStart } from '../invariants/known-at-start';
import { continueRun } from '../scenario-text/compile/compile-scenario';
import type { ScenarioResult } from '../scenario-text/scenario-errors';
import type { Spelling } from '../scenario-text/syntax/line-spelling';
import {
  advanceCluster,
  createRaftCluster,
  type Microseconds,
  type Run,
  type ServerHost,
  simulateRaftRun,
  type Transition,
} from '../sim';
import { holdsEntry } from '../trace/harm';
import { type BoardMove, linesOfMove, serverNameIn } from './board-move';
import { type MoveOutcome, outcomeOf } from './move-outcome';

export interface Position {
  readonly run: Run;
  readonly time: Microseconds;
  /** Index 0 is S1. */
  readonly hosts: readonly ServerHost[];
}

/** The position after a move. */
export interface PlayedMove extends Position {
  readonly move: BoardMove;
  readonly lines: readonly string[];
  readonly outcome: MoveOutcome;
}

export const positionAt = (run: Run, time: Microseconds): Position => ({
  run,
  time,
  hosts: simulateRaftRun(run, time).hosts,
});

/** Runs scenario lines from a position as one move, and collects the transitions that they cause. */
export function playLines(
  from: Position,
  lines: readonly string[],
): ScenarioResult<Position & { readonly transitions: readonly Transition[] }> {
  let { run, time } = from;
  for (const [i, line] of lines.entries()) {
    const next = continueRun(run, time, line, { joins: i > 0, handsOver: false });
    if (!next.ok) return next;
    run = next.value.run;
    time = next.value.end;
  }
  const cluster = simulateRaftRun(run, from.time);
  const transitions: Transition[] = [];
  advanceCluster(cluster, run, time, (transition) => void transitions.push(transition));
  return { ok: true, value: { run, time, hosts: cluster.hosts, transitions } };
}

/**
 * Plays a move, or returns the reason why Raft doesn't allow it, such as a write to a follower. The move's servers must
 * exist.
 */
export function playMove(from: Position, move: BoardMove, spelling: Spelling): ScenarioResult<PlayedMove> {
  // A scenario may send a request to any server, but the board only allows requests to a leader.
  if (move.type === 'write' || move.type === 'read') {
    const { status, server } = from.hosts[move.server - 1];
    if (status === 'up' && server.role !== 'leader')
      return { ok: false, error: { type: 'notLeader', server: serverNameIn(from.run, move.server), line: 1 } };
  }
  const lines = linesOfMove(move, from.run, from.hosts, spelling);
  const played = playLines(from, lines);
  if (!played.ok) return played;
  const { transitions, ...after } = played.value;
  const outcome = outcomeOf(move, {
    before: from.hosts,
    after: after.hosts,
    transitions,
    wasCommitted: (entry) => wasCommitted(after, entry),
  });
  return { ok: true, value: { ...after, move, lines, outcome } };
}

/** Whether any server has committed the entry so far, even if they've all forgotten since. */
export function wasCommitted({ run, time }: Position, entry: Entry): boolean {
  let was = knownAtStart(createRaftCluster(run)).some(
    ({ log, commitIndex }) => commitIndex >= entry.index && holdsEntry(log, entry),
  );
  // With a rule off, a different entry may end up below commitIndex, so check what was applied instead.
  simulateRaftRun(run, time, ({ events }) => {
    was ||= events.some(
      (one) => one.type === 'apply' && one.entry.index === entry.index && holdsEntry(one.entry, entry),
    );
    return !was;
  });
  return was;
}

/** The keys of the messages that the run's actions drop after `since`. */
export const withheldSince = ({ actions }: Run, since: Microseconds): number[] =>
  actions.flatMap(({ at, action }) => (at > since && action.type === 'drop' ? action.message : []));
