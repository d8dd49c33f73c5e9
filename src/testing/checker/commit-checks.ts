/** Checks commits under the current configuration (§5.3, §5.4.2, §6), and what a leader knows about its followers. */

import { isCurrentTermMessage, isInputMessageOfType, type TraceCheckContext } from './check-context';
import { lastIncludedEntryOf } from './snapshot-checks';
import { intField, type JsonLine } from './trace-line-fields';
import { formatTracedConfig, isQuorum } from './traced-config';
import { parseMessageEntries, type TracedLog, tracedEntryAt } from './traced-log-tree';
import type { TracedInput, TracedServer } from './traced-server';
import type { TracedState } from './traced-state';

export function checkCommitIndexChange(
  server: TracedServer,
  before: TracedState,
  input: TracedInput,
  around: TraceCheckContext,
): void {
  const { id, state } = server;
  const { report } = around;
  const { commitIndex } = state;
  if (commitIndex < before.commitIndex) report('commit', `${id}: commitIndex goes back`);
  if (commitIndex <= before.commitIndex) return;
  const entry = tracedEntryAt(state.log, commitIndex);
  if (entry === null) report('commit', `${id} commits ${commitIndex}, which its log does not hold`);
  else if (state.role === 'leader' || led(before, state)) checkCounting(server, before, entry, around);
  else checkFollowing(server, input, around);
}

const led = (before: TracedState, { term }: TracedState): boolean => before.role === 'leader' && before.term === term;

/** Checks a leader's commit. A leader that isn't in the new configuration counts only the other servers' copies. */
function checkCounting(
  { id, state, memory }: TracedServer,
  before: TracedState,
  entry: TracedLog,
  around: TraceCheckContext,
): void {
  const { report } = around;
  const { index } = entry;
  if (!led(before, state)) {
    report('commit', `${id} commits ${index} as it becomes leader`);
    return;
  }
  if (entry.term !== state.term) report('commit', `${id} commits an entry of older term ${entry.term} by counting`);
  // Use the configuration from before this line, because a configuration that the line appends didn't decide its
  // commit.
  const { config } = before.log;
  if (!isQuorum(config, (voter) => around.holds(voter, entry))) {
    const holders = [...config.voters, ...(config.next ?? [])].filter((voter) => around.holds(voter, entry));
    const disks = holders.join(' ') || 'nobody';
    report(
      'commit',
      `${id} commits ${index} for ${formatTracedConfig(config)}, which is on the disks of ${disks} only`,
    );
  }
  const known = (voter: string): boolean => voter === id || (memory.acknowledged.get(voter) ?? 0) >= index;
  if (!isQuorum(config, known)) {
    report('commit', `${id} commits ${index}, which no quorum of ${formatTracedConfig(config)} has acknowledged`);
  }
}

/** Checks that a follower commits only what its leader has confirmed, by AppendEntries or by a snapshot. */
function checkFollowing({ id, state }: TracedServer, input: TracedInput, { report, history }: TraceCheckContext): void {
  const { message } = input;
  if (message === null || !isCurrentTermMessage(input, state)) {
    report('commit', `${id}: nothing moves its commitIndex`);
  } else if (isInputMessageOfType(input, 'InstallSnapshot')) {
    const limit = lastIncludedEntryOf(message, history)?.index ?? 0;
    if (state.commitIndex > limit) report('commit', `${id} commits ${state.commitIndex}, the snapshot covers ${limit}`);
  } else if (isInputMessageOfType(input, 'AppendEntries')) {
    const vouched = intField(message, 'prevLogIndex') + parseMessageEntries(message as JsonLine).length;
    const limit = Math.min(intField(message, 'leaderCommit'), vouched);
    if (state.commitIndex > limit)
      report('commit', `${id} commits ${state.commitIndex}, the leader vouches for ${limit}`);
  } else {
    report('commit', `${id}: nothing moves its commitIndex`);
  }
}

export function checkNextAndMatchIndexes(
  server: TracedServer,
  before: TracedState,
  { report }: TraceCheckContext,
): void {
  const { id, state, memory } = server;
  if (state.role !== 'leader') {
    if (Object.keys(state.match).length + Object.keys(state.next).length > 0) {
      report('match-index', `${id} does not lead and keeps indexes of others`);
    }
    return;
  }
  const stayed = led(before, state);
  for (const [other, match] of Object.entries(state.match)) {
    if (other === id) continue;
    const heard = memory.acknowledged.get(other) ?? 0;
    if (match > heard) report('match-index', `${id}: matchIndex of ${other} is ${match}, acknowledged is ${heard}`);
    if (stayed && match < (before.match[other] ?? 0)) report('match-index', `${id}: matchIndex of ${other} goes back`);
    if ((state.next[other] ?? 0) <= match)
      report('match-index', `${id}: nextIndex of ${other} is not above its matchIndex`);
    if ((state.next[other] ?? 0) > state.log.index + 1)
      report('match-index', `${id}: nextIndex of ${other} is too high`);
  }
}
