/**
 * The names of rules in scenarios. A `RuleSwitch` is named after the resulting fault, which reads wrongly after
 * "without".
 */
import { RULE_SWITCHES, type RuleSwitch } from '../../raft';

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

/** By the name of the rule or of its switch. */
export const ruleNamed = (name: string): RuleSwitch | undefined =>
  RULE_SWITCHES.find((rule) => [rule, RULE_NAMES[rule]].map(squeezed).includes(squeezed(name)));
