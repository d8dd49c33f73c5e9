export const faqTexts = {
  'read-from-leader': {
    ask: 'Reading from the leader sounds safe. Why isn’t it?',
    answer:
      'A server can believe it’s the leader long after it has been replaced. If it answers from its own state, the client may get a stale value. A leader first has to make sure it’s still the leader, either by checking with a majority or by holding a lease. A new leader also has to commit an entry from its own term, or it may not know what’s committed.',
    tryIt: 'Open Rules, turn this rule back on, and repeat the read.',
    also: 'stale read, read from leader, linearizable read, old value, leader read, dirty read, consistency, get request, linearizability, read your writes, outdated data, strong consistency',
  },
  'read-index': {
    ask: 'What is ReadIndex, and why is it useful?',
    answer:
      'ReadIndex serves a read safely without writing anything to the log. Once the leader has committed an entry from its own term, it records its commitIndex and sends heartbeats to confirm that it’s still the leader. It answers after a majority has replied and it has applied the log up to that index. Many reads can share one round of heartbeats.',
    tryIt: 'Compare the log before and after the read. Notice that no entry was added.',
    also: 'readindex, read index, linearizable reads without log, etcd linearizable read, confirm leadership, quorum read, read without writing to the log, read barrier',
  },
  'follower-reads': {
    ask: 'Can followers answer reads to take load off the leader?',
    answer:
      'Yes. The follower asks the leader for a read index, and the leader runs the same checks as for its own reads: it must have committed an entry from its own term, and a majority must acknowledge a new round of heartbeats. The follower answers once it has applied the log up to that index. The result is just as fresh as a read from the leader. The leader still has to handle a small request, but it no longer sends the data.',
    tryIt: 'Cut the leader off before the read. What does the follower do?',
    also: 'follower read, read from follower, read replica, tikv follower read, scale reads, load balance reads, learner read, serializable read, local read, eventual consistency, nearest replica',
  },
  'lease-clocks': {
    ask: 'How can a leader answer reads without contacting the other servers, and what’s the risk?',
    answer:
      'It can use a lease. With one extra rule, servers that acknowledge a heartbeat ignore vote requests for the minimum election timeout. Once a majority has acknowledged one, the leader holds a lease for a little less than that timeout, counted from when it sent the heartbeat. It still has to commit an entry from its own term first, and it must give up the lease before transferring leadership. The risk is clock drift: if the leader’s clock runs too slowly, it trusts its lease for too long.',
    tryIt: 'Open S1 in the Inspector and slow down its clock. When does it return a stale value?',
    also: 'lease read, leader lease, clock drift, lease based read, clock skew, heartbeat lease, ntp, synchronized clocks, time jumps',
  },
  'charged-once': {
    ask: 'Would Raft charge my credit card once per replica, or twice after a retry?',
    answer:
      'Each replica applies the same command to its own copy of the account, so you’re charged only once. A retry can put a command in the log twice, but each command carries a serial number, so the duplicate has no effect. A call to an outside bank is different, because Raft doesn’t cover it. Have just one server make the call, and include an ID that lets the bank recognize duplicates.',
    tryIt: 'Open Rules and turn off “Retried commands run only once”. What does the retry do now?',
    also: 'exactly once, credit card, duplicate request, idempotent, retry twice, side effects, deduplication, serial number, session, external system, executed twice, at most once, send an email once, same command twice in the log',
  },
  'request-lost': {
    ask: 'The leader crashes before it replicates my request. Is the request lost?',
    answer:
      'Maybe, and the client can’t tell. If the request is on that server’s disk and the server wins again, it can still be committed. Since the client gets no reply, it retries with the same serial number.',
    tryIt: 'Keep playing until the client gets its reply. How much time did the crash cost?',
    also: 'lost request, leader crash before replication, client timeout, retry request',
  },
  'ask-any-server': {
    ask: 'Do clients have to know which server is the leader?',
    answer:
      'No. They can contact any server, and a follower will redirect them to the last leader it heard from. If it doesn’t know of one, or that leader is gone, the client tries another server. Some systems, such as etcd, forward the request instead.',
    tryIt: 'Keep playing and watch where the client goes next.',
    also: 'redirect, leaderId, find the leader, forward request, which server do clients connect to, follower receives write, send a request to a follower, write to a follower, not the leader, proxy, load balancer, leader discovery',
  },
  'requests-without-leader': {
    ask: 'What happens to requests while there is no leader?',
    answer:
      'They wait. No server can commit a write, so clients time out or get an error and then retry. The first attempt that reaches the new leader goes through.',
    tryIt: 'Keep playing and follow the client’s request.',
    also: 'no leader, writes during election, requests fail, cluster has no leader, leaderless',
  },
};
