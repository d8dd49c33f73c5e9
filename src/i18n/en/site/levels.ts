import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server, servers, entries, number } = commonPhrases;

interface LateFacts {
  readonly usual: number;
  readonly late: number | null;
}

/** A broken promise: the servers whose states contradict each other, and what about. */
interface BrokenFacts {
  readonly servers: readonly number[];
  readonly term: number;
  readonly index: number;
}

/** New entries, and the one that they follow. */
const sends = (from: number, first: number, last: number): string =>
  `${server(from)} sends ${entries(first, last)}${first === 1 ? '' : `, to follow entry ${first - 1}`}.`;

/** "Be a server": the reader decides for S3. */
export const levelTexts = {
  title: 'Be a server',
  about:
    'You are S3 of five. Messages come in, and you decide. After a mistake the run goes on, and shows what it breaks.',
  place: (level: number, count: number) => `Level ${level} of ${count}`,
  all: 'All levels',
  lost: 'This link names a level that does not exist; this is the first one.',
  done: 'Passed',
  start: (level: number): string => `Play level ${level}`,
  titles: {
    'first-vote': 'The first who asks',
    'second-candidate': 'Two candidates',
    'stale-log': 'A log that lacks entries',
    'missing-entries': 'Append or reject',
    'conflicting-entries': 'Repair your log',
    'own-election': 'Your timer runs out',
    commit: 'You lead: what is committed?',
    'figure-8': 'Figure 8',
    restart: 'What your disk remembers',
    members: 'New members',
  },
  goals: {
    'first-vote': 'S4 and S5 are down, and nobody leads yet. Help to elect a leader.',
    'second-candidate': 'Two servers run out of patience at the same time.',
    'stale-log': 'S2 led and has crashed. Somebody must take over, but not just anybody.',
    'missing-entries': 'You were cut off for a while. Now S2 leads, and sends you entries.',
    'conflicting-entries': 'You were cut off with an old leader, and have entries that nobody else has.',
    'own-election': 'The leader is gone, and you hear from nobody.',
    commit: 'You lead term 2. Clients get their answer when you commit.',
    'figure-8':
      'You have led before, crashed, and come back. Now you lead term 4, with an entry of term 2 in your log.',
    restart: 'You voted, crashed, and have just restarted. All you know is on your disk.',
    members: 'You lead S1 and S2, and are to replace them by S4 and S5. Until that is committed, both groups decide.',
  },
  watching: 'The others act. You are asked when it is up to you.',
  harming: 'The run goes on. See what comes of it.',
  skip: 'Skip',
  ask: {
    grantVote: (from: number, term: number) => `${server(from)} wants your vote in term ${term}.`,
    standForElection: 'Your election timer has run out.',
    countVotes: (votes: readonly number[]) => `Votes for you: ${servers(votes)}.`,
    acceptEntries: (from: number, first: number, last: number) =>
      first > last ? `${server(from)} sends a heartbeat.` : sends(from, first, last),
    keepEntries: (from: number, first: number, last: number) =>
      `${sends(from, first, last)} How much of your log stays?`,
    commitEntries: (term: number) => `You lead term ${term}, and a follower has answered. What is committed now?`,
  },
  /** What the reader's server knows, and the picture does not show. */
  known: {
    vote: (who: number, term: number) => `You voted for ${server(who)} in term ${term}.`,
    message: (term: number) => `The message is of term ${term}.`,
  },
  answers: {
    grantVote: ['Vote for it', 'Refuse'],
    standForElection: ['Start an election', 'Wait'],
    countVotes: ['I lead', 'Wait for more'],
    acceptEntries: ['Append', 'Reject'],
    keepEntries: (index: number, all: boolean) =>
      all ? 'Keep my whole log' : index === 0 ? 'Replace everything' : `Keep ${entries(1, index)}, replace the rest`,
    commitEntries: (index: number, more: boolean) => (more ? `Commit up to entry ${index}` : 'Nothing new yet'),
  },
  /** What the message says, and what is on the reader's own disk. */
  facts: {
    label: 'The message and your disk',
    disk: 'Your disk',
    term: 'Term',
    last: 'Last entry',
    vote: 'Vote',
    index: (index: number) => `Entry ${index}`,
    before: (index: number) => `Before: entry ${index}`,
    entry: (index: number, term: number) => (index === 0 ? 'none' : `${index}, of term ${term}`),
    ofTerm: (term: number) => `term ${term}`,
    none: 'none',
    voted: (who: number, term: number) => `${server(who)}, in term ${term}`,
    entries: 'Entry',
    confirmed: 'Confirmed by',
    voters: (old: readonly number[], next: readonly number[] | null) =>
      next === null
        ? `${number(old.length)} servers vote.`.replace(/^./, (letter) => letter.toUpperCase())
        : `Old group: ${servers(old)}. New group: ${servers(next)}.`,
  },
  /** What the reader did, for the list of decisions. */
  did: {
    grantVote: (yes: boolean, from: number) =>
      yes ? `You voted for ${server(from)}.` : `You refused ${server(from)}.`,
    standForElection: (yes: boolean): string => (yes ? 'You started an election.' : 'You waited.'),
    countVotes: (yes: boolean): string => (yes ? 'You took the lead.' : 'You waited for more votes.'),
    acceptEntries: (yes: boolean, from: number) =>
      yes ? `You took what ${server(from)} sent.` : `You rejected what ${server(from)} sent.`,
    keepEntries: (index: number) => (index === 0 ? 'You kept nothing.' : `You kept ${entries(1, index)}.`),
    commitEntries: (index: number, more: boolean) =>
      more ? `You committed up to entry ${index}.` : 'You committed nothing new.',
  },
  right: 'Right.',
  wrong: 'Raft decides otherwise.',
  /** The reader's mistake, by the rule that was broken. It ends a sentence. */
  because: {
    grantVote: 'you refused a vote that nothing spoke against',
    refuseSecondVote: 'you voted twice',
    refuseStaleLog: 'you voted for a log that lacks entries',
    refuseOlderTerm: 'you obeyed a server whose term was over',
    beginElection: 'you waited after your timer had run out',
    winElection: 'you had a majority and did not lead',
    countVote: 'you took the lead without a majority',
    failConsistencyCheck: 'you appended after a gap',
    appendEntries: 'you rejected entries that fit your log',
    truncateConflict: 'you kept entries that contradict the leader’s',
    keepEntries: 'you deleted entries that contradicted nothing',
    commitByCounting: 'you committed what no majority has confirmed',
    notCommitted: 'you held back what a majority has confirmed',
    beginJoint: 'you asked only one of the two groups',
    holdBackOldTerm: 'you counted copies of an entry from an older term',
  },
  mistake: (because: string): string => `${commonPhrases.capital(because)}.`,
  /** What came of it. */
  harm: {
    electionSafety: (because: string, f: BrokenFacts) =>
      `${servers(f.servers)} both lead term ${f.term}, because ${because}.`,
    leaderCompleteness: (because: string, f: BrokenFacts) =>
      `${server(f.servers[1])} leads without entry ${f.index}, which was committed, because ${because}.`,
    stateMachineSafety: (because: string, f: BrokenFacts) =>
      `${servers(f.servers)} have carried out different commands as entry ${f.index}, because ${because}.`,
    leader: (because: string, who: number, { usual, late }: LateFacts) =>
      `${who === 3 ? 'You' : server(who)} would have led at ${formatInstant(usual)}. Now ${late === null ? 'nobody does' : `nobody leads until ${formatInstant(late)}`}, because ${because}.`,
    commit: (because: string, index: number, { usual, late }: LateFacts) =>
      `Entry ${index} would have been committed at ${formatInstant(usual)}. Now ${late === null ? 'it is not' : `it takes until ${formatInstant(late)}`}, because ${because}.`,
    behind: (because: string, index: number, { usual, late }: LateFacts) =>
      `You would have known at ${formatInstant(usual)} that entry ${index} is committed. Now ${late === null ? 'you never do' : `it takes until ${formatInstant(late)}`}, because ${because}.`,
    none: (because: string) => `It went well this time, although ${because}. That was luck.`,
  },
  passed: (learnt: string): string => `Level passed. ${learnt}`,
  learnt: {
    'first-vote': 'With your vote, S1 has three of five, and leads.',
    'second-candidate': 'Each server votes once a term, so a term has at most one leader.',
    'stale-log': 'What is committed is on a majority, so nobody without it can win.',
    'missing-entries': 'Logs that agree on one entry agree on all before it. So one look is enough.',
    'conflicting-entries': 'What contradicts the leader goes, and everything else stays.',
    'own-election': 'Two of five are not enough: the other three may elect somebody else.',
    commit: 'What is committed survives every election.',
    'figure-8': 'Entry 2 was on three servers, and is gone. Nobody had been promised it.',
    restart: 'Without the vote on disk, the term would have had two leaders.',
    members: 'S1 and S2 could still elect a leader of their own, and did.',
  },
  takeBack: 'Replay with the rule on',
  next: 'Next level',
  open: 'Open this run in free play',
};
