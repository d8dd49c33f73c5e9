import type { challengeTexts as en } from '../../en/challenges/timing';

export const challengeTexts: typeof en = {
  'slow-votes': {
    ask: { ask: '消息一来一回要 {broadcast} 毫秒，选举超时是 {min} 至 {max} 毫秒。现在 {candidate} 超时。' },
    parts: { wins: '它这次能当选吗', timeout: '能让它当选的最短超时是多少毫秒' },
    why: {
      wins: '选票 {broadcast} 毫秒就能回来，只要超时比这更长，{candidate} 就等得到。超时从 {enough} 毫秒起刚好够用；实际中要取广播时间的十倍。',
      late: '选票还没回来，{candidate} 就又超时了，所以超时必须长于往返的 {broadcast} 毫秒。从 {enough} 毫秒起只是刚好够用，实际中要取广播时间的十倍。',
    },
    change: { wins: '同样的情形，用最短的超时', late: '同样的情形，用最长的超时' },
  },
  'slow-heartbeats': {
    ask: { ask: '选举超时是 {min} 至 {max} 毫秒。从现在起，每 {heartbeat} 毫秒才有一次心跳。' },
    parts: { elections: '接下来的 {seconds} 秒有几次选举', reign: '单个节点最长领导多少毫秒' },
    why: {
      calm: '每 {heartbeat} 毫秒就有一次心跳，{min} 毫秒以上的定时器都不会到期：{leader} 一直是领导者。',
      restless:
        '下一次心跳还没来，定时器就到期了。共 {elections} 次选举，谁也没领导超过 {reign} 毫秒。心跳间隔必须远小于选举超时。',
    },
    change: { ask: '把选举超时调到够长' },
  },
  'go-worldwide': {
    ask: { ask: '消息延迟从 {near} 毫秒变成 {latency} 毫秒，选举超时仍是 {min} 至 {max} 毫秒。' },
    parts: { elections: '接下来的 {seconds} 秒有几次选举', timeout: '超时下限至少要多少毫秒才稳定' },
    why: {
      calm: '选票 {trip} 毫秒就能回来，候选人还没放弃。心跳来得晚一些，但间隔不变。',
      fragile:
        '心跳来得晚，但间隔不变，所以 {leader} 还是领导者。它一旦宕机就难了：选票要 {trip} 毫秒才回来。下限到 {stable} 毫秒，选举才能成功。',
      never:
        '变慢后的第一个心跳还没到，定时器就到期了。选票要 {trip} 毫秒，候选人先超时了，所以共有 {elections} 次选举。下限到 {stable} 毫秒才稳定。',
    },
    change: { ask: '同样的情形，超时从 {stable} 毫秒起', calm: '同样的情形，但消息要走 {far} 毫秒' },
  },
  'rocket-term': {
    ask: {
      plain: '{away} 被隔离了 {seconds} 秒，任期已涨到 {far}。现在它回来了。',
      preVote: '启用了 PreVote。{away} 被隔离了 {seconds} 秒，任期是 {far}。现在它回来了。',
    },
    parts: { leader: '一秒之后谁是领导者', term: '那时最大的任期是多少' },
    why: {
      deposed: '得知更高的任期，领导者就得退位，{leader} 本来没有问题也不例外。{winner} 在任期 {newTerm} 当选。',
      takesOver:
        '得知更高的任期，领导者就得退位，{leader} 也不例外。{away} 的日志不比别人旧，所以能在任期 {newTerm} 当选。',
      again: '得知更高的任期，领导者就得退位，{leader} 也不例外。它碰巧在任期 {newTerm} 再次当选，但客户端只能等。',
      calm: '有了 PreVote，{away} 停在任期 {far}，{leader} 仍是领导者。它参选前先问能否选上，而没有谁答应。',
    },
    change: { plain: '同样的情形，启用 PreVote', preVote: '同样的情形，不用 PreVote' },
  },
  'half-deaf': {
    ask: {
      all: '从现在起，{deaf} 能发消息给所有节点，却谁的也收不到。',
      leader: '从现在起，{deaf} 唯独收不到领导者 {leader} 的消息。',
      allPreVote: '启用了 PreVote。从现在起，{deaf} 能发消息给所有节点，却谁的也收不到。',
      leaderPreVote: '启用了 PreVote。从现在起，{deaf} 唯独收不到领导者 {leader} 的消息。',
    },
    parts: { growth: '{seconds} 秒内任期增加多少', leader: '那时谁是领导者' },
    why: {
      calm: '有了 PreVote，{deaf} 的任期不变，不会打扰 {leader}。它参选前先问能否选上，而没有多数派答应。',
      restless: '{deaf} 收不到心跳，就一再参选。每个请求都带着更高的任期，每次都让领导者退位：现在已是任期 {newTerm}。',
      settles:
        '{deaf} 收不到 {leader} 的心跳，于是参选，原来的任期就此结束。直到所有节点都收得到新领导者的心跳，集群才在任期 {newTerm} 稳定下来。',
    },
    change: {
      all: '同样的情形，启用 PreVote',
      leader: '同样的情形，启用 PreVote',
      allPreVote: '同样的情形，不用 PreVote',
      leaderPreVote: '同样的情形，不用 PreVote',
    },
  },
};
