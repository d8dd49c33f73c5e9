import type { chapterCaptions as en } from '../../en/stories/viewstamped-replication';

export const chapterCaptions: typeof en = {
  tryIt: '让节点一个接一个地宕机再重启。然后让三个同时宕机，有什么不同？',
  parts: {
    write: '一次写入',
    view: '下一个视图',
    memory: '内存清空',
    power: '停电',
  },
  steps: {
    'next-in-line': {
      say: '在视图戳复制（VR）里，领导者叫**主节点**（primary）。{primary} 把 x=5 追加到日志，发给各个**备份节点**（backup）。',
    },
    'in-memory': { say: '{backup} 把它记在内存里，马上确认。换成 Raft 的跟随者，得先写进磁盘。' },
    done: {
      say: '多数派都有了，{primary} 告诉客户端写入成功。{missed} 的链路断了，没收到。',
      ask: '问听众：现在磁盘上有什么？什么都没有，一切都在内存里。',
    },
    crash: {
      say: '这时 {dead} 宕机了。不用选举，因为各节点按顺序轮流担任主节点。下一个是 {next}，可它没有 x=5。',
      ask: '问听众：下一个主节点是谁？S2 漏了数据，为什么也行？因为别人会把日志给它。',
    },
    call: { say: '{caller} 很久没有主节点的消息，于是提出换到下一个视图，由 {next} 担任主节点。' },
    logs: {
      say: '视图相当于任期。备份节点超时后发起**视图变更**，多数派同意进入视图 {view} 后，就把日志发给 {next}。',
    },
    best: { say: '{next} 收齐多数派的日志后，采用其中最新的一份，x=5 也在里面。换成 Raft，它得先有这个条目才能当选。' },
    kept: { say: '备份节点也复制了这份日志。{next} 接着前任的进度往下做。' },
    blank: {
      say: '{back} 重启后内存是空的。它忘了自己宕机前答应过什么，所以先向其他节点询问状态。',
      ask: '问听众：S1 马上参与会出什么事？它可能承诺过什么，自己却忘了。',
    },
    told: { say: '其他节点告诉它现在是哪个视图。主节点 {next} 还附上了日志。' },
    recovered: { say: '多数派都回复了，主节点还附上了日志。直到这时，{back} 才能作为备份节点重新加入。' },
    'power-cut': {
      say: '这个办法的前提是别人还记得。停电之后，{count}个节点互相询问状态，可是状态全都丢了。',
      ask: '问听众：还有谁记得 x=5？谁都不记得，连重新开始都商量不成。',
    },
    'like-raft': {
      say: '每个节点都在等别人发来状态，于是永远等不到。要想挺过这种故障，就得像 Raft 那样把状态写入磁盘。',
    },
  },
};
