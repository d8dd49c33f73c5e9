import type { chapterCaptions as en } from '../../en/stories/leader-crashes';

export const chapterCaptions: typeof en = {
  tryIt: '在写入过程中任选一刻让领导者宕机。那时客户端可能已经收到了什么回复？',
  parts: {
    before: '1. 请求到达之前',
    alone: '2. 只在领导者的日志里',
    some: '3. 在部分跟随者上',
    all: '4. 都存了，还没确认',
    committed: '5. 已提交，只有领导者知道',
    answer: '6. 已提交，客户端没收到回复',
  },
  steps: {
    'before-crash': {
      say: '写入途中领导者宕机，数据会丢吗？要看是哪一刻。第一种：{command}（给 x 追加 a）还在路上，{dead} 就宕机了。',
      ask: '六个时刻都问同样的问题：写入丢了吗？客户端知道什么？',
    },
    'before-lead': { say: '{leader} 当选。它对这次写入一无所知，而客户端还在等旧领导者。' },
    'before-retry': { say: '客户端太久没有收到回复，于是重试，这次问的是 {target}。' },
    'before-done': { say: '写入成功，而且只执行了一次：x 是 {value}。宕机只耽误了一点时间。' },
    'alone-append': { say: '第二种：命令已是 {leader} 日志里的条目 {entry}。但 {leader} 被隔离，别的节点收不到。' },
    'alone-crash': { say: '{dead} 宕机。唯一的一份在它的磁盘上，客户端还在等。' },
    'alone-lead': { say: '{leader} 当选，追加了自己的条目 {entry}：旧领导者那个谁也没收到的条目，正好也在这个位置。' },
    'alone-done': {
      say: '客户端重试，命令这次作为条目 {entry} 提交：x 是 {value}。',
      ask: '问听众：宕机节点磁盘上的那一份会怎样？会被删除。',
    },
    'alone-gone': { say: '{actor} 重启。它的旧条目 {entry} 与领导者的冲突，被删除。这是安全的，因为它从未提交。' },
    'some-store': { say: '第三种：由于网络分区，条目 {entry} 只送到了 {holder}，别的跟随者都没有。' },
    'some-crash': {
      say: '{dead} 宕机。{holder} 有条目 {entry}，{others} 没有。它能不能留下，要看接下来由谁提交。',
      ask: '问听众：这时谁可能当选？再亲手让别的节点当选并提交，条目就丢了。',
    },
    'some-lead': {
      say: '{leader} 当选，它有条目 {entry}。但这还不保险：{leader} 要是此刻宕机，没有这个条目的节点仍可能当选并覆盖它。',
      tryIt: '让 S3 先参选。这个条目会怎样？',
    },
    'some-commit': { say: '{leader} 提交自己的条目 {own}，条目 {entry} 随之提交：x 是 {value}。客户端还不知道。' },
    'some-twice': { say: '客户端又重试，{leader} 又追加了一次 {command}。现在日志里有{times}份了。' },
    'some-once': { say: 'x 仍是 {value}，没有重复执行。每个请求都有序列号，这一个状态机已经见过。' },
    'all-store': {
      say: '第四种：{holders} 都有了条目 {entry}，但 {dead} 一个回复也没等到就宕机了。',
      ask: '这个条目其实已经提交，只是没有节点知道。问听众：下一任领导者怎样才能得知？',
    },
    'all-lead': {
      say: '{leader} 当选。每份日志都有条目 {entry}，它丢不了。只是 {leader} 还不知道这一点，旧任期 {old} 的条目也不靠副本数提交。',
    },
    'all-commit': {
      say: '{leader} 自己的条目 {own} 复制到多数派后，它就知道条目 {entry} 也已提交。客户端还没有收到回复。',
    },
    'all-once': { say: '客户端重试，收到回复：写入成功。命令在日志里有{times}份，x 仍是 {value}。' },
    committed: { say: '第五种：{leader} 得到多数派确认，提交条目 {entry}，并回复客户端。跟随者还不知道。' },
    'committed-crash': { say: '回复还在路上，{dead} 就宕机了。' },
    'committed-told': {
      say: '客户端收到回复：写入成功。唯一知情的节点宕机了，好在 {holders} 都有这个条目。',
      ask: '问听众：客户端收到了“写入成功”，唯一知情的节点却宕机了。这样行吗？',
    },
    'committed-lead': {
      say: '{leader} 当选。没有条目 {entry} 的节点不可能当选：它在写入的任期内就到了多数派，而投票的也是多数派。',
    },
    'committed-kept': { say: '{leader} 把它随自己的条目一起提交：x 是 {value}。客户端得到的回复依然成立。' },
    'answer-lost': { say: '最后一种：写入已提交，x 是 {value}，但给客户端的回复在途中丢失。' },
    'answer-all': { say: '现在{all}个节点都应用了它，x 都是 {value}。只有客户端不知道。' },
    'answer-crash': { say: '{dead} 宕机了，客户端没法再问同一个节点。' },
    'answer-retry': {
      say: '客户端去问新领导者 {leader}，它又追加了一次 {command}：日志里有了{times}份。',
      ask: '问听众：同一笔转账执行两次，银行会怎么说？然后讲序列号。',
    },
    'answer-once': {
      say: 'x 是 {value}，结果正确。无论领导者在哪一刻宕机，有了序列号，重试都是安全的。',
    },
  },
};
