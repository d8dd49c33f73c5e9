import type { challengeTexts as en } from '../../en/challenges/paxos';

export const challengeTexts: typeof en = {
  'who-promises': {
    ask: {
      ask: '{early} 已经用编号 {before} 问过几个节点。现在 {late} 请大家忽略编号小于 {number} 的提议。',
    },
    parts: { promise: '谁会承诺' },
    why: {
      low: '{number} 小于 {before}，承诺过 {before} 的节点都会拒绝。这包括 {early} 自己，其他节点则会承诺。',
      high: '{number} 是目前最大的编号，所以谁都会承诺，承诺过 {before} 的也一样。',
    },
    rule: '提案编号比见过的都大，节点就承诺拒绝所有更小的编号。',
    change: { ask: '同样的情形，但承诺不算数' },
  },
  'which-value': {
    ask: { ask: '{first} 原想选定 {old}。现在 {dead} 都宕机了，{late} 的客户端想要 {wanted}。看看磁盘。' },
    parts: { chosen: '最后选定哪个值' },
    why: {
      seen: '{holder} 接受过 {old}，而 {late} 少不了它的承诺。所以 {late} 只能提议 {old}，客户端想要什么都不算。',
      unseen: '接受过 {old} 的只有 {first} 和 {holder}，不到多数派，而且都宕机了。其他节点不知道，于是选定 {wanted}。',
      few: '五个节点只剩两个，凑不成多数派。再恢复一个以前，什么都选定不了。',
    },
    rule: '得到多数派的承诺以后，其中有谁接受过值，就只能提议编号最大的那一个；都没有接受过，才能提议自己的。',
    change: { ask: '同样的情形，但不问以前的值' },
  },
  'close-race': {
    ask: {
      ask: '{early} 刚提议 {one}。{late} 想要 {other}，正用更大的编号请大家承诺，但收不到 {early} 的消息。所有消息一样快。',
    },
    parts: { chosen: '最后选定哪个值' },
    why: {
      overtaken:
        '更大的编号先到，所以其他节点拒绝了 {one}。只有 {early} 自己接受过它，而 {late} 收不到 {early} 的消息，于是可以提议 {other}。',
      first: '{one} 先被接受，{late} 只能也提议它。大家在承诺时告诉了 {late}。',
    },
    rule: '节点接受提议，除非承诺过更大的编号；以后再作承诺时，会说出自己接受过什么。',
    change: { ask: '现在就让 {early} 宕机' },
  },
  'what-is-kept': {
    ask: { ask: '领导者 {leader} 刚刚宕机。从磁盘上能看出它的写入到了哪里。' },
    parts: { kept: '下一个领导者保留哪些写入' },
    why: {
      reached: '下一个领导者会问多数派接受过什么，其中必定有节点存着 {second}。于是它会完成这次写入。',
      alone: '{second} 只有 {leader} 自己存过，下一个领导者无从知道。好在客户端也没有得到回复。',
      hole: 'Paxos 逐个位置作决定，没有 {second}，{third} 也能留下。活着的节点都没有 {second}，领导者就用空操作（no-op）填补。Raft 的日志不会有空洞。',
    },
    rule: '新领导者先问多数派接受过什么，再逐个位置重新提议这些值，并用空操作（no-op）填补空洞。',
    change: { ask: '同样的情形，但不问以前的值' },
  },
};
