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
      say: '给单节点加一个同伴，坏一个就不怕了吗？并不是，{all}个节点的多数派就是{majority}个。多出来的节点只会让停机更容易发生。',
      ask: '问听众：多一个节点更安全吗？多了一份数据，但每次写入也都离不开它。',
    },
    worse: { say: '{actor} 一再请求投票，可只要另一个节点还没恢复，它就永远凑不齐多数派。' },
    many: {
      say: '节点多了，写入并不会更快。有{all}个节点时，领导者要把每次写入发给{others}个跟随者，等{majority}个节点存下才能提交。',
      ask: '问听众：集群变大有什么代价？更多消息，更多磁盘，更慢的多数派。',
    },
    withstands: {
      say: '换来的是坏了{dead}个节点，写入也照样提交。多数集群只用{few}个或{some}个节点，Kafka 的控制器也一样。',
    },
    first: {
      say: 'Raft 假定节点不会说谎。这里 {away} 被隔开了，而 {liar} 不守规则，既投自己，又投 {leader}，于是 {leader} 当选。',
      ask: '问听众：在真实的集群里，什么会让节点说谎？比如程序缺陷，或者拿到密钥的攻击者。',
    },
    liar: {
      say: '{liar} 也重复投票，于是双方都当选了。哪怕只想容忍{liars}个说谎的节点，也得用{need}个节点，并且换成 PBFT 这类协议。',
    },
    promised: { say: '磁盘也会说谎。{away} 被隔开了，而 {other} 的磁盘其实还没写完就确认了条目，领导者随即提交。' },
    forgotten: {
      say: '{dead} 宕机，它的那份副本丢了。换上空磁盘也同样危险，所以 Kafka 的控制器不会在未格式化的磁盘上启动。',
      ask: '问听众：节点换了空磁盘回来，该怎么办？',
    },
    gone: {
      say: '这回 {away} 被隔开了。{leader} 凭 {other} 的一票当选，可双方都没有那次已提交的写入，数据就此丢失。磁盘靠不住，Raft 也就靠不住。',
    },
  },
};
