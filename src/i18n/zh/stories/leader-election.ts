import type { chapterCaptions as en } from '../../en/stories/leader-election';

export const chapterCaptions: typeof en = {
  tryIt: '让领导者宕机，看着各节点的圆环：下一个候选人会是谁？在某一个走完之前猜一猜。',
  parts: { timeout: '定时器到期', votes: '请求投票', leader: '新的领导者', crash: '领导者失效' },
  steps: {
    timers: {
      say: '还没有领导者，谁会先参选？每个圆环是一个随机时长的定时器，{first} 剩得最少：{left} 毫秒。',
      tryIt: '暂停 {first}，或者让另一个定时器先到期。',
      ask: '问听众：哪个定时器最先走完？从圆环上就能看出来。',
    },
    timeout: { say: '{actor} 的定时器到期了，一直没有领导者的消息。它成为任期 {actorTerm} 的候选人，投自己一票。' },
    requests: {
      say: '{candidate} 向其他{count}个节点发送 RequestVote RPC 请求投票。需要{all}票中的{majority}票，它现在只有自己的{votes}票。',
      tryIt: '丢掉几条请求。丢到第几条，{candidate} 就赢不了？',
      ask: '请听众一起数票，数到多数派就停下。',
    },
    vote: { say: '{actor} 在任期 {actorTerm} 还没有投票，{candidate} 是第一个来拉票的。先到先得。' },
    disk: {
      say: '{actor} 先把投票（votedFor）写入磁盘，再回复。即使现在宕机，它在这个任期也不会投第二次。',
      tryIt: '让 {actor} 宕机再重启。它还记得自己投给谁吗？',
    },
    counted: { say: '{actor} 已有{votes}票，需要{majority}票。还有{flying}条回复在路上。' },
    wins: { say: '{all}票中的{votes}票就是多数：{leader} 成为任期 {leaderTerm} 的领导者，其余回复已经无关紧要。' },
    announce: {
      say: '{leader} 立刻通知所有节点。第一条消息带着一个空条目（no-op），在日志里标志着任期 {leaderTerm} 的开始。',
    },
    reset: {
      say: '{actor} 收到领导者的消息，重新开始计时。只要按时收到，就不会发起选举。',
      ask: '问听众：没有心跳会怎样？每个定时器又都会到期。',
    },
    heartbeat: {
      say: '没有新内容时，{leader} 每 {interval} 毫秒也会发一轮空消息。这就是心跳，它让其他节点不发起选举。',
      tryIt: '把 {leader} 隔离片刻。跟随者能容忍错过几次心跳？',
    },
    crash: {
      say: '{dead} 宕机了。没有谁会通知其他节点，它们只会发现心跳停了。',
      ask: '问听众：其他节点怎样得知领导者宕机？它们并不知道，只是超时了。',
    },
    silence: {
      say: '没有心跳，定时器不再重置。{first} 还剩 {left} 毫秒，{second} 只比它多 {more} 毫秒。',
      predict: { question: '{first} 会先参选。{second} 呢？', options: ['投给 {first}', '也参选'], right: 1 },
    },
    both: { say: '{first} 先参选，但它的请求还没到 {actor}。于是 {actor} 也参选，同样在任期 {term}。' },
    second: { say: '{late} 来向 {actor} 拉票，晚了：票已经投给 {chosen}。每个节点在一个任期里只有一票。' },
    'wins-again': { say: '{leader} 有{votes}票，成为任期 {leaderTerm} 的领导者。{other} 只有{own}票，是它自己的。' },
    yields: { say: '{actor} 收到 {leader} 的消息，放弃竞选，成为跟随者。好险：要是两边票数相同呢？' },
  },
};
