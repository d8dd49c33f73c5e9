import type { chapterCaptions as en } from '../../en/stories/log-replication';

export const chapterCaptions: typeof en = {
  tryIt: '让两个跟随者宕机，再写入：照样成功。第三个也宕机，客户端就只能等。为什么？',
  parts: { ask: '请求', copy: '复制', commit: '提交', follow: '跟随者得知', round: '一次往返', order: '顺序很重要' },
  steps: {
    quiet: {
      say: '{leader} 是任期 {leaderTerm} 的领导者，每份日志里只有一个空条目。客户端的一次写入，怎样到达全部{all}个节点？',
      ask: '问听众：客户端谁也不认识，该写给谁？随便找一个节点就行，跟随者会告诉它领导者是谁。',
    },
    asks: { say: '客户端要写 {command}，但不知道谁是领导者，只好随便找一个节点：{target}。' },
    redirect: { say: '{target} 是跟随者，不处理写请求。它让客户端去找领导者 {leader}。' },
    append: {
      say: '{leader} 先把命令追加到自己的日志，成为条目 {last}。虚线表示尚未提交：目前只有这一份。',
      tryIt: '现在就让 {leader} 宕机。这个条目还会有谁知道吗？',
      ask: '每一步之前先问：这个条目安全了吗？多数派落盘之前都不算。',
    },
    send: { say: '{leader} 把条目发给全部{count}个跟随者，并附上前一个条目的索引和任期。这种消息叫 AppendEntries。' },
    check: { say: '{actor} 有前一个条目，通过了一致性检查，于是追加新条目并写入磁盘。' },
    disk: { say: '{actor} 把条目持久化之后才回复确认。否则一旦宕机，领导者已经计入的副本就可能丢失。' },
    stored: {
      say: '{all}份日志都有了这个条目。你看得见，{leader} 却看不见：它只确定自己有，还在等回复。',
      predict: { question: '第一条回复就要到了。那时条目算提交吗？', options: ['算', '还不算'], right: 1 },
    },
    'first-yes': {
      say: '{other} 的回复到了，{leader} 知道已有{copies}份。{all}个节点中要有{majority}个才够。',
      ask: '请听众一起数副本，数到多数派就停下：领导者本任期的条目，到这里就提交了。',
    },
    commit: {
      say: '加上 {other} 的回复，已知有{copies}份，达到多数派。条目 {commit} 已提交，不会再丢。{leader} 把它应用到状态机。',
      tryIt: '让任意两个节点宕机，包括 {leader}。这个条目还会丢吗？',
    },
    answer: {
      say: '客户端收到回复：写入成功，x 是 {value}。条目已经提交，但目前只有领导者知道。',
      predict: { question: '跟随者怎样得知？', options: ['另发一条消息', '随下一轮心跳'], right: 1 },
    },
    tell: {
      say: '不必另发消息。心跳就是不带条目的 AppendEntries，里面写着 {leader} 的 commitIndex：{commit}。',
      ask: '问听众：客户端已经收到回复，跟随者知道什么？很多人以为大家会同时得知提交。',
    },
    learn: {
      say: '{actor} 由此得知条目 {index} 已提交，也应用了它。领导者说了已提交，跟随者才会应用。',
    },
    same: { say: '{all}个节点都应用了这个条目，x 都是 {value}。日志相同，顺序相同，状态就相同。' },
    direct: { say: '下一次写入是 {command}。客户端已经知道领导者是谁，直接去找 {leader}。' },
    round: {
      say: '用时 {took} 毫秒：只等多数派的一次往返，不等最慢的节点。',
      ask: '问听众：哪些节点慢十倍也没人察觉？任意两个跟随者。',
    },
    agree: { say: '再过一轮心跳，{all}个节点又一致了。' },
    pulse: { say: '没有写入时，心跳也不停。跟随者每收到一次，就重置定时器并回复，所以没有谁会参选。' },
    count: {
      say: '命令的结果可以取决于先前的命令。客户端发来 {command}：把 x 加一。x 会是多少？',
      ask: '问听众：如果某个节点先执行 x++，再执行 x←1 呢？它得到 1，和别人就不一致了。',
    },
    counted: {
      say: 'x 是 {value}，日志里却没有这个值：每个节点都是按顺序应用整份日志才得到它的。',
    },
  },
};
