/** Names of the rules and options that can be switched in a run. */

/** The keys name the fault, the texts name the rule. */
export const ruleNames = {
  voteTwice: 'One vote per term',
  noElectionRestriction: 'Only up-to-date logs get votes',
  commitOldTerm: 'Counting cannot commit old entries',
  noConsistencyCheck: 'Consistency check',
  commitNoMin: 'Commit only what was checked',
  acceptStaleLeader: 'Older terms are refused',
  quorumHalf: 'More than half',
  noPersistVote: 'Votes are on disk',
  noPersistTerm: 'Terms are on disk',
  ackBeforeFsync: 'Disk first, then the reply',
  sameTermClearsVote: 'A vote lasts the whole term',
  lengthOnly: 'The last term counts first',
  lastTermOnly: 'Then the length counts',
  noTruncate: 'Conflicting entries are deleted',
  overTruncate: 'Nothing else is deleted',
  countSentAsAcked: 'Only acknowledged copies count',
  countStaleReplies: 'Old replies do not count',
  configJump: 'Members change in safe steps',
  configBeforeNoop: 'Commit first, then change members',
  configOverlap: 'One change at a time',
  readLocal: 'Leaders check before they answer',
  readNoNoop: 'New leaders wait before they answer',
  leaseDrift: 'Leases allow for drifting clocks',
  noDedup: 'Retried commands run only once',
  noPreVote: 'Returning servers do not disrupt',
  timerOnAnyRpc: 'Only leaders and votes restart the timer',
  snapshotRules: 'Snapshots only go forward',
  preVoteIgnoresLowerTerm: 'Outdated pre-votes get a reply',
  removeSelfEarly: 'Stay until the removal is committed',
  noCheckQuorum: 'A leader that hears nobody steps down',
  termAndLength: 'A later last term beats a longer log',
  matchWholeLog: 'A reply confirms only what was checked',
};

export type RuleName = keyof typeof ruleNames;

export const booleanOptionNames = {
  noop: 'Empty entry of a new leader',
  conflictHint: 'Conflict hint',
  pipeline: 'Pipelining',
  preVote: 'PreVote',
  checkQuorum: 'CheckQuorum',
  stickyLeader: 'Sticky leader',
  heartbeatsWait: 'Heartbeats wait for the disk',
  followerReads: 'Follower reads',
  retryLookup: 'Retries are looked up in the log',
};
