import { withRuleNames } from '../../build-rule-texts';
import { ruleNames } from './option-names';

export const ruleSwitchTexts = withRuleNames(ruleNames, {
  voteTwice: {
    says: 'Each server votes for at most one candidate per term (§5.2).',
    breaks: 'one term can have two leaders.',
  },
  noElectionRestriction: {
    says: 'A server won’t vote for a candidate whose log is behind its own. This is the election restriction (§5.4.1).',
    breaks: 'a new leader can overwrite committed entries that it doesn’t have.',
  },
  commitOldTerm: {
    says: 'A leader commits by counting replicas only for entries from its current term (§5.4.2).',
    breaks: 'a committed entry can be overwritten, as in Figure 8.',
  },
  noConsistencyCheck: {
    says: 'A follower accepts entries only if its log matches the leader’s up to that point (§5.3).',
    breaks: 'logs can have gaps, and the leader counts replicas that don’t exist.',
  },
  commitNoMin: {
    says: 'A follower never commits past the last entry that the request verified (Figure 2).',
    breaks: 'a follower applies an entry that the leader does not have.',
  },
  acceptStaleLeader: {
    says: 'AppendEntries requests from an older term are rejected (§5.1).',
    breaks: 'an outdated leader keeps committing.',
  },
  quorumHalf: {
    says: 'A majority is more than half of the servers (§5.2).',
    breaks: 'with four servers, each half elects a leader.',
  },
  noPersistVote: {
    says: 'A vote survives a crash (Figure 2).',
    breaks: 'a server that restarts votes a second time.',
  },
  noPersistTerm: {
    says: 'The term survives a crash (Figure 2).',
    breaks: 'a server that restarts votes again in an old term.',
  },
  ackBeforeFsync: {
    says: 'A server writes any state changes to disk before it replies (Figure 2).',
    breaks: 'a crash loses entries that were counted as stored.',
  },
  sameTermClearsVote: {
    says: 'Hearing from the leader of the same term does not clear the vote (§5.2).',
    breaks: 'a second leader can be elected in the same term.',
  },
  lengthOnly: {
    says: 'The log with the later last term is more up-to-date. Length only breaks ties (§5.4.1).',
    breaks: 'a long log of old entries beats a short one with committed entries.',
  },
  lastTermOnly: {
    says: 'If two logs end in the same term, the longer one is more up-to-date (§5.4.1).',
    breaks: 'a leader may be missing the newest committed entries.',
  },
  noTruncate: {
    says: 'An entry that conflicts with the leader’s is deleted, along with everything after it (§5.3).',
    breaks: 'logs diverge permanently.',
  },
  overTruncate: {
    says: 'A follower truncates its log only when it finds a conflict (Figure 2).',
    breaks: 'a late message wipes out entries that were counted as stored.',
  },
  countSentAsAcked: {
    says: 'matchIndex advances when an entry is acknowledged, not when it is sent (§5.3).',
    breaks: 'the leader commits entries that no follower has.',
  },
  countStaleReplies: {
    says: 'Replies from an older term are ignored (§5.1).',
    breaks: 'a candidate can win with votes from an earlier term.',
  },
  configJump: {
    says: 'The configuration changes one server at a time or through joint consensus (§6).',
    breaks: 'the old and new configurations each elect a leader.',
  },
  configBeforeNoop: {
    says: 'A leader changes the configuration only after committing an entry from its own term (dissertation §4.1, corrected in 2015).',
    breaks: 'a committed configuration is lost.',
  },
  configOverlap: {
    says: 'A membership change can’t start until the previous one is committed (dissertation §4.1).',
    breaks: 'two majorities may have no server in common.',
  },
  readLocal: {
    says: 'A leader answers a read only after a majority confirms that it’s still the leader (dissertation §6.4).',
    breaks: 'a deposed leader returns a stale value.',
  },
  readNoNoop: {
    says: 'ReadIndex waits until the leader has committed an entry from its own term (dissertation §6.4).',
    breaks: 'a new leader can miss the latest committed writes.',
  },
  leaseDrift: {
    says: 'A lease expires early to allow for clock drift, and it ends before a leadership transfer (dissertation §6.4.1).',
    breaks: 'a leader with a slow clock holds its lease too long and serves a stale read.',
  },
  noDedup: {
    says: 'The state machine remembers each client’s serial numbers (§8).',
    breaks: 'a retried increment is applied twice.',
  },
  noPreVote: {
    says: 'When these options are on, candidates hold a pre-vote first, and servers don’t vote while they have a working leader (dissertation §9.6 and §4.2.3).',
    breaks: 'a returning server forces a healthy leader to step down.',
  },
  timerOnAnyRpc: {
    says: 'A follower resets its timer only when it hears from the leader or grants a vote (Figure 2).',
    breaks: 'a candidate that can’t win keeps the others from starting an election.',
  },
  snapshotRules: {
    says: 'A server ignores outdated snapshots and discards a log that conflicts with a new one (§7).',
    breaks: 'the state machine rolls back, or logs diverge.',
  },
  preVoteIgnoresLowerTerm: {
    says: 'A server replies to a pre-vote request from an older term with its own, newer term (dissertation §9.6).',
    breaks: 'servers stuck in different terms can’t elect a leader.',
  },
  removeSelfEarly: {
    says: 'A leader that removes itself stays in charge until the change is committed (§6; dissertation §4.2.2).',
    breaks: 'the remaining servers may need a vote that they can never get.',
  },
  noCheckQuorum: {
    says: 'When CheckQuorum is on, a leader steps down if it stops hearing from a majority (dissertation §6.2).',
    breaks: 'a leader that can send but not receive blocks the whole cluster.',
  },
  termAndLength: {
    says: 'A candidate with a later last term gets the vote, even if its log is shorter (§5.4.1).',
    breaks: 'servers can deny each other’s vote requests forever, even with a majority up.',
  },
  matchWholeLog: {
    says: 'matchIndex advances to the last entry in the request, not to the end of the follower’s log (Figure 2).',
    breaks: 'leftover entries from a different term count as replicas, and a committed entry is lost.',
  },
});
