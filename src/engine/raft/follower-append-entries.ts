/** Log replication on followers: the receiver rules of AppendEntries in Figure 2. */
import { applyCommitted } from './commitment';
import { RAFT_DECISION_FUNCTIONS } from './decision-functions';
import { decideWithOverride } from './decision-override';
import type { EffectSink } from './effects';
import { appendEntry, appendToLog, entryAt, type Log, type LogIndex, truncateFrom } from './log';
import { adoptConfigurationAsFollower } from './membership';
import type { AppendEntries, ConflictHint } from './message';
import { isRuleDisabled } from './options';
import { abandonFollowerReads, answerFollowerReads } from './reads';
import { followLeader } from './role-changes';
import { type RaftServer, refreshConfiguration, snapshotLastIndex } from './server';

/** Handles a request whose term is the server's own or older. */
export function handleAppendEntries(server: RaftServer, request: AppendEntries, out: EffectSink): void {
  const stale = request.term < server.currentTerm;
  // Two leaders in one term are possible only with a rule off. Neither follows the other.
  if (!stale && server.role === 'leader') return;
  const { answer: accepted, rule } = decideWithOverride(
    'acceptEntries',
    RAFT_DECISION_FUNCTIONS.acceptEntries,
    server,
    request,
    out,
  );
  if (!stale) followLeader(server, request.from, out);
  if (!accepted) {
    out.rule(rule);
    const isHinted = server.options.conflictHint && rule === 'failConsistencyCheck';
    reject(server, request, isHinted ? findConflict(server, request.prevLogIndex) : null, out);
    return;
  }
  storeEntries(server, request, out);
  const matchIndex = request.prevLogIndex + request.entries.length;
  followCommit(server, request.leaderCommit, matchIndex, out);
  if (server.reads.length > 0) {
    answerFollowerReads(server, out);
    abandonFollowerReads(server, out);
  }
  const confirmed = isRuleDisabled(server.options, 'matchWholeLog') ? server.log.index : matchIndex;
  respond(server, request, true, confirmed, null, out);
}

/** Deletes conflicting entries, if any, and appends missing ones. */
function storeEntries(server: RaftServer, request: AppendEntries, out: EffectSink): void {
  const { options } = server;
  if (isRuleDisabled(options, 'overTruncate')) truncate(server, request.prevLogIndex + 1, out);
  if (request.entries.length === 0) {
    out.rule('acceptHeartbeat');
    return;
  }
  const { answer } = decideWithOverride('keepEntries', RAFT_DECISION_FUNCTIONS.keepEntries, server, request, out);
  // An override may name an index outside the log, so it is clamped.
  const kept = Math.min(Math.max(answer, snapshotLastIndex(server)), server.log.index);
  const truncated = kept < server.log.index;
  let log = truncated ? truncateFrom(server.log, kept + 1) : server.log;
  for (const entry of request.entries) {
    if (entry.index <= kept) continue;
    log = entry.index === log.index + 1 ? appendEntry(log, entry) : appendToLog(log, entry.term, entry.command);
  }
  if (request.entries[0].index <= kept) out.rule('keepEntries');
  if (truncated) out.rule('truncateConflict');
  if (log === server.log) return;
  out.rule('appendEntries');
  replaceLog(server, log, request.entries, truncated, out);
  out.persist();
}

/** Replaces the log and updates the configuration with it (§6, D§4.1). */
function replaceLog(
  server: RaftServer,
  log: Log,
  entries: AppendEntries['entries'],
  truncated: boolean,
  out: EffectSink,
): void {
  const before = server.configurationIndex;
  server.log = log;
  const isNew = entries.some(({ command, index }) => command.type === 'configuration' && index > before);
  if (!isNew && !(truncated && before > 0)) return;
  const old = server.configuration;
  adoptConfigurationAsFollower(server, out);
  if (!isNew && old !== server.configuration) out.rule('rollBackConfiguration');
}

/** Deletes everything from an index on, conflicting or not. Only for the broken rule. */
function truncate(server: RaftServer, from: LogIndex, out: EffectSink): void {
  if (from > server.log.index || from <= snapshotLastIndex(server)) return;
  out.rule('truncateConflict');
  server.log = truncateFrom(server.log, from);
  if (server.configurationIndex > server.log.index) refreshConfiguration(server);
  out.persist();
}

/** Advances commitIndex to the leader's, but not beyond the last entry confirmed by this request. */
function followCommit(server: RaftServer, leaderCommit: LogIndex, confirmed: LogIndex, out: EffectSink): void {
  const limit = isRuleDisabled(server.options, 'commitNoMin')
    ? server.log.index
    : Math.min(confirmed, server.log.index);
  const index = Math.min(leaderCommit, limit);
  if (index <= server.commitIndex) return;
  out.rule('followCommit');
  server.commitIndex = index;
  applyCommitted(server, out);
}

/** The hint of §5.3: the conflicting term and the first index stored for it. */
function findConflict(server: RaftServer, prevLogIndex: LogIndex): ConflictHint {
  const { log } = server;
  const base = snapshotLastIndex(server);
  let entry = entryAt(log, prevLogIndex);
  if (entry === null) return { term: 0, index: log.index + 1 };
  const { term } = entry;
  while (entry.previous !== null && entry.previous.term === term && entry.previous.index > base) entry = entry.previous;
  return { term, index: entry.index };
}

function reject(server: RaftServer, request: AppendEntries, conflict: ConflictHint | null, out: EffectSink): void {
  respond(server, request, false, 0, conflict, out);
}

function respond(
  server: RaftServer,
  request: AppendEntries,
  success: boolean,
  matchIndex: LogIndex,
  conflict: ConflictHint | null,
  out: EffectSink,
): void {
  out.send({
    type: 'AppendEntriesResponse',
    id: 0,
    from: server.id,
    to: request.from,
    // A successful response carries the request's term, which is older only when acceptStaleLeader is off.
    term: success ? request.term : server.currentTerm,
    stamp: request.stamp,
    success,
    matchIndex,
    prevLogIndex: request.prevLogIndex,
    conflict,
    re: request.id,
  });
}
