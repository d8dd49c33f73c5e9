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
      say: 'Does a second server help if one fails? It doesn’t, because a majority of {all} is {majority}. It only makes an outage more likely.',
      ask: 'Ask whether a second server makes things safer. It holds a copy, but it also has to be up for every write.',
    },
    worse: { say: '{actor} keeps asking for votes, but it can never get a majority while the other server is down.' },
    many: {
      say: 'More servers don’t make writes faster. With {all}, the leader sends each write to {others} followers and waits until {majority} servers have it.',
      ask: 'Ask what a larger cluster costs. It needs more messages and disks, and a majority takes longer to reach.',
    },
    withstands: {
      say: 'In return, writes still commit with {dead} servers down. Most clusters, including Kafka’s controllers, settle for {few} or {some} servers.',
    },
    first: {
      say: 'Raft assumes that no server lies. Here, {away} is cut off, and {liar} breaks the rules by voting for itself and also for {leader}, which wins.',
      ask: 'Ask what could make a server lie in a real cluster, such as a bug or an attacker with the keys.',
    },
    liar: {
      say: '{liar} votes twice too, so both servers win. Tolerating even {liars} liar takes {need} servers and a different protocol, such as PBFT.',
    },
    promised: {
      say: 'Disks can lie too. With {away} cut off, {other} acknowledges an entry before its disk has really written it, and the leader commits it.',
    },
    forgotten: {
      say: '{dead} crashes, and its copy is lost. A wiped disk is just as dangerous, which is why Kafka’s controllers won’t start on one.',
      ask: 'Ask what to do with a server that comes back with an empty disk.',
    },
    gone: {
      say: 'With {away} cut off, {leader} wins with {other}’s vote. Neither has the committed write, so it will be lost. Raft is only as reliable as its disks.',
    },
  },
};
