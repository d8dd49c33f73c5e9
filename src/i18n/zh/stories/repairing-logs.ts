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
      say: '这是论文的图 7，格内是任期。与 {first} 相比，{short} 缺条目，{long} 多条目，{other} 的条目有冲突。',
      ask: '给听众一分钟看日志：谁缺条目，谁多条目，谁的有冲突？再问怎么会变成这样。',
    },
    leader: {
      say: '{leader} 在任期 {leaderTerm} 当选；和论文的图一样，它不追加空条目。它先假定所有日志都与自己一样，nextIndex 一律是 {next}。',
    },
    probe: { say: '第一轮心跳问所有节点同一个问题：你有任期 {prevTerm} 的条目 {prev} 吗？' },
    refused: {
      say: '{lacking} 没有条目 {prev}；{actor} 有，但属于任期 {own}。它们都拒绝。',
      predict: {
        question: '其余节点有条目 {prev}，后面还比领导者多出一些。多出来的现在会怎样？',
        options: ['留着', '被删除'],
        right: 0,
      },
    },
    agreed: { say: '{both} 有这个条目，回复成功。条目 {prev} 之后多出来的可以先留着：暂时没有冲突。' },
    a: {
      say: '{actor} 只缺条目 {entry}。领导者后退一步，两份日志就一致了。',
      ask: '每次修复之前，先问两份日志会在哪里对上。S7 最难。',
    },
    e: {
      say: '{actor} 的条目 {conflict} 属于任期 {mine}，领导者的属于任期 {leaders}。以领导者为准：从这里起，{actor} 都换成领导者的。',
      tryIt: '在全部修复之前让领导者宕机。下一任领导者要从头再来吗？',
    },
    b: { say: '{actor} 只是落后。两份日志在任期 {term} 的条目 {prev} 对上，后面{count}个条目一次补齐。' },
    f: { say: '{actor} 差得最远，到条目 {kept} 才对上。后面的{lost}个条目别的节点都没有，全部删除。' },
    met: {
      say: '到条目 {match} 为止，所有日志都与 {leader} 一致，{longer} 后面还有多余的。{leader} 从没改过自己的日志。',
    },
    own: {
      say: '客户端写入 {command}，成为条目 {last}，任期 {leaderTerm} 的第一个。可 {both} 在这个位置上已有别的条目。',
    },
    d: {
      say: '{both} 的条目 {entry} 分别属于任期 {old} 和 {gone}，与领导者的冲突，连同后面的一起删除。',
      ask: '问听众：删掉的条目，向谁承诺过吗？没有，它们从来没有提交过。',
    },
    commit: {
      say: '{all}份日志完全一致，条目 {last} 已提交。日志有冲突时，总是以领导者的为准。',
    },
  },
};
