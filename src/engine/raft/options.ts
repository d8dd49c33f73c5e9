import type { ServerId } from './configuration';

/** Protocol settings of a run. */
export interface RaftOptions {
  /** A new leader immediately appends a no-op entry (§8). */
  readonly noop: boolean;
  /** A rejection names the conflicting term, so that nextIndex can skip it at once (end of §5.3). */
  readonly conflictHint: boolean;
  /** A leader sends new entries before earlier ones are acknowledged. */
  readonly pipeline: boolean;
  /** Maximum number of entries per AppendEntries, from 1. */
  readonly batchMax: number;
  /** Protocol rules that this run breaks on purpose. Empty in correct Raft. */
  readonly off: readonly RuleSwitch[];
  /** A server asks whether it could win before it starts an election and increments its term (D§9.6). */
  readonly preVote: boolean;
  /** A leader steps down if a majority has been silent for the minimum election timeout (D§6.2). */
  readonly checkQuorum: boolean;
  /**
   * Vote requests are ignored for a minimum election timeout after hearing a leader (§6, D§4.2.3). Leases require it.
   */
  readonly stickyLeader: boolean;
  /** Number of applied entries that triggers a snapshot (§7). 0: only on request. */
  readonly snapshotEvery: number;
  /**
   * Leadership priority of each server; index 0 is S1. 0: never starts an election. A leader hands over to an
   * up-to-date server with a higher priority. Empty: all are equal.
   */
  readonly priorities: readonly number[];
  /**
   * A leader's heartbeats leave only after a disk write. This models etcd, which does both in one loop and nearly
   * always has something to write. Absent: heartbeats wait only for a write that is under way.
   */
  readonly heartbeatsWait?: boolean;
  /** A follower asks the leader for its ReadIndex and answers the read itself (D§6.4). Absent: it redirects the client. */
  readonly followerReads?: boolean;
  /**
   * A leader looks a retried command up among its uncommitted entries, and answers when that one is applied. Absent: a
   * new leader appends it once more.
   */
  readonly retryLookup?: boolean;
  /**
   * A server that doesn't wait for fsync keeps handling messages while its disk writes, so a leader can commit an entry
   * that it hasn't persisted. Absent: it sends early, but handles nothing more until the write is done.
   */
  readonly backgroundWrites?: boolean;
}

/**
 * Rules that can be switched off to show why they exist. Each is named after the fault that results.
 *
 * - voteTwice: votedFor is ignored (§5.2)
 * - noElectionRestriction: votes are granted without comparing logs (§5.4.1)
 * - commitOldTerm: entries of older terms are committed by counting copies (§5.4.2)
 * - noConsistencyCheck: prevLogIndex and prevLogTerm are not checked (§5.3)
 * - commitNoMin: a follower adopts leaderCommit even beyond the confirmed entries (Figure 2)
 * - acceptStaleLeader: AppendEntries of an older term are accepted (§5.1)
 * - quorumHalf: half of the servers count as a majority (§5.2)
 * - noPersistVote: votedFor does not survive a crash (Figure 2, State)
 * - noPersistTerm: currentTerm does not survive a crash (Figure 2, State)
 * - ackBeforeFsync: responses are sent before the state they depend on is on disk (Figure 2, State)
 * - sameTermClearsVote: hearing the leader of the term clears votedFor (§5.2)
 * - lengthOnly: the longer log counts as more up to date, whatever its last term (§5.4.1)
 * - lastTermOnly: only the last term decides which log is more up to date (§5.4.1)
 * - noTruncate: a follower keeps its conflicting entries and drops the leader's (§5.3)
 * - overTruncate: every AppendEntries deletes all entries after prevLogIndex (Figure 2, AppendEntries 3)
 * - countSentAsAcked: matchIndex advances when entries are sent, not when they are acknowledged (§5.3)
 * - countStaleReplies: responses of an older term count (§5.1)
 * - configJump: any configuration may directly follow any other (§6)
 * - configBeforeNoop: a change may start before an entry of the leader's term is committed (D§4.1, corrected 2015)
 * - configOverlap: a change may start before the previous one is committed (D§4.1)
 * - readLocal: a leader answers reads without confirming its leadership (D§6.4)
 * - readNoNoop: ReadIndex does not wait for a committed entry of the leader's term (D§6.4)
 * - leaseDrift: a lease lasts until its very end, and through a leadership transfer (D§6.4.1)
 * - noDedup: a duplicated command is executed again (§8, D§6.3)
 * - noPreVote: servers skip PreVote and do not ignore vote requests while a leader is alive (D§9.6, D§4.2.3)
 * - timerOnAnyRpc: every message restarts the election timer (Figure 2, Followers)
 * - snapshotRules: a snapshot is always installed, and the entries after it always stay (§7)
 * - preVoteIgnoresLowerTerm: pre-vote requests of an older term get no response (D§9.6)
 * - removeSelfEarly: a leader that removes itself steps down as soon as it has stored Cnew (§6, D§4.2.2)
 * - noCheckQuorum: a leader that hears from no one keeps leading (D§6.2)
 * - termAndLength: a voter demands both a last term and a length that are at least its own (§5.4.1)
 * - matchWholeLog: a follower confirms its whole log, not just what the request checked (Figure 2, Leaders)
 */
export const RULE_SWITCHES = [
  'voteTwice',
  'noElectionRestriction',
  'commitOldTerm',
  'noConsistencyCheck',
  'commitNoMin',
  'acceptStaleLeader',
  'quorumHalf',
  'noPersistVote',
  'noPersistTerm',
  'ackBeforeFsync',
  'sameTermClearsVote',
  'lengthOnly',
  'lastTermOnly',
  'noTruncate',
  'overTruncate',
  'countSentAsAcked',
  'countStaleReplies',
  'configJump',
  'configBeforeNoop',
  'configOverlap',
  'readLocal',
  'readNoNoop',
  'leaseDrift',
  'noDedup',
  'noPreVote',
  'timerOnAnyRpc',
  'snapshotRules',
  'preVoteIgnoresLowerTerm',
  'removeSelfEarly',
  'noCheckQuorum',
  'termAndLength',
  'matchWholeLog',
] as const;

export type RuleSwitch = (typeof RULE_SWITCHES)[number];

export function defaultRaftOptions(): RaftOptions {
  return {
    noop: true,
    conflictHint: false,
    pipeline: false,
    batchMax: 8,
    off: [],
    preVote: false,
    checkQuorum: false,
    stickyLeader: false,
    snapshotEvery: 0,
    priorities: [],
  };
}

/** A server that the list of priorities doesn't reach, such as one that was added later, has priority 1. */
export const priorityOf = ({ priorities }: Pick<RaftOptions, 'priorities'>, id: ServerId): number =>
  priorities[id - 1] ?? 1;

export function isRuleDisabled(options: RaftOptions, rule: RuleSwitch): boolean {
  return options.off.length > 0 && options.off.includes(rule);
}
