import type { chapterCaptions as en } from '../../en/stories/snapshots';

export const chapterCaptions: typeof en = {
  tryIt: '让一个跟随者宕机，不断写入，直到领导者生成快照，再重启跟随者。哪种消息能帮到它？',
  parts: {
    grow: '日志变长',
    take: '生成快照',
    restart: '重启',
    behind: '落后太多',
    tail: '保留后面的条目',
  },
  steps: {
    grow: {
      say: '客户端反复写 x。{leader} 的日志已有{length}个条目，最终的状态却只有一项：x 是 {value}。',
      ask: '问听众：每秒一千次写入，一天的日志有多长？八千六百万个条目。',
    },
    full: { say: '现在是{length}个条目。再这样下去，磁盘会被占满，重启的节点也得把它们全部重新应用一遍。' },
    take: {
      say: '条目 {last} 已应用。{leader} 把结果（x 是 {value}）存成快照，并丢弃已经体现在其中的{dropped}个条目。',
      tryIt: '趁快照还没写进磁盘，让 {leader} 宕机。它重启后会找到什么？',
      ask: '问听众：除了状态，快照还要记什么？最后的索引和任期，以及集群的配置。',
    },
    last: { say: '快照还记下它取代的最后一个条目：索引 {index}，任期 {of}。检查下一个条目时要用到。' },
    own: { say: '{others} 也各自生成了快照，不用商量：已提交的内容，在每个节点上都一样。' },
    on: { say: '日志接在快照后面继续。{actor} 收到条目 {entry} 时，用快照的最后一个条目 {index} 做一致性检查。' },
    down: { say: '{dead} 宕机，内存里的值都没了。快照和它后面的条目还在磁盘上。' },
    restart: {
      say: '{back} 重启了。它从快照开始，那里 x 是 {value}；只剩条目 {entry} 要应用。',
      ask: '问听众：没有快照，这次重启要做什么？把所有条目重新应用一遍。',
    },
    applied: { say: '{actor} 得知条目 {commit} 已提交，应用之后就追上了：x 是 {value}。' },
    behind: {
      say: '{late} 在条目 {has} 之后就宕机了。这期间 {leader} 已提交到条目 {index}，现在又用快照取代了它们。',
      ask: '问听众：领导者为什么不直接发条目？因为它已经没有了。',
    },
    send: {
      say: '{late} 重启，需要条目 {needed}，可 {leader} 已经丢弃了它，于是改发整个快照，其中涵盖条目 {index} 及之前的内容。',
    },
    install: { say: '{actor} 安装快照，丢弃原来的日志。新的日志从条目 {index} 之后开始。' },
    known: { say: '{leader} 得知 {late} 已有条目 {index} 及之前的全部内容。从条目 {next} 起，照常发条目就行。' },
    usual: { say: '下一次写入照常到达 {actor}。只有跟随者需要的条目已被丢弃时，领导者才发送快照。' },
    tail: {
      say: '{other} 的回复总是丢失，{leader} 以为它落后了，就发来截至条目 {index} 的快照。其实 {other} 已有条目 {has}。',
      ask: '问听众：整份日志都丢掉，还是留下末尾？留下：那些条目也许正是靠这一份才算提交的。',
    },
    stays: {
      say: '{actor} 的日志里有快照的最后条目 {index}，所以保留它后面的条目 {kept}，只丢弃前面的。',
    },
    late: {
      say: '同一个快照又到了一次。{actor} 已有条目 {known} 及之前的全部内容，所以只回复确认。',
    },
  },
};
