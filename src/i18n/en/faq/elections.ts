export const faqTexts = {
  'voted-for-null': {
    ask: 'A higher term arrives: do I set votedFor to null or to the sender?',
    answer:
      'To null. A new term only means that you have not voted in it yet. Then handle the message: if it asks for your vote and the sender’s log is good enough, vote for it. Here S1 takes over the higher term and still gives nobody its vote.',
    tryIt: 'Select S1 and look at its term and vote. Then step on, event by event.',
    also: 'votedFor, reset votedFor, voted for, higher term, newer term, currentTerm update, vote null, RequestVote higher term, when to clear the vote',
  },
  'why-voted-for': {
    ask: 'Every candidate raises its term. What is votedFor good for, then?',
    answer:
      'Two servers can raise their terms at the same time and become candidates in the same term. A voter that hears from both must not vote for both, or there could be two leaders. That is why it remembers its vote, even across a restart.',
    tryIt: 'Open the rules and let servers vote twice. How soon are there two leaders?',
    also: 'purpose of votedFor, vote twice, double vote, one vote per term, two candidates same term',
  },
  'candidate-hears-leader': {
    ask: 'What does a candidate do when an AppendEntries comes in?',
    answer:
      'It compares terms. If the message has its own term or a newer one, the sender is the rightful leader: the candidate becomes a follower and handles the message as usual. If the term is older, it refuses and stays a candidate.',
    tryIt: 'Step back to the moment before the message arrives. Drop it: what does the candidate do?',
    also: 'candidate receives AppendEntries, candidate steps down, candidate to follower, candidate same term heartbeat',
  },
  'win-early': {
    ask: 'Can a candidate lead as soon as it has a majority, without waiting for the other votes?',
    answer:
      'Yes. A majority is enough, because no other candidate can get one in the same term. Votes that arrive later change nothing.',
    tryIt: 'Drop the answers that are still on their way. Does the leader stay?',
    also: 'wait for all votes, majority of votes, declare leader, late votes',
  },
  'leader-steps-down': {
    ask: 'Can a leader stop leading without crashing?',
    answer:
      'Yes, as soon as it hears of a newer term, for instance after a network cut. With CheckQuorum, it also steps down when no majority has answered for a while. And it can hand over on purpose, before maintenance.',
    tryIt: 'Select a follower and hand the leadership over to it.',
    also: 'leader steps down, demoted, deposed, resign, leader to follower, transfer leadership, hand over, handoff, move-leader, abdicate, switchover, planned maintenance, change the leader by hand',
  },
  'random-timeouts': {
    ask: 'Why are election timeouts random?',
    answer:
      'If all servers waited equally long, they would often become candidates at once and vote for themselves, again and again. Random timeouts let one of them be first, and it usually has the votes before the next one wakes up. When there is a tie all the same, everybody draws a new timeout.',
    tryIt: 'Open “Timing and loss”, make all timeouts almost equal, then crash the leader.',
    also: 'randomized election timeout, split vote, random timer, 150-300ms, tie, two candidates at the same time, simultaneous candidates, same number of votes, draw',
  },
  'endless-elections': {
    ask: 'Can an election go on for ever?',
    answer:
      'In theory yes: ties can repeat, as here. In practice each new term draws new random timeouts, so a long row of ties is very unlikely. If your elections do not end, look for timeouts that are too short or hardly random, and for servers that cannot reach each other.',
    tryIt: 'Play on. In which term does somebody win?',
    also: 'livelock, infinite election, split votes forever, never elects a leader, keeps electing, election loop, FLP, no winner, nobody wins, terminate, stuck in candidate state',
  },
  'no-new-leader': {
    ask: 'The leader died, a majority runs, and nobody is elected. Why?',
    answer:
      'Running is not enough: the survivors must reach each other, which nothing tested while they only talked to the leader. Check their addresses and firewalls first. Then check that they are a majority of all configured members, dead ones included, and that votes return before the election timeout, even while a call to the dead server hangs. If all that holds, suspect how your code compares logs or restarts its timer.',
    tryIt: 'Take over before the last step, and let the two survivors run. What happens to their terms?',
    also: 'no re-election after killing the leader, remaining two nodes cannot elect a leader, no failover, followers stay candidates after the leader is stopped, no leader although quorum is alive',
  },
  'short-timeouts': {
    ask: 'What if the election timeout is too short?',
    answer:
      'Raft stays correct, but it hardly gets anything done. Followers lose patience before the next heartbeat arrives and start elections, although the leader is fine. The timeout should be much longer than a heartbeat takes: ten times the round trip is a good start.',
    tryIt: 'Open “Timing and loss”, and make the election timeouts ten times as long. Does the leader stay?',
    also: 'election timeout too small, heartbeat interval, choose timeout, broadcastTime electionTimeout, too many elections, malfunction, gc pause, stop the world, spurious election, false failure detection',
  },
  'election-pause': {
    ask: 'How long does the cluster stand still during an election?',
    answer:
      'From the last heartbeat until a new leader is elected: one election timeout and one round of messages, often a few hundred milliseconds, and again as long for each tie. Writes wait that long, and nothing committed is lost. For planned work, hand the leadership over first, and the pause almost disappears.',
    tryIt: 'Play on, and read off the timeline how long there is no leader.',
    also: 'downtime during election, unavailable, failover time, how fast is failover, leader election pause, recovery time, rto, how long without a leader',
  },
  'terms-differ': {
    ask: 'Why are my servers in different terms?',
    answer:
      'A server raises its term when it starts an election, and otherwise takes over the higher terms that it hears of. One that is cut off hears nothing, so it stays behind or, if it keeps starting elections, runs ahead. The first message that arrives from the higher term brings the other server up to it.',
    tryIt: 'Heal the network. Which server changes its term, and on which message?',
    also: 'currentTerm differs, when is currentTerm incremented, term mismatch, terms not equal, term keeps increasing, term overflow, term jumps, high term number',
  },
  'returning-server': {
    ask: 'A server comes back with a huge term and rejects the leader. Does it ever catch up?',
    answer:
      'Yes, but the leader has to go first. It hears the higher term and steps down, and a new leader is elected in a still higher one. That leader then brings the server up to date. PreVote avoids the whole disturbance: a server asks whether it could win before it raises its term.',
    tryIt: 'Play on until there is a leader again. Then open the same run with PreVote.',
    also: 'rejoin partition higher term, disruptive server, prevote, pre-vote, isolated node returns, term inflation, rejects leader, flaky server, flapping node, election storm, reconnects and forces an election, unstable follower, bad connection',
  },
  'sticky-voters': {
    ask: 'If servers ignore vote requests while they have a leader, when do they ever vote?',
    answer:
      'As soon as they have not heard from the leader for an election timeout. Then they no longer believe in it and answer vote requests as usual. So a dead leader is replaced, and one that a majority still hears is not disturbed.',
    tryIt: 'Step back a little. What did the voter hear last from the old leader?',
    also: 'disregard RequestVote, leader stickiness, minimum election timeout, believe current leader exists, check quorum',
  },
};
