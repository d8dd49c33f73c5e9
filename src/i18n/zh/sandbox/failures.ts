import type { failureTexts as en } from '../../en/sandbox/failures';

export const failureTexts: typeof en = {
  replay: '打开这一行再看一遍',
  stories: {
    countStaleReplies: {
      title: '把旧票算进去',
      stop: 'S2 的旧票就要到了。它属于任期 1，有这一行的话，S1 会不予理会。',
      captions: { 'stale-vote': '假设节点对以前任期的回复也照单全收。S2 发给 S1 的消息非常慢。' },
    },
    voteTwice: {
      title: '一个任期投两票',
      stop: 'S2 在任期 1 已经投给了 S1。有这一行的话，它会拒绝 S3。',
    },
    noElectionRestriction: {
      title: '投票不看日志',
      stop: 'S3 的日志比 S2 的旧。有这一行的话，S2 会拒绝投票。',
    },
    lengthOnly: {
      title: '只比长度',
      stop: 'S1 就要请求投票了。正确的写法先比较最后一个条目的任期，所以 S3 会拒绝它。',
      captions: {
        longest: '假设投票时只看谁的日志更长。S1 的最长，可它最后两个条目来自任期 1，一直没有提交。',
        'longest-rule': 'S2 宕机了，剩下的两个节点即将开始选举。',
      },
    },
    lastTermOnly: {
      title: '只比任期',
      stop: '任期相同时，正确的写法会再比长度。S3 的日志更短，所以 S2 会拒绝投票。',
    },
    termAndLength: {
      title: '还要求日志更长',
      stop: '接下来轮到 S3 请求投票。它的日志止于更高的任期，按划掉的那一行，S1 会投给它。',
      captions: {
        'log-comparison':
          '假设只要候选人的日志更短，节点就拒绝投票。条目上的数字是任期。S1 的日志更长，S3 的却止于更高的任期。',
        'log-comparison-rule': '回到同一时刻，这次把这一行打开。S3 刚刚拒绝给 S1 投票。',
      },
    },
    noTruncate: {
      title: '留着冲突的条目',
      stop: 'S1 的条目 2 和领导者的任期不同。有这一行的话，它会被删掉。',
    },
    commitNoMin: {
      title: '提交没核对过的条目',
      stop: '下一个请求只能证明条目 1 一致。按划掉的那一行，S1 最多只提交到那里。',
    },
    commitOldTerm: {
      title: '提交以前任期的条目',
      stop: 'S1 的条目 2 属于任期 1，而 S1 已在任期 3。按划掉的那一行，不能靠数副本来提交它。',
      captions: { 'rival-returns': 'S1 宕机，S3 重启。S3 第一次参选没成功，还会再试。' },
    },
    noPersistVote: {
      title: '忘掉投过的票',
      stop: 'S2 的这一票只记在内存里。按划掉的那一行，它会先写入磁盘再回复。',
      captions: { grants: 'S1 发起选举。它只联系得上 S2，S2 投给了它。' },
    },
    noPersistTerm: {
      title: '忘掉任期',
      stop: 'S2 已在任期 2，磁盘上却没有记录。按划掉的那一行，它会先把任期写入磁盘再投票。',
    },
    ackBeforeFsync: {
      title: '没写完盘就回复',
      stop: '有这一行的话，S2 要等条目写入磁盘，才会发出确认。',
    },
  },
};
