const tryIt =
  'Take over at any step and change what happens, for example by dropping a different message or crashing a different server. When does the bug cause trouble?';

export const faqTexts = {
  'debug-lab': {
    ask: 'My Raft fails a test in the MIT lab (6.824, 6.5840). How do I find the bug?',
    answer:
      'Record the test with Raftarium’s debugger. It tells you which server broke a rule and which message led to it. You’ll need Node 26 or later and a clone of Raftarium where you’ve run npm ci.',
    howTo: [
      {
        says: 'From the Raftarium clone, add the tracer to your lab. This doesn’t change any of the files you wrote.',
        command: 'npm run --silent instrument -- ~/6.5840',
      },
      {
        says: 'Run one failing test in the lab’s src/raft1 folder (src/raft before 2025). For the 2026 lab, run it through make with the same environment variable.',
        command: "RAFT_TRACE=/tmp/run.jsonl go test -run '^TestRejoin3B$'",
      },
      {
        says: 'Back in the clone, ask the debugger what went wrong.',
        command: 'npm run --silent explain -- /tmp/run.jsonl',
      },
      { says: 'Drop the recording on this page to watch the bug happen, as in the example here.' },
      {
        says: 'Remove the tracer before you submit your lab. For other courses, see docs/guides/your-raft.md in the clone.',
        command: 'npm run --silent instrument -- ~/6.5840 --undo',
      },
    ],
    tryIt:
      'A server won even though its log ends in an older term. Step back and find the vote that should have been denied.',
    also: 'MIT lab, 6.824, 6.5840, lab 3, lab 2, lab 3A, lab 3B, lab 3C, lab 3D, 2A, 2B, 2C, 2D, debugger, debug my Raft, my test fails, flaky test, go test, labrpc, tracer, homework, assignment, Maelstrom, DSLabs',
  },
  'bug-vote-cleared': {
    ask: 'One term has two leaders, and a server voted for both without ever crashing',
    answer:
      'The follower cleared votedFor when it heard from a leader, even though the term hadn’t changed. Clear it only when currentTerm increases.',
    report: 'The report includes logs from a server that voted twice in one term.',
    tryIt,
    also: 'votedFor reset on heartbeat, votedFor set to -1 or nil in AppendEntries, becomeFollower clears the vote in the same term, stepping down wipes votedFor, node grants two votes in the same term without a restart, double voting, forgets its vote after learning the leader, term has 2 leaders, TestManyElections, peer supports two different candidates in one term, voted flag becomes null again, no crash involved',
  },
  'bug-vote-not-saved': {
    ask: 'One term has two leaders, but only after a voter restarts',
    answer:
      'The term and vote weren’t saved to disk, so a restarted server voted for a second candidate in the same term. Persist currentTerm and votedFor before you reply.',
    report:
      'The fix in its Raft library traces a production crash to this bug. The library didn’t persist the term or the vote correctly, but our example loses only the vote.',
    tryIt,
    also: 'node votes again after a crash and reboot, forgets who it voted for after recovery, vote kept only in memory, forgot to call persist in RequestVote, hard state not written, split brain after kill and restart, leader elected at same term panic, double vote after restart, TestPersist, restarted peer supports a different candidate, comes back up with an empty votedFor and term 0',
  },
  'bug-stale-vote': {
    ask: 'On a slow network, one term has two leaders even though nobody voted twice',
    answer:
      'The candidate counted a vote from its previous election. Ignore a reply unless you’re still in the term in which you sent the request.',
    report: 'The report is based on reading the code and doesn’t describe an actual failure.',
    tryIt,
    also: 'delayed RequestVote reply from an earlier term is counted, late vote response from the last round, stale RPC reply, outdated vote granted, candidate wins without a real majority, becomes leader with old votes, reply term not checked after the RPC returns, vote count carried over between elections, unreliable network with long delays, delayed packets give two leaders although everybody voted once, yes from a past election arrives late, wins with too few votes',
  },
  'bug-timer-reset': {
    ask: 'Elections take forever because a lagging server keeps starting them, while the one that could win never does',
    answer:
      'Every vote request reset the election timer, even when the vote was denied. Reset it only when you hear from the current leader, grant a vote, or start an election.',
    report:
      'The author of the fix suspected that this delayed elections. Our example uses fixed timeouts, so it stalls forever. With random timeouts, the bug only wastes time.',
    tryIt,
    also: 'election timer reset on every RequestVote, resets the timeout when rejecting or denying a vote, lagging node with a stale log keeps starting elections, up-to-date follower never times out or becomes candidate, slow to elect a leader, terms keep climbing, outdated candidate starves the others, livelock, failed to reach agreement, cluster stays leaderless for many seconds, the node with the best log keeps waiting, its countdown is postponed by hopeless candidates',
  },
  'bug-log-comparison': {
    ask: 'A majority is up and connected, but the servers keep refusing to vote for each other',
    answer:
      'The voter turned down every candidate with a shorter log, even one whose last entry had a later term. Compare the last terms first, and use log length only to break a tie.',
    report: 'The report concludes from reading the code that a cluster could get stuck.',
    tryIt,
    also: 'up-to-date check wrong, requires both lastLogTerm and lastLogIndex to be at least its own, rejects a candidate with a higher last term but fewer entries, shorter but newer log is denied, two surviving nodes reject each other, election deadlock, no leader is ever elected, isUpToDate condition, one has more entries and the other a newer term, both say no, nobody grants a vote although a quorum is alive, terms rise without a winner',
  },
  'bug-blind-truncation': {
    ask: 'A follower’s log gets shorter after it has acknowledged entries',
    answer:
      'A delayed AppendEntries made the follower delete everything after prevLogIndex, even though nothing conflicted. Truncate the log only at the first entry whose term differs from the leader’s.',
    report:
      'In the report, an empty heartbeat deletes entries that the follower has just acknowledged. In our example, an earlier request arrives out of order, which looks the same to the follower.',
    tryIt,
    also: 'heartbeat truncates the log, old or reordered AppendEntries chops off newer entries, out-of-order or duplicate RPC erases acknowledged entries, follower log shrinks, always truncate after prevLogIndex then append, entries disappear from a follower, unconditional truncation, index out of range in the applier, follower throws away or drops its tail when a delayed message shows up, loses entries that it had accepted, retransmitted request cuts the log',
  },
  'bug-commit-not-capped': {
    ask: 'A returning server applies a leftover entry while the others apply a different command',
    answer:
      'The follower used leaderCommit to commit entries that the request hadn’t checked. Never commit past prevLogIndex plus the number of entries in the request.',
    report:
      'The fix includes a test in which a delayed rejection makes the leader back up. Our example forces that rejection.',
    tryIt,
    also: 'follower sets commitIndex to leaderCommit without min, min of leaderCommit and own log length, index of last new entry, heartbeat advances the commit index over a stale uncommitted suffix, rejoined old leader applies its divergent entries before they are overwritten, follower commits the wrong entry, apply error, state machines diverge, former leader comes back and executes a command that nobody else has, reconnected follower applies garbage from its old term, different commands applied at the same index, one replica ends up with different data after a partition heals',
  },
  'bug-old-term-counted': {
    ask: 'After several leader changes, an entry that was already applied is overwritten',
    answer:
      'The leader committed whatever a majority stored, without looking at the entry’s term. Count replicas only for entries from currentTerm. Older entries are committed along with them.',
    report: 'The report describes a different, longer sequence of events on three servers.',
    tryIt,
    also: 'TestFigure8 fails, Figure8Unreliable apply error, leader commits an entry from a previous term by counting replicas, missing check that the term of entry N equals currentTerm, committed entry replaced or rolled back by a later leader, replicated on a majority and still lost, advance commitIndex ignores the term, committed value changes after leadership moves back and forth, new leader commits inherited entries as soon as most servers have them, client was told success and the write is lost after more elections',
  },
  'bug-reply-before-disk': {
    ask: 'After a power failure, a follower is missing an entry that it acknowledged',
    answer: 'The follower acknowledged entries before flushing them to disk. Wait for fsync before you reply.',
    report:
      'The report describes a follower that panics after its machine crashes. Unlike our example, it doesn’t involve a known lost write. It doesn’t mention a fix, but later versions can sync the log.',
    tryIt,
    also: 'ack before fsync, replies success before persisting the log, write-ahead log not flushed, asynchronous or buffered disk write, page cache lost in a power cut or outage, acknowledged write gone after a hard reboot, tocommit is out of range lastIndex, commit index beyond the end of the log after restart, WAL sync, pulled the plug and a replica is missing data that it acked, machine lost power, kernel panic or VM reset loses the last entries, follower says OK before the write reaches the disk, log tail missing after reboot',
  },
  'bug-match-too-high': {
    ask: 'The leader commits an entry that isn’t on a majority',
    answer:
      'The follower replied with the last index of its whole log, so leftover entries from a different term counted as replicas. Set matchIndex to prevLogIndex plus the number of entries in that request. Never compute it from a log’s length or from nextIndex.',
    report: 'According to the fix, the leader and a follower could commit different entries at the same index.',
    tryIt,
    also: 'matchIndex too high, matchIndex set to len(log) or nextIndex - 1 when the reply arrives, follower reports its last log index, leader thinks a follower has entries that it never received, overestimates replication progress, stale tail counted as replicated, commits too early without a quorum, wrong match index, leader believes that a follower is caught up when it is not, entry is marked committed although only the leader stores it, committed on a minority, follower with a longer log confirms more than was sent, success reply carries the wrong index',
  },
  'bug-stale-snapshot': {
    ask: 'After InstallSnapshot, a follower’s state rolls back to older values',
    answer:
      'The follower installed a snapshot that was older than the state it had already applied. Ignore any snapshot that doesn’t go past your commitIndex.',
    report:
      'In that library, the state rolled back but lastApplied didn’t, so the entries in between were never reapplied. Our example shows only the rollback.',
    tryIt,
    also: 'state machine rolls back or rewinds after a snapshot, lastApplied goes backwards, delayed or duplicate InstallSnapshot RPC, outdated snapshot overwrites newer state, lastIncludedIndex smaller than lastApplied, keys revert, data regresses on a replica, apply out of order, TestSnapshotInstall, store goes back in time after receiving a snapshot, newer writes are undone on one replica, restores an older snapshot than its current state',
  },
  'bug-read-unchecked': {
    ask: 'During a partition, a read returns a value that a completed write has already replaced',
    answer:
      'A server that thought it was the leader answered reads from its own state without checking with the others. Before you answer, have a majority confirm that you’re still the leader.',
    report:
      'This was before version 2, and the report includes a failing Jepsen test. We don’t know of a fix that cites it, but etcd now confirms reads with a majority by default.',
    tryIt,
    also: 'deposed or isolated leader serves stale data, old leader in the minority still answers gets, Get served locally without a quorum check, outdated value after a network split, zombie leader, reads bypass the log, history is not linearizable, Porcupine or Jepsen fails on reads, client gets an old value from a leader that was cut off, partitioned leader does not know that it was replaced and keeps serving reads, stale read from the previous leader while the new one takes writes',
  },
  'bug-read-before-no-op': {
    ask: 'Just after an election, a read from the new leader misses a completed write',
    answer:
      'The new leader didn’t append a no-op, so it answered reads while its commitIndex was still behind. Commit an entry from your own term before you answer any read.',
    report: 'This was in a development version. The fix identifies the missing no-op as a cause of stale reads.',
    tryIt,
    also: 'stale read right after failover, freshly elected leader returns old data until the next write, key not found just after a leader change, commit index lags on the new leader, ReadIndex before the noop is committed, missing blank entry at the start of the term, acknowledged write briefly invisible, first read after a new leader takes over does not see my last put, just elected leader has the entry in its log but has not applied it, value shows up only after another write, no partition involved',
  },
  'bug-retry-twice': {
    ask: 'A single client request takes effect twice',
    answer:
      'The client retried a write whose outcome was unknown, and the servers applied both copies. Give each write a serial number, and have the state machine skip any it has already applied.',
    report:
      'The bug was in this Java client, not in etcd. Instead of using serial numbers as Raft does, the client now doesn’t retry these writes by default.',
    tryIt,
    also: 'duplicate Append after a timeout and retry, counter incremented twice, command executed or applied two times, value appended twice, client resends after the reply is lost, no deduplication by client id and sequence number, non-idempotent operation repeated after failover, duplicate element in Append result, kvraft, same write lands in the log two times and both run, balance debited twice, at-least-once instead of exactly-once',
  },
  'bug-early-change': {
    ask: 'A committed membership change is undone when an earlier leader returns',
    answer:
      'The new leader accepted a membership change before committing an entry from its own term. Commit one first, so that an earlier leader’s unfinished change can never come back.',
    report:
      'This was before version 1.0. The report is based on a published correction to Raft’s single-server changes and doesn’t describe an actual failure.',
    tryIt,
    also: 'committed configuration lost or reverted, removed node is a member again, AddServer or RemoveServer right after an election, config change before the noop is committed, two leaders of different terms each change the membership, disjoint quorums with single-server reconfiguration, conf change overwritten, added or removed a server right after failover and later the change is gone, cluster members disagree on the configuration, old leader returns with its uncommitted config',
  },
};
