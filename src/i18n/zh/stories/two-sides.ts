import type { chapterCaptions as english } from '../../en/stories/two-sides';

export const chapterCaptions: typeof english = {
  tryIt: '让节点一个接一个宕机。到第几个，领导者就无法再提交新的写入？',
  words: { tea: '茶', bread: '面包', plums: '李子', milk: '牛奶' },
  parts: { majority: '多数派', cut: '宕机还是分区', sides: '网络分区', stop: '都不够多数' },
  steps: {
    asking: {
      say: '现在还没有领导者，所以要举行选举。{actor} 请其他节点投票给它。',
      ask: '请听众报一个数：这些节点中要有几个同意？',
    },
    elected: { say: '{all}个节点中有{votes}个同意，超过半数，这就是多数派：{leader} 当选领导者。' },
    kept: { say: '写入也需要多数派。{all}个节点中有{copies}个确认了“茶”，所以它已提交。' },
    apart: {
      say: '网络分区了，{many} 收不到 {leader} 的消息。是它宕机了，还是联系不上？它们分不清。',
      ask: '问听众：怎样分辨领导者是宕机了，还是联系不上？分辨不了。',
    },
    'both-lead': { say: '于是它们选出了 {leader}，而 {old} 好好的，还在另一边当领导者。两个领导者，危险吗？' },
    'one-vote': {
      say: '每次选举开始一个新任期，每个节点在一个任期里只有一票。多数派必有交集，这里是 {both}：所以一个任期最多一个领导者。',
      predict: { question: '客户端向旧领导者写入。它能提交吗？', options: ['能', '不能'], right: 1 },
    },
    bread: {
      say: '客户端向 {old} 写入“面包”，{other} 也存下了。但{all}个里只有{copies}个，不是多数派，所以 {old} 无法提交。',
      ask: '请听众找出两个没有交集的多数派。找不到。',
    },
    plums: {
      say: '另一个客户端向 {leader} 写入“李子”。{all}个节点中有{copies}个存下，于是提交。最多只有一边能有多数派。',
    },
    neither: {
      say: '{dead} 也宕机了。现在哪一边都没有过半。',
      ask: '问听众：没有回复和错误的回复，哪个更糟？Raft 总是选择等。',
    },
    silent: { say: '客户端向 {leader} 写入“牛奶”，却等不到回复。没有回复总好过错误的回复。' },
    milk: {
      say: '{back} 恢复了，磁盘上的内容都还在。它也存下“牛奶”，一共{copies}个节点：{leader} 可以提交了。',
      predict: { question: '再加一个节点，就能多坏一个吗？', options: ['能', '不能'], right: 1 },
    },
    odds: {
      say: '{all}个节点最多可以坏{down}个。换成{more}个，多数派要{larger}个，能坏的还是{down}个。所以节点数通常是奇数。',
    },
    meet: { say: '网络终究会恢复，那时 {one} 和 {other} 都自称领导者。该听谁的？' },
  },
};
