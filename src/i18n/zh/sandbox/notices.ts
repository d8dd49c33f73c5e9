import type { RunLinkError } from '../../../engine/share/link-errors';
import { MAX_JSON_DEPTH } from '../../../engine/utils';
import type {
  branchTexts as enBranches,
  noticeTexts as enNotices,
  actionRefusalTexts as enRefusals,
  RefusedActionTextParams,
} from '../../en/sandbox/notices';
import { commonPhrases } from '../core/common-phrases';
import { formatInstant } from '../core/format-times';
import { invalidRunText } from './invalid-run';

const { server, servers } = commonPhrases;

const name = (facts: RefusedActionTextParams): string => (facts.server === undefined ? '该节点' : server(facts.server));
const target = (facts: RefusedActionTextParams): string =>
  facts.to === undefined || facts.to === null ? '该节点' : server(facts.to);
const client = (facts: RefusedActionTextParams): string =>
  facts.client === undefined ? '该客户端' : `客户端 ${facts.client}`;
const way = (facts: RefusedActionTextParams): string => `${server(facts.from ?? 0)} 到 ${server(facts.to ?? 0)} 的链路`;

export const actionRefusalTexts: typeof enRefusals = {
  noServer: () => '集群中没有这个节点。',
  crashed: (facts) => `${name(facts)} 已经宕机，请先重启它。`,
  notCrashed: (facts) => `${name(facts)} 正在运行，无需重启。`,
  paused: (facts) => `${name(facts)} 已经暂停。`,
  notPaused: (facts) => `${name(facts)} 没有暂停，无需恢复。`,
  noTimer: (facts) => `${name(facts)} 此刻没有正在运行的定时器。`,
  fewTimers: () => '正在运行的选举定时器不到两个。',
  noLink: () => '这两个节点之间没有链路。',
  isolated: (facts) => `${name(facts)} 已经被隔离。`,
  notIsolated: (facts) => `${name(facts)} 没有被隔离，无需重新接入。`,
  cut: (facts) => `${way(facts)}已经切断。`,
  notCut: (facts) => `${way(facts)}没有切断。`,
  held: (facts) => `${way(facts)}已经被拦截。`,
  notHeld: (facts) => `${way(facts)}没有被拦截。`,
  healed: () => '网络本来就是完好的。',
  oneGroup: () => '分区至少需要两个组。',
  serverTwice: () => '一个节点不能同时属于两个组。',
  samePartition: () => '网络已经是这样分区的。',
  messageGone: () => '这条消息已不在途中。',
  messageBehindCut: () => '链路已切断，这条消息无法到达：请先恢复网络。',
  clientMessage: () => '客户端的消息不能重复投递。',
  noClient: () => '没有这个客户端。',
  notLeader: (facts) => `${name(facts)} 不是领导者，只有领导者才能这样做。`,
  handingOver: (facts) => `${name(facts)} 正在移交领导权，请等移交结束。`,
  lastServer: () => '集群至少需要一个投票成员。',
  sameMembers: () => '投票成员已经正是这些节点。',
  oneAtATime: () => '不用联合共识时，一次只能添加或移除一个节点。',
  changePending: () => '成员变更正在进行，请等它提交。',
  catchingUp: ({ newcomers = [] }) =>
    newcomers.length > 1
      ? `领导者还在等 ${servers(newcomers)} 追上日志。可以继续等，也可以移除其中任何一个，取消整个变更。`
      : `${newcomers.length > 0 ? `${servers(newcomers)} ` : '新节点'}还没有追上日志。可以等它加入，也可以移除它，取消那次变更。`,
  ownTermFirst: (facts) => `${name(facts)} 须先提交一个自己任期的条目，才能变更成员。`,
  noSay: (facts) =>
    facts.type === 'talk' ? `${name(facts)} 不能发起选举。` : `${name(facts)} 只负责询问和计票。请让某个参与者拒绝。`,
  notVoter: (facts) =>
    facts.type === 'talk'
      ? `${target(facts)} 在发送方的配置里不是投票成员。`
      : `${target(facts)} 不是投票成员，不能接管领导权。`,
  targetDown: (facts) => `${target(facts)} 没有运行，不能接管领导权。`,
  leadsAlready: (facts) => `${target(facts)} 已经是领导者。`,
  nothingToCompact: (facts) => `${name(facts)} 已应用的内容都已在快照中。`,
  noSite: () => '新节点必须属于某个机房。请点机房的名称，再选“添加节点”。',
  tooManyServers: () => '集群最多容纳九个节点。',
  clientCrashed: (facts) => `${client(facts)} 已经崩溃，请先重启它。`,
  clientRuns: (facts) => `${client(facts)} 正在运行，无需重启。`,
  onlyWrites: () => '这个协议只能写入，例如 x ← 8。',
  outOfRange: () => '数值超出允许的范围。',
  recorded: () => '这是一份记录：只能观看，不能操作。',
  noChange: () => '现在已经是这样了。',
};

const PARTS = {
  link: '链接里没有可以打开的内容',
  run: '链接中的运行记录无法读取',
  time: '链接中的时刻不是有效的时间',
  servers: '链接要求的节点数量不在 3 到 9 之间',
  seed: '链接中的随机种子不是小于 4,294,967,296 的整数',
  scenario: '链接指定的场景不存在',
  beside: '链接里的第二个分支已损坏',
  compare: '这个协议没有链接要对比的那条规则',
  luck: '链接里假设的意外与这次运行对不上',
};

const RUN_FAULTS = {
  tooLong: () => '内容太长，不可能是一次运行记录',
  longScenario: () => '它超出了场景的长度上限，请拆成几个文件',
  notText: () => '它不是 UTF-8 文本，请用 UTF-8 编码重新保存',
  notALink: () => '其中含有运行记录不会使用的字符',
  damaged: () => '内容已损坏，其中一部分缺失或被改动',
  newer: () => '它来自更高版本的 Raftarium',
  notJson: ({ position }: RunLinkError) =>
    `它不是有效的 JSON${position ? `（第 ${position.line} 行第 ${position.column} 列）` : ''}`,
  comment: () => '其中有注释，而 JSON 不允许注释',
  tooDeep: () => `其中的 JSON 嵌套超过了 ${MAX_JSON_DEPTH} 层`,
  colorCodes: () => '其中含有终端的颜色代码，请关闭彩色输出后重新保存',
  neither: () => '它既不是保存的运行记录或链接，也不是每行一个 JSON 对象的记录',
  noRun: () => '其中没有运行记录',
  noTime: () => '其中的时刻不是有效的时间',
  trace: () => '这是运行的轨迹；要打开的运行记录保存在另一个文件里',
  invalid: ({ detail }: RunLinkError) => invalidRunText(detail),
};

export const noticeTexts: typeof enNotices = {
  branchKept: (facts) => `你改动了之前的操作，原来的走向现在是分支 ${facts.name}。`,
  branchOpened: (facts) => `现在打开的是：${facts.name}。`,
  branchCopied: ({ name }) => `已打开“${name}”的副本。`,
  branchRestored: ({ name }) => `已恢复：${name}。`,
  branchMade: ({ name }) => `已创建分支 ${name}。`,
  branchDeleted: ({ name }) => `已删除：${name}。撤销即可恢复。`,
  noServer: () => '请先选择一个节点，之后便可逐个浏览它的事件。',
  noStep: () => '接下来十个虚拟秒内没有这样的时刻。',
  undone: ({ at }) => `已撤销，回到了 ${formatInstant(at)}。`,
  nothingToDrop: () => '现在没有任何消息能送达，所以也没有可丢弃的消息。',
  bookmarkUndone: () => '已撤销对书签的上一次修改。',
  nothingToUndo: () => '没有可以撤销的操作。',
  queued: ({ count }) => `${count === 1 ? '这个请求' : `有 ${count} 个请求`}排在你之前的请求后面，等选出领导者再发送。`,
  howToCut: () => '在节点之间划一条线，就能制造网络分区。只想切断一条链路，就选中一个节点，打开“消息与链路”。',
  savedBranch: (name) => `原来的运行在分支 ${name}`,
  noMoment: (facts) => (facts.direction < 0 ? '此前没有更早的关键时刻。' : '接下来的十个虚拟秒内没有关键时刻。'),
  noEvent: () => '除非你进行操作，否则不会再发生任何事。',
  runFull: () => '再加内容，链接就装不下这次运行了，所以这次修改没有生效。请精简书签，或开始新的运行。',
  overBudget: ({ limit }) =>
    limit === 'events'
      ? '目标时刻太远，无法模拟，运行已在此停止。此前的部分仍可回放。'
      : '积压的消息太多，无法继续模拟，运行已在此停止。此前的部分仍可回放。',
  badLink: ({ part, error }) => {
    const what = PARTS[part] + (error === null ? '' : `：${RUN_FAULTS[error.code](error)}`);
    if (['compare', 'luck', 'beside'].includes(part)) return `${what}，因此只显示这次运行。`;
    return part === 'time' ? `${what}，因此停在开头。` : `${what}，因此打开了一个全新的集群。`;
  },
  notOpened: ({ name, part, error }) => {
    const what = name === null ? '这段文字' : `文件 ${name} `;
    if (error !== null) return `${what}没有打开：${RUN_FAULTS[error.code](error)}。`;
    return part === null ? `${what}没有打开：无法读取。` : `${PARTS[part]}，因此什么也没有打开。`;
  },
  opened: ({ name }) => `已打开${name === null ? '' : ` ${name}`}。撤销即可回到之前打开的内容。`,
  saved: ({ name, omitsNotes }) =>
    `已保存为 ${name}${omitsNotes ? '，不含备注。要连备注一起保存，请在“分享与保存”中选择“保存运行记录（含备注）”' : ''}。`,
  oneFile: ({ name }) => `只打开了 ${name}。多个节点的日志须先按时间顺序合并为一个文件。`,
  notSaved: () => '内存不足，无法生成这个文件。',
  offerPlay: () => '系统要求减少动态效果，按“播放”才开始。',
  back: '回到上一次运行',
  play: '播放',
  dismiss: '关闭',
};

export const branchTexts: typeof enBranches = {
  name: (letter) => `分支 ${letter}`,
  bookmarked: '因有书签而保存',
  actions: (count) => `${count} 个操作`,
};
