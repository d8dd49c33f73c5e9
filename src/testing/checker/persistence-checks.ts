/** A server's disk, its state machine, and what remains after a crash. */
import type { TraceCheckContext } from './check-context';
import { checkTimeoutLength } from './election-timer-checks';
import { canonicalJson, intField, isObject, type JsonLine } from './trace-line-fields';
import { logBeginsWith, type TracedLog, tracedEntryAt } from './traced-log-tree';
import { freshVolatileState, type TracedServer } from './traced-server';
import { durableStateOf, emptyTracedState, mergeTracedState, type TracedState } from './traced-state';
import { recordBindingVote } from './vote-message-checks';

/** Marks the server's state as durable, or only the part that the line names. */
export function applyPersistLine(server: TracedServer, part: unknown, { report }: TraceCheckContext): void {
  const { state, durable } = server;
  if (!isObject(part)) {
    server.durable = durableStateOf(state);
  } else {
    const has = (key: string): boolean => Object.hasOwn(part, key);
    const whole = has('log') || has('cmds');
    const upTo = has('logUpTo') ? tracedEntryAt(state.log, intField(part, 'logUpTo')) : whole ? state.log : null;
    server.durable = {
      term: has('currentTerm') ? state.term : durable.term,
      votedFor: has('votedFor') ? state.votedFor : durable.votedFor,
      log: upTo === null ? durable.log : longer(durable.log, upTo, state.log),
      base: has('base') || upTo !== null ? state.base : durable.base,
    };
    if (has('logUpTo') && upTo === null) report('format', `${server.id} has no entry ${String(part.logUpTo)}`);
    if (has('currentTerm') && intField(part, 'currentTerm') !== state.term)
      report('durability', `${server.id} writes another term than its own`);
    if (has('votedFor') && part.votedFor !== state.votedFor)
      report('durability', `${server.id} writes another vote than its own`);
  }
  recordBindingVote(server, server.durable.term, server.durable.votedFor, report);
}

/** The durable log after writing up to `upTo`. Rewriting the first entries doesn't remove valid ones after them. */
function longer(durable: TracedLog, upTo: TracedLog, log: TracedLog): TracedLog {
  return logBeginsWith(durable, upTo) && logBeginsWith(log, durable) ? durable : upTo;
}

/** Handles a line that applies an entry to the state machine. */
export function applyStateMachineLine(
  server: TracedServer,
  line: JsonLine,
  { report, history }: TraceCheckContext,
): void {
  const index = intField(line, 'index');
  const entry = `${intField(line, 'term')} ${canonicalJson(line.cmd ?? null)}`;
  const { id, state } = server;
  if (index !== server.applied + 1) report('apply', `${id} applies ${index} after ${server.applied}`);
  if (index > state.commitIndex) report('apply', `${id} applies ${index}, which it does not hold for committed`);
  const held = tracedEntryAt(state.log, index);
  if (held === null || `${held.term} ${held.cmd}` !== entry)
    report('apply', `${id} applies what its log does not hold`);
  server.applied = index;
  history.apply(index, entry, canonicalJson(line.result ?? null));
}

export function applyCrashLine(server: TracedServer): void {
  server.alive = false;
  server.input = null;
}

/** A restart must restore exactly what was on disk. Entries covered by the snapshot count as applied. */
export function applyRestartLine(server: TracedServer, line: JsonLine, around: TraceCheckContext): void {
  const { id, alive } = server;
  const { report, history, time } = around;
  if (alive) report('restart', `${id} restarts and was not down`);
  if (!isObject(line.state)) {
    report('format', 'restart needs the full state');
    return;
  }
  const state = mergeTracedState(emptyTracedState(history.root), line.state, history, report);
  checkRestart(server, state, around);
  if (state.deadline !== null) checkTimeoutLength(id, state.deadline, around);
  server.alive = true;
  server.state = state;
  server.applied = state.base.index;
  server.memory = freshVolatileState(time);
  server.input = { kind: 'restart', message: null, cmd: null, time, before: state, answered: false };
}

function checkRestart({ id, durable }: TracedServer, state: TracedState, { report }: TraceCheckContext): void {
  const wrong = (what: string) => report('restart', `${id} comes back with another ${what} than was on disk`);
  if (state.term !== durable.term) wrong('currentTerm');
  if (state.votedFor !== durable.votedFor) wrong('votedFor');
  if (state.log !== durable.log) wrong('log');
  if (state.base !== durable.base) wrong('snapshot');
  const { commitIndex, lastApplied, base } = state;
  const leads = state.votes.length + Object.keys(state.match).length > 0;
  const idle = state.role === 'follower' || state.role === 'learner';
  if (!idle || leads || commitIndex !== base.index || lastApplied !== base.index) {
    report('restart', `${id} comes back with volatile state`);
  }
}
