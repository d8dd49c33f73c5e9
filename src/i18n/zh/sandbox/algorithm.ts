import type { algorithmTexts as en, LineSentences, StepFacts } from '../../en/sandbox/algorithm';

const entries = (from: number, to: number): string => (from === to ? `条目 ${to}` : `条目 ${from} 至 ${to}`);

function behind({ me, from, ownLast, theirLast }: StepFacts): string {
  if (theirLast.index === 0) return `${from} 的日志是空的，而 ${me} 的不是`;
  return theirLast.term < ownLast.term
    ? `${from} 的日志止于任期 ${theirLast.term}，而 ${me} 的止于任期 ${ownLast.term}`
    : `两份日志都止于任期 ${ownLast.term}，但 ${from} 的更短`;
}

const conflicts = ({ me, conflict }: StepFacts): string =>
  `${me} 的条目 ${conflict?.index} 属于任期 ${conflict?.own}，领导者的却属于任期 ${conflict?.theirs}`;

const reasons: LineSentences = {
  newTerm: ({ me, term, wasCandidate }) =>
    `${wasCandidate ? `${me} 到超时还没有当选` : `${me} 的选举定时器到期了`}，于是进入任期 ${term}，投自己一票，并向其他节点请求投票。`,
  upToDate: (f) => `${behind(f)}。${f.from} 可能缺少已提交的条目，所以 ${f.me} 不投给它。`,
  grantVote: ({ me, from, term, isByRules }) =>
    `${me} ${isByRules ? `在任期 ${term} 还没有投过票` : `不记得在任期 ${term} 投过别人`}，${from} 的日志也不比它的旧，所以它投给 ${from}。`,
  countVote: ({ me, from }) => `${from} 拒绝投票，所以 ${me} 的票数没有增加。`,
  redirect: ({ me, leader }) =>
    `只有领导者才接受命令，所以 ${me} ${leader === null ? '拒绝了客户端' : `让客户端去找 ${leader}`}。`,
  deleteConflict: (f) =>
    f.conflict
      ? `${conflicts(f)}。${f.me} 删掉这个条目及其后的全部条目，换成领导者的。`
      : `${f.me} 已经有这些条目了，原样保留。`,
  appendMissing: ({ me, prev, ownLast, lastIndex }) =>
    `${prev === 0 ? '前面没有需要核对的条目' : `条目 ${prev} 通过了一致性检查`}，所以 ${me} 追加${entries(ownLast.index + 1, lastIndex)}，并向领导者确认。`,
  followCommit: ({ me, committed: { from, to } }) => `领导者说${entries(from, to)} 已经提交，于是 ${me} 也提交并应用。`,
  countReplicas: ({ me, servers, acknowledged: { index, count } }) =>
    `据 ${me} 所知，${servers} 个节点中只有 ${count} 个存有条目 ${index}，不够多数派，所以还不能提交。`,
  commitOwnTerm: ({ me, term, servers, committed, onMajority: entry }) =>
    committed.to >= committed.from
      ? `${servers} 个节点中有 ${entry.count} 个确认了条目 ${entry.index}，它又属于当前任期，所以 ${me} 提交了它${committed.from < committed.to ? '和它之前的所有条目' : ''}。`
      : `多数派存下了条目 ${entry.index}，但它属于任期 ${entry.term}，而 ${me} 已在任期 ${term}。以前任期的条目不能靠数副本来提交。`,
};

const faults: LineSentences = {
  staleReply: ({ me, term, theirTerm }) =>
    `这条回复属于任期 ${theirTerm}，而 ${me} 已在任期 ${term}。少了这一行，${me} 照样把它算数。`,
  oneVote: ({ me, from, term, oldVote }) =>
    `${me} 在任期 ${term} 已经投给了${oldVote === 'itself' ? '自己' : ` ${oldVote}`}。少了这一行，它又投给了 ${from}。`,
  upToDate: (f) =>
    f.hasGranted
      ? `${behind(f)}。按正确的写法应该拒绝，${f.me} 却投给了 ${f.from}。`
      : `${f.from} 的日志虽然更短，却止于更高的任期。按正确的写法应该投给它，${f.me} 却拒绝了。`,
  deleteConflict: (f) => `${conflicts(f)}。少了这一行，${f.me} 留着自己的条目，还回复了成功。`,
  followCommit: ({ me, match, committed }) =>
    `这次请求只核对到 ${me} 的条目 ${match}，${me} 却一直提交到了条目 ${committed.to}。`,
  commitOwnTerm: ({ me, term, onMajority }) =>
    `条目 ${onMajority.index} 属于任期 ${onMajority.term}，而 ${me} 已在任期 ${term}。按正确的写法应该再等，${me} 却提交了它。`,
  save: ({ me }) => `${me} 没有把三者都写入磁盘，一旦宕机，没写的就忘了。`,
  awaitDisk: ({ me }) => `${me} 不等写盘完成就发消息。如果此时宕机，消息里的承诺就落空了。`,
};

export const algorithmTexts: typeof en = {
  follow: '跟踪哪个节点',
  latest: '自动',
  back: '上一步',
  next: '下一步',
  stepOf: (button, server) => `${button}（${server}）`,
  showAll: '显示全部',
  showLess: '只看当前',
  close: '关闭算法',
  hint: '选中一行，可以了解详情，或在执行到它时暂停。',
  playing: '暂停或点“下一步”，就能看到每一行及其取值。',
  start: '每个节点都从跟随者做起，等着自己的选举定时器到期。点“下一步”，看看谁先到期。',
  notYet: (server) => `${server} 还没有处理过任何事件。`,
  acted: '点“下一步”，看看节点如何应对。',
  idle: (server, hasLeader) =>
    server !== null
      ? `除非你做点什么，${server} 不会再有新的动作。`
      : hasLeader
        ? '接下来只有心跳了。给集群找点事做吧。'
        : '除非重启节点或恢复网络，不会再有新的动静。',
  sendWrite: '发起一次写入',
  crashLeader: '让领导者宕机',
  events: {
    electionTimeout: '选举超时',
    heartbeatTimeout: '该发心跳了',
    restart: '重启',
    command: '收到客户端的命令',
    request: (type, from) => `收到 ${from} 的 ${type}`,
    reply: (type, from) => `收到 ${from} 对 ${type} 的回复`,
  },
  reasons,
  faults,
  applies: ({ me, committed: { from, to } }) =>
    `${me} 刚把 commitIndex 提高到 ${to}，于是应用${entries(from, to)}，到此为止。`,
  withNoop: (reason) => `${reason}新领导者随即追加一个不含命令的空条目。`,
  nothingChanges: (server) => `这条消息已经没有意义，${server} 不予理会。`,
  conditionIsFalse: '条件在这里不成立，所以这一行什么也不做。',
  ranWith: (values) => `刚刚执行了这一行${values.length === 0 ? '' : `：${values.join('；')}`}。`,
  down: (server) => `${server} 已宕机，不执行任何代码。`,
  rulesChanged: '规则已经改变，点“下一步”看它如何执行。',
  stepAt: (server, time) => `${server}，${time}`,
  takenOver: (extension) => `这一步涉及${extension}，不在这份伪代码的范围内。`,
  extensions: {
    override: '被人为改写的决定',
    preVote: '预投票（PreVote）',
    stickyLeader: '领导者健在时不理会候选人的机制',
    checkQuorum: '多数派检查（CheckQuorum）',
    snapshots: '快照',
    transfer: '领导权转移',
    reads: '不经过日志的读取',
    membership: '成员变更',
    conflictHint: '冲突提示',
    heartbeatsWait: '要等待写盘的心跳',
    priorities: '节点的选举优先级',
    pipeline: '流水线复制',
    retryLookup: '在以前任期的条目中查找重试的命令',
    singleServer: '一个节点就算多数派的情形',
    other: '脚本安排的动作或破坏规则留下的后果',
  },
  values: {
    true: '成立',
    false: '不成立',
    check: (values, result) => `${values}，${result}`,
    from: (server) => `来自 ${server}`,
    to: (servers) => `发给 ${servers}`,
    deleted: (entries) => `删除 ${entries}`,
    appended: (entries) => `追加 ${entries}`,
    words: {
      none: '无',
      missing: '不存在',
      follower: '跟随者',
      precandidate: '预候选人',
      candidate: '候选人',
      leader: '领导者',
    },
  },
  emptyLog: '没有条目',
  changed: '有规则被关闭',
  ran: '已执行',
  lineSwitch: (number) => `第 ${number} 行`,
  needed: '如果这一行照常执行，这一步的结果就会不同。',
  notMet: '条件不成立',
  noopOff: '本次运行未启用',
  stopNext: '下次执行到这里时暂停',
  showLast: '回到上次执行时',
  waiting: '有节点执行到这一行时，播放就会暂停。',
  notSoon: (seconds, isCondition) =>
    `接下来 ${seconds} 秒模拟时间内，${isCondition ? '这个条件在任何节点上都不会成立' : '没有节点会执行这一行'}。如果你的操作让它发生，播放会停在这里。`,
  notLately: (seconds, isCondition) =>
    `过去 ${seconds} 秒模拟时间内，${isCondition ? '这个条件在任何节点上都不曾成立' : '没有节点执行过这一行'}。`,
  skipped: (extension) => `涉及${extension}的步骤不在伪代码的范围内，没有计入。`,
  recipes: { deleteConflict: '要制造冲突，可以先切断网络，向旧领导者写入，等选出新领导者后再恢复网络。' },
  write: '自己写这条规则',
  print: '打印或复制伪代码',
};
