import type { chapterCaptions as en } from '../../en/stories/cluster-size';

export const chapterCaptions: typeof en = {
  tryIt: '让七个节点一个接一个宕机。最多能坏几个？再到“新建集群”中用九个试试。',
  parts: {
    few: '两个节点',
    many: '更多节点',
    lies: '说谎的节点',
    disk: '丢数据的磁盘',
  },
  steps: {
    pair: {
      say: '多加一个节点，坏一个也不怕？{dead} 宕机了，只剩 {left}。',
      ask: '问听众：多一个节点更安全吗？多了一份数据，但每次写入也都离不开它。',
    },
    worse: {
      say: '{actor} 一再参选，但{all}个节点的多数派就是{majority}个。多出来的节点，只是多了一处可能出故障的地方。',
    },
    many: {
      say: '有{all}个节点时，{leader} 要把每次写入发给另外{others}个，等{majority}个存下（含自己）才算提交。节点多了并不会更快。',
      ask: '问听众：集群变大有什么代价？更多消息，更多磁盘，更慢的多数派。',
    },
    withstands: {
      say: '好处是即使有节点宕机，写入也照样提交：这里坏了{dead}个，x 是 {value}。多数集群用{few}个或{some}个节点，Kafka 的控制器也一样。',
    },
    first: {
      say: 'Raft 防宕机，不防说谎。关闭一条规则，{liar} 就说谎了：自己在参选，却又投票给 {leader}。',
      ask: '问听众：在真实的集群里，什么会让节点说谎？比如程序缺陷，或者拿到密钥的攻击者。',
    },
    liar: {
      say: '{both} 重复投票，都成了任期 {term} 的领导者。TLS 有助于挡住攻击者；要容忍{liars}个说谎的节点，PBFT 需要{need}个节点。',
    },
    promised: { say: '磁盘也会说谎。{other} 说条目已存下，{leader} 就提交了。其实 {other} 的磁盘还在写。' },
    forgotten: {
      say: '{dead} 宕机，磁盘上没有这个条目。换上空磁盘再回来，后果也一样，所以 Kafka 不在空磁盘上启动。',
      ask: '问听众：节点换了空磁盘回来，该怎么办？',
    },
    gone: {
      say: '{leader} 凭 {other} 的一票当选，已提交的写入丢了。磁盘靠不住，Raft 也就靠不住。',
    },
  },
};
