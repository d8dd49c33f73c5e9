import type { progressTexts as en } from '../../en/site/progress';

export const progressTexts: typeof en = {
  title: 'Raft 核心',
  about: (chapters, minutes) => `共 ${chapters} 章，约 ${minutes} 分钟。所附练习可做可不做。`,
  read: (count, all) => `共 ${all} 章，你已读完 ${count} 章。`,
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
    majorities: '多数派',
    elections: '任期与选举',
    logs: '日志复制',
    safety: '什么才安全？',
    partitions: '网络分区',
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
