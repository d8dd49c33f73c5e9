/** Rules that keep or change a leader, such as PreVote, CheckQuorum, and leadership transfer. */
import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import {
  actingServerName,
  defineExplanation,
  lastEntryPhrase,
  otherServerName,
  otherServersPhrase,
  timeoutReasonSentence,
  voteCountPhrase,
  votesNeededPhrase,
} from './rule-phrases';

const { server, servers } = commonPhrases;

const target = (facts: TransitionFacts): string => (facts.target === 0 ? 'the other server' : server(facts.target));

/** How a server knows that there is a leader. */
const hears = (f: TransitionFacts): string => {
  if (f.role === 'leader')
    return `${actingServerName(f)} is itself the leader in term ${f.oldTerm}, and it heard from a majority less than an election timeout ago`;
  return f.leader === 0
    ? `${actingServerName(f)} heard from a leader, or restarted, less than an election timeout ago`
    : `${actingServerName(f)} heard from ${server(f.leader)}, its leader, less than an election timeout ago`;
};

const REFUSALS = {
  leader: (f: TransitionFacts): string => `${hears(f)}. There’s no need for an election while a leader is active.`,
  log: (f: TransitionFacts): string =>
    `${otherServerName(f)}’s log ${lastEntryPhrase(f.lastIndex, f.lastTerm)}. ${actingServerName(f)}’s log ${lastEntryPhrase(f.ownIndex, f.ownTerm)}, so it’s ${f.lastTerm > f.ownTerm ? 'longer but less up-to-date. Real Raft would grant the vote to the log with the later last term' : `more up-to-date, and ${otherServerName(f)} wouldn’t get the vote`}.`,
  term: (f: TransitionFacts): string =>
    `${otherServerName(f)} wants to start term ${f.nextTerm}, but ${actingServerName(f)} is already in term ${f.term}.`,
};

export const leadershipRuleExplanations = {
  stayQuiet: defineExplanation(
    (f) => `Why doesn’t ${actingServerName(f)} start an election?`,
    (f) => {
      if (f.because === 'priority') {
        return `${actingServerName(f)}’s election timer ran out, but its priority is 0, so it votes but never starts elections.`;
      }
      const voters =
        f.members.length === 0 ? 'it isn’t in any configuration yet' : `only ${servers(f.members)} can vote`;
      return `${actingServerName(f)}’s election timer ran out, but ${voters}. A server that isn’t a voter doesn’t start elections.`;
    },
    (f) => `${actingServerName(f)} did not start an election`,
    'A server doesn’t start elections if it isn’t a voter or has priority 0.',
  ),
  askPreVote: defineExplanation(
    (f) => `Why does ${actingServerName(f)} ask first?`,
    (f) =>
      `${timeoutReasonSentence(f)} Before starting term ${f.oldTerm + 1}, it asks ${otherServersPhrase(f)} for pre-votes. If it can’t win, it stays in its current term and doesn’t disrupt the cluster.`,
    (f) => `${actingServerName(f)} asked for pre-votes for term ${f.oldTerm + 1}`,
    'Before starting an election, a server asks whether it could win, without changing its term.',
  ),
  grantPreVote: defineExplanation(
    (f) => `Why would ${actingServerName(f)} vote for ${otherServerName(f)}?`,
    (f) => {
      const heard = f.role === 'leader' ? 'a majority' : 'a leader';
      const log =
        f.broken === ''
          ? `${otherServerName(f)}’s log is at least as up-to-date as its own`
          : 'this run does not compare logs properly';
      return `${actingServerName(f)} hasn’t heard from ${heard} within the minimum election timeout, and ${log}. A pre-vote isn’t binding, so ${actingServerName(f)}’s term and vote don’t change.`;
    },
    (f) => `${actingServerName(f)} would vote for ${otherServerName(f)}`,
    'A pre-vote says how a server would vote, without changing any state.',
  ),
  refusePreVote: defineExplanation(
    (f) => `Why wouldn’t ${actingServerName(f)} vote for ${otherServerName(f)}?`,
    (f) => REFUSALS[f.because === 'leader' || f.because === 'log' ? f.because : 'term'](f),
    (f) =>
      f.because === 'leader'
        ? `${actingServerName(f)} denied the pre-vote because there’s a leader`
        : `${actingServerName(f)} would not vote for ${otherServerName(f)}`,
    'A server denies a pre-vote if the candidate’s log or term is behind, or if there’s an active leader.',
  ),
  countPreVote: defineExplanation(
    (f) =>
      f.newRole === 'precandidate'
        ? `Why is ${actingServerName(f)} still waiting?`
        : `Why can ${actingServerName(f)} start an election now?`,
    (f) =>
      f.newRole === 'precandidate'
        ? `${actingServerName(f)} has ${voteCountPhrase(f.members.length, 'pre-vote')} for term ${f.nextTerm}, from ${servers(f.members)}. It needs ${votesNeededPhrase(f)}.`
        : `With ${otherServerName(f)}’s pre-vote, a majority would vote for ${actingServerName(f)}. Now it starts the real election for term ${f.nextTerm}.`,
    (f) => `${otherServerName(f)}’s pre-vote arrived at ${actingServerName(f)}`,
    'With pre-votes from a majority, a server starts an election.',
  ),
  ignoreWhileLed: defineExplanation(
    (f) => `Why did ${actingServerName(f)} ignore ${otherServerName(f)}’s vote request?`,
    (f) =>
      `${hears(f)}. It ${f.role === 'leader' ? 'remains the leader' : 'assumes the leader is alive'}, so it ignores ${otherServerName(f)}’s request for term ${f.otherTerm} and stays in term ${f.term}.`,
    (f) => `${actingServerName(f)} ignored ${otherServerName(f)}’s vote request`,
    'After hearing from a leader, a server ignores vote requests for the minimum election timeout.',
  ),

  quorumLost: defineExplanation(
    (f) => `Why did ${actingServerName(f)} step down?`,
    (f) => {
      const answered = f.members.filter((id) => id !== f.server);
      const who = answered.length === 0 ? 'no server' : `only ${servers(answered)}`;
      const heard =
        f.members.length === 0
          ? `${actingServerName(f)} hasn’t heard from a majority within the minimum election timeout.`
          : `Within the minimum election timeout, ${who} replied to ${actingServerName(f)}, which leaves it short of a majority.`;
      return `${heard} A leader can’t commit anything without a majority, so it steps down and lets its clients find a new one.`;
    },
    (f) => `${actingServerName(f)} lost contact with a majority and stepped down`,
    'A leader steps down if it doesn’t hear from a majority within the minimum election timeout.',
  ),
  beginTransfer: defineExplanation(
    (f) => `Why is ${actingServerName(f)} transferring leadership to ${target(f)}?`,
    (f) =>
      `${f.because === 'priority' ? `${target(f)} has a higher priority` : `${actingServerName(f)} was asked to transfer leadership to ${target(f)}`}. ${actingServerName(f)} makes sure that ${target(f)} has every entry, and it stops accepting commands until ${target(f)} takes over or an election timeout passes.`,
    (f) => `${actingServerName(f)} started transferring leadership to ${target(f)}`,
    'Before transferring leadership, a leader brings the target server up to date.',
  ),
  sendTimeoutNow: defineExplanation(
    (f) => `Why does ${actingServerName(f)} tell ${target(f)} to take over?`,
    (f) =>
      `${target(f)} has all of ${actingServerName(f)}’s log${f.index === 0 ? '' : ` (through entry ${f.index})`}, so it can win. ${actingServerName(f)} sends it TimeoutNow, which tells it to start an election immediately.`,
    (f) => `${actingServerName(f)} told ${target(f)} to start an election`,
    'Once the target has every entry, the leader tells it to start an election immediately.',
  ),
  electAtOnce: defineExplanation(
    (f) => `Why doesn’t ${actingServerName(f)} wait for its timer?`,
    (f) =>
      `${otherServerName(f)}, the leader in term ${f.otherTerm}, is transferring leadership to ${actingServerName(f)}. ${actingServerName(f)} started term ${f.term}, voted for itself, and asked ${otherServersPhrase(f)} to vote for it. The request is marked as a transfer, so voters consider it even though they can still hear ${otherServerName(f)}.`,
    (f) => `${actingServerName(f)} started term ${f.term} at its leader’s request`,
    'A server that gets TimeoutNow starts an election immediately, and voters don’t ignore its request.',
  ),
  holdForTransfer: defineExplanation(
    (f) => `Why isn’t ${actingServerName(f)} accepting commands?`,
    (f) =>
      `${actingServerName(f)} is transferring leadership to ${target(f)}, which needs every entry first. A new entry would delay that, so client ${f.client} has to retry later.`,
    (f) => `${actingServerName(f)} rejected a command from client ${f.client}`,
    'A leader doesn’t accept commands during a leadership transfer.',
  ),
  abandonTransfer: defineExplanation(
    (f) => `Why is ${actingServerName(f)} still the leader?`,
    (f) =>
      `${actingServerName(f)} started a transfer to ${target(f)} an election timeout ago, but it’s still the leader in term ${f.term}. It abandons the transfer and accepts commands again.`,
    (f) => `${actingServerName(f)} abandoned the transfer to ${target(f)}`,
    'A transfer that takes longer than the minimum election timeout is abandoned.',
  ),
  yieldToPriority: defineExplanation(
    (f) => `Why is ${actingServerName(f)} transferring leadership to ${target(f)}?`,
    (f) =>
      `${target(f)} has priority ${f.priority}, while ${actingServerName(f)} has only ${f.ownPriority}. ${target(f)} is responding and has every entry, so ${actingServerName(f)} transfers leadership to it.`,
    (f) => `${actingServerName(f)} started transferring leadership to ${target(f)}, which has a higher priority`,
    'A leader transfers leadership to a higher-priority server that’s responding and fully caught up.',
  ),
};
