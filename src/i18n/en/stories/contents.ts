import { tourTitle } from '../core/tour-title';
/** Titles of the chapters, and what each is about, by their ids. */
export const chapterTitles = {
  tour: tourTitle,
  'tour-2': {
    title: 'Why Raft is safe',
    about: 'How logs come to differ, how they are repaired, and who may lead.',
  },
  'tour-3': { title: 'Raft in practice', about: 'Retries, reads, timeouts, snapshots, and swapping servers.' },
  'replicated-state': {
    title: 'Replicated state machines',
    about: 'One server dies, and your data with it. Several servers with the same log don’t lose a word.',
  },
  majorities: {
    title: 'Majorities',
    about:
      'Has the other side crashed, or is the network cut? Nobody can tell. Why a majority decides, and why clusters have three or five servers.',
  },
  'terms-and-roles': {
    title: 'Terms and roles',
    about: 'Follower, candidate, leader, and the clock that tells an old leader from a new one.',
  },
  'leader-election': {
    title: 'Leader election',
    about: 'The leader goes silent. Whose patience runs out first, and how does it win the others over?',
  },
  'split-votes': {
    title: 'Split votes',
    about: 'Two servers ask for votes at once, and nobody wins. Why a little randomness is enough.',
  },
  'log-replication': {
    title: 'Log replication',
    about: 'Follow one write from the client to every server and back. When is it safe, and who knows it?',
  },
  'consistency-check': {
    title: 'Log consistency',
    about: 'A follower has missed some entries. How does the leader find the gap, and fill it?',
  },
  'repairing-logs': {
    title: 'Log conflicts: Figure 7',
    about: 'Six followers, six kinds of mess. One leader brings every log in line with its own.',
  },
  'election-restriction': {
    title: 'The election restriction',
    about: 'A server that missed half the story wants to lead. Why it can’t win, and what that protects.',
  },
  'earlier-terms': {
    title: 'Figure 8: old entries',
    about: 'An entry reaches a majority and is lost all the same. The famous trap of the paper, step by step.',
  },
  partition: {
    title: 'Network partitions and split brain',
    about: 'Two leaders at once, and each has a client. What each client hears, and which writes survive.',
  },
  'leader-crashes': {
    title: 'The leader crashes',
    about: 'Six moments of one write, and a crash at each. What survives, and why asking again is safe.',
  },
  reads: {
    title: 'Linearizable reads',
    about: 'Is this answer out of date? ReadIndex, leases and stale reads: what each costs and what it promises.',
  },
  snapshots: {
    title: 'Snapshots and log compaction',
    about: 'The log can’t grow for ever. What replaces it, and who gets it.',
  },
  members: {
    title: 'Membership changes',
    about:
      'Replace servers while the cluster runs: joint consensus, one at a time, and a bug that nobody saw for a year.',
  },
  'staying-calm': {
    title: 'Stable leadership',
    about: 'A lost server comes back and topples a healthy leader. PreVote, CheckQuorum and leadership transfer help.',
  },
  'many-groups': {
    title: 'Multi-Raft',
    about: 'One leader can’t do everything. Three Raft groups share five servers, and then one server crashes.',
  },
  'where-raft-stands': {
    title: 'Raft, Paxos, Zab and two-phase commit',
    about: 'The same two disasters, four protocols. Who gets stuck, and who goes on?',
  },
  'slow-disks': {
    title: 'Slow disks and lost leaders',
    about: 'The leader is alive, and yet the others replace it. What “failed to send out heartbeat on time” means.',
  },
  'election-timeouts': {
    title: 'Election timeouts in practice',
    about: 'How many elections are normal? Timeouts for one data centre and for several, and what they cost.',
  },
  'lost-quorum': {
    title: 'Lost quorum and disaster recovery',
    about: 'Two of three servers are gone for good. The ways back, and what each of them may lose.',
  },
  'replacing-servers': {
    title: 'Replacing a dead server',
    about: 'Remove it first, or add the new one first? And when should a server leave politely?',
  },
  'what-clients-do': {
    title: 'Client retries and payments',
    about: 'The answer is lost. May the client ask again, or will the card be charged twice?',
  },
  'cluster-size': {
    title: 'Cluster size, lies and lost disks',
    about: 'Three, five or seven servers? What more of them cost, and what no number of them survives.',
  },
  'two-phase-commit': {
    title: 'Two-phase commit',
    about: 'Everybody does it, or nobody. Then the one who counts the votes crashes, and the others can only wait.',
  },
  paxos: {
    title: 'Paxos',
    about: 'Five servers, two opinions, and one value in the end. Why it stays chosen even if nobody alive knows.',
  },
  zab: {
    title: 'Zab, the protocol of ZooKeeper',
    about: 'Who knows most, leads. And an old leader has to forget what it wrote alone.',
  },
  'viewstamped-replication': {
    title: 'Viewstamped Replication',
    about: 'VR is Raft’s older cousin, and writes nothing to disk. Who crashes asks the others what it has forgotten.',
  },
  'same-trouble': {
    title: 'Four protocols, the same trouble',
    about: 'The leader dies, the network splits, most servers are gone, one disk is slow. Who goes on, and who waits?',
  },
};
