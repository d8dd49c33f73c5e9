import type { challengeTexts as en } from '../../en/challenges/viewstamped-replication';

export const challengeTexts: typeof en = {
  'next-in-line': {
    ask: {
      next: '主节点 {old} 刚刚宕机。',
      behind: '主节点 {old} 刚刚宕机。{next} 一直没收到 {value}。',
      skipped: '主节点 {old} 宕机了，{next} 也一起宕机。',
    },
    parts: { leader: '下一个主节点是谁' },
    why: {
      next: '各节点轮流担任主节点：不管谁提出换视图，{old} 之后都是 {best}。',
      behind: '不管漏了什么，都轮到 {best}。其他节点把日志发给它，{value} 也在里面。',
      skipped: '本来轮到 {next}，所以其他节点先等它，等不到才换到 {best}。',
    },
    rule: '每换一个视图，就轮到下一个节点担任主节点，不管它存了什么；它要是宕机了，就再换下一个视图。',
    change: { ask: '之后让 {old} 恢复' },
  },
  'half-sent': {
    ask: {
      kept: '主节点 {old} 发出的 {value} 只有 {holder} 收到。接着 {old} 和 {other} 宕机。',
      lost: '主节点 {old} 发出的 {value} 只有 {holder} 收到，接着两个都宕机了。',
    },
    parts: { survives: '{value} 会保留吗' },
    why: {
      kept: '这些日志都来自同一个视图，而 {holder} 的最长，所以 {value} 留了下来。新的主节点 {next} 要集齐多数派的日志，其中必有 {holder} 的。',
      lost: '活着的节点都没见过 {value}，而 {holder} 重启后也没有任何状态。这是安全的，因为客户端从未得知写入成功。',
    },
    rule: '新的主节点要集齐多数派的日志，采用其中最新的一份。',
    change: { ask: '同样的情形，但 {next} 只认自己的日志' },
  },
  'all-at-once': {
    ask: {
      three: '所有节点都有 {value}。现在 {who} 同时宕机，又马上重启。',
      two: '所有节点都有 {value}。现在 {who} 同时宕机，又马上重启。',
      turn: '所有节点都有 {value}。现在 {who} 轮流宕机再重启，等一个恢复了才轮到下一个。',
    },
    parts: { on: '集群还能继续工作吗' },
    why: {
      three:
        '恢复需要保有状态的多数派来回复，而这样的多数派已经没有了。其余节点的内存里还有 {value}，却不能单独作决定，所以集群卡住了。',
      two: '其余节点构成多数派，而且状态都还在。{who} 可以从它们那里恢复。',
      turn: '无论哪个节点回来，都有多数派记得 {value} 和当前的视图，它可以从中恢复，所以不会丢数据。',
    },
    rule: '节点宕机后，要先从保有状态的多数派（须包括主节点）那里恢复当前状态，才能重新参与。',
    change: { ask: '同样的情形，但不运行恢复协议' },
  },
};
