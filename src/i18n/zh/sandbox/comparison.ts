import type { HarmFacts, RaftHarm } from '../../../engine/trace/compare/harm';
import type { comparisonTexts as en } from '../../en/sandbox/comparison';
import { commonPhrases } from '../core/common-phrases';
import { formatInstant } from '../core/format-times';

const { server, servers } = commonPhrases;

const NAMES: Readonly<Partial<Record<string, string>>> = {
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

const MESSAGE_ACTIONS: Readonly<Record<string, string>> = { drop: '丢弃', duplicate: '复制', deliver: '提前送达' };

export const comparisonTexts: typeof en = {
  needed: {
    title: '这次运行靠哪些规则才没出错',
    checking: '正在逐条关掉规则，重放你的运行……',
    failed: (reason) => `无法重放你的运行：${reason}。`,
    consequence: (harm) => `关掉它的后果：${clause(harm)}。`,
    seeWithout: '看看没有它会怎样',
    seeWith: '看看有它会怎样',
    none: '关掉任何一条规则，这次运行碰巧都不会违反安全性，换一次运行就未必了。',
    noneSoFar: '在已检查的这一段里，关掉任何一条规则，碰巧都不会违反安全性。',
    suggestion: '不妨试试：制造网络分区，写入，等新领导者当选，再恢复网络。',
    unchecked: '只影响可用性的规则大多没有检查。',
    cut: {
      long: (at) => `这次运行很长，${formatInstant(at)}之后的部分没有检查。`,
      broken: (at) => `你的运行本身在 ${formatInstant(at)}就违反了安全性，因此只检查了此前的部分。`,
    },
  },

  region: '两次运行并排对比',
  branch: (name, queued) => (queued === 0 ? name : `${name}（不含排队中的请求）`),
  yours: '你的运行',
  title: (rule, label, isOn) => `${isOn ? '启用' : '关掉'}${NAMES[rule] ?? `“${label}”`}`,
  keep: '保留这一边',
  keepOf: (title) => `保留这一边：${title}`,
  replay: '重放两边的差别',
  close: '关闭对比',

  decisions: {
    withRule: {
      refuseSecondVote: (voter, candidate) => `${voter} 已经投过票，所以拒绝了 ${candidate}。`,
      refuseStaleLog: (voter, candidate) => `${candidate} 的日志落后，${voter} 不肯投给它。`,
      failConsistencyCheck: (follower, leader) => `${follower} 的日志对不上，所以拒绝了 ${leader} 的请求。`,
      truncateConflict: (follower, leader) => `${follower} 删掉了与 ${leader} 的日志冲突的部分。`,
      refuseOlderTerm: (follower, leader) => `${follower} 拒绝了 ${leader} 来自旧任期的请求。`,
      holdBackOldTerm: (leader) => `${leader} 不肯靠清点副本来提交旧任期的条目。`,
      awaitAcknowledgments: (leader) => `${leader} 要等收到确认才肯提交。`,
    },
    withoutRule: {
      refuseSecondVote: (voter, candidate) => `${voter} 在同一任期又投了一票，投给 ${candidate}。`,
      refuseStaleLog: (voter, candidate) => `${candidate} 的日志落后，${voter} 还是投给了它。`,
      failConsistencyCheck: (follower, leader) => `${follower} 的日志对不上，却接受了 ${leader} 的请求。`,
      truncateConflict: (follower, leader) => `${follower} 留下了与 ${leader} 的日志冲突的条目。`,
      refuseOlderTerm: (follower, leader) => `${follower} 接受了 ${leader} 来自旧任期的请求。`,
      holdBackOldTerm: (leader) => `${leader} 靠清点副本提交了旧任期的条目。`,
      awaitAcknowledgments: (leader) => `${leader} 请求一发出，就当作对方已经确认。`,
    },
  },
  harm: (harm) => `${clause(harm)}。`,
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
