import type { chapterCaptions as en } from '../../en/stories/earlier-terms';

export const chapterCaptions: typeof en = {
  tryIt: '回到 (c)，先让旧条目到达多数节点。找一种办法照样让它丢失，再找一种让它安全。',
  parts: {
    a: '(a) 任期 2',
    b: '(b) 任期 3',
    c: '(c) 任期 4',
    d: '(d) 任期 5：被覆盖',
    committed: '(e) 或被提交',
    unsafe: '没有这条规则',
  },
  steps: {
    a: {
      say: '(a) 条目到了多数派，还会丢吗？{leader} 是任期 {leaderTerm} 的领导者，追加了条目 {entry}。由于网络分区，只有 {holders} 有它。',
      ask: '先宣布：你要弄丢一个到了多数派的条目。问谁相信。',
    },
    'a-crash': { say: '{dead} 宕机。还在运行的节点中，只有 {holder} 有这个条目。' },
    b: {
      say: '(b) {leader} 在任期 {leaderTerm} 当选。{voters} 投给它，因为它的日志不比它们的旧。和论文的图一样，这里新领导者不追加空条目。',
    },
    'b-entry': {
      say: '{leader} 也在索引 {entry} 追加了一次写入。它的条目 {entry} 来自任期 {leaderTerm}，另一个则来自任期 {other}。',
      ask: '问听众：同一个位置有了不同的条目，Raft 出错了吗？没有，它们都没有提交。',
    },
    'b-crash': { say: '{dead} 还没来得及复制这个条目，也宕机了。' },
    c: { say: '(c) {leader} 回来了，在任期 {leaderTerm} 当选。任期 {old} 的条目 {entry} 还在它的日志里。' },
    'c-copy': {
      say: '它接着复制。{actor} 也存下了条目 {entry}，{all}个节点中有了{copies}个：达到多数派。',
      predict: { question: '领导者得知以后，条目 {entry} 算提交吗？', options: ['算', '不算'], right: 1 },
    },
    'c-held': {
      say: '{leader} 知道已有{copies}个副本，却不能提交。它只为当前任期 {leaderTerm} 的条目清点副本，而这个条目来自任期 {old}。',
    },
    'c-own': { say: '{leader} 追加了自己任期的条目 {entry}。但它刚刚被隔离，谁也收不到。' },
    'd-crash': {
      say: '{dead} 又宕机了。条目 {entry} 在 {holders} 上，也在 {dead} 的磁盘上，仍是多数派。总该安全了吧？',
      predict: { question: '没有这个条目的节点，还能当选吗？', options: ['能', '不能'], right: 0 },
      ask: '请每个人在这里选定答案：这个条目安全了吗？然后再继续。',
    },
    d: {
      say: '(d) 然而 {leader} 在任期 {leaderTerm} 当选了。{voters} 投给它，因为它最后一个条目的任期是 {own}，比它们的 {theirs} 大。',
      ask: '问听众：是哪一票造成的？那一票没有投错：最后一个条目的任期大的较新。',
    },
    'd-gone': { say: '{actor} 只能以 {leader} 的日志为准：任期 {old} 的条目 {entry} 被删除，换成任期 {fresh} 的。' },
    'd-all': {
      say: '{actor} 也删除了它。这个条目曾经复制到了多数派，现在运行中的节点却都没有它了。这仍然是安全的，因为它从未提交。',
    },
    again: { say: '回到 (c)：任期 {old} 的条目 {entry} 在 {holders} 上，但还没有提交。怎样才能让它安全？' },
    'e-own': { say: '(e) 这一次，{leader} 自己任期 {leaderTerm} 的条目送到了：{holders} 都有条目 {entry}。' },
    e: { say: '条目 {own} 属于领导者自己的任期，复制到多数派就提交了。它前面的条目 {old} 也随之提交。' },
    'e-refuse': {
      say: '{dead} 宕机，{candidate} 像 (d) 那样参选。但 {actor} 最后一个条目的任期已经是 {own}，大于对方的 {theirs}，所以拒绝投票。',
      ask: '问听众：和 (d) 有什么不同？只是最后一个条目的任期，而这就够了。',
    },
    'e-safe': {
      say: '{candidate} 只得到{all}票中的{votes}票，选不上。条目 {entry} 再也不会被覆盖，提交规则等的就是这一刻。',
    },
    off: { say: '没有这条规则会怎样？再回到 (c)，但这里的领导者对任何任期都数副本。{holders} 都有条目 {entry}。' },
    'off-commit': { say: '规则已关闭：{leader} 数到条目 {entry} 有{copies}份，就当作已提交，并应用它：x 是 {value}。' },
    'off-gone': {
      say: '接着和 (d) 一样：{dead} 宕机，{leader} 当选，{actor} 删除条目 {entry}。可这一次，它已经算提交了。',
      ask: '问听众：对一个已经收到“写入成功”的客户端，这意味着什么？',
    },
    'off-broken': {
      say: '条目 {entry} 在 {leader} 上把 x 设为 {value}，在 {old} 上却设成了 {before}。状态机出现了分歧，提交规则防的正是这种情况。',
    },
  },
};
