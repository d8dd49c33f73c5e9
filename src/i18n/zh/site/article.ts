import type { articleTexts as en } from '../../en/site/article';

export const articleTexts: typeof en = {
  pageTitle: '图解 Raft：一文读懂 Raft 共识算法',
  about: 'Raft 怎样选举领导者、复制日志，又怎样在宕机和网络分区时保证安全。每条规则都配有可以播放的模拟。',
  contents: '目录',
  inPaper: (section) => `对应论文：${section}`,
  stepThrough: '逐步观看',
  puzzle: '去解谜题',
  exercise: '去做练习',
  rule: '规则',
  play: '播放',
  pause: '暂停',
  start: '启动集群',
  loadFailed: '模拟没能加载。请检查网络后重试。',
  majorities: {
    entry: '牛奶',
    noEntry: '没有',
    pick: (count) => `再选 ${count} 个节点，凑成多数派。`,
    overlap: (servers) => `这是一个多数派，其中有 ${servers}。缺少“牛奶”的候选人拿不全这些票。`,
  },
  timeouts: {
    range: (min, max) => `选举超时：${min === max ? `固定 ${min}` : `${min} 到 ${max}`} 毫秒`,
    result: (splits, trials) => `${trials} 次选举中，有 ${splits} 次选票瓜分。`,
  },
};
