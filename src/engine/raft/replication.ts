/** Log replication on the leader: §5.3. */

import { stepDownWithoutQuorum } from './become-leader';
import type { ClientCommand } from './command';
import { commitAsSoleVoter, commitReplicatedOnMajority } from './commitment';
import type { ServerId } from './configuration';
import type { EffectSink } from './effects';
import { abortTimedOutTransfer, sendTimeoutNow, transferToHigherPriority } from './leadership-transfer';
import { appendToLog, type Entry, entriesBetween, entryAt, type LogIndex } from './log';
import { advanceLearnerCatchUp } from './membership';
import type { AppendEntriesResponse, InstallSnapshotResponse } from './message';
import { isRuleDisabled } from './options';
import { answerLeaderReads } from './reads';
import { replicateLastEntry, sendEntries, sendHeartbeats, sendMissingEntries } from './send-entries';
import { type RaftServer, snapshotLastIndex } from './server';

/** Sends heartbeats to all servers, and retries what is unanswered. */
export function handleHeartbeatTimeout(server: RaftServer, out: EffectSink): void {
  if (server.role !== 'leader' || stepDownWithoutQuorum(server, out)) return;
  commitAsSoleVoter(server, out);
  if (server.role !== 'leader') return;
  abortTimedOutTransfer(server, out);
  out.rule('heartbeat');
  sendHeartbeats(server, out);
  out.setTimer('heartbeat');
  answerLeaderReads(server, out);
  transferToHigherPriority(server, out);
}

/** Appends and replicates a client's command, or redirects the client to the leader (§8). */
export function handleClientCommand(server: RaftServer, command: ClientCommand, out: EffectSink): void {
  if (server.role !== 'leader') {
    out.rule('redirectClient');
    out.respond({ type: 'redirect', command, leader: server.leader });
    return;
  }
  if (server.transfer !== null) {
    out.rule('holdForTransfer');
    out.respond({ type: 'redirect', command, leader: null });
    return;
  }
  if (server.options.retryLookup) awaitEarlierEntry(server, command);
  if (isPending(server, command)) {
    out.rule('awaitCommand');
    return;
  }
  commitAsSoleVoter(server, out);
  out.rule('acceptCommand');
  server.log = appendToLog(server.log, server.currentTerm, command);
  server.requests.push(server.log.index);
  replicateLastEntry(server, out);
  if (isRuleDisabled(server.options, 'countSentAsAcked')) commitReplicatedOnMajority(server, out);
  // A sole voter waits for nothing but its own disk.
  if (server.options.backgroundWrites && isRuleDisabled(server.options, 'ackBeforeFsync'))
    commitAsSoleVoter(server, out);
}

/**
 * Whether the leader has already received this command and not answered yet. A retrying client would otherwise fill the
 * log of a minority's leader with copies.
 */
const isPending = ({ requests, log }: RaftServer, command: ClientCommand): boolean =>
  requests.some((index) => carries(entryAt(log, index), command));

const carries = (entry: Entry | null, { client, serial }: ClientCommand): boolean =>
  entry?.command.type === 'client' && entry.command.client === client && entry.command.serial === serial;

/** Makes the leader answer the client when a matching entry from before its election is applied. */
function awaitEarlierEntry(server: RaftServer, command: ClientCommand): void {
  const { log, commitIndex, requests } = server;
  const earlier = entriesBetween(log, commitIndex + 1, log.index).find((entry) => carries(entry, command));
  if (earlier && !isPending(server, command)) server.requests = [...requests, earlier.index].sort((a, b) => a - b);
}

/** Handles a response of the current term. Responses may be delayed, duplicated and reordered. */
export function handleAppendEntriesResponse(
  server: RaftServer,
  response: AppendEntriesResponse,
  out: EffectSink,
): void {
  if (server.role !== 'leader' || !server.peers.includes(response.from)) {
    out.rule('ignoreStaleResponse');
    return;
  }
  recordResponse(server, response.from, response.stamp);
  // A follower that confirms its whole log may name an index that the leader does not have.
  const limit = isRuleDisabled(server.options, 'matchWholeLog') ? server.log.index : response.matchIndex;
  if (response.success) acknowledge(server, response.from, Math.min(response.matchIndex, limit), out);
  else stepBack(server, response, out);
  if (server.reads.length > 0) answerLeaderReads(server, out);
}

/** The server has installed the snapshot; the rest follows as entries (§7). */
export function handleInstallSnapshotResponse(
  server: RaftServer,
  response: InstallSnapshotResponse,
  out: EffectSink,
): void {
  if (server.role !== 'leader' || !server.peers.includes(response.from)) {
    out.rule('ignoreStaleResponse');
    return;
  }
  recordResponse(server, response.from, response.stamp);
  acknowledge(server, response.from, response.matchIndex, out);
  if (server.reads.length > 0) answerLeaderReads(server, out);
}

function recordResponse(server: RaftServer, from: ServerId, stamp: number): void {
  server.heardAt[from] = server.clock;
  if (stamp > server.ackedStamp[from]) server.ackedStamp[from] = stamp;
}

function acknowledge(server: RaftServer, from: ServerId, matchIndex: LogIndex, out: EffectSink): void {
  if (matchIndex >= server.sentIndex[from]) server.sentIndex[from] = 0;
  // A leader that counts entries as it sends them has already raised matchIndex, but still has to advance nextIndex.
  const wasCountedEarly = isRuleDisabled(server.options, 'countSentAsAcked') && matchIndex >= server.nextIndex[from];
  if (matchIndex > server.matchIndex[from] || wasCountedEarly) {
    server.matchIndex[from] = Math.max(server.matchIndex[from], matchIndex);
    server.nextIndex[from] = Math.max(server.nextIndex[from], matchIndex + 1);
    out.rule('advanceMatch');
    commitReplicatedOnMajority(server, out);
    if (server.catchUp !== null) advanceLearnerCatchUp(server, out);
    if (server.role !== 'leader') return;
  } else {
    out.rule('ignoreStaleResponse');
  }
  sendMissingEntries(server, from, out);
  if (server.transfer !== null) sendTimeoutNow(server, out);
}

/**
 * The consistency check failed at prevLogIndex: moves nextIndex back, but never below a known match. Only the answer to
 * the latest probe counts, because answers arrive late, twice and out of order.
 */
function stepBack(server: RaftServer, response: AppendEntriesResponse, out: EffectSink): void {
  const { from, prevLogIndex, conflict } = response;
  const next = server.nextIndex[from];
  if (prevLogIndex >= next && server.options.pipeline) {
    // An earlier message was lost, so the follower can't append the entries that were pipelined after it.
    out.rule('ignoreStaleResponse');
    server.sentIndex[from] = 0;
    sendMissingEntries(server, from, out);
    return;
  }
  if (prevLogIndex !== next - 1 || prevLogIndex <= server.matchIndex[from]) {
    out.rule('ignoreStaleResponse');
    return;
  }
  out.rule(conflict === null ? 'stepBack' : 'jumpBack');
  const target = conflict === null ? next - 1 : nextIndexFromHint(server, prevLogIndex, conflict.term, conflict.index);
  server.nextIndex[from] = Math.max(server.matchIndex[from] + 1, Math.min(target, next - 1));
  server.sentIndex[from] = 0;
  sendEntries(server, from, out);
}

/**
 * The index after the leader's last entry from the conflicting term. If it has none, the follower's first index in that
 * term.
 */
function nextIndexFromHint(server: RaftServer, prevLogIndex: LogIndex, term: number, index: LogIndex): LogIndex {
  if (term === 0) return index;
  const base = snapshotLastIndex(server);
  let entry = entryAt(server.log, prevLogIndex);
  while (entry !== null && entry.index > base && entry.term > term) entry = entry.previous;
  return entry !== null && entry.index > base && entry.term === term ? entry.index + 1 : index;
}
