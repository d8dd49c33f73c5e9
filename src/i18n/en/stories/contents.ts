import { tourTitle } from '../core/tour-title';
/** Titles of the chapters, and what each is about, by their ids. */
export const chapterTitles = {
  tour: tourTitle,
  'tour-2': {
    title: 'Why Raft is safe',
    about: 'How logs diverge, how they’re repaired, and which servers can become the leader.',
  },
  'tour-3': { title: 'Raft in practice', about: 'Retries, reads, timeouts, snapshots, and membership changes.' },
  '45-minutes': {
    title: 'Raft in 45 minutes',
    about:
      'A complete lecture on leader election, log replication, crashes, partitions, log repair, and the commit rule. It comes with speaker notes and questions for the class.',
  },
  'second-lecture': {
    title: 'Raft, second lecture',
    about:
      'An hour on a sketch of the safety proof, persistence, client retries, reads, timeouts, log compaction, and membership changes.',
  },
  'replicated-state': {
    title: 'Replicated state machines',
    about: 'If your only server dies, your data goes with it. Several servers with the same log can survive a crash.',
  },
  majorities: {
    title: 'Majorities',
    about:
      'A crash and a partition look the same from the outside. See why a majority decides, and why clusters have three or five servers.',
  },
  'terms-and-roles': {
    title: 'Terms and roles',
    about: 'Followers, candidates, leaders, and the logical clock that tells an old leader from a new one.',
  },
  'leader-election': {
    title: 'Leader election',
    about: 'The leader goes silent. Which server times out first, and how does it win the election?',
  },
  'split-votes': {
    title: 'Split votes',
    about: 'Two servers ask for votes at once, and neither wins. A little randomness breaks the tie.',
  },
  'log-replication': {
    title: 'Log replication',
    about:
      'Follow one write from the client to every server and back. When is it safe, and how does each server find out?',
  },
  'consistency-check': {
    title: 'Log consistency',
    about: 'A follower has missed some entries. How does the leader find the gap and fill it?',
  },
  'repairing-logs': {
    title: 'Log conflicts: Figure 7',
    about: 'Six followers have six different logs, and the leader brings them all in line with its own.',
  },
  'election-restriction': {
    title: 'Who can win: Figure 7',
    about: 'Six voters compare their logs with the candidate’s. See why a longer log doesn’t always win.',
  },
  'earlier-terms': {
    title: 'Figure 8, panel by panel',
    about: 'An entry reaches a majority and still gets lost. Walk through the paper’s best-known pitfall.',
  },
  partition: {
    title: 'Network partitions and split brain',
    about: 'There are two leaders at once, and each has a client. Which client gets a reply, and which writes survive?',
  },
  'leader-crashes': {
    title: 'A crash at each point of a write',
    about: 'The leader crashes at six different points in a write. See what survives and why it’s safe to retry.',
  },
  reads: {
    title: 'ReadIndex, leases, and stale reads',
    about: 'Compare the costs and guarantees of ReadIndex, leases, and stale reads.',
  },
  snapshots: {
    title: 'Restoring and installing snapshots',
    about: 'The log can’t grow forever. See how snapshots replace it and when a follower needs one.',
  },
  members: {
    title: 'Single-server changes and their pitfalls',
    about: 'Add or remove one server at a time, and see the bug that went unnoticed for a year.',
  },
  'staying-calm': {
    title: 'Stable leadership',
    about:
      'A server reconnects and disrupts a healthy leader. See how PreVote, CheckQuorum, and leadership transfer help.',
  },
  'many-groups': {
    title: 'Multi-Raft',
    about: 'One leader can’t do everything. Three Raft groups share five servers, and then one server crashes.',
  },
  'where-raft-stands': {
    title: 'Raft, Paxos, Zab, and two-phase commit',
    about: 'Four protocols face the same two failures. Which ones get stuck, and which keep going?',
  },
  'slow-disks': {
    title: 'Slow disks and lost leaders',
    about: 'The leader is alive, but the others replace it. Learn what “failed to send out heartbeat on time” means.',
  },
  'election-timeouts': {
    title: 'Election timeouts in practice',
    about: 'How many elections are normal? See how to choose timeouts for one data center or several.',
  },
  'lost-quorum': {
    title: 'Lost quorum and disaster recovery',
    about: 'Two of three servers are gone. Compare the ways to recover and what each one can lose.',
  },
  'replacing-servers': {
    title: 'Replacing a dead server',
    about: 'Should you remove it first or add the new one first? And when should a server leave gracefully?',
  },
  'what-clients-do': {
    title: 'Client retries and payments',
    about: 'The reply gets lost. Can the client retry, or will the card be charged twice?',
  },
  'cluster-size': {
    title: 'Cluster size, lying servers, and lost disks',
    about:
      'Should you run three, five, or seven servers? See what extra servers cost and which failures they can’t help with.',
  },
  'two-phase-commit': {
    title: 'Two-phase commit',
    about: 'Either every server commits or none does. But if the coordinator crashes, the others can only wait.',
  },
  paxos: {
    title: 'Paxos',
    about:
      'Five servers choose between two values. See why the choice sticks, even if no running server knows it was made.',
  },
  zab: {
    title: 'Zab, ZooKeeper’s protocol',
    about:
      'The server with the most recent history becomes the leader, and an old leader discards writes that only it has.',
  },
  'viewstamped-replication': {
    title: 'Viewstamped Replication',
    about:
      'VR is Raft’s older cousin, and it writes nothing to disk. After a crash, a server recovers its state from the others.',
  },
  'same-trouble': {
    title: 'Four protocols, the same failures',
    about: 'Compare how each protocol handles a dead leader, a partition, a lost majority, and a slow disk.',
  },
};
