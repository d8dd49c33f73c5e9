/** Winning leadership (§5.2) and confirming it (D§6.2). */
import { highestValueOnQuorum, membersOf, type ServerId } from './configuration';
import type { EffectSink } from './effects';
import { appendToLog } from './log';
import { isRuleDisabled } from './options';
import { becomeFollower } from './role-changes';
import { initFollowerProgress, sendHeartbeats } from './send-entries';
import type { RaftServer } from './server';

/** Turns a candidate with a majority of votes into the leader. */
export function becomeLeader(server: RaftServer, out: EffectSink): void {
  out.rule('winElection');
  out.clearTimer('election');
  out.rule('initLeader');
  initLeaderState(server);
  startLeading(server, true, out);
}

export function startLeading(server: RaftServer, needsNoop: boolean, out: EffectSink): void {
  if (needsNoop && server.options.noop) {
    server.log = appendToLog(server.log, server.currentTerm, { type: 'noop' });
    server.matchIndex[server.id] = server.log.index;
    server.nextIndex[server.id] = server.log.index + 1;
    out.rule('appendNoop');
    out.persist();
  }
  sendHeartbeats(server, out);
  out.setTimer('heartbeat');
}

/** The volatile state of a leader that has heard from nobody yet (Figure 2, State). */
export function initLeaderState(server: RaftServer): void {
  server.role = 'leader';
  server.leader = server.id;
  const slots = highestId(server) + 1;
  server.nextIndex = new Array(slots);
  server.matchIndex = new Array(slots);
  server.sentIndex = new Array(slots);
  server.ackedStamp = new Array(slots);
  server.heardAt = new Array(slots);
  server.requests = [];
  server.reads = [];
  for (let id = 0; id < slots; id++) initFollowerProgress(server, id);
  server.matchIndex[server.id] = server.log.index;
}

function highestId({ id, configuration }: RaftServer): ServerId {
  let highest = id;
  for (const member of membersOf(configuration)) if (member > highest) highest = member;
  return highest;
}

/**
 * Whether the server believes that a current leader exists (§6, D§4.2.3): a follower heard one within the minimum
 * election timeout; a leader was elected or heard from a majority within that time. With its own random timeout, a server
 * would refuse the first election of every failover.
 */
export function believesLeaderExists(server: RaftServer): boolean {
  const { role, clock, electionMin, leaderHeardAt, configuration, heardAt } = server;
  const heard = role === 'leader' ? highestValueOnQuorum(configuration, heardAt) : leaderHeardAt;
  return clock - heard < electionMin;
}

/**
 * A leader steps down if a majority has been silent for the minimum election timeout (D§6.2). Returns whether it did.
 */
export function stepDownWithoutQuorum(server: RaftServer, out: EffectSink): boolean {
  if (!server.options.checkQuorum || isRuleDisabled(server.options, 'noCheckQuorum') || believesLeaderExists(server))
    return false;
  out.rule('quorumLost');
  server.leader = null;
  becomeFollower(server, out);
  return true;
}
