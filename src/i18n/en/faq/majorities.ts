export const faqTexts = {
  'two-leaders': {
    ask: 'Can Raft end up with two leaders, a split brain?',
    answer:
      'For a while, two servers may both believe that they lead, but never in the same term. But a majority has moved on to the newer term and takes no more entries from the old leader, so the data cannot split. When the network is whole again, the old leader hears of the newer term and steps down.',
    tryIt: 'Write to both leaders, then heal the network. Which write survives?',
    also: 'two leaders, split brain, two masters, dual leader, network partition, multiple leaders at the same time, brain split, both think they are leader, two primaries',
  },
  'odd-number': {
    ask: 'Does Raft need an odd number of servers?',
    answer:
      'No, it works with any number. But an even number buys nothing: four servers need three for a majority, so they survive one failure, just like three servers. The fourth is only one more machine that can break.',
    tryIt: 'Heal the network and crash servers one by one. How many can fail until nothing is committed any more?',
    also: 'even number of nodes, odd cluster, why odd, 3 or 4 nodes, four servers, even cluster size, split in half, equal halves, 2 and 2, 3 and 3, 50/50, six servers, 4 or 6 nodes, tie in a partition',
  },
  'one-of-five-down': {
    ask: 'One of my five servers failed. Must I remove another to keep the number odd?',
    answer:
      'No, leave it as it is. The failed server is still a member, so a majority is still three of five, and you can lose one more. If it never comes back, remove it and add a new one.',
    tryIt: 'Crash a second server. Does the cluster still accept writes? And with a third?',
    also: 'five nodes four left, even number after failure, one node down, drop one more',
  },
  'majority-of-all': {
    ask: 'Is a majority counted over all servers, or only over those that run?',
    answer:
      'Over all members, dead or alive. Nobody can tell a crashed server from one behind a cut, and if each side counted only itself, both sides would have a majority. So three of five stays three, even when two are down.',
    tryIt: 'Crash one more server. Can the remaining three still elect a leader?',
    also: 'quorum of living nodes, quorum size when nodes are down, majority of alive, dead servers count, n/2+1, how is quorum calculated, quorum formula',
  },
  'half-down': {
    ask: 'What happens if half of the servers or more are down?',
    answer:
      'The cluster stops: without a majority, nothing is committed and no leader is elected. No data is lost, because everything that was committed is on the disks. When enough servers are back, the cluster carries on by itself.',
    tryIt: 'Restart the server that is down, and watch the waiting write finish.',
    also: 'no quorum, majority lost, cluster unavailable, most nodes down, minority cannot write, no leader, how many failures can be tolerated, fault tolerance, 3 of 5 down, read only',
  },
  'minority-writes': {
    ask: 'Are writes on the smaller side of a network cut lost?',
    answer:
      'They were never committed, and no client was told that they were done. If the other side has committed entries of its own, those replace them when the cut heals; otherwise they may yet be committed. A client that got no answer asks again, and then its write goes through.',
    tryIt: 'Play on. The client sends its write again, and this time it is committed.',
    also: 'minority partition requests, lost writes, data loss partition, uncommitted entries discarded, rollback, after the partition heals, merge, write to the old leader during a partition',
  },
  'old-leader-stops': {
    ask: 'How does the old leader know that it must stop committing?',
    answer:
      'It does not have to know. It can only commit what a majority has stored, and on the smaller side of a cut it never hears from a majority. So it waits, until it hears of a newer term and steps down.',
    tryIt: 'Send this leader more writes. How many of them does it commit?',
    also: 'deposed leader commits, stale leader, isolated leader, old leader keeps writing, fencing, zombie leader',
  },
  'two-sites': {
    ask: 'Does Raft make sense with only two data centres?',
    answer:
      'At best, it protects you from one of the two failing. If the site with the majority is lost, the smaller one cannot go on alone; of two equal sites, neither can. With equal sites and one more server in a third place, any one site may fail.',
    tryIt: 'Crash all servers on one side, then try it again with the other side.',
    also: 'two datacenters, 2 dc, two regions, active active, third site, two availability zones, two racks, two zones, two rooms, site failure, stretched cluster, dr site',
  },
  witness: {
    ask: 'Can the third server be a cheap arbiter or witness?',
    answer:
      'A witness can: it stores the log and votes, but never leads. The price is a pause whenever it alone has the last write. An arbiter, as in MongoDB, votes and stores nothing, so it must not count as a copy: with one of the two others down, no write reaches a majority. The Raft paper has neither.',
    tryIt: 'Restart S1. Is the write still there? A vote without a look at the log would have lost it.',
    also: 'arbiter, witness, tiebreaker, tie breaker, voting only node, vote without data, primary secondary arbiter, priority 0, quorum device, raspberry pi, small third node, two nodes plus one',
  },
  'send-only': {
    ask: 'What if a server can send but not receive?',
    answer:
      'No data is lost, but Raft as published can get stuck. Such a leader commits nothing, while its heartbeats keep the others from replacing it; with CheckQuorum it steps down. Such a follower hears no heartbeats, starts one election after the other, and topples the leader each time; PreVote prevents that.',
    tryIt: 'Open Protocol options in the menu and switch CheckQuorum on. Who leads next?',
    also: 'asymmetric partition, one-way link, one way network failure, cannot receive, deaf leader, inbound traffic blocked, half open, partial network failure, firewall, iptables, unidirectional, can send but not receive, outgoing only, no new leader',
  },
};
