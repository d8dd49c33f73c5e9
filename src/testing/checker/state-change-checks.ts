/** Checks that Figure 2, §6, §7, and the dissertation allow a line's state change. */

import { isCurrentTermMessage, isInputMessageOfType, type TraceCheckContext } from './check-context';
import { checkCommitIndexChange, checkNextAndMatchIndexes } from './commit-checks';
import { checkRoleChange, checkTermChange, checkVoteChange } from './election-checks';
import { checkElectionTimerReset } from './election-timer-checks';
import { checkLeaderAppendedEntries } from './membership-checks';
import { checkSnapshotBaseChange, lastIncludedEntryOf, logAfterInstallSnapshot } from './snapshot-checks';
import { intField, type JsonLine } from './trace-line-fields';
import {
  logAfterAppendEntries,
  logBeginsWith,
  parseMessageEntries,
  type TracedLog,
  tracedEntryAt,
} from './traced-log-tree';
import type { TracedInput, TracedServer } from './traced-server';
import type { TracedState } from './traced-state';

/** Checks everything that changed from `before` to `server.state`. */
export function checkStateChange(server: TracedServer, before: TracedState, around: TraceCheckContext): void {
  const { input, state, id } = server;
  checkSnapshotBaseChange(server, before, input, around);
  if (state.lastApplied > state.commitIndex) around.report('apply', `${id} applies beyond its commitIndex`);
  if (state.lastApplied < before.lastApplied) around.report('apply', `${id}: lastApplied goes back`);
  if (input === null) {
    // A snapshot may be taken at any time.
    if (state.base === before.base) around.report('format', `${id} changes outside of a handler`);
    return;
  }
  checkTermChange(server, before, input, around);
  checkVoteChange(server, before, input, around);
  checkRoleChange(server, before, input, around);
  checkLog(server, before, input, around);
  checkCommitIndexChange(server, before, input, around);
  checkNextAndMatchIndexes(server, before, around);
  checkElectionTimerReset(server, before, input, around);
  if (isInputMessageOfType(input, 'PreVote')) checkUntouched(server, before, around);
}

/** A pre-vote request changes nothing on the server that receives it (D§9.6). */
function checkUntouched({ id, state }: TracedServer, before: TracedState, { report }: TraceCheckContext): void {
  const parts = ({ term, votedFor, role, log, commitIndex, deadline }: TracedState) => [
    ...[term, votedFor, role, log, commitIndex],
    ...(before.deadline === null ? [] : [deadline]),
  ];
  const old = parts(before);
  if (parts(state).some((part, i) => part !== old[i])) report('prevote', `${id} changes because of a pre-vote`);
}

function checkLog(server: TracedServer, before: TracedState, input: TracedInput, around: TraceCheckContext): void {
  const { id, state } = server;
  const { report, history } = around;
  if (state.log === before.log) return;
  const led = before.role === 'leader' && before.term === state.term;
  if (led || state.role === 'leader') {
    if (logBeginsWith(state.log, before.log)) checkLeaderAppendedEntries(server, before, input, around);
    else if (led) report('leader-append-only', `${id} leads term ${state.term} and changes what its log held`);
    else report('log', `${id} begins its term with another log`);
    return;
  }
  const { message } = input;
  if (
    message === null ||
    !isInputMessageOfType(input, 'AppendEntries', 'InstallSnapshot') ||
    !isCurrentTermMessage(input, state)
  ) {
    report('log', `${id}: nothing changes its log`);
  } else if (isInputMessageOfType(input, 'AppendEntries')) {
    const expected = expectedLogAfterMessage(before, message);
    if (state.log !== expected) report('log', `${id} makes something else of its log than AppendEntries asks for`);
  } else {
    const included = lastIncludedEntryOf(message, history);
    const expected = included === null ? before.log : logAfterInstallSnapshot(before, included);
    if (state.log !== expected) report('snapshot', `${id} keeps or drops what the snapshot does not touch`);
  }
}

/** The log after an AppendEntries, which is unchanged if the consistency check fails. */
export function expectedLogAfterMessage(state: TracedState, message: JsonLine): TracedLog {
  const previous = verifiedPrevious(state, message);
  return previous === null ? state.log : logAfterAppendEntries(state.log, previous, parseMessageEntries(message));
}

/** The entry that the request's entries follow, or null if the consistency check fails. */
function verifiedPrevious({ log }: TracedState, message: JsonLine): TracedLog | null {
  const previous = tracedEntryAt(log, intField(message, 'prevLogIndex'));
  return previous?.term === intField(message, 'prevLogTerm') ? previous : null;
}
