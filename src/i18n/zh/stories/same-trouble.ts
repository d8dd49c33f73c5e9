import type { chapterCaptions as en } from '../../en/stories/same-trouble';

export const chapterCaptions: typeof en = {
  tryIt: '接管其中一种协议的集群。有没有一种故障，能难住 Raft，却难不住 Paxos？',
  parts: {
    dies: '领导者宕机',
    splits: '网络分区',
    gone: '多数派宕机',
    slow: '一块慢盘',
    beside: '对比',
  },
  steps: {
    dies: {
      say: '四种协议面对同样的故障（这里的 Paxos 有领导者）。每个节点都存好了 x=2，领导者或协调者却没来得及宣布结果就宕机了。',
      ask: '问听众：这四个协议里，哪个到明天还在等？等谁？',
    },
    'taken-over': {
      say: 'Paxos、ZAB 和 Raft 都有了新的领导者。两阶段提交没有：参与者都投了赞成票，但只有 S1 能决定结果。',
    },
    answered: { say: 'Paxos、ZAB 和 Raft 都选出了新的领导者，由它完成写入。两阶段提交则一直阻塞，只能等协调者回来。' },
    back: { say: '协调者重启了。它的磁盘上没有决定，所以中止这次写入。' },
    splits: {
      say: '现在网络分区了，领导者（或协调者）在节点少的一边。客户端马上要写入 x=2，哪些协议能提交它？',
      next: '看看结果',
      ask: '问听众：换作自己，会找哪一边写入？客户端又怎么知道该找哪边？',
    },
    'both-sides': {
      say: '除了两阶段提交，节点多的一边都有了新的领导者。旧领导者可能还不知道，但它凑不齐多数派，什么也提交不了。',
    },
    through: { say: '有三种协议在节点多的一边选出新领导者，继续工作。两阶段提交需要所有节点，只好中止。' },
    heals: { say: '网络恢复了。Paxos、ZAB 和 Raft 的旧领导者成为跟随者，补上缺少的内容。已确认的写入一个也没有丢。' },
    gone: {
      say: '现在五个节点里有{gone}个宕机了。哪些协议还能写入？',
      next: '看看结果',
      ask: '先请大家猜一猜。很多人以为 Paxos 靠五个里的两个也行。',
    },
    nobody: { say: '都不能。没有多数派时，它们宁可停下，也不能给出错误的结果。' },
    return: {
      say: '宕机的节点回来了，x=1 还在磁盘上。Paxos、ZAB 和 Raft 完成了等着的写入，两阶段提交则早已把它中止。',
    },
    slow: { say: '最后一种故障看起来不要紧：有个跟随者的磁盘很慢。哪种协议会受影响？', next: '看看结果' },
    'not-waiting': { say: 'Paxos、ZAB 和 Raft 只需要多数派，不等那个慢节点就完成了。两阶段提交却必须等到它的那一票。' },
    last: {
      say: '两阶段提交终于完成了。每个节点都得投赞成票，速度就取决于最慢的那个。',
      ask: '问听众：要是慢盘在领导者那里呢？那样另外三个协议也会变慢。',
    },
    beside: {
      say: '依靠多数派的三种协议表现相同。两阶段提交解决的是另一个问题，所以数据库常在分片之间用它，在分片内部用 Raft。',
      ask: '问听众：自己用的数据库是哪一种？往往两种都有。',
    },
  },
  outcomes: {
    dies: { 'two-phase-commit': '阻塞', paxos: '继续工作', zab: '继续工作', raft: '继续工作' },
    splits: { 'two-phase-commit': '中止', paxos: '多数派继续', zab: '多数派继续', raft: '多数派继续' },
    gone: { 'two-phase-commit': '中止', paxos: '等待', zab: '等待', raft: '等待' },
    slow: { 'two-phase-commit': '变慢', paxos: '继续工作', zab: '继续工作', raft: '继续工作' },
  },
};
