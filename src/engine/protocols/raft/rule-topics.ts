import type { RuleSwitch } from '../../raft';

/** The rules that can be switched off, by topic. */
export const RULE_SWITCHES_BY_TOPIC = {
  elections: [
    'voteTwice',
    'sameTermClearsVote',
    'noElectionRestriction',
    'lengthOnly',
    'lastTermOnly',
    'quorumHalf',
    'countStaleReplies',
  ],
  persistence: ['noPersistVote', 'noPersistTerm', 'ackBeforeFsync'],
  log: ['noConsistencyCheck', 'noTruncate', 'overTruncate', 'acceptStaleLeader', 'snapshotRules'],
  commitment: ['commitOldTerm', 'commitNoMin', 'countSentAsAcked', 'matchWholeLog'],
  members: ['configJump', 'configBeforeNoop', 'configOverlap', 'removeSelfEarly'],
  reads: ['readLocal', 'readNoNoop', 'leaseDrift', 'noDedup'],
  liveness: ['noPreVote', 'preVoteIgnoresLowerTerm', 'timerOnAnyRpc', 'noCheckQuorum', 'termAndLength'],
} as const satisfies Record<string, readonly RuleSwitch[]>;
