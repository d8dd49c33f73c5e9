import type { challengeTexts as en } from '../../en/challenges/elections';

export const challengeTexts: typeof en = {
  'first-candidate': {
    ask: { ask: '领导者 {leader} 刚刚宕机，其他节点的定时器还在走。' },
    parts: { first: '谁最先参选', wins: '最先参选的节点这次能当选吗' },
    why: {
      wins: '{first} 的定时器最先到期，日志也不比别人旧。别的节点还没来得及参选，它就得到了多数票。',
      behind: '{first} 最先参选，但它的日志缺少其他节点已有的条目，所以被拒绝。{winner} 随后在任期 {newTerm} 当选。',
    },
    change: { ask: '让 {second} 的定时器先到期' },
  },
  'near-tie': {
    ask: { ask: '{leader} 已宕机。{both} 的定时器只差 {gap} 毫秒到期，比一条消息的延迟还短。' },
    parts: { term: '下一任领导者在哪个任期产生' },
    why: {
      won: '两个节点都参选了，但 {winner} 的请求先到达足够多的节点。它得到{votes}票（需要{majority}票）。',
      split:
        '选票被瓜分，{winner} 到任期 {newTerm} 才当选。{both} 各得两票，而需要{majority}票；新的随机超时分出了胜负。',
    },
    change: { ask: '让 {second} 的定时器现在就到期' },
  },
  'short-log': {
    ask: { ask: '{leader} 已宕机。{stale} 缺少条目 {entry}，却最先超时。' },
    parts: { votes: '算上自己，{stale} 能得几票', leader: '最后谁当领导者' },
    why: {
      refused:
        '有条目 {entry} 的节点不会投给 {stale}，结果是 {winner} 在任期 {newTerm} 当选。{stale} 的日志比它们落后，需要{majority}票，只得{votes}票。',
      minority: '条目 {entry} 只在{all}个节点中的{holders}个上，不是多数派，所以从未提交。{stale} 没有它也可以当选。',
    },
    change: { ask: '让有这个条目的 {holder} 先参选' },
  },
  'long-log': {
    ask: { ask: '{leader} 已宕机，各节点的日志不一样。{candidate} 最先超时。' },
    parts: { votes: '算上自己，{candidate} 能得几票', wins: '它这次能当选吗' },
    why: {
      longer: '{candidate} 的日志虽长，末尾的任期却比 {rival} 的小。投票先比最后一个条目的任期；任期相同，才比长短。',
      later: '{candidate} 的日志虽短，末尾的任期却更大。投票先比最后一个条目的任期，所以连 {rival} 也投给它。',
    },
    change: { ask: '让 {rival} 先超时' },
  },
  'forgotten-vote': {
    ask: {
      off: '有一条规则被关闭：投票不存盘。{forget} 投给 {leader} 后重启过，现在 {second} 在同一任期参选。',
      on: '{forget} 投给 {leader} 后重启过，现在 {second} 在同一任期参选。',
    },
    parts: { votes: '算上自己，{second} 能得几票', leaders: '有几个节点在任期 {term} 当选' },
    why: {
      two: '{forget} 忘了自己投过票，又投了一次。{second} 得到{votes}票，任期 {term} 有了两个领导者。这是绝不允许的。',
      enough: '{forget} 在同一任期投了两次。{second} 得{votes}票，而需要{majority}票，所以领导者仍只有一个：全靠运气。',
      kept: '{forget} 从磁盘上找回了投票记录，不再投给别人。{second} 得{votes}票，而需要{majority}票，所以这个任期仍然只有一个领导者。',
    },
    change: { off: '同样的情形，但投票写入磁盘', on: '同样的情形，但投票不持久化' },
  },
};
