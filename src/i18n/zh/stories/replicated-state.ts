import type { chapterCaptions as en } from '../../en/stories/replicated-state';

export const chapterCaptions: typeof en = {
  tryIt: '写点什么，再让新的领导者也宕机，然后重启其中一个。你写的值还在吗？',
  parts: {
    copies: '副本',
    order: '同一顺序',
    crash: '宕机',
  },
  steps: {
    alone: { say: '值只放在一个节点上，它一坏值就没了。这里{all}个节点保存同样的数据，宕机一个也不要紧。' },
    asks: { say: '客户端要写 {command}，去找领导者 {leader}。一切改动都经由同一个节点，于是只有一种顺序。' },
    log: { say: '{leader} 还不去改 x。它先把命令写进自己的日志，成为条目 {last}。' },
    send: { say: '然后把条目发给 {others}。节点之间复制的是日志，不是值本身。' },
    safe: {
      say: '{all}个节点中有{copies}个确认存下了它，坏一个也丢不了。{leader} 执行命令：x 是 {value}。',
      tryIt: '现在让 {leader} 宕机。谁还有这个条目？它还会被执行吗？',
    },
    follow: { say: '跟随者应用同一个条目，得到同样的结果，所以每个节点上 x 都是 {value}。' },
    order: { say: '先到的是 {first}，紧接着是 {second}。日志给它们排定顺序，对所有节点都一样。' },
    same: { say: '日志相同，顺序相同，状态就相同：{all}个节点上 x 都是 {x}，y 都是 {y}。' },
    crash: { say: '{dead} 宕机，内存里的东西全没了。{rest} 仍有每个条目、每个值。' },
    lead: { say: '{leader} 当选接任：{all}个节点中有{majority}个投了它，这就够了。' },
    read: { say: '客户端向 {target} 询问 x。当初接受写入的那个节点已经停了。' },
    answer: { say: '回复是 {value}，正是最后写入的值。坏了一个节点，没有丢一个值。' },
  },
};
