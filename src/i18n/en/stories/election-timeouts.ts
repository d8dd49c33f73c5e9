export const chapterCaptions = {
  tryIt:
    'Under “Timing and loss”, make the election timeout shorter. How short can it be before the leader becomes unstable?',
  parts: {
    short: 'Too short',
    long: 'Long enough',
  },
  steps: {
    far: {
      say: 'These {all} servers are far apart. A message takes at least {trip} ms, but followers wait at most {wait} ms for a heartbeat. {leader} has just won.',
    },
    impatient: {
      say: '{leader}’s first message is still in flight when {actor} times out and becomes a candidate.',
    },
    next: {
      say: '{leader} takes over from {old} and will soon be replaced too, even though no server has crashed.',
      ask: 'Ask what’s broken here. Nothing is, but the timeouts are too short for the distance.',
    },
    churn: {
      say: 'After only {time} ms, the cluster is in term {term}, and nothing has been committed. A healthy cluster keeps its leader until something fails.',
    },
    matched: {
      say: 'The distances are the same, but now the timeout is at least {wait} ms. etcd recommends at least {trips} round trips. Now writes go through.',
    },
    calm: {
      say: 'The same leader has lasted {seconds} seconds, which is normal. If you see several elections a day, check your disks, network, and timeouts.',
      ask: 'Ask what long timeouts cost. They cost nothing until the leader crashes.',
    },
    pause: {
      say: 'Long timeouts have a price. After {dead} crashes, it takes {pause} ms for {actor} to start an election. No writes can commit in the meantime.',
    },
    defaults: {
      say: '{leader} takes over. Default timeouts vary: etcd waits about {etcd} s for a silent leader, Kafka’s controllers wait {kafka} s, and Consul waits {consul} s.',
    },
  },
};
