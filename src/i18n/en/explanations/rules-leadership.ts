/** Rules that keep or change a leader: PreVote, CheckQuorum, leadership transfer. */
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
    return `${actingServerName(f)} leads term ${f.oldTerm} itself, elected or confirmed by a majority less than an election timeout ago`;
  return f.leader === 0
    ? `${actingServerName(f)} heard from a leader, or restarted, less than an election timeout ago`
    : `${actingServerName(f)} heard from ${server(f.leader)}, its leader, less than an election timeout ago`;
};

const REFUSALS = {
  leader: (f: TransitionFacts): string => `${hears(f)}. While there is a leader, nobody needs to win an election.`,
  log: (f: TransitionFacts): string =>
    `The log of ${otherServerName(f)} ${lastEntryPhrase(f.lastIndex, f.lastTerm)}; the log of ${actingServerName(f)} ${lastEntryPhrase(f.ownIndex, f.ownTerm)} and is ${f.lastTerm > f.ownTerm ? 'only longer. By Raft’s rules, the later last term would get the vote' : `more up to date. It would not vote for ${otherServerName(f)}`}.`,
  term: (f: TransitionFacts): string =>
    `${otherServerName(f)} asks for term ${f.nextTerm}, but ${actingServerName(f)} is already in term ${f.term}.`,
};

export const leadershipRuleExplanations = {
  stayQuiet: defineExplanation(
    (f) => `Why does ${actingServerName(f)} not start an election?`,
    (f) => {
      if (f.because === 'priority') {
        return `The election timer of ${actingServerName(f)} ran out, but its priority is 0: it votes but never starts elections.`;
      }
      const voters = f.members.length === 0 ? 'it belongs to no configuration yet' : `only ${servers(f.members)} may`;
      return `The election timer of ${actingServerName(f)} ran out, but ${voters}. Servers that are not voters leave elections to others.`;
    },
    (f) => `${actingServerName(f)} did not start an election`,
    'A server that is not a voter, or has priority 0, starts no elections.',
  ),
  askPreVote: defineExplanation(
    (f) => `Why does ${actingServerName(f)} ask first?`,
    (f) =>
      `${timeoutReasonSentence(f)} Before it starts term ${f.oldTerm + 1}, it asks ${otherServersPhrase(f)} for pre-votes: if it cannot win, it keeps its term and disturbs nobody.`,
    (f) => `${actingServerName(f)} asked for pre-votes for term ${f.oldTerm + 1}`,
    'Before an election, a server asks whether it could win, and keeps its term meanwhile.',
  ),
  grantPreVote: defineExplanation(
    (f) => `Why would ${actingServerName(f)} vote for ${otherServerName(f)}?`,
    (f) => {
      const heard = f.role === 'leader' ? 'no majority' : 'no leader';
      const log =
        f.broken === ''
          ? `the log of ${otherServerName(f)} is at least as up to date as its own`
          : 'this run does not compare logs properly';
      return `${actingServerName(f)} has heard from ${heard} for the shortest election timeout, and ${log}. A pre-vote promises nothing: ${actingServerName(f)} keeps its term and vote.`;
    },
    (f) => `${actingServerName(f)} would vote for ${otherServerName(f)}`,
    'A pre-vote tells how a vote would go, and changes nothing.',
  ),
  refusePreVote: defineExplanation(
    (f) => `Why would ${actingServerName(f)} not vote for ${otherServerName(f)}?`,
    (f) => REFUSALS[f.because === 'leader' || f.because === 'log' ? f.because : 'term'](f),
    (f) =>
      f.because === 'leader'
        ? `${actingServerName(f)} refused its pre-vote: there is a leader`
        : `${actingServerName(f)} would not vote for ${otherServerName(f)}`,
    'No pre-vote for a stale log or term, or while there is a leader.',
  ),
  countPreVote: defineExplanation(
    (f) =>
      f.newRole === 'precandidate'
        ? `Why does ${actingServerName(f)} still wait?`
        : `Why can ${actingServerName(f)} start an election now?`,
    (f) =>
      f.newRole === 'precandidate'
        ? `${actingServerName(f)} has ${voteCountPhrase(f.members.length, 'pre-vote')} for term ${f.nextTerm}, from ${servers(f.members)}. It needs ${votesNeededPhrase(f)}.`
        : `With the pre-vote of ${otherServerName(f)}, a majority would vote for ${actingServerName(f)}. Now it really starts term ${f.nextTerm}.`,
    (f) => `The pre-vote of ${otherServerName(f)} arrived at ${actingServerName(f)}`,
    'With pre-votes from a majority, a server starts an election.',
  ),
  ignoreWhileLed: defineExplanation(
    (f) => `Why did ${actingServerName(f)} ignore the vote request of ${otherServerName(f)}?`,
    (f) =>
      `${hears(f)}. It ${f.role === 'leader' ? 'stays leader' : 'sticks to its leader'}: the request of ${otherServerName(f)} for term ${f.otherTerm} gets no reply, and ${actingServerName(f)} stays in term ${f.term}.`,
    (f) => `${actingServerName(f)} ignored the vote request of ${otherServerName(f)}`,
    'After hearing a leader, a server ignores vote requests for the shortest election timeout.',
  ),

  quorumLost: defineExplanation(
    (f) => `Why did ${actingServerName(f)} step down?`,
    (f) => {
      const answered = f.members.filter((id) => id !== f.server);
      const who = answered.length === 0 ? 'nobody' : `only ${servers(answered)}`;
      const heard =
        f.members.length === 0
          ? `${actingServerName(f)} has had no replies from a majority for the shortest election timeout.`
          : `To what ${actingServerName(f)} sent within the shortest election timeout, ${who} replied: no majority.`;
      return `${heard} A leader that reaches no majority can commit nothing, so it steps down and its clients look for another.`;
    },
    (f) => `${actingServerName(f)} lost the majority and stepped down`,
    'A leader that has not heard from a majority for the shortest election timeout steps down.',
  ),
  beginTransfer: defineExplanation(
    (f) => `Why does ${actingServerName(f)} hand over to ${target(f)}?`,
    (f) =>
      `${f.because === 'priority' ? `${target(f)} has a higher priority` : `${actingServerName(f)} was asked to hand over to ${target(f)}`}. ${actingServerName(f)} makes sure that ${target(f)} has every entry, and takes no commands until ${target(f)} leads or an election timeout has passed.`,
    (f) => `${actingServerName(f)} began to hand over to ${target(f)}`,
    'Before it hands over, a leader brings the other server up to date.',
  ),
  sendTimeoutNow: defineExplanation(
    (f) => `Why does ${actingServerName(f)} tell ${target(f)} to take over?`,
    (f) =>
      `${target(f)} stores ${f.index === 0 ? 'all that' : `everything up to entry ${f.index}, all that`} ${actingServerName(f)} has, so it can win. With TimeoutNow, ${actingServerName(f)} tells it to start an election at once.`,
    (f) => `${actingServerName(f)} told ${target(f)} to start an election`,
    'A server that has all entries is told to start an election at once.',
  ),
  electAtOnce: defineExplanation(
    (f) => `Why does ${actingServerName(f)} not wait for its timer?`,
    (f) =>
      `${otherServerName(f)}, the leader of term ${f.otherTerm}, hands over to ${actingServerName(f)}. So ${actingServerName(f)} started term ${f.term}, voted for itself and asks ${otherServersPhrase(f)}; the request says that the leader wants this, so voters need not stick to ${otherServerName(f)}.`,
    (f) => `${actingServerName(f)} started term ${f.term} at its leader’s request`,
    'A server that gets TimeoutNow starts an election at once, and voters accept its request.',
  ),
  holdForTransfer: defineExplanation(
    (f) => `Why does ${actingServerName(f)} take no commands?`,
    (f) =>
      `${actingServerName(f)} is handing over to ${target(f)}, which needs every entry first. A new one would delay that, so client ${f.client} has to retry later.`,
    (f) => `${actingServerName(f)} took no command from client ${f.client}`,
    'While it hands over, a leader takes no commands.',
  ),
  abandonTransfer: defineExplanation(
    (f) => `Why does ${actingServerName(f)} keep leading?`,
    (f) =>
      `${actingServerName(f)} began to hand over to ${target(f)} an election timeout ago and still leads term ${f.term}. It gives up the transfer and takes commands again.`,
    (f) => `${actingServerName(f)} gave up the transfer to ${target(f)}`,
    'A transfer that takes longer than the shortest election timeout is abandoned.',
  ),
  yieldToPriority: defineExplanation(
    (f) => `Why does ${actingServerName(f)} hand over to ${target(f)}?`,
    (f) =>
      `${target(f)} has priority ${f.priority}, ${actingServerName(f)} only ${f.ownPriority}. ${target(f)} replies and has every entry, so ${actingServerName(f)} hands over to it.`,
    (f) => `${actingServerName(f)} began to hand over to ${target(f)}, which has a higher priority`,
    'A leader hands over to a server with a higher priority that replies and has all entries.',
  ),
};
