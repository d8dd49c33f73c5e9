import type { chapterCaptions as en } from '../../en/stories/repairing-logs';

export const chapterCaptions: typeof en = {
  tryIt: '在“规则”中打开冲突提示。现在每个跟随者要拒绝几次？',
  parts: {
    diverged: '日志不一致',
    repair: '逐一修复',
    commit: '提交',
  },
  steps: {
    logs: {
      say: '这是论文的图 7，格子里的数字是条目的任期。{first} 即将当选，可没有一份日志和它的相同。',
      ask: '给听众一分钟看日志：谁缺条目，谁多条目，谁的有冲突？再问怎么会变成这样。',
    },
    leader: {
      say: '{leader} 在任期 {leaderTerm} 当选，这里和图 7 一样略去了空条目。它先假定各份日志都一致，**nextIndex** 一律从 {next} 开始。',
    },
    probe: { say: '新领导者当选时并不了解跟随者的日志，所以先用心跳问一遍：你有任期 {prevTerm} 的条目 {prev} 吗？' },
    refused: {
      say: '有{count}个跟随者拒绝了，因为它们的条目 {prev} 要么不存在，要么任期不对。',
      predict: { question: '其余跟随者比领导者多出几个条目。这些条目会怎样？', options: ['留着', '被删除'], right: 0 },
    },
    agreed: { say: '暂时留着。跟随者只删除与领导者的日志**冲突**的条目，而领导者在这些位置上还没有条目。' },
    a: {
      say: '{actor} 只缺条目 {entry}。领导者后退一步，把它补上。',
      ask: '每次修复之前，先问两份日志会在哪里对上。S7 最难。',
    },
    e: {
      say: '领导者不断后退，直到两份日志对上。{actor} 从索引 {conflict} 起的条目任期不对，于是被领导者的条目覆盖。',
      tryIt: '在全部修复之前让领导者宕机。下一任领导者要从头再来吗？',
    },
    b: { say: '{actor} 只是落后，没有什么要删除。两份日志在条目 {prev} 对上以后，其余{count}个条目一次补齐。' },
    f: { say: '{actor} 只到条目 {kept} 为止与领导者一致。后面的{lost}个条目别的节点都没有，全部被领导者的条目覆盖。' },
    met: { say: '到条目 {match} 为止，每份日志都与领导者一致了，只是 {longer} 后面还留着多余的条目。' },
    own: { say: '这时客户端发来写入，成为领导者的条目 {last}。可 {both} 在这个位置上还留着旧任期的条目。' },
    d: {
      say: '这就有了冲突，它们终于删除多余的条目。那些条目从未提交，所以没有向客户端承诺过什么。',
      ask: '问听众：删掉的条目，向谁承诺过吗？没有，它们从来没有提交过。',
    },
    commit: {
      say: '条目 {last} 提交了，它前面的条目也随之提交。{all}份日志完全一致，而领导者从没改过自己已有的条目。',
    },
  },
};
