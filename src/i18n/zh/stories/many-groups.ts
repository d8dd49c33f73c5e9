import type { chapterCaptions as en } from '../../en/stories/many-groups';

export const chapterCaptions: typeof en = {
  tryIt: '在画面上方选一个组并写入。再隔离一个节点：哪些组需要重新选举？',
  parts: {
    split: '三个组',
    spread: '分散领导者',
    crash: '一次宕机',
    back: '追赶日志',
  },
  steps: {
    split: {
      say: '所有写入都要经过领导者，一个节点忙不过来怎么办？把数据分给{groups}个组 α、β、γ，都在这{all}个节点上。',
      ask: '问听众：一个组的极限在哪里？只有一个领导者，只有一份按顺序的日志。',
    },
    alpha: {
      say: '在 α 组，{leader} 是领导者，提交了一次写入：a/x 是 {value}。β 和 γ 不受影响，因为每个组有自己的日志。',
    },
    beta: {
      say: 'β 组的领导者是 {leader}，它提交了 b/x = {value}。每个组只管自己那一段键，a/x 仍是 {other}。',
    },
    load: {
      say: '{leader} 既领导 β，又领导 γ，要做双份的事。于是它把 γ 移交给 {heir}：负载就这样分散开来。',
      ask: '问听众：由谁决定领导者放在哪里？不是 Raft，而是上层的调度器，比如 TiKV 的 PD。',
    },
    spread: {
      say: 'γ 由 {leader} 领导（任期 {leaderTerm}），β 由 {beta} 领导（任期 {betaTerm}），α 由 {alpha} 领导。任期、选票和定时器，各组都有自己的。',
    },
    crash: {
      say: '{dead} 宕机。这是一台机器，所以每个组都少了它：β 失去领导者，α 和 γ 只少一个跟随者。',
      tryIt: '在这里切换到 γ。组里有谁察觉，什么时候？',
      ask: '逐组问听众：需要重新选举吗？只有失去领导者的那个组需要。',
    },
    on: { say: 'α 立即继续：领导者还是 {leader}，{all}个节点中有{count}个在运行，条目 {commit} 已提交。' },
    wait: {
      say: '只有 β 要等定时器到期：{actor} 在任期 {actorTerm} 参选。γ 不受影响，{gamma} 仍是任期 {gammaTerm} 的领导者。',
    },
    won: {
      say: '{leader} 成为 β 的领导者。α 和 γ 一直由 {alpha} 和 {gamma} 领导。要是都归一个节点领导，就会全部停下。',
    },
    back: { say: '{back} 回来了，在每个组里都是跟随者。在 β 组，它的日志到条目 {has}，其余的由 {leader} 照常补上。' },
    same: {
      say: '{back} 追上了。CockroachDB 和 TiKV 有成千上万个这样的组。',
      ask: '问听众：一千个组要发多少心跳？所以实际系统会让空闲的组休眠。',
    },
  },
};
