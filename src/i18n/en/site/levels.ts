import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server, servers, entries, number } = commonPhrases;

interface LateFacts {
  readonly usual: number;
  readonly late: number | null;
}

/** The details of a safety violation: the servers whose states conflict, and the term or index involved. */
interface BrokenFacts {
  readonly servers: readonly number[];
  readonly term: number;
  readonly index: number;
}

/** Describes the new entries that a leader sends, and the entry that they follow. */
const sends = (from: number, first: number, last: number): string =>
  `${server(from)} sends ${entries(first, last)}${first === 1 ? '' : ` to go after entry ${first - 1}`}.`;

/** "Be a server": the reader decides for S3. */
export const levelTexts = {
  title: 'Be a server',
  place: (level: number, count: number) => `Be a server (${level} of ${count})`,
  lost: 'That exercise doesn’t exist, so here’s the first one.',
  titles: {
    'first-vote': 'First come, first served',
    'second-candidate': 'Two candidates',
    'stale-log': 'A candidate with missing entries',
    'missing-entries': 'Append or reject',
    'conflicting-entries': 'Repair your log',
    'own-election': 'Your timer runs out',
    commit: 'What can you commit?',
    'figure-8': 'Figure 8',
    restart: 'What your disk remembers',
    members: 'New members',
  },
  goals: {
    'first-vote': 'S4 and S5 are down, and there’s no leader yet. Help elect one.',
    'second-candidate': 'Two servers time out at the same moment.',
    'stale-log': 'The leader, S2, has crashed. Another server has to take over, but not every server qualifies.',
    'missing-entries': 'You were cut off for a while. Now S2 is the leader, and it’s sending you entries.',
    'conflicting-entries': 'You were cut off along with an old leader, so you have entries that the others don’t.',
    'own-election': 'The leader is gone, and you’ve stopped receiving heartbeats.',
    commit: 'You’re the leader in term 2. Clients get a reply when you commit their entries.',
    'figure-8':
      'You were the leader once, then crashed and restarted. Now you’ve won term 4, and your log has an entry from term 2.',
    restart: 'You voted, crashed, and just restarted. All you know is what’s on your disk.',
    members:
      'You’re the leader, replacing S1 and S2 with S4 and S5. During the change, decisions need both configurations.',
  },
  /** Names the group of answers. The caption asks the question. */
  question: 'Question',
  watching: 'Watch the other servers until it’s your turn to decide.',
  harming: 'The run continues. Watch what happens.',
  skip: 'Skip',
  ask: {
    grantVote: (from: number, term: number) => `${server(from)} wants your vote in term ${term}.`,
    standForElection: 'Your election timer has run out.',
    countVotes: (votes: readonly number[]) => `Votes for you: ${servers(votes)}.`,
    acceptEntries: (from: number, first: number, last: number) =>
      first > last ? `${server(from)} sends a heartbeat.` : sends(from, first, last),
    keepEntries: (from: number, first: number, last: number) =>
      `${sends(from, first, last)} How much of your log do you keep?`,
    commitEntries: (term: number) =>
      `You’re the leader in term ${term}, and a follower has replied. What can you commit now?`,
  },
  /** Facts that the reader's server knows but the picture doesn't show. */
  known: {
    vote: (who: number, term: number) => `You voted for ${server(who)} in term ${term}.`,
    message: (term: number) => `The message is from term ${term}.`,
  },
  answers: {
    grantVote: ['Grant the vote', 'Deny the vote'],
    standForElection: ['Start an election', 'Wait'],
    countVotes: ['Become the leader', 'Wait for more'],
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
    before: (index: number) => `Previous: entry ${index}`,
    entry: (index: number, term: number) => (index === 0 ? 'none' : `${index}, from term ${term}`),
    ofTerm: (term: number) => `term ${term}`,
    none: 'none',
    voted: (who: number, term: number) => `${server(who)}, in term ${term}`,
    entries: 'Entry',
    confirmed: 'Acknowledged by',
    voters: (old: readonly number[], next: readonly number[] | null) =>
      next === null
        ? `${number(old.length)} servers vote.`.replace(/^./, (letter) => letter.toUpperCase())
        : `Old voters: ${servers(old)}. New voters: ${servers(next)}.`,
  },
  /** What the reader did, for the list of decisions. */
  did: {
    grantVote: (yes: boolean, from: number) =>
      yes ? `You voted for ${server(from)}.` : `You denied ${server(from)}’s vote request.`,
    standForElection: (yes: boolean): string => (yes ? 'You started an election.' : 'You waited.'),
    countVotes: (yes: boolean): string => (yes ? 'You became the leader.' : 'You waited for more votes.'),
    acceptEntries: (yes: boolean, from: number) =>
      yes ? `You accepted ${server(from)}’s request.` : `You rejected ${server(from)}’s request.`,
    keepEntries: (index: number) => (index === 0 ? 'You kept nothing.' : `You kept ${entries(1, index)}.`),
    commitEntries: (index: number, more: boolean) =>
      more ? `You committed up to entry ${index}.` : 'You committed nothing new.',
  },
  right: 'Correct.',
  wrong: 'That isn’t what Raft would do.',
  /** The reader's mistake, keyed by the rule that it broke. Each phrase ends a sentence. */
  because: {
    grantVote: 'you denied a valid vote request',
    refuseSecondVote: 'you voted twice',
    refuseStaleLog: 'you voted for a candidate that was missing entries',
    refuseOlderTerm: 'you accepted a request from an outdated term',
    beginElection: 'you waited after your timer had run out',
    winElection: 'you had a majority but didn’t become the leader',
    countVote: 'you became the leader without a majority',
    failConsistencyCheck: 'you appended entries after a gap',
    appendEntries: 'you rejected entries that matched your log',
    truncateConflict: 'you kept entries that conflict with the leader’s',
    keepEntries: 'you deleted entries that didn’t conflict',
    commitByCounting: 'you committed an entry that a majority hadn’t acknowledged',
    notCommitted: 'you didn’t commit an entry that a majority had acknowledged',
    beginJoint: 'you counted only one of the two configurations',
    holdBackOldTerm: 'you counted replicas of an entry from an older term',
  },
  mistake: (because: string): string => `${commonPhrases.capital(because)}.`,
  /** The consequence of the mistake. */
  harm: {
    electionSafety: (because: string, f: BrokenFacts) =>
      `${servers(f.servers)} are both leaders in term ${f.term} because ${because}.`,
    leaderCompleteness: (because: string, f: BrokenFacts) =>
      `${server(f.servers[1])} became the leader without committed entry ${f.index} because ${because}.`,
    stateMachineSafety: (because: string, f: BrokenFacts) =>
      `${servers(f.servers)} applied different commands at index ${f.index} because ${because}.`,
    leader: (because: string, who: number, { usual, late }: LateFacts) =>
      `${who === 3 ? 'You' : server(who)} would have become the leader at ${formatInstant(usual)}. Now ${late === null ? 'there’s no leader' : `there’s no leader until ${formatInstant(late)}`}, because ${because}.`,
    commit: (because: string, index: number, { usual, late }: LateFacts) =>
      `Entry ${index} would have been committed at ${formatInstant(usual)}. Now ${late === null ? 'it stays uncommitted' : `it takes until ${formatInstant(late)}`}, because ${because}.`,
    behind: (because: string, index: number, { usual, late }: LateFacts) =>
      `You would have known at ${formatInstant(usual)} that entry ${index} is committed. Now ${late === null ? 'you never find out' : `it takes until ${formatInstant(late)}`}, because ${because}.`,
    none: (because: string) => `You got lucky. Nothing broke this time, even though ${because}.`,
  },
  passed: (learnt: string): string => `You passed. ${learnt}`,
  learnt: {
    'first-vote': 'Your vote gives S1 three out of five, so it becomes the leader.',
    'second-candidate': 'Each server votes once per term, so a term has at most one leader.',
    'stale-log': 'A committed entry is on a majority, so a candidate that’s missing it can’t win.',
    'missing-entries': 'If two logs match at one entry, they match at every earlier entry, so one check is enough.',
    'conflicting-entries': 'Delete entries only from the first conflict onward, and keep everything else.',
    'own-election': 'Two out of five isn’t enough, because the other three could elect a different leader.',
    commit: 'A committed entry survives every election.',
    'figure-8': 'Entry 2 was on three servers and still got overwritten. That’s safe, because it was never committed.',
    restart: 'If your vote hadn’t been on disk, the term would have had two leaders.',
    members: 'S1 and S2 could still elect their own leader, and they did.',
  },
  takeBack: 'Try again',
  open: 'Open this run in the sandbox',
};
