export const faqTexts = {
  'read-from-leader': {
    ask: 'Reading from the leader sounds safe. Why isn’t it?',
    answer:
      'Because a server can believe that it leads although another has long replaced it. If it answers from memory, the client gets an old value. So a leader must make sure first that it still leads: by asking a majority, or with a lease.',
    tryIt: 'Open the rules, switch this one on again, and repeat the read.',
    also: 'stale read, read from leader, linearizable read, old value, leader read, dirty read, consistency, get request, linearizability, read your writes, outdated data, strong consistency',
  },
  'read-index': {
    ask: 'What is ReadIndex, and what is so clever about it?',
    answer:
      'It answers a read safely without writing anything to the log. Once it has committed an entry of its own term, the leader notes its commitIndex and asks a majority “do you still follow me?”. It answers when they have agreed and it has applied the log that far. Many reads can share one such round.',
    tryIt: 'Compare the log before and after the read: no entry was added.',
    also: 'readindex, read index, linearizable reads without log, etcd linearizable read, confirm leadership, quorum read, read without writing to the log, read barrier',
  },
  'follower-reads': {
    ask: 'Can followers answer reads, to take work off the leader?',
    answer:
      'Yes. The follower asks the leader how far the log is committed, waits until it has applied that much, and answers from its own data. The client gets nothing older than from the leader itself. The leader still has to answer a short question, but it no longer sends the data.',
    tryIt: 'Cut the leader off before the read. What does the follower do?',
    also: 'follower read, read from follower, read replica, tikv follower read, scale reads, load balance reads, learner read, serializable read, local read, eventual consistency, nearest replica',
  },
  'lease-clocks': {
    ask: 'How can a leader answer reads without asking anybody, and what is the risk?',
    answer:
      'With a lease. A majority has just answered its heartbeat, and by an extra rule these servers ignore vote requests until an election timeout has passed. Until then, no other leader can have changed anything. The risk is the clocks: if the leader’s runs too slowly, it trusts its lease for too long.',
    tryIt: 'Open the Inspector of S1, and slow down its clock. When does it answer with an old value?',
    also: 'lease read, leader lease, clock drift, lease based read, clock skew, heartbeat lease, ntp, synchronized clocks, time jumps',
  },
  'charged-once': {
    ask: 'Would Raft charge my credit card once per replica, or twice after a retry?',
    answer:
      'Every replica applies the same command to its own copy, and together they count as one account. A retry can put a command into the log twice, so each command carries a serial number, and the second one has no effect. But a payment at a bank is outside of Raft: let only one server send it, with a number by which the bank recognises repeats.',
    tryIt: 'Open the rules and switch off the serial numbers. What does the retry do now?',
    also: 'exactly once, credit card, duplicate request, idempotent, retry twice, side effects, deduplication, serial number, session, external system, executed twice, at most once, send an email once, same command twice in the log',
  },
  'request-lost': {
    ask: 'The leader crashes before it passes my request on. Is the request lost?',
    answer:
      'Maybe, and the client cannot tell. If the request is on that server’s disk and the server wins again, it can still be committed. So the client, which gets no answer, sends it again under the same serial number.',
    tryIt: 'Play on until the client has its answer. How much time did the crash cost?',
    also: 'lost request, leader crash before replication, client timeout, retry request',
  },
  'ask-any-server': {
    ask: 'Do clients have to know the leader?',
    answer:
      'No. They can ask any server: a follower names the last leader that it has heard from. If it knows none, or that one is gone, the client tries another server. Some systems, such as etcd, pass the request on instead.',
    tryIt: 'Write to another follower, and watch where the client goes next.',
    also: 'redirect, leaderId, find the leader, forward request, which server do clients connect to, follower receives write, send a request to a follower, write to a follower, not the leader, proxy, load balancer, leader discovery',
  },
  'requests-without-leader': {
    ask: 'What happens to requests while there is no leader?',
    answer:
      'They wait. No server can commit a write, so clients get no answer or an error, and try again. The first attempt that reaches the new leader goes through.',
    tryIt: 'Play on, and follow the client’s request.',
    also: 'no leader, writes during election, requests fail, cluster has no leader, leaderless',
  },
};
