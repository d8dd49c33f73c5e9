import type { safetyTexts as en, HistoryBarTextParams, ProofStepTextParams } from '../../en/sandbox/safety';
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { formatOperation } from '../core/format-operation';
import { formatInstant } from '../core/format-times';

const { server, client } = commonPhrases;

const told = (value: string | null): string => (value === null || value === '' ? '空' : value);

const OUTCOMES: Readonly<Record<string, string>> = { commit: '提交', abort: '回滚' };

const entry = ({ index, entryTerm }: ProofStepTextParams): string =>
  `索引 ${formatNumber(index)}、任期 ${entryTerm} 的日志条目`;

const answer = (f: Pick<ProofStepTextParams, 'operation' | 'isRead' | 'value'>): string =>
  f.isRead
    ? `${formatOperation(f.operation)} 得到的回复是 ${told(f.value)}`
    : `${f.operation} 得到确认，值为 ${told(f.value)}`;

const properties: typeof en.properties = {
  electionSafety: {
    name: '选举安全性',
    statement: '一个任期内最多选出一个领导者。',
    section: 'Figure 3; §5.2',
    checked: (f) => `参选 ${formatNumber(f.elections)} 次，领导者 ${formatNumber(f.leaders)} 个`,
    broken: (f, servers) => `选举安全性被破坏：${commonPhrases.servers(servers)} 都当选为任期 ${f.term} 的领导者。`,
  },
  leaderAppendOnly: {
    name: '领导者只追加',
    statement: '领导者从不覆盖或删除自己日志中的条目，只会追加。',
    section: 'Figure 3; §5.3',
    checked: (f) => `领导者追加了 ${formatNumber(f.leaderEntries)} 个条目`,
    broken: (f) => `领导者只追加被破坏：任期 ${f.term} 的领导者 ${server(f.server)} 丢失了自己日志中的条目。`,
  },
  logMatching: {
    name: '日志匹配',
    statement: '两份日志若有索引和任期都相同的条目，则到该条目为止完全相同。',
    section: 'Figure 3; §5.3',
    checked: (f) => `比较了 ${formatNumber(f.entries)} 个条目`,
    broken: (f, servers) => `日志匹配被破坏：${commonPhrases.servers(servers)} 都有${entry(f)}，但两份日志并不相同。`,
  },
  leaderCompleteness: {
    name: '领导者完整性',
    statement: '某个任期内已提交的条目，一定出现在之后所有任期领导者的日志中。',
    section: 'Figure 3; §5.4',
    checked: (f) => `已提交 ${formatNumber(f.commits)} 个条目，领导者 ${formatNumber(f.leaders)} 个`,
    broken: (f, servers) => `领导者完整性被破坏：领导者 ${server(servers[1])} 没有已提交的${entry(f)}。`,
  },
  stateMachineSafety: {
    name: '状态机安全性',
    statement: '任何两个节点都不会在同一索引处应用不同的命令。',
    section: 'Figure 3; §5.4.3',
    checked: (f) => `应用了 ${formatNumber(f.applied)} 条命令`,
    broken: (f, servers) =>
      servers.length < 2
        ? `状态机安全性被破坏：${server(f.server)} 在索引 ${f.index} 处应用了与先前不同的命令。`
        : `状态机安全性被破坏：${commonPhrases.servers(servers)} 在索引 ${f.index} 处应用了不同的命令。`,
  },
  linearizability: {
    name: '线性一致性',
    statement: '客户端的每个操作都在请求与回复之间的某一瞬间生效。',
    section: '§8',
    checked: (f) => `操作 ${formatNumber(f.operations)} 个，回复 ${formatNumber(f.answers)} 个`,
    broken: (f) => `线性一致性被破坏：操作的任何顺序都无法解释 ${answer(f)}。`,
  },
};

export const safetyTexts: typeof en = {
  intro: '从运行开始到当前时刻，每个事件之后都做了检查。',
  waiting: '正在加载检查程序…',
  properties,
  holds: (breaks) => (breaks === null ? '成立' : `成立，直到 ${formatInstant(breaks)}`),
  unchecked: '未检查',
  partlyChecked: '只检查了一部分',
  unproven: '这份记录的数据不足以检查这条性质。',
  localReads: (count) => `有 ${formatNumber(count)} 次本地读取没有检查。本地读取可能读到旧值，本来就不保证线性一致。`,
  abandoned: (keys) => `${keys.join('、')} 上重叠的操作太多，无法试遍所有顺序，所以可能有漏掉的错误。`,
  broke: (name, at) => `“${name}”在 ${formatInstant(at)}被破坏。`,
  rulesWereOff: (names) => `原因是关闭了${names.map((name) => `“${name}”`).join('、')}。`,
  brokenAt: (at) => `在 ${formatInstant(at)}被破坏`,
  broken: (promise) => `这条承诺没有守住：${promise}。`,
  bothLed: (f, servers) => `选举安全性被破坏：任期 ${f.term} 有不止一位领导者：${commonPhrases.servers(servers)}。`,
  proof: {
    voted: (f) => `${server(f.server)} 在任期 ${f.term} 投票给${f.other === f.server ? '自己' : ` ${server(f.other)}`}`,
    elected: (f) => `${server(f.server)} 当选为任期 ${f.term} 的领导者`,
    ledOn: (f) => `${server(f.server)} 原是领导者，改用任期 ${f.term} 后仍继续领导`,
    electedWithout: (f) => `${server(f.server)} 当选为任期 ${f.term} 的领导者，却没有${entry(f)}`,
    committed: (f) =>
      f.term === 0
        ? `${server(f.server)} 一开始就知道已提交${entry(f)}`
        : `任期 ${f.term} 的领导者 ${server(f.server)} 提交了${entry(f)}`,
    wiped: (f) => `${server(f.server)} 的磁盘被清空`,
    overwrote: (f) => `任期 ${f.term} 的领导者 ${server(f.server)} 丢失了${entry(f)}`,
    appended: (f) => `${server(f.server)} 的日志中有了${entry(f)}`,
    appendedOther: (f) => `${server(f.server)} 的日志中也有了${entry(f)}，但到此为止的日志并不相同`,
    applied: (f) => `${server(f.server)} 应用了${entry(f)}`,
    appliedOther: (f) => `${server(f.server)} 在索引 ${f.index} 处应用了任期 ${f.entryTerm} 的另一条命令`,
    ledWithout: (f) => `${server(f.server)} 开始领导，却没有这次写入`,
    chosen: (f) => `加上 ${server(f.server)}，多数派已接受 ${told(f.value)}`,
    decided: (f) => `${server(f.server)} 的决定：${OUTCOMES[f.value ?? ''] ?? told(f.value)}`,
    asked: (f) => `${client(f.client)} 请求 ${formatOperation(f.operation)}`,
    answered: (f) => `${client(f.client)}：${answer(f)}`,
    answeredBefore: (f) => `${client(f.client)}：${answer(f)}`,
  },
  lostDisks: (ids) => `${commonPhrases.servers(ids)} 的磁盘被清空过。这不是哪条规则的错：Raft 假定磁盘上的数据不会丢。`,
  withCause: (what, cause) => `${what}${cause}`,
  proofTitle: '证据',
  open: '查看证据',
  markTitle: '证明性质被破坏的事件',
  off: {
    title: '已关闭的规则',
  },
  history: {
    title: '客户端看到的历史',
    hint: '每条横线是一个操作，从请求到回复；竖线给出一种能解释所有回复的顺序，并不是节点真正执行的时刻。带斜纹的被拒绝了。',
    lane: (id) => `C${id}`,
    laneName: client,
    empty: (from) => (from === 0 ? '这里还没有客户端发出请求。' : `${formatInstant(from)}之后没有客户端的请求。`),
    operation: (f: HistoryBarTextParams) => {
      const when =
        f.to === null ? `从 ${formatInstant(f.from)}开始` : `${formatInstant(f.from)}至 ${formatInstant(f.to)}`;
      const who = `${client(f.client)}，${f.operation}，${when}`;
      const effect = f.point === null ? '' : `，在顺序中排在 ${formatInstant(f.point)}`;
      if (f.isFault) return `${who}，回复是 ${told(f.value)}，任何顺序都无法解释`;
      if (f.status === 'fail') return `${who}，被拒绝${f.isRead ? `，当时的值是 ${told(f.value)}` : ''}`;
      if (f.status === 'ok') return `${who}${f.isRead ? `，回复是 ${told(f.value)}` : ''}${effect}`;
      return `${who}，${f.status === 'pending' ? '尚无回复' : f.isRead ? '没有读到' : '结果未知'}${effect}`;
    },
  },
};
