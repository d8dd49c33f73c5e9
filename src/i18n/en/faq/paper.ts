export const faqTexts = {
  'election-safety': {
    ask: 'What is Election Safety?',
    answer:
      'At most one leader can be elected in a term. Each server votes once per term, a leader needs a majority, and two majorities always share a server. Different terms may have different leaders, even at the same time.',
    tryIt: 'Crash S1 and wait. In which term is the next leader elected?',
    also: 'election safety, one leader per term, five properties, figure 3, safety properties',
  },
  'leader-append-only': {
    ask: 'What does Leader Append-Only mean?',
    answer:
      'A leader only appends entries to its own log. It never overwrites or deletes them while it’s the leader. If a follower’s log conflicts with the leader’s, the follower’s is the one that changes.',
    tryIt: 'Step back through the repair. Which server deleted an entry?',
    also: 'leader append-only, append only log, figure 3',
  },
  'log-matching': {
    ask: 'What is the Log Matching Property?',
    answer:
      'If two logs have an entry with the same index and term, they’re identical up through that entry. This holds because a leader creates only one entry for each index in its term, and a follower accepts new entries only if it has the entry right before them.',
    tryIt: 'Keep playing. What does S1 have to give up before it can append “milk”?',
    also: 'log matching, log matching property, same index and term, figure 3',
  },
  'leader-completeness': {
    ask: 'What is Leader Completeness?',
    answer:
      'A new leader is never missing an entry that was committed before its term. An entry is committed once the leader that created it has replicated it to a majority in that same term, and that commits all earlier entries too. A candidate also needs a majority, so at least one of its voters has the entry, and that server won’t vote for a log that’s less up-to-date than its own. If the candidate’s log ends in a later term, it came from a leader that already had the entry.',
    tryIt: 'Restart S1 and S2, then crash S4. Does the next leader have “tea”?',
    also: 'leader completeness, leader completeness property, committed entries survive, can a new leader be missing a committed entry, figure 3',
  },
  'state-machine-safety': {
    ask: 'What is State Machine Safety?',
    answer:
      'Once a server has applied an entry at some index, no other server ever applies a different one there. As a result, all servers execute the same commands in the same order and end up with the same data. The other four properties exist to guarantee this one.',
    tryIt: 'Crash the leader and write something else. Do all the running servers still agree on the value?',
    also: 'state machine safety, safety, figure 3',
  },
  'request-vote': {
    ask: 'What is in a RequestVote message?',
    answer: 'A candidate sends it to ask for a vote. The last two arguments show how up-to-date its log is.',
    fields: {
      term: 'the candidate’s term',
      candidateId: 'the candidate asking for the vote',
      lastLogIndex: 'the index of its last entry',
      lastLogTerm: 'the term of that entry',
      'reply: term': 'the voter’s term. If it’s higher, the candidate becomes a follower',
      'reply: voteGranted': 'whether the candidate got the vote',
    },
    tryIt: 'Make another server time out, then select one of its requests to see these fields.',
    also: 'RequestVote RPC, RequestVote fields, RequestVote arguments, lastLogIndex, lastLogTerm',
  },
  'append-entries': {
    ask: 'What is in an AppendEntries message?',
    answer: 'A leader sends it to replicate entries. With no entries, it serves as a heartbeat.',
    fields: {
      term: 'the leader’s term',
      leaderId: 'the leader’s ID, so that followers can redirect clients',
      prevLogIndex: 'the index of the entry right before the new ones',
      prevLogTerm: 'the term of that entry',
      entries: 'the new entries (empty for a heartbeat)',
      leaderCommit: 'the leader’s commitIndex',
      'reply: term': 'the follower’s term. If it’s higher, the leader steps down',
      'reply: success': 'whether the term was current and the follower had the entry before the new ones',
    },
    tryIt: 'Send a write, then select one of the messages to see these fields.',
    also: 'AppendEntries RPC, AppendEntries fields, AppendEntries arguments, term and index, leaderCommit',
  },
  liveness: {
    ask: 'Safety and liveness: can Raft get stuck?',
    answer:
      'Yes, but it always stays safe, meaning that no delay or crash can make it give a wrong answer. To make progress, it needs a leader that can both reach a majority and hear back, with message delays well below the election timeout. No deterministic consensus algorithm can guarantee progress without some assumption like this.',
    tryIt: 'Open “Timing and loss” and make the election timeouts longer. When does a candidate finally win?',
    also: 'liveness, progress, availability, flp, flp impossibility, deadlock, livelock, timing requirement, safety vs liveness, safety bug, liveness bug, asynchronous network',
  },
  cap: {
    ask: 'Where does Raft stand in the CAP theorem?',
    answer:
      'Raft is CP, which means it chooses consistency over availability during a partition. If one side has a majority, that side keeps working. A side without a majority can’t commit writes until the network heals, because they could conflict with the other side’s.',
    tryIt: 'Restart S1. Does the waiting write commit now?',
    also: 'CAP, CAP theorem, CP or AP, consistency or availability, partition tolerance',
  },
};
