/** What a leader sends to each server: §5.3, and §7 for servers that are too far behind. */
import { highestValueOnQuorum, type ServerId } from './configuration';
import type { EffectSink } from './effects';
import { entriesBetween, entryAt } from './log';
import { isRuleDisabled } from './options';
import type { RaftServer } from './server';

/** Initializes a server's nextIndex to the leader's last index + 1 and its matchIndex to 0 (Figure 2, State). */
export function initFollowerProgress(server: RaftServer, id: ServerId): void {
  server.nextIndex[id] = server.log.index + 1;
  server.matchIndex[id] = 0;
  server.sentIndex[id] = 0;
  const isItself = id === server.id;
  server.ackedStamp[id] = isItself ? Number.MAX_SAFE_INTEGER : -1;
  server.heardAt[id] = isItself ? Number.MAX_SAFE_INTEGER : server.clock;
}

/** Starts a new round of AppendEntries to all servers, with the entries each one lacks. */
export function sendHeartbeats(server: RaftServer, out: EffectSink): void {
  nextStamp(server);
  if (server.options.heartbeatsWait) {
    out.rule('heartbeatsWait');
    out.persist();
  }
  for (const to of server.peers) {
    server.sentIndex[to] = 0;
    sendEntries(server, to, out);
  }
}

/** Starts a new round. Stamps are the leader's clock, increased by at least 1 each time. */
function nextStamp(server: RaftServer): number {
  server.stamp = Math.max(server.clock, server.stamp + 1);
  return server.stamp;
}

/** Writes the last entry to disk and sends it to all servers. */
export function replicateLastEntry(server: RaftServer, out: EffectSink): void {
  server.matchIndex[server.id] = server.log.index;
  server.nextIndex[server.id] = server.log.index + 1;
  out.persist();
  nextStamp(server);
  for (const to of server.peers) sendMissingEntries(server, to, out);
}

/**
 * Sends missing entries, unless others are on their way and `pipeline` is off. Figure 2 taken literally would start a new
 * chain of requests with every command.
 */
export function sendMissingEntries(server: RaftServer, to: ServerId, out: EffectSink): void {
  const covered = Math.max(server.sentIndex[to], server.nextIndex[to] - 1);
  if (covered >= server.log.index) return;
  if (server.sentIndex[to] === 0 || server.options.pipeline) sendEntries(server, to, out);
}

/** Sends the entries from nextIndex on, or the snapshot if the log no longer has them. */
export function sendEntries(server: RaftServer, to: ServerId, out: EffectSink): void {
  const { log, options, snapshot } = server;
  const prevLogIndex = Math.max(server.nextIndex[to] - 1, server.sentIndex[to]);
  if (snapshot !== null && prevLogIndex < snapshot.last.index) {
    sendSnapshot(server, to, out);
    return;
  }
  const entries = entriesBetween(log, prevLogIndex + 1, prevLogIndex + options.batchMax);
  const prevLogTerm = (entries.length > 0 ? entries[0].previous?.term : entryAt(log, prevLogIndex)?.term) ?? 0;
  if (entries.length > 0) {
    out.rule('sendEntries');
    server.sentIndex[to] = prevLogIndex + entries.length;
    if (isRuleDisabled(options, 'countSentAsAcked')) server.matchIndex[to] = prevLogIndex + entries.length;
  }
  out.send({
    type: 'AppendEntries',
    id: 0,
    from: server.id,
    to,
    term: server.currentTerm,
    stamp: server.stamp,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: server.commitIndex,
  });
}

function sendSnapshot(server: RaftServer, to: ServerId, out: EffectSink): void {
  const { snapshot, stamp, currentTerm: term } = server;
  if (snapshot === null) return;
  out.rule('sendSnapshot');
  const { index: lastIncludedIndex, term: lastIncludedTerm } = snapshot.last;
  server.sentIndex[to] = lastIncludedIndex;
  const included = { lastIncludedIndex, lastIncludedTerm, snapshot };
  out.send({ type: 'InstallSnapshot', id: 0, from: server.id, to, term, stamp, ...included });
}

/**
 * The stamp of the latest round that a majority has answered. At that time, by its own clock, this server was certainly
 * the leader.
 */
export function lastQuorumConfirmedStamp(server: RaftServer): number {
  return highestValueOnQuorum(server.configuration, server.ackedStamp);
}
