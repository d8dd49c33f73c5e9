import type { chapterCaptions as en } from '../../en/stories/where-raft-stands';

export const chapterCaptions: typeof en = {
  tryIt: '别的协议会卡住的地方，看看 Raft 怎么办：让领导者宕机，或者单独隔离它。多久之后又有领导者？',
  parts: {
    lost: '协调者宕机',
    'raft-lost': 'Raft',
    cut: '网络分区',
    'raft-cut': '分区时的 Raft',
    beside: '对比',
  },
  steps: {
    asked: {
      say: '客户端 {client} 请 {leader} 写入。如果它偏偏这时宕机，怎么办？每种协议都得给出答案。',
      ask: '问听众：领导者（或协调者）不在时，其他节点能做什么？各种协议在这里差别最大。',
    },
    'commit-lost': {
      say: '两阶段提交要所有参与者同意。{one} 和 {other} 都已同意，{coordinator} 却宕机了：既不能提交，也不能中止，只能等。',
    },
    'paxos-lost': {
      say: 'Paxos：{dead} 宕机，{fresh} 用更大的编号再试。{acceptor} 告诉它自己接受过 {value}，{fresh} 就只能提议 {value}。',
    },
    'zab-lost': {
      say: 'ZooKeeper 的 ZAB：{dead} 宕机，{fresh} 当选并开启新纪元。其他节点先与它的历史同步，然后才继续写入。',
    },
    'raft-lost': {
      say: 'Raft：{holders} 已有条目 {entry}，但 {dead} 还没得知就宕机了。所以它没有把条目标为已提交，也没有回复客户端。',
    },
    'raft-elects': {
      say: '{leader} 以{all}票中的{count}票当选。它的日志原样有效，包括条目 {entry}，不必先向别人收集条目。',
      ask: '问听众：这里少了哪个阶段？新领导者不必先向别人收集条目。',
    },
    'raft-goes-on': {
      say: '{leader} 提交自己的条目，条目 {old} 随之提交：x 是 {value}。没有恢复阶段，照常发 AppendEntries 就行。',
    },
    parted: {
      say: '另一种故障：网络分区，领导者 {old} 与 {many} 断开。还是先看别的协议怎么办。',
      ask: '问听众：每一侧还能做什么？在两阶段提交中，隔开一个参与者就会耽误所有人。',
    },
    'commit-cut': {
      say: '两阶段提交：{one} 得知了决定，{other} 没有。{other} 只能拿着锁，等网络恢复。安全，但卡住了。',
    },
    'paxos-cut': {
      say: 'Paxos：{acceptors}个接受者中，{few} 只得到{promises}个承诺，选定不了任何值；{many} 有多数派。恢复后，{few} 必须沿用已选定的值。',
    },
    'zab-cut': {
      say: 'ZAB：{old} 收不到多数派的消息，放弃领导。{fresh} 领导其他节点；网络恢复后，{old} 再与它的历史同步。',
    },
    'raft-two': {
      say: 'Raft：{leader} 得到{count}票，在任期 {leaderTerm} 当选。{old} 仍是任期 {oldTerm} 的领导者，但它的条目提交不了。',
      ask: '这一段请听众来讲，每一步他们都会了。',
    },
    'raft-told': { say: '客户端 {told} 收到回复：x 是 {value}。客户端 {waiting} 还在等 {old} 的回复。' },
    'raft-heals': {
      say: '网络恢复，{actor} 得知新的任期后退位，并换掉了从未提交的条目 {entry}。',
    },
    'raft-stays': {
      say: '只要{all}个节点中有{majority}个（含领导者）互通，Raft 就能继续，和 Paxos、ZAB 一样。现在可以自己动手制造故障了。',
      ask: '回答提问时，让这张表留在屏幕上。',
    },
  },
  figures: {
    titles: {
      'commit-lost': '两阶段提交：协调者宕机',
      'paxos-lost': 'Paxos：提议者宕机',
      'zab-lost': 'ZAB：领导者宕机',
      'commit-cut': '两阶段提交：网络分区',
      'paxos-cut': 'Paxos：网络分区',
      'zab-cut': 'ZAB：网络分区',
    },
    words: {
      coordinator: '协调者',
      participant: '参与者',
      proposer: '提议者',
      acceptor: '接受者',
      peer: '节点',
      inDoubt: '悬而未决：拿着锁等待',
      prepare: '准备？',
      yes: '同意',
      commit: '提交',
      prepare1: '准备 1',
      prepare2: '准备 2',
      prepare3: '准备 3',
      promise: '承诺',
      promiseV: '承诺；有过 v',
      promiseW: '承诺；有过 w',
      acceptV1: '接受 1：v',
      acceptV2: '接受 2：v',
      acceptW: '接受 2：w',
      accepted: '已接受',
      chosen: '已选定',
      noMajority: '不足多数派',
      epoch1: '纪元 1',
      epoch2: '纪元 2',
      election: '选举',
      vote: '选票',
      propose: '提议',
      cepoch: '最后纪元',
      newEpoch: '新纪元',
      newLeader: '历史',
      ack: '确认',
      synced: '已同步',
      gaveUp: '已放弃，寻找领导者',
      committed: '已提交',
    },
    table: {
      head: ['协议', '由谁决定', '协调者宕机', '网络分区'],
      rows: [
        [
          '两阶段提交',
          '全体参与者：有一个不同意就中止。',
          '已同意的参与者拿着锁等待，除非别的参与者知道决定。',
          '已同意的只能等，还没投票的可以自行中止。不会出错，但会卡住。',
        ],
        [
          'Paxos',
          '接受者的多数派，一个值一个值地选定。',
          '别的提议者用更大的编号接手，但要先问清已接受过什么值。',
          '有多数派的一侧能继续。提议者互相争抢时，可能谁也选不定。',
        ],
        [
          'ZAB（ZooKeeper）',
          '选出的领导者，加上多数派。',
          '选出新领导者，其他节点先与它的历史同步，再继续写入。',
          '失去多数派的领导者主动放弃，多数派一侧另选。',
        ],
        [
          'Raft',
          '选出的领导者，加上多数派。',
          '只有日志够新的节点能当选；它直接继续，旧条目随自己的条目一起提交。',
          '旧领导者提交不了，多数派一侧另选。得知更高的任期后，旧领导者退位。',
        ],
      ],
    },
  },
};
