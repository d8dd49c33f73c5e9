import type { faqTexts as en } from '../../en/faq/paper';

export const faqTexts: typeof en = {
  'election-safety': {
    ask: '什么是选举安全性（Election Safety）？',
    answer:
      '一个任期最多选出一个领导者。每个节点在一个任期里只投一票，当选需要多数派，而两个多数派必有交集。不同任期可以有不同的领导者，甚至同时存在。',
    tryIt: '让 S1 宕机，等一等。下一任领导者在哪个任期当选？',
    also: '选举安全性, 选举安全, 五条性质, 图 3, 安全性质',
  },
  'leader-append-only': {
    ask: '什么是领导者只追加（Leader Append-Only）？',
    answer:
      '领导者在任期间，只在自己的日志末尾追加条目，从不修改或删除。跟随者的日志与它冲突时，要改的是跟随者的日志。',
    tryIt: '往回退，重看修复的过程。删除条目的是哪个节点？',
    also: '只追加, 领导者只追加, 图 3',
  },
  'log-matching': {
    ask: '什么是日志匹配性质（Log Matching）？',
    answer:
      '两份日志中如果有索引和任期都相同的条目，那么到这个条目为止，两份日志完全相同。因为领导者在一个任期里，每个索引只创建一个条目；跟随者也只有在前一个条目对得上时才追加。',
    tryIt: '继续播放。S1 得先删掉什么，才能追加“牛奶”？',
    also: '日志匹配, 日志匹配性质, 日志匹配特性, 图 3',
  },
  'leader-completeness': {
    ask: '什么是领导者完整性（Leader Completeness）？',
    answer:
      '新领导者一定有此前各任期已提交的所有条目。创建条目的领导者在该任期内把它复制到多数派，它和之前的条目就都提交了。当选也需要多数派，所以至少有一个投票者存着它，而这个节点不会投给日志比自己旧的候选人。末尾任期更大的日志，则来自已有该条目的领导者。',
    tryIt: '重启 S1 和 S2，再让 S4 宕机。下一任领导者有“茶”吗？',
    also: '领导者完整性, 领导人完全特性, 图 3',
  },
  'state-machine-safety': {
    ask: '什么是状态机安全性（State Machine Safety）？',
    answer:
      '一个节点在某个索引应用了一个条目，其他节点就不会在这个索引应用别的条目。所以大家按同样的顺序执行同样的命令，数据始终一致。另外四条性质都是为了它。',
    tryIt: '让领导者宕机，再写入别的值。还在运行的节点上，值仍然相同吗？',
    also: '状态机安全性, 状态机安全, 图 3',
  },
  'request-vote': {
    ask: 'RequestVote 消息里有什么？',
    answer: '候选人用它来请求投票。最后两个字段说明自己的日志有多新。',
    fields: {
      term: '候选人的任期',
      candidateId: '请求投票的候选人',
      lastLogIndex: '最后一个条目的索引',
      lastLogTerm: '最后一个条目的任期',
      'reply: term': '投票者的任期。如果更大，候选人就变回跟随者',
      'reply: voteGranted': '是否投给它',
    },
    tryIt: '让另一个节点超时，再选中它的一条请求，就能看到这些字段。',
    also: 'RequestVote 参数, RequestVote 字段, 投票请求',
  },
  'append-entries': {
    ask: 'AppendEntries 消息里有什么？',
    answer: '领导者用它来复制条目；不带条目时就是心跳。',
    fields: {
      term: '领导者的任期',
      leaderId: '谁是领导者，跟随者据此告诉客户端',
      prevLogIndex: '新条目的前一个条目的索引',
      prevLogTerm: '前一个条目的任期',
      entries: '新条目；心跳里没有',
      leaderCommit: '领导者的 commitIndex',
      'reply: term': '跟随者的任期。如果更大，领导者就退位',
      'reply: success': '任期没有过时，而且跟随者有前一个条目',
    },
    tryIt: '写入一个值，再选中一条消息，就能看到这些字段。',
    also: 'AppendEntries 参数, AppendEntries 字段, 任期和索引, 追加条目',
  },
  liveness: {
    ask: '安全性和活性：Raft 会卡住吗？',
    answer:
      '会卡住，但始终是安全的：无论消息怎样延迟、哪个节点宕机，都不会给出错误的结果。要取得进展，必须有领导者能与多数派双向通信，消息延迟也要远小于选举超时。没有这类假设，任何确定性的共识算法都无法保证进展。',
    tryIt: '在“时间与丢包”中把选举超时调长。调到多长，才有候选人当选？',
    also: '活性, 可用性, FLP, 死锁, 活锁, 无法选主, 安全性和活性的区别',
  },
  cap: {
    ask: '按 CAP 定理，Raft 属于哪一类？',
    answer:
      'Raft 属于 CP：网络分区时，它宁可不可用，也要保持一致。如果某一侧有多数派，它就继续工作。没有多数派的一侧在网络恢复之前提交不了写入，因为它的结果可能与对面矛盾。',
    tryIt: '重启 S1。等待中的写入现在能提交了吗？',
    also: 'CAP, CAP 定理, CAP 理论, CP 还是 AP, 一致性还是可用性, 分区容错',
  },
};
