/** Why something happened, for each rule of the protocol. The ids are those of raft/rule-catalogue.ts. */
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

/** The vote on disk. */
const vote = (facts: TransitionFacts): string => {
  if (facts.votedFor === 0) return 'no vote';
  return facts.votedFor === facts.server ? 'its vote for itself' : `its vote for ${server(facts.votedFor)}`;
};

/** The log on disk. */
const held = ({ base, ownIndex }: TransitionFacts): string => {
  const log = ownIndex === 0 ? 'an empty log' : `its log up to entry ${ownIndex}`;
  return base === 0 ? log : `${log}, with a snapshot for the first ${base === 1 ? 'entry' : `${number(base)} entries`}`;
};

/** Why a server starts an election. */
const GROUNDS = {
  timer: timeoutReasonSentence,
  preVotes: (f: TransitionFacts): string =>
    `With the pre-vote of ${otherServerName(f)}, a majority would vote for ${actingServerName(f)}.`,
  leader: (f: TransitionFacts): string =>
    `${otherServerName(f)}, the leader of term ${f.otherTerm}, hands over to ${actingServerName(f)}.`,
};

/** Why another election may not help. */
const ODDS: Readonly<Record<string, string | undefined>> = {
  minority: ', but cannot win: it cannot reach a majority.',
  log: ', but cannot win: too many servers have newer logs.',
  tie: ', but timeouts differ by less than a message takes: others stand before they hear of it, and ties can last.',
};

const stores = ({ members, broken }: TransitionFacts): string => {
  if (broken === '') return `${servers(members)} ${singularOrPlural(members, 'stores', 'store')}`;
  const enough = broken === 'countSentAsAcked' ? 'sending' : 'a confirmation';
  return `${servers(members)} ${singularOrPlural(members, 'counts', 'count')} as storing (in this run, ${enough} is enough)`;
};

/** What makes it safe to take entries from the leader. */
const before = ({ from, broken }: TransitionFacts): string => {
  if (broken === 'noConsistencyCheck') return '. The logs do not match before that, but this run does not check';
  return from === 1 ? ', its leader' : `: the logs already matched up to entry ${from - 1}`;
};

const ORDINALS = ['', 'first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth'];

function entriesOf(f: TransitionFacts): string {
  return capital(entries(f.from, f.from + f.count - 1));
}

export const ruleExplanations = {
  adoptNewerTerm: defineExplanation(
    (f) => `Why is ${actingServerName(f)} in term ${f.term} now?`,
    (f) =>
      `${actingServerName(f)} was in term ${f.oldTerm} and heard of term ${f.term} from ${otherServerName(f)}. The newer term always wins.`,
    (f) => `${actingServerName(f)} moved to term ${f.term}`,
    'A server that hears of a newer term adopts it and follows.',
  ),
  leaderStepsDown: defineExplanation(
    (f) => `Why does ${actingServerName(f)} follow again?`,
    (f) =>
      `${actingServerName(f)} was ${f.role} of term ${f.oldTerm} and heard of term ${f.term} from ${otherServerName(f)}. An outdated ${f.role} steps down at once.`,
    (f) => `${actingServerName(f)} stepped down`,
    'A leader or candidate that hears of a newer term becomes a follower.',
  ),
  refuseOlderTerm: defineExplanation(
    (f) => `Why did ${actingServerName(f)} refuse?`,
    (f) =>
      `${otherServerName(f)} asked in term ${f.otherTerm}, but ${actingServerName(f)} is already in term ${f.term}. Requests from the past are refused.`,
    (f) => `${actingServerName(f)} refused: term ${f.otherTerm} is over`,
    'A request from an older term is refused; the reply names the newer term.',
  ),
  ignoreOlderResponse: defineExplanation(
    (f) => `Why did ${actingServerName(f)} ignore the reply?`,
    (f) =>
      `The reply from ${otherServerName(f)} is from term ${f.otherTerm}, but ${actingServerName(f)} is already in term ${f.term}.`,
    (f) => `${actingServerName(f)} ignored a reply from term ${f.otherTerm}`,
    'A reply from an older term is ignored.',
  ),
  applyCommitted: defineExplanation(
    (f) => `Why did ${actingServerName(f)} apply ${entries(f.from, f.index)}?`,
    (f) =>
      `${actingServerName(f)} knows that ${entries(f.from, f.index)} ${f.from === f.index ? 'is' : 'are'} committed, so its state machine can execute ${f.from === f.index ? 'it' : 'them'}.`,
    (f) => `${actingServerName(f)} applied ${entries(f.from, f.index)}`,
    'Committed entries are applied to the state machine, in the order of the log.',
  ),
  persistBeforeSend: defineExplanation(
    (f) => `What is ${actingServerName(f)} waiting for?`,
    (f) =>
      `${actingServerName(f)} writes its term, vote and log to disk before it sends anything that depends on them, so a crash cannot break its word.`,
    (f) => `${actingServerName(f)} began to write to disk`,
    'Term, vote and log are on disk before any message that depends on them is sent.',
  ),
  restartFromDisk: defineExplanation(
    (f) => `What does ${actingServerName(f)} remember?`,
    (f) =>
      `${actingServerName(f)} is back with what was on its disk: term ${f.term}, ${vote(f)} and ${held(f)}. Everything else is lost, so it is a follower.`,
    (f) => `${actingServerName(f)} restarted from its disk`,
    'A restarted server has its term, vote, log and snapshot, and nothing else.',
  ),

  overruled: overriddenDecisionExplanations('Somebody'),

  beginElection: defineExplanation(
    (f) => `Why does ${actingServerName(f)} start an election?`,
    (f) =>
      `${GROUNDS[f.because === 'preVotes' || f.because === 'leader' ? f.because : 'timer'](f)} It started term ${f.term}, voted for itself${f.others.length === 0 ? ' and needs no other vote' : ` and asks ${otherServersPhrase(f)} for ${singularOrPlural(f.others, 'its vote', 'their votes')}`}.`,
    (f) => `${actingServerName(f)} started term ${f.term}, voted for itself`,
    'A follower that hears from no leader starts an election in a new term, and votes for itself.',
  ),
  electAgain: defineExplanation(
    (f) => `Why does ${actingServerName(f)} try again?`,
    (f) =>
      `${actingServerName(f)} neither won term ${f.oldTerm} nor heard of a winner before its election timer ran out again. It starts term ${f.term}${f.hasDecisions ? '.' : (ODDS[f.because] ?? '; timeouts are random, so ties do not last.')}`,
    (f) => `${actingServerName(f)} started term ${f.term}, voted for itself`,
    'An election that nobody wins is followed by one in a newer term.',
  ),
  grantVote: defineExplanation(
    (f) => `Why did ${actingServerName(f)} vote for ${otherServerName(f)}?`,
    (f) => {
      if (f.broken === 'voteTwice') {
        return `${actingServerName(f)} had already voted in term ${f.term}, for another candidate. In this run it votes again anyway.`;
      }
      if (f.broken !== '') {
        return `${actingServerName(f)} had not voted in term ${f.term}. Its own log is more up to date than that of ${otherServerName(f)}, but this run does not compare them properly.`;
      }
      return `${actingServerName(f)} had not voted in term ${f.term}, and the log of ${otherServerName(f)} is at least as up to date as its own. First come, first served.`;
    },
    (f) => `${actingServerName(f)} granted its vote`,
    'A server votes once per term, for the first candidate whose log is up to date.',
  ),
  grantVoteAgain: defineExplanation(
    (f) => `Why did ${actingServerName(f)} vote for ${otherServerName(f)} again?`,
    (f) =>
      `${otherServerName(f)} already has the vote of ${actingServerName(f)} for term ${f.term} and asked again. It is the same vote, repeated.`,
    (f) => `${actingServerName(f)} repeated its vote`,
    'A candidate that asks again is granted the same vote again.',
  ),
  refuseSecondVote: defineExplanation(
    (f) => `Why did ${actingServerName(f)} refuse ${otherServerName(f)}?`,
    (f) =>
      `${actingServerName(f)} already voted for ${f.votedFor === f.server ? 'itself' : server(f.votedFor)} in term ${f.term}. Each server has one vote per term.`,
    (f) => `${actingServerName(f)} refused: it has already voted`,
    'A server that has voted in this term refuses every other candidate.',
  ),
  refuseStaleLog: defineExplanation(
    (f) => `Why did ${actingServerName(f)} refuse ${otherServerName(f)}?`,
    (f) =>
      `The log of ${otherServerName(f)} ${lastEntryPhrase(f.lastIndex, f.lastTerm)}; the log of ${actingServerName(f)} ${lastEntryPhrase(f.ownIndex, f.ownTerm)} and is ${f.lastTerm > f.ownTerm ? 'only longer. By Raft’s rules, the later last term would get the vote' : `more up to date. ${otherServerName(f)} might be missing committed entries`}.`,
    (f) => `${actingServerName(f)} refused: its log is ${f.lastTerm > f.ownTerm ? 'longer' : 'more up to date'}`,
    'No vote goes to a candidate whose log is less up to date.',
  ),
  countVote: defineExplanation(
    (f) => `Why is ${actingServerName(f)} still a candidate?`,
    (f) =>
      `${actingServerName(f)} has ${voteCountPhrase(f.members.length)} in term ${f.term}, from ${servers(f.members)}. It needs ${votesNeededPhrase(f)}.`,
    (f) => `The vote of ${otherServerName(f)} arrived at ${actingServerName(f)}`,
    'Each granted vote counts once for the candidate.',
  ),
  countRefusal: defineExplanation(
    (f) => `Why is ${actingServerName(f)} still waiting?`,
    (f) =>
      `${otherServerName(f)} ${f.message === 'PreVoteResponse' ? 'would not vote for it' : 'refused its vote'}. ${actingServerName(f)} has ${voteCountPhrase(f.members.length, f.message === 'PreVoteResponse' ? 'pre-vote' : 'vote')} and needs ${votesNeededPhrase(f)}${f.because === 'lost' && !f.hasDecisions ? ', which it can no longer get: it waits for a leader, or for its election timer' : ', so it waits for others'}.`,
    (f) => `The refusal of ${otherServerName(f)} arrived at ${actingServerName(f)}`,
    'A refused vote leaves the candidate waiting for others.',
  ),
  ignoreLateVote: defineExplanation(
    () => 'Why does this vote change nothing?',
    (f) =>
      f.message === 'PreVoteResponse'
        ? `${actingServerName(f)} no longer asks for pre-votes for term ${f.nextTerm}, so the reply from ${otherServerName(f)} comes too late.`
        : `The election is over for ${actingServerName(f)}: it is no longer a candidate in term ${f.term}, so the reply from ${otherServerName(f)} comes too late.`,
    (f) => `A late reply from ${otherServerName(f)} arrived at ${actingServerName(f)}`,
    'A reply that comes after the election is decided changes nothing.',
  ),
  winElection: defineExplanation(
    (f) => `Why is ${actingServerName(f)} leader?`,
    (f) => `${actingServerName(f)} has votes from ${servers(f.members)} in term ${f.term}. ${majoritySentence(f)}`,
    (f) =>
      `${f.count === f.majority && f.count > 1 && f.nextVoters.length === 0 ? `${capital(ORDINALS[f.count] ?? 'last')} vote arrived` : 'Majority reached'}: leader`,
    'A candidate with votes from a majority of all voters, crashed ones included, becomes leader.',
  ),
  yieldToLeader: defineExplanation(
    (f) => `Why did ${actingServerName(f)} give up its candidacy?`,
    (f) =>
      f.role === 'precandidate'
        ? `${actingServerName(f)} was asking whether it could win, and heard from ${otherServerName(f)}, the leader of term ${f.term}. There is a leader, so it follows.`
        : `${actingServerName(f)} heard from ${otherServerName(f)}, which has won term ${f.term}. A candidate follows the leader of its term.`,
    (f) => `${actingServerName(f)} yielded to ${otherServerName(f)}`,
    'A candidate that hears from the leader of its term follows it.',
  ),
  resetTimerByLeader: defineExplanation(
    (f) => `Why did the timer of ${actingServerName(f)} restart?`,
    (f) =>
      `${actingServerName(f)} heard from ${otherServerName(f)}, the leader of term ${f.term}. While it hears from a leader, it starts no election.`,
    (f) => `${actingServerName(f)} heard from its leader`,
    'Hearing from the current leader restarts the election timer.',
  ),
  resetTimerByVote: defineExplanation(
    (f) => `Why did the timer of ${actingServerName(f)} restart?`,
    (f) => `${actingServerName(f)} granted its vote to ${otherServerName(f)} and gives that election time to succeed.`,
    (f) => `${actingServerName(f)} restarted its election timer`,
    'Granting a vote restarts the election timer.',
  ),

  initLeader: defineExplanation(
    (f) => `What does ${actingServerName(f)} know about the others?`,
    (f) =>
      `${actingServerName(f)} has just become leader and knows nothing yet: it assumes that all logs ${f.index === 1 ? 'are as empty as its own' : `match its own up to entry ${f.index - 1}`} and will step back where they do not.`,
    (f) => `${actingServerName(f)} set nextIndex to ${f.index}`,
    'A new leader sets nextIndex to its last index plus one and matchIndex to 0.',
  ),
  appendNoop: defineExplanation(
    (f) => `Why is entry ${f.index} empty?`,
    (f) =>
      `${actingServerName(f)} starts term ${f.term} with an empty entry. Once that is committed, so is everything before it.`,
    (f) => `${actingServerName(f)} appended empty entry ${f.index}`,
    'A new leader appends an empty entry of its own term.',
  ),
  heartbeatsWait: defineExplanation(
    (f) => `Why do the heartbeats of ${actingServerName(f)} wait?`,
    (f) =>
      `In this run they wait for the disk, as in etcd: one loop writes entries and sends messages. The write takes ${f.count} ms, and until then nobody hears from ${actingServerName(f)}.`,
    (f) => `${actingServerName(f)} wrote to disk for ${f.count} ms before its heartbeats left`,
    'Heartbeats leave after a disk write, as in a busy etcd.',
  ),
  heartbeat: defineExplanation(
    (f) => `Why does ${actingServerName(f)} send to everyone?`,
    (f) =>
      `${actingServerName(f)} leads term ${f.term} and reminds everyone at each heartbeat interval, so that nobody starts an election.`,
    (f) => `${actingServerName(f)} sent ${f.heartbeat ? 'heartbeats' : 'AppendEntries to everyone'}`,
    'A leader sends AppendEntries to all at each heartbeat interval.',
  ),
  acceptCommand: defineExplanation(
    (f) => `Why did the log of ${actingServerName(f)} grow?`,
    (f) =>
      `Client ${f.client} sent ${f.command} to ${actingServerName(f)}, the leader, which appended it as entry ${f.index}. It is committed only once a majority has it.`,
    (f) => `${actingServerName(f)} appended entry ${f.index}: ${f.command}`,
    'A leader appends each client command to its log.',
  ),
  awaitCommand: defineExplanation(
    (f) => `Why does the log of ${actingServerName(f)} stay as it is?`,
    (f) =>
      `Client ${f.client} asks ${actingServerName(f)} for ${f.command} again. The command is already in the log of ${actingServerName(f)}, waiting to be committed, so it is not appended twice.`,
    (f) => `${actingServerName(f)} was asked for ${f.command} again`,
    'A leader does not append a command again while it waits in the log.',
  ),
  sendEntries: defineExplanation(
    (f) => `Why does ${actingServerName(f)} send entries?`,
    (f) =>
      `${servers(f.others)} may be missing ${entries(f.from, f.index)}, so ${actingServerName(f)} sends from nextIndex on.`,
    (f) => `${actingServerName(f)} sent ${entries(f.from, f.index)}`,
    'A server that is missing entries gets those from its nextIndex on.',
  ),
  advanceMatch: defineExplanation(
    (f) => `What does ${actingServerName(f)} know about ${otherServerName(f)} now?`,
    (f) =>
      `${otherServerName(f)} has confirmed everything up to entry ${f.index}, so ${actingServerName(f)} raises its matchIndex to ${f.index}.`,
    (f) => `${otherServerName(f)} acknowledged entry ${f.index}`,
    'Success moves matchIndex and nextIndex past what was stored.',
  ),
  stepBack: defineExplanation(
    (f) => `Why does ${actingServerName(f)} go back for ${otherServerName(f)}?`,
    (f) =>
      `The log of ${otherServerName(f)} does not match at entry ${f.index}. ${actingServerName(f)} tries one entry earlier: nextIndex is ${f.index} now.`,
    (f) => `${actingServerName(f)} stepped back to entry ${f.index} for ${otherServerName(f)}`,
    'After a refusal the leader tries one entry earlier.',
  ),
  jumpBack: defineExplanation(
    (f) => `Why does ${actingServerName(f)} go back so far for ${otherServerName(f)}?`,
    (f) =>
      f.otherTerm === 0
        ? `The log of ${otherServerName(f)} ${f.lastIndex === 0 ? 'is empty' : `ends with entry ${f.lastIndex}`}, so ${actingServerName(f)} goes straight back to there: nextIndex is ${f.index}.`
        : `${otherServerName(f)} named the term that conflicts, ${f.otherTerm}, so ${actingServerName(f)} need not go back entry by entry: nextIndex is ${f.index}.`,
    (f) => `${actingServerName(f)} jumped back to entry ${f.index} for ${otherServerName(f)}`,
    'With a hint, the leader skips a whole conflicting term at once.',
  ),
  ignoreStaleResponse: defineExplanation(
    () => 'Why does this reply change nothing?',
    (f) => `The reply from ${otherServerName(f)} tells ${actingServerName(f)} nothing new.`,
    (f) => `${actingServerName(f)} learnt nothing new from ${otherServerName(f)}`,
    'A reply with nothing new changes nothing.',
  ),
  commitByCounting: defineExplanation(
    (f) => `Why is ${entries(f.from, f.index)} committed?`.replace('is entries', 'are entries'),
    (f) =>
      `${stores(f)} entry ${f.index} of term ${f.otherTerm}, ${f.otherTerm === f.term ? 'the leader’s own term' : `although ${actingServerName(f)} leads term ${f.term}: this run counts copies of older entries`}. ${majoritySentence(f)}`,
    (f) => `${actingServerName(f)} committed ${entries(f.from, f.index)}`,
    'An entry of the leader’s own term is committed once a majority stores it.',
  ),
  holdBackOldTerm: defineExplanation(
    (f) => `Why is entry ${f.index} not committed?`,
    (f) =>
      `A majority has confirmed entry ${f.index}, but it is of term ${f.otherTerm} and ${actingServerName(f)} leads term ${f.term}. Copies of older entries do not count: a later leader might still overwrite them.`,
    (f) => `${actingServerName(f)} held back entry ${f.index} of term ${f.otherTerm}`,
    'An entry of an older term is not committed by counting copies.',
  ),
  commitEarlier: defineExplanation(
    () => 'Why are earlier entries committed too?',
    (f) => `Entry ${f.index} is committed, and with it everything before it: ${entries(f.from, f.index - 1)}.`,
    (f) => `${capital(entries(f.from, f.index))} were committed together`,
    'When an entry is committed, so are all entries before it.',
  ),
  respondAfterApply: defineExplanation(
    () => 'Why is the client answered now?',
    (f) =>
      `${actingServerName(f)} has applied entry ${f.index}, so the client gets its reply${f.hasDecisions ? '' : f.broken === '' ? ': its command can no longer be lost' : '. Its command may still be lost: this run breaks a rule'}.`,
    (f) => `${actingServerName(f)} answered client ${f.client}`,
    'A client is answered after its entry has been applied.',
  ),

  acceptHeartbeat: defineExplanation(
    (f) => `What did this message tell ${actingServerName(f)}?`,
    (f) => `A heartbeat has no entries: it only says that ${otherServerName(f)} still leads term ${f.term}.`,
    (f) => `${actingServerName(f)} accepted a heartbeat`,
    'An AppendEntries without entries changes no log.',
  ),
  failConsistencyCheck: defineExplanation(
    (f) => `Why did ${actingServerName(f)} refuse the entries?`,
    (f) =>
      f.ownTerm < 0
        ? `${otherServerName(f)} assumes ${actingServerName(f)} has entry ${f.index}, but ${actingServerName(f)}’s log ${f.ownIndex === 0 ? 'is empty' : `ends at entry ${f.ownIndex}`}. Entries are accepted only where the log before them matches.`
        : `${otherServerName(f)} has term ${f.otherTerm} at entry ${f.index}, ${actingServerName(f)} has term ${f.ownTerm} there. Entries are accepted only where the log before them matches.`,
    (f) => `${actingServerName(f)} refused: no match at entry ${f.index}`,
    'Entries are refused where the log before them does not match.',
  ),
  truncateConflict: defineExplanation(
    (f) => `Why did ${actingServerName(f)} delete entries?`,
    (f) =>
      f.broken === 'overTruncate'
        ? `${otherServerName(f)} sent a message that reaches only as far as entry ${f.from - 1}. In this run ${actingServerName(f)} deletes whatever follows, conflicting or not.`
        : `${entriesOf(f)} of ${actingServerName(f)} conflicted with the log of ${otherServerName(f)}, the leader of term ${f.term}. The leader’s log wins.`,
    (f) => `${actingServerName(f)} deleted ${entries(f.from, f.from + f.count - 1)}`,
    'An entry that conflicts with the leader’s is deleted, along with everything after it.',
  ),
  appendEntries: defineExplanation(
    (f) => `Why did the log of ${actingServerName(f)} grow?`,
    (f) =>
      `${actingServerName(f)} was missing ${entries(f.from, f.index)} and took ${f.from === f.index ? 'it' : 'them'} from ${otherServerName(f)}${before(f)}.`,
    (f) => `${actingServerName(f)} stored ${entries(f.from, f.index)}`,
    'Entries that are not in the log yet are appended.',
  ),
  keepEntries: defineExplanation(
    (f) => `Why did ${actingServerName(f)} keep its entries?`,
    (f) =>
      `${otherServerName(f)} sent entries that ${actingServerName(f)} already has. What does not conflict is never deleted.`,
    (f) => `${actingServerName(f)} already had these entries`,
    'Entries that are already in the log stay as they are.',
  ),
  followCommit: defineExplanation(
    (f) => `How does ${actingServerName(f)} know that entry ${f.index} is committed?`,
    (f) =>
      `${otherServerName(f)} leads and says so in each message. ${actingServerName(f)} follows, but only up to what it knows to match.`,
    (f) => `${actingServerName(f)} raised its commitIndex to ${f.index}`,
    'commitIndex follows the leader’s, up to the entries that the message checked.',
  ),

  redirectClient: defineExplanation(
    (f) => `Why did ${actingServerName(f)} turn the client away?`,
    (f) =>
      f.leader === 0
        ? `${actingServerName(f)} does not lead and knows of no leader. ${f.key === '' ? 'Only a leader takes commands.' : 'Only a leader can be sure that such a read is up to date.'}`
        : `${actingServerName(f)} does not lead. It sends client ${f.client} to ${server(f.leader)}, the leader of term ${f.term}.`,
    (f) => `${actingServerName(f)} turned client ${f.client} away`,
    'A server that does not lead sends the client to the leader.',
  ),

  ...leadershipRuleExplanations,
  ...membershipRuleExplanations,
  ...snapshotAndReadRuleExplanations,
};
