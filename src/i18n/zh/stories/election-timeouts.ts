import type { chapterCaptions as en } from '../../en/stories/election-timeouts';

export const chapterCaptions: typeof en = {
  tryIt: '在“时间与丢包”中缩短选举超时。短到什么程度，领导者就会换个不停？',
  parts: {
    short: '超时太短',
    long: '超时够长',
  },
  steps: {
    far: {
      say: '{all}个节点相距很远：一条消息至少要走 {trip} 毫秒，而跟随者等心跳最多只等 {wait} 毫秒。{leader} 刚刚当选。',
    },
    impatient: { say: '{leader} 的第一条消息还在路上，{actor} 就超时了，成为候选人。' },
    next: {
      say: '{leader} 取代了 {old}，不久也会被取代。可是没有一个节点宕机。',
      ask: '问听众：哪里出了故障？哪里也没有，只是超时和距离不相称。',
    },
    churn: {
      say: '才过 {time} 毫秒，就到了任期 {term}，什么也没提交成。健康的集群不出故障，就不会换领导者。',
    },
    matched: { say: '距离不变，但选举超时至少是 {wait} 毫秒。etcd 建议不少于往返时间的 {trips} 倍。现在可以写入了。' },
    calm: {
      say: '{seconds} 秒里一直是同一个领导者，没有选举，这才正常。如果一天有好几次，就该查磁盘、网络和超时设置。',
      ask: '问听众：超时调长有什么代价？平时没有，领导者宕机时才有。',
    },
    pause: { say: '超时长也有代价：{dead} 宕机后过了 {pause} 毫秒，{actor} 才参选。这段时间任何写入都无法提交。' },
    defaults: {
      say: '{leader} 当选。收不到心跳时，默认 etcd 约等 {etcd} 秒，Kafka 控制器 {kafka} 秒，Consul {consul} 秒。',
    },
  },
};
