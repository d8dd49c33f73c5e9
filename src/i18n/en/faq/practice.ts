export const faqTexts = {
  'etcd-slow-disk': {
    ask: 'Why does etcd lose its leader when the disk is slow?',
    answer:
      'The leader has to write to disk before it can continue, and heartbeats can get stuck behind that write. If the write takes longer than the election timeout, the followers elect a new leader even though the old one is alive. Give etcd a fast, dedicated disk, where 99% of fsyncs take less than 10 ms.',
    tryIt: 'Give S1 a fast disk again. Does it become the leader again?',
    also: 'etcd slow disk, disk latency, fsync, wal_fsync_duration_seconds, leader lost, iops, ssd, slow fdatasync, zookeeper transaction log, disk spikes, fsync latency causes elections, hdd, sd card, ebs, io wait',
  },
  'late-heartbeat': {
    ask: 'What does “failed to send out heartbeat on time” mean?',
    answer:
      'The etcd leader went more than two heartbeat intervals without sending a heartbeat. The problem is on the leader, not on the follower named in the message. The usual cause is a slow disk, followed by CPU starvation and a slow network.',
    tryIt: 'Keep playing. When does the heartbeat go out, and do any servers still accept it?',
    also: 'failed to send out heartbeat on time, leader is overloaded likely from slow disk, exceeded the 100ms timeout, etcd warning, heartbeat late, server is likely overloaded',
  },
  'hung-disk': {
    ask: 'The leader’s disk hangs. Will another server take over?',
    answer:
      'Only if its heartbeats stop. In this simulator, a server does nothing while it waits for its disk, so the others elect a new leader. But some libraries send heartbeats from a separate thread. In that case, the followers never start an election, and writes hang for as long as the disk does. A server like that should monitor its disk and shut down when a write takes too long.',
    tryIt: 'Send a write to the new leader. Does it commit without S1?',
    also: 'disk stall, stalled storage, hung disk, frozen disk, blocked io, fsync never returns, stuck leader still sends heartbeats, no failover, gray failure, cluster hangs, disk full',
  },
  'leader-disk': {
    ask: 'Can a leader commit an entry before writing it to its own disk?',
    answer:
      'Yes, as long as enough followers have it on disk to form a majority without the leader. A leader can send an entry while it’s still writing it, as etcd does, but it must not count its own copy until that write finishes. This simulator keeps things simple by writing first and sending afterward, so a slow disk on the leader delays every write.',
    tryIt: 'Give S1 a fast disk and a follower the slow one. How long does a write take now?',
    also: 'parallel append, write to disk in parallel with replication, leader fsync before sending, asynchronous log write, leader not part of the majority, leader counts itself, persist locally first, 10.2.1',
  },
  'broken-link': {
    ask: 'Only the link between two servers is broken. Why does the whole cluster suffer?',
    answer:
      'A follower that loses its link to a healthy leader starts elections to take over, and its higher term reaches the leader through a server that’s connected to both. The leader steps down, and writes have to wait. This can repeat until the server in the middle wins. On November 2, 2020, a partially failed switch did this to an etcd cluster at Cloudflare. The cluster couldn’t accept writes for several minutes, and the resulting failovers degraded the API for six and a half hours. PreVote prevents the problem, because a server that can still hear the leader won’t support a challenger.',
    tryIt: 'Keep playing and count the elections. Then turn on PreVote in Rules. Do they stop?',
    also: 'partial partition, partial connectivity, one link down, follower loses its link to the leader, two nodes cannot reach or talk to each other, non-transitive network, bridge, triangle, faulty switch, Cloudflare outage 2020, omission fault, leadership bounces back and forth',
  },
  'many-elections': {
    ask: 'How many leader elections are normal?',
    answer:
      'If nothing fails or restarts, there shouldn’t be any, because a healthy leader stays the leader. etcd’s own alert fires after four leader changes in 15 minutes, but even a few per day are worth investigating. The usual causes are a slow disk, a busy CPU, a flaky server, or timeouts that are too short, as in this example.',
    tryIt: 'Keep playing and count the elections. Then make the election timeouts longer. Do the elections stop?',
    also: 'frequent leader elections, leader changes per day, etcdHighNumberOfLeaderChanges, leader_changes_seen_total, leader flapping, unstable leader',
  },
  'leader-changed': {
    ask: 'kubectl says “etcdserver: leader changed”. What is going on?',
    answer:
      'etcd elected a new leader while it was handling a read, as shown here. Reads don’t change anything, so it’s safe to retry. (When a write’s outcome is unknown, etcd says “request timed out” instead, and you should check before retrying.) Seeing this once is harmless, but if it keeps happening, look for a slow disk, a busy CPU, or timeouts that are too short.',
    tryIt: 'Keep playing. Which server does the client try next, and what reply does it get?',
    also: 'etcdserver: leader changed, kubernetes etcd error, kubectl error, request timed out etcd',
  },
  'slow-apply': {
    ask: 'What does “apply entries took too long” mean?',
    answer:
      'This etcd server took more than 100 ms to apply a request. The most common cause is a slow disk, followed by a busy CPU or a request that reads too many keys at once. If the message says “read-only range”, check the network too, because that kind of read waits for the leader to hear from a majority.',
    tryIt: 'Step forward and watch when each server applies the entry.',
    also: 'apply entries took too long, apply request took too long, took too long (100ms) to execute, read-only range request took too long, etcd slow, waiting for ReadIndex response took too long, timed out waiting for read index, slow requests, slow reads, apply lag',
  },
  'timeouts-across-sites': {
    ask: 'Which heartbeat and election timeouts should I use across data centers?',
    answer:
      'Measure the round-trip time between the two servers that are farthest apart. Set the heartbeat interval to about that, and make the election timeout at least ten times as long, using the same settings on every server. etcd’s defaults of 100 ms and 1 s are meant for a single data center, while Kafka’s controllers wait 2 s by default and Consul waits 5 s. In Consul, raise raft_multiplier, and for Kafka’s controllers, raise the quorum fetch timeout. In ZooKeeper, raise syncLimit and initLimit rather than tickTime, which also affects client session timeouts.',
    tryIt: 'Open Timing and shorten the election timeouts. At what point does the leader become unstable?',
    also: 'heartbeat-interval, election-timeout, multi region etcd, wan, cross datacenter, latency, data centers, raft_multiplier, controller.quorum.fetch.timeout.ms, tickTime, syncLimit, geo distributed, several data centres',
  },
  'quorum-lost': {
    ask: 'Two of my three servers are permanently gone. How do I get a leader again?',
    answer:
      'Raft can’t recover on its own, because one out of three isn’t a majority. First, try to repair one of the two failed servers, since that loses no data. Otherwise, start a new cluster from a backup (snapshot restore in etcd) or from the survivor (peers.json in Consul). Either one may be missing recent writes, just as the survivor here never got x = 2. Never restart the old servers afterward.',
    tryIt: 'Compare the three logs, then restart S2. What happens to the last write?',
    also: 'lost quorum, quorum loss, disaster recovery, force-new-cluster, peers.json, restore snapshot, majority permanently lost, two of three nodes dead, recover cluster, restore from a backup, reset peers, force a new configuration, unsafe recovery, only one node left, last survivor, recover from one node',
  },
  'replace-member': {
    ask: 'When replacing a dead server, should I remove it first or add the new one first?',
    answer:
      'Remove a dead server first, then add. If you add first, three members become four, and the majority grows from two to three. If the new server then fails, only two of the four are up and all writes stop, as shown here. etcd guards against this by refusing the new member here, unless you turn off strict-reconfig-check. Since 3.5.30 and 3.6.11, it refuses only if the enlarged cluster would lack a quorum. If the old server still works, add the new one as a learner and make it a voter before you remove the old one. That way, the cluster can tolerate a failure throughout.',
    tryIt:
      'Try removing S4. Under the paper’s rules, this works because a new configuration takes effect as soon as it’s appended.',
    also: 'add member before removing, etcd member add, member remove, replace failed node, unhealthy member, strict-reconfig-check, broken node, etcd membership change rejected, swap a machine, migrate a node, change the ip address, new hardware',
  },
  'dead-members': {
    ask: 'I replaced dead servers with new ones, and now the cluster is stuck. Why?',
    answer:
      'The dead servers are still members, and the size of a majority depends on all members, running or not. Every two servers you add raise the majority by one, while the dead ones never respond. Removing them (“etcdctl member remove”, “consul force-leave”) requires a leader, and electing a leader requires a majority, so bring one of them back first. If you can’t, follow the recovery procedure for a lost quorum.',
    tryIt: 'Crash one more server. How many of the four need to be up?',
    also: 'dead members count, stale peers, consul force-leave, ghost member, failed nodes quorum, replaced machine',
  },
  'leave-or-fail': {
    ask: 'Should a server leave the cluster gracefully or just shut down?',
    answer:
      'For a restart, just shut it down, so that it stays a member and the majority doesn’t change. Have it leave only if it isn’t coming back, because leaving removes it from the configuration. If all the servers leave one after another, each ends up with a different configuration, and the last one lists only itself. When they restart, they disagree about who is in the cluster.',
    tryIt: 'Restart S1. Who is the leader now, and which servers are in its configuration?',
    also: 'consul leave, graceful leave, leave_on_terminate, shutdown, no leader after restart, all servers left, rolling restart, upgrade without downtime, drain a node, restart order',
  },
  'one-of-two': {
    ask: 'I have two servers and one crashed. Why is there no leader?',
    answer:
      'A majority of two is two, so the survivor can never win alone. Two servers are worse than one, because losing either stops everything. Use one or three.',
    tryIt: 'Restart the crashed server. How long does it take to elect a leader?',
    also: 'two nodes, 2 node cluster, two servers no leader, consul two servers, second server, two node raft, high availability with two machines, pair, active passive',
  },
  'lonely-server': {
    ask: 'My only Consul server has been up the whole time. Why doesn’t it elect itself?',
    answer:
      'Its configuration still lists other servers. It needs votes from a majority of that configuration, even if the others are gone. Similarly, a new server that was told to expect three servers (bootstrap_expect) waits until there are three. Fix its configuration, and it will become the leader.',
    tryIt: 'Restart either of the other two servers. That’s enough for a majority.',
    also: 'single consul server no leader, bootstrap_expect, no cluster leader, one node never elects leader, single node cluster, not electing itself',
  },
  'cluster-size': {
    ask: 'How many servers should I run, and is a larger cluster faster?',
    answer:
      'Three servers tolerate one failure, five tolerate two, and seven tolerate three. Adding servers doesn’t make the cluster faster, because the leader has to send every write to all of them and wait for a larger majority. Most clusters, including Kafka’s controllers, use three or five, and etcd advises against more than seven.',
    tryIt: 'Start a nine-server cluster and compare how long a write takes.',
    also: 'maximum cluster size, 3 5 or 7 nodes, how many nodes, scale raft, more nodes slower, write performance, three or five servers, kafka controller quorum size, performance, bottleneck, scalability, hundreds of nodes, does it scale',
  },
  'client-retries': {
    ask: 'My write timed out. Did it succeed, and is it safe to retry?',
    answer:
      'You can’t tell, because either the request or the reply may have been lost. Retrying is safe if the system detects duplicates by serial number. Otherwise, even “set x to 5” can undo what someone else wrote in the meantime. In that case, make the write conditional, so that it succeeds only if the key still has the version you read.',
    tryIt: 'Send “x++” again, like a customer pressing the button twice. What is x now?',
    also: 'client retry, timeout unknown result, idempotent, session, context deadline exceeded, compare and swap, transaction, retry safe, request timed out, error but the write succeeded, reported as failed but committed later, ambiguous result, indeterminate, unknown outcome, did my write go through',
  },
  'lying-disk': {
    ask: 'What if a disk lies or loses data?',
    answer:
      'Then Raft can lose committed writes, because it assumes that anything a server has acknowledged stays on its disk. A server that restarts empty or from an old backup may vote twice, or vote for a candidate that’s missing committed entries. ZooKeeper has the same risk unless db.autocreate is false. The leader also still thinks the server has the lost entries, which makes etcd stop with “tocommit is out of range”. Keep that server down, remove it, and add it back as a new member.',
    tryIt: 'Restart S1. What happens to its committed write x←1?',
    also: 'disk corruption, lost data after power failure, fsync lies, write cache, bit rot, data corruption, empty data directory, wiped node, db.autocreate, deleted the data dir, emptied data directory, wipe, erased disk, reformatted, replaced disk, lost volume or pvc, ephemeral storage, amnesia, restarts empty with the same id, one member restored from an old vm image, panic, tocommit out of range, was the raft log corrupted truncated or lost, in memory only',
  },
};
