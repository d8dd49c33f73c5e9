/** Snapshots: §7, D§5. */
import { isSameConfiguration } from './configuration';
import type { EffectSink } from './effects';
import { appendToLog, entriesBetween, type Log, termAt } from './log';
import { adoptConfigurationAsFollower } from './membership';
import type { InstallSnapshot } from './message';
import { isRuleDisabled } from './options';
import { followLeader } from './role-changes';
import { configurationAt, type RaftServer } from './server';

/** Handles a snapshot from a leader whose term is the server's own or older. */
export function handleInstallSnapshot(server: RaftServer, request: InstallSnapshot, out: EffectSink): void {
  if (request.term < server.currentTerm) {
    out.rule('refuseOlderTerm');
    respond(server, request, 0, out);
    return;
  }
  if (server.role === 'leader') return;
  followLeader(server, request.from, out);
  const ignoresRules = isRuleDisabled(server.options, 'snapshotRules');
  if (request.lastIncludedIndex <= server.commitIndex && !ignoresRules) {
    // The server has all of this already, and an old snapshot must not move the state machine back.
    out.rule('ignoreOldSnapshot');
  } else {
    install(server, request, ignoresRules, out);
  }
  respond(server, request, request.lastIncludedIndex, out);
}

/**
 * Keeps the following entries only if the log had the snapshot's last entry; otherwise discards the log (Figure 13).
 */
function install(
  server: RaftServer,
  { snapshot, lastIncludedIndex }: InstallSnapshot,
  ignoresRules: boolean,
  out: EffectSink,
) {
  out.rule('installSnapshot');
  const holdsLast = termAt(server.log, lastIncludedIndex) === snapshot.last.term;
  if (!holdsLast) server.log = ignoresRules ? rebase(server.log, snapshot.last) : snapshot.last;
  if (holdsLast || server.log.index > lastIncludedIndex) out.rule('keepAfterSnapshot');
  server.snapshot = snapshot;
  server.commitIndex = lastIncludedIndex;
  server.lastApplied = lastIncludedIndex;
  const latest = configurationAt(server, server.log.index);
  // Comparing indexes is not enough: a new server knows no voters at index 0, other servers know the initial ones.
  const isNew =
    latest.index !== server.configurationIndex || !isSameConfiguration(latest.configuration, server.configuration);
  if (isNew) adoptConfigurationAsFollower(server, out);
  out.restore(snapshot);
  out.persist();
}

/** The log with `last` as its new base, keeping the entries that follow. Only for the broken rule. */
function rebase(log: Log, last: Log): Log {
  const tail = entriesBetween(log, last.index + 1, log.index);
  return tail.reduce((rest, { term, command }) => appendToLog(rest, term, command), last);
}

function respond(server: RaftServer, request: InstallSnapshot, matchIndex: number, out: EffectSink): void {
  const { id: from, currentTerm: term } = server;
  const { from: to, stamp, id: re } = request;
  out.send({ type: 'InstallSnapshotResponse', id: 0, from, to, term, stamp, matchIndex, re });
}
