/** Names of the rules and options that can be switched in a run. */

/** Most keys name the bug that turning the rule off causes, while the text names the rule. */
export const ruleNames = {
  voteTwice: 'One vote per term',
  noElectionRestriction: 'Only up-to-date logs get votes',
  commitOldTerm: 'Count replicas only in the current term',
  noConsistencyCheck: 'Consistency check',
  commitNoMin: 'Commit only what was checked',
  acceptStaleLeader: 'Older terms are rejected',
  quorumHalf: 'A majority is more than half',
  noPersistVote: 'Votes are persisted',
  noPersistTerm: 'Terms are persisted',
  ackBeforeFsync: 'Persist before replying',
  sameTermClearsVote: 'A vote lasts the whole term',
  lengthOnly: 'Compare last terms first',
  lastTermOnly: 'Log length breaks ties',
  noTruncate: 'Conflicting entries are deleted',
  overTruncate: 'Delete entries only on a conflict',
  countSentAsAcked: 'Only acknowledged replicas count',
  countStaleReplies: 'Stale replies are ignored',
  configJump: 'Change membership in safe steps',
  configBeforeNoop: 'Commit before changing membership',
  configOverlap: 'One change at a time',
  readLocal: 'Leaders check before they answer',
  readNoNoop: 'New leaders wait before they answer',
  leaseDrift: 'Leases allow for clock drift',
  noDedup: 'Retried commands run only once',
  noPreVote: 'Returning servers don’t disrupt the leader',
  timerOnAnyRpc: 'Only leader messages and granted votes reset the timer',
  snapshotRules: 'Snapshots only move forward',
  preVoteIgnoresLowerTerm: 'Outdated pre-votes get a reply',
  removeSelfEarly: 'Stay until the removal is committed',
  noCheckQuorum: 'A leader without a majority steps down',
  termAndLength: 'A later last term beats a longer log',
  matchWholeLog: 'A reply covers only what was checked',
};

export type RuleName = keyof typeof ruleNames;

export const booleanOptionNames = {
  noop: 'No-op on election',
  conflictHint: 'Conflict hint',
  pipeline: 'Pipelining',
  preVote: 'PreVote',
  checkQuorum: 'CheckQuorum',
  stickyLeader: 'Sticky leader',
  heartbeatsWait: 'Heartbeats wait for the disk',
  followerReads: 'Follower reads',
  retryLookup: 'Retries are looked up in the log',
};
