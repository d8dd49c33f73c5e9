import type { challengeTexts as en } from '../../en/challenges/logs';

export const challengeTexts: typeof en = {
  'legal-logs': {
    ask: { ask: '每格是一个条目的任期。Raft 节点可能有其中哪些日志？' },
    parts: { logs: '哪些是可能的' },
    why: {
      logs: '日志没有空洞，任期也从不减小。领导者只追加自己任期的条目，而它的任期最新；条目又只能紧接在前一个之后。',
    },
    change: { ask: '看第一份可能的日志如何产生' },
  },
  'possible-followers': {
    ask: { ask: '{leader} 刚在任期 {term} 当选，还没发出消息。{follower} 可能有其中哪些日志？' },
    parts: { followers: '{follower} 可能有哪些' },
    why: {
      followers:
        '一个任期的条目都来自同一个领导者。所以两份日志都有某个任期时，它从同一位置开始，前面的条目也相同。而任期 {term} 还没有条目。',
    },
    change: { ask: '看第一份可能的日志如何产生' },
  },
  'wrong-next-index': {
    ask: { ask: '{leader} 为 {follower} 记的 nextIndex 是 {nextIndex}，而 {follower} 的日志到条目 {last}。' },
    parts: { refusals: '日志一致之前，{follower} 拒绝几次', deletes: '{follower} 会删除自己的条目吗' },
    why: {
      small: 'nextIndex 为 {nextIndex}，偏小，但没有坏处。{follower} 收到的是已有的条目，原样保留，并回复成功。',
      large:
        'nextIndex 为 {nextIndex}，偏大，只是多花时间。每被拒绝一次（这里 {refusals} 次），{leader} 后退一步，直到两份日志对上。',
      diverged:
        '{leader} 退到日志对上为止，{follower} 删除冲突的条目。每被拒绝一次（这里 {refusals} 次）就退一步，之后换上 {leader} 的条目。',
    },
    change: { ask: '同样的情形，但每次拒绝跳过一整个任期' },
  },
  'repeated-network': {
    ask: {
      on: '{follower} 的日志到条目 {last}。一条旧请求迟到了，里面的条目只到 {upTo}。',
      off: '有一条规则被关闭：请求会删除其后的所有条目。{follower} 收到一条旧请求，条目只到 {upTo}。',
    },
    parts: { length: '之后 {follower} 的日志到哪个条目' },
    why: {
      kept: '只有冲突的条目才会删除。这里没有冲突，日志仍然到条目 {length}。所以消息迟到、重复、乱序都不要紧。',
      cut: '迟到的请求删掉了 {follower} 已经确认过的条目。日志只到条目 {length}，而领导者可能已凭那些确认提交了更多。',
    },
    change: { on: '同样的情形，但关闭规则', off: '同样的情形，但启用规则' },
  },
  'snapshot-gap': {
    ask: { ask: '{follower} 重启了，日志到条目 {last}。{leader} 已用快照取代条目 {base} 及之前的条目。' },
    parts: { rpc: '哪种消息最先改变 {follower} 的日志', first: '追上之后，它的日志从哪个条目开始' },
    words: { AppendEntries: 'AppendEntries', InstallSnapshot: 'InstallSnapshot', RequestVote: 'RequestVote' },
    why: {
      gap: '{leader} 已经没有条目 {needed}：它在快照里了。所以只能发送快照，{follower} 的日志从条目 {base} 之后开始。',
      reaches: '快照还没有包括 {follower} 缺少的条目：{leader} 仍有条目 {needed}，直接发送就行。',
    },
    change: { ask: '让客户端此刻写入' },
  },
};
