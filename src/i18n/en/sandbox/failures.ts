/** The stories behind "Watch it break." Most of their captions come from lessons, as `content/failure-stories.ts` lists. */
import { failureTitles } from '../core/scenario-names';

interface FailureText {
  /** What goes wrong, for the list of stories. */
  readonly outcome: string;
  /** The caption for the step at which the story stops to show the disabled line of pseudocode. */
  readonly stop: string;
  /** Captions in place of those that make sense only in their own lesson, by the step's name. */
  readonly captions?: Readonly<Record<string, string>>;
}

const stories = <Rule extends string>(all: Record<Rule, FailureText>) => all;

export const failureTexts = {
  titles: failureTitles,
  /** What to watch, for the switches that have a prepared run instead of a story. */
  examples: {
    sameTermClearsVote: 'Watch S3’s vote when the first heartbeat arrives.',
    quorumHalf: 'Watch how many leaders the partition produces.',
    countSentAsAcked: 'Watch S1 commit even though it’s cut off.',
    timerOnAnyRpc: 'Watch the timers on S2 and S3 as others ask for votes.',
    noPreVote: 'Watch S5’s term, and what happens to S1 when S5 returns.',
    preVoteIgnoresLowerTerm: 'Watch whether S1 and S3 ever learn each other’s term.',
    noCheckQuorum: 'Watch the client wait while S1 keeps sending heartbeats.',
    acceptStaleLeader: 'Watch what S3 does with an entry from term 1.',
    noConsistencyCheck: 'Watch where S3 stores entry 2.',
    matchWholeLog: 'Watch which of S1’s entries S2 counts as a replica.',
    overTruncate: 'Watch S3’s log when the slow heartbeat arrives.',
    noDedup: 'Watch the value of x after the client retries.',
    readLocal: 'Watch what S1 answers after it’s been replaced.',
    readNoNoop: 'Watch what S2 answers right after it’s elected.',
    leaseDrift: 'Watch what S1 answers after S2 has written 2.',
    snapshotRules: 'Watch S3’s entry 2 when the snapshot arrives.',
    configJump: 'Watch two majorities form with no server in common.',
    configBeforeNoop: 'Watch two leaders each remove a different server.',
    configOverlap: 'Watch how few servers S1 needs to commit.',
    removeSelfEarly: 'Watch S2 try to win an election after S1 has left.',
  } as Readonly<Record<string, string>>,
  replay: 'Replay with the line on',
  stories: stories({
    countStaleReplies: {
      outcome: 'A late reply elects a second leader.',
      stop: 'S2’s old vote is about to arrive. This line would make S1 ignore it, because it’s from term 1.',
      captions: {
        'stale-vote': 'Suppose servers act on replies from earlier terms. Messages from S2 to S1 are very slow.',
      },
    },
    voteTwice: {
      outcome: 'One term gets two leaders.',
      stop: 'S2 has already voted for S1 in term 1, so this line would make it turn S3 down.',
    },
    noElectionRestriction: {
      outcome: 'The new leader is missing a committed entry.',
      stop: 'S3’s log is behind S2’s, so this line would make S2 vote no.',
    },
    lengthOnly: {
      outcome: 'A long but outdated log wins.',
      stop: 'S1 is about to ask for votes. The correct line compares the last terms first, so S3 would vote no.',
      captions: {
        longest:
          'Suppose voters simply prefer the longer log. S1’s is the longest, but its last two entries, from term 1, never committed.',
        'longest-rule': 'S2 crashes, so the other two will hold an election.',
      },
    },
    lastTermOnly: {
      outcome: 'A shorter log wins and erases a write.',
      stop: 'The correct line breaks that tie by length. S3’s log is shorter, so S2 would vote no.',
    },
    termAndLength: {
      outcome: 'Nobody can win an election.',
      stop: 'S3 will ask next. Its log ends in a later term, so the correct line would give it S1’s vote.',
      captions: {
        'log-comparison':
          'Suppose voters also turn down every shorter log. Each entry shows its term. S1’s log is longer, but S3’s ends in a later term.',
        'log-comparison-rule': 'Here’s the same moment with the line back on. S3 has just denied S1 its vote.',
      },
    },
    noTruncate: {
      outcome: 'Servers apply different commands.',
      stop: 'S1’s entry 2 is from a different term than the leader’s, so this line would delete it.',
    },
    commitNoMin: {
      outcome: 'A follower applies a leftover entry.',
      stop: 'This request carries only entry 1. So “match”, the last index where S1 knows that the logs agree, will be 1.',
    },
    commitOldTerm: {
      outcome: 'A write is lost although a majority stored it.',
      stop: 'S1’s entry 2 is from term 1, and S1 is in term 3. The crossed-out condition would keep S1 from committing it.',
      captions: { 'rival-returns': 'S1 crashes, and S3 restarts. S3 loses its first election, so it will try again.' },
    },
    noPersistVote: {
      outcome: 'A server restarts and votes again.',
      stop: 'S2’s vote is only in its memory. The correct line would have written it to disk before S2 replied.',
      captions: { grants: 'S1 starts an election. It can reach only S2, which votes for it.' },
    },
    noPersistTerm: {
      outcome: 'A server obeys a leader that was replaced.',
      stop: 'S2 is in term 2, but its disk doesn’t say so. The correct line would have written the term before S2 voted.',
    },
    ackBeforeFsync: {
      outcome: 'A crash erases an acknowledged entry.',
      stop: 'This line would have held that acknowledgment until the entry was on S2’s disk.',
    },
  }),
};
