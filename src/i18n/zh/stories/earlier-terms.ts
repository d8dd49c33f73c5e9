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
      say: '(a) 和论文一样，格子里的数字是任期。{leader} 在任期 {leaderTerm} 追加了条目 {entry}，但网络分区，只有一个跟随者收到。',
      ask: '先宣布：你要弄丢一个到了多数派的条目。问谁相信。',
    },
    'a-crash': { say: '这个条目还没提交，{dead} 就宕机了。' },
    b: {
      say: '(b) 旧领导者宕机后，{leader} 在任期 {leaderTerm} 当选。投给它的节点都没见过条目 {entry}，所以它的日志不比它们的旧。',
    },
    'b-entry': {
      say: '{leader} 追加了另一个条目 {entry}，但谁也没有收到。和论文的图一样，这里的新领导者不追加空条目。',
      ask: '问听众：同一个位置有了不同的条目，Raft 出错了吗？没有，它们都没有提交。',
    },
    'b-crash': { say: '{dead} 还没来得及复制这个条目，也宕机了。' },
    c: {
      say: '(c) {dead} 宕机后，{leader} 回来了。任期 {taken} 的票已经投完，它先落选，到任期 {leaderTerm} 才当选。任期 {old} 的条目还在它的日志里。',
    },
    'c-copy': {
      say: '{leader} 接着复制这个旧条目，现在多数派都存下了它。',
      predict: { question: '领导者得知以后，条目 {entry} 算提交吗？', options: ['算', '不算'], right: 1 },
    },
    'c-held': { say: '不算。按照**提交规则**，领导者只为当前任期的条目清点副本，而这个条目来自任期 {old}。' },
    'c-own': { say: '{leader} 追加了一个自己任期的条目，但它被隔离了，谁也收不到。' },
    'd-crash': {
      say: '{dead} 还没把自己任期的条目复制出去就宕机了。条目 {entry} 仍然保存在多数派上。',
      predict: { question: '没有这个条目的节点，还能当选吗？', options: ['能', '不能'], right: 0 },
      ask: '请每个人在这里选定答案：这个条目安全了吗？然后再继续。',
    },
    d: {
      say: '(d) 能。任期 {taken} 的票已经投完，{leader} 先落选一次。但它赢得了任期 {leaderTerm}，因为投票者的日志末尾，任期都不比它的大。',
      ask: '问听众：是哪一票造成的？那一票没有投错：最后一个条目的任期大的较新。',
    },
    'd-gone': { say: '{actor} 只能以新领导者的日志为准，于是删除了任期 {old} 的条目。' },
    'd-all': { say: '{leader} 覆盖了一个曾经保存在多数派上的条目。这之所以安全，正是因为没有领导者把它当作已提交。' },
    again: { say: '回到 (c)：多数派存有条目 {entry}，但它还没有提交。怎样才能让它安全？' },
    'e-own': { say: '这一次，{leader} 把自己当前任期的条目复制出去了。' },
    e: { say: '(e) 领导者自己任期的条目到达了多数派，于是提交。条目 {old} 在它前面，也就随之提交。' },
    'e-refuse': {
      say: '{dead} 宕机，{candidate} 像 (d) 那样参选。但现在 {actor} 的日志末尾任期更大，所以拒绝投票。',
      ask: '问听众：和 (d) 有什么不同？只是最后一个条目的任期，而这就够了。',
    },
    'e-safe': {
      say: '现在即使领导者宕机，{candidate} 也会被拒绝而落选。多数派的日志末尾任期都比它的大，条目 {entry} 安全了。',
    },
    off: { say: '没有这条规则会怎样？再回到 (c)，但这里的领导者对任何任期的条目都清点副本。' },
    'off-commit': { say: '多数派存有条目 {entry}，规则又已关闭，{leader} 就把它当作已提交，并应用了它。' },
    'off-gone': {
      say: '接着和 (d) 一样，{leader} 先落选、再当选，覆盖了条目 {entry}。可这一次，它已经算提交了。',
      ask: '问听众：对一个已经收到“写入成功”的客户端，这意味着什么？',
    },
    'off-broken': {
      say: '{leader} 应用的条目 {entry} 和 {old} 应用过的不同。状态机出现了分歧，提交规则防的正是这种情况。',
    },
  },
};
