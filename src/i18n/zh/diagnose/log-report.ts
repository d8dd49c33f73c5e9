import type { BoundedDuration, ReportCaveat, ReportFinding, VoteRefusalReason } from '../../../diagnose/logs';
import { MAX_JSON_DEPTH } from '../../../engine/utils';
import type { logReportTexts as english, UnreadableFileCause } from '../../en/diagnose/log-report';
import { formatMeasuredDuration, formatNumber, ROUNDING_FUNCTION_BY_BOUND_KIND } from '../../format-numbers';
import { propertyNames } from '../core/property-names';
import { mistakeSentence } from './mistakes';

type Ended = Extract<ReportFinding, { type: 'ended' }>;
type Program = Extract<UnreadableFileCause, { type: 'program' }>['program'];
type Trouble = Exclude<Ended['cause'], null>;

const list = (names: readonly string[]): string => names.join('、');

function span(ms: number, round = Math.round): string {
  if (ms < 120_000) return formatMeasuredDuration(ms, '毫秒', '秒', round);
  const minutes = round(ms / 60_000);
  if (minutes < 120) return `${minutes} 分钟`;
  const hours = round(minutes / 60);
  return hours < 48 ? `${hours} 小时` : `${formatNumber(round(hours / 24))} 天`;
}

/** What had gone wrong at a server before it lost its leadership. */
const TROUBLE: Readonly<Record<Trouble, (server: string, took: string) => string>> = {
  slowDisk: (server, took) => `${server} 的磁盘写入一次用了 ${took}`,
  lateHeartbeat: (server, took) =>
    took.startsWith(span(0)) ? `${server} 的心跳迟发了` : `${server} 的心跳迟发了 ${took}`,
  slowApply: (server, took) => `${server} 应用一个请求用了 ${took}`,
  slowWork: (server, took) => `${server} 忙于一项工作达 ${took}`,
  lostPeer: (server) => `有节点与 ${server} 断开了连接`,
};

const ADVICE: Readonly<Record<Trouble, (server: string) => string>> = {
  slowDisk: (server) => `请先检查 ${server} 的磁盘。`,
  lateHeartbeat: (server) => `请先检查 ${server} 的磁盘和负载。`,
  slowApply: (server) => `请先检查 ${server} 的负载和磁盘。`,
  slowWork: (server) => `请先检查 ${server} 的负载。`,
  lostPeer: (server) => `请先检查 ${server} 的网络。`,
};

const BOUNDS = { exact: ' ', atMost: '至多 ', atLeast: '至少 ' } as const;

const bounded = ({ ms, bound }: BoundedDuration): string =>
  `${BOUNDS[bound]}${span(ms, ROUNDING_FUNCTION_BY_BOUND_KIND[bound])}`;

function ended({ end, next, server, isEndDirect, leftAfter, hasLaterLines }: Ended): string {
  const when = isEndDirect ? '随后' : leftAfter === null ? '后来' : `当选 ${span(leftAfter)}后`;
  switch (end) {
    case 'stopped':
      return `${when}进程停止${next === null ? '' : `，领导权移交给 ${next}`}`;
    case 'crashed':
      return `${when}进程崩溃`;
    case 'shared':
      return `${next} 也在同一任期当过领导者`;
    case 'deposed':
      return `${when}记下自己失去了领导权，但没有说明原因`;
    case 'restarted':
      return '后来进程重新启动';
    case 'removed':
      return `${when}被移出集群`;
    case 'lostQuorum':
      return `${when}收不到多数节点的回复，主动退位`;
    case 'resigned':
      return `${when}主动退位`;
    case 'handedOver':
      return `${when}把领导权移交给 ${next}`;
    case 'madeWay':
      return `${when}开始向 ${next} 移交并为它退位，谁当选不得而知`;
    case 'outvoted':
      return `${when} ${next} 发起了选举`;
    case 'replaced':
      return `下一个已知的领导者是 ${next}`;
    case 'newerTerm':
      return `${when}得知${next === null ? '有了更高的任期' : ` ${next} 的任期更高`}${isEndDirect ? '，于是退位' : ''}`;
    case 'challenged':
      return `后来 ${next} 发起了选举，看不出 ${server} 当时是否还在领导`;
    case 'open':
      return hasLaterLines ? '此后没有已知的领导者' : '日志里没有之后的领导者';
    case 'anew':
      return '之后开始了新的运行';
    case 'unsure':
      return `另有几行表明 ${next} 当过领导者，先后不明`;
    case 'unknown':
      return '结束的原因不明';
  }
}

function leadership(f: Ended): string {
  const who = `${f.server} ${f.term === null ? '' : `在任期 ${f.term}${f.isTermGuessed ? '（推测）' : ' '}`}`;
  if (f.end === 'open' && f.lasted !== null)
    return `${who}担任领导者，此后 ${span(f.lasted.ms)}的日志里未发现新的领导者。`;
  return [
    `${who}${f.lasted === null ? '担任领导者' : `领导了${bounded(f.lasted)}`}，${ended(f)}。`,
    f.lostBy === null ? '' : `${f.server} 当选 ${span(f.lostBy.after)}后，${f.lostBy.server} 不再认它为领导者。`,
    f.cause === null ? '' : `那段时间，${TROUBLE[f.cause](f.server, span(f.worst))}。`,
    f.isRestartedLater ? `${f.server} 的日志显示它后来重启过。` : '',
    f.comparesClocks ? '这里假定各节点的时钟一致。' : '',
  ].join('');
}

const REASONS: Readonly<Record<VoteRefusalReason, string>> = {
  lease: '对方仍有领导者',
  hasLeader: '对方仍有领导者',
  logBehind: '候选人的日志落后',
  votedOther: '对方已经投过票',
  newerTerm: '对方的任期更高',
  notMember: '对方的配置里没有这个候选人',
  notVoter: '候选人在对方的配置里没有投票权',
  priority: '候选人的优先级太低',
};

/** What became of a server's requests for votes. */
function outcomes({
  isRemoved,
  refusals,
  unreachable,
  late,
  returned,
  silent,
  learners,
  voters,
}: Extract<ReportFinding, { type: 'searched' }>): string[] {
  const isAlone = silent.length > 0 && voters !== null && new Set([...silent, ...unreachable]).size * 2 >= voters;
  const isExplained = silent.some((server) => unreachable.includes(server));
  return [
    ...(isRemoved ? ['它已被移出集群。'] : []),
    ...refusals.map(({ servers, isMajority, reason, mayHaveFailed }) => {
      const who = isMajority ? '多数节点' : servers.length === 0 ? '有节点' : `${list(servers)} `;
      return `${who}${reason === 'lease' ? '忽略' : '拒绝'}过它的投票请求${mayHaveFailed ? '（除非日志漏掉了请求失败的记录）' : ''}${reason === null ? '' : `，因为${REASONS[reason]}`}。`;
    }),
    ...(unreachable.length > 0 ? [`它至少有一次联系不上 ${list(unreachable)}。`] : []),
    ...(late.length > 0 ? [`${list(late)} 的回复到达时，下一轮选举已经开始。`] : []),
    ...(silent.length > 0 ? [`这段时间的日志里没有 ${list(silent)} 的回复。`] : []),
    ...(isAlone && !isExplained ? ['它们可能已经停止、网络不通，或者仍在跟随领导者。'] : []),
    ...(isAlone ? [`如果集群有 ${voters} 个投票成员，缺了它们就凑不够多数。`] : []),
    ...(returned.length > 0 ? [`直到最后，日志里才有 ${list(returned)} 的回复。`] : []),
    ...(learners.length > 0 ? [`${list(learners)} 以学习者身份加入，没有投票权。`] : []),
  ];
}

function handling(message: Extract<ReportFinding, { type: 'broken' }>['message']): string {
  if (message === null) return '';
  const what = message.type === 'heartbeat' ? '心跳（不带条目的 AppendEntries）' : ` ${message.type}`;
  return `当时 ${message.to} 正在处理 ${message.from} 发来的${what}。`;
}

function notice(f: Extract<ReportFinding, { type: 'notice' }>): string {
  const server = f.server ? `${f.server} ` : '某个节点';
  const lines = `（有 ${formatNumber(f.times)} 行提到${f.over === null ? '' : `，前后跨 ${span(f.over, Math.floor)}`}）`;
  switch (f.notice) {
    case 'cannotReach':
      return `${server}联系不上${f.other === null ? '对端' : ` ${f.other}`}${lines}。${f.error === null ? '' : `其中一条错误是“${f.error}”。`}`;
    case 'noLeader':
      return `${server}${f.term === null ? '' : `在任期 ${f.term} `}找不到领导者来处理请求${lines}。`;
    case 'noVoters':
      return `${server}不知道任何投票成员，因此无法举行选举，只能等着找到现有的领导者。如果这是新集群，请检查格式化存储时是否指定了初始控制器。`;
    case 'cannotStand':
      return `${server}没有参选资格，因此没有发起选举。请检查它自己的配置是否把它列为投票成员。`;
    case 'otherCluster':
      return `${server}与对端的集群 ID 不同（有 ${formatNumber(f.times)} 行提到），两者分属两个集群，互不理睬。请检查它们最初的启动参数和数据目录。`;
    case 'noPeers':
      return `${server}不知道任何其他节点，因此没有发起选举。`;
    case 'unlisted':
      return `${server}启动时的地址不在它所保存的配置里，配置里只有 ${f.other}。如果它换过地址，配置里记的还是旧地址。请恢复旧地址，或者修改配置。`;
    case 'announced':
      return `日志宣布 ${f.other} 成为领导者，任期不明。`;
  }
}

function finding(f: ReportFinding): string {
  switch (f.type) {
    case 'mistake':
      return `${mistakeSentence(f.mistake)}${handling(f.message)}`;
    case 'broken':
      return `${propertyNames[f.property]}被破坏：${f.text ?? `${list(f.servers)} 都在任期 ${f.term} 当选`}。${
        f.twice.length === 0 ? '' : `${list(f.twice)} 两边都投了票。`
      }${handling(f.message)}`;
    case 'unsteady': {
      const lost = `${span(f.over)}内，${f.server} 失去领导权至少 ${f.times} 次`;
      if (f.trouble === null) return `${lost}。`;
      const cases = f.withTrouble === f.times ? '每次前后' : `其中 ${f.withTrouble} 次前后`;
      return `${lost}；${cases}，${TROUBLE[f.trouble](f.server, `${span(f.least)}以上`)}。${ADVICE[f.trouble](f.server)}`;
    }
    case 'leaderless': {
      const before = f.term === null ? '' : `任期 ${f.term} 的领导者产生之前，`;
      const clocks = f.comparesClocks ? '（假定各节点的时钟一致）' : '';
      const lost = f.disconnected.length === 0 ? '' : `这段时间开始时，有节点与 ${list(f.disconnected)} 断开了连接。`;
      return f.mayHaveHadLeader
        ? `${before}有 ${span(f.lasted.ms)}没有已知的领导者${clocks}。其间也可能有过领导者。${lost}`
        : `${before}从日志来看有${bounded(f.lasted)}没有领导者${clocks}。`;
    }
    case 'searched': {
      const search =
        f.lasted === null
          ? `${f.server} 发起过选举${f.isOpen && !f.isLedLater ? '，此后没有已知的领导者' : ''}。`
          : `就现有的日志看，${f.server} 有${bounded({ ms: f.lasted, bound: f.isEndExact ? 'exact' : 'atLeast' })}找不到领导者${f.isOpen ? '，直到它的日志结束' : ''}。`;
      return [search, ...outcomes(f)].join('');
    }
    case 'failed': {
      const later = f.laterLeader === null ? '' : `此后 ${f.laterLeader} 担任过领导者，但任期不明。`;
      if (f.from === null) return `${list(f.stood)} 发起了选举，没有已知的胜者。${later}`;
      const terms = f.from === f.to ? `任期 ${f.from}` : `任期 ${f.from} 到 ${f.to}`;
      return `${terms} 没有已知的领导者：${list(f.stood)} 发起了选举。${later}`;
    }
    case 'ended':
      return leadership(f);
    case 'transfer':
      return `${f.server} 开始向 ${f.target} 移交领导权，是否成功不得而知。`;
    case 'steppedDown': {
      const who = f.server ? `${f.server} ` : `某个领导者${f.suspect === null ? '' : `（很可能是 ${f.suspect}）`}`;
      const what = f.hasLostQuorum ? '收不到多数节点的回复，主动退位' : '主动退位';
      const doubt = f.server === '' ? '这一行本身没有注明来自哪个节点。' : '';
      return `${who}${what}${f.times === 1 ? '' : `，共 ${f.times} 次`}。${doubt}`;
    }
    case 'removed':
      return `${f.server} 被移出集群${f.isAddedAgain ? '，后来又重新加入' : ''}。`;
    case 'notice':
      return notice(f);
    case 'lostData':
      return `${f.server ? `${f.server} ` : '某个节点'}丢失了已经保存的数据，或者用错了数据目录，因此至少崩溃了 ${f.times} 次。重启没有用。如果数据确已丢失，而其余节点仍有领导者，请把它移出集群，清空数据目录，再作为新成员加入。`;
    case 'warning':
      return `${f.sources.length === 0 ? '' : `${some(f.sources, '处')}出现`}${SEVERITIES[f.severity]}${f.times === 1 ? '' : `（${formatNumber(f.times)} 次）`}：${f.text}`;
    case 'slow':
      return `${f.server || '某个节点'}：有 ${formatNumber(f.times)} 行提到${SLOW[f.trouble]}${f.worst === 0 ? '' : `，最长 ${span(f.worst)}`}。`;
    case 'clock':
      if (f.isZone)
        return `${f.server} 的时间似乎比 ${f.other} ${f.by > 0 ? '快' : '慢'} ${Math.abs(f.by) / HOUR_MS} 小时，像是时区不同。这里的时间已经校正。`;
      return `${f.server} 的时间比 ${f.other} 至少${f.by > 0 ? '快' : '慢'} ${span(Math.abs(f.by), Math.floor)}，两者的时钟或时区不同。这里的时间已经校正。`;
    case 'drift':
      return `有 ${f.times} 行提到 ${f.server} 与 ${f.other} 的时钟不一致，最多相差 ${span(f.worst)}。选举不受影响。`;
  }
}

const HOUR_MS = 3_600_000;

const SEVERITIES = { fatal: '致命错误', error: '错误', warning: '警告' } as const;

const SLOW: Readonly<Record<Trouble, string>> = {
  slowDisk: '磁盘写入缓慢',
  lateHeartbeat: '心跳迟发',
  slowApply: '应用请求缓慢',
  slowWork: '长时间忙于一项工作',
  lostPeer: '与其他节点断开连接',
};

const READABLE =
  '可以读取 etcd、Consul、Nomad、Vault、rqlite、CockroachDB、TiKV、Qdrant、Hyperledger Fabric、Kafka（KRaft）、RabbitMQ 和 ClickHouse Keeper 的日志，以及 raft-trace/1 格式的记录';

function aboutProgram({ name, protocol, ask, flag }: Program): string {
  if (flag !== undefined) return `${name} 只有加上 ${flag} 运行，才会记录选举。`;
  const why =
    protocol === undefined
      ? `这种日志无法读取。${READABLE}。`
      : protocol === null
        ? '它的协议与 Raft 相似但并不相同，用 Raft 来解释会出错。'
        : `它的协议是 ${protocol}，不是 Raft，Raftarium 另有一页介绍（#protocol=${protocol.toLowerCase()}）。`;
  return ask === undefined ? why : `${why}想知道谁是领导者，可以用 ${ask}。`;
}

function refusal(file: string, f: UnreadableFileCause): string {
  // Pasted text has no name.
  const name = file === '' ? '这段文字' : `${file} `;
  switch (f.type) {
    case 'program':
      return `${name}是 ${f.program.name} 的日志。${aboutProgram(f.program)}`;
    case 'noElection':
      return `${name}看起来是 ${f.program} 的日志，但没有识别出领导者或候选人。要分析选举，请多保存一些内容，从出问题之前开始。`;
    case 'quiet':
      return `${name}与 Raft 有关，但没有识别出领导者或候选人。要分析选举，请多保存一些内容，从出问题之前开始。`;
    case 'ownWords':
      return `${name}提到了领导者或选举，但措辞无法识别。${READABLE}。自己的程序只需几行代码就能写出这种记录，见 docs/guides/trace.md。`;
    case 'noRaft':
      return `${name}里没有识别出与 Raft 有关的行。${READABLE}。`;
    case 'tooDeep':
      return `${name}中有嵌套超过 ${MAX_JSON_DEPTH} 层的 JSON，已跳过这些行。`;
    case 'packed':
      return `无法解压 ${name.trim()}，请先自行解压。gzip、zip 和 tar 可以直接读取。`;
    case 'binary':
      return `${name}不是文本。${READABLE}。`;
    case 'broken':
      return `压缩文件 ${name}的结尾缺失或损坏。`;
    case 'empty':
      return `${name}是空文件。`;
    case 'recording':
      return `${name.trim()}：${f.text}。`;
  }
}

const some = (items: readonly string[], unit: string): string =>
  `${items.slice(0, 10).join('、')} ${items.length > 10 ? `等 ${formatNumber(items.length)} ${unit}` : ''}`;

function open(f: ReportCaveat): string {
  switch (f.type) {
    case 'runs':
      return f.isRecording
        ? `文件里先后有 ${f.count} 次运行，任期各自计数。`
        : `任期出现回退，集群可能重建或恢复过：这里按 ${f.count} 次运行读取，任期各自计数。`;
    case 'mixed':
      return `${list(f.servers)} 都在任期 ${f.term} 当过领导者。可能有节点丢失了状态或从旧备份恢复，也可能混有几个 Raft 组的日志，因此不作判断。`;
    case 'severalGroups':
      return `${f.server} 记下的任期不像出自同一个 Raft 组，这些行可能来自多个组或多个集群。如果是这样，领导者列表也把它们混在了一起，因此这里不对选举作判断。`;
    case 'groups':
      return `这里按 ${f.names.length} 个 Raft 组读取，任期和领导者各自独立：${list(f.names)}。`;
    case 'unusedGroups':
      return `Raft 组 ${some(f.names, '个组')}的日志里看不到领导者或选举，因此没有列入报告。`;
    case 'unusedLines':
      return `${f.file && `${f.file} 中`}有些行虽然能识别，却对应不上任何领导者或选举，因此报告没有用到，行号是 ${some(f.lines.map(String), '行').trim()}。`;
    case 'silent':
      return `没有 ${list(f.servers)} 的日志，只有它们知道的事情无从得知。`;
    case 'unnamed':
      return `看不出 ${list(f.servers)} 是哪个节点写的，所以这里用日志的名字称呼它。别的行可能用它的 ID 或地址。`;
    case 'ledAlone':
      return `${list(f.servers)} 曾独自领导一个元数据存储，随后把它删除，节点加入集群前都会这样做。这一段没有列出。`;
    case 'clocks':
      return '各节点的时钟或时区不同，不同日志的时间只能粗略比较。';
    case 'mixedLines':
      return '几个节点的日志似乎混在一起，有些行没有说明出自哪个节点。把每个节点的日志各存为一个文件再打开，可以知道得更多。';
    case 'oneWriter':
      return '这里把所有行当作同一个节点的日志。如果它们来自多个节点，请分成多个文件再打开。';
    case 'noYear':
      return '时间里没有年份。';
    case 'noDate':
      return '时间里没有日期。';
    case 'noTerms':
      return '各次选举的任期不明，按先后顺序区分。';
    case 'noTimes':
      return '没有识别出时间，各行按先后顺序读取。';
    case 'electionsOnly':
      return '这类日志只记录选举，不记录条目，所以只能判断选举安全性。';
    case 'noEntries':
      return `日志里从来没有条目，所以只判断了选举。${f.isLab ? '如果测试调用过 Start，那么命令没有被追加。' : ''}`;
    case 'noLeader':
      return '记录里没有节点当选领导者。';
    case 'lacksLines':
      return '记录缺了一些行，所以不会因为没有记下的事责怪任何节点。';
    case 'passedOver':
      return `${formatNumber(f.lines)} 行不属于记录。`;
    case 'noRaft':
      return f.files.length > 3
        ? `有 ${formatNumber(f.files.length)} 个文件没有识别出 Raft 的内容。`
        : `${f.files[0] === '' ? '这段文字' : `${list(f.files)} `}里没有识别出与 Raft 有关的行。`;
    case 'unread':
      return f.why.type === 'recording' ? `记录 ${f.file} 无法读取，单独打开它可以看到原因。` : refusal(f.file, f.why);
  }
}

const page: (typeof english)['page'] = {
  title: '日志告诉我们什么',
  close: '关闭',
  about: (servers, from, to) => `${list(servers)}${from === '' ? '' : `，${from} 至 ${to}`}。`,
  here: '日志只在这台电脑上读取，没有任何内容离开它。',
  group: 'Raft 组',
  copy: '复制为 Markdown',
  copied: '已复制',
  findings: '值得注意',
  allClear: {
    elections:
      '从这些文件里的 Raft 选举来看，没有哪个任期出现两个领导者，也没有长时间的中断。其余的行大多没有检查，所以这不能证明集群一切正常。',
    recording: '记录下来的事件没有违反安全性，也没有出现 Raftarium 能识别的那些错误。',
  },
  warnings: '领导者更替前后和日志末尾的警告与错误',
  leaders: '谁曾领导，为何结束',
  open: '文件没有说明的内容',
  line: (file, line) => `${file} 第 ${formatNumber(line)} 行`.trim(),
  proof: (lines) => `查看依据（${lines} 行）`,
  stage: '观看这一刻',
  protocol: (name) => `了解 ${name}`,
  example: '看看这是怎么发生的',
  realBug: '看一个同类的真实错误',
  clocks: '为什么 Raft 不依赖时钟',
  more: (rest) => `还有 ${formatNumber(rest)} 条`,
};

export const logReportTexts: typeof english = { finding, open, refusal, property: (name) => propertyNames[name], page };
