import type { ExperimentTexts, labTexts as en } from '../../en/site/lab';
import { formatMeasuredDuration, formatNumber, roundForDisplay } from '../../format-numbers';

const churn = { plain: '都不用', preVote: 'PreVote', checkQuorum: 'CheckQuorum', both: '两者都用' };
const modes = { log: '走日志', readIndex: 'ReadIndex', lease: '租约读', stale: '陈旧读' };
const four = { twoPhaseCommit: '两阶段提交', paxos: 'Paxos', zab: 'ZAB', raft: 'Raft' };

const experiments: Readonly<Record<string, ExperimentTexts>> = {
  'figure-16': {
    title: '选举需要多少随机性？',
    about: '让领导者宕机，测量集群多久没有领导者，反复进行。对应 Raft 论文图 16。',
    finding:
      '没有随机性，选票会一直被瓜分；只要有五毫秒的随机范围，大多数选举就能很快结束。超时越短，恢复越快，直到超时接近一次投票所需的时间。',
    variants: {},
  },
  'split-votes': {
    title: '超时要分散多宽，才不会瓜分选票？',
    about: '让领导者宕机，统计至少有一个任期没有选出领导者的选举。',
    finding:
      '几个节点参选的时间相差不到一条消息的延迟，选票就会被瓜分。三个节点时，随机范围加宽一倍，这种情况大约减半；节点越多，富余的票越多，减少得越快。',
    variants: { servers3: '3 个节点', servers5: '5 个节点', servers9: '9 个节点' },
  },
  availability: {
    title: '多少个节点才能保持可用？',
    about: '节点各自独立地宕机和恢复。有领导者且多数派跟随它的时间占多少？',
    finding: '四个节点还不如三个：两者都只能承受一个节点故障，四个却多出一个可能出故障的节点。',
    variants: { all: '全部' },
  },
  throughput: {
    title: '批量和流水线有多大好处？',
    about: '九个客户端一收到回复就再写，四个跟随者中有三个越来越远。每秒能完成多少次写入？',
    finding: '一次只发一个条目，每个条目都要等一次往返。批量发送分摊往返，流水线不等往返。跟随者越远，好处越大。',
    variants: { single: '一次一个条目', batch: '每批 8 个', pipeline: '流水线', both: '流水线加批量' },
  },
  'write-latency': {
    title: '慢的跟随者会拖慢写入吗？',
    about: '四个跟随者中有一个、两个或三个比其他的远。一次写入要多久？',
    finding: '有多数派就够了：只要近处还有两个跟随者，领导者就不必等慢的。一旦多数派离不开慢的那个，每次写入都得等它。',
    variants: { slow1: '1 个慢', slow2: '2 个慢', slow3: '3 个慢' },
  },
  'churn-loss': {
    title: '领导者能承受多少丢包？',
    about: '没有节点宕机，但消息会丢失。用 PreVote、用 CheckQuorum、两者都用时，多久换一次领导者？',
    finding:
      '有了 PreVote，只错过几次心跳的跟随者推不翻其他节点仍在跟随的领导者。CheckQuorum 能让被隔离的领导者退位，但丢包严重时，正常的领导者也会因此退位。',
    variants: churn,
  },
  'churn-latency': {
    title: '网络能慢到什么程度？',
    about: '消息越来越慢，超时一直是 150 到 300 毫秒。多久换一次领导者？',
    finding:
      '往返时间一旦超过最短选举超时，新领导者还没收到第一批回复，就会因 CheckQuorum 而退位。延迟再增大，启用 CheckQuorum 的曲线反而下降，这只是因为能成功的选举变少了。',
    variants: churn,
  },
  recovery: {
    title: '跟随者多快能赶上？',
    about: '一个节点恢复运行：缺了一批条目，还有同样多的条目与领导者冲突。它多久才能提交全部条目？',
    finding: '按基本规则，每被拒绝一次只后退一个条目。§5.3 的冲突提示一次跳过整个任期，快照则一次换掉全部。',
    variants: { plain: '每次退一个', hint: '冲突提示', snapshot: '快照' },
  },
  'read-rate': {
    title: '一次读取的代价有多大？',
    about: '客户端一收到回复就再读：走日志、ReadIndex、租约读，或读任意一个节点。',
    finding:
      '走日志的读取要等磁盘和多数派，ReadIndex 只等多数派。租约读和陈旧读谁也不等；租约读依赖时钟，陈旧读可能返回旧数据。',
    variants: modes,
  },
  staleness: {
    title: '读到的内容有多旧？',
    about: '一个客户端不断累加一个键，另一个在丢包时读取它。读到的值，已经被覆盖多久了？',
    finding:
      '节点错过的消息越多，陈旧读返回的值就越旧。走日志的读和 ReadIndex 从不返回旧值；只要时钟漂移不超过上限，租约读也不会。',
    variants: modes,
  },
  continents: {
    title: '五大洲：领导者该放在哪里？',
    about: '五个地区各有一个节点。客户端在其中一处写入，领导者在另一处。一次写入要多久？',
    finding:
      '写入先到领导者，再到最近的多数派。平均来看，领导者放在弗吉尼亚最好，悉尼最差；但对每个客户端来说，领导者在本地都是最快的。',
    variants: {
      leader1: '领导者在弗吉尼亚',
      leader2: '领导者在圣保罗',
      leader3: '领导者在爱尔兰',
      leader4: '领导者在东京',
      leader5: '领导者在悉尼',
    },
  },
  'slow-disk': {
    title: '磁盘慢有什么代价？',
    about: '这个集群采用 etcd 的超时设置。和 etcd 一样，心跳要等领导者写完磁盘。一小时有多少次选举？',
    finding:
      '健康的集群一次选举也没有。单次写入的时间达到最短选举超时，选举就开始了。调大超时能掩盖慢磁盘，但领导者真正宕机时，选举也会推迟。',
    variants: { free: '心跳不等磁盘', waiting: '心跳等磁盘', patient: '等磁盘，超时从 3 秒起' },
  },
  'decision-messages': {
    title: '作一次决定要多少消息？',
    about: '四种协议各写入一次。节点之间一共要发多少消息？',
    finding:
      'Raft 借着下一个条目或心跳告诉跟随者“已提交”，所以每个跟随者只要两条消息。这里的 Paxos 和 ZAB 用第三条消息宣布决定，不过 Multi-Paxos 同样可以捎带。两阶段提交还要用第四条来确认。',
    variants: four,
  },
  'decision-writes': {
    title: '作一次决定要写多少次磁盘？',
    about: '四种协议各写入一次。所有节点加起来，要写多少次磁盘？',
    finding: 'Paxos、ZAB 和 Raft 的每个节点只写一次。两阶段提交的每个节点要写两次：先写 prepare 日志，再写决定。',
    variants: four,
  },
  'without-service': {
    title: '领导者宕机，多久才能再写入？',
    about: '领导者（或协调者）宕机，过一阵才恢复。客户端不停地请求，直到写入成功。',
    finding:
      'Paxos、ZAB 和 Raft 会换一个领导者继续工作，旧的离开多久都没关系。两阶段提交只有一个协调者，大家只能等它。',
    variants: four,
  },
  own: {
    title: '自己的实验',
    about: '选择运行什么、改变什么、测量什么。地址栏里的链接就是这个实验。',
    finding: '打开本页地址就能得到同一个实验；种子相同，数字就相同。',
    variants: { all: '全部' },
  },
};

const SPACE = '\u00a0';

const units = { ms: '毫秒', seconds: '秒', percent: '%' };

export const labTexts: typeof en = {
  heading: '用数据说话',
  intro: '改一个参数，看它对一千个集群有什么影响。每次试验都运行沙盒里的同一个 Raft，图上每个点都能打开。',
  all: '全部实验',
  experiments,
  unknown: '链接中的实验不存在。这里是全部实验。',
  badLink: () => '链接中有无效的设置，所以显示默认设置。',

  parameters: {
    servers: '节点',
    electionMin: '最短超时',
    electionMax: '最长超时',
    heartbeat: '心跳间隔',
    latency: '单程延迟',
    jitter: '延迟浮动',
    diskMin: '最快写盘',
    diskMax: '最慢写盘',
    loss: '丢包',
    skew: '定时器起点相差',
    unequal: '日志长短不一',
    preVote: 'PreVote',
    checkQuorum: 'CheckQuorum',
    conflictHint: '冲突提示',
    snapshot: '快照',
    pipeline: '流水线',
    batch: '每个请求的条目',
    writers: '客户端',
    slow: '慢跟随者的延迟',
    slowFollowers: '慢跟随者',
    lag: '落后的条目',
    uptime: '运行时长',
    downtime: '停机时长',
    length: '观察时长',
    reads: '读取方式',
    leader: '领导者所在地',
    client: '客户端所在地',
    heartbeatsWait: '心跳等待磁盘',
    protocol: '协议',
  },
  switches: ['关', '开'],
  modes: ['走日志', 'ReadIndex', '租约', '陈旧'],
  protocols: ['两阶段提交', 'Paxos', 'ZAB', 'Raft'],
  regions: ['弗吉尼亚', '圣保罗', '爱尔兰', '东京', '悉尼'],
  units,
  setting: (value, unit) =>
    unit in units ? `${value}${unit === 'percent' ? '' : SPACE}${units[unit as keyof typeof units]}` : String(value),
  parameterAt: (parameter, value) => `${parameter} ${value}`,
  lineAt: (name, value) => `${name}，${value}`,
  caption: ({ title, about, fewest, most, isUnfinished, seed, settings }) =>
    `${title} ${about}${isUnfinished ? '实验尚未完成，目前' : ''}每组设置模拟了 ${fewest < most ? `${formatNumber(fewest)} 到 ` : ''}${formatNumber(most)} 次，随机种子从 ${seed} 开始。其余设置：${settings.join('；')}。`,
  faults: {
    number: '请输入一个数。',
    whole: '请输入一个整数。',
    range: (min, max) => `应在 ${formatNumber(min)} 到 ${formatNumber(max)} 之间。`,
    electionMax: '最长超时不能小于最短超时。',
    diskMax: '最慢写盘的耗时不能小于最快写盘。',
    slowFollowers: '慢速跟随者的数量应少于节点数。',
    list: (most) => `一到 ${most} 个数，用逗号分开。`,
    pair: '两个数，后一个不小于前一个。',
    twice: '这个范围已经有了。',
  },
  cluster: '集群',
  fewer: (name) => `减小${name}`,
  more: (name) => `增大${name}`,
  trials: '试验次数',
  trialsEach: '每条线的试验次数',
  seed: '种子',
  usual: '恢复默认设置',
  ranges: '选举超时',
  addRange: '添加范围',
  removeRange: (name) => `移除 ${name}`,
  rangeMin: '从',
  rangeMax: '到',
  add: '添加',
  own: {
    base: '运行什么',
    bases: {
      failover: '领导者宕机',
      repairs: '节点宕机并恢复',
      quiet: '只有网络故障',
      writes: '客户端写入',
      lagging: '落后的跟随者重新加入',
      reads: '客户端读写',
      continents: '五大洲',
      protocols: '两阶段提交、Paxos、ZAB 或 Raft',
    },
    measure: '测量什么',
    sweep: '改变什么',
    values: '它的取值',
  },

  run: '运行',
  goOn: '继续',
  pause: '暂停',
  cancel: '取消',
  startAnew: '重新开始',
  export: '下载',
  copyLink: '复制链接',
  copied: '链接已复制',
  progress: '进度',
  done: (done, total) => `${formatNumber(done)} / ${formatNumber(total)} 次试验`,
  remaining: (seconds) =>
    seconds < 60 ? `约剩 ${Math.max(1, Math.round(seconds))} 秒` : `约剩 ${Math.ceil(seconds / 60)} 分钟`,
  begun: (total) => `正在运行 ${formatNumber(total)} 次试验。`,
  paused: (count) => `已暂停：${count}`,
  finished: (count) => `完成：${count}`,
  kept: (done, total) =>
    `上次留下的结果：${formatNumber(done)} / ${formatNumber(total)} 次试验。可以继续，也可以重新开始。`,
  broke: (error) => `实验中断：${error}`,
  idle: '集群已就绪，随时可以开始。',

  views: '视图',
  view: { curves: '曲线', trend: '趋势', dots: '每次试验' },
  panels: '分图',
  panel: ['增加随机性', '缩短超时'],
  measures: {
    leaderless: '没有领导者的时间',
    lostTerms: '一个任期内没有结果的选举',
    available: '有领导者能够提交的时间',
    leaderChanges: '每分钟更换领导者的次数',
    elections: '每小时的选举次数',
    operationRate: '每秒完成的操作',
    writeLatency: '一次写入的时间',
    readRate: '单个客户端每秒的读取',
    staleness: '读到的值已过时多久',
    recovery: '赶上所需的时间',
    decisionMessages: '每次决定的消息数',
    decisionWrites: '每次决定的写盘次数',
    withoutService: '到下一次写入成功的时间',
  },
  lostTermsAxis: '没有选出领导者的任期数',
  shareAxis: '重新有领导者的试验所占比例',
  shareOf: '试验所占比例',
  logScale: '对数刻度',
  value: (value, unit) => {
    if (!Number.isFinite(value)) return '未完成';
    switch (unit) {
      case 'ms':
        return formatMeasuredDuration(value, '毫秒', '秒');
      case 'percent':
        return `${Math.round(value * 10) / 10}%`;
      case 'perSecond':
        return `${formatNumber(roundForDisplay(value))} 次/秒`;
      case 'perMinute':
        return `${formatNumber(roundForDisplay(value))} 次/分钟`;
      case 'perHour':
        return `${formatNumber(roundForDisplay(value))} 次/小时`;
      case 'terms':
      case 'count':
        return formatNumber(roundForDisplay(value));
    }
  },
  neverWithin: (line, limit) => `${line}：${limit}之内从未选出`,
  plot: (name) => `图：${name}`,
  plotHelp: '方向键在点与线之间移动，回车键打开对应的集群。',
  point: (line, value, trial, seed) => `${line}：${value}，第 ${trial} 次试验，种子 ${seed}`,
  within: (percent, value) => `${Math.round(percent)}% 在 ${value}之内结束`,
  fiveOfRandomness: (value) => `只要 5 毫秒的随机性，一半的选举就能在 ${value}之内结束。`,
  open: '点击打开这个集群',
  paperBehind: '浅色线：论文里的曲线（按九个点描出）。',
  table: '结果数据',
  columns: {
    line: '线',
    trials: '试验',
    median: '中位数',
    mean: '平均',
    share: '比例',
    most: '中间 80%',
    p99: '第 99 百分位',
    max: '最大值',
    never: '未完成',
    paper: '论文',
    open: '打开集群',
  },
  openMedian: '典型',
  openMax: '最大',
  differs: (percent) => (percent > 0 ? `+${percent}%` : `−${Math.abs(percent)}%`),
  finding: '从中可以看到',
  changed: '你改过设置，而实验说明和结论针对的是默认设置。',
  leftOut: (count, total, reason) =>
    `${formatNumber(total)} 次试验中有 ${formatNumber(count)} 次未计入结果，因为${reason}。`,
  leftOutOfSeries: (count, reason) => `${formatNumber(count)} 次未计入：${reason}`,
  leftOutReasons: {
    leaderMoved: '当选的不是预定的节点',
    earlyElection: '宕机之前就开始了选举',
    noLeader: '没能及时选出领导者',
    noSnapshot: '领导者没有快照可发',
    unanswered: '有请求没得到回复',
    overloaded: '模拟器达到了上限',
    followerBehind: '有跟随者落后了',
  },
  unfinished: (count, total) =>
    `${formatNumber(total)} 次试验中有 ${formatNumber(count)} 次到时限仍未完成。它们按最慢的计，但图上没有对应的点。`,
  differences: {
    title: '与论文相差超过 15% 之处',
    none: '没有一个数与论文相差超过 15%。',
    notPapers: '这不是论文中的设置，两者不必一致。',
    clocks:
      '150–150 毫秒：这里永远选不出，论文中要十秒到几分钟。模拟的定时器永远精确同步；真实计算机的时钟会慢慢错开，这样的集群只剩这一点随机性。',
    rough:
      '150–151 毫秒：这里更慢。随机范围只有一毫秒时，真实计算机的细小不规则（线程何时被唤醒、磁盘何时完成）也能打破平局；模拟的节点除了磁盘再没有这类差异。',
    maximum: (names) => `最大值（${names}）：一千次里最大的只是一次特别不走运的选举，换一组种子就会变动三分之一。`,
    tail: (names) =>
      `第 99 百分位（${names}）：正好落在首轮选举结束、次轮选举开始之处，一千次里多几次或少几次次轮选举就会让它变动很大。`,
    sparse: '每条线做满 500 次试验，才比较百分位和最大值。',
    few: (names) => `中位数（${names}）：试验还太少，或者种子不同；做满一千次就会接近。`,
  },
  latencySource:
    '亚马逊各地区之间的往返时间，2017 年测得，出自表格“Latency Between AWS Global Regions”：acomputerscientistlearnsaws.blogspot.com/2017/04/aws-regions.html。',
  paperSource: '论文的曲线取自其公开的矢量图，与正文给出的数字一致。',
  leaderFor: (region, value) => `对各地客户端平均最好的：领导者在${region}，平均 ${value}。`,
};
