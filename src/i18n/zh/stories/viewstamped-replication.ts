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
    'next-in-line': { say: '{primary} 是领导者，VR 称之为主节点（primary）。它把 x=5 追加到日志，发给各个备份节点。' },
    'in-memory': { say: '{backup} 把它记在内存里，马上确认。换成 Raft，得先写进磁盘。' },
    done: {
      say: '多数派都有了，{primary} 告诉客户端写入成功。{missed} 的链路断了，没收到。',
      ask: '问听众：现在磁盘上有什么？什么都没有，一切都在内存里。',
    },
    crash: {
      say: '这时 {dead} 宕机了。不用选举，按顺序轮到 {next}。可是它没有 x=5。',
      ask: '问听众：下一个主节点是谁？S2 漏了数据，为什么也行？因为别人会把日志给它。',
    },
    call: { say: '{caller} 很久没有主节点的消息，于是提出换到下一个视图，由 {next} 担任主节点。' },
    logs: { say: '多数派都想进入视图 {view}，就把各自的日志发给 {next}。' },
    best: { say: '{next} 采用其中最新的日志，x=5 也在里面。换成 Raft，缺了它就拿不到选票。' },
    kept: { say: '备份节点也复制了这份日志。{next} 接着前任的进度往下做。' },
    blank: {
      say: '{back} 重启后丢失了全部状态。它还不能参与，否则可能与宕机前的回复相矛盾。',
      ask: '问听众：S1 马上参与会出什么事？它可能承诺过什么，自己却忘了。',
    },
    told: { say: '其他节点告诉它现在是哪个视图。主节点 {next} 还附上了日志。' },
    recovered: { say: '多数派回复了，{next} 也在其中。{back} 找回了日志，成了备份节点。' },
    'power-cut': {
      say: '另一个集群刚停过电。{count}个节点互相询问状态，可是状态全都丢了。',
      ask: '问听众：还有谁记得 x=5？谁都不记得，连重新开始都商量不成。',
    },
    'like-raft': { say: '换成 Raft，就能从磁盘恢复。除此以外两者很像：视图相当于任期，主节点就是领导者。' },
  },
};
