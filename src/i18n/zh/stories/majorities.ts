import type { chapterCaptions as en } from '../../en/stories/majorities';

export const chapterCaptions: typeof en = {
  tryIt: '逐个让节点宕机。到第几个时领导者无法再提交？再试试四个的集群。',
  parts: {
    majority: '多数派',
    cut: '网络分区还是宕机',
    sides: '两边',
    stop: '没有多数派',
  },
  steps: {
    votes: {
      say: '{voters} 投给了 {leader}。{all}个节点中的{majority}个就是多数派，于是它成为任期 {leaderTerm} 的领导者。',
    },
    stored: { say: '{holders} 存下了 {command}，又是多数派，于是提交。在 Raft 中一切由多数派决定。' },
    cut: { say: '网络分区：一边是 {few}，一边是 {many}。后者收不到 {leader} 的消息，分不清它是否已经宕机。' },
    two: { say: '于是它们选出 {leader}，而 {old} 安然无恙，仍在领导另一边。两个领导者：危险吗？' },
    shared: { say: '{one} 选出 {old}，{other} 选出 {leader}。多数派必有交集（{both}）：一个任期至多一个领导者。' },
    few: {
      say: '客户端向 {old} 写 {command}，{other} 也存了。但{all}个节点中的{copies}个不是多数派，无法提交。',
      tryIt: '等多久都行。网络断开期间 {old} 能提交这个条目吗？',
    },
    many: { say: '{leader} 让{all}个节点中的{copies}个存下 {command}，于是提交。最多只有一边能有多数派。' },
    crash: { say: '现在 {dead} 也宕机了。这一边只剩 {leader} 和 {other}：{all}个节点中的{left}个，不是多数派。' },
    stuck: {
      say: '{command} 存在{copies}个节点上，而提交需要{majority}个。客户端只能等，因为没有回复总好过错误的回复。',
    },
    restart: { say: '{actor} 重启，任期、投票和日志都从磁盘恢复。这一边又有了多数派。' },
    on: { say: '{leader} 联系到了多数派：{command} 已提交。虽然多花了些时间，但没有丢数据。' },
    odd: {
      say: '客户端重试过，所以 {command} 在日志里重复了，但只执行一次。{all}个节点能承受{down}个宕机；{more}个要有{larger}个才过半，承受的并不更多。',
    },
  },
};
