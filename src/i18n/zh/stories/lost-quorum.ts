import type { chapterCaptions as en } from '../../en/stories/lost-quorum';

export const chapterCaptions: typeof en = {
  tryIt: '第一个集群里还有一个节点宕机。把它也重启：它要补上什么才算追上？',
  parts: {
    gone: '只剩一个',
    survivor: '重建集群',
  },
  steps: {
    stored: {
      say: '{holders} 存下了写入，这就是多数派：x 是 {value}，客户端也已得知。当时 {away} 正好宕机。',
      ask: '问听众：剩下的这个节点该怎么办？等待是对的，虽然帮不了谁。',
    },
    gone: { say: '现在 {dead} 也宕机了，没有一个节点在运行。' },
    back: { say: '能重新启动的只有 {back}，而它恰好没有那次写入。' },
    alone: {
      say: '{actor} 一再参选，却永远选不上：{all}个节点中要有{majority}票。Raft 自己解决不了，只能由人来恢复。',
    },
    repaired: { say: '第一种办法是修好一个宕机的节点。{leader} 的磁盘上还有那次写入，它当选了，什么也没丢。' },
    kept: { say: 'x 是 {value}，和客户端当初得知的一样。应当先试这个办法，因为只有它能保证不丢数据。' },
    survivor: { say: '磁盘都救不回来？那就用剩下的数据建一个新集群。{leader} 是唯一的成员，自己一票就能当选。' },
    lacks: {
      say: '{leader} 又能写入了，但 x 是 {value}。对 x 的最后一次写入确认过，却丢了：这块磁盘上从来没有它。',
      ask: '问听众：运维人员该怎样告诉用户？有些确认过的写入已经丢了。',
    },
    grown: { say: '{fresh} 是新机器，加入后又有{count}个成员了。用备份恢复也是这样，只是备份之后的写入都会丢。' },
    never: { say: '又可以写入了，x 是 {value}。千万别再启动旧节点：它们还保留着旧配置，会组成另一个集群。' },
  },
};
