import type { glossaryTexts as en } from '../../en/faq/glossary';

export const glossaryTexts: typeof en = {
  'commit-index': {
    name: 'commitIndex',
    forms: ['commitIndex'],
    says: '节点所知的最后一个已提交条目的索引。到它为止的条目都可以应用。',
  },
  'last-applied': {
    name: 'lastApplied',
    forms: ['lastApplied'],
    says: '节点已应用到状态机的最后一个条目的索引。',
  },
  'next-index': {
    name: 'nextIndex',
    forms: ['nextIndex'],
    says: '领导者接下来要发给某个跟随者的条目的索引，每个跟随者各有一个。',
  },
  'match-index': {
    name: 'matchIndex',
    forms: ['matchIndex'],
    says: '某个跟随者的日志已确认与领导者相同的部分到哪里为止。领导者据此计算副本数。',
  },
  'prev-log-index': {
    name: 'prevLogIndex',
    forms: ['prevLogIndex', 'prevLogTerm', '一致性检查'],
    says: '新条目前一条的索引，prevLogTerm 是它的任期。两者都对得上，跟随者才接受新条目。',
  },
  'voted-for': {
    name: 'votedFor',
    forms: ['votedFor'],
    says: '节点在当前任期投给了谁。它保存在磁盘上，以免重复投票。',
  },
  'current-term': {
    name: 'currentTerm',
    forms: ['currentTerm', '当前任期'],
    says: '节点所知的最新任期，只增不减。',
  },
  'append-entries': {
    name: 'AppendEntries',
    forms: ['AppendEntries'],
    says: '领导者用来复制条目的 RPC。不带条目时就是心跳。',
  },
  'request-vote': {
    name: 'RequestVote',
    forms: ['RequestVote', '投票请求', '拉票请求'],
    says: '候选人用来请求投票的 RPC，带有它最后一个条目的索引和任期。',
  },
  'install-snapshot': {
    name: 'InstallSnapshot',
    forms: ['InstallSnapshot'],
    says: '领导者发送快照的消息，用于跟随者需要的条目已从领导者日志中丢弃的情况。',
  },
  'pre-vote': {
    name: 'PreVote',
    forms: ['PreVote', '预投票'],
    says: '选举前的一轮试探。多数派表示愿意投票，节点才增加任期。',
  },
  'check-quorum': {
    name: 'CheckQuorum',
    forms: ['CheckQuorum'],
    says: '领导者在一个选举超时内得不到多数派的回复，就主动退位。',
  },
  'read-index': {
    name: 'ReadIndex',
    forms: ['ReadIndex'],
    says: '不写日志也能安全读取的办法：对每个读请求，领导者等当前任期有条目提交后，记下 commitIndex，新发一轮心跳，等多数派确认，并应用到该索引，再回复。',
  },
  'joint-consensus': {
    name: '联合共识（Joint consensus）',
    forms: ['联合共识', '共同一致', 'Cold,new'],
    says: '成员变更的过渡阶段，每个决定都需要新旧两个配置各自的多数派。',
  },
  'split-vote': {
    name: '选票瓜分（Split vote）',
    forms: ['选票瓜分', '平票'],
    says: '几个候选人分走了选票，谁也没有过半，要到下一个任期再选。',
  },
  'election-timeout': {
    name: '选举超时（Election timeout）',
    forms: ['选举超时', '定时器'],
    says: '跟随者等待领导者的最长时间，超过就自己参选。这个时间是随机的，以免平票。',
  },
  'state-machine': {
    name: '状态机（State machine）',
    forms: ['状态机'],
    says: '应用程序的数据，只能通过按顺序应用日志里的命令来改变。',
  },
  'serial-number': {
    name: '序列号（Serial number）',
    forms: ['序列号', '序号'],
    says: '客户端给每条命令的编号。状态机凭它和客户端的 ID 认出重试，让命令只执行一次。',
  },
  'no-op': {
    name: '空条目（No-op）',
    forms: ['no-op', '空日志', '空条目'],
    says: '领导者上任时写的第一个条目，内容为空。它提交之后，前面的条目也就全部提交。',
  },
  linearizable: {
    name: '线性一致性（Linearizable）',
    forms: ['线性一致性', '线性一致'],
    says: '就像只有一个节点，每个操作都在请求与回复之间的某一瞬间完成。',
  },
  'state-machine-safety': {
    name: '状态机安全性（State Machine Safety）',
    forms: ['状态机安全性'],
    says: '任何两个节点，都不会在同一索引上应用不同的条目。',
  },
  'log-matching': {
    name: '日志匹配（Log Matching）',
    forms: ['日志匹配'],
    says: '两份日志只要有一个条目的索引和任期都相同，到此为止就完全一样。',
  },
  'leader-append-only': {
    name: '领导者只追加（Leader Append-Only）',
    forms: ['领导者只追加'],
    says: '节点当领导者期间，从不删除或修改自己日志里的条目。',
  },
  'leader-completeness': {
    name: '领导者完整性（Leader Completeness）',
    forms: ['领导者完整性'],
    says: '在某个任期提交的条目，以后各任期的领导者都有。',
  },
  'election-safety': {
    name: '选举安全性（Election Safety）',
    forms: ['选举安全性'],
    says: '一个任期最多只有一个领导者。',
  },
  'election-restriction': {
    name: '选举限制（Election restriction）',
    forms: ['选举限制'],
    says: '节点只投给日志至少和自己一样新的候选人。',
  },
  'up-to-date': {
    name: '日志的新旧（Up-to-date）',
    forms: ['至少一样新', '末尾条目的任期', '最后一个条目的任期'],
    says: '两份日志，末尾条目任期大的较新；末尾任期相同，则长的较新。',
  },
  'own-term': {
    name: '提交规则（Commit rule）',
    forms: ['本任期', '提交规则'],
    says: '领导者只为当前任期的条目清点副本。旧任期的条目，只能随后来的条目一起提交。',
  },
  'figure-8': {
    name: '图 8（Figure 8）',
    forms: ['图 8'],
    says: '论文里的例子：条目已在多数派上，却仍被覆盖。',
  },
  conflict: {
    name: '冲突（Conflict）',
    forms: ['冲突'],
    says: '跟随者的条目与领导者的索引相同、任期不同。它和后面的条目都要删掉。',
  },
  'stale-read': {
    name: '陈旧读（Stale read）',
    forms: ['陈旧读'],
    says: '读到的结果，漏掉了读取开始前就已完成的写入。',
  },
  'broadcast-time': {
    name: '广播时间（Broadcast time）',
    forms: ['广播时间'],
    says: '向所有节点发出消息，再收到回复所需的时间。',
  },
  configuration: {
    name: '配置（Configuration）',
    forms: ['配置'],
    says: '计入多数派的那一组节点。对它的变更以日志条目的形式保存。',
  },
  partition: {
    name: '网络分区（Partition）',
    forms: ['网络分区'],
    says: '使一组节点无法与其余节点通信的网络故障。',
  },
  consensus: {
    name: '共识（Consensus）',
    forms: ['共识'],
    says: '即使有节点出故障，多个节点仍对同样的内容和顺序达成一致。',
  },
  index: {
    name: '索引（Index）',
    forms: ['索引'],
    says: '条目在日志里的位置，从 1 数起。',
  },
  'multi-raft': {
    name: 'Multi-Raft',
    forms: ['Multi-Raft'],
    says: '同一批节点上的多个 Raft 组，各有自己的领导者和日志，各存一部分数据。',
  },
  lease: {
    name: '租约（Lease）',
    forms: ['租约'],
    says: '提交过本任期条目的领导者可以独自处理读请求的一段时间。前提是多数派确认了一次心跳，并在此后的最短选举超时内不理会投票请求。租约从那次心跳发出时算起，比这个超时短，以容忍有限的时钟漂移。',
  },
  learner: {
    name: '学习者（Learner）',
    forms: ['learner', '学习者'],
    says: '只接收日志的节点，选举和提交都不把它计入。',
  },
  snapshot: {
    name: '快照（Snapshot）',
    forms: ['快照'],
    says: '状态机和配置在某个已应用条目处的副本，并记有该条目的索引和任期。落盘之后，它就取代该条目及之前的日志。',
  },
  heartbeat: {
    name: '心跳（Heartbeat）',
    forms: ['心跳'],
    says: '不带条目的 AppendEntries，告诉跟随者：领导者还在。',
  },
  majority: {
    name: '多数派（Majority）',
    forms: ['多数派', '大多数', '法定人数'],
    says: '超过全部成员的一半，宕机的也计入总数。任意两个多数派至少有一个共同的节点。',
  },
  candidate: {
    name: '候选人（Candidate）',
    forms: ['候选人'],
    says: '发起选举、向其他节点拉票的节点。',
  },
  follower: {
    name: '跟随者（Follower）',
    forms: ['跟随者'],
    says: '只响应领导者和候选人的请求的节点。',
  },
  leader: {
    name: '领导者（Leader）',
    forms: ['领导者', '领导人'],
    says: '接受全部写入并复制给其他节点的那一个。一个任期至多一个。',
  },
  committed: {
    name: '已提交（Committed）',
    forms: ['已提交', '提交'],
    says: '保证不会再丢失。条目在创建它的任期内被多数派接受，就提交了；同一份日志里更早的条目也随之提交。',
  },
  applied: {
    name: '已应用（Applied）',
    forms: ['已应用', '应用'],
    says: '节点在状态机上执行了条目里的命令，这个条目就已应用。',
  },
  election: {
    name: '选举（Election）',
    forms: ['选举', '选主'],
    says: '选出领导者的过程：一个节点参选，在同一个任期里得到多数派的选票就当选。',
  },
  vote: {
    name: '投票（Vote）',
    forms: ['投票', '选票'],
    says: '每个节点每个任期只有一票，投给当前任期里第一个日志至少和自己一样新的候选人。',
  },
  entry: {
    name: '条目（Entry）',
    forms: ['条目'],
    says: '日志中的一格：一条命令，以及领导者接受它时的任期。',
  },
  log: {
    name: '日志（Log）',
    forms: ['日志'],
    says: '按顺序排列的全部命令，每个节点各存一份。',
  },
  term: {
    name: '任期（Term）',
    forms: ['任期'],
    says: '至多有一个领导者的一段时间，编号为 1、2、3……每次选举开始一个新任期。',
  },
  replication: {
    name: '复制（Replication）',
    forms: ['复制'],
    says: '在多个节点上保存同一份数据，让它经得起故障。',
  },
  command: {
    name: '命令（Command）',
    forms: ['命令'],
    says: '客户端请状态机执行的一个操作，比如把 x 设为 3。',
  },
  deterministic: {
    name: '确定性（Deterministic）',
    forms: ['确定性'],
    says: '同样的命令按同样的顺序执行，结果总是相同。',
  },
  'split-brain': {
    name: '脑裂（Split brain）',
    forms: ['脑裂'],
    says: '集群的两部分各自提交写入，数据因此分叉。Raft 靠多数派来避免它。',
  },
  safety: {
    name: '安全性（Safety）',
    forms: ['安全性'],
    says: '即使节点宕机、消息延迟或丢失，集群也绝不给出错误的结果。',
  },
  availability: {
    name: '可用性（Availability）',
    forms: ['可用性'],
    says: '持续为客户端服务的能力。2f + 1 个节点的集群，宕机 f 个仍然可用。',
  },
  rpc: {
    name: '远程过程调用（RPC）',
    forms: ['RPC'],
    says: '一个节点向另一个节点发出的请求，连同它的回复。',
  },
  persist: {
    name: '持久化（Persist）',
    forms: ['持久化'],
    says: '把状态写进磁盘，宕机后也不丢。节点必须先持久化 currentTerm、votedFor 和日志，才能发出依赖它们的消息。',
  },
  'log-compaction': {
    name: '日志压缩（Log compaction）',
    forms: ['日志压缩'],
    says: '用快照保存旧条目的执行结果，再把这些条目丢弃。',
  },
};
