export const chapterCaptions = {
  tryIt: 'Crash the seven servers one by one. How many can you lose? Then try it with nine, under “New cluster”.',
  parts: {
    few: 'Two servers',
    many: 'Many servers',
    lies: 'A server that lies',
    disk: 'A disk that forgets',
  },
  steps: {
    pair: {
      say: 'Does it help to add a second server in case one fails? Here, {dead} has crashed, and only {left} is left.',
      ask: 'Ask whether a second server makes things safer. It holds a copy, but it also has to be up for every write.',
    },
    worse: {
      say: '{actor} keeps asking for votes, but a majority of {all} is {majority}. The second server only made an outage more likely.',
    },
    many: {
      say: 'With {all} servers, {leader} sends each write to {others} followers and waits until {majority} servers have it. Adding servers doesn’t make it faster.',
      ask: 'Ask what a larger cluster costs. It needs more messages and disks, and a majority takes longer to reach.',
    },
    withstands: {
      say: 'In return, {dead} can all crash and writes still commit: x is {value}. Most clusters, including Kafka’s controllers, use {few} or {some} servers.',
    },
    first: {
      say: 'Raft tolerates crashes, but not lies. With one rule disabled, {liar} cheats by voting for itself and also for {leader}.',
      ask: 'Ask what could make a server lie in a real cluster, such as a bug or an attacker with the keys.',
    },
    liar: {
      say: 'Now {both} have each voted twice, and both lead term {term}. TLS helps keep attackers out. Tolerating {liars} liar takes a protocol like PBFT and {need} servers.',
    },
    promised: {
      say: 'Disks can lie too. {other} says that it has stored the entry, and {leader} commits it. But {other}’s disk hasn’t finished the write.',
    },
    forgotten: {
      say: '{dead} crashes, and the entry is gone from its disk. A wiped disk is just as dangerous, which is why Kafka won’t start on one.',
      ask: 'Ask what to do with a server that comes back with an empty disk.',
    },
    gone: {
      say: '{leader} wins with {other}’s vote, and a committed write is lost. Raft is only as reliable as its disks.',
    },
  },
};
