/** Why something happened, for each rule of the protocol. The IDs are those of `engine/raft/rule-catalog.ts`. */
import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import { overriddenDecisionExplanations } from './overridden-decisions';
import {
  actingServerName,
  defineExplanation,
  lastEntryPhrase,
  majoritySentence,
  otherServerName,
  otherServersPhrase,
  singularOrPlural,
  timeoutReasonSentence,
  voteCountPhrase,
  votesNeededPhrase,
} from './rule-phrases';
import { leadershipRuleExplanations } from './rules-leadership';
import { membershipRuleExplanations } from './rules-members';
import { snapshotAndReadRuleExplanations } from './rules-snapshots-and-reads';

const { server, servers, entries, number, capital } = commonPhrases;

/** Describes the vote that's on the server's disk. */
const vote = (facts: TransitionFacts): string => {
  if (facts.votedFor === 0) return 'no vote';
  return facts.votedFor === facts.server ? 'its vote for itself' : `its vote for ${server(facts.votedFor)}`;
};

/** Describes the log that's on the server's disk. */
const held = ({ base, ownIndex }: TransitionFacts): string => {
  const log = ownIndex === 0 ? 'an empty log' : `its log up to entry ${ownIndex}`;
  return base === 0 ? log : `${log}, with a snapshot for the first ${base === 1 ? 'entry' : `${number(base)} entries`}`;
};

/** Why a server starts an election. */
const GROUNDS = {
  timer: timeoutReasonSentence,
  preVotes: (f: TransitionFacts): string =>
    `With ${otherServerName(f)}’s pre-vote, a majority would vote for ${actingServerName(f)}.`,
  leader: (f: TransitionFacts): string =>
    `${otherServerName(f)}, the leader in term ${f.otherTerm}, is transferring leadership to ${actingServerName(f)}.`,
};

/** Why another election may not help. */
const ODDS: Readonly<Record<string, string | undefined>> = {
  minority: ', but it can’t win because it can’t reach a majority.',
  log: ', but it can’t win because too many servers have more up-to-date logs.',
  tie: ', but ties may continue. The timeouts are so close together that other servers become candidates before its request arrives.',
};

const stores = ({ members, broken }: TransitionFacts): string => {
  if (broken === '') return `${servers(members)} ${singularOrPlural(members, 'stores', 'store')}`;
  const enough = broken === 'countSentAsAcked' ? 'sending' : 'an acknowledgment';
  return `In this run, ${enough} is enough, so ${servers(members)} ${singularOrPlural(members, 'counts', 'count')} as storing`;
};

/** Ends the sentence about accepting entries by saying whether the logs matched before them. */
const before = ({ from, broken }: TransitionFacts): string => {
  if (broken === 'noConsistencyCheck') return '. The logs don’t match before that point, but this run skips the check';
  return from === 1 ? ', its leader' : `, since the logs already matched through entry ${from - 1}`;
};

const ORDINALS = ['', 'first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth'];

function entriesOf(f: TransitionFacts): string {
  return capital(entries(f.from, f.from + f.count - 1));
}

/** Why a request failed the consistency check. */
export const mismatch = (f: TransitionFacts): string =>
  f.ownTerm < 0
    ? `${otherServerName(f)} assumes ${actingServerName(f)} has entry ${f.index}, but ${actingServerName(f)}’s log ${f.ownIndex === 0 ? 'is empty' : `ends at entry ${f.ownIndex}`}.`
    : `${otherServerName(f)}’s entry ${f.index} is from term ${f.otherTerm}, but ${actingServerName(f)}’s is from term ${f.ownTerm}.`;

export const ruleExplanations = {
  adoptNewerTerm: defineExplanation(
    (f) => `Why is ${actingServerName(f)} in term ${f.term} now?`,
    (f) =>
      `${actingServerName(f)} was in term ${f.oldTerm} and saw term ${f.term} in a message from ${otherServerName(f)}. A server always adopts a higher term.`,
    (f) => `${actingServerName(f)} moved to term ${f.term}`,
    'A server that sees a higher term adopts it and becomes a follower.',
  ),
  leaderStepsDown: defineExplanation(
    (f) => `Why is ${actingServerName(f)} a follower again?`,
    (f) =>
      `${actingServerName(f)} was a ${f.role} in term ${f.oldTerm} and saw term ${f.term} in a message from ${otherServerName(f)}. An outdated ${f.role} steps down immediately.`,
    (f) => `${actingServerName(f)} stepped down`,
    'A leader or candidate that sees a higher term becomes a follower.',
  ),
  refuseOlderTerm: defineExplanation(
    (f) => `Why did ${actingServerName(f)} reject the request?`,
    (f) =>
      `${otherServerName(f)}’s request is from term ${f.otherTerm}, but ${actingServerName(f)} is already in term ${f.term}. Requests from older terms are rejected.`,
    (f) => `${actingServerName(f)} rejected a request from the outdated term ${f.otherTerm}`,
    'A server rejects a request from an older term and includes its own term in the reply.',
  ),
  ignoreOlderResponse: defineExplanation(
    (f) => `Why did ${actingServerName(f)} ignore the reply?`,
    (f) =>
      `${otherServerName(f)}’s reply is from term ${f.otherTerm}, but ${actingServerName(f)} is already in term ${f.term}.`,
    (f) => `${actingServerName(f)} ignored a reply from term ${f.otherTerm}`,
    'A reply from an older term is ignored.',
  ),
  applyCommitted: defineExplanation(
    (f) => `Why did ${actingServerName(f)} apply ${entries(f.from, f.index)}?`,
    (f) =>
      `${actingServerName(f)} knows that ${entries(f.from, f.index)} ${f.from === f.index ? 'is' : 'are'} committed, so its state machine can execute ${f.from === f.index ? 'it' : 'them'}.`,
    (f) => `${actingServerName(f)} applied ${entries(f.from, f.index)}`,
    'Committed entries are applied to the state machine in log order.',
  ),
  persistBeforeSend: defineExplanation(
    (f) => `What is ${actingServerName(f)} waiting for?`,
    (f) =>
      `${actingServerName(f)} writes its term, vote, and log to disk before it sends anything that depends on them, so a crash can’t make it go back on its word.`,
    (f) => `${actingServerName(f)} started writing to disk`,
    'A server persists its term, vote, and log before sending any message that depends on them.',
  ),
  restartFromDisk: defineExplanation(
    (f) => `What does ${actingServerName(f)} remember?`,
    (f) =>
      `${actingServerName(f)} is back with what was on its disk: term ${f.term}, ${vote(f)}, and ${held(f)}. Everything else is lost, and it starts as a follower.`,
    (f) => `${actingServerName(f)} restarted from its disk`,
    'A server keeps only its term, vote, log, and snapshot across a restart.',
  ),

  overruled: overriddenDecisionExplanations('Someone'),

  beginElection: defineExplanation(
    (f) => `Why does ${actingServerName(f)} start an election?`,
    (f) =>
      `${GROUNDS[f.because === 'preVotes' || f.because === 'leader' ? f.because : 'timer'](f)} It started term ${f.term} and voted for itself${f.others.length === 0 ? ', which is the only vote it needs' : `, and now it’s asking ${otherServersPhrase(f)} for ${singularOrPlural(f.others, 'its vote', 'their votes')}`}.`,
    (f) => `${actingServerName(f)} started term ${f.term} and voted for itself`,
    'A follower that doesn’t hear from a leader starts an election in a new term and votes for itself.',
  ),
  electAgain: defineExplanation(
    (f) => `Why does ${actingServerName(f)} try again?`,
    (f) =>
      f.because === 'forced'
        ? `${actingServerName(f)} was forced to time out again, so it gives up on term ${f.oldTerm} and starts term ${f.term}.`
        : `${actingServerName(f)} timed out again without winning term ${f.oldTerm} or hearing from a winner. It starts term ${f.term}${f.hasDecisions ? '.' : (ODDS[f.because] ?? '. Timeouts are random, so repeated ties are unlikely.')}`,
    (f) => `${actingServerName(f)} started term ${f.term} and voted for itself`,
    'If an election has no winner, a new one starts in a higher term.',
  ),
  grantVote: defineExplanation(
    (f) => `Why did ${actingServerName(f)} vote for ${otherServerName(f)}?`,
    (f) => {
      if (f.broken === 'voteTwice') {
        return `${actingServerName(f)} had already voted for another candidate in term ${f.term}. In this run, it votes again anyway.`;
      }
      if (f.broken !== '') {
        return `${actingServerName(f)} hadn’t voted in term ${f.term}. Its own log is more up-to-date than ${otherServerName(f)}’s, but this run doesn’t compare them properly.`;
      }
      return `${actingServerName(f)} hadn’t voted in term ${f.term}, and ${otherServerName(f)}’s log is at least as up-to-date as its own. Votes are first come, first served.`;
    },
    (f) => `${actingServerName(f)} granted its vote`,
    'A server votes once per term, for the first candidate whose log is at least as up-to-date as its own.',
  ),
  grantVoteAgain: defineExplanation(
    (f) => `Why did ${actingServerName(f)} vote for ${otherServerName(f)} again?`,
    (f) =>
      `${otherServerName(f)} already has ${actingServerName(f)}’s vote for term ${f.term} and asked again, so it gets the same answer.`,
    (f) => `${actingServerName(f)} repeated its vote`,
    'A candidate that repeats its request gets the same vote again.',
  ),
  refuseSecondVote: defineExplanation(
    (f) => `Why didn’t ${actingServerName(f)} vote for ${otherServerName(f)}?`,
    (f) =>
      `${actingServerName(f)} already voted for ${f.votedFor === f.server ? 'itself' : server(f.votedFor)} in term ${f.term}. Each server has one vote per term.`,
    (f) => `${actingServerName(f)} denied the request because it had already voted`,
    'Once a server has voted in a term, it turns down every other candidate.',
  ),
  refuseStaleLog: defineExplanation(
    (f) => `Why didn’t ${actingServerName(f)} vote for ${otherServerName(f)}?`,
    (f) =>
      `${otherServerName(f)}’s log ${lastEntryPhrase(f.lastIndex, f.lastTerm)}. ${actingServerName(f)}’s log ${lastEntryPhrase(f.ownIndex, f.ownTerm)}, so it’s ${f.lastTerm > f.ownTerm ? 'longer but less up-to-date. Real Raft would grant the vote to the log with the later last term' : `more up-to-date. ${otherServerName(f)} might be missing committed entries`}.`,
    (f) =>
      `${actingServerName(f)} voted no because its own log is ${f.lastTerm > f.ownTerm ? 'longer' : 'more up-to-date'}`,
    'A server won’t vote for a candidate whose log is less up-to-date than its own.',
  ),
  countVote: defineExplanation(
    (f) => `Why is ${actingServerName(f)} still a candidate?`,
    (f) =>
      `${actingServerName(f)} has ${voteCountPhrase(f.members.length)} in term ${f.term}, from ${servers(f.members)}. It needs ${votesNeededPhrase(f)}.`,
    (f) => `${otherServerName(f)}’s vote arrived at ${actingServerName(f)}`,
    'Each granted vote counts once for the candidate.',
  ),
  countRefusal: defineExplanation(
    (f) => `Why is ${actingServerName(f)} still waiting?`,
    (f) =>
      `${otherServerName(f)} ${f.message === 'PreVoteResponse' ? 'would not vote for it' : 'voted no'}. ${actingServerName(f)} has ${voteCountPhrase(f.members.length, f.message === 'PreVoteResponse' ? 'pre-vote' : 'vote')} and needs ${votesNeededPhrase(f)}${f.because === 'lost' && !f.hasDecisions ? ', which it can no longer get. It waits until it hears from a leader or times out again' : ', so it waits for more replies'}.`,
    (f) => `${otherServerName(f)}’s “no” arrived at ${actingServerName(f)}`,
    'A candidate that’s denied a vote keeps waiting for the other replies.',
  ),
  ignoreLateVote: defineExplanation(
    () => 'Why does this vote have no effect?',
    (f) =>
      f.message === 'PreVoteResponse'
        ? `${actingServerName(f)} is no longer asking for pre-votes for term ${f.nextTerm}, so the reply from ${otherServerName(f)} comes too late.`
        : `${actingServerName(f)} is no longer a candidate in term ${f.term}, so the reply from ${otherServerName(f)} comes too late.`,
    (f) => `A late reply from ${otherServerName(f)} arrived at ${actingServerName(f)}`,
    'A reply that arrives after the election is decided has no effect.',
  ),
  winElection: defineExplanation(
    (f) => `Why is ${actingServerName(f)} the leader?`,
    (f) =>
      `${actingServerName(f)} has ${f.members.length === 1 ? 'only its own vote' : `votes from ${servers(f.members)}`} in term ${f.term}. ${majoritySentence(f)}`,
    (f) =>
      `${f.count === f.majority && f.count > 1 && f.nextVoters.length === 0 ? `${capital(ORDINALS[f.count] ?? 'last')} vote arrived` : 'Majority reached'}, winning the election`,
    'A candidate becomes the leader when a majority of all voters vote for it in its current term. The total includes crashed servers.',
  ),
  yieldToLeader: defineExplanation(
    (f) => `Why did ${actingServerName(f)} give up its candidacy?`,
    (f) =>
      f.role === 'precandidate'
        ? `${actingServerName(f)} was asking whether it could win when it heard from ${otherServerName(f)}, the leader in term ${f.term}. Since there’s already a leader, it goes back to being a follower.`
        : `${actingServerName(f)} heard from ${otherServerName(f)}, which has won term ${f.term}. The election is over, so it becomes a follower.`,
    (f) => `${actingServerName(f)} yielded to ${otherServerName(f)}`,
    'A candidate that hears from the leader of its term becomes a follower.',
  ),
  resetTimerByLeader: defineExplanation(
    (f) => `Why did ${actingServerName(f)} reset its timer?`,
    (f) =>
      `${actingServerName(f)} heard from ${otherServerName(f)}, the leader in term ${f.term}. It won’t start an election as long as it keeps hearing from a leader.`,
    (f) => `${actingServerName(f)} heard from its leader`,
    'Hearing from the current leader resets the election timer.',
  ),
  resetTimerByVote: defineExplanation(
    (f) => `Why did ${actingServerName(f)} reset its timer?`,
    (f) => `${actingServerName(f)} voted for ${otherServerName(f)}, so it gives that election time to finish.`,
    (f) => `${actingServerName(f)} reset its election timer`,
    'Granting a vote resets the election timer.',
  ),

  initLeader: defineExplanation(
    (f) => `What does ${actingServerName(f)} know about the others?`,
    (f) =>
      `${actingServerName(f)} has just become the leader and doesn’t know what the followers have. It assumes that their logs ${f.index === 1 ? 'are empty like its own' : `match its own up to entry ${f.index - 1}`}, and it will back up if that turns out to be wrong.`,
    (f) => `${actingServerName(f)} set nextIndex to ${f.index}`,
    'A new leader sets nextIndex to its last index plus one and matchIndex to 0.',
  ),
  appendNoop: defineExplanation(
    (f) => `Why is entry ${f.index} empty?`,
    (f) =>
      `${actingServerName(f)} starts term ${f.term} with an empty no-op entry. Once that entry is committed, so is everything before it.`,
    (f) => `${actingServerName(f)} appended a no-op as entry ${f.index}`,
    'A new leader appends a no-op entry in its own term.',
  ),
  heartbeatsWait: defineExplanation(
    (f) => `Why are ${actingServerName(f)}’s heartbeats delayed?`,
    (f) =>
      `In this run, as in etcd, the same loop writes entries and sends messages, so heartbeats wait for the disk. The write takes ${f.count} ms, and ${actingServerName(f)} is silent until it finishes.`,
    (f) => `${actingServerName(f)} wrote to disk for ${f.count} ms before sending heartbeats`,
    'Heartbeats go out only after a disk write, as in a busy etcd cluster.',
  ),
  heartbeat: defineExplanation(
    (f) => `Why is ${actingServerName(f)} contacting every follower?`,
    (f) =>
      `${actingServerName(f)} is the leader in term ${f.term}. It contacts every follower at each heartbeat interval so that none of them starts an election.`,
    (f) => `${actingServerName(f)} sent ${f.heartbeat ? 'heartbeats' : 'AppendEntries to every follower'}`,
    'A leader sends AppendEntries to every follower at each heartbeat interval.',
  ),
  acceptCommand: defineExplanation(
    (f) => `Why did ${actingServerName(f)}’s log grow?`,
    (f) =>
      `Client ${f.client} sent ${f.command} to ${actingServerName(f)}, the leader, which appended it as entry ${f.index}. The entry can’t commit until a majority stores it.`,
    (f) => `${actingServerName(f)} appended entry ${f.index}: ${f.command}`,
    'A leader appends each client command to its log.',
  ),
  awaitCommand: defineExplanation(
    (f) => `Why doesn’t ${actingServerName(f)}’s log change?`,
    (f) =>
      `Client ${f.client} resends ${f.command} to ${actingServerName(f)}. The command is already in ${actingServerName(f)}’s log, waiting to be committed, so it isn’t appended twice.`,
    (f) => `${actingServerName(f)} received a retry of ${f.command}`,
    'A leader doesn’t append a command that’s already pending in its log.',
  ),
  sendEntries: defineExplanation(
    (f) => `Why does ${actingServerName(f)} send entries?`,
    (f) =>
      `${servers(f.others)} may be missing ${entries(f.from, f.index)}, so ${actingServerName(f)} sends entries starting at nextIndex.`,
    (f) => `${actingServerName(f)} sent ${entries(f.from, f.index)}`,
    'The leader sends each follower the entries starting at that follower’s nextIndex.',
  ),
  advanceMatch: defineExplanation(
    (f) => `What does ${actingServerName(f)} know about ${otherServerName(f)} now?`,
    (f) =>
      `${otherServerName(f)} has acknowledged everything through entry ${f.index}, so ${actingServerName(f)} advances that follower’s matchIndex to ${f.index}.`,
    (f) => `${otherServerName(f)} acknowledged entry ${f.index}`,
    'A successful reply advances the follower’s matchIndex and nextIndex.',
  ),
  stepBack: defineExplanation(
    (f) => `Why does ${actingServerName(f)} back up for ${otherServerName(f)}?`,
    (f) =>
      `${otherServerName(f)}’s log doesn’t match at entry ${f.index}, so ${actingServerName(f)} lowers its nextIndex for ${otherServerName(f)} to ${f.index}.`,
    (f) => `${actingServerName(f)} backed up to entry ${f.index} for ${otherServerName(f)}`,
    'After a rejection, the leader tries one entry earlier.',
  ),
  jumpBack: defineExplanation(
    (f) => `Why does ${actingServerName(f)} back up so far for ${otherServerName(f)}?`,
    (f) =>
      f.otherTerm === 0
        ? `${otherServerName(f)}’s log ${f.lastIndex === 0 ? 'is empty' : `ends at entry ${f.lastIndex}`}, so ${actingServerName(f)} skips straight back and sets nextIndex to ${f.index}.`
        : `${otherServerName(f)} reported that the conflict is in term ${f.otherTerm}, so ${actingServerName(f)} doesn’t have to back up one entry at a time. It sets nextIndex to ${f.index}.`,
    (f) => `${actingServerName(f)} jumped back to entry ${f.index} for ${otherServerName(f)}`,
    'With a hint, the leader skips a whole conflicting term at once.',
  ),
  ignoreStaleResponse: defineExplanation(
    () => 'Why does this reply have no effect?',
    (f) => `The reply from ${otherServerName(f)} tells ${actingServerName(f)} nothing new.`,
    (f) => `${actingServerName(f)} learned nothing new from ${otherServerName(f)}`,
    'A reply that contains no new information is ignored.',
  ),
  commitByCounting: defineExplanation(
    (f) => `Why is ${entries(f.from, f.index)} committed?`.replace('is entries', 'are entries'),
    (f) =>
      `${stores(f)} entry ${f.index} from term ${f.otherTerm}, ${f.otherTerm === f.term ? 'the leader’s own term' : `which is earlier than ${actingServerName(f)}’s current term, ${f.term}. This run counts replicas of older entries anyway`}. ${majoritySentence(f)}`,
    (f) => `${actingServerName(f)} committed ${entries(f.from, f.index)}`,
    'An entry from the leader’s own term is committed once a majority stores it.',
  ),
  holdBackOldTerm: defineExplanation(
    (f) => `Why isn’t entry ${f.index} committed?`,
    (f) =>
      `A majority has acknowledged entry ${f.index}, but it’s from term ${f.otherTerm}, and ${actingServerName(f)} is the leader in term ${f.term}. Counting replicas isn’t enough for an older entry, because a later leader could still overwrite it.`,
    (f) => `${actingServerName(f)} held off on committing entry ${f.index} from term ${f.otherTerm}`,
    'A leader never commits an entry from an earlier term by counting replicas.',
  ),
  commitEarlier: defineExplanation(
    () => 'Why are earlier entries committed too?',
    (f) => `Committing entry ${f.index} also commits everything before it, including ${entries(f.from, f.index - 1)}.`,
    (f) => `${capital(entries(f.from, f.index))} were committed together`,
    'When an entry is committed, so are all entries before it.',
  ),
  respondAfterApply: defineExplanation(
    () => 'Why does the client get its reply now?',
    (f) =>
      `${actingServerName(f)} has applied entry ${f.index}, so the client gets its reply${f.hasDecisions ? '' : f.broken === '' ? '. Its command can no longer be lost' : '. Its command may still be lost, because this run breaks a rule'}.`,
    (f) => `${actingServerName(f)} answered client ${f.client}`,
    'The leader replies to a client after applying its entry.',
  ),

  acceptHeartbeat: defineExplanation(
    (f) => `What did this message tell ${actingServerName(f)}?`,
    (f) =>
      `A heartbeat carries no entries. It tells the follower that ${otherServerName(f)} is still the leader in term ${f.term}.`,
    (f) => `${actingServerName(f)} accepted a heartbeat`,
    'An AppendEntries with no entries leaves the log unchanged.',
  ),
  failConsistencyCheck: defineExplanation(
    (f) => `Why did ${actingServerName(f)} reject the entries?`,
    (f) => `${mismatch(f)} A follower accepts new entries only if the previous entry matches.`,
    (f) => `${actingServerName(f)} rejected the request because entry ${f.index} didn’t match`,
    'A follower rejects new entries if the previous entry doesn’t match.',
  ),
  truncateConflict: defineExplanation(
    (f) => `Why did ${actingServerName(f)} delete entries?`,
    (f) =>
      f.broken === 'overTruncate'
        ? `${otherServerName(f)}’s request ends at entry ${f.from - 1}. In this run, ${actingServerName(f)} deletes everything after that, whether it conflicts or not.`
        : `${entriesOf(f)} on ${actingServerName(f)} conflicted with ${otherServerName(f)}’s log. ${otherServerName(f)} is the leader in term ${f.term}, so its log wins.`,
    (f) => `${actingServerName(f)} deleted ${entries(f.from, f.from + f.count - 1)}`,
    'An entry that conflicts with the leader’s is deleted, along with everything after it.',
  ),
  appendEntries: defineExplanation(
    (f) => `Why did ${actingServerName(f)}’s log grow?`,
    (f) =>
      `${actingServerName(f)} was missing ${entries(f.from, f.index)} and accepted ${f.from === f.index ? 'it' : 'them'} from ${otherServerName(f)}${before(f)}.`,
    (f) => `${actingServerName(f)} stored ${entries(f.from, f.index)}`,
    'A follower appends any entries that aren’t already in its log.',
  ),
  keepEntries: defineExplanation(
    (f) => `Why did ${actingServerName(f)} keep its entries?`,
    (f) =>
      `${otherServerName(f)} sent entries that ${actingServerName(f)} already has. A follower deletes entries only when there’s a conflict.`,
    (f) => `${actingServerName(f)} already had these entries`,
    'Entries that are already in the log stay as they are.',
  ),
  followCommit: defineExplanation(
    (f) => `How does ${actingServerName(f)} know that entry ${f.index} is committed?`,
    (f) =>
      `The leader, ${otherServerName(f)}, includes its commitIndex in every AppendEntries. ${actingServerName(f)} adopts it, but only as far as it knows their logs match.`,
    (f) => `${actingServerName(f)} raised its commitIndex to ${f.index}`,
    'A follower adopts the leader’s commitIndex, up to the last entry that the request verified.',
  ),

  redirectClient: defineExplanation(
    (f) => `Why did ${actingServerName(f)} turn the client away?`,
    (f) =>
      f.leader === 0
        ? `${actingServerName(f)} isn’t the leader and doesn’t know who is. ${f.key === '' ? 'Only the leader accepts commands.' : 'Only the leader can guarantee that this read is up to date.'}`
        : `${actingServerName(f)} isn’t the leader. It redirects client ${f.client} to ${server(f.leader)}, the leader in term ${f.term}.`,
    (f) => `${actingServerName(f)} turned client ${f.client} away`,
    'A server that isn’t the leader redirects clients to the leader.',
  ),

  ...leadershipRuleExplanations,
  ...membershipRuleExplanations,
  ...snapshotAndReadRuleExplanations,
};
