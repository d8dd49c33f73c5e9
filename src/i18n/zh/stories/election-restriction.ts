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
    away: { say: '{dead} 宕机了，接下来的写入它都会错过。' },
    commit: { say: '其他节点都存下了条目 {commit}，所以没有 {away} 它也提交了。' },
    crash: {
      say: '现在领导者宕机了，{back} 却重启了，它的日志缺少已提交的条目。',
      ask: '问听众：这个集群里谁绝不能当领导者，为什么？',
    },
    stands: { say: '偏偏 {actor} 最先超时。如果它当选，每份日志都得以它的为准，条目 {committed} 就丢了。' },
    asks: {
      say: '所以投票请求里要写明候选人最后一个条目的索引和任期。',
      ask: '先请听众代替其中一个节点投票，再看它怎么投。',
    },
    refuse: {
      say: '两份日志末尾的任期相同，但候选人的较短，所以 {actor} 拒绝投票。',
      tryIt: '在“规则”中关闭这条规则。谁会丢掉什么？',
    },
    alone: { say: '运行中的其他节点都拒绝了。凭这份日志，{candidate} 再试多少次也选不上。' },
    other: { say: '接着 {actor} 超时了。已提交的条目它一个不少。' },
    even: { say: '连 {actor} 也投给 {candidate}，因为对方的日志和自己的**至少一样新**。' },
    wins: {
      say: '{leader} 当选。想当选，总得从存有条目 {index} 的节点拿到一票，而缺了这个条目就拿不到。',
      ask: '画两个相交的圆：存有条目的节点，和投票的节点。交集只是证明的一半，另一半靠归纳：末尾任期更大的日志，来自已有该条目的领导者。',
    },
    filled: { say: '新领导者把 {actor} 错过的条目发给它。' },
    compare: {
      say: '这是论文的图 7，格子中的数字是任期。{candidate} 请求投票，每个节点都拿自己的最后一个条目和它的比较。',
      ask: '请听众快速判断：较新还是较旧？最后一题多数人会错，因为长的反而旧。',
    },
    longer: {
      say: '{actor} 的日志也以任期 {lastTerm} 结尾，但更长。末尾任期相同时，长的日志较新，所以 {actor} 拒绝投票。',
    },
    newer: {
      say: '{actor} 的日志末尾任期比候选人的大。比较时先看任期，再看长度，所以 {actor} 也拒绝投票。',
      predict: { question: '{next} 的日志也比候选人的长。它会投赞成票吗？', options: ['会', '不会'], right: 0 },
    },
    older: { say: '会。{actor} 的日志虽然更长，末尾却停在任期 {ownTerm}。日志再长，也可能满是从未提交的条目。' },
    result: {
      say: '{late} 的票还没送到，{leader} 就以{all}票中的{votes}票当选了。它的日志不必最新，不落后于投票给它的节点就行。',
    },
  },
};
