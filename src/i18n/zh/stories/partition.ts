import type { chapterCaptions as en } from '../../en/stories/partition';

export const chapterCaptions: typeof en = {
  tryIt: '在“网络分区”中把节点分成三侧，让哪一侧都没有多数派。客户端现在会收到什么？',
  parts: {
    cut: '网络分区',
    leaders: '两个领导者',
    heal: '恢复',
    again: '重试',
  },
  steps: {
    cut: {
      say: '网络分区：一侧是 {few}，另一侧是 {many}。领导者 {leader} 落在少数一侧，自己却不知道。这就是脑裂吗？',
      ask: '问听众：领导者能知道自己在哪一侧吗？不能，它只能发现收不到回复。',
    },
    asks: { say: '客户端 {client} 要写 {command}。它只知道 {leader} 是领导者，就发给了它。' },
    few: {
      say: '{leader} 和 {actor} 存下了，但{all}个节点中只有{copies}个，不是多数派。{leader} 不能提交，也就不回复。',
      tryIt: '继续向这一侧写入。日志越来越长，有用吗？',
    },
    stands: { say: '另一侧的 {actor} 一直没有收到 {old} 的心跳，定时器到期，于是在任期 {actorTerm} 参选。' },
    two: {
      say: '{leader} 得到{votes}票，在任期 {leaderTerm} 当选；{old} 仍是任期 {oldTerm} 的领导者。领导者有两个，能提交的只有一个。',
    },
    'asks-too': {
      say: '{leader} 先提交本任期开头的空条目。随后客户端 {client} 请它写 {command}。',
      ask: '问听众：哪个客户端会收到回复？让另一个一直等，为什么是对的？',
    },
    many: { say: '{leader} 确认 {command} 已有{copies}份，是{all}个节点的多数派：提交，并应用。' },
    told: { say: '客户端 {told} 收到回复：写入成功。客户端 {waiting} 重发了也没有用：{old} 无法提交，就不回复。' },
    heal: {
      say: '过了一会儿，网络恢复。{old} 仍以为自己是任期 {oldTerm} 的领导者。',
      ask: '问听众：谁该退位，由谁决定？不用谁决定，任期大的说了算。',
    },
    refuse: { say: '{actor} 又收到 {old} 的消息，但任期 {oldTerm} 已经过去。它拒绝，并在回复中写明任期 {actorTerm}。' },
    down: {
      say: '拒绝还在路上，新领导者的条目先到了。{actor} 看到更高的任期 {actorTerm}，立即退位，不需要投票。',
      predict: {
        question: 'S2 还留着只有少数一侧存下的 x←7。它会怎样？',
        options: ['被删除', '由新的领导者接收'],
        right: 0,
      },
    },
    gone: {
      say: '{few} 改以 {leader} 的日志为准，原来的条目 {entry}（{command}）被删除。没有客户端收到过它写入成功的回复。',
    },
    retry: { say: '客户端 {client} 一直没等到 {command} 的回复，又去问 {old}。{old} 已是跟随者，让它去找 {leader}。' },
    end: {
      say: '{command} 作为条目 {index} 提交，客户端 {client} 收到回复。',
      ask: '问听众：x←7 写入了吗？起初没有；最后写入了，排在 x←9 之后。',
    },
    agree: {
      say: '大家都先应用 {first}，再应用 {command}，顺序一样，x 就都是 {value}。始终只有一侧能提交，所以没有发生脑裂。',
    },
  },
};
