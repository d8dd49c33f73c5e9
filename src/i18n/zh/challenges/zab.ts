import type { challengeTexts as en } from '../../en/challenges/zab';

export const challengeTexts: typeof en = {
  'who-leads': {
    ask: { ask: '领导者 {old} 宕机了。{away} 宕机期间漏掉了 {value}，但及时恢复，赶上了投票。' },
    parts: { leader: '下一个领导者是谁' },
    why: {
      history: '历史最新的当选。存有 {value} 的节点里，{best} 的节点 ID 最大。',
      number: '好几个节点都有 {value}，这时节点 ID 最大的当选，也就是 {best}。',
    },
    rule: '历史最新的节点当选；一样新的，节点 ID 最大的当选。',
    change: { ask: '同样的情形，但只比节点 ID' },
  },
  'last-words': {
    ask: {
      heard: '领导者 {old} 正在发送 {value} 时宕机，只有 {holder} 收到了。',
      unheard: '领导者 {old} 断了网，独自把 {value} 写进磁盘，然后宕机。',
      gone: '领导者 {old} 发出的 {value} 只有 {holder} 收到，现在两个都宕机了。',
    },
    parts: { survives: '{value} 会保留吗', leader: '下一个领导者是谁' },
    why: {
      heard: '{best} 的历史最新，所以当选，其他节点从它那里得到 {value}。没有提交过的写入，也可能留下来。',
      unheard: '活着的节点都没见过 {value}，会接着往下写。{old} 恢复以后，只能把它删掉。',
      gone: '活着的节点都没有 {value}，于是节点 ID 最大的当选。写入丢了，不过客户端从未得知它成功。',
    },
    rule: '新领导者以多数派中最新的历史为准，其他节点都向它对齐。',
    change: { ask: '同样的情形，但只比节点 ID' },
  },
  'what-is-cut': {
    ask: { ask: '领导者 {old} 断了网，还在继续写。其他节点已经跟随 {leader}。现在 {old} 回来了。' },
    parts: { gone: '{old} 得删掉什么' },
    why: {
      cut: '{old} 被隔离期间接受的写入不在 {leader} 的历史里，所以要丢弃。{common} 在这份历史里，所以保留。',
    },
    rule: '跟随新领导者的节点要采用它的历史；领导者没有的，一律删掉。',
    change: { ask: '同样的情形，但 {old} 什么都不删' },
  },
  'which-number': {
    ask: {
      leader: '上一次写入的 zxid 是 {last}。现在领导者 {leader} 宕机，之后客户端写入 {value}。',
      follower: '上一次写入的 zxid 是 {last}。现在跟随者 {who} 宕机，之后客户端写入 {value}。',
      twice: '上一次写入的 zxid 是 {last}。现在领导者 {leader} 宕机，接替它的 {next} 也宕机，之后客户端写入 {value}。',
    },
    parts: { number: '这次写入的 zxid 是什么' },
    why: {
      leader: '新的领导者开启新的纪元，计数器从头开始。',
      follower: '{leader} 还是领导者，纪元不变，计数器继续递增。',
      twice: '每个领导者都开启自己的纪元，哪怕什么都没来得及写。',
    },
    rule: '每个新领导者都开启下一个纪元，写入的编号从头数起。',
    change: { ask: '之后让 {who} 恢复' },
  },
};
