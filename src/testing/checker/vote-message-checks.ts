/** Messages of elections: votes, pre-votes (D§9.6) and TimeoutNow (D§3.10). */

import { heardFromQuorum, heardLeaderRecently, mayIgnoreVoteRequests, type TraceCheckContext } from './check-context';
import { requestOfResponse } from './match-response-to-request';
import { intField, type JsonLine, stringField, type ViolationReporter } from './trace-line-fields';
import { isMember } from './traced-config';
import { isUpToDate } from './traced-log-tree';
import type { TracedInput, TracedServer } from './traced-server';

export function checkRequestVote(
  server: TracedServer,
  message: JsonLine,
  { report, features }: TraceCheckContext,
): void {
  const { id, state, durable, memory } = server;
  if (state.role !== 'candidate') report('send', `${id} asks for votes and is no candidate`);
  checkLast(server, message, report);
  if (durable.votedFor !== id && features.parallelVoteWrite !== true) {
    report('durability', `${id} asks for votes before its own is on disk`);
  }
  if (message.transfer === true && memory.timeoutNowTerm !== state.term) {
    report('transfer', `${id} says that it was told to stand, and was not`);
  }
}

/** Checks what a candidate or precandidate says about its log. */
function checkLast({ id, state }: TracedServer, message: JsonLine, report: ViolationReporter): void {
  if (intField(message, 'lastLogIndex') !== state.log.index || intField(message, 'lastLogTerm') !== state.log.term) {
    report('send', `${id} tells something else of its log than it holds`);
  }
}

export function checkVoteResponse(server: TracedServer, message: JsonLine, around: TraceCheckContext): void {
  const { id, state, durable } = server;
  const { report, features } = around;
  const request = requestOfResponse(server, message, 'RequestVote', report);
  if (request === null) return;
  const candidate = stringField(request, 'from');
  const current = intField(request, 'term') === state.term;
  const upToDate = isLogUpToDate(server, request);
  if (message.voteGranted === true) {
    if (!current || !upToDate) report('vote', `${id} grants ${candidate} a vote it may not have`);
    if (state.votedFor !== candidate) report('vote', `${id} grants ${candidate} a vote and has given it to another`);
    if (durable.votedFor !== candidate) report('durability', `${id} grants ${candidate} its vote before it is on disk`);
    recordBindingVote(server, state.term, candidate, report);
  } else if (current && upToDate && (state.votedFor ?? candidate) === candidate) {
    const held =
      features.stickyLeader === true &&
      request.transfer !== true &&
      mayIgnoreVoteRequests(server, server.input as TracedInput, around);
    if (!held) report('reply', `${id} refuses ${candidate} a vote that is free`);
  }
}

const isLogUpToDate = ({ state }: TracedServer, request: JsonLine): boolean =>
  isUpToDate(intField(request, 'lastLogTerm'), intField(request, 'lastLogIndex'), state.log);

/** A vote that is on disk or known to others is binding for its term, even after a restart. */
export function recordBindingVote(
  server: TracedServer,
  term: number,
  candidate: string | null,
  report: ViolationReporter,
): void {
  if (candidate === null) return;
  const known = server.promised.get(term);
  if (known !== undefined && known !== candidate) {
    report('one-vote', `${server.id} votes for ${known} and for ${candidate} in term ${term}`);
  }
  server.promised.set(term, candidate);
}

export function checkPreVote(server: TracedServer, message: JsonLine, { report }: TraceCheckContext): void {
  const { id, state } = server;
  if (state.role !== 'precandidate') report('send', `${id} asks for pre-votes and is no precandidate`);
  checkLast(server, message, report);
  if (message.nextTerm !== undefined && message.nextTerm !== state.term + 1) {
    report('prevote', `${id} asks about another term than its next`);
  }
}

/**
 * A server may grant a pre-vote only if the candidate's log is up to date, the proposed term is newer than its own, and
 * it hasn't heard from a leader recently.
 */
export function checkPreVoteResponse(server: TracedServer, message: JsonLine, around: TraceCheckContext): void {
  const { id, state, input } = server;
  const { report } = around;
  const request = requestOfResponse(server, message, 'PreVote', report);
  if (request === null || message.granted !== true) return;
  const from = stringField(request, 'from');
  if (!isLogUpToDate(server, request)) report('prevote', `${id} would vote for ${from}, whose log is less up to date`);
  if (preVoteTerm(request) <= state.term) report('prevote', `${id} would vote for ${from} in a term that is over`);
  const leads = state.role === 'leader' && heardFromQuorum(server, state.log.config, around);
  const held = leads || heardLeaderRecently(server, input as TracedInput, around);
  if (held) report('prevote', `${id} would vote for ${from} while it hears a leader`);
}

/** The term that a pre-vote is for. If the request doesn't say, it's assumed to be the one after the sender's. */
export function preVoteTerm(request: JsonLine): number {
  return request.nextTerm === undefined ? intField(request, 'term') + 1 : intField(request, 'nextTerm');
}

/** The target of TimeoutNow must be a voter and have all entries. */
export function checkTimeoutNow(
  { id, state, memory }: TracedServer,
  message: JsonLine,
  { report }: TraceCheckContext,
): void {
  const to = stringField(message, 'to');
  if (state.role !== 'leader') report('transfer', `${id} hands over and does not lead`);
  if (!isMember(state.log.config, to)) report('transfer', `${id} hands over to ${to}, which does not vote`);
  if ((memory.acknowledged.get(to) ?? 0) < state.log.index) {
    report('transfer', `${id} hands over to ${to}, which lacks entries`);
  }
}
