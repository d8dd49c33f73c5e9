import type { challengeTexts as en } from '../../en/challenges/partitions';

export const challengeTexts: typeof en = {
  'four-or-five': {
    ask: { ask: '这{all}个节点一个接一个地宕机，每次宕机后客户端写入一次。' },
    parts: { crashes: '集群能承受几次宕机' },
    why: {
      odd: '{all}个节点的多数派是{majority}个，所以能承受{survived}个宕机，宕机{fatal}个就写不进去了。宕机的节点也计入总数。',
      even: '{all}个节点的多数派是{majority}个，所以能承受{survived}个宕机，宕机{fatal}个就写不进去了。这和{fewer}个节点一样，多出来的节点只是抬高了多数派。',
    },
    change: { ask: '亲手让它们宕机' },
  },
  'minority-leader': {
    ask: {
      plain: '网络刚刚分区。一个客户端向旧领导者 {leader} 写入，稍后另一个向 {other} 写入。',
      quorum: '启用了 CheckQuorum，网络刚刚分区。一个客户端向旧领导者 {leader} 写入，稍后另一个向 {other} 写入。',
    },
    parts: { leaders: '一秒之后，有几个节点自认是领导者', answered: '哪些写入成功' },
    words: { client1: '发给 {leader} 的写入', client2: '发给 {other} 的写入' },
    why: {
      both: '{leader} 还以为自己是领导者，但凑不齐{majority}个节点，提交不了。{others} 选出了自己的领导者：领导者有{leaders}个，能提交的只有一个。',
      stepsDown: '{leader} 在整个超时内没有收到多数派的回复，于是退位。{others} 选出领导者，提交了客户端的写入。',
      majority: '{own} 是多数派，{leader} 继续领导和提交。{others} 凑不成多数派，选不出领导者。',
    },
    change: { plain: '同样的情形，启用 CheckQuorum', quorum: '同样的情形，不用 CheckQuorum' },
  },
  healing: {
    ask: { ask: '{leader} 领导任期 {old} 时被隔开，{next} 领导任期 {term}。两边都接受过写入，现在网络恢复。' },
    parts: { log: '之后 {leader} 的日志是哪一个', gone: '如果没人重发，哪些写入会丢失' },
    why: {
      overwritten: '{leader} 得知任期 {term} 后退位，把自己的新条目换成 {next} 的。被删除的条目都没有提交过。',
    },
    change: { ask: '不恢复网络，而让 {next} 宕机' },
  },
  'stale-read': {
    ask: {
      stale: '有一条规则被关闭：领导者直接回答读请求。{next} 已提交 {fresh}，客户端向 {leader} 读取。',
      staleEarly: '有一条规则被关闭：领导者直接回答读请求。{leader} 刚被隔开，客户端向它读取。',
      readIndex: '{leader} 被隔在一侧，{next} 已提交 {fresh}。客户端向 {leader} 读取。',
      lease: '{next} 已提交 {fresh}。客户端向 {leader} 发起租约读。能收到领导者消息的节点不理会候选人。',
      leaseEarly: '{leader} 刚被隔开，一个租约读在租约到期之前送到。能收到领导者消息的节点不理会候选人。',
      expiredEarly: '{leader} 刚被隔开，一个租约读在租约到期之后送到。能收到领导者消息的节点不理会候选人。',
    },
    parts: { answer: '客户端收到什么回复' },
    words: { none: '暂时没有回复' },
    why: {
      stale:
        '另一侧已提交 {fresh}，{leader} 却回复 {old}：这就是陈旧读。按 Raft 的规则，它得先问多数派，也就不会回复。',
      current: '{leader} 没有联系其他节点，立即回复 {old}。时间这么短，不可能选出别的领导者，所以它仍是最新值。',
      silent: '{leader} 要先请多数派确认自己仍是领导者，却联系不上多数派。宁可不回复，也不能返回旧值。',
      expired: '在别的节点可能当选之前，租约就会到期。{leader} 的租约已到期，不能再独自回复 {old}。',
    },
    change: {
      stale: '同样的情形，但启用规则',
      staleEarly: '同样的情形，但启用规则',
      readIndex: '同样的情形，但不确认领导者身份',
      lease: '同样的情形，但不确认领导者身份',
      leaseEarly: '同样的情形，但不确认领导者身份',
      expiredEarly: '同样的情形，但不确认领导者身份',
    },
  },
  'safe-read': {
    ask: { ask: '{leader} 是领导者，它这一侧有{all}个节点中的{side}个。客户端向它读取。' },
    parts: { read: '发完一轮心跳后，{leader} 会怎样' },
    words: { answers: '回答', majority: '还在等多数派', ownTerm: '还在等当前任期的条目提交' },
    why: {
      answers: '{leader} 提交过当前任期的条目，又有多数派确认它仍在任。它知道哪些写入已经提交，所以可以回答。',
      majority: '{all}个节点中只有{side}个确认 {leader} 在任。其余节点可能已经另选领导者、写了新值，所以它不能回答。',
      ownTerm: '{leader} 联系得上多数派，但还没提交过当前任期的条目，不知道哪些写入已经提交。读请求只能等。',
    },
    change: { ask: '同样的情形，但不确认领导者身份' },
  },
  'same-number': {
    ask: { ask: '{old} 没有回复 {own}。后来 {leader} 写入了 {other}。现在 {own} 用同一个序列号重试。' },
    parts: { value: '最后的值是什么' },
    why: {
      skipped: '状态机认得这个序列号，跳过重试，{other} 得以保留。第一次的写入就在 {leader} 的日志里，已经应用过。',
      applied: '第一次的写入没能离开 {old}，状态机没见过这个序列号。重试排在另一次写入之后生效：{own}。',
    },
    change: { ask: '同样的情形，但没有序列号' },
  },
  twice: {
    ask: {
      on: '计数器原来是 {before}。{leader} 提交了一次加一，没回复就宕机了。客户端重试。',
      off: '有一条规则被关闭：不识别重复的请求。计数器原来是 {before}。{leader} 提交了一次加一就宕机了，客户端重试。',
    },
    parts: { value: '重试之后，计数器是多少' },
    why: {
      once: '{winner} 认出这是重试，不再执行，所以计数器是 {value}。它的状态机已经应用过这个客户端的这个序列号。',
      twice:
        '{winner} 把重试当成了新请求：计数器是 {value}，多加了一次。第一次的请求是条目 {entry}，已经提交，{winner} 也有它。',
    },
    change: { on: '同样的情形，但关闭规则', off: '同样的情形，但启用规则' },
  },
};
