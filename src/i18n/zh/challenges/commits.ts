import type { challengeTexts as en } from '../../en/challenges/commits';

const ON_MAJORITY = '{leader} 是任期 {term} 的领导者。任期 {old} 的条目 {entry} 在{holders}个节点上。';
const RIVAL_RETURNS = '随后网络恢复，{last} 重启并最先参选。';

export const challengeTexts: typeof en = {
  'whose-answer': {
    ask: {
      all: '{leader} 有了一个新条目。每个节点旁写着消息一来一回要多久。',
      crashed: '{leader} 有了一个新条目，{down} 已宕机。每个节点旁写着消息一来一回要多久。',
    },
    parts: { server: '谁的回复使这个条目提交' },
    why: {
      all: '约 {trip} 毫秒后，{server} 的回复凑齐了多数派。{all}个节点里，{leader} 算上自己还差{others}个，不必等更慢的。',
      crashed:
        '约 {trip} 毫秒后，{server} 的回复凑齐了多数派。不管谁宕机，{all}个节点的多数派都是{majority}个：宕机只意味着等更慢的节点。',
    },
    change: { all: '此刻让 {server} 宕机', crashed: '此刻让 {server} 也宕机' },
  },
  'safe-to-apply': {
    ask: { ask: '所有节点刚带着这些日志重启，还没有领导者。' },
    parts: { safe: '{owner} 的哪些条目，无论谁当选都不会丢' },
    why: {
      some: '能当选的节点，都有条目 {safe} 及之前的条目。但 {server} 凭 {voters} 的票就能当选，却没有条目 {lost}，所以这个条目可能丢失。',
      none: '{server} 凭 {voters} 的票就能当选，而这些条目它一个也没有。所以它们都可能丢失。',
    },
    change: { ask: '只留下 {server} 与 {voters}，亲手试试' },
  },
  'figure-8': {
    ask: {
      overwritten: ON_MAJORITY,
      committed: ON_MAJORITY,
      off: `有一条规则被关闭：旧条目也数副本。${ON_MAJORITY}`,
    },
    sequel: {
      overwritten: `接着 {leader} 还没把新条目复制出去就宕机了，${RIVAL_RETURNS}`,
      committed: `接着 {leader} 把新条目复制到多数派后宕机，${RIVAL_RETURNS}`,
      off: `接着 {leader} 还没把新条目复制出去就宕机了，${RIVAL_RETURNS}`,
    },
    parts: {
      committed: '这{holders}份副本足以提交条目 {entry} 吗',
      survives: '{leader} 的条目 {entry} 最终还在多数派上吗',
    },
    why: {
      overwritten:
        '旧任期的条目不能只凭副本数提交，网络恢复后，{last} 当选并覆盖了它。{last} 能当选，是因为最后一个条目的任期 {between} 更大。没有客户端收到过写入成功的回复。',
      committed:
        '多数派有了任期 {term} 的条目，条目 {entry} 才随之提交，网络恢复后，这个多数派不会投给 {last}。{last} 的末尾任期只有 {between}，选不上，也就覆盖不了它。',
      off: '{leader} 认为条目已提交，网络恢复后，{last} 却照样覆盖了它。只数副本靠不住：已提交的条目丢了。',
    },
    change: {
      overwritten: '同样的情形，但关闭规则',
      committed: '同样的情形，但关闭规则',
      off: '同样的情形，但启用规则',
    },
  },
  'silent-leader': {
    ask: {
      plain: '{next} 刚在任期 {term} 当选，commitIndex 是 {own}。{wait} 毫秒内没有写入，之后有一次。',
      noop: '{next} 刚当选并追加了空条目，commitIndex 是 {own}。消息最多要 {delay} 毫秒送到，下一次写入在 {wait} 毫秒后。',
    },
    parts: { quiet: '写入之前，它的 commitIndex 是多少', after: '写入之后，它的 commitIndex 是多少' },
    why: {
      plain:
        '{next} 不能靠数旧任期的副本来提交。有了这次写入，才有任期 {term} 的条目可数：它到达多数派后，条目 {after} 及之前的条目都已提交。',
      noop: '空条目属于任期 {term}，{next} 可以数它的副本。所以客户端还没写入，条目 {quiet} 及之前的条目就都已提交。',
    },
    change: { plain: '同样的情形，但立即追加空条目', noop: '同样的情形，但没有空条目' },
  },
  'deposed-leader': {
    ask: {
      ask: '{leader} 连不上部分节点，{next} 已在任期 {newTerm} 当选。{leader} 得知之前，总共会收到 {replies} 个节点对条目 {entry} 的确认。',
    },
    parts: { commits: '{leader} 退位前会提交条目 {entry} 吗', holds: '{next} 有条目 {entry} 吗' },
    why: {
      late: '回复先到，新任期的消息后到，所以 {leader} 提交了它。这是安全的，因为已提交的条目，后来的领导者都有。',
      overtaken: '{leader} 先得知任期 {newTerm}，于是退位。什么也没丢：{next} 有条目 {entry}，会随自己的条目一起提交。',
      alone: '只有 {stored} 存了条目 {entry}，永远等不到多数派确认。{next} 没有它也当选了，并且会覆盖它。',
    },
    change: { ask: '此刻让 {next} 宕机' },
  },
  'lost-tail': {
    ask: {
      off: '有一条规则被关闭：{slow} 没存盘就确认了条目 {entry}。提交后，{leader} 宕机，{two} 重启。',
      on: '{two} 存盘之后才确认条目 {entry}。提交后，{leader} 宕机，{two} 重启。',
    },
    parts: { leader: '下一任领导者是谁', survives: '下一任领导者有条目 {entry} 吗' },
    why: {
      gone: '{slow} 确认过的条目，一重启就没了。所以 {winner} 没有条目 {entry} 也能当选：已提交的条目丢了。',
      luck: '{winner} 有这个条目，但这只是运气。{slow} 一重启就把它丢了，所以没有它的节点也可能当选。',
      kept: '确认过的条目都在磁盘上，所以 {two} 仍有条目 {entry}。候选人至少要得到其中一票才能当选，所以 {winner} 也有它。',
    },
    change: { off: '从写入之前开始，启用规则', on: '从写入之前开始，关闭规则' },
  },
  'everybody-off': {
    ask: {
      plain: '{leader} 的 commitIndex 是 {commit}。所有节点即将宕机，稍后重启。',
      snapshot: '{leader} 的 commitIndex 是 {commit}，每个节点都有快照。它们即将全部宕机，稍后重启。',
    },
    parts: {
      kept: '重启之后，{leader} 的哪些东西不变',
      commit: '刚重启时，它的 commitIndex 是多少',
      apply: '何时再次应用条目',
    },
    words: {
      term: 'currentTerm',
      vote: 'votedFor',
      log: '日志',
      commitIndex: 'commitIndex',
      lastApplied: 'lastApplied',
      role: '角色',
      restart: '重启时',
      election: '选出领导者时',
      ownEntry: '领导者提交自己任期的条目时',
    },
    why: {
      plain:
        '任期、投票和日志在磁盘上，其他的状态都丢了。{first} 要先提交任期 {term} 的空条目，才能知道前面的条目已提交。',
      plainQuiet:
        '任期、投票和日志在磁盘上，其他的状态都丢了。这里新领导者不追加空条目，{first} 只能等任期 {term} 的写入 {write}。',
      snapshot:
        '任期、投票、日志和快照在磁盘上，commitIndex 从 {base} 开始。快照里的都已提交，后面的要等任期 {term} 的条目提交。',
      snapshotQuiet:
        '快照里的都已提交，所以 commitIndex 从 {base} 开始。这里新领导者不追加空条目，{first} 只能等任期 {term} 的写入 {write}。',
    },
    change: {
      plain: '同样的情形，新领导者不追加空条目',
      snapshot: '同样的情形，新领导者不追加空条目',
      plainQuiet: '同样的情形，新领导者追加空条目',
      snapshotQuiet: '同样的情形，新领导者追加空条目',
    },
  },
};
