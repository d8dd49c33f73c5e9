import type {
  DecisionEvidence,
  DecisionView,
  IndexAndTerm,
  VoteTallyRow,
} from '../../../engine/trace/decision-evidence';
import type { DecisionCardTexts } from '../../en/core/decision-cards';
import { formatDuration } from '../../format-numbers';
import { serverName as server } from '../../server-display-names';
import { arrowTexts } from './arrows';
import { stageDescriptionTexts } from './stage-description';

const granted = ({ votes }: VoteTallyRow): number => votes.filter((vote) => vote === 'granted').length;

const entries = (from: number, to: number): string => (from === to ? `条目 ${to}` : `条目 ${from}–${to}`);

function decided({ question, answer, asker, evidence }: DecisionView): string {
  const isYes = answer === 'yes';
  const other = server(asker ?? 0);
  switch (question.type) {
    case 'stand':
      return question.isPreVote ? '发起预投票' : `参选任期 ${question.term}`;
    case 'win':
      return isYes ? `在任期 ${question.term} 当选` : '尚未当选';
    case 'vote':
      if (question.isPreVote) return `${isYes ? '愿意' : '不愿'}投给 ${other}`;
      if (evidence?.type === 'hearsLeader') return `不理会 ${other} 的请求`;
      return isYes ? `投给 ${server(question.candidate)}` : `不投给 ${other}`;
    case 'append':
      if (question.to < question.from) return `${isYes ? '接受' : '拒绝'} ${other} 的心跳`;
      return `${isYes ? '存下' : '拒绝'}${entries(question.from, question.to)}`;
    case 'overwrite':
      return `删除自己的${entries(question.from, question.to)}`;
    case 'commit':
      return `${{ yes: '已提交', open: '还不能提交', no: '不能提交' }[answer]}条目 ${question.index}`;
    case 'choose':
      return `${isYes ? '已选定' : '还不能选定'}位置 ${question.index}`;
    case 'callView':
      return `要求换到视图 ${question.view}`;
    case 'sendLog':
      return `为视图 ${question.view} 交出日志`;
    case 'startView':
      return `${isYes ? '开启' : '还不能开启'}视图 ${question.view}`;
    case 'enterView':
      return `进入视图 ${question.view}`;
    case 'lead':
      return '当选';
    case 'recover':
      return isYes ? '已恢复' : '还不能参与';
    case 'compact':
      return `用快照取代${entries(question.from, question.to)}`;
    case 'install':
      return `${isYes ? '装上' : '用不着'} ${other} 的快照`;
    case 'read':
      return isYes ? '答复读请求' : '让读请求先等着';
    case 'changeMembers':
      if (evidence?.type === 'tooSlow') return '放弃这次变更';
      return evidence?.type === 'changeOpen' ? '拒绝新的变更' : '拒绝变更成员';
    case 'stepBack':
      return `调低 ${server(question.follower)} 的 nextIndex`;
    case 'redirect':
      return question.leader === null ? '回绝客户端' : `让客户端去找 ${server(question.leader)}`;
    case 'handOver':
      return question.heir === null ? '放弃移交' : `把领导权移交给 ${server(question.heir)}`;
    case 'startEmpty':
      return '带着空磁盘启动';
    case 'abstain':
      return '不参选';
    case 'adopt':
      return `提议 ${question.value}，不提自己的 ${question.own}`;
    case 'stepDown':
      return '退位';
    case 'promise':
      return isYes ? `向 ${other} 承诺` : `拒绝 ${other}`;
    case 'accept':
      return `${isYes ? '接受' : '拒绝'} ${other} 的值`;
    case 'propose':
      return isYes ? '可以提案' : '还不能提案';
    case 'prepare':
      return isYes ? '投赞成票' : '投反对票';
    case 'transaction':
      return { yes: '决定提交', no: '决定取消', open: '等待投票' }[answer];
  }
}

function lastEntries(other: string, theirs: IndexAndTerm, own: IndexAndTerm): string {
  if (theirs.index === own.index && theirs.term === own.term) return '我还没投票，日志一样新';
  if (theirs.index === 0) return `${other} 的日志为空，我的不空`;
  if (own.index === 0) return '我的日志是空的';
  if (theirs.term !== own.term) return `末尾任期：${other} 是 ${theirs.term}，我是 ${own.term}`;
  return `${other} 的日志到条目 ${theirs.index}，我的到条目 ${own.index}`;
}

const UNITS = { term: '任期', ballot: '编号', epoch: '纪元', view: '视图', zxid: '末尾', id: '节点 ID' };
const COUNTED = {
  votes: '票',
  prevotes: '张预投票',
  copies: '份已确认',
  promises: '个承诺',
  calls: '个节点要换',
  logs: '份日志',
  answers: '个答复',
};

function reason(evidence: DecisionEvidence, asker: number | null): string {
  const other = server(asker ?? 0);
  switch (evidence.type) {
    case 'lastEntries':
      return lastEntries(other, evidence.theirs, evidence.local);
    case 'slot': {
      const { theirs, found } = evidence;
      if (theirs.index === 0) return '前面不需要任何条目';
      if (found === null) return `我没有条目 ${theirs.index}`;
      if (found === theirs.term) return `条目 ${theirs.index} 一致：任期 ${found}`;
      return `我的条目 ${theirs.index} 属于任期 ${found}，${other} 的属于任期 ${theirs.term}`;
    }
    case 'numbers': {
      const { unit, theirs, relation, local, rival } = evidence;
      return `${other} 的${UNITS[unit]} ${theirs} ${relation} ${rival ? `${server(rival)} 的` : '我的'} ${local}`;
    }
    case 'voted':
      return `任期 ${evidence.term} 已投给 ${server(evidence.candidate)}`;
    case 'count': {
      const { rows, terms, of } = evidence;
      const shares = rows.map((row) => `${granted(row)}/${row.voters.length}`).join(' 和 ');
      if (terms !== undefined) return `${shares}，但任期 ${terms.entry} ≠ ${terms.leader}`;
      if (rows.every((row) => granted(row) >= row.majority)) return `${shares} ${COUNTED[of]}`;
      return `${shares}，需要 ${rows.map(({ majority }) => majority).join(' 和 ')}`;
    }
    case 'committed':
      return `${other} 说已提交至 ${evidence.index}`;
    case 'mismatch':
      return `${other} 的条目 ${evidence.index} 对不上`;
    case 'leads':
      return `${other} 是任期 ${evidence.term} 的领导者`;
    case 'applied':
      return `我已应用到条目 ${evidence.index}`;
    case 'keeps':
      return `其后的日志保留到条目 ${evidence.index}`;
    case 'behind':
      return '它取代我的整份日志';
    case 'unasked':
      return '只看自己的副本，谁也不问';
    case 'lease':
      return '租约还有效，立即答复';
    case 'noOwnCommit':
      return '本任期还没有条目提交';
    case 'changeOpen':
      return '上一次变更还没提交';
    case 'tooSlow':
      return '新节点一直追不上';
    case 'notMember':
      return '新成员里没有我';
    case 'leaderLacks':
      return `${other} 的日志里没有`;
    case 'timeout':
      return '我的定时器到期了';
    case 'hearsLeader':
      return '领导者还在任';
    case 'notLeader':
      return '我不是领导者';
    case 'noQuorum':
      return '收不到多数派的回复';
    case 'handsOver':
      return '我正在移交领导权';
    case 'told':
      return '领导者让我参选';
    case 'priority':
      return '它的优先级更高';
    case 'noPriority':
      return '我的优先级是 0';
    case 'noTakeover':
      return '超时仍无人接任';
    case 'noDecision':
      return '日志里没有“提交”';
    case 'wiped':
      return '任期、选票和日志都没了';
    case 'locked':
      return '这个键已被锁住';
  }
}

const BROKEN: Readonly<Record<string, string>> = {
  leaderAppendOnly: '领导者改动了自己的日志',
  logMatching: '索引和任期相同，日志却不同',
  leaderCompleteness: '领导者缺少已提交的条目',
  stateMachineSafety: '应用了不同的命令',
};

export const decisionCardTexts: DecisionCardTexts = {
  decided: (decision) => `${server(decision.server)} ${decided(decision)}`,
  reason,
  sentBy: (server) => `来自 ${server}`,
  deletedFrom: (server) => `已从 ${server} 删除`,
  withReason: (decided, why) => `${decided}：${why}`,
  twoLeaders: (term) => `任期 ${term} 有两个领导者`,
  votedForBoth: (ids) => `两边都算上了 ${ids.map(server).join('、')} 的票`,
  broken: (property) => BROKEN[property] ?? '保证在这里被打破',
  brokenEntry: (ids, index) => `条目 ${index}：见 ${ids.map(server).join(' 和 ')}`,
  clock: (milliseconds) => `第 ${milliseconds} 毫秒`,
  timeLeft: (milliseconds) => (milliseconds < 2000 ? `${milliseconds} ms` : `${(milliseconds / 1000).toFixed(1)} s`),
  entries,
  index: (index) => `索引 ${index}`,
  you: '你',
  notices: { newExample: '另一个例子', byTheRules: '按 Raft 的规则再来一遍' },
  lost: '已提交，却丢了',
  deletedCopy: '已提交，却被删了',
  veil: {
    note: (id) => (id === undefined ? '只画出客户端知道的' : `只画出 ${server(id)} 知道的`),
    unknown: '不知道',
    silent: (wasLeader) => (wasLeader ? '领导者无记录' : '无记录'),
    restUnknown: '其余不知道',
  },
  doneYetLost: '✕ 完成了却丢了',
  stalls: { noLeader: '没有领导者', clientWaits: '客户端一直在等', noCommit: '什么也提交不了' },
  changes: {
    leads: '当选',
    committed: '已提交',
    deleted: '已删除',
    refuses: '拒绝',
    stepsDown: '退位',
    compacted: '新快照',
    copied: '已复制',
    appended: '新条目',
    learned: '已提交',
    applied: '已应用',
    crashes: '宕机',
    restarts: '重启',
    timesOut: '超时',
  },
  committedIn: (write, took) => `${write} 已提交，用时 ${formatDuration(took)}`,
  shutdown: { stops: '停机', stopped: '已停机' },
  network: { splits: '网络分区了', heals: '网络恢复了' },
  causes: {
    timesOut: '超时',
    again: '再次超时',
    wins: '赢得多数票',
    yields: '发现领导者，或更高的任期',
    stepsDown: '发现更高的任期',
    restarts: '重启',
    takesOver: '受命接任',
    givesUp: '主动退位',
  },
  logHeading: '日志',
  stateMachine: '状态机',
  state: '状态',
  applies: '应用',
  variables: {
    titles: { configuration: '各自的配置', timeout: '超时' },
    viewpoint: (leader) => (leader === null ? '没有领导者' : `${server(leader)} 的记录`),
    spoken: (name, value, leader) => `${leader === undefined ? '' : `${server(leader)} 记录的 `}${name} 为 ${value}`,
  },
  progress: (follower, next, match) =>
    `为 ${server(follower)} 记的 nextIndex = ${next}${match > 0 ? `，matchIndex = ${match}` : ''}`,
  counts: {
    votes: '得票',
    prevotes: '预投票',
    copies: '副本',
    promises: '承诺',
    calls: '更换请求',
    logs: '日志',
    answers: '答复',
  },
  running: '在运行',
  countedBy: (what, id) => `${server(id)} 收到的${what}`,
  stillWaiting: '仍在等待',
  stillLeader: (id) => `${server(id)} 仍是领导者吗？`,
  ofAll: (count, all) => `${count}/${all}`,
  majority: (isReached) => (isReached ? '已过半' : '不过半'),
  needs: (needed, all) => (all === undefined ? `需要 ${needed} 个` : `需要 ${needed}/${all}`),
  butTerm: (entry, leader) => `但任期 ${entry} ≠ ${leader}`,
  asksVote: '投我？',
  answers: { granted: '同意', denied: '拒绝' },
  asks: (what) => `${what}？`,
  endsAt: ({ index, term }) => (index === 0 ? '日志为空' : `止于任期 ${term} 的条目 ${index}`),
  messageLabels: {
    preVote: ([id, term]) => [`会投 ${server(Number(id))} 吗？`, `任期 ${term} 的预投票`],
    wouldVote: () => ['会投'],
    wouldNotVote: () => ['不会投'],
    timeoutNow: () => ['TimeoutNow', '马上发起选举'],
    snapshot: ([index]) => [`快照，到 ${index} 为止`],
    installed: ([index]) => [`已存到 ${index}`],
    askReadIndex: () => ['读索引是多少？'],
    readIndex: ([index]) => [`读索引：${index}`],
    confirm: () => ['我还是领导者吗？'],
    confirmed: () => ['你仍是领导者'],
  },
  isHeartbeat: '心跳',
  late: {
    waits: '还在路上',
    arrived: '这时才到',
    ignored: '迟到，被忽略',
    rejected: '迟到，被拒绝',
    known: '迟到，没有新内容',
    tag: (ends, word, count) => `${ends && `${ends}：`}${count > 1 ? `${count} 条` : ''}${word}`,
  },
  newerTerm: (term) => `拒绝：已是任期 ${term}`,
  again: (request) => `重发 ${request}`,
  snapshot: ({ index, term }) => `快照至 ${index}，任期 ${term}`,
  skipped: '跳过',
  appliedTwice: '执行了两次',
  lease: (left) => (left === null ? '没有租约' : `租约剩 ${left}`),
  loyal: (left) => `不投票，还剩 ${left}`,
  round: (round) => `第 ${round} 轮`,
  slowDisk: (time, isWriting) => (isWriting ? `正在写盘：${time}` : `磁盘很慢：${time}`),
  stuck: (areHeartbeats, count) => `${count} ${areHeartbeats ? '个心跳' : '条消息'}在排队`,
  insteadOf: (word) => `应是${word}`,
  butIs: (value) => `其实 ${value}`,
  change: {
    add: (ids) => `加入 ${ids.map(server).join(' ')}`,
    remove: (ids) => `移除 ${ids.map(server).join(' ')}`,
    members: (ids) => ids.map(server).join(' '),
    joint: () => '新+旧',
    newOnly: () => '仅新成员',
  },
  shortChange: { joint: '联合', newOnly: '新' },
  priority: (value) => `优先级 ${value}`,
  halves: ['旧配置', '新配置'],
  shortHalves: ['旧', '新'],
  membersOf: (id) => (id === null ? '成员' : `${server(id)} 的配置`),
  counted: (what, ids) =>
    `${typeof what === 'number' ? `确认条目 ${what}` : { running: '在运行', votes: '投了票' }[what]}：${ids.map(server).join(' ') || '无'}`,
  log: (entries, commit) => `日志：${entries.join('、') || '空'}${commit === null ? '' : `；已提交至 ${commit}`}`,
  hold: (entry) => `存有${/^\w/.test(entry) ? ' ' : ''}${entry}`,
  confirmedTo: (entry) => `已确认收到${/^\w/.test(entry) ? ' ' : ''}${entry}`,
  confirmed: '已确认',
  votedTwice: '投了两票',
  votedFor: (id) => `投给了 ${server(id)}`,
  inBoth: (ids) => `${ids.map(server).join('、')}：两边都有`,
  inBothMajorities: (ids) => `两个多数派里都有 ${ids.map(server).join('、')}`,
  fullStop: '。',
  inParentheses: (text) => `（${text}）`,
  mustOverlap: (ids) => `两个多数派必有交集，比如 ${ids.map(server).join('、')}`,
  wouldNeed: (id) => `${id === null ? '对手' : `${server(id)} `}需要的票`,
  alreadyVoted: (ids) => `但 ${ids.map(server).join('、')} 在这个任期已经投过票`,
  votedNo: (ids, id) => `但 ${ids.map(server).join('、')} 拒绝给 ${server(id)} 投票`,
  commitsHidden: '这张图不区分条目是否已提交',
  disagree: '节点之间不一致',
  atLeastInBoth: (ids) =>
    ids.length === 0 ? '这两个多数派没有共同的节点' : `两个多数派总有交集，这里是 ${ids.map(server).join('、')}`,
  comparison: (id, other, unit, relation) =>
    `${server(id)} 比 ${server(other)}：最后的${unit === 'term' ? '任期' : '条目'} ${relation}`,
  clientReads: '读取',
  clientWaits: '等待中',
  clientResult: (status, value) =>
    ({ ok: value === null ? '✓ 完成' : `读到 ${value}`, fail: '失败', unknown: '没有答复' })[status],
  noop: '空',
  retry: (command) => [`${command} 重试`, '重试'],
  older: (count) => [`更早的 ${count} 条`, `+${count}`],
  client: '客户端',
  arrows: arrowTexts,
  spoken: stageDescriptionTexts,
  clientRedirect: (id) => (id === null ? '稍后再试' : `去找 ${server(id)}`),
};
