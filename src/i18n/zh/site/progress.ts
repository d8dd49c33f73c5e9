import type { progressTexts as en } from '../../en/site/progress';

export const progressTexts: typeof en = {
  title: '三段导览，讲完整篇论文',
  about: (minutes) => `一共约 ${minutes} 分钟。所附练习可做可不做。`,
  read: (count, all) => `共 ${all} 段导览，你已看完 ${count} 段。`,
  lookUp: (chapters) => `下面的 ${chapters} 章按主题排列，供你查阅。`,
  parts: {
    elections: '多数派与选举',
    logs: '日志及其安全性',
    further: '客户端、快照与成员',
    practice: '实践：运维 etcd、Consul、Kafka、ZooKeeper',
    others: 'Raft 之外',
  },
  summaryAbout: '每条规则一句话，可以播放，也可以打印。',
  test: '自测',
  testAbout: '做十道题，看看掌握了多少。',
  more: '还想练：',
  allChallenges: '全部挑战',
  tested: (right, count) => `上次自测：${count} 题答对 ${right} 题。`,
  next: {
    chapter: (number, title) => `继续第 ${number} 章：${title}`,
    test: '自测：十道题',
    finishTest: (question) => `继续自测：第 ${question} 题`,
    mistakes: (count) => `我的错题：重做 ${count} 题`,
  },
  topics: {
    elections: '多数派与选举',
    logs: '日志复制',
    safety: '什么才安全？',
    clients: '客户端看到什么',
    growth: '快照与成员',
  },
  kinds: { challenges: '预测', levels: '你来当节点' },
  done: '已完成',
  wrong: '答错了',
  result: {
    about: '每道错题都能跳到讲解它的那一步。看完换一组数字，再做一遍。',
    teaches: (chapter) => `看讲解：${chapter}`,
    noMistakes: '没有要重做的错题',
    progress: '我的进度',
  },
};
