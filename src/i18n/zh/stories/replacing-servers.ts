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
      say: '{dead} 彻底坏了，不过{count}个成员还有{need}个在运行，仍是多数派。该先加入新节点，还是先移除 {dead}？',
      ask: '请听众表决：先加入还是先移除？多数人想先加入。',
    },
    added: { say: '假设先加入 {fresh}。坏掉的节点仍然算作成员，所以现在{count}个成员里要有{need}个才是多数派。' },
    fails: { say: '接着 {fresh} 也宕机了，{count}个成员只剩{left}个在运行。' },
    stuck: {
      say: '新节点要是也坏了，就什么都提交不了。所以，如果扩大后的集群凑不够多数派，etcd 默认会拒绝加入新节点。',
    },
    removed: {
      say: '换个顺序，先移除 {dead}。这样还剩{count}个成员，而且都在运行。',
      ask: '问听众：有什么变了？只有顺序。',
    },
    joined: { say: '再加入 {fresh}。成员恢复到{count}个，多数派仍然只要{need}个。' },
    'goes-on': {
      say: '这一次即使 {fresh} 坏了，写入也照样提交。所以节点坏了，要先移除它，再加入新节点。',
    },
    leaves: { say: '再看一个正常的集群。{gone} 主动退出（比如用 consul leave），于是它被移出了配置。' },
    alone: { say: '假设你用这种办法关闭整个集群。{gone} 也退出了，{leader} 成了唯一的成员，自己就能提交。' },
    last: { say: '现在 {last} 也停了。节点被移除后就收不到新条目，所以每份日志记下的成员名单都不一样。' },
    back: { say: '之后你重启了 {one}。它的配置里只有 {absent} 和它自己，所以没有 {absent} 的票，它就选不上。' },
    strangers: {
      say: '{other} 也重启了，两个节点都发起选举。{other} 帮不了 {one}，因为 {one} 的配置里没有它。',
      ask: '问听众：这里谁有多数派？请大家按每份配置数一遍。',
    },
    behind: {
      say: '{other} 的日志更旧，{one} 也不会投给它。{absent} 不回来就没有领导者，所以只是重启的话，不要让节点退出集群。',
    },
  },
};
