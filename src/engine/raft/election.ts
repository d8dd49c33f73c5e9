/** Leader election: §5.1, §5.2, §5.4.1. */

import { becomeLeader, believesLeaderExists } from './become-leader';
import type { ServerId } from './configuration';
import { RAFT_DECISION_FUNCTIONS } from './decision-functions';
import { decideWithOverride } from './decision-override';
import type { EffectSink } from './effects';
import type { RequestVote, RequestVoteResponse } from './message';
import { isRuleDisabled } from './options';
import { startCollectingVotes } from './role-changes';
import type { RaftServer } from './server';

/**
 * Increments the term, votes for itself and requests the other votes. Lost requests are not repeated: the next election
 * makes up for them (§5.2). Repeating them would hide the cost of a lost request, and hide split votes.
 *
 * @param transfer the leader asked for this election (D§3.10)
 */
export function startElection(server: RaftServer, transfer: boolean, out: EffectSink): void {
  const { answer: term, rule } = decideWithOverride(
    'electionTerm',
    RAFT_DECISION_FUNCTIONS.electionTerm,
    server,
    null,
    out,
  );
  const vote = decideWithOverride('candidateVote', RAFT_DECISION_FUNCTIONS.candidateVote, server, null, out).answer;
  out.rule(rule);
  server.currentTerm = term;
  server.votedFor = vote;
  out.persist();
  startCollectingVotes(server, 'candidate', out);
  if (decideWithOverride('countVotes', RAFT_DECISION_FUNCTIONS.countVotes, server, null, out).answer) {
    becomeLeader(server, out);
    return;
  }
  for (const to of server.peers) requestVote(server, to, transfer, out);
}

/** The paper lets a server repeat any unanswered request (§5.1). Here a candidate does so only when it is told to. */
export function repeatVoteRequest(server: RaftServer, to: ServerId, out: EffectSink): void {
  if (server.role === 'candidate' && server.peers.includes(to)) requestVote(server, to, false, out);
}

function requestVote(server: RaftServer, to: ServerId, transfer: boolean, out: EffectSink): void {
  const { id: from, currentTerm: term, log } = server;
  out.send({ type: 'RequestVote', id: 0, from, to, term, lastLogIndex: log.index, lastLogTerm: log.term, transfer });
}

/** Handles a request whose term is the server's own or older. */
export function handleRequestVote(server: RaftServer, request: RequestVote, out: EffectSink): void {
  const { answer: voteGranted, rule } = decideWithOverride(
    'grantVote',
    RAFT_DECISION_FUNCTIONS.grantVote,
    server,
    request,
    out,
  );
  out.rule(rule);
  if (voteGranted) {
    if (server.votedFor !== request.from) {
      server.votedFor = request.from;
      out.persist();
    }
    if (server.role !== 'leader') {
      out.setTimer('election');
      out.rule('resetTimerByVote');
    }
  }
  const { id: from, currentTerm: term } = server;
  out.send({ type: 'RequestVoteResponse', id: 0, from, to: request.from, term, voteGranted, re: request.id });
}

/** Whether to ignore a vote request because the server has heard from a leader recently (§6, D§4.2.3). */
export function isDisruptiveVoteRequest(server: RaftServer, request: RequestVote): boolean {
  const { options } = server;
  return (
    options.stickyLeader && !request.transfer && !isRuleDisabled(options, 'noPreVote') && believesLeaderExists(server)
  );
}

/** Counts a vote of the current term. */
export function handleRequestVoteResponse(server: RaftServer, response: RequestVoteResponse, out: EffectSink): void {
  if (server.role !== 'candidate') {
    out.rule('ignoreLateVote');
  } else if (!response.voteGranted) {
    addServerIdOnce(server.votesRefused, response.from);
    out.rule('countRefusal');
  } else {
    addServerIdOnce(server.votesGranted, response.from);
    out.rule('countVote');
    if (decideWithOverride('countVotes', RAFT_DECISION_FUNCTIONS.countVotes, server, null, out).answer)
      becomeLeader(server, out);
  }
}

export function addServerIdOnce(servers: ServerId[], server: ServerId): void {
  if (!servers.includes(server)) servers.push(server);
}
