import type { chapterCaptions as en } from '../../en/stories/election-restriction';

export const chapterCaptions: typeof en = {
  tryIt: '隔离一个跟随者，写入一个值，等它超时，再让它重新接入。它能当选吗？又会给其他节点添什么麻烦？',
  parts: {
    short: '较短的日志',
    refused: '被拒绝',
    elected: '当选',
    compare: '哪份较新？',
  },
  steps: {
    away: { say: '{dead} 宕机，日志停在条目 {last}。接下来的写入，它都会错过。' },
    commit: { say: '{holders} 都存了条目 {commit}，所以它已提交。{away} 却从没收到过它。' },
    crash: {
      say: '领导者 {dead} 宕机，而 {back} 恢复运行。{back} 的日志只到条目 {own}，其他节点的到条目 {others}。',
      ask: '问听众：这个集群里谁绝不能当领导者，为什么？',
    },
    stands: { say: '偏偏 {actor} 最先参选。如果它当选，大家都得以它的日志为准，已提交的条目 {committed} 就丢了。' },
    asks: {
      say: '所以投票请求要写明最后一个条目（lastLogIndex、lastLogTerm）。{candidate} 的是任期 {lastTerm} 的条目 {last}。',
      ask: '先请听众代替其中一个节点投票，再看它怎么投。',
    },
    refuse: {
      say: '{actor} 比较日志：最后一个条目的任期都是 {both}，自己到条目 {own}，{candidate} 只到条目 {theirs}。对方的日志较旧，所以拒绝投票。',
      tryIt: '在“规则”中关闭这条规则。谁会丢掉什么？',
    },
    alone: { say: '其他节点都拒绝了，{candidate} 只有自己的{votes}票。它可以一再参选，但永远选不上。' },
    other: { say: '{actor} 在任期 {actorTerm} 参选。它的日志到条目 {last}，已提交的条目一个不少。' },
    even: { say: '连 {actor} 也投给 {candidate}：对方的日志至少和自己的一样新。' },
    wins: {
      say: '条目 {index} 在写入它的任期内就到了多数派。想当选，总得从这些节点拿到一票，缺了它就拿不到。{leader} 有它。',
      ask: '画两个相交的圆：存有条目的节点，和投票的节点。交集只是证明的一半，另一半靠归纳：末尾任期更大的日志，来自已有该条目的领导者。',
    },
    filled: { say: '{leader} 给 {actor} 补上错过的条目。条目只有一个流向：从领导者到跟随者。' },
    compare: {
      say: '两份日志，怎么比新旧？来看图 7 的日志。{candidate} 请求投票，它的最后一个条目是任期 {lastTerm} 的条目 {last}。',
      ask: '请听众快速判断：较新还是较旧？最后一题多数人会错，因为长的反而旧。',
    },
    longer: {
      say: '{actor} 最后一个条目的任期也是 {lastTerm}，但日志到条目 {own}，对方只到 {theirs}。任期相同，长的较新，所以拒绝投票。',
    },
    newer: {
      say: '{actor} 最后一个条目的任期是 {own}，{candidate} 的是 {theirs}。任期大的较新，与长短无关，所以 {actor} 拒绝投票。',
      predict: {
        question: '下一个节点的日志比 {candidate} 的长，但最后一个条目的任期较小。它投不投？',
        options: ['投', '不投'],
        right: 0,
      },
    },
    older: {
      say: '{actor} 的日志更长（{own} 条对 {theirs} 条），但最后一个条目的任期 {ownTerm} 小于对方的 {theirTerm}，所以它投赞成票。',
    },
    result: {
      say: '{leader} 以{all}票中的{votes}票当选。投票时要比较日志，所以新领导者不会缺少已提交的条目。',
    },
  },
};
