import type { chapterCaptions as en } from '../../en/stories/consistency-check';

export const chapterCaptions: typeof en = {
  tryIt: '写入几个条目，让领导者宕机。等新的领导者当选，再重启一直宕机的那个节点。要拒绝几次，两份日志才能对上？',
  parts: {
    missing: '错过的条目',
    back: '逐个后退',
    forward: '一次补齐',
  },
  steps: {
    crash: { say: '{dead} 宕机，磁盘上的日志停在条目 {last}。接下来错过的条目，以后怎么补？' },
    without: {
      say: '其他节点不用等 {away}，有多数派就能继续。现在已经提交到条目 {commit}。',
      ask: '问听众：没有谁告诉领导者，它怎样才能知道对方缺什么？',
    },
    leader: {
      say: '{dead} 宕机，{leader} 成为领导者。它不知道 {away} 的日志到哪里，先乐观地假定它只缺条目 {next}。',
    },
    restart: { say: '{actor} 重启了。它的日志只到条目 {own}，{leader} 的已经到条目 {last}。' },
    probe: {
      say: '{leader} 把条目 {entry} 发给 {to}，并注明前一个必须是条目 {prev}（prevLogIndex），属于任期 {prevTerm}（prevLogTerm）。',
      predict: { question: '{to} 没有条目 {prev}。它怎么处理条目 {entry}？', options: ['拒绝', '先存下'], right: 0 },
      tryIt: '点发给 S5 的消息，选“重复投递”。会有坏处吗？',
      ask: '每次请听众说“拒绝”。再问有没有更快的办法：§5.3 建议一次跳过整个任期。',
    },
    refuse: { say: '{actor} 没有条目 {prev}，所以拒绝：日志中间不允许有空洞。' },
    step: { say: '{leader} 回退一步，下次从条目 {next} 而不是条目 {was} 开始发给 {to}。这个起点叫 nextIndex。' },
    again: { say: '{actor} 也没有条目 {prev}，再次拒绝。' },
    down: { say: '回退{count}次之后，{leader} 询问跟随者有没有条目 {prev}。' },
    meet: { say: '有，而且任期相同：两份日志在条目 {prev} 对上了。{actor} 一次补齐后面的{count}个条目。' },
    match: {
      say: '一次成功的回复就够了：{leader} 知道，{to} 的日志到条目 {match} 为止都与自己相同。这个数叫 matchIndex。',
      ask: '问听众：为什么有一个条目相同，就知道前面的全部相同？因为每一个都做过同样的检查。',
    },
    matching: {
      say: '每次追加都这样检查，所以两份日志只要有一个条目的索引和任期相同，前面的就全部相同。',
    },
  },
};
