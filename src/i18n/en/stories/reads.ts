export const chapterCaptions = {
  tryIt:
    'Split the network and write to the larger side. Then read from both sides with “x?”, “x? ReadIndex”, and “x? stale”. What does each read return?',
  words: { 1: 'milk', 2: 'tea' },
  parts: {
    log: 'Through the log',
    index: 'ReadIndex',
    lease: 'Lease',
    stale: 'Stale',
    cut: 'ReadIndex in a partition',
    old: 'Stale in a partition',
    leased: 'A lease in a partition',
    new: 'A new leader',
    follower: 'Follower reads',
    off: 'Without checking',
  },
  steps: {
    'log-ask': {
      say: 'How does {leader} know that its value isn’t stale? The simplest way is to send each read through the log, like a write.',
      ask: 'Ask what can go wrong if the leader just answers. It may not be the leader anymore.',
    },
    'log-append': { say: '{leader} appends the read. Every follower has to store it, although it changes nothing.' },
    'log-done': {
      say: 'A leader that has been replaced couldn’t commit this read, so the answer is never stale. But each read costs every server a disk write.',
    },
    'index-note': {
      say: '**ReadIndex** skips the log. Once {leader} has committed an entry from its own term, it notes its commitIndex and sends a new round of heartbeats.',
    },
    'index-yes': {
      say: 'A majority confirms that {leader} is still the leader, so it answers once it has applied up to that index. Consul calls this a “consistent” read.',
      ask: 'Ask what ReadIndex saves. It avoids the log entry and the disk writes, but not the round trip.',
    },
    lease: {
      say: 'Once a majority acknowledges a heartbeat, {leader} has a short **lease** and can answer alone. The lease counts from when that heartbeat was sent.',
      tryIt:
        '{leader} is cut off. Under “Clock and disk”, set its clock speed to 0.1. Its lease will turn red if it outlasts the next election. Does it?',
      ask: 'Ask what a lease relies on. Followers ignore vote requests for the minimum election timeout, and the lease is shorter. Clocks must run at about the same speed.',
    },
    stale: {
      say: 'A **stale read** checks nothing, so any server can answer it. {actor} returns “milk”, although the leader has already committed “tea”.',
      ask: 'Ask when a slightly stale read is good enough. It often is, for example when looking up a list of servers.',
    },
    'cut-asks': {
      say: 'Now the network splits, and {leader} leads the larger side. A client sends a ReadIndex read to the old leader, {old}.',
      ask: 'S1 has a value for x. Ask why it doesn’t return it.',
    },
    'cut-waits': { say: 'Before it answers, {old} asks the others whether it’s still the leader.' },
    'cut-few': {
      say: 'Only {reached} replies, which doesn’t make a majority. {old} may have been replaced, so it doesn’t answer.',
    },
    'cut-down': {
      say: 'The network heals. {actor} sees a higher term, steps down, and drops the read, so the client never gets a wrong answer.',
    },
    'cut-done': { say: 'The client retries, and the new leader returns “tea”.' },
    old: {
      say: 'Here’s the same partition with a stale read. {actor} returns “milk” right away, though the other side has moved on to “tea”.',
    },
    'old-told': {
      say: 'Stale reads work even on the wrong side of a partition, but the value can be arbitrarily old. That’s Consul’s “stale” mode.',
      ask: 'Ask what the client should do with this answer. It chose a stale read, so it has to expect old values.',
    },
    leased: {
      say: '{actor} is cut off but still answers. The majority that gave it the lease won’t vote until the lease is over, unless a clock drifts too far.',
      ask: 'Ask why a leader that’s cut off can answer on its own. Its lease expires before another server can be elected, as long as clock drift is bounded.',
    },
    'lease-over': {
      say: 'By the time {leader} wins an election, {old}’s lease has expired. {old} knows that from its own clock, without hearing from anyone.',
    },
    'lease-asks': { say: 'When the next read arrives, {old} has to ask the others whether it’s still the leader.' },
    'lease-few': {
      say: 'Without a lease, {old} has to check with a majority before the next read. Only {reached} replies, so {old} doesn’t answer.',
    },
    'new-waits': {
      say: '{leader} has only just won. It has entry {entry}, but it doesn’t know that the entry is committed, so the read has to wait.',
      ask: 'This leader has every committed entry, so ask what it’s waiting for. It doesn’t know yet which ones are committed.',
    },
    'new-own': {
      say: 'Its **no-op** commits, along with everything before it. Now {leader} knows exactly what’s committed.',
    },
    'new-done': { say: 'A majority has also confirmed that {leader} is the leader, so it can answer the read.' },
    'follower-asks': {
      say: 'A follower can serve fresh reads too. {actor}’s value might be stale, so it first asks the leader for a read index.',
      tryIt: 'Cut off {leader} before it replies. Does {actor} still answer?',
    },
    'follower-index': {
      say: '{leader} has committed an entry from its own term. As with any ReadIndex read, it notes its commitIndex and confirms that it’s still the leader.',
    },
    'follower-told': {
      say: '{leader} makes the usual ReadIndex checks. Once a majority confirms, it sends {reader} the read index, which says how far the log is committed.',
    },
    'follower-answers': {
      say: '{actor} has applied its log up to that index, so it returns “tea”. etcd and TiKV both support this to take load off the leader.',
      ask: 'Ask how this helps the leader. It still handles a small request, but it doesn’t send any data.',
    },
    off: {
      say: 'Why must a leader confirm that it’s still the leader? Without that check, {old} answers right away, though {leader} has replaced it.',
    },
    'off-broken': {
      say: 'One client has written “tea”, yet another later reads “milk”. The value went back in time, so reads aren’t **linearizable**.',
      ask: 'Ask whether anybody would notice this in production. They rarely would, which is what makes it dangerous.',
    },
    'off-consul': {
      say: 'The network heals and the old leader will step down, but it has already returned a stale value. Consul’s “default” mode briefly risks this.',
    },
  },
};
