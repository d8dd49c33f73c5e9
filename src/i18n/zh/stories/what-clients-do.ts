import type { chapterCaptions as en } from '../../en/stories/what-clients-do';

export const chapterCaptions: typeof en = {
  tryIt: '第一次“x++”的回复丢了。再写一次；然后点“回到之前”，改写“x:0->1”。x 各是多少？',
  parts: {
    again: '重复付款',
    number: '序列号',
    condition: '条件写入',
  },
  steps: {
    lost: {
      say: '顾客付款：给 x 加一。命令已提交，x 是 {value}，但回复在途中丢了。',
      ask: '问听众：付成了吗？台下看得见，顾客看不见。',
    },
    each: {
      say: '{all}个节点都执行了命令，各在自己的那份数据上：x 都是 {value}。卡只扣一次款，不是每个副本各扣一次。',
    },
    unknown: { say: '客户端放弃等待。付成了吗？它无从得知。etcd 的超时、ZooKeeper 的连接断开，意思都是结果未知。' },
    twice: { say: '顾客又按了一次。对 Raft 来说，这是一条新命令：x 变成 {value}，重复付款了。' },
    numbered: {
      say: '更好的办法是给命令编号。客户端 {client} 宕机后回来，用同一个序列号重试。现在日志里有{times}条这样的命令。',
      ask: '问听众：序列号由谁来记，要记多久？',
    },
    once: {
      say: 'x 却还是 {value}：节点认得这个序列号。Kafka 的生产者也这样做。但会话一过期，节点就不再记得这些序列号。',
    },
    if: {
      say: '也可以加上条件：“还没付过才付”。回复又丢了，客户端还是不知道结果。',
      ask: '请听众举例：哪些命令可以放心重复，哪些不行？',
    },
    refused: { say: '它再试一次，得知已经付过，x 是 {value}。在 etcd 里用事务实现，在 ZooKeeper 里用版本号。' },
    outside: {
      say: '{servers} 能处理重复的命令，外部的银行却不能。应当只由一个节点调用银行，并带上供它识别重复的 ID。',
    },
  },
};
