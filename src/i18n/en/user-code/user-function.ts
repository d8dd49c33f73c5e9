/** Texts for the exercises in which readers write one of a server's functions. */
import type { DecisionAnswer } from '../../../engine/raft/decision-functions';
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

/** An answer of the reader's function that Raft would not have given. */
interface Answered {
  readonly server: number;
  readonly decision: DecisionAnswer;
  readonly about: number | null;
  readonly term: number;
  readonly voted: number | null;
}

/** A field that the reader's code used but that doesn't exist. `owner` is null if it was read from a number. */
interface UnknownField {
  readonly owner: string | null;
  readonly name: string;
  readonly line: number | null;
  readonly nearest: string | null;
}

/** What the server did. */
const did = ({ server: id, decision: { type, answer }, about, term, voted }: Answered): string => {
  const other = about === null ? 'the leader' : server(about);
  switch (type) {
    case 'grantVote':
      if (!answer) return `denied ${other}’s vote request`;
      if (voted === null || voted === about) return `voted for ${other}`;
      return `voted for ${voted === id ? 'itself' : server(voted)} in term ${term}, then for ${other}`;
    case 'standForElection':
      return answer ? 'became a candidate' : 'did not become a candidate';
    case 'electionTerm':
      return `became a candidate in term ${answer}`;
    case 'candidateVote':
      return answer === null
        ? 'became a candidate without voting for itself, so it could still vote for another server'
        : `became a candidate but voted for ${server(Number(answer))}`;
    case 'countVotes':
      return answer ? 'declared itself the leader without a majority' : 'had a majority but didn’t become the leader';
    case 'acceptEntries':
      return answer ? `accepted ${other}’s request` : `rejected ${other}’s request`;
    case 'keepEntries':
      return answer === 0 ? 'deleted its whole log' : `kept its log up to entry ${answer}`;
    case 'storeTerm':
      return 'didn’t persist its term';
    case 'storeVote':
      return 'didn’t persist its vote';
    case 'storeLog':
      return 'didn’t persist its log';
    case 'takeSnapshot':
      return answer === 0 ? 'kept its whole log' : `replaced its log up to entry ${answer} with a snapshot`;
    default:
      return answer === 0 ? 'treated nothing as committed' : `set its commitIndex to ${answer}`;
  }
};

export const userFunctionTexts = {
  title: 'Write a rule of Raft',
  /**
   * `reasons` explains why Raft's result differs from the reader's. It's keyed by the deciding rule, or a case of it.
   */
  exercises: {
    grantVote: {
      title: 'Grant a vote',
      ask: 'A candidate asks for your vote. Do you grant it?',
      answer: 'Return true to grant the vote or false to deny it.',
      paper:
        'A server grants one vote per term, first come, first served. It turns down a candidate whose term is older or whose log is behind its own. To compare logs, it looks at the last terms first and then at the lengths.',
      reasons: {
        refuseOlderTerm: 'The request is from an outdated term.',
        refuseSecondVote: 'Once a server has voted in a term, it turns down every other candidate.',
        earlierLastTerm: 'The candidate’s log ends in an earlier term, so it’s behind no matter how long it is.',
        shorterLog: 'Both logs end in the same term, and the candidate’s is shorter, so it is behind.',
        grantVoteAgain: 'The server already voted for this candidate, so a repeated request gets the same answer.',
        laterLastTerm:
          'The server hasn’t voted yet, and the candidate’s log ends in a later term, so its length doesn’t matter.',
        longerLog: 'The server hasn’t voted yet, both logs end in the same term, and the candidate’s is longer.',
        equalLog:
          'The term is current, the server hasn’t voted yet, and both logs end with the same entry. An equally up-to-date log is enough.',
      },
    },
    standForElection: {
      title: 'Start an election',
      ask: 'You haven’t heard from a leader for a while. How do you start an election?',
      answer: 'Return your new term and your own vote as { currentTerm, votedFor }, or null to wait.',
      paper:
        'A server whose election timer runs out becomes a candidate. It increments its term and votes for itself. If nobody has won when the timer runs out again, it starts over.',
      reasons: {
        beginElection: 'A candidate increments its term and votes for itself.',
        electAgain: 'There’s no winner, so the candidate increments its term and votes for itself again.',
      },
    },
    countVotes: {
      title: 'Count the votes',
      ask: 'You’re a candidate, and a vote just arrived. Have you won the election?',
      answer: 'Return true to become the leader or false to keep waiting.',
      paper:
        'A candidate needs votes in its current term from a majority of the whole cluster, no matter how many servers are down.',
      reasons: {
        winElection: 'More than half of all servers have voted for it.',
        countVote: 'A majority is more than half of all servers, whether they’re running or not.',
        exactlyHalf: 'A majority is more than half of all servers. Exactly half is not enough.',
      },
    },
    acceptEntries: {
      title: 'Check an AppendEntries request',
      ask: 'A leader sends you new entries. Should you accept them?',
      answer: 'Return true to accept them or false to reject them.',
      paper:
        'A server rejects a request from an older term. It also rejects the request if its log has no entry at prevLogIndex whose term is prevLogTerm.',
      reasons: {
        refuseOlderTerm: 'The request is from an outdated term.',
        failConsistencyCheck: 'The log has no entry at prevLogIndex whose term is prevLogTerm.',
        acceptHeartbeat:
          'The term is current, and me.log[prevLogIndex] equals prevLogTerm. That’s enough, even with no new entries.',
        appendEntries: 'The term is current, and me.log[prevLogIndex] equals prevLogTerm.',
      },
    },
    keepEntries: {
      title: 'Repair a log',
      ask: 'The consistency check passed, but your later entries may differ from the leader’s. How much of your log do you keep?',
      answer: 'Return the index of the last entry that you keep. The leader’s entries follow it.',
      paper:
        'If an existing entry has the same index as a new one but a different term, delete it and everything after it. Otherwise, keep the whole log, even if it goes past what the leader sent.',
      reasons: {
        truncateConflict:
          'The first entry whose term conflicts with the request is deleted, along with everything after it. The rest is kept.',
        appendEntries: 'No entry conflicts with the request, so the whole log is kept.',
        keepEntries:
          'The log already has these entries. The request may have been delayed, so the entries after them are kept too.',
      },
    },
    commitEntries: {
      title: 'Commit',
      ask: 'You’re the leader, and a follower has acknowledged more entries. How much of your log is committed now?',
      answer: 'Return the index of the last committed entry. If several qualify, return the highest.',
      paper:
        'A leader commits an entry from its own term once a majority stores it. Older entries are committed along with it, never by counting replicas. Figure 8 shows why.',
      reasons: {
        noMajority: 'An entry is committed only once more than half of all servers store it.',
        staysCommitted: 'Committed entries stay committed, so never return less than me.commitIndex.',
        takeHighest:
          'A majority stores a later entry from the leader’s term. Committing less is safe but keeps clients waiting, so return the highest index.',
        holdBackOldTerm:
          'A majority stores this entry, but it’s from an earlier term, so counting replicas can’t commit it.',
      },
    },
    persist: {
      title: 'Write to disk',
      ask: 'You’re about to reply to a message. What has to be on disk first?',
      answer:
        "Return an array containing any of 'currentTerm', 'votedFor', and 'log'. A crash erases anything you leave out.",
      paper:
        'A server persists its term, vote, and log before it replies. It can reconstruct everything else after a restart.',
      reasons: {
        persistBeforeSend: 'A server persists its term, vote, and log before sending any message that depends on them.',
      },
    },
    takeSnapshot: {
      title: 'Take a snapshot',
      ask: 'Your log is getting long. How much of it can a snapshot replace?',
      answer: 'Return the index of the last entry that it replaces.',
      paper:
        'A snapshot holds the state that the committed entries produced. It replaces those entries, and the rest of the log is kept.',
      reasons: {
        takeSnapshot: 'A snapshot can replace only committed entries.',
        tooFew:
          'Your snapshot doesn’t cover all the committed entries. A smaller snapshot is safe, but this exercise expects you to replace all of them.',
      },
    },
  },
  /** The heading for the function's inputs. */
  given: 'What you know',
  fields: {
    'me.id': 'your server ID, such as 3 for S3',
    'me.role': "'follower', 'candidate' or 'leader'",
    'me.currentTerm': 'your current term, already updated if the message carried a higher one',
    'me.votedFor': 'the server you voted for in this term, or null',
    'me.lastLogIndex': 'the index of your last entry, or 0 if your log is empty',
    'me.lastLogTerm': 'the term of your last entry',
    'me.log': 'the term of each entry, starting at me.log[1]',
    'me.commitIndex': 'the index of your last committed entry',
    'me.servers': 'all server IDs, such as [1, 2, 3, 4, 5]',
    'me.votes': 'the servers that have voted for you, including yourself',
    'me.matchIndex':
      'the last index each server is known to store, such as me.matchIndex[2] for S2. Slot 0 is unused and always 0, so leave it out of a median',
    'request.from': 'the sender’s ID',
    'request.term': 'the sender’s term',
    'request.lastLogIndex': 'the index of the candidate’s last entry',
    'request.lastLogTerm': 'the term of the candidate’s last entry',
    'request.prevLogIndex': 'the index of the entry just before the new ones',
    'request.prevLogTerm': 'the term of that entry',
    'request.entries': 'the new entries, each with an index and a term',
    'request.leaderCommit': 'the leader’s commitIndex',
  },
  paper: 'What the paper says',
  editor: 'Your function',
  leave: 'Press Esc, then Tab, to leave the editor.',
  play: 'Run it',
  playing: 'The servers are using your function. Select one to crash it.',
  hunt: 'Test my code',
  stop: 'Stop',
  reset: 'Start over',
  next: (title: string): string => `Next: ${title}`,
  share: 'Copy link',
  shared: 'Link copied',
  save: 'Save to a file',
  badCode: 'Couldn’t read the code in this link, so here’s the starter code instead.',
  fromLink: 'This code came from a link or a file. It won’t run until you press a button.',
  drafts: {
    back: 'Back to your draft',
    restore: 'Restore a draft',
    replacedAt: (time: string) => `Draft from ${time}`,
  },
  searching: (done: number, all: number): string =>
    done >= all
      ? 'Checking edge cases…'
      : `Tested ${formatNumber(done)} of ${formatNumber(all)} clusters with failures`,
  right: (clusters: number, decisions: number): string =>
    `Correct! Your function made ${formatNumber(decisions)} decisions in ${formatNumber(clusters)} clusters with failures, and every one matched Raft.`,
  differs: (clusters: number): string =>
    `Nothing broke in ${formatNumber(clusters)} clusters, but your function doesn’t match Raft’s rule.`,
  stuck: {
    leader: 'A majority is healthy, but there’s still no leader after four seconds.',
    commit: 'A majority is healthy, but no write has gone through after four seconds.',
  },
  because: (answered: Answered, reason: string): string =>
    `${server(answered.server)} ${did(answered)}. ${reason}`.trim(),
  /** Labels for the details of the function call whose result differed from Raft's. */
  call: {
    given: (id: number): string => `The call on ${server(id)}`,
    unread: 'Your function did not look at',
    returned: 'Your function returned',
    returnedByRaft: 'Raft returns',
  },
  unknownField: ({ owner, name, line, nearest }: UnknownField): string => {
    const reads = line === null ? 'Your function reads' : `Line ${line} reads`;
    if (owner === null) {
      const log = name === 'term' ? ' me.log holds only terms, so me.log[i] is the term of entry i.' : '';
      return `${reads} .${name} on a number, which has no fields.${log}`;
    }
    return `${reads} ${owner}.${name}, which does not exist.${nearest === null ? '' : ` Did you mean ${nearest}?`}`;
  },
  slotZero:
    'Your result depends on me.matchIndex[0], which is unused and always 0. Use me.servers.map((id) => me.matchIndex[id]) to get just the servers.',
  console: 'Console',
  watch: 'Watch it',
  realBug: 'See a real bug of this kind',
  failed: 'Your code didn’t respond. It may be stuck, or this site may not allow running code.',
  errors: {
    syntax: (line: number): string => `Line ${line} has a syntax error.`,
    missing: (name: string): string => `Couldn’t find a function named ${name}.`,
    endless: (line: number): string => `Line ${line} is stuck in an infinite loop.`,
    memory: (line: number): string => `Line ${line} uses too much memory.`,
    stuck: (): string =>
      'A call in your code took too long and was stopped. Is it building or searching something huge?',
    unloaded: (): string =>
      'Your code didn’t start because own-code.html couldn’t be loaded. You may be offline, or this site may be blocking it.',
    thrown: (line: number | null, detail: string): string => (line === null ? detail : `Line ${line}: ${detail}`),
    boolean: (found: string): string => `Your function returned ${found}. It must return true or false.`,
    index: (found: string): string => `Your function returned ${found}. It must return an index in your log, or 0.`,
    candidacy: (found: string): string =>
      `Your function returned ${found}. It must return { currentTerm, votedFor } with a term and a server ID, or null.`,
    durable: (found: string): string =>
      `Your function returned ${found}. It must return an array containing any of 'currentTerm', 'votedFor', and 'log'.`,
  },
};
