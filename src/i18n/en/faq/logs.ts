export const faqTexts = {
  'figure-8': {
    ask: 'How does “commit only entries from the current term” solve Figure 8?',
    answer:
      'The old entry can still be overwritten, but the rule keeps the leader from declaring it committed too early. The leader waits until a majority stores an entry from its own term. From then on, a server without that entry can’t win an election, so nothing before it can be overwritten either.',
    tryIt: 'Keep playing. Which server wins, and what happens to “jam”?',
    also: 'figure 8, fig 8, figure8, section 5.4.2, commit rule, current term, previous term entries, log[N].term == currentTerm, commit old term',
  },
  'figure-8-lost': {
    ask: 'In Figure 8 (d), an entry on a majority is overwritten. Isn’t that data loss?',
    answer:
      'No. A majority stored the entry, but it was never committed, and no client was told that the write succeeded. Reaching a majority commits an entry only if it’s from the leader’s current term.',
    tryIt: 'Open the same run with the rule turned off to see real data loss.',
    also: 'figure 8d, committed entry rolled back, majority replicated overwritten, data loss figure 8',
  },
  'no-op': {
    ask: 'Why does a new leader start by appending an empty no-op entry?',
    answer:
      'A new leader has every committed entry, but it doesn’t know which of its entries are committed. It can count replicas only for entries from its own term, so it appends an empty one right away. Once that entry commits, so does everything before it, and the leader can answer reads.',
    tryIt: 'Restart S3 and crash S1. What’s the first entry that the next leader appends?',
    also: 'noop, no-op entry, blank entry, empty log entry, start of term, new leader commit, dummy entry',
  },
  'committed-then-crash': {
    ask: 'The leader commits, replies to the client, and crashes before telling the followers. Can the entry be lost?',
    answer:
      'No. An entry is committed once the leader that created it has replicated it to a majority in that same term, and that commits all earlier entries too. The next leader needs a vote from that majority, and it gets one only if its log is at least as up-to-date. Any such log contains the entry, and by induction, so does every later leader’s log.',
    tryIt: 'Keep playing until there’s a new leader. Does it have “milk”?',
    also: 'leader crashes after commit, committed entry lost, overwritten committed entry, followers do not know commitIndex, leader completeness, leader dies after replying success, acknowledged write, how followers learn that an entry is committed, can a committed entry be rolled back, undone, durability',
  },
  'survives-or-not': {
    ask: 'The leader crashed halfway through replicating an entry. Will the entry survive?',
    answer:
      'That isn’t settled until some leader commits at or beyond that index. The entry survives if that leader has it. The next election alone doesn’t decide it, because the winner may crash before committing anything. Either outcome is correct, since no client was told that the write succeeded.',
    tryIt: 'Make a server that doesn’t have the entry time out first, then heal the network.',
    also: 'partially replicated entry, crash during replication, uncommitted entry after leader crash, entry on one follower, in-flight write, before commit, not yet committed, reached only a minority',
  },
  'volatile-commit-index': {
    ask: 'Why aren’t commitIndex and lastApplied saved to disk?',
    answer:
      'A server can reconstruct them. After a restart, commitIndex starts at zero (or at the end of the snapshot), and the next message from a leader says how much of the log is committed. If the state machine lives in memory, the server reapplies its log to rebuild it. A state machine on disk does have to persist lastApplied, or commands would run twice.',
    tryIt: 'Step forward until the server hears from the leader, and watch its commitIndex.',
    also: 'commitIndex, lastApplied, volatile state, persistent, why not persisted, commit index persisted, restart state, replay the log after a restart, applied again, applied twice, reapply, rebuild the state machine, starts from zero',
  },
  'committed-or-applied': {
    ask: 'What is the difference between committed and applied?',
    answer:
      'An entry is committed once the leader that created it has replicated it to a majority in that same term. That commits all earlier entries too, and every future leader will have them. An entry is applied when a server actually executes the command on its own state machine. A server applies an entry only after learning that it’s committed, so followers do this a little later than the leader.',
    tryIt: 'Step forward and watch the followers apply the entry one by one.',
    also: 'commit vs apply, lastApplied, commitIndex, executed, state machine, when do followers apply',
  },
  'three-indexes': {
    ask: 'How do matchIndex, nextIndex, and commitIndex differ?',
    answer:
      'The leader tracks two indexes for each follower: nextIndex is a guess about what to send next, and matchIndex is what the follower is known to have. It computes commitIndex from the matchIndex values. Never use nextIndex to decide what’s committed.',
    fields: {
      nextIndex:
        'the next entry to send. It starts just past the end of the leader’s log and decreases after each mismatch',
      matchIndex:
        'the last entry that the follower has acknowledged. Each leader starts it at 0, and it only increases',
      commitIndex:
        'the last entry from the leader’s term that a majority stores, according to matchIndex. Followers learn it from the leader',
    },
    tryIt:
      'Restart S5 and step forward. Its nextIndex decreases until the logs match, and only then does its matchIndex jump.',
    also: 'matchIndex vs nextIndex, nextIndex vs matchIndex, difference matchIndex nextIndex, why both, matchIndex = nextIndex - 1, leader state',
  },
  'wait-for-all': {
    ask: 'Does the leader wait for all followers?',
    answer:
      'No, it waits only for a majority, including itself. That way, the slowest servers don’t hold up writes. They still get the entry, just later.',
    tryIt: 'Crash S3 and write again. Does the write still commit?',
    also: 'slow follower, wait for replies AppendEntries, synchronous replication, majority ack, all replicas, straggler, lagging replica, one follower is offline, retries for ever',
  },
  'different-logs': {
    ask: 'How can a follower have missing entries, or extra ones?',
    answer:
      'A follower misses entries while it’s down or cut off. It can have extra ones if it used to be the leader, or if it followed a leader that crashed before reaching a majority. The current leader fixes both cases by finding the last entry they share and sending everything after it. The follower deletes the first conflicting entry and all that follow.',
    tryIt: 'Restart S1 and watch the leader repair its log.',
    also: 'figure 7, fig 7, inconsistent logs, extraneous entries, missing entries, log divergence, conflicting entries, holes in the log, gaps, logs differ, follower has a longer log than the leader',
  },
  'deposed-tail': {
    ask: 'When are an old leader’s leftover entries deleted?',
    answer:
      'They’re deleted when the new leader sends a different entry for the same index. That happens soon, because a new leader begins its term with an entry of its own. A heartbeat alone deletes nothing.',
    tryIt: 'Step back and look for the message that makes the entry disappear.',
    also: 'conflicting tail, truncate log, delete uncommitted entries, old leader log cleanup, erase',
  },
  'late-append': {
    ask: 'An old, shorter AppendEntries arrives late. Should I truncate my log to match it?',
    answer:
      'No. Truncate only when an entry actually conflicts with the request, meaning it has the same index but a different term. If your log already has everything in the request, keep the entries that follow, because the leader may have counted them toward a commit.',
    tryIt: 'Open Rules and turn off “Delete entries only on a conflict”. What gets lost?',
    also: 'truncate on AppendEntries, delayed rpc, out of order, prevLogIndex, rule 3 AppendEntries, stale message, reordering',
  },
  'faster-back-up': {
    ask: 'Can the leader find the matching entry faster than one step at a time?',
    answer:
      'Yes. When a follower rejects a request, it can report the conflicting term and the index where that term starts in its log. The leader then skips the whole term in one step. This is only an optimization, and backing up one entry at a time is also correct.',
    tryIt: 'Open Figure 7 without conflict hints and compare the number of rejections.',
    also: 'fast backup, conflict term, conflict index, XTerm XIndex, nextIndex optimization, accelerated log backtracking, roll back quickly',
  },
  'two-checks': {
    ask: 'Are lastLogIndex and prevLogIndex the same thing?',
    answer:
      'No, they’re used in two different checks. In RequestVote, lastLogIndex says where the candidate’s log ends, so the voter can check that it’s at least as up-to-date as its own. In AppendEntries, prevLogIndex points to the entry just before the new ones, so the follower can check that it has that same entry.',
    tryIt: 'Select the message and read its fields. Then look for an AppendEntries.',
    also: 'lastLogIndex, lastLogTerm, prevLogIndex, prevLogTerm, up-to-date check, consistency check, RequestVote vs AppendEntries',
  },
  'saved-vote': {
    ask: 'What if a server crashes before it has saved its vote?',
    answer:
      'Then no other server knows about the vote, so no harm is done. A server writes its term, its vote, and any new entries to disk before it replies. That way, it never contradicts an earlier reply after a restart.',
    tryIt: 'Crash S2 again, restart it, and look at its vote.',
    also: 'persist votedFor, fsync before reply, persistent state, crash before save, write to disk before responding, disk, remember the vote after a restart, what survives a restart, what must be stored on disk, forgets its vote, hard state',
  },
};
