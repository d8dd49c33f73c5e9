export const faqTexts = {
  'election-safety': {
    ask: 'What is Election Safety?',
    answer:
      'At most one leader can be elected in a term. Each server votes once per term, a leader needs a majority, and two majorities always share a server. Different terms may have different leaders, even at the same time.',
    tryIt: 'Crash S2 and wait. In which term is the next leader elected?',
    also: 'election safety, one leader per term, five properties, figure 3, safety properties',
  },
  'leader-append-only': {
    ask: 'What does Leader Append-Only mean?',
    answer:
      'As long as it leads, a leader only adds entries to its own log. It never changes or deletes one. If another log differs, the other one has to give way.',
    tryIt: 'Write something. Which entries of S4 and S5 have to go?',
    also: 'leader append-only, append only log, figure 3',
  },
  'log-matching': {
    ask: 'What is the Log Matching Property?',
    answer:
      'If two logs have an entry with the same index and term, they are the same up to that entry. A leader creates only one entry for each index in its term. And a follower takes new entries only if it has the entry right before them.',
    tryIt: 'Crash S5, write something, and restart it. Where do the logs meet this time?',
    also: 'log matching, log matching property, same index and term, figure 3',
  },
  'leader-completeness': {
    ask: 'What is Leader Completeness?',
    answer:
      'What has been committed in one term is in the logs of all leaders of later terms. A committed entry, or a later one, has reached a majority in its own term, and a candidate needs the votes of a majority. Whoever has the entry refuses a candidate whose log is older than its own. A log that ends in a later term came from a leader that already had the entry.',
    tryIt: 'Crash S3. Can S5 lead now?',
    also: 'leader completeness, leader completeness property, committed entries survive, figure 3',
  },
  'state-machine-safety': {
    ask: 'What is State Machine Safety?',
    answer:
      'Once a server has applied an entry at some index, no other server ever applies a different one there. So all servers carry out the same commands in the same order, and their data stays the same. This is what the other four properties are for.',
    tryIt: 'Crash the leader and write something else. Do all servers that run still agree on x?',
    also: 'state machine safety, safety, figure 3',
  },
  'request-vote': {
    ask: 'What is in a RequestVote message?',
    answer: 'A candidate sends it to ask for a vote. The last two fields say how new its log is.',
    fields: {
      term: 'the candidate’s term',
      candidateId: 'who asks',
      lastLogIndex: 'the index of its last entry',
      lastLogTerm: 'the term of that entry',
      'reply: term': 'a newer term makes the candidate step back',
      'reply: voteGranted': 'whether it gets the vote',
    },
    tryIt: 'Let another server time out, and select one of its requests to see these fields.',
    also: 'RequestVote RPC, RequestVote fields, RequestVote arguments, lastLogIndex, lastLogTerm',
  },
  'append-entries': {
    ask: 'What is in an AppendEntries message?',
    answer: 'A leader sends it to copy entries, and as a heartbeat with none in it.',
    fields: {
      term: 'the leader’s term',
      leaderId: 'who leads, so that followers can redirect clients',
      prevLogIndex: 'the index of the entry right before the new ones',
      prevLogTerm: 'the term of that entry',
      entries: 'the new entries; none in a heartbeat',
      leaderCommit: 'how far the leader has committed',
      'reply: term': 'a newer term makes the leader step down',
      'reply: success': 'whether the term was current and the follower had the entry before the new ones',
    },
    tryIt: 'Write something, and select one of the messages to see these fields.',
    also: 'AppendEntries RPC, AppendEntries fields, AppendEntries arguments, term and index, leaderCommit',
  },
  liveness: {
    ask: 'Safety and liveness: can Raft get stuck?',
    answer:
      'Raft is always safe: no delay and no crash makes it give a wrong answer. Progress needs a majority that runs and can talk, and is steady only while messages arrive much faster than the election timeouts. No algorithm can promise progress without such a condition.',
    tryIt: 'Crash S3 as well. Can the others still elect a leader?',
    also: 'liveness, progress, availability, flp, flp impossibility, deadlock, livelock, timing requirement, safety vs liveness, safety bug, liveness bug, asynchronous network',
  },
  cap: {
    ask: 'Where does Raft stand in the CAP theorem?',
    answer:
      'Raft is CP: when the network splits, it prefers consistency to availability. If one side has a majority, it goes on. A side without one commits no writes until the network is whole again, as its answers could contradict.',
    tryIt: 'Write to S1, then heal the network. What does the client hear?',
    also: 'CAP, CAP theorem, CP or AP, consistency or availability, partition tolerance',
  },
};
