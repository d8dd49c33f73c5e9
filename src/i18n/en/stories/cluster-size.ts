export const chapterCaptions = {
  tryIt: 'Crash seven servers one by one. How many may go? Then try it with nine, under “New cluster”.',
  parts: {
    few: 'A pair',
    many: 'A crowd',
    lies: 'Lies',
    disk: 'A disk that forgets',
  },
  steps: {
    pair: {
      say: 'A second server, in case one fails? {dead} has crashed, and {left} is left.',
      ask: 'Ask whether a second server makes things safer. It holds a copy, but it also has to be there.',
    },
    worse: {
      say: '{actor} asks for votes again and again, but a majority of {all} is {majority}. The second server only made a failure more likely.',
    },
    many: {
      say: 'With {all} servers, {leader} sends each write to {others} others, and waits until {majority} have it. More servers don’t make it faster.',
      ask: 'Ask what a larger cluster costs: messages, disks, and a slower majority.',
    },
    withstands: {
      say: 'In return, {dead} may crash: x is {value}. Most people choose {few} or {some} servers, also for Kafka’s controllers.',
    },
    first: {
      say: 'Raft is made for crashes, not for lies. With a rule off, {liar} lies: it wants to lead itself, and still votes for {leader}.',
      ask: 'Ask who could lie in your own cluster: a bug, a wrong clock, somebody with the keys.',
    },
    liar: {
      say: 'Now {both} lead term {term}. Keep liars out, with TLS. To live with {liars}, you need PBFT and {need} servers.',
    },
    promised: {
      say: 'Disks can lie, too. {other} says that it has stored the entry, and {leader} commits it. But {other}’s disk is still writing.',
    },
    forgotten: {
      say: '{dead} crashes, and the entry is gone from its disk. An emptied disk is just as bad, so Kafka won’t start on one.',
      ask: 'Ask what to do with a server that comes back with an empty disk.',
    },
    gone: {
      say: '{leader} wins with {other}’s vote, and a committed write is lost. Is Raft the only way to agree?',
    },
  },
};
