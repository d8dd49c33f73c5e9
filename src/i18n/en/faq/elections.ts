export const faqTexts = {
  'voted-for-null': {
    ask: 'When a higher term arrives, do I set votedFor to null or to the sender?',
    answer:
      'Set it to null, because you haven’t voted in the new term yet. Then handle the message as usual. If it’s a vote request and the candidate’s log is at least as up-to-date as yours, grant the vote. In this example, S1 adopts the higher term without voting for anyone.',
    tryIt: 'Select S1 and look at its term and vote. Then step forward one event at a time.',
    also: 'votedFor, reset votedFor, voted for, higher term, newer term, currentTerm update, vote null, RequestVote higher term, when to clear the vote',
  },
  'why-voted-for': {
    ask: 'If every candidate increments its term, why do we need votedFor?',
    answer:
      'Two servers can increment their terms at the same time and become candidates in the same term. A voter that hears from both must not vote for both, or there could be two leaders. That’s why it remembers its vote, even across a restart.',
    tryIt: 'Crash S1 and wait for the next election. What does votedFor say on each server now?',
    also: 'purpose of votedFor, vote twice, double vote, one vote per term, two candidates same term',
  },
  'candidate-hears-leader': {
    ask: 'What does a candidate do when it receives an AppendEntries?',
    answer:
      'It compares terms. If the message’s term is at least as high as its own, the sender is a legitimate leader, so the candidate becomes a follower and handles the message as usual. If the term is lower, it rejects the message and stays a candidate.',
    tryIt: 'Select S3. It’s a follower now, but who got its vote in this term?',
    also: 'candidate receives AppendEntries, candidate steps down, candidate to follower, candidate same term heartbeat',
  },
  'win-early': {
    ask: 'Can a candidate become the leader as soon as it has a majority, without waiting for the other votes?',
    answer:
      'Yes. A majority is enough, because no other candidate can get one in the same term. Votes that arrive later change nothing.',
    tryIt: 'Drop the reply that’s still in flight. Is S1 still the leader?',
    also: 'wait for all votes, majority of votes, declare leader, late votes',
  },
  'leader-steps-down': {
    ask: 'Can a leader step down without crashing?',
    answer:
      'Yes. It steps down as soon as it sees a higher term, for example after a partition heals. With CheckQuorum, it also steps down if it hasn’t heard from a majority for a while. It can also transfer leadership on purpose, such as before maintenance.',
    tryIt: 'Select a follower and transfer leadership to it.',
    also: 'leader steps down, demoted, deposed, resign, leader to follower, transfer leadership, hand over, handoff, move-leader, abdicate, switchover, planned maintenance, change the leader by hand',
  },
  'random-timeouts': {
    ask: 'Why are election timeouts random?',
    answer:
      'If every server used the same timeout, they would often become candidates together and split the vote, over and over. With random timeouts, one server usually goes first and collects its votes before the next one wakes up. If there’s a tie anyway, each server picks a new random timeout.',
    tryIt: 'Keep playing. How many terms does it take to elect a leader?',
    also: 'randomized election timeout, split vote, random timer, 150-300ms, tie, two candidates at the same time, simultaneous candidates, same number of votes, draw',
  },
  'endless-elections': {
    ask: 'Can an election go on forever?',
    answer:
      'In theory, yes. If several servers become candidates in the same term, they can split the vote, as they do here, and the cluster is stuck for as long as that repeats. In practice, servers pick new random timeouts for each election, so a long streak of ties is very unlikely. If your elections never end, look for timeouts that are too short or not random enough, and for servers that can’t reach each other.',
    tryIt: 'Keep playing. In which term does a candidate finally win?',
    also: 'livelock, infinite election, split votes forever, never elects a leader, keeps electing, election loop, FLP, no winner, nobody wins, terminate, stuck in candidate state',
  },
  'no-new-leader': {
    ask: 'The leader died and a majority is still up. Why is no new leader elected?',
    answer:
      'The survivors also have to reach each other, and those connections went unused while they only talked to the leader. Check their addresses and firewalls first. Then check that they form a majority of all configured members, including dead ones. Make sure votes come back before the election timeout, even while a call to the dead server hangs. If all of that looks fine, check how your code compares logs and resets its timer.',
    tryIt: 'Take over before the last step and let the two survivors run. What happens to their terms?',
    also: 'no re-election after killing the leader, remaining two nodes cannot elect a leader, no failover, followers stay candidates after the leader is stopped, no leader although quorum is alive',
  },
  'short-timeouts': {
    ask: 'What if the election timeout is too short?',
    answer:
      'Raft stays safe, but it makes very little progress. Followers time out before the next heartbeat arrives and start elections even though the leader is fine. The timeout should be much longer than a heartbeat takes to arrive. Ten times the round-trip time is a good starting point.',
    tryIt: 'Open “Timing and loss” and make the election timeouts ten times as long. Is the leader stable now?',
    also: 'election timeout too small, heartbeat interval, choose timeout, broadcastTime electionTimeout, too many elections, malfunction, gc pause, stop the world, spurious election, false failure detection',
  },
  'election-pause': {
    ask: 'How long is the cluster unavailable during an election?',
    answer:
      'It’s unavailable from the last heartbeat until a new leader is elected. That takes one election timeout plus a round of messages, often a few hundred milliseconds, and each split vote adds about as much again. Writes have to wait, but nothing committed is lost. For planned maintenance, transfer leadership first, and the pause almost disappears.',
    tryIt: 'Keep playing, and use the timeline to see how long the cluster goes without a leader.',
    also: 'downtime during election, unavailable, failover time, how fast is failover, leader election pause, recovery time, rto, how long without a leader',
  },
  'terms-differ': {
    ask: 'Why are my servers in different terms?',
    answer:
      'A server increments its term when it starts an election, and it adopts any higher term it sees in a message. A server that’s cut off gets no messages, so it either falls behind or runs ahead by starting one election after another. Once the servers can talk again, the one with the lower term catches up.',
    tryIt: 'Heal the network. Which server changes its term, and which message causes it?',
    also: 'currentTerm differs, when is currentTerm incremented, term mismatch, terms not equal, term keeps increasing, term overflow, term jumps, high term number',
  },
  'returning-server': {
    ask: 'A server comes back with a huge term and rejects the leader. Does it ever catch up?',
    answer:
      'Yes, but only after a new election. The leader sees the higher term and steps down, and the next leader is elected in an even higher term. That leader then brings the server up to date. PreVote avoids this disruption by having a server ask whether it could win before it increments its term.',
    tryIt: 'Keep playing until there’s a leader again. Then open the same run with PreVote.',
    also: 'rejoin partition higher term, disruptive server, prevote, pre-vote, isolated node returns, term inflation, rejects leader, flaky server, flapping node, election storm, reconnects and forces an election, unstable follower, bad connection',
  },
  'sticky-voters': {
    ask: 'If servers ignore vote requests while they have a leader, when do they ever vote?',
    answer:
      'They vote once they’ve gone the minimum election timeout without hearing from the leader. At that point, they assume it’s gone and handle vote requests as usual. A dead leader still gets replaced, but a leader that can reach a majority isn’t disrupted.',
    tryIt: 'Step back a little. When did the voter last hear from the old leader?',
    also: 'disregard RequestVote, leader stickiness, minimum election timeout, believe current leader exists, check quorum',
  },
};
