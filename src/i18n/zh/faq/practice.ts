import type { faqTexts as en } from '../../en/faq/practice';

export const faqTexts: typeof en = {
  'etcd-slow-disk': {
    ask: '磁盘一慢，etcd 为什么就会重新选举？',
    answer:
      '领导者要先写完磁盘才能继续，心跳也可能排在这次写入后面。如果写盘时间超过选举超时，跟随者收不到心跳，就会另选领导者，尽管原来的还活着。请给 etcd 独占的快盘：99% 的 fsync 应在 10 毫秒以内。',
    tryIt: '给 S1 换回快盘，它还能重新当选吗？',
    also: 'etcd 磁盘慢, 慢盘, 磁盘延迟, fsync, iops, ssd, 掉主, 频繁切主, wal_fsync_duration_seconds, zookeeper 事务日志, 机械盘, IO 延迟高',
  },
  'late-heartbeat': {
    ask: '“failed to send out heartbeat on time” 是什么意思？',
    answer:
      'etcd 的领导者发送心跳晚了：距离上一次已经超过两个心跳间隔。问题出在领导者自己身上，而不是日志里提到的那个跟随者。最常见的原因是磁盘太慢，其次是 CPU 不足，再次是网络太慢。',
    tryIt: '继续播放：这次心跳什么时候才发出去，还有谁听它的？',
    also: 'failed to send out heartbeat on time, 心跳超时, etcd 告警, 心跳发送延迟, leader is overloaded likely from slow disk',
  },
  'hung-disk': {
    ask: '领导者的磁盘卡死了，会有别的节点接手吗？',
    answer:
      '只有它的心跳停了才会。这里的节点等磁盘时什么都不做，所以其他节点会选出新领导者。但有些库用单独的线程发心跳：跟随者没有理由发起选举，磁盘卡多久，写入就卡多久。这样的节点应该监视自己的磁盘，写盘太久就主动退出。',
    tryIt: '向新领导者写入一次。没有 S1 也能提交吗？',
    also: '磁盘卡死, 磁盘 hang 住, IO 卡住, IO 阻塞, 磁盘无响应, 假死, 心跳正常但写不进去, 不切主, 灰色故障, 磁盘写满',
  },
  'leader-disk': {
    ask: '领导者自己还没写完磁盘，可以先提交吗？',
    answer:
      '可以，前提是不算领导者，也有多数节点把条目写进了磁盘。领导者可以像 etcd 那样一边写盘一边发送，但写完之前不能把自己那一份算进去。模拟器用的是简单的做法：领导者先写盘，再发送，所以在这里，它的慢盘拖慢了每一次写入。',
    tryIt: '给 S1 换上快盘，把慢盘给一个跟随者。现在一次写入要多久？',
    also: '并行写盘, 并行追加, 异步落盘, 本地落盘之前提交, 先落盘还是先发送, 多数派不包含领导者, 领导者没落盘, 10.2.1',
  },
  'broken-link': {
    ask: '只是两个节点之间的链路断了，为什么整个集群都受影响？',
    answer:
      '收不到领导者消息的跟随者会发起选举，它更高的任期经由两边都连得上的节点传给领导者。于是领导者退位，写入只能等着。这会反复发生，直到中间那个节点当选。2020 年 11 月 2 日，Cloudflare 的一台交换机部分失效，让一个 etcd 集群几分钟无法写入，随之而来的故障切换又让 API 受影响六个半小时。PreVote 可以避免这种情况：还收得到领导者消息的节点不支持任何挑战者。',
    tryIt: '继续播放，数一数选举的次数。再到协议选项里开启 PreVote：选举停了吗？',
    also: '部分分区, 部分网络分区, 部分连通, 单条链路故障, 两个节点互相不通, 交换机故障, Cloudflare 故障, 来回切主',
  },
  'many-elections': {
    ask: '多久选举一次才算正常？',
    answer:
      '没有故障、也没有人重启节点时，一次都不应该有：健康的领导者会一直在任。etcd 自带的告警阈值是 15 分钟内更换 4 次领导者，但每天都有几次也值得查一查。常见原因是磁盘慢、CPU 繁忙、某个节点时断时续，或者超时太短，就像这里。',
    tryIt: '继续播放，数一数选举的次数。再把选举超时调长，看还会不会这样。',
    also: '频繁选主, 频繁切主, 选主次数, 领导者变更, etcdHighNumberOfLeaderChanges, leader_changes_seen_total',
  },
  'leader-changed': {
    ask: 'kubectl 报错 “etcdserver: leader changed” 是怎么回事？',
    answer:
      'etcd 正要读取数据，却换了领导者，就像这里。读取不会改动数据，重试就行。（写入结果不明时，etcd 报的是 “request timed out”，那才要先查看结果，再决定是否重试。）偶尔一次没关系；经常出现，就要查为什么频繁选举。',
    tryIt: '继续播放，看客户端接着问谁，得到什么答案。',
    also: 'etcdserver: leader changed, kubernetes, k8s 报错, kubectl 报错, request timed out',
  },
  'slow-apply': {
    ask: '“apply entries took too long” 是什么意思？',
    answer:
      '这个 etcd 节点执行一个请求用了 100 毫秒以上。多半是磁盘慢，其次是 CPU 繁忙，或者一次请求读取的键太多。如果日志里写的是 read-only range，还要查网络：这种读取要先等领导者得到多数派的确认。',
    tryIt: '往前走几步，看各个节点分别在什么时候执行这个条目。',
    also: 'apply entries took too long, apply request took too long, took too long to execute, etcd 慢, 请求慢, 等待 ReadIndex 超时, apply 积压',
  },
  'timeouts-across-sites': {
    ask: '跨机房部署时，心跳间隔和选举超时怎么设置？',
    answer:
      '先测出相距最远的两个节点之间的往返时间。心跳间隔设为大约这么长，选举超时至少是它的十倍，所有节点设置相同。etcd 的默认值（100 毫秒和 1 秒）适合单个机房；Kafka 控制器默认等 2 秒，Consul 等 5 秒。Consul 要调大 raft_multiplier，ZooKeeper 调 syncLimit 和 initLimit（调 tickTime 还会改变客户端的会话超时），Kafka 控制器调 quorum fetch timeout。',
    tryIt: '在“时间与丢包”中把选举超时调短。到什么程度会开始反复选举？',
    also: 'heartbeat-interval, election-timeout, 跨机房, 多机房, 异地, 跨地域, 网络延迟, 多数据中心, 跨数据中心, 选举超时设置, tickTime, syncLimit',
  },
  'quorum-lost': {
    ask: '三个节点永久坏了两个，怎样才能重新选出领导者？',
    answer:
      'Raft 自己做不到：三个中的一个不是多数派。先设法修好其中一个，这样什么也不会丢。实在不行，再用备份（etcd：snapshot restore）或幸存的节点（Consul：peers.json）重建一个新集群。两种办法都可能缺少最近的写入：这里幸存的节点就没有收到最后一次写入 x = 2。之后千万不要再启动旧节点。',
    tryIt: '比较三份日志，再重启 S2：最后一次写入会怎样？',
    also: '失去多数派, 丢失法定人数, 灾难恢复, 集群恢复, force-new-cluster, peers.json, 三台坏两台, 三个坏两个, 多数节点损坏, 快照恢复, 从备份恢复, 强制重置成员, 只剩一个节点, 强制恢复',
  },
  'replace-member': {
    ask: '替换坏掉的节点，应该先移除还是先添加？',
    answer:
      '节点已经坏了，就先移除，再添加。如果先添加，节点从三个变成四个，多数派从两个变成三个。万一新节点也出故障，四个中只剩两个，写入就会全部停止，就像这里。etcd 默认会防止这种情况：有成员宕机时，它拒绝添加新成员，除非关闭 strict-reconfig-check。如果旧节点还能工作，则应先让新节点以学习者的身份加入，这样集群全程都能容忍一个节点故障。',
    tryIt: '在这里移除 S4 试试。按论文的规则可以成功，因为新配置立即生效。',
    also: '替换节点, 先加后删, 先删后加, 先加新的, 先删旧的, 坏了一个先加还是先删, etcd member add, member remove, 更换故障节点, 节点替换, 迁移节点, 换机器, 更换 IP',
  },
  'dead-members': {
    ask: '宕机的节点都换成了新的，集群为什么反而卡住了？',
    answer:
      '旧节点仍然是成员，而多数派按全部成员计算，不管它们是否还在运行。每加一个新的，多数派就可能变大，旧的却永远不会回复。删除成员（etcdctl member remove、consul force-leave）需要领导者，而选出领导者需要多数派，所以先救回一个。都救不回来，就只能按失去多数派来恢复。',
    tryIt: '再让一个宕机。四个中至少要有几个在运行？',
    also: '死节点, 残留成员, force-leave, 失效节点, 宕机节点仍占名额, 集群卡住',
  },
  'leave-or-fail': {
    ask: '节点下线时，要先执行 leave，还是直接关机？',
    answer:
      '只是重启就直接关：它仍是成员，多数派不变。确定不再回来才执行 leave，这样算多数派时就不再算它。如果所有节点依次 leave，各自留下的配置就都不一样，最后一个的配置里只有它自己。再回来时，集群里有谁，它们说法不一。',
    tryIt: '重启 S1。现在由谁领导，它认为集群里有谁？',
    also: 'consul leave, 优雅下线, 优雅退出, 节点退出, 滚动重启, 重启后没有leader, 滚动升级, 重启顺序',
  },
  'one-of-two': {
    ask: '两个节点坏了一个，为什么选不出领导者？',
    answer:
      '两个节点的多数派就是两个，剩下的一个永远凑不够票。两个节点还不如一个：任何一个宕机都会停止服务。请用一个或三个。',
    tryIt: '重启宕机的那个，多久之后有了领导者？',
    also: '两台服务器, 双节点, 两节点集群, 坏了一个, 双机热备, 一主一备',
  },
  'lonely-server': {
    ask: '只剩一个 Consul 节点一直在运行，为什么它不选自己当领导者？',
    answer:
      '因为它的配置里还有别的节点。只要配置没变，它就需要其中多数的选票，哪怕那些节点早已不在。另外，新节点如果设置了 bootstrap_expect=3，会一直等到凑齐三个。把配置改对，它就能当选。',
    tryIt: '重启另外两个节点中的一个，这就够了。',
    also: '单节点, 单台 consul, bootstrap_expect, No cluster leader, 选不出领导者, 单机',
  },
  'cluster-size': {
    ask: '集群用几个节点合适，节点越多越快吗？',
    answer:
      '三个节点能坏一个，五个能坏两个，七个能坏三个。节点多了不会更快：领导者要把每次写入发给所有节点，等待的多数派也更大。所以通常用三个或五个，Kafka 的控制器也是如此；etcd 建议不要超过七个。',
    tryIt: '新建一个有九个节点的集群，比较一次写入要多久。',
    also: '集群规模, 几个节点, 最大节点数, 三台五台七台, 节点越多越慢, 扩容, 性能, 瓶颈, 性能瓶颈, 扩展性, 上百个节点',
  },
  'client-retries': {
    ask: '写请求超时了，到底成功没有，能重试吗？',
    answer:
      '无从得知：丢的可能是请求，也可能只是回复。系统能靠序列号认出重复，才可以放心重试。否则连“把 x 设为 5”也可能盖掉别人在这期间的写入。所以要改成有条件的写入：键的版本还是你读到的那个时才修改。',
    tryIt: '像顾客那样再按一次：发送“x++”。x 是多少？',
    also: '客户端重试, 请求超时, 超时重试, 幂等, 会话, 事务, context deadline exceeded, 返回失败却成功了, 报错但写入了, 结果未知',
  },
  'lying-disk': {
    ask: '磁盘谎报写入成功，或者丢了数据，会怎样？',
    answer:
      '那么 Raft 可能丢失已提交的写入，因为它假定节点确认过的内容一直在磁盘上。节点空着重启，或者从旧备份恢复，就可能重复投票，或者投给缺少已提交条目的候选人（ZooKeeper 默认允许它投票，除非把 db.autocreate 设为 false）。领导者还以为那些条目都在，etcd 这时会报 “tocommit is out of range” 并退出。所以别启动它：先移除，再作为新成员加入。',
    tryIt: '重启 S1。它那条已提交的 x←1 会怎样？',
    also: '磁盘损坏, 掉电丢数据, 写缓存, 数据损坏, 数据目录清空, fsync, 删除数据目录, 误删数据, 清空磁盘, 换盘, 格式化, 空数据重启, 失忆, 虚拟机回滚',
  },
};
