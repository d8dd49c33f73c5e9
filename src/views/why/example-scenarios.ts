/** Maps findings to scenarios that illustrate them. */
import type { ImplementationMistake } from '../../diagnose/causes';
import type { ReportFinding } from '../../diagnose/logs';

/** The ID of a scenario that illustrates the finding, or null if none does. */
export function exampleScenarioFor(finding: ReportFinding): string | null {
  switch (finding.type) {
    case 'mistake':
      return exampleScenarioForMistake(finding.mistake);
    case 'broken':
      return SCENARIO_BY_VIOLATION[finding.property];
    case 'leaderless':
    case 'failed':
      return 'split-vote';
    case 'searched':
      return finding.refusals.length > 0 ? 'isolated-returns' : 'quorum-lost';
    case 'steppedDown':
      return SCENARIO_BY_LEADERSHIP_END[finding.hasLostQuorum ? 'lostQuorum' : 'resigned'];
    case 'transfer':
      return 'transfer';
    case 'removed':
    case 'lostData':
    case 'notice':
    case 'warning':
      return null;
    case 'unsteady':
    case 'slow':
      return 'cut-or-crash';
    case 'ended':
      return SCENARIO_BY_LEADERSHIP_END[finding.end];
    case 'clock':
    case 'drift':
      return 'term-clock';
  }
}

export const SCENARIO_BY_VIOLATION: Readonly<Record<Extract<ReportFinding, { type: 'broken' }>['property'], string>> = {
  electionSafety: 'break-voteTwice',
  leaderAppendOnly: 'replication',
  logMatching: 'break-noConsistencyCheck',
  leaderCompleteness: 'break-noElectionRestriction',
  stateMachineSafety: 'break-commitNoMin',
  linearizability: 'stale-read',
};

export const SCENARIO_BY_LEADERSHIP_END: Readonly<
  Record<Extract<ReportFinding, { type: 'ended' }>['end'], string | null>
> = {
  stopped: 'leader-crash',
  crashed: 'leader-crash',
  deposed: null,
  shared: null,
  restarted: 'leader-crash',
  lostQuorum: 'check-quorum',
  handedOver: 'transfer',
  madeWay: 'transfer',
  outvoted: 'isolated-returns',
  newerTerm: 'isolated-returns',
  replaced: null,
  challenged: null,
  removed: null,
  resigned: null,
  open: null,
  anew: null,
  unsure: null,
  unknown: null,
};

export const SCENARIO_BY_MISTAKE: Readonly<
  Record<Exclude<ImplementationMistake['type'], 'votedTwice' | 'votedBehind' | 'tooFewVotes'>, string>
> = {
  votedLate: 'term-clock',
  acceptedLate: 'break-acceptStaleLeader',
  keptLeading: 'term-clock',
  ignoredTerm: 'term-clock',
  committedOldTerm: 'break-commitOldTerm',
  committedTooEarly: 'break-countSentAsAcked',
  committedUntold: 'break-commitNoMin',
  committedOther: 'break-commitNoMin',
  stoodAgainstItself: 'first-election',
  impatient: 'far-apart',
  keptVote: 'first-election',
  clearedVote: 'break-sameTermClearsVote',
  snapshotAhead: 'snapshot',
  cutAcknowledged: 'break-overTruncate',
  acceptedGap: 'break-noConsistencyCheck',
  keptOther: 'break-noTruncate',
  neverStored: 'replication',
  namedOther: 'replication',
  ignoredLeader: 'split-vote',
  cutOwn: 'replication',
  changedTerm: 'replication',
  appendedAlone: 'replication',
  confirmedMore: 'break-matchWholeLog',
  appliedOutOfOrder: 'replicated-state',
  forgotTerm: 'break-noPersistTerm',
  forgotVote: 'break-noPersistVote',
  forgotEntries: 'break-ackBeforeFsync',
  timerReset: 'break-timerOnAnyRpc',
  splitVotes: 'split-vote',
  refusedVotes: 'first-election',
  nobodyStands: 'leader-lost',
  unawareOfVictory: 'first-election',
  silent: 'cut-or-crash',
  neverAppends: 'replication',
  neverCommits: 'replication',
  neverApplies: 'replication',
  neverGoesBack: 'lagging-follower',
};

/** The ID of a scenario that shows either the same mistake or the correct behavior. */
export function exampleScenarioForMistake(mistake: ImplementationMistake): string {
  switch (mistake.type) {
    case 'votedTwice':
      return mistake.isRestarted ? 'break-noPersistVote' : 'break-voteTwice';
    case 'votedBehind':
      if (mistake.entryTerm === mistake.ownTerm) return 'break-lastTermOnly';
      return mistake.index >= mistake.ownIndex ? 'break-lengthOnly' : 'break-noElectionRestriction';
    case 'tooFewVotes':
      return mistake.oldTerm === null ? 'break-quorumHalf' : 'break-countStaleReplies';
    default:
      return SCENARIO_BY_MISTAKE[mistake.type];
  }
}
