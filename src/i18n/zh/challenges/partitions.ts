import type { challengeTexts as en } from '../../en/challenges/partitions';

export const challengeTexts: typeof en = {
  'four-or-five': {
    ask: { ask: '{all}个节点的集群，节点一个接一个地宕机，每次宕机后客户端写入一次。集群能承受几次宕机？' },
    parts: { crashes: '宕机几次，写入仍能得到回复' },
    why: {
      odd: '{all}个节点的多数派是{majority}个，宕机的也计入总数。所以能承受{survived}个节点宕机，再多一个就不行了。',
      even: '{all}个节点的多数派是{majority}个，只能承受{survived}个宕机，和{fewer}个节点一样。多出来的节点只是抬高了多数派。',
    },
    change: { ask: '亲手让它们宕机' },
  },
  'minority-leader': {
    ask: {
      plain:
        '网络刚刚分区：一边是 {own}，另一边是 {others}。一个客户端向旧领导者 {leader} 写入，稍后另一个向 {other} 写入。一秒之后会怎样？',
      quorum:
        '启用了 CheckQuorum，网络刚刚分区：一边是 {own}，另一边是 {others}。一个客户端向旧领导者 {leader} 写入，稍后另一个向 {other} 写入。一秒后会怎样？',
    },
    parts: { leaders: '最后画面上的领导者数', answered: '成功的写入' },
    words: { client1: '向 {leader} 的', client2: '向 {other} 的' },
    why: {
      both: '{others} 选出了自己的领导者。{leader} 还以为自己是领导者，但凑不齐{majority}个节点，什么也提交不了：领导者有{leaders}个，说了算的只有一个。',
      stepsDown: '{leader} 在整个超时内没有收到多数派的回复，于是退位。{others} 选出领导者，提交了客户端的写入。',
      majority: '{own} 是多数派，{leader} 继续领导和提交。{others} 凑不成多数派，选不出领导者。',
    },
    change: { plain: '同样的情形，启用 CheckQuorum', quorum: '同样的情形，不用 CheckQuorum' },
  },
  healing: {
    ask: {
      ask: '任期 {old} 的领导者 {leader} 和 {near} 一起被隔在一侧；另一侧由 {next} 领导，任期 {term}。两侧都接受过写入，{leader} 的客户端已放弃。现在网络恢复。',
    },
    parts: { log: '之后 {leader} 的日志', gone: '丢失的写入' },
    why: {
      overwritten:
        '{leader} 得知任期 {term}，改为跟随 {next}。冲突的条目被删除，换成 {next} 的。被删除的条目，从来没有提交过。',
    },
    change: { ask: '不恢复网络，而让 {next} 宕机' },
  },
  'stale-read': {
    ask: {
      stale:
        '{leader} 和 {near} 一起与其他节点断开。另一侧由 {next} 领导，已提交 {fresh}。客户端向 {leader} 读 x，它不向别的节点确认。',
      staleEarly: '{leader} 和 {near} 刚刚一起与其他节点断开，还没有别的领导者。客户端向 {leader} 发出 x 的陈旧读。',
      readIndex:
        '{leader} 和 {near} 一起与其他节点断开。另一侧由 {next} 领导，已提交 {fresh}。客户端用 ReadIndex 向 {leader} 读 x。',
      lease:
        '{leader} 和 {near} 一起与其他节点断开。另一侧由 {next} 领导，已提交 {fresh}。客户端用租约读向 {leader} 读 x。',
      leaseEarly: '{leader} 和 {near} 刚刚一起与其他节点断开，还没有别的领导者。客户端用租约读向 {leader} 读 x。',
    },
    parts: { answer: '客户端收到的回复' },
    words: { none: '暂时没有回复' },
    why: {
      stale: '陈旧读谁也不问。{leader} 按自己已应用的内容回复 {old}，尽管另一侧已提交 {fresh}。',
      current: '{leader} 谁也没问，立即回复 {old}。时间这么短，不可能选出别的领导者，所以它仍是最新值。',
      silent: 'ReadIndex 要先由多数派确认 {leader} 仍是领导者，而它联系不上多数派。宁可不回复，也不能返回旧值。',
      expired: '在别的节点可能当选之前，租约就会到期。{leader} 的租约已到期，不能再独自回复 {old}。',
    },
    change: {
      stale: '改用 ReadIndex 读',
      staleEarly: '改用 ReadIndex 读',
      readIndex: '改用陈旧读',
      lease: '改用陈旧读',
      leaseEarly: '改用陈旧读',
    },
  },
  twice: {
    ask: {
      on: 'x 是 {before}。{leader} 把“x 加一”作为条目 {entry} 提交了，但客户端还没收到回复，它就宕机了。客户端会重试。',
      off: '有一条规则被关闭，所以不识别重复的请求。x 原来是 {before}。客户端发出“x 加一”，没等到回复，{leader} 就宕机了。客户端会重试。',
    },
    parts: { value: '客户端收到回复时的 x' },
    why: {
      once: '{winner} 的日志里已有这个请求：客户端相同，序列号相同。它不会再执行一次，所以 x 是 {value}。',
      twice: '条目 {entry} 已经提交，{winner} 也有它，却把重试当成了新请求：x 是 {value}，多加了一次。',
    },
    change: { on: '同样的情形，但关闭规则', off: '同样的情形，但启用规则' },
  },
};
