import type { failureTexts as en } from '../../en/sandbox/failures';
import { ruleNames } from './option-names';

export const failureTexts: typeof en = {
  runWithout: (rule) => `关掉“${ruleNames[rule]}”`,
  inSandbox: '一次准备好的运行，在沙盒中打开。',
  replay: '打开这一行再看一遍',
  stories: {
    countStaleReplies: {
      title: '把旧票算进去',
      outcome: '迟到的回复选出了第二个领导者。',
      stop: 'S2 的旧票就要到了。它属于任期 1，有这一行的话，S1 会不予理会。',
      captions: { 'stale-vote': '假设节点对以前任期的回复也照单全收。S2 发给 S1 的消息非常慢。' },
    },
    voteTwice: {
      title: '一个任期投两票',
      outcome: '一个任期出现两个领导者。',
      stop: 'S2 在任期 1 已经投给了 S1。有这一行的话，它会拒绝 S3。',
    },
    noElectionRestriction: {
      title: '投票不看日志',
      outcome: '新领导者缺少已提交的条目。',
      stop: 'S3 的日志比 S2 的旧。有这一行的话，S2 会拒绝投票。',
    },
    lengthOnly: {
      title: '只比长度',
      outcome: '虽长却过时的日志胜出。',
      stop: 'S1 就要请求投票了。正确的写法先比较最后一个条目的任期，所以 S3 会拒绝它。',
      captions: {
        longest: '假设投票时只看谁的日志更长。S1 的最长，可它最后两个条目来自任期 1，一直没有提交。',
        'longest-rule': 'S2 宕机了，剩下的两个节点即将开始选举。',
      },
    },
    lastTermOnly: {
      title: '只比任期',
      outcome: '更短的日志胜出，抹掉了一次写入。',
      stop: '任期相同时，正确的写法会再比长度。S3 的日志更短，所以 S2 会拒绝投票。',
    },
    termAndLength: {
      title: '还要求日志更长',
      outcome: '谁也无法当选。',
      stop: '接下来轮到 S3 请求投票。它的日志止于更高的任期，按正确的写法，S1 会投给它。',
      captions: {
        'log-comparison':
          '假设只要候选人的日志更短，节点就拒绝投票。条目上的数字是任期。S1 的日志更长，S3 的却止于更高的任期。',
        'log-comparison-rule': '回到同一时刻，这次把这一行打开。S3 刚刚拒绝给 S1 投票。',
      },
    },
    noTruncate: {
      title: '留着冲突的条目',
      outcome: '各节点应用了不同的命令。',
      stop: 'S1 的条目 2 和领导者的任期不同。有这一行的话，它会被删掉。',
    },
    commitNoMin: {
      title: '提交没核对过的条目',
      outcome: '跟随者应用了残留的条目。',
      stop: 'match 表示 S1 能确定两份日志一致到哪个索引。这个请求只带了条目 1，所以 match 将是 1。',
    },
    commitOldTerm: {
      title: '提交以前任期的条目',
      outcome: '多数派存下的写入还是丢了。',
      stop: 'S1 的条目 2 属于任期 1，而 S1 已在任期 3。有划掉的那个条件，S1 就不会提交它。',
      captions: { 'rival-returns': 'S1 宕机，S3 重启。S3 第一次参选没成功，还会再试。' },
    },
    noPersistVote: {
      title: '忘掉投过的票',
      outcome: '节点重启后又投了一票。',
      stop: 'S2 的这一票只记在内存里。按正确的写法，它会先写入磁盘再回复。',
      captions: { grants: 'S1 发起选举。它只联系得上 S2，S2 投给了它。' },
    },
    noPersistTerm: {
      title: '忘掉任期',
      outcome: '节点听从了已被取代的领导者。',
      stop: 'S2 已在任期 2，磁盘上却没有记录。按正确的写法，它会先把任期写入磁盘再投票。',
    },
    ackBeforeFsync: {
      title: '没写完盘就回复',
      outcome: '一次宕机抹掉了已确认的条目。',
      stop: '有这一行的话，S2 要等条目写入磁盘，才会发出确认。',
    },
  },
};
