import type { toolPanelTexts as en } from '../../en/sandbox/panels';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

export const toolPanelTexts: typeof en = {
  panels: {
    members: '成员',
    rules: '规则',
    scenarios: '场景',
    partition: '网络分区',
    machine: (id) => (id === 0 ? '时钟与磁盘' : `${server(id)} 的时钟与磁盘`),
    timing: '时间与丢包',
    branches: '分支',
    bookmarks: '书签',
    addToLecture: '加到课里',
    makeFigure: '做成插图',
    stops: '单步、断点与循环',
    legend: '图例',
    safety: '安全性',
    ask: '就这些日志提问',
    settings: '设置',
    newCluster: '新建集群',
    share: '分享与保存',
    open: '打开文件',
    goTo: '跳到某一时刻',
    traceFormat: '记录你自己的 Raft',
    help: '帮助',
    write: '写入或读取',
    inspector: '节点详情',
  },

  makeFigure: {
    iframe: '改用 iframe 嵌入',
  },

  partition: {
    intro: '位于不同侧的节点彼此无法通信。',
    side: (id) => `${server(id)} 所在侧`,
    sides: { A: 'A', B: 'B', C: 'C' },
    apply: '切断',
    heal: '全部恢复',
    majority: (side, shares) => {
      const [old, next] = shares.map(({ granted, all }) => `${all} 个节点中的 ${granted} 个`);
      return `${side} 侧有${next === undefined ? ` ${old}` : `旧配置 ${old}、新配置 ${next}`}，是多数派。`;
    },
    noMajority: '没有一侧是多数派，因此无法提交任何条目。',
    whole: '所有节点都在同一侧：网络是完整的。',
  },

  network: {
    scope: '丢包与延迟用于',
    all: '所有链路',
    one: (from, to) => `${server(from)} → ${server(to)}`,
    latencyMin: '最小单程延迟',
    latencyMax: '最大单程延迟',
    localMin: '机房内最小延迟',
    localMax: '机房内最大延迟',
    shape: '分布',
    shapes: { uniform: '均匀', triangular: '集中在中间', tail: '少数很晚到达' },
    loss: '丢包率',
    duplication: '重复率',
    links: '切断或拦截链路',
    oneWay: '单向',
    both: (one, other) => `${server(one)} – ${server(other)}`,
    linksHint: '每行是发送方，每列是接收方。',
    mode: '点按的作用',
    modes: { cut: '切断', hold: '拦截' },
    modeHints: {
      cut: '被切断的方向会丢失所有消息。',
      hold: '被拦截的方向会积压消息，直到放行。',
    },
    direction: (from, to) => `${server(from)} 到 ${server(to)}`,
    states: { open: '通畅', apart: '不可达', cut: '已切断', held: '已拦截', both: '已切断并拦截' },
  },

  machine: {
    rate: '时钟速度',
    offset: '时钟快了',
    diskMin: '最快写盘',
    diskMax: '最慢写盘',
    noServer: '请先选择一个节点。',
  },

  sliders: {
    latency: '单程延迟',
    latencyWithinSite: '机房内单程延迟',
    roundTrip: (one, other) => `${one}–${other}往返`,
    etcd: '使用 etcd 的默认值',
    etcdHint: '心跳 100 毫秒，超时 1–2 秒，启用 PreVote 和 CheckQuorum',
    loss: '丢包率',
    load: '客户端负载',
    requests: (perSecond) => (perSecond === 0 ? '只手动发送' : `≤ ${perSecond} 个/秒`),
    waitsForReplies: '客户端收到答复才发下一个请求，所以实际负载受延迟限制。',
    whyRandom: '每次超时都在这个范围内随机取值。把范围调窄，就知道为什么了。',
    needsElection: '下一次选举时才看得出效果。',
    more: '精确数值',
    experiments: '到“实验”里测量其他设置',
  },

  timing: {
    range: '选举超时',
    electionMin: '最短选举超时',
    electionMax: '最长选举超时',
    heartbeat: '心跳间隔',
  },

  faults: {
    number: '请输入一个数。',
    range: (min, max) => `应在 ${min} 到 ${max} 之间。`,
  },

  clients: {
    inVain: { one: '这个集群只选定一个值，之后的写入都会被拒绝。' },
    usual: '新建能连续写入的集群',
  },

  settings: {
    theme: '主题',
    language: '语言',
    systemLanguage: '跟随系统',
    motion: '动态效果',
    motions: { auto: '跟随系统', reduce: '减弱', full: '完整' },
    shortcuts: '单键快捷键',
    sound: '角色变化与提交的提示音',
    on: '开启',
    off: '关闭',
    scale: '大小',
    scaleValue: (scale) => `${Math.round(scale * 100)}%`,
  },

  newCluster: {
    servers: '节点数量',
    seed: '种子（留空则随机）',
    sites: '机房（各有几个节点）',
    oneSite: '单机房',
    name: '名称',
    site: (number) => `机房 ${number}`,
    serversIn: (site) => `${site}的节点数量`,
    remove: (site) => `删除${site}`,
    addSite: '添加机房',
    unnamed: (number) => `请给机房 ${number} 起个名字。`,
    nameFault: (name, most) =>
      `“${name}”不能用作机房名。名字最多 ${most} 个字，可用文字、数字和空格，不能与其他机房、节点或“领导者”重名。`,
    sizeFault: (least, most) => `各机房的节点加起来应为 ${least} 到 ${most} 个。`,
    inField: (field, fault) => `${field}：${fault}`,
    seedFault: '应为 0 到 4,294,967,295 的整数。',
    create: '开始',
    more: '更多设置',
  },

  share: {
    intro: '别人打开这个链接，看到的就是此刻的集群。',
    onlyOneFits: '两个分支合起来太长，一个链接装不下，所以这个链接只包含你所在的分支。',
    oneBranch: '链接和文件只含当前分支。想留下别的分支和它的书签，请切换过去再存一份。',
    withNotes: '复制链接（含备注）',
    address: '地址',
    preview: '带预览的地址',
    previewIntro: '在聊天和文章里，这个地址会显示场景简介；打开后从头开始。',
    qr: '二维码',
    qrIntro: '用手机打开此刻，不含你的书签和备注。',
    qrTooLong: '内容太多，放不进二维码。请分享它的地址。',
    files: '保存为文件',
    figure: '用在网页、图片或幻灯片里',
    inPage: '用在网页里',
    figureIntro: '插图把到此刻为止的运行分步讲出来，每步配有说明。它会在编辑器中打开，在那里就能分享。',
    embed: '把这次运行原样嵌入网页',
    saveWithNotes: '保存运行记录（含备注）',
    filesIntro:
      '运行记录足以重现一切：随机种子、配置和操作；打开时停在哪一刻，写在文件名里。轨迹包含至今的每一次状态变化。',
  },

  open: {
    intro:
      '选择保存的运行记录、例子（.raft）、轨迹（raft-trace/1）或真实集群的日志（etcd、Consul、TiKV、Kafka 等），也可以把文件拖到页面上的任意位置。文件不会离开你的电脑。',
    choose: '选择文件…',
    text: '也可以粘贴链接、这类文件的内容，或形如 S1: 1 1 2 的日志表',
    go: '打开',
    report: '重新打开上一份日志报告',
  },

  goTo: { time: '时间', go: '跳转' },

  help: {
    intro: '这是一个真实的集群，在浏览器中模拟运行。圆形是节点，格子是它们保存的内容，在节点之间移动的是消息。',
    steps: [
      '从一个节点拖到另一个节点，只让它们俩通信一次。用键盘时，在节点上按 Enter，再打开“消息与链路”。',
      '点击一个节点，让它宕机、暂停，或把它隔离，看其他节点如何应对。',
      '点击一条消息，查看它的字段，丢弃它或立即送达。',
      '拖动时间线可以回到过去。在过去进行操作时，原来的未来会保留为分支。',
      '地址栏指向当前的集群：暂停后复制它，就能分享你看到的这一刻。',
    ],
    keys: '快捷键',
    keysOff: '单键快捷键已在设置中关闭。Esc 和带 Ctrl 的快捷键仍然可用。',
    legend: '各种标记的含义',
    or: '或',
  },
};
