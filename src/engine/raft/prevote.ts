/** PreVote (D§9.6): a server that cannot win keeps its term, so it does not disrupt the cluster when it returns. */

import { believesLeaderExists } from './become-leader';
import type { ServerId } from './configuration';
import { hasMajorityOfVotes, isCandidateUpToDate, RAFT_DECISION_FUNCTIONS } from './decision-functions';
import { decideWithOverride } from './decision-override';
import type { EffectSink } from './effects';
import { addServerIdOnce, startElection } from './election';
import type { PreVote, PreVoteResponse } from './message';
import { isRuleDisabled } from './options';
import { startCollectingVotes } from './role-changes';
import type { RaftServer } from './server';

export function handleElectionTimeout(server: RaftServer, out: EffectSink): void {
  if (server.role === 'leader') return;
  const { answer: stands, rule } = decideWithOverride(
    'standForElection',
    RAFT_DECISION_FUNCTIONS.standForElection,
    server,
    null,
    out,
  );
  if (!stands) {
    out.rule(rule);
    return;
  }
  if (server.options.preVote && !isRuleDisabled(server.options, 'noPreVote')) askForPreVotes(server, out);
  else startElection(server, false, out);
}

/**
 * Asks the others whether they would vote for this server in the next term. Writes nothing to disk. `term` is the
 * server's own, so adopting newer terms needs no exception.
 */
function askForPreVotes(server: RaftServer, out: EffectSink): void {
  out.rule('askPreVote');
  startCollectingVotes(server, 'precandidate', out);
  if (hasMajorityOfVotes(server)) {
    startElection(server, false, out);
    return;
  }
  for (const to of server.peers) requestPreVote(server, to, out);
}

export function requestPreVote({ id: from, currentTerm: term, log }: RaftServer, to: ServerId, out: EffectSink): void {
  out.send({
    type: 'PreVote',
    id: 0,
    from,
    to,
    term,
    nextTerm: term + 1,
    lastLogIndex: log.index,
    lastLogTerm: log.term,
  });
}

/** Tells whether the server would grant its vote. Changes no term, vote or timer. */
export function handlePreVote(server: RaftServer, request: PreVote, out: EffectSink): void {
  if (request.term < server.currentTerm && isRuleDisabled(server.options, 'preVoteIgnoresLowerTerm')) return;
  const voteGranted =
    request.nextTerm > server.currentTerm && isCandidateUpToDate(server, request) && !believesLeaderExists(server);
  out.rule(voteGranted ? 'grantPreVote' : 'refusePreVote');
  const { id: from, currentTerm: term } = server;
  const { from: to, nextTerm, id: re } = request;
  out.send({ type: 'PreVoteResponse', id: 0, from, to, term, voteGranted, nextTerm, re });
}

/** Counts a response. Its term may be older than this server's, because the voter did not change its own. */
export function handlePreVoteResponse(server: RaftServer, response: PreVoteResponse, out: EffectSink): void {
  const ignored = response.term < server.currentTerm && isRuleDisabled(server.options, 'preVoteIgnoresLowerTerm');
  if (server.role !== 'precandidate' || response.nextTerm !== server.currentTerm + 1 || ignored) {
    out.rule('ignoreLateVote');
  } else if (!response.voteGranted) {
    addServerIdOnce(server.votesRefused, response.from);
    out.rule('countRefusal');
  } else {
    addServerIdOnce(server.votesGranted, response.from);
    out.rule('countPreVote');
    if (hasMajorityOfVotes(server)) startElection(server, false, out);
  }
}
