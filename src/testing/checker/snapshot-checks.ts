/** Checks snapshots (§7, Figure 13). The base is the last entry covered by a snapshot. */
import { isCurrentTermMessage, isInputMessageOfType, type TraceCheckContext } from './check-context';
import { intField, type JsonLine } from './trace-line-fields';
import { logBeginsWith, type TracedLog, type TracedLogTree, tracedEntryAt } from './traced-log-tree';
import type { TracedInput, TracedServer } from './traced-server';
import type { TracedState } from './traced-state';

/** The last entry covered by the snapshot in this message, or null if no server ever had it. */
export function lastIncludedEntryOf(message: JsonLine, tree: TracedLogTree): TracedLog | null {
  const index = intField(message, 'lastIncludedIndex');
  return index === 0 ? tree.root : tree.find(index, intField(message, 'lastIncludedTerm'));
}

/**
 * The log after installing a snapshot, by Figure 13: the following entries stay if the log has the snapshot's last
 * entry.
 */
export function logAfterInstallSnapshot({ log, base }: TracedState, included: TracedLog): TracedLog {
  return included.index <= base.index || logBeginsWith(log, included) ? log : included;
}

/** Checks that a change of the base has a valid reason. */
export function checkSnapshotBaseChange(
  server: TracedServer,
  before: TracedState,
  input: TracedInput | null,
  around: TraceCheckContext,
): void {
  const { id, state } = server;
  const { report, history } = around;
  const { base } = state;
  if (base === before.base) return;
  if (base.index < before.base.index) {
    report('snapshot', `${id}: the snapshot goes back from ${before.base.index} to ${base.index}`);
  } else if (!history.isCommitted(base)) {
    report('snapshot', `${id}: the snapshot at ${base.index} covers what is not committed`);
  }
  if (input !== null && installs(server, input, around)) return;
  if (base.index > server.applied) {
    report('snapshot', `${id}: its snapshot covers ${base.index}, applied is ${server.applied}`);
  }
  if (state.log !== before.log && !logBeginsWith(state.log, before.log)) {
    report('snapshot', `${id}: its own snapshot changes what its log holds`);
  }
}

/** When a handler ends, the entries covered by a snapshot must be committed and applied. */
export function checkSnapshotEntriesApplied({ id, state }: TracedServer, { report }: TraceCheckContext): void {
  const { base, commitIndex, lastApplied } = state;
  if (commitIndex >= base.index && lastApplied >= base.index) return;
  report('snapshot', `${id} holds a snapshot up to ${base.index} and does not take that for applied`);
}

/** Whether the server's base is that of the snapshot it is handling. */
function installs({ state }: TracedServer, input: TracedInput, { history }: TraceCheckContext): boolean {
  if (!isInputMessageOfType(input, 'InstallSnapshot') || !isCurrentTermMessage(input, state) || state.role === 'leader')
    return false;
  return lastIncludedEntryOf(input.message as JsonLine, history) === state.base;
}

/** Checks a server's log and snapshot once it has finished handling an InstallSnapshot request. */
export function checkSnapshotInstalled(
  { id, state }: TracedServer,
  message: JsonLine,
  before: TracedState,
  { history, report }: TraceCheckContext,
): void {
  const included = lastIncludedEntryOf(message, history);
  if (included === null || intField(message, 'term') !== state.term || state.role === 'leader') return;
  const expected = logAfterInstallSnapshot(before, included);
  if (state.log !== expected) report('snapshot', `${id} does not keep and drop what Figure 13 says`);
  if (included.index <= before.commitIndex || logBeginsWith(before.log, included)) return;
  if (state.base !== included) report('snapshot', `${id} does not install the snapshot that it lacks`);
}

export function checkInstallSnapshot(
  { id, state }: TracedServer,
  message: JsonLine,
  { report }: TraceCheckContext,
): void {
  if (state.role !== 'leader') report('send', `${id} sends InstallSnapshot and does not lead`);
  const index = intField(message, 'lastIncludedIndex');
  const own = tracedEntryAt(state.log, index);
  if (index > state.base.index || own === null || own.term !== intField(message, 'lastIncludedTerm')) {
    report('send', `${id} sends a snapshot up to ${index} and has none`);
  }
}
