export const faqTexts = {
  'etcd-slow-disk': {
    ask: 'Why does etcd lose its leader when the disk is slow?',
    answer:
      'A leader must write to disk before it can go on, and heartbeats can wait behind that write. If it takes longer than the election timeout, the followers hear nothing and elect somebody else, although the leader is alive. Give etcd a fast disk of its own: 99 of 100 fsyncs should take less than 10 ms.',
    tryIt: 'Give S1 a fast disk again. Does it get its place back?',
    also: 'etcd slow disk, disk latency, fsync, wal_fsync_duration_seconds, leader lost, iops, ssd, slow fdatasync, zookeeper transaction log, disk spikes, fsync latency causes elections, hdd, sd card, ebs, io wait',
  },
  'late-heartbeat': {
    ask: 'What does “failed to send out heartbeat on time” mean?',
    answer:
      'The etcd leader was late: more than two heartbeat intervals had passed since it last sent one. The leader itself is to blame, not the follower that the line names. Usually its disk is too slow; next in line are too little CPU and a slow network.',
    tryIt: 'Play on. When does the heartbeat leave, and who still listens to it?',
    also: 'failed to send out heartbeat on time, leader is overloaded likely from slow disk, exceeded the 100ms timeout, etcd warning, heartbeat late, server is likely overloaded',
  },
  'hung-disk': {
    ask: 'The leader’s disk hangs. Will another server take over?',
    answer:
      'Only if its heartbeats stop. Here a server does nothing while it waits for its disk, so the others elect a new leader. But some libraries send heartbeats from a thread of their own: then the followers see no reason to vote, and writes hang for as long as the disk does. Such a server should watch its disk, and stop itself when a write takes too long.',
    tryIt: 'Send a write to the new leader. Does it commit without S1?',
    also: 'disk stall, stalled storage, hung disk, frozen disk, blocked io, fsync never returns, stuck leader still sends heartbeats, no failover, gray failure, cluster hangs, disk full',
  },
  'leader-disk': {
    ask: 'May a leader commit an entry before its own disk has written it?',
    answer:
      'Yes, if a majority of the servers has it on disk without the leader. A leader may send an entry while it is still writing it, as etcd does, but it must not count its own copy until that write is done. The simulator takes the simple way: the leader writes first and sends afterwards, so here its slow disk delays every write.',
    tryIt: 'Give S1 a fast disk, and a follower the slow one. How long does a write take now?',
    also: 'parallel append, write to disk in parallel with replication, leader fsync before sending, asynchronous log write, leader not part of the majority, leader counts itself, persist locally first, 10.2.1',
  },
  'broken-link': {
    ask: 'Only the link between two servers is broken. Why does the whole cluster suffer?',
    answer:
      'A follower that cannot hear the leader starts elections, and its higher term reaches the leader through a server that hears both. So the leader is deposed, and writes wait. That can repeat until the server in the middle wins. On 2 November 2020, a half-working switch did this to an etcd cluster at Cloudflare: it took no writes for some minutes, and the failovers that followed hurt the API for six and a half hours. PreVote prevents it: a server that still hears the leader backs no challenger.',
    tryIt: 'Play on, and count the elections. Then switch PreVote on under Protocol options: do they stop?',
    also: 'partial partition, partial connectivity, one link down, two nodes cannot reach or talk to each other, non-transitive network, bridge, triangle, faulty switch, Cloudflare outage 2020, omission fault, leadership bounces back and forth',
  },
  'many-elections': {
    ask: 'How many leader elections are normal?',
    answer:
      'None, as long as nothing fails and nobody restarts a server: a healthy leader stays. etcd’s own alert fires at four changes of leader within 15 minutes, but a few every day deserve a look, too. The usual causes are a slow disk, a busy CPU, a server that comes and goes, or timeouts that are too short, as here.',
    tryIt: 'Play on, and count the elections. Then make the election timeouts longer: do they stop?',
    also: 'frequent leader elections, leader changes per day, etcdHighNumberOfLeaderChanges, leader_changes_seen_total, leader flapping, unstable leader',
  },
  'leader-changed': {
    ask: 'kubectl says “etcdserver: leader changed”. What is going on?',
    answer:
      'etcd was asked to read something, and elected a new leader meanwhile, as here. A read changes nothing, so ask again. (For a write whose fate is open, etcd says “request timed out”: look before you repeat that.) Once is harmless; if it keeps happening, find out why leaders change.',
    tryIt: 'Play on. Whom does the client ask next, and what does it hear?',
    also: 'etcdserver: leader changed, kubernetes etcd error, kubectl error, request timed out etcd',
  },
  'slow-apply': {
    ask: 'What does “apply entries took too long” mean?',
    answer:
      'This etcd server needed more than 100 ms to carry out a request. Most often its disk is slow, then the CPU is busy, or a request reads too many keys at once. If the line says “read-only range”, check the network too: such a read first waits for the leader to hear from a majority.',
    tryIt: 'Step on, and see which servers carry the entry out, and when.',
    also: 'apply entries took too long, apply request took too long, took too long (100ms) to execute, read-only range request took too long, etcd slow, waiting for ReadIndex response took too long, timed out waiting for read index, slow requests, slow reads, apply lag',
  },
  'timeouts-across-sites': {
    ask: 'Which heartbeat and election timeouts should I use across data centres?',
    answer:
      'Measure the round trip between the two servers that are farthest apart. Heartbeats should come about that often, and the election timeout should be at least ten times as long, the same on all servers. etcd’s defaults, 100 ms and 1 s, are meant for one data centre; Kafka’s controllers wait 2 s by default, and Consul 5 s. In Consul, raise raft_multiplier; in ZooKeeper, syncLimit and initLimit, because tickTime also changes how long clients’ sessions last; for Kafka’s controllers, the quorum fetch timeout.',
    tryIt:
      'Open “Timing and loss”, and shorten the election timeouts. From when on does the leader change again and again?',
    also: 'heartbeat-interval, election-timeout, multi region etcd, wan, cross datacenter, latency, data centers, raft_multiplier, controller.quorum.fetch.timeout.ms, tickTime, syncLimit, geo distributed, several data centres',
  },
  'quorum-lost': {
    ask: 'Two of three servers are gone for good. How do I get a leader again?',
    answer:
      'Raft cannot do it by itself: one of three is no majority. First try to repair one of the two, because then nothing is lost. Otherwise start a new cluster from a backup (etcd: snapshot restore) or from the survivor (Consul: peers.json), although either may lack recent writes: here the survivor never got the last one, x = 2. Never restart the old servers afterwards.',
    tryIt: 'Compare the three logs. Then restart S2: what becomes of the last write?',
    also: 'lost quorum, quorum loss, disaster recovery, force-new-cluster, peers.json, restore snapshot, majority permanently lost, two of three nodes dead, recover cluster, restore from a backup, reset peers, force a new configuration, unsafe recovery, only one node left, last survivor, recover from one node',
  },
  'replace-member': {
    ask: 'Replacing a dead server: remove it first, or add the new one first?',
    answer:
      'Remove first, then add. If you add first, three members become four, and a majority grows from two to three. If the new server then fails to start, two of four are left, and all writes stop, as here. etcd guards against this: while a member is down, it refuses to add another, unless you switch strict-reconfig-check off.',
    tryIt: 'Remove S4 in this run. By the rules of the paper that works, because the new list counts at once.',
    also: 'add member before removing, etcd member add, member remove, replace failed node, unhealthy member, strict-reconfig-check, broken node, etcd membership change rejected, swap a machine, migrate a node, change the ip address, new hardware',
  },
  'dead-members': {
    ask: 'I replaced dead servers with new ones, and now the cluster is stuck. Why?',
    answer:
      'The dead ones are still members, and members count for the majority whether they run or not. Every second new server makes the majority larger, while the dead ones never answer. Removing them (“etcdctl member remove”, “consul force-leave”) needs a leader, and electing one takes a majority, so first bring one back. If none comes back, recover as from a lost quorum.',
    tryIt: 'Crash one more server. How many of the four must run?',
    also: 'dead members count, stale peers, consul force-leave, ghost member, failed nodes quorum, replaced machine',
  },
  'leave-or-fail': {
    ask: 'Should a server leave politely, or just be switched off?',
    answer:
      'For a restart, just switch it off: it stays a member, and the majority stays the same. Let it leave only if it will not come back, because then it no longer counts for the majority. If all servers leave one after the other, each keeps another list of members, and the last one is alone on its own. When they return, they don’t agree on who belongs to the cluster.',
    tryIt: 'Restart S1. Who leads now, and whom does it count as members?',
    also: 'consul leave, graceful leave, leave_on_terminate, shutdown, no leader after restart, all servers left, rolling restart, upgrade without downtime, drain a node, restart order',
  },
  'one-of-two': {
    ask: 'I have two servers and one crashed. Why is there no leader?',
    answer:
      'A majority of two is two, so the other one can never win alone. Two servers are worse than one: either crash stops everything. Use one or three.',
    tryIt: 'Restart the crashed server. How long does it take until somebody leads?',
    also: 'two nodes, 2 node cluster, two servers no leader, consul two servers, second server, two node raft, high availability with two machines, pair, active passive',
  },
  'lonely-server': {
    ask: 'My only Consul server was running all the time. Why did it not elect itself?',
    answer:
      'Because it knows of other servers. As long as they are on its list of members, it needs votes from a majority of them, even if they are gone. And a new server that was told to expect three (bootstrap_expect) waits until there are three. Correct its list, and it will lead.',
    tryIt: 'Restart one of the two others. That is enough.',
    also: 'single consul server no leader, bootstrap_expect, no cluster leader, one node never elects leader, single node cluster, not electing itself',
  },
  'cluster-size': {
    ask: 'How many servers should I run, and is a larger cluster faster?',
    answer:
      'Three survive one failure, five survive two, seven survive three. More servers do not make it faster: the leader must send every write to all of them and wait for a larger majority. So three or five is usual, also for Kafka’s controllers, and etcd advises against more than seven.',
    tryIt: 'Start a cluster of nine, and compare how long a write takes.',
    also: 'maximum cluster size, 3 5 or 7 nodes, how many nodes, scale raft, more nodes slower, write performance, three or five servers, kafka controller quorum size, performance, bottleneck, scalability, hundreds of nodes, does it scale',
  },
  'client-retries': {
    ask: 'My write timed out. Was it done, and may I repeat it?',
    answer:
      'You cannot know: the request may have been lost, or only the answer. Repeating is safe if the system recognises the request by a serial number. Otherwise even “set x to 5” can undo what somebody else has written in between. So make it conditional: write only if the key’s version is still the one that you read.',
    tryIt: 'Press the button again, as the customer would: send “x++”. What is x?',
    also: 'client retry, timeout unknown result, idempotent, session, context deadline exceeded, compare and swap, transaction, retry safe, request timed out, error but the write succeeded, reported as failed but committed later, ambiguous result, indeterminate, unknown outcome, did my write go through',
  },
  'lying-disk': {
    ask: 'What if a disk lies, or loses data?',
    answer:
      'Then Raft may lose committed writes, and no rule is at fault: it assumes that what a server has confirmed stays on its disk. A server that restarts empty, or from an old backup, may vote twice, or for a log that lacks committed entries (in ZooKeeper, unless db.autocreate is false). The leader also still counts what it has lost; etcd then stops with “tocommit is out of range”. So keep it down, remove it, and add it as a new member.',
    tryIt: 'Restart S1. What becomes of its committed x←1?',
    also: 'disk corruption, lost data after power failure, fsync lies, write cache, bit rot, data corruption, empty data directory, wiped node, db.autocreate, deleted the data dir, emptied data directory, wipe, erased disk, reformatted, replaced disk, lost volume or pvc, ephemeral storage, amnesia, restarts empty with the same id, one member restored from an old vm image, panic, tocommit out of range, was the raft log corrupted truncated or lost, in memory only',
  },
};
