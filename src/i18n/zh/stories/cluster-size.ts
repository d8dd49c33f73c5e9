import type { chapterCaptions as en } from '../../en/stories/cluster-size';

export const chapterCaptions: typeof en = {
  tryIt: '让七个节点一个接一个宕机。最多能坏几个？再到“新建集群”中用九个试试。',
  parts: {
    few: '一对',
    many: '一群',
    lies: '说谎',
    disk: '忘事的磁盘',
  },
  steps: {
    pair: {
      say: '多加一个节点，坏一个也不怕？{dead} 宕机了，只剩 {left}。',
      ask: '问听众：多一个节点更安全吗？多了一份数据，但它也必须在场。',
    },
    worse: {
      say: '{actor} 一再参选，但{all}个节点的多数派就是{majority}个。多出来的节点，只是多了一处可能出故障的地方。',
    },
    many: {
      say: '有{all}个节点时，{leader} 要把每次写入发给另外{others}个，等{majority}个存下才算提交。节点多了并不会更快。',
      ask: '问听众：集群变大有什么代价？更多消息，更多磁盘，更慢的多数派。',
    },
    withstands: {
      say: '好处是可以坏{dead}个：x 照样写成了 {value}。常见的选择是{few}个或{some}个，Kafka 的控制器也一样。',
    },
    first: {
      say: 'Raft 防宕机，不防说谎。关闭一条规则，{liar} 就说谎了：自己在参选，却又投票给 {leader}。',
      ask: '问听众：自己的集群里谁可能说谎？一个 bug，或者拿到密钥的人。',
    },
    liar: {
      say: '{both} 同时领导任期 {term}。Raft 信任每个成员。TLS 能挡住外人；要容忍{liars}个说谎的节点，PBFT 需要{need}个节点。',
    },
    promised: { say: '磁盘也会说谎。{other} 说条目已存下，{leader} 就提交了。其实 {other} 的磁盘还在写。' },
    forgotten: {
      say: '{dead} 宕机，磁盘上没有这个条目。换上空磁盘再回来，后果也一样，所以 Kafka 不在空磁盘上启动。',
      ask: '问听众：节点换了空磁盘回来，该怎么办？',
    },
    gone: {
      say: '{leader} 凭 {other} 的一票当选，已提交的写入丢了。除了 Raft，还有别的办法吗？',
    },
  },
};
