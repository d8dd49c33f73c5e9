import type { chapterCaptions as en } from '../../en/stories/terms-and-roles';

export const chapterCaptions: typeof en = {
  tryIt: '隔离领导者，等其余节点选出新的，再恢复网络。是哪条消息让旧领导者退位？',
  parts: { roles: '三种角色', clock: '任期递增', yield: '旧任期让位' },
  steps: {
    quiet: { say: '如果几个节点都自称领导者，该听谁的？起初{all}个节点都是跟随者，圆环表示它还会等领导者多久。' },
    candidate: { say: '{actor} 超时了，于是发起选举：进入任期 {actorTerm}，成为候选人，并投自己一票。' },
    requests: {
      say: '{actor} 向其他节点拉票。每条消息都写明发送者的任期，这{count}条写的是任期 {actorTerm}。',
      tryIt: '趁请求还在路上让 S2 宕机。接下来谁会参选？任期是几？',
      ask: '问听众：投票为什么要有任期号？没有任期号，就分不清旧票和新票。',
    },
    adopts: {
      say: '{actor} 原本还在任期 {old}。节点一旦得知更高的任期，就立刻进入那个任期。论文把这个数叫作 currentTerm。',
    },
    leader: {
      say: '{all}票中得到{votes}票：{leader} 成为任期 {leaderTerm} 的领导者。一个任期里谁都只有一票，所以不会有第二个领导者。',
    },
    cut: { say: '现在 {leader} 被隔离了，自己却不知道。它照旧当领导者，可是其他节点都收不到它的消息。' },
    next: { say: '{actor} 一直等不到领导者的消息，于是发起任期 {actorTerm} 的选举。任期只增不减。' },
    two: {
      say: '{leader} 是任期 {leaderTerm} 的领导者，{old} 还以为自己是任期 {oldTerm} 的领导者。它们重新连通时会怎样？',
      tryIt: '分别向两位领导者写入。哪一边的条目能够提交？',
      ask: '问听众：旧领导者现在知道什么？对它来说什么都没变，只是没有谁回复。',
    },
    back: {
      say: '网络恢复了。{old} 照常发出心跳，上面写着任期 {oldTerm}。',
      predict: { question: '其他节点收到这个心跳，会怎么做？', options: ['接受它', '不理它', '拒绝它'], right: 2 },
      ask: '消息到达之前，先请听众说出谁该退位：任期小的那个。',
    },
    refuse: { say: '{actor} 在任期 {actorTerm}，来自任期 {oldTerm} 的消息已经过时。它拒绝，并在回复中写明新的任期。' },
    down: { say: '{actor} 在回复里看到任期 {actorTerm}，比自己的高，于是立刻退位，成为跟随者。' },
    end: { say: '总是以更高的任期为准：现在大家都在任期 {term}，领导者是 {leader}。' },
  },
};
