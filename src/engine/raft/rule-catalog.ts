/**
 * The rules of the protocol: the bullets of Figure 2 and the sentences of section 5 that say what a server does. Each
 * step reports the ids of the rules that fired. They explain a step in the inspector, the golden files and the coverage
 * tests.
 */
interface Rule {
  /** Section of the extended Raft paper; D§ is Ongaro's dissertation. */
  readonly section: string;
}

const rule = (section: string): Rule => ({ section });

export const RAFT_RULES = {
  // All servers.
  /** A server that sees a newer term adopts it, clears its vote and becomes a follower. */
  adoptNewerTerm: rule('Figure 2, All Servers; §5.1'),
  /** A leader or candidate that learns of a newer term becomes a follower. */
  leaderStepsDown: rule('§5.1'),
  /** A request with an older term is rejected, and the response carries the current term. */
  refuseOlderTerm: rule('Figure 2, Receiver 1; §5.1'),
  /** A response with an older term is ignored. */
  ignoreOlderResponse: rule('§5.1'),
  /** Committed entries are applied in log order. */
  applyCommitted: rule('Figure 2, All Servers; §5.3'),
  /** Term, vote and log are on disk before a message that depends on them is sent. */
  persistBeforeSend: rule('Figure 2, State'),
  /** A server follows these rules, unless somebody else decides in its place. */
  overruled: rule('Figure 2'),
  /** A restarted server has its term, vote and log, and nothing else. */
  restartFromDisk: rule('Figure 2, State; D§3.8'),

  // Elections.
  /** Without a leader a server starts an election: new term, vote for itself, RequestVote to all others. */
  beginElection: rule('Figure 2, Candidates; §5.2'),
  /** A candidate whose election has no winner starts another one in a new term. */
  electAgain: rule('Figure 2, Candidates; §5.2'),
  /** The first suitable candidate of a term gets the vote. */
  grantVote: rule('Figure 2, RequestVote 2; §5.2, §5.4'),
  /** A candidate that already has this vote is granted it again. */
  grantVoteAgain: rule('Figure 2, RequestVote 2'),
  /** A server votes once per term, and has voted for another candidate. */
  refuseSecondVote: rule('Figure 2, RequestVote 2; §5.2'),
  /** A candidate whose log is less up to date gets no vote. */
  refuseStaleLog: rule('§5.4.1'),
  /** A candidate counts each granted vote once. */
  countVote: rule('§5.2'),
  /** A candidate whose vote is denied waits for the others. */
  countRefusal: rule('§5.2'),
  /** A vote that arrives after the election changes nothing. */
  ignoreLateVote: rule('§5.2'),
  /** A candidate with votes from a majority of all servers becomes leader. */
  winElection: rule('Figure 2, Candidates; §5.2'),
  /** A candidate that hears from the leader of its term becomes a follower. */
  yieldToLeader: rule('Figure 2, Candidates; §5.2'),
  /** Hearing from the current leader restarts the election timer. */
  resetTimerByLeader: rule('Figure 2, Followers; §5.2'),
  /** Granting a vote restarts the election timer. */
  resetTimerByVote: rule('Figure 2, Followers; §5.2'),

  /** A server without a vote starts no election. */
  stayQuiet: rule('D§4.2.2'),
  /** A server first asks whether it could win, without changing its term. */
  askPreVote: rule('D§9.6'),
  /** A server grants a pre-vote if it would grant the vote, and changes nothing. */
  grantPreVote: rule('D§9.6'),
  /** A pre-vote is denied to a stale log or term, and while a leader is heard. */
  refusePreVote: rule('D§9.6'),
  /** A server with pre-votes from a majority starts an election. */
  countPreVote: rule('D§9.6'),
  /** A server that heard from a leader recently ignores vote requests. */
  ignoreWhileLed: rule('§6; D§4.2.3'),

  // Leaders.
  /** A new leader sets each nextIndex to its last index + 1 and each matchIndex to 0. */
  initLeader: rule('Figure 2, State'),
  /** A new leader appends a no-op entry of its term. */
  appendNoop: rule('§8; D§6.4'),
  /** A leader sends AppendEntries at every heartbeat interval. */
  heartbeat: rule('Figure 2, Leaders; §5.2'),
  /** In etcd, heartbeats wait until the entries before them are on disk. */
  heartbeatsWait: rule('D§10.2.1'),
  /** A leader appends a client's command to its log. */
  acceptCommand: rule('Figure 2, Leaders; §5.3'),
  /** A leader does not append a command again while the client waits for it. */
  awaitCommand: rule('§8; D§6.3'),
  /** A leader sends each server the entries from its nextIndex on. */
  sendEntries: rule('Figure 2, Leaders; §5.3'),
  /** On success a leader advances matchIndex and nextIndex. */
  advanceMatch: rule('Figure 2, Leaders; §5.3'),
  /** If the consistency check fails, a leader decrements nextIndex and retries. */
  stepBack: rule('Figure 2, Leaders; §5.3'),
  /** With a conflict hint, a leader skips the whole conflicting term. */
  jumpBack: rule('§5.3'),
  /** A response without new information is ignored. */
  ignoreStaleResponse: rule('§5.3'),
  /** A leader commits an entry of its own term once a majority stores it. */
  commitByCounting: rule('Figure 2, Leaders; §5.3, §5.4.2'),
  /** A leader never commits an entry of an older term by counting copies. */
  holdBackOldTerm: rule('§5.4.2, Figure 8'),
  /** Committing an entry commits all entries before it. */
  commitEarlier: rule('§5.4.2'),
  /** A leader responds to the client after applying the entry. */
  respondAfterApply: rule('Figure 2, Leaders; §5.3'),

  /** A leader steps down if a majority has been silent for an election timeout. */
  quorumLost: rule('D§6.2'),
  /** A leader that transfers leadership first brings the target up to date. */
  beginTransfer: rule('D§3.10'),
  /** A leader sends TimeoutNow once the target has all entries. */
  sendTimeoutNow: rule('D§3.10'),
  /** A server that receives TimeoutNow starts an election at once, and voters accept it. */
  electAtOnce: rule('D§3.10'),
  /** A leader accepts no commands while it transfers leadership. */
  holdForTransfer: rule('D§3.10'),
  /** A leader aborts a transfer that takes longer than an election timeout. */
  abandonTransfer: rule('D§3.10'),
  /** A leader hands over to an up-to-date server with a higher priority. */
  yieldToPriority: rule('D§3.10'),

  // Members.
  /** A new server catches up without a vote before the configuration changes. */
  catchUp: rule('D§4.2.1'),
  /** Entries appended during one round of catching up are sent in the next. */
  nextRound: rule('D§4.2.1'),
  /** A new server has caught up after a round faster than an election timeout. */
  caughtUp: rule('D§4.2.1'),
  /** A new server that still lags after ten rounds is not added. */
  giveUpCatchUp: rule('D§4.2.1'),
  /** Removing a server that is still catching up cancels its change. */
  cancelCatchUp: rule('D§4.2.1'),
  /** One entry adds or removes one server. */
  changeMember: rule('D§4.1'),
  /** Under joint consensus, decisions need majorities of both the old and the new configuration. */
  beginJoint: rule('§6'),
  /** Once Cold,new is committed, the leader appends Cnew. */
  leaveJoint: rule('§6'),
  /** A server uses the latest configuration in its log, committed or not. */
  adoptConfiguration: rule('§6; D§4.1'),
  /** Deleting a configuration entry restores the previous configuration. */
  rollBackConfiguration: rule('D§4.1'),
  /** A leader outside Cnew steps down once Cnew is committed. */
  leaveCluster: rule('§6; D§4.2.2'),
  /** A membership change waits until the previous one is committed. */
  refuseSecondChange: rule('D§4.1'),
  /** A leader changes no members before it has committed an entry of its term. */
  refuseEarlyChange: rule('D§4.1'),

  // Snapshots.
  /** A snapshot of the state machine replaces the applied entries. */
  takeSnapshot: rule('§7'),
  /** A leader sends its snapshot to a server whose next entry it has discarded. */
  sendSnapshot: rule('§7'),
  /** A snapshot that covers more than the server has replaces its state. */
  installSnapshot: rule('§7, Figure 13'),
  /** Entries after the snapshot stay if the log had the snapshot's last entry. */
  keepAfterSnapshot: rule('§7, Figure 13'),
  /** A snapshot that covers only committed entries changes nothing. */
  ignoreOldSnapshot: rule('§7'),

  // Reads.
  /** A leader notes the commitIndex for a read, and waits for a majority to confirm it. */
  beginRead: rule('D§6.4'),
  /** A leader does not begin a read again while a majority has yet to confirm it. */
  awaitRead: rule('D§6.4'),
  /** A new leader answers no reads before it has committed an entry of its term. */
  readAwaitsOwnTerm: rule('§8; D§6.4'),
  /** A leader answers a read once it is confirmed and has applied the noted index. */
  serveRead: rule('D§6.4'),
  /** A leader with a lease answers reads at once, because no other can be elected yet. */
  readByLease: rule('D§6.4.1'),
  /** Any server answers a stale read from its applied state. */
  readStale: rule('D§6.4'),

  /** A follower that answers a read itself asks the leader how far to apply the log first. */
  askReadIndex: rule('D§6.4'),
  /** A leader notes the commitIndex for a follower's read, and waits for a majority. */
  noteReadIndex: rule('D§6.4'),
  /** A leader that a majority has confirmed tells the follower the noted index. */
  sendReadIndex: rule('D§6.4'),
  /** A follower answers a read once it has applied the leader's index. */
  followerRead: rule('D§6.4'),
  /** A follower drops a read if the leader never tells it the index. */
  abandonRead: rule('D§6.4'),

  // Followers.
  /** An AppendEntries without entries changes no log. */
  acceptHeartbeat: rule('Figure 2, AppendEntries; §5.2'),
  /** A request is rejected if the log has no entry of prevLogTerm at prevLogIndex. */
  failConsistencyCheck: rule('Figure 2, AppendEntries 2; §5.3'),
  /** A conflicting entry and all that follow it are deleted. */
  truncateConflict: rule('Figure 2, AppendEntries 3; §5.3'),
  /** Entries missing from the log are appended. */
  appendEntries: rule('Figure 2, AppendEntries 4; §5.3'),
  /** Entries already in the log are kept. */
  keepEntries: rule('Figure 2, AppendEntries 3-4'),
  /** A follower advances commitIndex to leaderCommit, up to the last confirmed entry. */
  followCommit: rule('Figure 2, AppendEntries 5; §5.3'),

  // Clients.
  /** A server that is not the leader redirects the client, if it knows the leader. */
  redirectClient: rule('§8'),
} as const satisfies Record<string, Rule>;

export type RuleId = keyof typeof RAFT_RULES;

export const RULE_IDS = Object.keys(RAFT_RULES) as RuleId[];
