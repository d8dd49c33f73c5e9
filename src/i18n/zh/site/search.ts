import type { siteSearchTexts as en } from '../../en/site/search';

export const siteSearchTexts: typeof en = {
  title: '搜索',
  field: '搜索命令、问题和章节',
  placeholder: '问题、术语或命令……',
  results: (count) => `${count} 条结果`,
  none: '没有找到。换一个词试试，例如“领导者”。',
  all: '全部问题',
  kinds: {
    term: '术语',
    question: '问题',
    chapter: '章节',
    scenario: '场景',
    rule: '规则',
    summary: '一页 Raft',
    challenge: '挑战',
    experiment: '实验',
    page: '页面',
    command: '命令',
  },
  lines: {
    'current-term': 'currentTerm 没有持久化, currentTerm 不持久化, 重启丢失任期',
    'voted-for': 'votedFor 没有持久化, votedFor 不持久化, 重启丢失投票',
    'on-disk': '持久化状态, 落盘, fsync',
  },
  pages: {
    'story=tour': {
      title: '十分钟看懂 Raft',
      text: '导览：共识、选举、日志复制和网络分区，每步一句话。',
      also: '导览, 共识, 入门, 教程, 新手, 快速上手, 从头学起, Raft 原理',
    },
    'story=tour-2': {
      title: '为什么丢不了',
      text: '第二段导览：日志匹配、日志修复、选举限制、图 8、领导者完整性和持久化。',
      also: '第二段导览, 安全性, Raft 为什么安全, 正确性, 进阶',
    },
    'story=tour-3': {
      title: '把 Raft 用起来',
      text: '第三段导览：重试、读取、选举超时、快照和联合共识。',
      also: '第三段导览, Raft 实战, 工程实践',
    },
    summary: {
      title: '一页 Raft',
      text: '状态、消息、规则、性质和术语表，可供复习和打印。',
      also: '总结, 复习, 考试, 考前, 速查表, 知识点, 要点, 图 2, 面试',
    },
    'summary=glossary': {
      title: '术语表',
      text: 'Raft 的每个术语，一句话讲清。',
      also: '术语, 词汇表, 名词解释, 定义',
    },
    'quiz=core': {
      title: '自测',
      text: '核心内容的十道混合题，按主题给分。',
      also: '考试, 复习, 模拟题, 测试, 测验, 刷题',
    },
    'quiz=mistakes': {
      title: '我的错题',
      text: '答错的题，换一组数字再做一遍。',
      also: '错题, 错题本',
    },
    learn: {
      title: '我的进度',
      text: '学习路线：完成了什么，错在哪里，接下来做什么。',
      also: '进度, 继续学习',
    },
    teach: {
      title: '用来教学',
      text: '讲课、可打印的讲义、习题、测验和课程安排。',
      also: '讲义, 打印, 幻灯片, 习题, 练习, 测验, 教学, 老师, 上课',
    },
    example: {
      title: '你自己的例子',
      text: '输入一张日志表：可能发生吗，谁能当选，哪些条目安全？',
      also: '这种日志可能出现吗, 日志表, 习题, 考题, 场景, 输入日志, .raft',
    },
    server: {
      title: '你来当节点',
      text: '由你投票、追加和提交，看看决定错了会怎样。',
      also: '游戏, 扮演节点, 闯关, 关卡, 决定',
    },
    write: {
      title: '自己写一条 Raft 规则',
      text: '写节点的一个函数，让一千个集群找出你的错误。',
      also: '代码, 编程, 写代码, 练习, 编辑器, 实现, grantVote',
    },
    'write=own': {
      title: '自己写一个协议',
      text: '几个函数加一条承诺，用一千个集群来检验。',
      also: '自己的协议, 共识, 代码, 编程, 编辑器, javascript, 设计协议, 模型检查, 不变量',
    },
    embed: {
      title: '嵌入集群',
      text: '把运行中的集群放进博客、维基或幻灯片。',
      also: '嵌入, 网页, 博客',
    },
  },
};
