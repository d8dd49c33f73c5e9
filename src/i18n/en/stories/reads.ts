export const chapterCaptions = {
  tryIt:
    'Split the network and write to the larger side. Then read from both sides with “x?”, “x? ReadIndex”, and “x? stale”. What does each read return?',
  parts: {
    log: 'Through the log',
    index: 'ReadIndex',
    lease: 'Lease',
    stale: 'Stale',
    cut: 'ReadIndex in a partition',
    old: 'A stale read in a partition',
    leased: 'A lease in a partition',
    new: 'A new leader',
    follower: 'Follower reads',
    off: 'Without checking',
  },
  steps: {
    'log-ask': {
      say: 'Client {client} asks {leader} for x. Answering is easy, but making sure the answer isn’t stale is hard. The simplest way is to log the read like a write.',
      ask: 'Ask what can go wrong if the leader just answers. It may not be the leader anymore.',
    },
    'log-append': {
      say: '{leader} appends the read as entry {last}. Every follower has to store it, although it changes nothing.',
    },
    'log-done': {
      say: 'Entry {last} commits, and the read returns {value}. A leader that has been replaced can’t commit it, so the answer is never stale. But this is expensive.',
    },
    'index-note': {
      say: 'ReadIndex doesn’t need a log entry. {leader} records its commit index, {commit}, and sends heartbeats to check that it’s still the leader.',
    },
    'index-yes': {
      say: '{other}’s reply makes {count} of {all}, so {leader} was still the leader when the read arrived. It has applied entry {commit}, so it answers that x is {value}.',
      ask: 'Ask what ReadIndex saves. It avoids the log entry and the disk writes, but not the round trip.',
    },
    lease: {
      say: 'A lease skips even that round trip. A majority acknowledged a recent heartbeat and won’t vote for anyone else yet, so {leader} answers that x is {value}.',
      tryIt:
        'Leases depend on clocks. Under “Clock and disk”, halve the speed of {leader}’s clock, then cut it off. How long does it answer “x? lease”?',
      ask: 'Ask what a lease relies on. The clocks have to run at about the same speed, but they don’t have to show the same time.',
    },
    stale: {
      say: 'A stale read doesn’t check with any other server. {actor} has applied only through entry {own}, so it says that x is {value}. On {leader}, x is already {newer}.',
      ask: 'Ask when a slightly stale read is good enough. It often is, for example when looking up a list of servers.',
    },
    'cut-asks': {
      say: 'Now the network splits. {leader} is the leader on the larger side, where x is {newer}. Client {client} sends a ReadIndex read to {old}, the old leader from term {oldTerm}.',
      ask: 'S1 has a value for x. Ask why it doesn’t return it.',
    },
    'cut-waits': {
      say: 'Before it answers, {old} asks the others whether it’s still the leader.',
    },
    'cut-few': {
      say: 'Only {reached} replies, and {few} out of {all} isn’t a majority. {old} can’t be sure that it’s the leader, so it doesn’t answer.',
    },
    'cut-down': {
      say: 'The network heals. {actor} sees term {actorTerm}, steps down, and drops the read. Client {client} never got a wrong answer.',
    },
    'cut-done': {
      say: 'Client {client} retries, and {leader} answers that x is {value}. Consul’s “consistent” mode works this way, with a majority confirming each read.',
    },
    old: {
      say: 'Here’s the same partition with a stale read. {actor} immediately answers that x is {value}, even though it’s been {newer} on {leader} for a while.',
    },
    'old-told': {
      say: 'Client {client} gets {value}. In Consul’s “stale” mode, any server can answer, even one that’s cut off. It’s fast and always available, but the value may be old.',
      ask: 'Ask what the client should do with this answer. It chose a stale read, so it has to expect old values.',
    },
    leased: {
      say: '{actor} is cut off but still holds a lease, so it answers that x is {value}. No other server can be elected before the lease expires, unless a clock drifts too far.',
      ask: 'Ask why a leader that’s cut off can answer on its own. Its lease expires before another server can be elected, as long as clock drift is bounded.',
    },
    'lease-over': {
      say: 'The others time out, and {leader} wins term {leaderTerm}. {old} doesn’t know that, but its lease has already expired.',
    },
    'lease-asks': {
      say: 'Another read reaches {old}. Without a lease, it has to check with a majority. It can’t reach one, so it doesn’t answer.',
    },
    'new-waits': {
      say: '{leader} has only just won. It holds entry {entry}, which {old} committed, but its own commit index is still {commit}. The read has to wait.',
      ask: 'This leader has every committed entry, so ask what it’s waiting for. It doesn’t know yet which ones are committed.',
    },
    'new-own': {
      say: 'Its no-op commits, along with everything before it, and its commit index is now {commit}. That’s what the no-op is for.',
    },
    'new-done': {
      say: 'With {other}’s reply, a majority has also confirmed that {leader} is the leader. Now it can answer that x is {value}.',
    },
    'follower-asks': {
      say: 'Does the leader have to answer every read? Client {client} has asked a follower, {actor}, which asks {leader} for a read index.',
      tryIt: 'Cut off {leader} before it replies. Does {actor} still answer?',
    },
    'follower-index': {
      say: '{leader} runs the same checks as for its own reads. It has committed an entry in its term, so it records its commit index and confirms that it’s still the leader.',
    },
    'follower-told': { say: 'Then it tells {reader} that the log is committed up to entry {commit}.' },
    'follower-answers': {
      say: '{actor} has applied entry {entry}, so it answers that x is {value}. That’s just as fresh as a read from the leader. etcd and TiKV both support this.',
      ask: 'Ask how this helps the leader. It still handles a small request, but it doesn’t send any data.',
    },
    off: {
      say: 'Why check at all? With the rule off, {old} assumes it’s the leader and immediately answers that x is {value}. But {leader} is the leader in term {leaderTerm}.',
    },
    'off-broken': {
      say: 'Client {writer} already knew that x is {newer}, yet client {reader} later reads {value}. The value seems to go back in time, which violates linearizability.',
      ask: 'Ask whether anybody would notice this in production. They rarely would, which is what makes it dangerous.',
    },
    'off-consul': {
      say: 'Consul’s “default” reads accept this risk for a brief window. The right mode depends on how fresh your reads need to be.',
    },
  },
};
