import type {
  legendTexts as en,
  dialogTexts as english,
  violationSearchTexts as enSearch,
} from '../../en/sandbox/dialogs';
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { formatChineseDuration } from '../core/format-times';
import { scenarioDescriptions } from '../core/scenarios';
import { reasonTexts } from '../explanations/reasons';
import { comparisonTexts } from './comparison';
import { outageTexts } from './outages';
import { toolPanelTexts } from './panels';
import { ruleSwitchTexts } from './rule-switches';

const search: typeof enSearch = {
  intro: '搜索会让节点宕机、切断链路、丢失消息，并留下破坏某条性质的最短过程。',
  seed: '种子',
  seedFault: '种子必须是不超过 4,294,967,295 的整数。',
  hunt: '看看会出什么错',
  pause: '暂停',
  resume: '继续',
  cancel: '取消',
  again: '重新搜索',
  show: '打开这个过程',
  hunting: (moves, most, situations) =>
    `已试 ${formatNumber(moves)} 步（最多 ${formatNumber(most)} 步），见过 ${formatNumber(situations)} 种局面`,
  rate: (perSecond) => `每秒 ${formatNumber(perSecond)} 步`,
  paused: '已暂停',
  shrinking: (actions) => `找到一例，正在精简：目前 ${formatNumber(actions)} 个操作`,
  found: (actions) =>
    `搜索找到了一个过程，${actions === 0 ? '没有任何故障' : `只需 ${formatNumber(actions)} 个操作`}，其中出的错是：`,
  none: (moves) =>
    `${formatNumber(moves)} 步之内没有性质被破坏。这不等于安全：有些错误要事件按罕见的顺序发生才会出现。可以换一个种子再试。`,
  failed: (reason) => `搜索中止：${reason}。`,
};

const legend: typeof en = {
  servers: '节点：颜色代表任期',
  follower: '跟随者：颜色较淡。边缘的弧是选举定时器，一整圈是最长的超时',
  precandidate: '预候选人：只是先问问，所以王冠是虚线',
  candidate: '候选人：空心王冠，正在向别的节点拉票',
  leader: '领导者：深色，戴王冠，没有选举定时器',
  lease: '内圈的弧：租约还剩多少',
  learner: '学习者或备用节点：不投票',
  crashed: '已宕机：磁盘上保留任期、投票和日志',
  paused: '已暂停：恢复之前不处理任何事情',
  client: '客户端，以及它最近一次请求的结果',
  log: '条目：颜色代表创建它的任期',
  uncommitted: '虚线：尚未提交',
  unaware: '日志下方的横线画到这个节点的 commitIndex 为止',
  committed: '实心：已提交',
  cell: '4',
  numbered: '格子写不下命令时，就写任期',
  older: '较早的条目缩成一条',
  snapshot: '快照：取代直到其索引的条目',
  pushedOut: '被领导者的条目覆盖',
  harm: '提交之后还被覆盖，Raft 绝不允许',
  unsaved: '还没写入磁盘，一宕机就会丢失',
  calledOff: '已取消，不会再变',
  compared: '加框：正在检查、比较或讲到的条目',
  nextIndex: '领导者记的 nextIndex：下次从这里发起',
  matchIndex: '领导者记的 matchIndex：已知到这里都一致',
  refusedSlot: '跟随者在这个索引上拒绝过请求',
  messages: '消息：颜色代表发送者的任期',
  empty: '心跳，以及对它的回复',
  entries: '正发往跟随者的条目',
  probe: '领导者在问：前一个条目是这个任期的吗',
  request: '客户端的请求',
  lost: '在这里丢失',
  votes: '计数条：够不够多数派',
  seats: '每个投票成员一格：实心是同意，叉是拒绝，空着是还没回复',
  twice: '红色：这个节点在同一任期投了两次票',
  lanes: '时间线：颜色表示任期，领导者的线最粗',
  laneFollower: '跟随者',
  lanePrecandidate: '预候选人',
  laneCandidate: '候选人',
  laneLeader: '领导者',
  laneCrashed: '已宕机',
  lanePaused: '已暂停',
  laneCut: '时间线上：S2 发给 S3 的消息丢失',
  laneHold: '时间线上：S3 发给 S2 的消息等待放行',
  network: '网络故障',
  networkCut: '红线：节点之间的消息过不去',
  cut: '链路的一个方向被切断',
  hold: '被拦截的链路：消息在闸口等待',
};

const { server, servers } = commonPhrases;

const MEASURES = {
  terms: '经过的任期',
  leaderless: '没有领导者的时间',
  answer: '客户端的等待',
};

export const dialogTexts: typeof english = {
  app: toolPanelTexts,
  reasons: reasonTexts,
  outages: outageTexts,
  comparison: comparisonTexts,
  legend,

  rulesOff: (names) => `这里关闭了规则${names.map((name) => `“${name}”`).join('、')}`,
  switches: ruleSwitchTexts,

  rules: {
    intro: '关闭一条规则，看看它有什么用。改动从当前时刻起生效，并包含在链接里。',
    topics: {
      elections: '选举',
      persistence: '必须落盘的内容',
      log: '日志',
      commitment: '提交',
      members: '成员',
      reads: '读取与客户端',
      liveness: '保持可用',
    },
    about: {
      liveness: '缺了这些规则，集群不会给出错误的结果，但可能停滞，或失去健康的领导者。在这里搜索不到被破坏的性质。',
    },
    breaks: (what) => `没有这条规则，${what}`,
    moreRules: '更多规则',
    moreOptions: '更多选项',
    needs: (option) => `“${option}”没有打开，所以这条规则现在不起作用。`,
    allOn: '全部启用',
    fresh: '以这些规则新建集群',
    seeItBreak: '看它如何出错',
    shortestOf: (name) => `看它如何出错：${name}`,
    measure: '测量它的代价',
    measureOf: (name) => `测量它的代价：${name}`,
    measuring: (done, of) => `正在测量：${done} / ${of} 次`,
    measureFailed: (reason) => `无法测量：${reason}。`,
    measured: (measure, withRule, without) => {
      const say = (value: number | null) =>
        value === null ? '超过一分钟' : measure === 'terms' ? ` ${value} 个` : ` ${formatChineseDuration(value)}`;
      return `${MEASURES[measure]}：有规则时${say(withRule)}，没有时${say(without)}。`;
    },
    runs: (count) => `在此实测，两种情形各运行 ${count} 次，取中位数。`,
    search,
  },

  options: {
    noop: '新领导者的空条目',
    noopHint: '新领导者立即提交一个自己任期的条目，之前的条目随之提交（§8）。',
    conflictHint: '冲突提示',
    conflictHintHint: '跟随者拒绝时指出冲突的任期，领导者一次跳过整个任期（§5.3）。',
    pipeline: '流水线',
    pipelineHint: '在途的条目尚未确认，领导者就发送新的条目。',
    batchMax: '一次 AppendEntries 最多携带的条目',
    preVote: 'PreVote',
    preVoteHint: '节点先询问能否获胜，再进入新任期，这样被隔离的节点回来时就不会打扰领导者（博士论文 §9.6）。',
    checkQuorum: 'CheckQuorum',
    checkQuorumHint: '在一个选举超时内得不到多数派回复，领导者就退位（博士论文 §6.2）。',
    stickyLeader: '领导者在任时忽略投票请求',
    stickyLeaderHint: '刚刚收到过领导者消息的节点忽略投票请求（§6）。租约以此为前提。',
    heartbeatsWait: '心跳等待磁盘',
    heartbeatsWaitHint: '和繁忙的 etcd 一样，写完磁盘才发出心跳。磁盘一慢，领导者就会丢掉领导权。',
    followerReads: '跟随者读',
    followerReadsHint: '跟随者向领导者询问 ReadIndex，然后自己回复客户端（博士论文 §6.4），和 etcd、TiKV 一样。',
    snapshotEvery: '每多少条目生成一次快照',
    snapshots: '自动生成快照',
    snapshotHint: '节点用快照取代已应用的条目。错过这些条目的跟随者会改为收到快照（§7）。',
    priorities: '优先级',
    prioritiesHint: '领导者把领导权移交给优先级最高的节点。0 表示从不当领导者；全部相同则不起作用。',
  },

  members: {
    intro: '点选要加入或移除的节点。',
    noLeader: '现在没有领导者，无法变更。',
    method: '方式',
    single: '一次一个',
    joint: '联合共识',
    singleHint: '添加或移除一个节点；任何新旧多数派都有公共成员（博士论文 §4.1）。',
    jointHint: '任意变更：完成之前，新旧两个多数派共同决定（§6）。',
    votes: (id) => `${server(id)} 投票`,
    now: '成员',
    unstarted: '新节点',
    learner: '学习者',
    spare: '非成员',
    add: '待加入',
    remove: '待移除',
    old: '旧配置',
    new: '新配置',
    majority: (ids, majority) => `${servers(ids)}：${ids.length} 取 ${majority}`,
    nobody: '无',
    change: '变更成员',
    addSpare: '添加备用节点',
    disruption: '被移除的节点收不到心跳，可能不断发起选举，迫使领导者退位。打开下面的选项就能避免。',
  },

  compose: {
    client: '客户端',
    clientName: (id) => `客户端 ${id}`,
    mode: '读取方式',
    modes: { log: '日志', readIndex: 'ReadIndex', lease: '租约', stale: '陈旧读' },
    promises: {
      log: '像写入一样成为条目：线性一致，代价也与写入相同。',
      readIndex: '领导者先向多数派确认自己仍在领导再回复：线性一致，不产生条目（博士论文 §6.4）。',
      lease:
        '在不可能有别的领导者的时段里，领导者立即回复：只要时钟漂移不太大、也没有人为提前到期的定时器，就是线性一致的（博士论文 §6.4.1）。需要“领导者在任时忽略投票请求”；没有租约时改用 ReadIndex。',
      stale: '任何节点都按自己已应用的内容回复：快，总能进行，但可能是旧值。',
    },
    crash: '使该客户端崩溃',
    restart: '重启该客户端',
    crashHint: '未完成的请求已有记录：恢复后用原来的序列号重试。',
  },

  newCluster: {
    voters: '最初的投票成员',
    all: '全部',
    options: '选项与规则',
    usual: '默认',
    present: '与当前相同',
    clients: '客户端',
    reads: '客户端的读取方式',
    groups: 'Raft 组',
    groupsHint: '同一批节点上的多个组，各有自己的领导者和日志。',
  },

  scenarios: {
    filter: (all) => `在全部 ${all} 个场景中搜索`,
    showAll: '显示全部',
    noMatch: '没有找到匹配的场景。',
    none: '这个协议还没有现成的场景。',
    topics: {
      works: '怎么运行，怎么出错',
      elections: '选举',
      log: '日志复制与论文的图',
      members: '成员变更',
      snapshots: '快照',
      calm: '领导权的保持与移交',
      clients: '读取与客户端',
      groups: '多个组',
      shortest: '破坏每条规则的最短方式',
    },
    notes: scenarioDescriptions,
  },
};
