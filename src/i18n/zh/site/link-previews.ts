import type { linkPreviewTexts as english } from '../../en/site/link-previews';

export const linkPreviewTexts: typeof english = {
  scenario: (name) => `${name}：一个真实的 Raft 集群，可以在浏览器里播放、回退，也可以亲手制造故障。`,
  picture: (name) => `“${name}”进行中的 Raft 集群`,
  frame: (name) => `Raftarium：${name}`,
  open: '在 Raftarium 中打开',
  home: {
    title: 'Raftarium：看得见的 Raft 共识算法',
    about: '在浏览器里运行 Raft 集群：让节点宕机、制造网络分区、随时倒回，看懂选举、日志复制和脑裂。',
    script: 'Raftarium 在浏览器里模拟集群，需要 JavaScript。请启用后重新加载。',
    picture: 'Raft 集群的五个节点，以及它们之间正在传送的消息',
    questions: 'Raft 常见问题与解答',
  },
};
