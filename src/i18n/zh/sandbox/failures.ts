import type { failureTexts as en } from '../../en/sandbox/failures';
import { failureTitles } from '../core/scenario-names';

export const failureTexts: typeof en = {
  titles: failureTitles,
  examples: {
    sameTermClearsVote: '留意第一次心跳到达时 S3 的投票记录。',
    quorumHalf: '留意分区之后选出了几个领导者。',
    countSentAsAcked: '留意被隔离的 S1 什么时候提交。',
    timerOnAnyRpc: '留意别人来拉票时 S2 和 S3 的定时器。',
    noPreVote: '留意 S5 的任期，以及它回来时 S1 会怎样。',
    preVoteIgnoresLowerTerm: '留意 S1 和 S3 能否得知对方的任期。',
    noCheckQuorum: '留意 S1 不停地发心跳时，客户端等了多久。',
    acceptStaleLeader: '留意 S3 怎样处理任期 1 的条目。',
    noConsistencyCheck: '留意 S3 把条目 2 存到了哪里。',
    matchWholeLog: '留意 S2 把 S1 的哪个条目算作了副本。',
    overTruncate: '留意那条慢心跳到达时 S3 的日志。',
    noDedup: '留意客户端重试之后 x 的值。',
    readLocal: '留意 S1 被取代之后回答了什么。',
    readNoNoop: '留意 S2 刚当选时回答了什么。',
    leaseDrift: '留意 S2 写入 2 之后，S1 回答了什么。',
    snapshotRules: '留意快照到达时 S3 的条目 2。',
    configJump: '留意两个互不相交的多数派怎样形成。',
    configBeforeNoop: '留意两个领导者各移除了哪个节点。',
    configOverlap: '留意 S1 只靠几个节点就提交了。',
    removeSelfEarly: '留意 S1 离开之后，S2 还能不能当选。',
  },
  replay: '打开这一行再看一遍',
  stories: {
    countStaleReplies: {
      outcome: '迟到的回复选出了第二个领导者。',
      stop: 'S2 的旧票就要到了。它属于任期 1，有这一行的话，S1 会不予理会。',
      captions: { 'stale-vote': '假设节点对以前任期的回复也照单全收。S2 发给 S1 的消息非常慢。' },
    },
    voteTwice: {
      outcome: '一个任期出现两个领导者。',
      stop: 'S2 在任期 1 已经投给了 S1。有这一行的话，它会拒绝 S3。',
    },
    noElectionRestriction: {
      outcome: '新领导者缺少已提交的条目。',
      stop: 'S3 的日志比 S2 的旧。有这一行的话，S2 会拒绝投票。',
    },
    lengthOnly: {
      outcome: '虽长却过时的日志胜出。',
      stop: 'S1 就要请求投票了。正确的写法先比较最后一个条目的任期，所以 S3 会拒绝它。',
      captions: {
        longest: '假设投票时只看谁的日志更长。S1 的最长，可它最后两个条目来自任期 1，一直没有提交。',
        'longest-rule': 'S2 宕机了，剩下的两个节点即将开始选举。',
      },
    },
    lastTermOnly: {
      outcome: '更短的日志胜出，抹掉了一次写入。',
      stop: '任期相同时，正确的写法会再比长度。S3 的日志更短，所以 S2 会拒绝投票。',
    },
    termAndLength: {
      outcome: '谁也无法当选。',
      stop: '接下来轮到 S3 请求投票。它的日志止于更高的任期，按正确的写法，S1 会投给它。',
      captions: {
        'log-comparison':
          '假设只要候选人的日志更短，节点就拒绝投票。条目上的数字是任期。S1 的日志更长，S3 的却止于更高的任期。',
        'log-comparison-rule': '回到同一时刻，这次把这一行打开。S3 刚刚拒绝给 S1 投票。',
      },
    },
    noTruncate: {
      outcome: '各节点应用了不同的命令。',
      stop: 'S1 的条目 2 和领导者的任期不同。有这一行的话，它会被删掉。',
    },
    commitNoMin: {
      outcome: '跟随者应用了残留的条目。',
      stop: 'match 表示 S1 能确定两份日志一致到哪个索引。这个请求只带了条目 1，所以 match 将是 1。',
    },
    commitOldTerm: {
      outcome: '多数派存下的写入还是丢了。',
      stop: 'S1 的条目 2 属于任期 1，而 S1 已在任期 3。有划掉的那个条件，S1 就不会提交它。',
      captions: { 'rival-returns': 'S1 宕机，S3 重启。S3 第一次参选没成功，还会再试。' },
    },
    noPersistVote: {
      outcome: '节点重启后又投了一票。',
      stop: 'S2 的这一票只记在内存里。按正确的写法，它会先写入磁盘再回复。',
      captions: { grants: 'S1 发起选举。它只联系得上 S2，S2 投给了它。' },
    },
    noPersistTerm: {
      outcome: '节点听从了已被取代的领导者。',
      stop: 'S2 已在任期 2，磁盘上却没有记录。按正确的写法，它会先把任期写入磁盘再投票。',
    },
    ackBeforeFsync: {
      outcome: '一次宕机抹掉了已确认的条目。',
      stop: '有这一行的话，S2 要等条目写入磁盘，才会发出确认。',
    },
  },
};
