import type { LuckStory } from '../../../engine/trace/compare/near-miss-kinds';
import type { HarmFacts, RaftHarm } from '../../../engine/trace/harm';
import type { DecisionTexts, comparisonTexts as en, LuckTexts } from '../../en/sandbox/comparison';
import { commonPhrases } from '../core/common-phrases';
import { formatChineseDuration, formatInstant } from '../core/format-times';

const { server, servers } = commonPhrases;

const NAMES: Readonly<Partial<Record<string, string>>> = {
  voteTwice: '“每个任期一票”',
  countSentAsAcked: '“只有确认才算副本”',
  noElectionRestriction: '选举限制',
  noConsistencyCheck: '一致性检查',
  noPreVote: ' PreVote',
  noCheckQuorum: ' CheckQuorum',
};

const harms: { readonly [Type in keyof HarmFacts]: (facts: HarmFacts[Type]) => string } = {
  lostWrite: ({ write, isByHand }) => `${isByHand ? '你' : '客户端'}写入的 ${write.text} 明明已经提交，却丢失了`,
  twoLeaders: ({ servers: ids, term }) => `${servers(ids)} 都当上了任期 ${term} 的领导者`,
  missingEntry: ({ leader, index, write }) =>
    `${server(leader)} 缺少已提交的${write === null ? `条目 ${index}` : ` ${write}`}，却当上了后来任期的领导者`,
  differentCommands: ({ index, server: id, write, other, otherWrite }) => {
    if (other === null) return `${server(id)} 在索引 ${index} 应用的命令与此前在这里应用的不同`;
    if (write === null) return `${servers([id, other])} 在索引 ${index} 应用了不同的条目`;
    return `在索引 ${index}，${server(id)} 应用的是 ${write}，${server(other)} 应用的却是${otherWrite === null ? '另一个条目' : ` ${otherWrite}`}`;
  },
  differentLogs: ({ servers: ids, index, term }) =>
    `${servers(ids)} 上的两份日志都有任期 ${term} 的条目 ${index}，内容却不一致`,
  leaderLosesEntries: ({ leader }) => `${server(leader)} 身为领导者，却丢掉了自己日志里的条目`,
  wrongAnswer: ({ operation, value, isRead }) =>
    `客户端${isRead ? '读取' : '执行'} ${operation} 得到${value === null ? '空值' : ` ${value}`}，与其他请求和回复相矛盾`,
  deposed: ({ leader, by }) => `${server(by)} 的任期更大，迫使领导者 ${server(leader)} 退位`,
};

const clause = (harm: RaftHarm): string => harms[harm.type](harm as never);

const staleVote = (voter: string, candidate: string): [string, string] => [
  `${candidate} 的日志落后，${voter} 不肯投给它。`,
  `${candidate} 的日志落后，${voter} 还是投给了它。`,
];

const decisions: DecisionTexts = {
  voteTwice: (voter, candidate) => [
    `${voter} 已经投过票，所以拒绝了 ${candidate}。`,
    `${voter} 在同一任期又投了一票，投给 ${candidate}。`,
  ],
  noElectionRestriction: staleVote,
  lengthOnly: staleVote,
  lastTermOnly: staleVote,
  commitOldTerm: (leader) => [
    `${leader} 不肯靠清点副本来提交旧任期的条目。`,
    `${leader} 靠清点副本提交了旧任期的条目。`,
  ],
  noConsistencyCheck: (follower, leader) => [
    `${follower} 的日志对不上，所以拒绝了 ${leader} 的请求。`,
    `${follower} 的日志对不上，却接受了 ${leader} 的请求。`,
  ],
  commitNoMin: (follower, leader) => [
    `${follower} 只提交 ${leader} 的请求核对过的条目。`,
    `${follower} 提交了 ${leader} 的请求没有核对过的条目。`,
  ],
  acceptStaleLeader: (follower, leader) => [
    `${follower} 拒绝了 ${leader} 来自旧任期的请求。`,
    `${follower} 接受了 ${leader} 来自旧任期的请求。`,
  ],
  quorumHalf: (id) => [`${id} 坚持要等到过半。`, `${id} 把刚好一半当成了多数派。`],
  noPersistVote: (id) => [`${id} 把投票写入了磁盘。`, `${id} 没有把投票写入磁盘。`],
  noPersistTerm: (id) => [`${id} 把任期写入了磁盘。`, `${id} 没有把任期写入磁盘。`],
  ackBeforeFsync: (id) => [`${id} 要等落盘之后才发消息。`, `${id} 没等落盘就发出了消息。`],
  sameTermClearsVote: (follower, leader) => [
    `${follower} 收到 ${leader} 的消息后，仍记得自己投过票。`,
    `${follower} 一收到 ${leader} 的消息，就清除了投票记录。`,
  ],
  noTruncate: (follower, leader) => [
    `${follower} 删掉了与 ${leader} 的日志冲突的部分。`,
    `${follower} 留下了与 ${leader} 的日志冲突的条目。`,
  ],
  overTruncate: (follower, leader) => [
    `${follower} 保留了与 ${leader} 的请求不冲突的条目。`,
    `${follower} 连与 ${leader} 的请求不冲突的条目也删掉了。`,
  ],
  countSentAsAcked: (leader) => [`${leader} 要等收到确认才肯提交。`, `${leader} 请求一发出，就当作对方已经确认。`],
  countStaleReplies: (id, sender) => [
    `${id} 忽略了 ${sender} 来自旧任期的回复。`,
    `${id} 把 ${sender} 来自旧任期的回复也算上了。`,
  ],
  configJump: (leader) => [`${leader} 不肯一步变更多个投票成员。`, `${leader} 一步就要变更多个投票成员。`],
  configBeforeNoop: (leader) => [
    `${leader} 还没提交过本任期的条目，所以不肯变更成员。`,
    `${leader} 还没提交过本任期的条目，就开始变更成员。`,
  ],
  configOverlap: (leader) => [
    `上一次成员变更还没完成，${leader} 不肯开始下一次。`,
    `上一次成员变更还没完成，${leader} 就开始了下一次。`,
  ],
  readLocal: (leader) => [
    `${leader} 要先确认自己仍是领导者，才肯回复读请求。`,
    `${leader} 没有确认自己仍是领导者，就回复了读请求。`,
  ],
  readNoNoop: (leader) => [
    `${leader} 要先提交本任期的条目，才肯处理读请求。`,
    `${leader} 还没提交过本任期的条目，就处理了读请求。`,
  ],
  leaseDrift: (leader) => [`${leader} 不再依赖自己的租约。`, `租约已经靠不住了，${leader} 却还在用。`],
  noDedup: (id) => [`${id} 认出这是重试，没有再执行。`, `${id} 把重试的命令又执行了一遍。`],
  snapshotRules: (follower, leader) => [
    `${follower} 先拿 ${leader} 的快照和自己的日志核对。`,
    `${follower} 没和自己的日志核对，就安装了 ${leader} 的快照。`,
  ],
  matchWholeLog: (follower, leader) => [
    `${follower} 只确认 ${leader} 的请求核对过的条目。`,
    `${follower} 连 ${leader} 的请求没有核对过的条目也确认了。`,
  ],
  noPreVote: (id) => [`${id} 没有直接增加任期，而是先发起预投票。`],
  stickyLeader: (id, sender) => [`${id} 忽略了 ${sender} 的投票请求。`],
};

const timedOut = (times: number) => (times === 1 ? '超时' : '连续两次超时');

const luck: LuckTexts = {
  tie: (id, { rival, left, hasWon }) => ({
    really: `在你的运行里，${server(rival)} 先超时${hasWon ? '并赢得了选举' : ''}，它超时的那一刻，${id} 的定时器还剩 ${formatChineseDuration(left)}。`,
    ifNot: '假如两者同时超时',
    whatIf: `假如 ${server(rival)} 和 ${id} 同时超时呢？`,
  }),
  behind: (id, { timeouts }) => ({
    really: `在你的运行里，${id} 一度落后，但没等超时就追上了。`,
    ifNot: `假如它还没追上就${timedOut(timeouts)}`,
    whatIf: `假如 ${id} 还没追上就${timedOut(timeouts)}呢？`,
  }),
  absent: (id, { timeouts }) => ({
    really: `在你的运行里，${id} 离开期间没有错过任何条目。`,
    ifNot: `假如它错过一次写入，回来后又${timedOut(timeouts)}`,
    whatIf: `假如 ${id} 错过一次写入，回来后又${timedOut(timeouts)}呢？`,
  }),
  down: (id, { timeouts, missesWrite }) => {
    const mishaps = `${missesWrite ? '错过一次写入，重启后又' : '重启后还没追上就'}${timedOut(timeouts)}`;
    return {
      really: `在你的运行里，${id} 宕机后一直没有重启。`,
      ifNot: `假如它${mishaps}`,
      whatIf: `假如 ${id} ${mishaps}呢？`,
    };
  },
  blip: (id, { rival, leader }) => ({
    really: `在你的运行里，还没有跟随者超时，${server(leader)} 就重新联系上了多数派。`,
    ifNot: `假如 ${server(rival)} 和 ${id} 同时超时`,
    whatIf: `假如 ${server(rival)} 和 ${id} 同时超时呢？`,
  }),
  cutOff: (id) => ({
    really: `在你的运行里，领导者 ${id} 联系不上多数派的那段时间，没有收到写请求。`,
    ifNot: '假如它收到了',
    whatIf: `假如 ${id} 被隔开时收到了写请求呢？`,
  }),
};

const told = (story: LuckStory) => luck[story.type](server(story.server), story as never);

const PREVENTED: Readonly<Record<keyof HarmFacts, string>> = {
  lostWrite: '已提交的写入丢失',
  twoLeaders: '同一任期出现两个领导者',
  missingEntry: '缺少已提交条目的节点当上领导者',
  differentCommands: '各节点应用不同的条目',
  differentLogs: '日志出现分歧',
  leaderLosesEntries: '领导者丢掉自己的条目',
  wrongAnswer: '客户端得到错误的结果',
  deposed: '不必要的选举',
};

const MESSAGE_ACTIONS: Readonly<Record<string, string>> = { drop: '丢弃', duplicate: '复制', deliver: '提前送达' };

export const comparisonTexts: typeof en = {
  needed: {
    title: '这次运行靠哪些规则才没出错',
    others: '其他规则',
    checking: '正在逐条关掉规则，重放你的运行……',
    failed: (reason) => `无法重放你的运行：${reason}。`,
    consequence: (harm) => `关掉它的后果：${clause(harm)}。`,
    ahead: (at) => `继续播放到 ${formatInstant(at)}，这条规则才会影响结果。`,
    seeWithout: '看看没有它会怎样',
    seeWith: '看看有它会怎样',
    none: '这次运行是否安全，不取决于任何单独一条规则，但每一条都有别的运行少不了它。',
    unchecked: '只影响可用性的规则大多不在此列。',
    cut: (at) => `这次运行很长，${formatInstant(at)}之后的部分没有检查。`,
    missing: '这次运行缺了哪些规则',
    broken: (at) => `你的运行本身在 ${formatInstant(at)}就违反了安全性，因此看不出它还需要哪些规则。`,
  },
  nearMiss: {
    title: '这次运行差一点就用上的规则',
    ahead: (at) => `以下是继续播放到 ${formatInstant(at)}才会看到的情况。`,
    really: (story) => told(story).really,
    ifNot: ({ story, rule, harm }) => `${told(story).ifNot}，就要靠${NAMES[rule]}来防止${PREVENTED[harm.type]}。`,
    whatIf: (story) => told(story).whatIf,
    see: '对比有没有这条规则',
  },

  region: '两次运行并排对比',
  branch: (name, queued) => (queued === 0 ? name : `${name}（不含排队中的请求）`),
  yours: '你的运行',
  title: (rule, label, isOn) => `${isOn ? '启用' : '关掉'}${NAMES[rule] ?? `“${label}”`}`,
  back: '回到你的运行',
  keep: '切换到这一边',
  keepHint: '从这里接着运行。你原来的运行会留在分支里。',
  replay: '重放两边的差别',
  close: '关闭对比',

  decision: ({ rule, isOn, server: id, sender }) => decisions[rule](server(id), server(sender))[isOn ? 0 : 1] ?? '',
  harm: (harm) => `${clause(harm)}。`,
  overwritten: (ids) => `后来，${servers(ids)} 日志里这个已应用的条目又被覆盖了。`,
  spared: {
    writeCommitted: (write) => `${write} 已提交，安然无恙。`,
    writeUncommitted: (write) => `${write} 从未提交，客户端也就从未收到写入成功的回复。`,
    nothingLost: '已提交的条目一个也没丢。',
    oneLeader: (term, leader) =>
      leader === null ? `任期 ${term} 还没有人当选。` : `任期 ${term} 只有 ${server(leader)} 当选。`,
    sameCommands: '没有哪两个节点在同一索引应用过不同的条目。',
    sameLogs: '两份日志只要有同一个条目，此前的内容就完全一致。',
    noAnswer: (request) => `请求“${request}”没有得到回复，总好过得到错误的结果。`,
    answer: (request, value) => `请求“${request}”得到${value === null ? '空值' : ` ${value}`}。`,
    holds: (property) => `“${property}”依然成立。`,
    stillLeader: (leader, cause, by) => {
      const because = {
        noPreVotes: `没有节点肯给 ${server(by)} 投预投票，所以 `,
        ignored: `${server(by)} 的投票请求被忽略了，所以 `,
      };
      return `${cause === null ? '' : because[cause]}${server(leader)} 仍是领导者。`;
    },
  },
  sentences: (sentences) => sentences.join(''),

  notes: {
    dropped: (branch) => `你原先在此之后的操作，现在只留在分支 ${branch} 里。`,
    unshared: (moment) => `只有这一边，在 ${moment}。`,
    repeats: '新的操作在两边都会执行，但分支本身不会改变。',
    identical: '到目前为止，两边的运行完全相同。',
    same: (until) => `至少到 ${formatInstant(until)}为止，两边节点的行为完全相同。`,
    harmless: (until) => `到 ${formatInstant(until)}为止没有违反安全性，但别的运行可能少不了这条规则。`,
    skipped: (type, at, more) => {
      const what = MESSAGE_ACTIONS[type]
        ? `你在 ${formatInstant(at)}${MESSAGE_ACTIONS[type]}的那条消息，在这一边并不存在。`
        : `你在 ${formatInstant(at)}的操作对这一边无效，因为那个节点的角色不同。`;
      return more === 0 ? what : `${what}此前还有 ${more} 个操作也不适用。`;
    },
  },
};
