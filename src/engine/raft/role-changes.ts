/** Becoming a follower or a candidate (§5.1, §5.2). */
import { withoutKey } from '../utils';
import type { ServerId } from './configuration';
import type { EffectSink } from './effects';
import type { Term } from './log';
import { isRuleDisabled } from './options';
import { mayStartElection, type RaftServer, type Role, refreshPeers } from './server';

/** Adopts a newer term and becomes a follower (Figure 2, All Servers). */
export function adoptTerm(server: RaftServer, term: Term, out: EffectSink): void {
  out.rule('adoptNewerTerm');
  server.currentTerm = term;
  server.votedFor = null;
  server.leader = null;
  out.persist();
  // Drops follower reads that wait for the old leader's ReadIndex. Their clients retry.
  if (server.reads.length > 0) server.reads = [];
  if (server.role === 'follower') return;
  if (server.role !== 'precandidate') out.rule('leaderStepsDown');
  becomeFollower(server, out);
}

/** Leaves candidacy or leadership. A leader has no election timer, so it starts one. */
export function becomeFollower(server: RaftServer, out: EffectSink): void {
  if (server.role === 'leader') {
    out.clearTimer('heartbeat');
    if (mayStartElection(server)) out.setTimer('election');
  }
  server.role = 'follower';
  server.votesGranted = [];
  server.votesRefused = [];
  server.nextIndex = [];
  server.matchIndex = [];
  server.sentIndex = [];
  server.ackedStamp = [];
  server.heardAt = [];
  // Waiting clients get no reply, just as if the leader had crashed, so they retry.
  server.requests = [];
  server.reads = [];
  server.transfer = null;
  server.toldToStand = false;
  if (server.catchUp === null) return;
  server.catchUp = null;
  refreshPeers(server);
}

/** Follows the leader of the current term and restarts the election timer. */
export function followLeader(server: RaftServer, leader: ServerId, out: EffectSink): void {
  if (server.role !== 'follower') {
    out.rule('yieldToLeader');
    becomeFollower(server, out);
  }
  if (isRuleDisabled(server.options, 'sameTermClearsVote')) {
    server.votedFor = null;
    out.persist();
  }
  server.leader = leader;
  server.leaderHeardAt = server.clock;
  if (server.handOvers?.[leader]) server.handOvers = withoutKey(server.handOvers, leader);
  if (!mayStartElection(server)) return;
  out.setTimer('election');
  out.rule('resetTimerByLeader');
}

/** Starts collecting votes with the server's own, and gives the election one timeout. */
export function startCollectingVotes(server: RaftServer, role: Role, out: EffectSink): void {
  server.role = role;
  server.leader = null;
  server.votesGranted = [server.id];
  server.votesRefused = [];
  out.setTimer('election');
}
