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
      say: 'No number of servers protects Raft from one that lies. With a rule off, {liar} votes for itself and also for {leader}. The third server is cut off.',
      ask: 'Ask what could make a server lie in a real cluster, such as a bug or an attacker with the keys.',
    },
    liar: {
      say: 'Double votes give term {term} two leaders. TLS helps keep attackers out, but tolerating {liars} liar takes {need} servers and a protocol like PBFT.',
    },
    promised: {
      say: 'Disks can lie too. {other} acknowledges an entry before its disk has really finished writing, and the leader commits it.',
    },
    forgotten: {
      say: '{dead} crashes, and its copy is lost. A wiped disk is just as dangerous, which is why Kafka’s controllers won’t start on one.',
      ask: 'Ask what to do with a server that comes back with an empty disk.',
    },
    gone: {
      say: '{leader} wins with {other}’s vote, though neither has the committed write, so it will be lost. Raft is only as reliable as its disks.',
    },
  },
};
