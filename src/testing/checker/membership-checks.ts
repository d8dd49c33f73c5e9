/** Checks what a leader may append, mainly membership changes (§6, and D§4.1 with its 2015 correction). */

import type { TraceCheckContext } from './check-context';
import {
  formatTracedConfig,
  isMember,
  isSameServerList,
  type TracedConfig,
  tracedConfigInCommand,
} from './traced-config';
import { type TracedLog, tracedEntryAt } from './traced-log-tree';
import type { TracedInput, TracedServer } from './traced-server';
import type { TracedState } from './traced-state';

/**
 * Checks the entries that a leader has appended. It may append a client's command, membership changes, or the no-op
 * that starts its term.
 */
export function checkLeaderAppendedEntries(
  server: TracedServer,
  before: TracedState,
  input: TracedInput,
  { report }: TraceCheckContext,
): void {
  const { id, state } = server;
  let free = before.role === 'leader' && before.term === state.term ? 0 : 1;
  let cmd = input.cmd;
  for (let index = before.log.index + 1; index <= state.log.index; index++) {
    const entry = tracedEntryAt(state.log, index) as TracedLog;
    if (entry.term !== state.term) report('log', `${id} appends an entry of term ${entry.term} in term ${state.term}`);
    const config = tracedConfigInCommand(entry.cmd);
    if (config !== null) {
      const wrong = faultOfChange(state, entry, config);
      if (wrong !== null) report('membership', `${id} begins ${formatTracedConfig(config)} ${wrong}`);
    } else if (cmd === entry.cmd) {
      cmd = null;
    } else if (free > 0) {
      free--;
    } else {
      report('log', `${id} appends what nobody asked for`);
    }
  }
}

/** Why this leader may not append the configuration entry, or null if it may. */
function faultOfChange({ log, term, commitIndex }: TracedState, entry: TracedLog, config: TracedConfig): string | null {
  const { config: old, configIndex } = entry.parent as TracedLog;
  if (commitIndex < configIndex) return `before ${formatTracedConfig(old)} is committed`;
  if (old.next !== null) {
    const leaves = config.next === null && isSameServerList(config.voters, old.next);
    return leaves ? null : `although ${formatTracedConfig(old)} is joint`;
  }
  if (config.voters.length === 0 || config.next?.length === 0) return 'in which nobody votes';
  if (config.next !== null) {
    return isSameServerList(config.voters, old.voters) ? null : `which does not begin with ${formatTracedConfig(old)}`;
  }
  const added = config.voters.filter((id) => !old.voters.includes(id)).length;
  const removed = old.voters.filter((id) => !config.voters.includes(id)).length;
  if (added + removed > 1) return `at once after ${formatTracedConfig(old)}`;
  return tracedEntryAt(log, commitIndex)?.term === term ? null : 'before an entry of its own term is committed';
}

/** When a handler ends, a leader outside a committed Cnew must have stepped down (§6). */
export function checkRemovedLeaderSteppedDown({ id, state }: TracedServer, { report }: TraceCheckContext): void {
  const { config, configIndex } = state.log;
  if (state.role !== 'leader' || config.next !== null || isMember(config, id)) return;
  if (state.commitIndex >= configIndex)
    report('membership', `${id} leads on and is not of ${formatTracedConfig(config)}`);
}
