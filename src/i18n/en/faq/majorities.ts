export const faqTexts = {
  'two-leaders': {
    ask: 'Can Raft end up with two leaders (a split brain)?',
    answer:
      'For a while, two servers can both think they’re the leader, but never in the same term. A majority has moved on to the newer term and rejects entries from the old leader, so the committed data can’t diverge. When the network heals, the old leader sees the newer term and steps down.',
    tryIt: 'Write to both leaders, then heal the network. Which write survives?',
    also: 'two leaders, split brain, two masters, dual leader, network partition, multiple leaders at the same time, brain split, both think they are leader, two primaries',
  },
  'odd-number': {
    ask: 'Does Raft need an odd number of servers?',
    answer:
      'No, it works with any number. But an even number doesn’t improve fault tolerance. Four servers need three for a majority, so they survive one failure, just like three servers. The fourth is just one more machine that can break.',
    tryIt: 'Restart one server. Is four out of six enough to commit the write?',
    also: 'even number of nodes, odd cluster, why odd, 3 or 4 nodes, four servers, even cluster size, split in half, equal halves, 2 and 2, 3 and 3, 50/50, six servers, 4 or 6 nodes, tie in a partition',
  },
  'one-of-five-down': {
    ask: 'One of my five servers failed. Should I remove another to keep the number odd?',
    answer:
      'No, leave the cluster as it is. The failed server is still a member, so a majority is still three of five, and you can lose one more. If the failed server never comes back, remove it and add a new one.',
    tryIt: 'Two servers are down here, and writes still commit. What happens if you crash a third?',
    also: 'five nodes four left, even number after failure, one node down, drop one more',
  },
  'majority-of-all': {
    ask: 'Does a majority count all servers, or only the ones that are running?',
    answer:
      'It counts all members, dead or alive. There’s no way to tell a crashed server from one on the other side of a partition, and if each side counted only the servers it could reach, both would have a majority. A five-server cluster always needs three, even when two are down.',
    tryIt: 'Crash S1, S4, and S5. Can S2 commit “milk” now?',
    also: 'quorum of living nodes, quorum size when nodes are down, majority of alive, dead servers count, n/2+1, how is quorum calculated, quorum formula',
  },
  'half-down': {
    ask: 'What happens if half or more of the servers are down?',
    answer:
      'The cluster stops, because it can’t commit entries or elect a leader without a majority. No data is lost, since everything that was committed is still on disk. Once enough servers come back, the cluster recovers on its own.',
    tryIt: 'Restart one of the crashed servers and watch the pending write commit.',
    also: 'no quorum, majority lost, cluster unavailable, most nodes down, minority cannot write, no leader, how many failures can be tolerated, fault tolerance, 3 of 5 down, read only',
  },
  'minority-writes': {
    ask: 'Are writes on the minority side of a partition lost?',
    answer:
      'They can be, but they were never committed, and no client was told that they succeeded. If the other side has committed its own entries, those replace them when the partition heals. Otherwise, they may still be committed. A client that got no reply retries, and then its write goes through.',
    tryIt: 'Step back to see “milk” in the logs of S2 and S3. Was it ever committed?',
    also: 'minority partition requests, lost writes, data loss partition, uncommitted entries discarded, rollback, after the partition heals, merge, write to the old leader during a partition',
  },
  'old-leader-stops': {
    ask: 'How does the old leader know that it must stop committing?',
    answer:
      'It doesn’t have to know. It can commit only what a majority has stored, and it can’t reach a majority from the smaller side of a partition. It just keeps waiting until it sees a higher term and steps down.',
    tryIt: 'Send S2 more writes. How many of them does it commit?',
    also: 'deposed leader commits, stale leader, isolated leader, old leader keeps writing, fencing, zombie leader',
  },
  'two-sites': {
    ask: 'Does Raft make sense with only two data centers?',
    answer:
      'At best, you can survive the loss of the smaller site. If the site with the majority goes down, the other can’t continue alone, and if the sites are the same size, neither can. With two equal sites plus one server in a third location, you can lose any one site.',
    tryIt: 'Select a site’s name to restart it, and then crash the other site. Can you write now?',
    also: 'two datacenters, 2 dc, two regions, active active, third site, two availability zones, two racks, two zones, two rooms, site failure, stretched cluster, dr site',
  },
  witness: {
    ask: 'Can the third server be a cheap arbiter or witness?',
    answer:
      'A witness works. It stores the log and votes but never becomes the leader, so the cluster stalls if it’s the only running server with the latest write. An arbiter, as in MongoDB, votes but stores no data, so it can’t count as a replica. If either of the other two servers is down, no write can reach a majority. The Raft paper doesn’t cover either one.',
    tryIt:
      'Restart S1. Is the write still there? It would have been lost if the witness had voted without comparing logs.',
    also: 'arbiter, witness, tiebreaker, tie breaker, voting only node, vote without data, primary secondary arbiter, priority 0, quorum device, raspberry pi, small third node, two nodes plus one',
  },
  'send-only': {
    ask: 'What if a server can send but not receive?',
    answer:
      'No data is lost, but basic Raft can get stuck. If that server is the leader, it can’t commit anything, yet its heartbeats keep the others from replacing it. CheckQuorum fixes this by making it step down. If it’s a follower, it gets no heartbeats and keeps starting elections, forcing the leader to step down each time. PreVote prevents that.',
    tryIt: 'Open Rules in the menu and turn on CheckQuorum. Who becomes the next leader?',
    also: 'asymmetric partition, one-way link, one way network failure, cannot receive, deaf leader, inbound traffic blocked, half open, partial network failure, firewall, iptables, unidirectional, can send but not receive, outgoing only, no new leader',
  },
};
