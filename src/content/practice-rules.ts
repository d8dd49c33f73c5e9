/** A rule that practice sessions review, with the exercises that test it. */

export interface PracticeRule {
  readonly id: string;
  /**
   * Questions that practice asks with the same wording, so that only the picture tells them apart. Each lists the
   * indexes of its Yes and No options. The `practice` lesson holds the cases that aren't in any tour.
   */
  readonly cases: Readonly<Record<string, readonly [yes: number, no: number]>>;
  /** The keys of the rule's other exercises. */
  readonly others: readonly string[];
}

const AS_WRITTEN = [0, 1] as const;
const REVERSED = [1, 0] as const;

export const PRACTICE_RULES: readonly PracticeRule[] = [
  {
    id: 'one-vote',
    cases: { 'tour-2/turn-save-2': REVERSED, 'practice/new-term': AS_WRITTEN },
    others: ['puzzle/two-votes', 'challenge/forgotten-vote', 'puzzle/forgotten-vote', 'written/tour/raft'],
  },
  {
    id: 'majority',
    cases: { 'tour-2/turn-commit': AS_WRITTEN, 'tour-2/turn-commit-2': AS_WRITTEN },
    others: ['challenge/whose-answer', 'challenge/four-or-five', 'puzzle/half', 'written/tour/ready'],
  },
  {
    id: 'timeouts',
    cases: {},
    others: [
      'challenge/first-candidate',
      'challenge/slow-votes',
      'turn/tour-3/turn-timeout',
      'turn/tour-3/turn-timeout-2',
      'written/tour-3/timeouts',
    ],
  },
  {
    id: 'log-behind',
    cases: { 'tour/lacks': AS_WRITTEN, 'tour/lacks-2': AS_WRITTEN, 'tour-2/turn-vote-2': AS_WRITTEN },
    others: ['challenge/short-log', 'puzzle/anybody-leads', 'puzzle/last-term-only', 'written/tour/lacks'],
  },
  {
    id: 'newer-term',
    cases: { 'tour-2/turn-late': AS_WRITTEN, 'tour-2/turn-late-2': AS_WRITTEN },
    others: ['challenge/healing', 'puzzle/old-leader', 'written/tour/five'],
  },
  {
    id: 'check',
    cases: { 'tour-2/turn-append': AS_WRITTEN, 'tour-2/turn-append-2': AS_WRITTEN, 'practice/fits': AS_WRITTEN },
    others: ['challenge/legal-logs', 'challenge/possible-followers', 'puzzle/just-append', 'written/tour-2/append'],
  },
  {
    id: 'conflict',
    cases: { 'tour-2/turn-delete': REVERSED, 'tour-2/turn-delete-2': AS_WRITTEN },
    others: ['challenge/wrong-next-index', 'challenge/repeated-network', 'written/tour-2/repair'],
  },
  {
    id: 'last-term',
    cases: { 'tour-2/turn-vote': AS_WRITTEN, 'tour-2/turn-vote-3': AS_WRITTEN },
    others: ['challenge/long-log', 'puzzle/longest', 'written/tour-2/longest'],
  },
  {
    id: 'own-term',
    cases: { 'tour-2/turn-count': REVERSED, 'tour-2/turn-count-2': REVERSED },
    others: [
      'challenge/figure-8',
      'challenge/silent-leader',
      'puzzle/figure-8',
      'puzzle/figure-8-five',
      'written/tour-2/on-majority',
    ],
  },
  {
    id: 'later-leaders',
    cases: {},
    others: ['challenge/safe-to-apply', 'written/tour-2/completeness', 'challenge/deposed-leader'],
  },
  {
    id: 'disk-first',
    cases: { 'tour-2/turn-save': AS_WRITTEN, 'practice/nothing-new': AS_WRITTEN },
    others: ['challenge/lost-tail', 'puzzle/forgotten-term', 'puzzle/wiped-disk', 'written/tour-2/disk'],
  },
  {
    id: 'retry',
    cases: { 'tour-3/turn-retry': AS_WRITTEN, 'practice/new-number': AS_WRITTEN },
    others: ['challenge/same-number', 'challenge/twice', 'turn/tour-3/turn-retry-2', 'written/tour-3/no-answer'],
  },
  {
    id: 'read',
    cases: { 'tour-3/turn-read': REVERSED, 'tour-3/turn-read-2': REVERSED },
    others: ['challenge/safe-read', 'challenge/stale-read', 'puzzle/stale-read', 'written/tour-3/read'],
  },
  {
    id: 'snapshot',
    cases: { 'tour-3/turn-snapshot': REVERSED, 'tour-3/turn-snapshot-2': AS_WRITTEN },
    others: ['challenge/snapshot-gap', 'written/tour-3/grows'],
  },
  {
    id: 'members',
    cases: { 'tour-3/turn-members': AS_WRITTEN, 'practice/both-lists': AS_WRITTEN },
    others: [
      'challenge/joint-majority',
      'written/tour-3/swap',
      'turn/tour-3/turn-members-2',
      'turn/tour-3/turn-members-3',
      'turn/tour-3/turn-members-4',
    ],
  },
];

/** The exercise keys for a rule's cases. */
export const caseKeysOf = ({ cases }: PracticeRule): string[] => Object.keys(cases).map((turn) => `turn/${turn}`);

export const exerciseKeysOf = (rule: PracticeRule): string[] => [...caseKeysOf(rule), ...rule.others];

export const ruleOfExercise = (key: string): PracticeRule | undefined =>
  PRACTICE_RULES.find((rule) => exerciseKeysOf(rule).includes(key));
