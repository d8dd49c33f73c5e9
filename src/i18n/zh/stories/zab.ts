import type { chapterCaptions as en } from '../../en/stories/zab';

export const chapterCaptions: typeof en = {
  tryIt: '隔离领导者，再写入一个值。两个领导者中，哪一个能提交它？',
  parts: {
    write: '一次写入',
    elect: '新的领导者',
    alone: '旧领导者',
  },
  steps: {
    'passed-on': {
      say: '**ZAB** 是 ZooKeeper 的协议。写入发给哪个节点都行，{asked} 把这次写入转交给领导者 {leader}。',
      ask: '问听众：谁来回复客户端？是领导者 S5，还是接到请求的 S2？答案是 S2。',
    },
    proposed: {
      say: '在广播阶段，{leader} 把写入发给跟随者，跟随者按发出的顺序保存。',
    },
    committed: {
      say: '多数派已经存进磁盘，{leader} 提交这次写入。它的编号（**zxid**）是 1.1，表示第一个**纪元**（epoch，相当于任期）里的第一次写入。',
    },
    crash: {
      say: '这时领导者宕机了。{missed} 之前一直宕机，错过了 x=5，不过马上就要重启。下一任领导者该是谁？',
      ask: '请听众举手：选节点 ID 更大的 S4，还是数据更多的 S3？',
    },
    vote: {
      say: '节点一发现没有领导者，就先投票给自己，并告诉其他节点自己的历史有多新。{missed} 的历史是空的，别的节点都有 x=5。',
    },
    better: {
      say: '和 Raft 不同，节点可以改投，谁的历史最新就投谁。{rival} 和 {best} 一样新，{changes} 就选 ID 较大的那个。',
    },
    elected: { say: '多数节点选了 {leader}。但它还不能接受写入：说不定旧领导者还在别处工作。' },
    epoch: {
      say: '{leader} 当选了，但旧领导者说不定还在。所以在发现（discovery）阶段，它先提出纪元 {epoch}，接受的节点不再理会更早的纪元。',
    },
    share: {
      say: '在同步（synchronization）阶段，{leader} 把各个跟随者缺的那段历史发过去。{missed} 缺的是 x=5。',
    },
    history: { say: '{missed} 补上了漏掉的 x=5，历史和领导者的一致了。' },
    alone: {
      say: '在这个集群里，领导者被隔离了，自己却没发现。它独自存下了 x=5。这次写入能保留吗？',
      next: '看看结果',
      ask: '问听众：找 S5 写入的客户端听到了什么？什么都没有：没有多数派，就没有回复。',
    },
    meanwhile: { say: '不能。其他节点已经选出了 {leader}，并在同一个位置提交了 x=7。' },
    cut: { say: '{old} 重新连上，与新领导者同步。新领导者的历史里没有 x=5，所以 {old} 把它丢弃。' },
    'like-raft': {
      say: 'ZAB 的领导者要先让多数派完成同步，才接受写入。Raft 则不同，领导者一边写入，一边修复日志。',
    },
  },
};
