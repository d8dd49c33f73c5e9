import type { chapterCaptions as en } from '../../en/stories/replacing-servers';

export const chapterCaptions: typeof en = {
  tryIt: '三个节点坏了一个。在“成员”中先移除它，再加入 S4。现在再坏一个，集群还能工作吗？',
  parts: {
    add: '先加入',
    remove: '先移除',
    leave: '主动退出',
  },
  steps: {
    dead: {
      say: '{dead} 彻底坏了。{count}个成员有{need}个在就够，集群照常工作。接下来先移除它，还是先加入新节点？',
      ask: '请听众表决：先加入还是先移除？多数人想先加入。',
    },
    added: { say: '先加入 {fresh}。连坏掉的 {dead} 在内，成员变成{count}个，多数派变成{need}个。' },
    fails: { say: '接着 {fresh} 也宕机了，{count}个成员只剩{left}个。' },
    stuck: { say: '不够多数派，{leader} 什么也提交不了。所以只要有成员宕机，etcd 默认就拒绝加入新节点。' },
    removed: {
      say: '换个顺序：先移除 {dead}。还有{count}个成员，多数派是{need}个。',
      ask: '问听众：有什么变了？只有顺序。',
    },
    joined: { say: '再加入 {fresh}：{count}个成员，多数派仍是{need}个。宕机的成员在移除之前一直计入总数。' },
    'goes-on': {
      say: '{fresh} 又宕机了，写入却照样提交，x 是 {value}。所以坏掉的节点要先移除；如果旧节点还能工作，则应先加入新节点。',
    },
    leaves: {
      say: '节点也可以主动退出：consul leave，或 Kafka 的 remove-controller。{gone} 已退出，{count}个成员的多数派是{need}个。',
    },
    alone: { say: '{gone} 也退出了。{leader} 是唯一的成员，写入自己的磁盘就能提交。现在 x 是 {value}。' },
    last: { say: '现在 {last} 也停了。每个节点都是正常关闭的，已经没有节点在运行。' },
    strangers: {
      say: '它们回来后，谁也选不上：{one} 的配置是 {ones}，{other} 的配置是 {others}。节点不再回来时，才应该退出集群。',
      ask: '问听众：这里谁有多数派？请大家按每份配置数一遍。',
    },
  },
};
