const tryIt =
  'Take over at any step, and change what happens: lose another message, or crash another server. When does the harm come?';

export const faqTexts = {
  'debug-lab': {
    ask: 'My Raft fails a test of the MIT lab (6.824, 6.5840). How do I find the bug?',
    answer:
      'Let Raftarium’s debugger record the test. It names the server that broke a rule, and the message that led to it. You need Node 20.19 or newer, and a clone of Raftarium in which you have run npm ci.',
    howTo: [
      {
        says: 'In the clone, add the tracer to your lab. The files that you wrote stay unchanged.',
        command: 'npm run --silent instrument -- ~/6.5840',
      },
      {
        says: 'In the lab’s folder, src/raft1 (before 2025, src/raft), run one failing test. In the lab of 2026, run it through make, with the same variable.',
        command: "RAFT_TRACE=/tmp/run.jsonl go test -run '^TestRejoin3B$'",
      },
      { says: 'In the clone, ask what went wrong.', command: 'npm run --silent explain -- /tmp/run.jsonl' },
      { says: 'Drop the recording on this page, and watch the mistake happen, as in the picture here.' },
      {
        says: 'Remove the tracer before you hand in. For other courses, see docs/guides/your-raft.md in the clone.',
        command: 'npm run --silent instrument -- ~/6.5840 --undo',
      },
    ],
    tryIt:
      'A server has won although its log ends in an older term. Step back to the vote that Raft would have refused.',
    also: 'MIT lab, 6.824, 6.5840, lab 3, lab 2, lab 3A, lab 3B, lab 3C, lab 3D, 2A, 2B, 2C, 2D, debugger, debug my Raft, my test fails, flaky test, go test, labrpc, tracer, homework, assignment, Maelstrom, DSLabs',
  },
  'bug-vote-cleared': {
    ask: 'Two leaders in one term, and a voter that never crashed said yes to both',
    answer:
      'The follower cleared votedFor when it heard from a leader, although the term was still the same. Clear it only when currentTerm grows.',
    report: 'The report has the log of a server that votes twice in one term.',
    tryIt,
    also: 'votedFor reset on heartbeat, votedFor set to -1 or nil in AppendEntries, becomeFollower clears the vote in the same term, stepping down wipes votedFor, node grants two votes in the same term without a restart, double voting, forgets its vote after learning the leader, term has 2 leaders, TestManyElections, peer supports two different candidates in one term, voted flag becomes null again, no crash involved',
  },
  'bug-vote-not-saved': {
    ask: 'Two leaders in one term, but only after a voter has restarted',
    answer:
      'Term and vote were not kept on disk, so a restarted server backed a second candidate in the same term. Save currentTerm and votedFor before you reply.',
    report:
      'The fix in its Raft library traces a crash in production to this cause. The library saved neither term nor vote properly; our run loses only the vote.',
    tryIt,
    also: 'node votes again after a crash and reboot, forgets who it voted for after recovery, vote kept only in memory, forgot to call persist in RequestVote, hard state not written, split brain after kill and restart, leader elected at same term panic, double vote after restart, TestPersist, restarted peer supports a different candidate, comes back up with an empty votedFor and term 0',
  },
  'bug-stale-vote': {
    ask: 'On a slow network two servers lead one term, though nobody voted twice',
    answer:
      'The candidate counted a yes that belonged to its previous election. Drop a reply unless you are still in the term in which you asked.',
    report: 'The report argues from the code, and tells of no failure.',
    tryIt,
    also: 'delayed RequestVote reply from an earlier term is counted, late vote response from the last round, stale RPC reply, outdated vote granted, candidate wins without a real majority, becomes leader with old votes, reply term not checked after the RPC returns, vote count carried over between elections, unreliable network with long delays, delayed packets give two leaders although everybody voted once, yes from a past election arrives late, wins with too few votes',
  },
  'bug-timer-reset': {
    ask: 'Elections take ages: a server that is behind keeps running, and the one that could win never does',
    answer:
      'Every request for a vote restarted the election timer, even one that was refused. Restart it only when you hear your leader, grant a vote, or begin an election.',
    report:
      'The fix suspects that this delayed elections. With our fixed timeouts the stall never ends; with random ones it only costs time.',
    tryIt,
    also: 'election timer reset on every RequestVote, resets the timeout when rejecting or denying a vote, lagging node with a stale log keeps starting elections, up-to-date follower never times out or becomes candidate, slow to elect a leader, terms keep climbing, outdated candidate starves the others, livelock, failed to reach agreement, cluster stays leaderless for many seconds, the node with the best log keeps waiting, its countdown is postponed by hopeless candidates',
  },
  'bug-log-comparison': {
    ask: 'A majority is up and connected, yet its servers refuse each other’s votes for ever',
    answer:
      'The voter refused every candidate with a shorter log, even one whose last entry had a later term. Compare the last terms first, and the lengths only if those are equal.',
    report: 'The report argues from the code that a cluster could get stuck.',
    tryIt,
    also: 'up-to-date check wrong, requires both lastLogTerm and lastLogIndex to be at least its own, rejects a candidate with a higher last term but fewer entries, shorter but newer log is denied, two surviving nodes reject each other, election deadlock, no leader is ever elected, isUpToDate condition, one has more entries and the other a newer term, both say no, nobody grants a vote although a quorum is alive, terms rise without a winner',
  },
  'bug-blind-truncation': {
    ask: 'A follower’s log gets shorter after it has confirmed entries',
    answer:
      'A late AppendEntries made the follower delete everything after prevLogIndex, although nothing conflicted. Delete only from the first entry whose term differs from the leader’s.',
    report:
      'In the report, an empty heartbeat deletes entries that the follower has just confirmed. Ours is sent earlier and overtaken, which looks the same to the follower.',
    tryIt,
    also: 'heartbeat truncates the log, old or reordered AppendEntries chops off newer entries, out-of-order or duplicate RPC erases acknowledged entries, follower log shrinks, always truncate after prevLogIndex then append, entries disappear from a follower, unconditional truncation, index out of range in the applier, follower throws away or drops its tail when a delayed message shows up, loses entries that it had accepted, retransmitted request cuts the log',
  },
  'bug-commit-not-capped': {
    ask: 'A returning server applies a leftover entry where the others apply another command',
    answer:
      'The follower took over leaderCommit for entries of its own that the request had not checked. Commit no further than prevLogIndex plus the number of entries sent.',
    report:
      'The fix comes with a test in which a late refusal sends the leader back. In our run, that refusal is dictated.',
    tryIt,
    also: 'follower sets commitIndex to leaderCommit without min, min of leaderCommit and own log length, index of last new entry, heartbeat advances the commit index over a stale uncommitted suffix, rejoined old leader applies its divergent entries before they are overwritten, follower commits the wrong entry, apply error, state machines diverge, former leader comes back and executes a command that nobody else has, reconnected follower applies garbage from its old term, different commands applied at the same index, one replica ends up with different data after a partition heals',
  },
  'bug-old-term-counted': {
    ask: 'After several changes of leader, an entry that was already applied is overwritten',
    answer:
      'The leader committed whatever a majority stored, without looking at the entry’s term. Count copies only for entries of currentTerm; older ones are committed with them.',
    report: 'The report has another, longer sequence on three servers.',
    tryIt,
    also: 'TestFigure8 fails, Figure8Unreliable apply error, leader commits an entry from a previous term by counting replicas, missing check that the term of entry N equals currentTerm, committed entry replaced or rolled back by a later leader, replicated on a majority and still lost, advance commitIndex ignores the term, committed value changes after leadership moves back and forth, new leader commits inherited entries as soon as most servers have them, client was told success and the write is lost after more elections',
  },
  'bug-reply-before-disk': {
    ask: 'After a power failure, a follower lacks an entry that it had confirmed',
    answer: 'The follower confirmed entries that it had not yet forced to disk. Wait for fsync before you reply.',
    report:
      'The report describes a follower that panics after its machine has crashed; unlike our run, it claims no lost write. It names no fix, but later versions can sync the log.',
    tryIt,
    also: 'ack before fsync, replies success before persisting the log, write-ahead log not flushed, asynchronous or buffered disk write, page cache lost in a power cut or outage, acknowledged write gone after a hard reboot, tocommit is out of range lastIndex, commit index beyond the end of the log after restart, WAL sync, pulled the plug and a replica is missing data that it acked, machine lost power, kernel panic or VM reset loses the last entries, follower says OK before the write reaches the disk, log tail missing after reboot',
  },
  'bug-match-too-high': {
    ask: 'The leader commits an entry that no majority has',
    answer:
      'The follower answered with the end of its whole log, so leftovers of another term counted as copies. Set matchIndex to prevLogIndex plus the number of entries in that request, never from a log’s length or from nextIndex.',
    report: 'The fix says that leader and follower could commit different entries at one index.',
    tryIt,
    also: 'matchIndex too high, matchIndex set to len(log) or nextIndex - 1 when the reply arrives, follower reports its last log index, leader thinks a follower has entries that it never received, overestimates replication progress, stale tail counted as replicated, commits too early without a quorum, wrong match index, leader believes that a follower is caught up when it is not, entry is marked committed although only the leader stores it, committed on a minority, follower with a longer log confirms more than was sent, success reply carries the wrong index',
  },
  'bug-stale-snapshot': {
    ask: 'After InstallSnapshot, a follower’s state falls back to older values',
    answer:
      'The follower installed a snapshot that ended before what it had already applied. Ignore a snapshot that reaches no further than your commitIndex.',
    report:
      'There, the state went back while lastApplied stayed, so the entries in between were never applied again. Our run shows only the step back.',
    tryIt,
    also: 'state machine rolls back or rewinds after a snapshot, lastApplied goes backwards, delayed or duplicate InstallSnapshot RPC, outdated snapshot overwrites newer state, lastIncludedIndex smaller than lastApplied, keys revert, data regresses on a replica, apply out of order, TestSnapshotInstall, store goes back in time after receiving a snapshot, newer writes are undone on one replica, restores an older snapshot than its current state',
  },
  'bug-read-unchecked': {
    ask: 'During a partition, a read returns a value that a finished write has replaced',
    answer:
      'A server that believed itself the leader answered reads from its own state, without asking the others. Have a majority confirm that you still lead before you answer.',
    report:
      'That was before version 2, and the report has a failing Jepsen test. We know of no fix that names it; today etcd confirms reads with a majority by default.',
    tryIt,
    also: 'deposed or isolated leader serves stale data, old leader in the minority still answers gets, Get served locally without a quorum check, outdated value after a network split, zombie leader, reads bypass the log, history is not linearizable, Porcupine or Jepsen fails on reads, client gets an old value from a leader that was cut off, partitioned leader does not know that it was replaced and keeps serving reads, stale read from the previous leader while the new one takes writes',
  },
  'bug-read-before-no-op': {
    ask: 'Just after an election, a read at the new leader misses a finished write',
    answer:
      'The new leader appended no empty entry, and answered reads from a commitIndex that was still behind. Commit an entry of your own term before you answer any read.',
    report: 'That was a development version. The fix names the missing entry as a cause of stale reads.',
    tryIt,
    also: 'stale read right after failover, freshly elected leader returns old data until the next write, key not found just after a leader change, commit index lags on the new leader, ReadIndex before the noop is committed, missing blank entry at the start of the term, acknowledged write briefly invisible, first read after a new leader takes over does not see my last put, just elected leader has the entry in its log but has not applied it, value shows up only after another write, no partition involved',
  },
  'bug-retry-twice': {
    ask: 'One request of a client takes effect twice',
    answer:
      'The client sent a write again when its outcome was unknown, and the servers carried out both copies. Give each write a serial number, and let the state machine skip one that it has applied.',
    report:
      'The fault lay in this Java client, not in etcd. Its remedy differs from Raft’s: by default it no longer retries such writes.',
    tryIt,
    also: 'duplicate Append after a timeout and retry, counter incremented twice, command executed or applied two times, value appended twice, client resends after the reply is lost, no deduplication by client id and sequence number, non-idempotent operation repeated after failover, duplicate element in Append result, kvraft, same write lands in the log two times and both run, balance debited twice, at-least-once instead of exactly-once',
  },
  'bug-early-change': {
    ask: 'A committed change of members is undone when an earlier leader returns',
    answer:
      'The new leader accepted a change of members before it had committed an entry of its own term. Commit one first: that voids any change that an earlier leader left unfinished.',
    report:
      'That was before version 1.0. The report follows a published correction of Raft’s single-server changes, and tells of no failure.',
    tryIt,
    also: 'committed configuration lost or reverted, removed node is a member again, AddServer or RemoveServer right after an election, config change before the noop is committed, two leaders of different terms each change the membership, disjoint quorums with single-server reconfiguration, conf change overwritten, added or removed a server right after failover and later the change is gone, cluster members disagree on the configuration, old leader returns with its uncommitted config',
  },
};
