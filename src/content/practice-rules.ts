/** Every exercise, under the rule that it's about. The Practice page, practice rounds, and search all read this. */
import type { PartKey } from './course';

export interface PracticeRule {
  readonly id: string;
  /** The part of the course that introduces the rule. */
  readonly part: PartKey;
  /**
   * Questions that practice asks with the same wording, so that only the picture tells them apart. Each lists the
   * indexes of its Yes and No options. The `practice` lesson holds the cases that aren't in any tour.
   */
  readonly cases: Readonly<Record<string, readonly [yes: number, no: number]>>;
  /** The keys of the rule's other exercises that the course prepares a reader for. */
  readonly others: readonly string[];
  /**
   * The keys of the rest. A round asks one only if it's a challenge that the reader has tried. A story is named after
   * the switch that it turns off.
   */
  readonly more: readonly string[];
}

const AS_WRITTEN = [0, 1] as const;
const REVERSED = [1, 0] as const;

/** In the order of the course. */
export const PRACTICE_RULES: readonly PracticeRule[] = [
  {
    id: 'one-vote',
    part: 'tour/raft',
    cases: { 'tour-2/turn-save-2': REVERSED, 'practice/new-term': AS_WRITTEN },
    others: ['puzzle/two-votes', 'challenge/forgotten-vote', 'puzzle/forgotten-vote', 'written/tour/raft'],
    more: [
      'story/voteTwice',
      'story/noPersistVote',
      'story/sameTermClearsVote',
      'level/first-vote',
      'level/second-candidate',
    ],
  },
  {
    id: 'majority',
    part: 'tour/ready',
    cases: { 'tour-2/turn-commit': AS_WRITTEN, 'tour-2/turn-commit-2': AS_WRITTEN },
    others: ['challenge/whose-answer', 'challenge/four-or-five', 'puzzle/half', 'written/tour/ready'],
    more: [
      'story/quorumHalf',
      'story/countSentAsAcked',
      'challenge/minority-leader',
      'level/commit',
      'code/countVotes',
    ],
  },
  {
    id: 'timeouts',
    part: 'tour/what-if',
    cases: {},
    others: [
      'challenge/first-candidate',
      'challenge/slow-votes',
      'turn/tour-3/turn-timeout',
      'turn/tour-3/turn-timeout-2',
      'written/tour-3/timeouts',
    ],
    more: [
      'story/timerOnAnyRpc',
      'story/noPreVote',
      'story/preVoteIgnoresLowerTerm',
      'story/noCheckQuorum',
      'challenge/near-tie',
      'challenge/slow-heartbeats',
      'challenge/go-worldwide',
      'challenge/rocket-term',
      'challenge/half-deaf',
      'level/own-election',
      'code/standForElection',
    ],
  },
  {
    id: 'log-behind',
    part: 'tour/lacks',
    cases: { 'tour/lacks': AS_WRITTEN, 'tour/lacks-2': AS_WRITTEN, 'tour-2/turn-vote-2': AS_WRITTEN },
    others: ['challenge/short-log', 'puzzle/anybody-leads', 'puzzle/last-term-only', 'written/tour/lacks'],
    more: ['story/noElectionRestriction', 'story/lastTermOnly', 'level/stale-log'],
  },
  {
    id: 'newer-term',
    part: 'tour/five',
    cases: { 'tour-2/turn-late': AS_WRITTEN, 'tour-2/turn-late-2': AS_WRITTEN },
    others: ['challenge/healing', 'puzzle/old-leader', 'written/tour/five'],
    more: ['story/countStaleReplies', 'story/acceptStaleLeader'],
  },
  {
    id: 'check',
    part: 'tour-2/append',
    cases: { 'tour-2/turn-append': AS_WRITTEN, 'tour-2/turn-append-2': AS_WRITTEN, 'practice/fits': AS_WRITTEN },
    others: ['challenge/legal-logs', 'challenge/possible-followers', 'puzzle/just-append', 'written/tour-2/append'],
    more: [
      'story/commitNoMin',
      'story/noConsistencyCheck',
      'story/matchWholeLog',
      'level/missing-entries',
      'code/acceptEntries',
    ],
  },
  {
    id: 'conflict',
    part: 'tour-2/repair',
    cases: { 'tour-2/turn-delete': REVERSED, 'tour-2/turn-delete-2': AS_WRITTEN },
    others: ['challenge/wrong-next-index', 'challenge/repeated-network', 'written/tour-2/repair'],
    more: ['story/noTruncate', 'story/overTruncate', 'level/conflicting-entries', 'code/keepEntries'],
  },
  {
    id: 'last-term',
    part: 'tour-2/longest',
    cases: { 'tour-2/turn-vote': AS_WRITTEN, 'tour-2/turn-vote-3': AS_WRITTEN },
    others: ['challenge/long-log', 'puzzle/longest', 'written/tour-2/longest'],
    more: ['story/lengthOnly', 'story/termAndLength', 'code/grantVote'],
  },
  {
    id: 'own-term',
    part: 'tour-2/on-majority',
    cases: { 'tour-2/turn-count': REVERSED, 'tour-2/turn-count-2': REVERSED },
    others: [
      'challenge/figure-8',
      'challenge/silent-leader',
      'puzzle/figure-8',
      'puzzle/figure-8-five',
      'written/tour-2/on-majority',
    ],
    more: ['story/commitOldTerm', 'level/figure-8', 'code/commitEntries'],
  },
  {
    id: 'later-leaders',
    part: 'tour-2/completeness',
    cases: {},
    others: ['challenge/safe-to-apply', 'written/tour-2/completeness', 'challenge/deposed-leader'],
    more: [],
  },
  {
    id: 'disk-first',
    part: 'tour-2/disk',
    cases: { 'tour-2/turn-save': AS_WRITTEN, 'practice/nothing-new': AS_WRITTEN },
    others: ['challenge/lost-tail', 'puzzle/forgotten-term', 'puzzle/wiped-disk', 'written/tour-2/disk'],
    more: ['story/ackBeforeFsync', 'story/noPersistTerm', 'challenge/everybody-off', 'level/restart', 'code/persist'],
  },
  {
    id: 'retry',
    part: 'tour-3/no-answer',
    cases: { 'tour-3/turn-retry': AS_WRITTEN, 'practice/new-number': AS_WRITTEN },
    others: ['challenge/same-number', 'challenge/twice', 'turn/tour-3/turn-retry-2', 'written/tour-3/no-answer'],
    more: ['story/noDedup'],
  },
  {
    id: 'read',
    part: 'tour-3/read',
    cases: { 'tour-3/turn-read': REVERSED, 'tour-3/turn-read-2': REVERSED },
    others: ['challenge/safe-read', 'challenge/stale-read', 'puzzle/stale-read', 'written/tour-3/read'],
    more: ['story/readLocal', 'story/readNoNoop', 'story/leaseDrift'],
  },
  {
    id: 'snapshot',
    part: 'tour-3/grows',
    cases: { 'tour-3/turn-snapshot': REVERSED, 'tour-3/turn-snapshot-2': AS_WRITTEN },
    others: ['challenge/snapshot-gap', 'written/tour-3/grows'],
    more: ['story/snapshotRules', 'code/takeSnapshot'],
  },
  {
    id: 'members',
    part: 'tour-3/swap',
    cases: { 'tour-3/turn-members': AS_WRITTEN, 'practice/both-lists': AS_WRITTEN },
    others: [
      'challenge/joint-majority',
      'written/tour-3/swap',
      'turn/tour-3/turn-members-2',
      'turn/tour-3/turn-members-3',
      'turn/tour-3/turn-members-4',
    ],
    more: [
      'story/configJump',
      'story/configBeforeNoop',
      'story/configOverlap',
      'story/removeSelfEarly',
      'challenge/leaving-early',
      'level/members',
    ],
  },
];

/** The exercises that need all the rules at once. Rounds leave them out. */
export const WHOLE_RAFT: PracticeRule = {
  id: 'raft',
  part: 'tour/kept',
  cases: {},
  others: [],
  more: ['challenge/many-groups', 'puzzle/raft', 'code/own'],
};

export const caseKeysOf = ({ cases }: PracticeRule): string[] => Object.keys(cases).map((turn) => `turn/${turn}`);

export const exerciseKeysOf = (rule: PracticeRule): string[] => [...caseKeysOf(rule), ...rule.others, ...rule.more];

export const ruleOfExercise = (key: string): PracticeRule | undefined =>
  PRACTICE_RULES.find((rule) => exerciseKeysOf(rule).includes(key));
