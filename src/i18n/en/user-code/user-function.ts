/** Functions of a server that readers write themselves. */
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

/** An answer of the reader's function that Raft would not have given. */
interface Answered {
  readonly server: number;
  readonly decision: { readonly type: string; readonly answer: boolean | number | null };
  readonly about: number | null;
  readonly term: number;
  readonly voted: number | null;
}

/** A field that does not exist. Without an owner, it was read from a number. */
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
      if (!answer) return `refused ${other} its vote`;
      if (voted === null || voted === about) return `gave ${other} its vote`;
      return `voted for ${voted === id ? 'itself' : server(voted)} in term ${term}, then for ${other}`;
    case 'standForElection':
      return answer ? 'became a candidate' : 'did not become a candidate';
    case 'electionTerm':
      return `became a candidate in term ${answer}`;
    case 'candidateVote':
      return answer === null
        ? 'became a candidate without voting for itself, so it could still vote for another'
        : `became a candidate, and gave its own vote to ${server(Number(answer))}`;
    case 'countVotes':
      return answer ? 'took itself for the leader without a majority' : 'had a majority and did not lead';
    case 'acceptEntries':
      return answer ? `accepted what ${other} sent` : `refused what ${other} sent`;
    case 'keepEntries':
      return answer === 0 ? 'deleted its whole log' : `kept its log up to entry ${answer}`;
    case 'storeTerm':
      return 'did not store its term';
    case 'storeVote':
      return 'did not store its vote';
    case 'storeLog':
      return 'did not store its log';
    case 'takeSnapshot':
      return answer === 0 ? 'kept its whole log' : `replaced its log up to entry ${answer} by a snapshot`;
    default:
      return answer === 0 ? 'counted nothing as committed' : `took entry ${answer} for the last committed one`;
  }
};

export const userFunctionTexts = {
  title: 'Write a rule of Raft',
  pageTitle: 'Write a rule · Raftarium',
  about:
    'You write one function of a server, and the rest of it is ours. Play it in a cluster. Then let a thousand clusters with failures look for your mistake.',
  /** `reasons`: why Raft returns something else, by the rule that decided or the part of it that the call shows. */
  exercises: {
    grantVote: {
      title: 'Grant a vote',
      ask: 'A candidate asks for your vote. Does it get it?',
      answer: 'Return true to grant the vote, false to refuse.',
      paper:
        'A server gives one vote a term, to the first that asks. It refuses a candidate from an older term, and one whose log is behind its own: the later last term wins, then the longer log.',
      reasons: {
        refuseOlderTerm: 'The request is from a term that is over.',
        refuseSecondVote: 'A server that has voted in this term refuses every other candidate.',
        earlierLastTerm: 'The candidate’s log ends in an earlier term, so it is behind, however long it is.',
        shorterLog: 'Both logs end in the same term, and the candidate’s is shorter, so it is behind.',
        grantVoteAgain: 'The vote already belongs to this candidate, who may ask again.',
        laterLastTerm:
          'The vote is free, and the candidate’s log ends in a later term. Then its length does not matter.',
        longerLog: 'The vote is free, both logs end in the same term, and the candidate’s is longer.',
        equalLog: 'The term is not over, the vote is free, and the logs end alike. An equal log is enough.',
      },
    },
    standForElection: {
      title: 'Start an election',
      ask: 'You have not heard from a leader for a while. How do you start an election?',
      answer: 'Return your new term and your own vote as { currentTerm, votedFor }, or null to wait.',
      paper:
        'A server whose election timer runs out becomes a candidate: it enters the next term and votes for itself. If nobody has won when the timer runs out again, it starts over.',
      reasons: {
        beginElection: 'A candidate enters the next term and votes for itself.',
        electAgain: 'Nobody has won, so the candidate starts over in the next term, with its own vote.',
      },
    },
    countVotes: {
      title: 'Count the votes',
      ask: 'You are a candidate, and a vote has come in. Do you lead now?',
      answer: 'Return true to lead, false to wait.',
      paper: 'A candidate needs the votes of a majority of all servers, whether they run or not.',
      reasons: {
        winElection: 'More than half of all servers have voted for it.',
        countVote: 'A majority is more than half of all servers, whether they run or not.',
        exactlyHalf: 'A majority is more than half of all servers. Exactly half is not enough.',
      },
    },
    acceptEntries: {
      title: 'Check what a leader sends',
      ask: 'A leader sends entries for your log. Do they fit?',
      answer: 'Return true to accept them, false to refuse.',
      paper:
        'A server refuses a leader of an older term. It also refuses entries if its own log has no entry at prevLogIndex with the term prevLogTerm.',
      reasons: {
        refuseOlderTerm: 'The request is from a term that is over.',
        failConsistencyCheck: 'The log has no entry of the term prevLogTerm at prevLogIndex.',
        acceptHeartbeat:
          'The term is not over, and me.log[prevLogIndex] is prevLogTerm. That is enough, also without new entries.',
        appendEntries: 'The term is not over, and me.log[prevLogIndex] is prevLogTerm.',
      },
    },
    keepEntries: {
      title: 'Repair a log',
      ask: 'The entries fit, but your log may go on differently. How much of it stays?',
      answer: 'Return the index of the last entry that you keep. The leader’s entries follow it.',
      paper:
        'An entry that has the index of a new one but another term is deleted, with all that follow. What agrees stays, even if it is longer than what the leader sent.',
      reasons: {
        truncateConflict:
          'The first entry whose term differs from that of the new one goes, with all that follow. The rest stays.',
        appendEntries: 'No entry contradicts a new one, so the whole log stays.',
        keepEntries:
          'The log has these entries already. The request may be an old one, so what follows them stays, too.',
      },
    },
    commitEntries: {
      title: 'Commit',
      ask: 'You lead, and a follower has stored more. How much of your log is committed now?',
      answer: 'Return the index of the last committed entry. If several qualify, take the highest.',
      paper:
        'A leader commits an entry of its own term once a majority stores it. Older entries are committed with it, never by counting copies: Figure 8 shows why.',
      reasons: {
        noMajority: 'An entry is committed only once more than half of all servers store it.',
        staysCommitted: 'What is committed stays committed: never return less than me.commitIndex.',
        takeHighest:
          'A majority stores a later entry of the leader’s term. To commit less is safe, but clients wait: take the highest.',
        holdBackOldTerm:
          'A majority stores this entry, but it is of an older term. Copies of such an entry do not count.',
      },
    },
    persist: {
      title: 'Write to disk',
      ask: 'You are about to answer a message. What has to be on disk first?',
      answer: "Return a list of some of 'currentTerm', 'votedFor' and 'log'. A crash erases what is not stored.",
      paper:
        'Term, vote and log are on disk before a server answers. Everything else it can learn again after a restart.',
      reasons: {
        persistBeforeSend: 'Term, vote and log are on disk before any message that depends on them is sent.',
      },
    },
    takeSnapshot: {
      title: 'Take a snapshot',
      ask: 'Your log has become long. How much of it can a snapshot replace?',
      answer: 'Return the index of the last entry that it replaces.',
      paper:
        'A snapshot is the state that the committed entries have led to. It replaces these entries, and the rest of the log stays.',
      reasons: {
        takeSnapshot: 'A snapshot replaces the committed entries, and no others.',
        tooFew: 'More is committed. A smaller snapshot is safe, but here it replaces all committed entries.',
      },
    },
  },
  /** What the function gets. */
  given: 'What you know',
  fields: {
    'me.id': 'your number: 3 for S3',
    'me.role': "'follower', 'candidate' or 'leader'",
    'me.currentTerm': 'your term; if a message brought a newer one, you are in it already',
    'me.votedFor': 'whom you gave your vote in this term, or null',
    'me.lastLogIndex': 'the index of your last entry, 0 if there is none',
    'me.lastLogTerm': 'its term',
    'me.log': 'the term of each entry: me.log[1] is that of the first',
    'me.commitIndex': 'up to where your log is committed',
    'me.servers': 'all servers, as in [1, 2, 3, 4, 5]',
    'me.votes': 'who has voted for you, yourself included',
    'me.matchIndex':
      'how much each server stores: me.matchIndex[2] for S2. Slot 0 is no server and always 0: leave it out of a median',
    'request.from': 'who asks',
    'request.term': 'its term',
    'request.lastLogIndex': 'the index of its last entry',
    'request.lastLogTerm': 'the term of its last entry',
    'request.prevLogIndex': 'the entry before the new ones',
    'request.prevLogTerm': 'the term of that entry',
    'request.entries': 'the new entries, each with index and term',
    'request.leaderCommit': 'up to where the leader has committed',
  },
  paper: 'What the paper says',
  editor: 'Your function',
  leave: 'Press Esc, then Tab, to leave the editor.',
  play: 'Play it',
  playing: 'The servers decide by your function. Click one to crash it.',
  hunt: 'Find my mistake',
  stop: 'Stop',
  reset: 'Start over',
  share: 'Copy link',
  shared: 'Link copied',
  save: 'Save as file',
  next: (title: string): string => `Next: ${title}`,
  all: 'All functions',
  done: 'right',
  unknown: 'This link names no function that you can write here.',
  badCode: 'The code in this link could not be read, so you see the usual start.',
  fromLink: 'Somebody else wrote this code. It runs only when you press a button.',
  searching: (done: number, all: number): string =>
    done >= all ? 'Looking into rare corners…' : `${formatNumber(done)} of ${formatNumber(all)} clusters with failures`,
  right: (clusters: number, decisions: number): string =>
    `Right. In ${formatNumber(clusters)} clusters with failures, your function decided ${formatNumber(decisions)} times, always like Raft.`,
  differs: (clusters: number): string =>
    `This is not Raft’s rule, although nothing broke in ${formatNumber(clusters)} clusters.`,
  stuck: {
    leader: 'A majority works, and still nobody leads after four seconds.',
    commit: 'A majority works, and still nothing is stored after four seconds.',
  },
  because: (answered: Answered, reason: string): string =>
    `${server(answered.server)} ${did(answered)}. ${reason}`.trim(),
  /** The call that a verdict is about. */
  call: {
    given: (id: number): string => `The call on ${server(id)}`,
    unread: 'Your function did not look at',
    returned: 'Your function returned',
    returnedByRaft: 'Raft returns',
  },
  unknownField: ({ owner, name, line, nearest }: UnknownField): string => {
    const reads = line === null ? 'Your function reads' : `Line ${line} reads`;
    if (owner === null) {
      const log = name === 'term' ? ' me.log holds only terms: me.log[i] is the term of entry i.' : '';
      return `${reads} .${name} of a number, which has no fields.${log}`;
    }
    return `${reads} ${owner}.${name}, which does not exist.${nearest === null ? '' : ` Did you mean ${nearest}?`}`;
  },
  slotZero:
    'Your result depends on me.matchIndex[0], which is no server and always 0. me.servers.map((id) => me.matchIndex[id]) has only the servers.',
  console: 'Console',
  watch: 'Watch it',
  realBug: 'See a real bug of this kind',
  failed: 'Your code gave no answer. It may be stuck, or this site does not let code run.',
  errors: {
    syntax: (line: number): string => `Line ${line} is not JavaScript.`,
    missing: (name: string): string => `There is no function with the name ${name}.`,
    endless: (line: number): string => `Line ${line} repeats without end.`,
    memory: (line: number): string => `Line ${line} needs too much memory.`,
    stuck: (): string => 'One call in your code takes too long and was stopped. Does it make or search something huge?',
    unloaded: (): string =>
      'Your code did not start, because own-code.html could not be loaded. You may be offline, or this site blocks it.',
    thrown: (line: number | null, detail: string): string => (line === null ? detail : `Line ${line}: ${detail}`),
    boolean: (found: string): string => `Your function returned ${found}. It must return true or false.`,
    index: (found: string): string => `Your function returned ${found}. It must return an index of your log, or 0.`,
    candidacy: (found: string): string =>
      `Your function returned ${found}. It must return { currentTerm, votedFor } with a term and a server, or null.`,
    durable: (found: string): string =>
      `Your function returned ${found}. It must return a list of some of 'currentTerm', 'votedFor' and 'log'.`,
  },
};
