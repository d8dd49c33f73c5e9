export const faqTexts = {
  'joint-consensus': {
    ask: 'What are Cold and Cnew, and when does joint consensus end?',
    answer:
      'They are the lists of members before and after a change. In between, an entry called Cold,new is in force: every decision needs a majority of the old members and a majority of the new ones. That phase begins when a server stores this entry, and ends when it stores the next one, Cnew.',
    tryIt: 'Select the leader and look at its two majorities.',
    also: 'C_old C_new, C-old C-new, joint configuration, membership change, cluster configuration, reconfiguration, joint consensus',
  },
  'why-not-restart': {
    ask: 'Why not just give every server the new list of members?',
    answer:
      'Because servers never switch at the same moment. For a while, some count by the old list and some by the new one, and then two majorities can exist that share nobody. The result is two leaders in one term, as here. So changes go through the log, in steps that always overlap.',
    tryIt: 'Compare the members that S1 and S4 go by.',
    also: 'change configuration directly, stop and restart with new config, switch all at once, disjoint majorities, add two nodes at once',
  },
  'leader-leaves': {
    ask: 'What if the leader is not among the new members?',
    answer:
      'It leads until the change is committed, and only then steps down. During that time it copies entries, but does not count itself among the new members. After that, the others elect a leader from among themselves.',
    tryIt: 'Play on until there is a new leader.',
    also: 'remove leader, leader not in Cnew, leader removes itself, demote leader',
  },
  'removed-disturbs': {
    ask: 'Why does a removed server disturb the others, and how do I stop it?',
    answer:
      'Nobody tells it that it was removed. It gets no more heartbeats, so it starts elections with ever higher terms. An extra rule keeps the cluster calm: servers that hear their leader ignore such requests. Shut the old server down all the same.',
    tryIt: 'Open Protocol options in the menu, and let servers answer every vote request. What happens to the leader?',
    also: 'removed node keeps requesting votes, disruptive servers, removed server elections, decommission',
  },
  'change-overwritten': {
    ask: 'Can a membership change be undone by a later leader?',
    answer:
      'Yes, as long as it is not committed. The list of members is an ordinary log entry: if a new leader replaces it, the servers go back to the list before it. Once it is committed, it stays.',
    tryIt: 'Step back, and compare the members before and after the entry is deleted.',
    also: 'configuration entry overwritten, rollback configuration, uncommitted config change, latest configuration in log',
  },
  learners: {
    ask: 'Why does a new server join without a vote at first?',
    answer:
      'Its log is empty, so it cannot help to commit anything yet. If it had a vote at once, the majority could grow while the helpers stayed the same, and one failure could stop the cluster. So it first copies the log as a learner, and then gets its vote.',
    tryIt: 'Crash the new server now. Do writes go on?',
    also: 'learner, non-voting member, nonvoter, observer, add node catch up, etcd learner, promote learner, new node joins, empty new server, staging, bootstrap a new member',
  },
  'snapshot-contents': {
    ask: 'What is in a snapshot: Raft’s data or mine?',
    answer:
      'Yours: the state of the application, such as all keys with their values. Raft adds the index and term of the last entry that the snapshot replaces, and the list of members. It needs these to check the entries that follow.',
    tryIt: 'Select this server, and look at its log and its values.',
    also: 'snapshot data, last included index, lastIncludedTerm, log compaction, what does snapshot contain, state machine snapshot, how often to snapshot, snapshot size',
  },
  'who-needs-snapshot': {
    ask: 'How does a leader decide who needs a snapshot?',
    answer:
      'By what it no longer has. For each follower it knows which entry comes next. If it has already dropped that entry from its log, it sends its snapshot instead.',
    tryIt: 'Write something once the follower has the snapshot. Does it get another one, or an ordinary entry?',
    also: 'InstallSnapshot, when is snapshot sent, follower too far behind, compacted log, nextIndex below first index, offline for a long time, entries already discarded',
  },
  'old-snapshot': {
    ask: 'Can a late snapshot set a server back in time?',
    answer:
      'No. A server that already knows those entries to be committed ignores the snapshot and says so. If its log has the snapshot’s last entry, with the same term, it keeps the entries that follow. Otherwise the whole log goes, and the snapshot holds all of it that was committed.',
    tryIt: 'Select the server and compare its log before and after the message.',
    also: 'stale snapshot, InstallSnapshot older, snapshot prefix of log, snapshot out of order, go back in time',
  },
};
