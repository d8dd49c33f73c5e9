/** Checks terms, votes, candidates, and leaders (§5.1, §5.2, §5.4.1), PreVote (D§9.6), and transfers (D§3.10). */

import {
  heardFromQuorum,
  heardLeaderRecently,
  isCurrentTermMessage,
  isInputMessageOfType,
  previousTracedConfig,
  type TraceCheckContext,
} from './check-context';
import { intField, type JsonLine, stringField } from './trace-line-fields';
import { formatTracedConfig, isMember, isQuorum } from './traced-config';
import { isUpToDate } from './traced-log-tree';
import type { TracedInput, TracedServer } from './traced-server';
import type { TracedState } from './traced-state';

export function checkTermChange(
  server: TracedServer,
  before: TracedState,
  input: TracedInput,
  { report }: TraceCheckContext,
): void {
  const { id, state } = server;
  if (state.term < before.term) report('term', `${id}: term goes back from ${before.term} to ${state.term}`);
  if (state.term <= before.term) return;
  if (!inputStartsElection(server, input) && !isCurrentTermMessage(input, state))
    report('term', `${id}: nothing brings term ${state.term}`);
}

/** Whether this input makes the server start an election in its current term. */
export function inputStartsElection({ state }: TracedServer, input: TracedInput): boolean {
  if (isInputMessageOfType(input, 'TimeoutNow')) return state.term === intField(input.message as JsonLine, 'term') + 1;
  const asks = input.kind === 'timeout' || isInputMessageOfType(input, 'PreVoteResponse');
  return asks && state.term === input.before.term + 1;
}

export function checkVoteChange(
  server: TracedServer,
  before: TracedState,
  input: TracedInput,
  around: TraceCheckContext,
): void {
  const { id, state } = server;
  const { report, features } = around;
  const { votedFor } = state;
  if (state.term === before.term && votedFor === before.votedFor) return;
  if (state.term === before.term && before.votedFor !== null) {
    report('one-vote', `${id}: vote of term ${state.term} goes from ${before.votedFor} to ${votedFor}`);
  }
  if (votedFor === null) return;
  if (votedFor === id) {
    if (!inputStartsElection(server, input)) report('vote', `${id} votes for itself without a timeout`);
    return;
  }
  const { message } = input;
  if (message === null || !isInputMessageOfType(input, 'RequestVote') || stringField(message, 'from') !== votedFor) {
    report('vote', `${id} votes for ${votedFor}, which does not ask`);
  } else if (!isCurrentTermMessage(input, state)) {
    report('vote', `${id} votes for ${votedFor} by a request of another term`);
  } else if (!isUpToDate(intField(message, 'lastLogTerm'), intField(message, 'lastLogIndex'), state.log)) {
    report('vote', `${id} votes for ${votedFor}, whose log is less up to date`);
  }
  if (features.stickyLeader === true && message?.transfer !== true && heardLeaderRecently(server, input, around)) {
    report('sticky', `${id} votes for ${votedFor} while it hears a leader`);
  }
}

/** Checks vote counting and changes of role. */
export function checkRoleChange(
  server: TracedServer,
  before: TracedState,
  input: TracedInput,
  around: TraceCheckContext,
): void {
  const { id, state, memory } = server;
  const { report } = around;
  const collects = state.role === 'candidate' || state.role === 'leader';
  if (!collects && state.votes.length > 0) report('quorum', `${id} is a ${state.role} and keeps votes`);
  const unconfirmed = state.votes.find((voter) => voter !== id && !memory.granted.has(voter));
  if (unconfirmed !== undefined) report('quorum', `${id} counts the vote of ${unconfirmed}, which was not delivered`);
  if (new Set(state.votes).size < state.votes.length) report('quorum', `${id} counts a vote twice`);
  const isOld = state.role === before.role && state.term === before.term;
  switch (state.role) {
    case 'candidate':
      if (!isOld) checkCandidate(server, input, around);
      return;
    case 'precandidate':
      if (!isOld) checkPreCandidate(server, input, around);
      return;
    case 'leader':
      if (!isOld) checkElection(server, before, around);
      return;
    case 'learner':
      if (isMember(state.log.config, id)) report('role', `${id} is a voter and calls itself a learner`);
      if (!isOld && state.term === before.term) checkStepDown(server, before, input, around);
      return;
    case 'follower':
      if (!isOld && state.term === before.term) checkStepDown(server, before, input, around);
      return;
    default:
      report('format', `${id}: unknown role ${state.role}`);
  }
}

function checkCandidate(server: TracedServer, input: TracedInput, around: TraceCheckContext): void {
  const { id, state, memory } = server;
  const { report, features } = around;
  if (!inputStartsElection(server, input) || state.votedFor !== id)
    report('role', `${id} becomes candidate without a timeout`);
  checkMayStand(server, around);
  const told = isInputMessageOfType(input, 'TimeoutNow');
  if (told) memory.timeoutNowTerm = state.term;
  if (told || (input.kind === 'timeout' && features.preVote !== true)) return;
  const wouldVote = (voter: string): boolean => voter === id || memory.preGranted.has(voter);
  if (!isQuorum(state.log.config, wouldVote)) {
    report('prevote', `${id} stands although no quorum of ${formatTracedConfig(state.log.config)} would vote for it`);
  }
}

function checkPreCandidate(server: TracedServer, input: TracedInput, around: TraceCheckContext): void {
  const { id, state } = server;
  if (input.kind !== 'timeout') around.report('role', `${id} becomes precandidate without a timeout`);
  if (state.term !== input.before.term) around.report('prevote', `${id} raises its term before it knows it could win`);
  checkMayStand(server, around);
}

/**
 * Checks that a candidate is a voter in its latest configuration, or in the previous one while the latest may still be
 * undone (D§4.2.2).
 */
function checkMayStand({ id, state }: TracedServer, { report }: TraceCheckContext): void {
  const { log, commitIndex } = state;
  if (isMember(log.config, id)) return;
  if (log.configIndex > commitIndex && isMember(previousTracedConfig(log), id)) return;
  report('membership', `${id} stands and is not of ${formatTracedConfig(log.config)}`);
}

function checkElection(server: TracedServer, before: TracedState, { report }: TraceCheckContext): void {
  const { id, state, durable } = server;
  if (before.role !== 'candidate' || before.term !== state.term) report('role', `${id} leads without having stood`);
  const { config } = before.log;
  if (!isQuorum(config, (voter) => state.votes.includes(voter))) {
    report(
      'quorum',
      `${id} leads ${formatTracedConfig(config)} with the votes of ${state.votes.join(' ') || 'nobody'}`,
    );
  }
  const own = durable.term === state.term && durable.votedFor === id;
  if (state.votes.includes(id) && !own) report('durability', `${id} counts its own vote before it is on disk`);
}

/**
 * Checks that a server that becomes a follower within a term has a valid reason: another leader, no quorum (D§6.2), or
 * not being a member of Cnew (§6).
 */
function checkStepDown(server: TracedServer, before: TracedState, input: TracedInput, around: TraceCheckContext): void {
  const { id, state } = server;
  const { report } = around;
  if (before.role === 'follower' || before.role === 'learner') return;
  if (before.role !== 'leader') {
    const yields =
      isInputMessageOfType(input, 'AppendEntries', 'InstallSnapshot') && isCurrentTermMessage(input, state);
    if (!yields) report('role', `${id} gives up being ${before.role} within its term`);
    return;
  }
  const { config, configIndex } = state.log;
  if (input.kind === 'tick' || input.kind === 'timeout') {
    if (heardFromQuorum(server, config, around))
      report('role', `${id} gives up being leader although a quorum answers`);
  } else if (config.next !== null || isMember(config, id)) {
    report('role', `${id} gives up being leader within its term`);
  } else if (state.commitIndex < configIndex) {
    report('membership', `${id} leaves before ${formatTracedConfig(config)} is committed`);
  }
}
