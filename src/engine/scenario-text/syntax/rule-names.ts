/**
 * The names of rules in scenarios. A `RuleSwitch` is named after the bug that it causes, which would read wrong after
 * "without".
 */
import { RULE_SWITCHES, type RuleSwitch } from '../../raft';
import { closestSpelling } from '../../spelling-suggestions';

export const RULE_NAMES: Readonly<Record<RuleSwitch, string>> = {
  voteTwice: 'one-vote-per-term',
  noElectionRestriction: 'election-restriction',
  commitOldTerm: 'own-term-rule',
  noConsistencyCheck: 'consistency-check',
  commitNoMin: 'commit-index-limit',
  acceptStaleLeader: 'leader-term-check',
  quorumHalf: 'strict-majority',
  noPersistVote: 'persistent-vote',
  noPersistTerm: 'persistent-term',
  ackBeforeFsync: 'fsync-before-reply',
  sameTermClearsVote: 'lasting-vote',
  lengthOnly: 'last-term-comparison',
  lastTermOnly: 'length-comparison',
  noTruncate: 'truncation',
  overTruncate: 'conflict-check',
  countSentAsAcked: 'acknowledgements',
  countStaleReplies: 'reply-term-check',
  configJump: 'overlapping-majorities',
  configBeforeNoop: 'commit-before-change',
  configOverlap: 'one-change-at-a-time',
  readLocal: 'leadership-check',
  readNoNoop: 'commit-before-read',
  leaseDrift: 'lease-margin',
  noDedup: 'deduplication',
  noPreVote: 'disruption-guard',
  timerOnAnyRpc: 'timer-reset-rule',
  snapshotRules: 'snapshot-checks',
  preVoteIgnoresLowerTerm: 'stale-pre-vote-reply',
  removeSelfEarly: 'commit-before-leaving',
  noCheckQuorum: 'quorum-step-down',
  termAndLength: 'term-before-length',
  matchWholeLog: 'match-index-limit',
};

export const squeezed = (name: string): string => name.toLowerCase().replaceAll('-', '');

/** Looks up a rule by its name in scenarios or by the name of its switch. */
export const ruleNamed = (name: string): RuleSwitch | undefined =>
  RULE_SWITCHES.find((rule) => [rule, RULE_NAMES[rule]].map(squeezed).includes(squeezed(name)));

const wordsOf = (name: string): string[] =>
  name
    .replace(/[a-z](?=[A-Z])/g, '$& ')
    .toLowerCase()
    .match(/[a-z]{3,}/g) ?? [];

/** Suggests the rule name that was misspelled or, failing that, up to three that share the most words with `name`. */
export function nearestRuleNames(name: string): string[] {
  const misspelt = ruleNamed(closestSpelling(name, Object.entries(RULE_NAMES).flat()) ?? '');
  if (misspelt !== undefined) return [RULE_NAMES[misspelt]];
  const typed = wordsOf(name);
  const sharedWith = (other: string) =>
    typed.filter((word) => wordsOf(other).some((own) => own.slice(0, 5) === word.slice(0, 5))).length;
  return RULE_SWITCHES.map((rule) => ({ rule, shared: sharedWith(RULE_NAMES[rule]) + sharedWith(rule) / 2 }))
    .filter(({ shared }) => shared > 0)
    .sort((a, b) => b.shared - a.shared)
    .slice(0, 3)
    .map(({ rule }) => RULE_NAMES[rule]);
}
