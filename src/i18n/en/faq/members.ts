export const faqTexts = {
  'joint-consensus': {
    ask: 'What are C_old and C_new, and when does joint consensus end?',
    answer:
      'They’re the configurations before and after a membership change. In between, the cluster uses a joint configuration called C_old,new, where every decision needs a majority of the old members and a majority of the new ones. For each server, that phase starts when it stores the joint entry and ends when it stores the C_new entry.',
    tryIt: 'Select the leader and look at its two majorities.',
    also: 'Cold Cnew, C-old C-new, joint configuration, membership change, cluster configuration, reconfiguration, joint consensus',
  },
  'why-not-restart': {
    ask: 'Why not just give every server the new configuration?',
    answer:
      'Servers can’t all switch at the same moment. For a while, some use the old configuration and some use the new one, so there can be two majorities with no server in common. That allows two leaders in one term, as shown here. Raft avoids this by sending changes through the log in steps whose majorities always overlap.',
    tryIt: 'Compare the configurations that S1 and S4 are using.',
    also: 'change configuration directly, stop and restart with new config, switch all at once, disjoint majorities, add two nodes at once',
  },
  'leader-leaves': {
    ask: 'What if the leader isn’t in the new configuration?',
    answer:
      'It remains the leader until the change is committed and then steps down. In the meantime, it replicates entries but doesn’t count itself toward a majority of the new configuration. Afterward, the remaining servers elect a new leader.',
    tryIt: 'Keep playing until there’s a new leader.',
    also: 'remove leader, leader not in Cnew, leader removes itself, demote leader',
  },
  'removed-disturbs': {
    ask: 'Why does a removed server disrupt the cluster, and how do I stop it?',
    answer:
      'It may never learn that it was removed. It stops getting heartbeats, so it starts elections with higher and higher terms. An extra rule prevents the disruption: servers ignore vote requests while they’re hearing from a leader, and so does the leader itself. You should still shut the old server down.',
    tryIt: 'Open Rules in the menu and turn off “Sticky leader”. What happens to the leader?',
    also: 'removed node keeps requesting votes, disruptive servers, removed server elections, decommission',
  },
  'change-overwritten': {
    ask: 'Can a membership change be undone by a later leader?',
    answer:
      'Yes, if it hasn’t been committed yet. A configuration is an ordinary log entry, so if a new leader overwrites it, the servers fall back to the previous configuration. Once it’s committed, it can’t be lost.',
    tryIt: 'Step back and compare the configuration before and after the entry is deleted.',
    also: 'configuration entry overwritten, rollback configuration, uncommitted config change, latest configuration in log',
  },
  learners: {
    ask: 'Why does a new server join without a vote at first?',
    answer:
      'Its log is empty, so it can’t help commit anything yet. Making it a voter right away could raise the majority without adding a useful server, and then a single failure could stall the cluster. Instead, it catches up as a learner and becomes a voter afterward.',
    tryIt: 'Crash S4 and S5, heal the network, and send a write. Does it commit?',
    also: 'learner, non-voting member, nonvoter, observer, add node catch up, etcd learner, promote learner, new node joins, empty new server, staging, bootstrap a new member',
  },
  'snapshot-contents': {
    ask: 'What is in a snapshot: Raft’s data or mine?',
    answer:
      'Mostly yours. A snapshot holds the application’s state, such as all the keys and their values. Raft adds the cluster configuration, plus the index and term of the last entry that the snapshot replaces. It needs those two numbers for the consistency check on the next entry.',
    tryIt: 'Select S2 and look at its log and its values.',
    also: 'snapshot data, last included index, lastIncludedTerm, log compaction, what does snapshot contain, state machine snapshot, how often to snapshot, snapshot size',
  },
  'who-needs-snapshot': {
    ask: 'How does a leader decide who needs a snapshot?',
    answer:
      'The leader tracks the next entry that each follower needs. If it has already discarded that entry from its log, it sends its snapshot instead.',
    tryIt: 'Write something once the follower has the snapshot. Does it get another snapshot or an ordinary entry?',
    also: 'InstallSnapshot, when is snapshot sent, follower too far behind, compacted log, nextIndex below first index, offline for a long time, entries already discarded',
  },
  'old-snapshot': {
    ask: 'Can a delayed snapshot roll back a server’s state?',
    answer:
      'No. If a server already knows that those entries are committed, it acknowledges the snapshot without installing it. If its log contains the snapshot’s last entry, with the same term, it keeps the entries that follow. Otherwise, it discards its whole log, which is safe because the snapshot covers every committed entry that was in it.',
    tryIt: 'Select the server and compare its log before and after the message.',
    also: 'stale snapshot, InstallSnapshot older, snapshot prefix of log, snapshot out of order, go back in time',
  },
};
