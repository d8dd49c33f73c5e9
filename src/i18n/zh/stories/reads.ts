import type { chapterCaptions as en } from '../../en/stories/reads';

export const chapterCaptions: typeof en = {
  tryIt: '切断网络，在多数一侧写入，再到两侧去读：“x?”“x? ReadIndex”“x? 陈旧读”。各读到什么？',
  parts: {
    log: '走日志',
    index: 'ReadIndex',
    lease: '租约读',
    stale: '陈旧读',
    cut: '分区时的 ReadIndex',
    old: '分区时的陈旧读',
    leased: '分区时的租约读',
    new: '新领导者',
    follower: '从跟随者读',
    off: '不作确认',
  },
  steps: {
    'log-ask': {
      say: '客户端 {client} 问 {leader}：x 是多少？难的是保证读到的不是旧值。最直接的办法：读请求也像写入一样，走一遍日志。',
      ask: '问听众：领导者直接回复，会出什么错？它可能已经不是领导者了。',
    },
    'log-append': { say: '{leader} 把这次读追加为条目 {last}。它什么也不改，每个跟随者却都得存一份。' },
    'log-done': {
      say: '条目 {last} 已提交：x 是 {value}。被取代的领导者提交不了，所以绝不会读到旧值。只是代价太高。',
    },
    'index-note': {
      say: 'ReadIndex 不占条目：{leader} 记下自己的 commitIndex {commit}，再发一轮心跳，确认自己仍是领导者。',
    },
    'index-yes': {
      say: '加上 {other}，已有{count}个节点确认：读请求到达时 {leader} 仍是领导者。条目 {commit} 也已应用，可以回复：x 是 {value}。',
      ask: '问听众：ReadIndex 省了什么？省了日志和磁盘，没有省往返。',
    },
    lease: {
      say: '租约读连这次往返也省了。{leader} 刚发出的心跳得到了多数派的确认，它们暂时不会另选领导者，所以它直接回复 x 是 {value}。',
      tryIt: '租约依赖时钟。在“时钟与磁盘”中把 {leader} 的时钟调慢一半，再隔离它：它还会回复“x? lease”多久？',
      ask: '问听众：租约依赖什么？各节点的时钟要走得差不多快，但显示的时间不必相同。',
    },
    stale: {
      say: '陈旧读不向其他节点确认。{actor} 只应用到条目 {own}，回复 x 是 {value}；在 {leader} 上，x 已经是 {newer}。',
      ask: '问听众：什么时候读到稍旧的值也可以接受？这种情况很常见，比如查询服务列表。',
    },
    'cut-asks': {
      say: '网络分区：多数一侧由 {leader} 领导，x 是 {newer}。客户端 {client} 却用 ReadIndex 去问任期 {oldTerm} 的旧领导者 {old}。',
      ask: '问听众：S1 明明知道 x 的值，为什么不说？',
    },
    'cut-waits': {
      say: '回复之前，{old} 先向其他节点确认自己是否仍是领导者。',
    },
    'cut-few': { say: '只有 {reached} 确认了。{all}个节点里才{few}个，不是多数派。{old} 无法确认，就不回复。' },
    'cut-down': {
      say: '网络恢复。{actor} 得知任期 {actorTerm}，退位并放弃这次读。客户端 {client} 从头到尾没有读到错误的值。',
    },
    'cut-done': {
      say: '客户端 {client} 重试，{leader} 回复：x 是 {value}。Consul 的 consistent 模式就是这样：每次读都先由多数派确认。',
    },
    old: { say: '同样的分区，但这次允许陈旧读：{actor} 立即回复 x 是 {value}，而 {leader} 上早已是 {newer}。' },
    'old-told': {
      say: '客户端 {client} 读到 {value}。这就是 Consul 的 stale 模式：任何节点都能回复，又快又总是可用，但可能是旧值。',
      ask: '问听众：客户端该怎样看待这个值？是它自己选的陈旧读。',
    },
    leased: {
      say: '{actor} 被隔在少数一侧，凭租约回复：x 是 {value}。只要时钟漂移不超限，租约到期前就选不出别人。',
      ask: '问听众：被隔开的领导者为什么可以独自回复？因为只要时钟漂移不超限，租约在别人能当选之前就到期。',
    },
    'lease-over': {
      say: '其他节点超时了，{leader} 在任期 {leaderTerm} 当选。{old} 还不知道，但它的租约已经到期。',
    },
    'lease-asks': {
      say: '又有一个读请求到达 {old}。租约已到期，只能先问多数派，却联系不上。所以它不回复。',
    },
    'new-waits': {
      say: '{leader} 刚刚当选。条目 {entry} 它有，{old} 也提交过，但它自己的 commitIndex 还是 {commit}，所以读请求得等。',
      ask: '问听众：新领导者有全部已提交的条目，还在等什么？它还不知道哪些已提交。',
    },
    'new-own': {
      say: '它自己的空条目已提交，前面的也随之提交，commitIndex 变成 {commit}。新领导者追加空条目（no-op），正是为此。',
    },
    'new-done': { say: '加上 {other} 的回复，多数派也确认了 {leader}。现在可以回复：x 是 {value}。' },
    'follower-asks': {
      say: '读请求都得由领导者回复吗？客户端 {client} 问的是跟随者 {actor}，它先向 {leader} 要一个读索引（read index）。',
      tryIt: '在 {leader} 回复之前把它隔离。{actor} 还会回复客户端吗？',
    },
    'follower-index': {
      say: '{leader} 要做的检查和自己处理读请求时一样：它已提交过本任期的条目，于是记下 commitIndex，再确认自己仍是领导者。',
    },
    'follower-told': { say: '然后它告诉 {reader}：日志已提交到条目 {commit}。' },
    'follower-answers': {
      say: '{actor} 已应用到条目 {entry}，可以回复：x 是 {value}，和从领导者读到的一样新。etcd 和 TiKV 都支持这样读。',
      ask: '问听众：这样替领导者省了什么？它仍要处理一个很小的请求，但不用发送数据。',
    },
    off: {
      say: '不确认行不行？关闭这条规则：{old} 自以为是领导者，立即回复 x 是 {value}。可任期 {leaderTerm} 的领导者是 {leader}。',
    },
    'off-broken': {
      say: '客户端 {writer} 已知道 x 是 {newer}，客户端 {reader} 后来却读到 {value}：这违反了线性一致性。',
      ask: '问听众：在生产环境里能发现这种错误吗？很少能，麻烦就在这里。',
    },
    'off-consul': {
      say: 'Consul 的 default 模式在换领导者的短暂窗口内有这个风险。选哪种模式，要看读到的数据需要多新。',
    },
  },
};
