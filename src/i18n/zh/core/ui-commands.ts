import type {
  uiCommandTexts as enActions,
  uiCommandGroupNames as enGroups,
  formatShortcutKey as enKeyName,
} from '../../en/core/ui-commands';

export const uiCommandTexts: typeof enActions = {
  play: { label: '播放或暂停', states: ['播放', '暂停'] },
  eventBack: { label: '后退一个事件' },
  eventForward: { label: '前进一个事件' },
  singleBack: { label: '后退一个事件（含心跳）' },
  singleForward: { label: '前进一个事件（含心跳）' },
  markBack: { label: '上一个关键时刻' },
  markForward: { label: '下一个关键时刻' },
  serverBack: { label: '该节点的上一个事件' },
  serverForward: { label: '该节点的下一个事件' },
  roundBack: { label: '沿消息与回复后退一步' },
  roundForward: { label: '沿消息与回复前进一步' },
  secondBack: { label: '后退一秒' },
  secondForward: { label: '前进一秒' },
  slower: { label: '减速' },
  faster: { label: '加速' },
  autoSpeed: { label: '自动调速' },
  loopFrom: { label: '从此处开始循环' },
  loopTo: { label: '循环到此处' },
  loopOff: { label: '结束循环' },
  stops: { label: '单步、断点与循环…' },
  toStart: { label: '回到开头' },
  toEnd: { label: '跳到末尾' },
  bookmark: { label: '为此刻加书签' },
  nextBookmark: { label: '下一个书签' },
  bookmarks: { label: '书签…' },
  addToLecture: { label: '加到课里…' },
  makeFigure: { label: '做成插图' },

  selectServer: { label: '选择节点' },
  crash: {
    label: '宕机或重启',
    states: ['使其宕机', '重启'],
  },
  slowDisk: { label: '让磁盘变慢或恢复', states: ['磁盘变慢', '磁盘恢复正常'] },
  freeze: {
    label: '暂停或恢复',
    states: ['暂停', '恢复'],
  },
  expireTimer: { label: '立即超时' },
  isolate: {
    label: '隔离或重新接入',
    states: ['隔离', '重新接入'],
  },
  machine: { label: '时钟与磁盘…' },

  transfer: { label: '设为领导者' },
  refuse: { label: '投反对票，或改回赞成', states: ['投反对票', '改回赞成'] },
  wipe: { label: '清空磁盘' },
  compact: { label: '立即生成快照' },
  membership: { label: '添加或移除', states: ['从集群中移除', '加入集群'] },
  addServer: { label: '添加节点' },
  members: { label: '成员…' },

  partition: { label: '网络分区…' },
  alignTimers: { label: '让大家同时超时' },
  spreadTimers: { label: '让大家依次超时' },
  restartAll: { label: '重启所有节点' },
  heal: { label: '全部恢复' },

  selectMessage: { label: '选择消息' },
  drop: { label: '丢弃消息' },
  deliver: { label: '立即送达' },
  duplicate: { label: '重复投递' },

  read: { label: '客户端读取' },
  readHere: { label: '直接读它的副本' },
  write: { label: '客户端写入' },
  compose: { label: '写入或读取…', also: ['客户端'] },
  crashClient: {
    label: '使客户端崩溃或重启',
    states: ['使客户端崩溃', '重启客户端'],
  },

  why: { label: '刚才发生了什么？' },
  inspector: { label: '节点详情' },
  legend: { label: '图例' },
  ask: { label: '就这些日志提问' },
  safety: { label: '安全性' },
  zoomIn: { label: '放大' },
  zoomOut: { label: '缩小' },
  zoomReset: { label: '原始大小' },
  diagram: { label: '时序图' },
  theme: { label: '切换主题' },
  lecture: { label: '讲课' },
  fullScreen: { label: '全屏' },
  settings: { label: '设置…' },
  help: { label: '帮助与快捷键' },
  palette: { label: '搜索…' },
  close: { label: '关闭' },

  undo: { label: '撤销' },
  newCluster: { label: '新建集群…', also: ['协议', '机房', '数据中心'] },
  timing: { label: '时间与丢包…', also: ['延迟', '客户端负载', '网络与链路', '慢链路'] },
  rules: { label: '规则…', also: ['破坏 Raft', '协议选项'] },
  scenarios: { label: '场景…' },
  nextGroup: { label: '下一个组' },
  branchHere: { label: '在此处分支' },
  branches: { label: '分支…' },
  share: { label: '分享与保存…' },
  saveRun: { label: '保存运行记录' },
  saveTrace: { label: '保存轨迹' },
  open: { label: '打开文件…' },
  goTo: { label: '跳转…' },
  traceFormat: { label: '记录你自己的 Raft…' },
};

export const uiCommandGroupNames: typeof enGroups = {
  transport: '时间',
  server: '所选节点',
  network: '网络',
  message: '所选消息',
  client: '客户端',
  view: '视图',
  run: '运行',
};

const KEYS: Record<string, string> = {
  ' ': '空格',
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
};

export const formatShortcutKey: typeof enKeyName = (key) => {
  if (key === '+' || key === ' ') return KEYS[key] ?? key;
  return key
    .split('+')
    .map((part) => KEYS[part] ?? (part.length === 1 ? part.toUpperCase() : part))
    .join(' + ');
};
