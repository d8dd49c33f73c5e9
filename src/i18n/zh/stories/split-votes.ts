import type { chapterCaptions as en } from '../../en/stories/split-votes';

export const chapterCaptions: typeof en = {
  tryIt: '在“时间与丢包”里把选举超时的上下限调到几乎相同，再让领导者宕机。会白白过去几个任期？',
  parts: { tie: '平票', again: '再次平票', settled: '分出胜负' },
  steps: {
    crash: { say: '领导者 {dead} 宕机，剩下{left}个节点。多数派仍是{all}个中的{majority}个：宕机的也算在总数里。' },
    both: { say: '{both} 的定时器几乎同时到期。它们都发起任期 {term} 的选举，各投自己一票。' },
    crossing: {
      say: '它们的请求在路上交错而过：{forA} 的先到 {a}，{forB} 的先到 {b}。',
      tryIt: '亲手让其中一条请求先送达。平票还会出现吗？',
      ask: '最后一个请求到达之前，先问听众谁会当选。谁也不会。',
    },
    given: { say: '{a} 先收到 {forA} 的请求，投给它；{b} 先收到 {forB} 的。任期 {term} 的票都投完了。' },
    late: {
      say: '{late} 也来向 {actor} 拉票，但 {actor} 已经投给 {chosen}。投出的票不能收回。',
      predict: { question: '这个任期谁当选？', options: ['谁也不当选', '先拉票的那个'], right: 0 },
    },
    tie: { say: '{both} 各得{votes}票，需要{majority}票。{dead} 的票不会来了，任期 {term} 无人当选。怎么办？' },
    wait: { say: '等一等，再来一次。{both} 各自重新抽取随机时长，应该会有一个先到期。' },
    again: { say: '不巧：{actor} 只比 {first} 晚 {gap} 毫秒，还没收到它的请求。任期 {term} 又有两个候选人。' },
    'tie-again': {
      say: '又是各得{votes}票，任期 {term} 也没有领导者。这只是浪费时间，没有别的损失：日志都没有变。',
      tryIt: '现在再让一个定时器到期。它能赢过这两个吗？',
      ask: '问听众：怎样避免第三次平票？会有人提议给节点排序，论文作者也试过。',
    },
    first: {
      say: '这次 {actor} 领先 {lead} 毫秒，差不多够一条消息到达另一个节点。',
      ask: '问听众：需要多少随机性？“模拟实验”页面有答案：几毫秒就大有帮助。',
    },
    votes: { say: '{candidate} 的请求及时送到：{both} 看到更高的任期，放弃自己的竞选，投票给 {candidate}。' },
    'too-late': { say: '{actor} 也在任期 {actorTerm} 参选，但晚了一步：{voters} 的票已经投出。' },
    wins: { say: '{leader} 得到{all}票中的{votes}票，成为任期 {leaderTerm} 的领导者。' },
    end: { say: '{actor} 跟随 {leader}。随机超时不能避免平票，只是让连续平票很少见。' },
  },
};
