export const faqTexts = {
  'figure-8': {
    ask: 'How does “commit only entries of the current term” solve Figure 8?',
    answer:
      'It does not prevent the overwriting; it prevents the leader from calling the old entry committed too early. The leader waits until an entry of its own term is on a majority. From then on, a server without that entry gets no majority of votes, so nobody can overwrite what is before it.',
    tryIt:
      'Step back to the moment when the new entry reaches its majority. Who could still win an election before it?',
    also: 'figure 8, fig 8, figure8, section 5.4.2, commit rule, current term, previous term entries, log[N].term == currentTerm, commit old term',
  },
  'figure-8-lost': {
    ask: 'In Figure 8 (d) an entry on a majority is overwritten. Isn’t that data loss?',
    answer:
      'No. The entry was on a majority, but it had not been committed, and no client had been told that it was done. Being on a majority is only enough for entries of the leader’s own term.',
    tryIt: 'Open the same run with the rule switched off, and see what is really lost.',
    also: 'figure 8d, committed entry rolled back, majority replicated overwritten, data loss figure 8',
  },
  'no-op': {
    ask: 'Why does a new leader begin with an empty entry, a no-op?',
    answer:
      'A new leader has every committed entry, but it does not know which ones are committed. It may only count copies of entries of its own term, so it adds an empty one at once. When that is committed, so is everything before it, and the leader can answer reads.',
    tryIt:
      'Open Protocol options in the menu, switch the empty entry off and crash the leader. When do old entries get committed now?',
    also: 'noop, no-op entry, blank entry, empty log entry, start of term, new leader commit, dummy entry',
  },
  'committed-then-crash': {
    ask: 'The leader commits, answers the client and crashes before it tells anybody. Can the entry be lost?',
    answer:
      'No. Committed means that the entry, or a later one, has reached a majority in its own term. The next leader needs a vote from that majority, and gets it only with a log that is at least as up to date. Such a log has the entry, and by induction so has that of every later leader.',
    tryIt: 'Crash the new leader as well. Does the third one still have the entry?',
    also: 'leader crashes after commit, committed entry lost, overwritten committed entry, followers do not know commitIndex, leader completeness, leader dies after replying success, acknowledged write, how followers learn that an entry is committed, can a committed entry be rolled back, undone, durability',
  },
  'survives-or-not': {
    ask: 'The leader crashed halfway through copying an entry. Will the entry survive?',
    answer:
      'That stays open until some leader commits at that index or beyond: the entry survives if that leader has it. Winning the next election settles nothing, since the winner may crash before it commits. Both ends are correct, because no client has been told that the write was done.',
    tryIt: 'Let a server without the entry be the first candidate, then heal the network.',
    also: 'partially replicated entry, crash during replication, uncommitted entry after leader crash, entry on one follower, in-flight write, before commit, not yet committed, reached only a minority',
  },
  'volatile-commit-index': {
    ask: 'Why are commitIndex and lastApplied not saved to disk?',
    answer:
      'Because a server can find them out again. After a restart, commitIndex starts from zero (or from the snapshot), and the next leader’s message tells the server how far the log is committed. Then it applies its log again, from the start, and reaches the same state as before.',
    tryIt: 'Step on until the server hears from the leader, and watch its commitIndex.',
    also: 'commitIndex, lastApplied, volatile state, persistent, why not persisted, commit index persisted, restart state, replay the log after a restart, applied again, applied twice, reapply, rebuild the state machine, starts from zero',
  },
  'committed-or-applied': {
    ask: 'What is the difference between committed and applied?',
    answer:
      'Committed means safe: the entry, or a later one, has reached a majority in its own term, so every later leader has it. Applied means done: a server has carried out the command on its own data. Each server applies an entry only after it knows that it is committed, so followers do it a little later than the leader.',
    tryIt: 'Step on, and watch one follower after the other apply the entry.',
    also: 'commit vs apply, lastApplied, commitIndex, executed, state machine, when do followers apply',
  },
  'three-indexes': {
    ask: 'How do matchIndex, nextIndex and commitIndex differ?',
    answer:
      'nextIndex is a guess, matchIndex is knowledge, and commitIndex is what follows from the knowledge. The leader keeps the first two for each follower. Never count nextIndex towards a commit.',
    fields: {
      nextIndex: 'the next entry to send. It starts right after the leader’s log, and goes back with each mismatch',
      matchIndex: 'the last entry that the follower has confirmed. Each leader starts it at 0, and it only grows',
      commitIndex: 'the last entry of the leader’s term that a majority of matchIndex has reached. Followers learn it',
    },
    tryIt: 'Restart S5 and step on. Its nextIndex goes back until the logs meet; only then does its matchIndex jump.',
    also: 'matchIndex vs nextIndex, nextIndex vs matchIndex, difference matchIndex nextIndex, why both, matchIndex = nextIndex - 1, leader state',
  },
  'wait-for-all': {
    ask: 'Does the leader wait for all followers?',
    answer:
      'No, only for a majority, itself included. So the slowest servers don’t slow down writes. They get the entry as well, just later.',
    tryIt: 'Crash two followers and write again. Does it take longer?',
    also: 'slow follower, wait for replies AppendEntries, synchronous replication, majority ack, all replicas, straggler, lagging replica, one follower is offline, retries for ever',
  },
  'different-logs': {
    ask: 'How can a follower have missing entries, or extra ones?',
    answer:
      'It misses entries when it was down or cut off. It has extra ones when it led for a while, or followed a leader that crashed before it reached a majority. The current leader repairs both: it finds the last entry that they share, and sends what follows. The first entry that conflicts is deleted, with all after it.',
    tryIt: 'Let S1 time out, and watch the six others take over its log.',
    also: 'figure 7, fig 7, inconsistent logs, extraneous entries, missing entries, log divergence, conflicting entries, holes in the log, gaps, logs differ, follower has a longer log than the leader',
  },
  'deposed-tail': {
    ask: 'When are the leftover entries of an old leader deleted?',
    answer:
      'When the new leader sends an entry for the same place. That happens soon, because a new leader begins its term with an entry of its own. A heartbeat alone deletes nothing.',
    tryIt: 'Step back, and look for the message that makes the entry disappear.',
    also: 'conflicting tail, truncate log, delete uncommitted entries, old leader log cleanup, erase',
  },
  'late-append': {
    ask: 'An old, shorter AppendEntries arrives late. Do I cut the log after it?',
    answer:
      'No. Delete entries only where one really contradicts the message: same index, different term. If everything in the message is already in the log, keep what follows, because the leader may have counted it as stored.',
    tryIt: 'Open the rules and let every AppendEntries cut the log. What gets lost?',
    also: 'truncate on AppendEntries, delayed rpc, out of order, prevLogIndex, rule 3 AppendEntries, stale message, reordering',
  },
  'faster-back-up': {
    ask: 'Can the leader find the matching entry faster than one step at a time?',
    answer:
      'Yes. A follower that refuses also says which term is in the way, and where that term begins in its log. The leader then skips the whole term in one step. That is only about speed: going back one by one is correct, too.',
    tryIt: 'Open Figure 7 without the hints, and compare how many refusals there are.',
    also: 'fast backup, conflict term, conflict index, XTerm XIndex, nextIndex optimization, accelerated log backtracking, roll back quickly',
  },
  'two-checks': {
    ask: 'Are lastLogIndex and prevLogIndex the same thing?',
    answer:
      'No, they belong to two different checks. A vote request says how the candidate’s log ends, and the voter asks: is that log at least as up to date as mine? An AppendEntries says what comes right before the new entries, and the follower asks: do I have exactly that entry?',
    tryIt: 'Select the message and read its fields. Then look for an AppendEntries.',
    also: 'lastLogIndex, lastLogTerm, prevLogIndex, prevLogTerm, up-to-date check, consistency check, RequestVote vs AppendEntries',
  },
  'saved-vote': {
    ask: 'What if a server crashes before it has saved its vote?',
    answer:
      'Then nobody has heard of the vote. A server writes its term, its vote and new entries to disk first, and answers only afterwards. So after a restart it never contradicts what it has promised.',
    tryIt: 'Crash this server, restart it, and look at its vote.',
    also: 'persist votedFor, fsync before reply, persistent state, crash before save, write to disk before responding, disk, remember the vote after a restart, what survives a restart, what must be stored on disk, forgets its vote, hard state',
  },
};
