export const chapterCaptions = {
  tryIt:
    'Under “Timing and loss”, make the election timeout shorter. How short can it be before the leader changes again and again?',
  parts: {
    short: 'Too short',
    long: 'Long enough',
  },
  steps: {
    far: {
      say: '{all} servers, far apart: a message takes {trip} ms or more, and nobody waits longer than {wait} ms for a heartbeat. {leader} has just won.',
    },
    impatient: {
      say: '{leader}’s first message is still on its way when {actor} runs out of patience. It becomes a candidate.',
    },
    next: {
      say: '{leader} takes over from {old}, and will soon be replaced as well. Nobody has crashed.',
      ask: 'Ask what is broken here. Nothing: the timeouts don’t fit the distance.',
    },
    churn: {
      say: 'After only {time} ms it is term {term}, and nothing is committed. A healthy cluster keeps its leader until something fails.',
    },
    matched: {
      say: 'The same distances, but everybody waits {wait} ms or more. etcd’s advice: at least {trips} round trips. Now writes go through.',
    },
    calm: {
      say: '{seconds} seconds under the same leader: that is normal. If you see several elections a day, look for the reason: disk, network, timeouts.',
      ask: 'Ask what one pays for long timeouts. Nothing, until the leader crashes.',
    },
    pause: {
      say: 'Patience has its price. {dead} has crashed, and only {pause} ms later does {actor} become a candidate. Until then, nobody can write.',
    },
    defaults: {
      say: '{leader} leads. Defaults differ: if the leader is silent, etcd waits about {etcd} s, Kafka’s controllers {kafka} s, Consul {consul} s. What if nobody can win?',
    },
  },
};
