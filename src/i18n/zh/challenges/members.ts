import type { challengeTexts as en } from '../../en/challenges/members';

export const challengeTexts: typeof en = {
  'joint-majority': {
    ask: {
      joint: '集群正用联合共识从 {oldOnes} 扩到五个节点。网络分区时，{informed} 有联合条目。',
      single: '{newOnes} 正在加入 {oldOnes}。网络分区时，{informed} 有新配置。',
      jump: '有一条规则被关闭：集群一步从 {oldOnes} 扩到五个节点。网络分区时，{informed} 有新配置。',
    },
    parts: { commit: '哪一侧能选出领导者并提交写入' },
    words: { sideA: '{sideA}', sideB: '{sideB}' },
    why: {
      joint:
        '只有 {able} 这一侧能提交，因为另一侧凑不出旧配置的多数派。联合共识期间，{leader} 需要新旧两个配置各自的多数派。',
      single:
        '只有 {able} 这一侧能提交，因为另一侧凑不出自己所用配置的多数派。只加一个节点，新旧多数派必有交集，所以不用联合共识也安全。',
      both: '两侧都认为自己有多数派。{sideA} 使用旧配置，{sideB} 使用新配置。两侧都能提交，日志从此分叉。',
    },
    change: { joint: '同样的情形，但不用联合共识', single: '同样的情形，但关闭规则', jump: '同样的情形，但启用规则' },
  },
  'leaving-early': {
    ask: {
      off: '有一条规则被关闭：{leader} 移除自己，不等提交就离开。它最初的相关消息都丢了。',
      offCrashed: '有一条规则被关闭：{leader} 移除自己，不等提交就离开。它最初的消息丢了，{down} 已宕机。',
      on: '领导者 {leader} 要移除自己，最初的相关消息都丢了。',
      onCrashed: '领导者 {leader} 要移除自己，最初的相关消息都丢了，{down} 已宕机。',
    },
    parts: { leader: '{seconds} 秒后谁是领导者' },
    why: {
      stuck:
        '少了 {leader}，集群再也选不出领导者。它的日志最新，所以不投给任何节点，自己又不再参选。{alive} 凑不齐{all}个节点中的{majority}个。',
      luck: '好在剩下的节点够多，选出了 {winner}。{leader} 走了，谁也不知道有这次变更；节点再少一些，就再也选不出领导者。',
      stays: '{leader} 继续领导，并重发消息，直到变更提交才离开。随后其他节点选出了 {winner}。',
    },
    change: {
      off: '同样的情形，但启用规则',
      offCrashed: '同样的情形，但启用规则',
      on: '同样的情形，但关闭规则',
      onCrashed: '同样的情形，但关闭规则',
    },
  },
  'many-groups': {
    ask: {
      one: 'α 由 {alpha} 领导，β 由 {beta} 领导，γ 由 {gamma} 领导。{down} 即将宕机，之后客户端向每个组写入。',
      follower: 'α 由 {alpha} 领导，β 由 {beta} 领导，γ 由 {gamma} 领导。{down} 即将宕机，之后客户端向每个组写入。',
      majority: 'α 由 {alpha} 领导，β 由 {beta} 领导，γ 由 {gamma} 领导。{down} 即将宕机，之后客户端向每个组写入。',
    },
    parts: { elect: '哪些组要选举', answer: '哪些组的写入得到回复' },
    why: {
      one: '只有 {down} 领导的组需要新领导者。每个组都少了一个节点，但{all}个节点还剩{up}个，每个组都能继续。',
      follower: '{down} 不是任何组的领导者，所以没有定时器到期。每个组少一个跟随者，{all}个节点中的{up}个仍是多数派。',
      majority: '各组共用节点，{all}个中只剩{up}个，在哪个组都不是多数派。还在的领导者什么也提交不了，候选人也选不上。',
    },
    change: { one: '改为让 {other} 宕机', follower: '改为让 {other} 宕机', majority: '只让 {other} 宕机' },
  },
};
