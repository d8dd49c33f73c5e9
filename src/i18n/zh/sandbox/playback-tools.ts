import type { playbackToolTexts as en } from '../../en/sandbox/playback-tools';
import { commonPhrases } from '../core/common-phrases';
import { formatInstant } from '../core/format-times';

const { server } = commonPhrases;

export const playbackToolTexts: typeof en = {
  ticks: {
    at: (at, move) => `${formatInstant(at)}：${move}`,
    together: (names, more) => `${names.join('；')}${more > 0 ? `（另有 ${more} 项）` : ''}`,
    request: (request, to) => `客户端${to ? `向 ${to} ` : ''}发出 ${request}`,
    moves: {
      crash: (who) => `${who} 宕机`,
      restart: (who) => `${who} 重启`,
      start: (who) => `${who} 启动`,
      pause: (who) => `${who} 暂停`,
      resume: (who) => `${who} 恢复运行`,
      wipe: (who) => `${who} 的磁盘被清空`,
      expireTimer: (who) => `${who} 超时`,
      send: (who, to) => `${who} 把条目发给 ${to}`,
      askVote: (who, to) => `${who} 向 ${to} 拉票`,
      transfer: (who, to) => `请 ${who} 把领导权转移给 ${to}`,
      compact: (who) => `${who} 生成快照`,
      decide: (who) => `替 ${who} 做决定`,
      setClock: (who) => `${who} 的时钟改变`,
      setDisk: (who) => `${who} 的磁盘速度改变`,
      isolate: (who) => `${who} 被隔离`,
      rejoin: (who) => `${who} 重新连上`,
      cut: (who, to) => `${who} 到 ${to} 的链路被切断`,
      repair: (who, to) => `${who} 到 ${to} 的链路恢复`,
      partition: () => '网络被切断',
      heal: () => '网络恢复',
      drop: () => '一条消息被丢弃',
      duplicate: () => '一条消息被重复发送',
      deliver: () => '一条消息提前送达',
      changeMembers: () => '请求成员变更',
      cancelChange: (who) => `${who} 取消成员变更`,
      setOptions: () => '选项或规则改变',
      setTiming: () => '计时器改变',
      setNetwork: () => '网络的延迟或丢包率改变',
      setClients: () => '客户端的行为改变',
    },
  },
  steps: {
    title: '单步方式',
    event: '事件',
    mark: '关键时刻',
    server: (id) => (id === 0 ? '所选节点' : `${server(id)} 的事件`),
    round: '消息：发出、到达、回复',
    back: (what) => `${what}：后退`,
    forward: (what) => `${what}：前进`,
    noServer: '请先选择一个节点。',
  },

  stops: {
    title: '何时停下',
    above: (number) => `${number}首次高于`,
    playsOn: '你动手之前，这个过程会一直播到它要讲的那一刻。途中有性质被破坏，只弹出提示。',
    passed: '现在已经超过它了。请退回去，或者填一个更大的数。',
    own: '自定义条件',
    subject: '对象',
    what: '情况',
    whats: {
      commitIndex: 'commitIndex',
      logLength: '日志长度',
      sent: '发出',
      received: '收到',
      dropped: '丢失消息',
      client: '客户端得到回复',
    },
    hasNumber: (number) => number,
    role: '角色',
    comparison: '比较',
    value: '数值',
    message: '消息',
    outcome: '结果',
    add: '添加',
    full: '最多十二个条件。',
    remove: (rule) => `移除：${rule}`,
  },

  speed: {
    title: '速度',
    auto: '自动调速',
    autoHint: '慢到能看清每条消息；客户端持续写入时加快。',
  },

  loop: {
    title: '循环播放一段',
    from: '起点',
    to: '终点',
    fromHere: '从此处',
    toHere: '到此处',
    set: '循环',
    off: '不再循环',
    order: '终点必须比起点至少晚一毫秒。',
  },

  watch: {
    label: '生效的停止条件与循环',
    stops: (rules) => `停止条件：${rules.join('；或')}`,
    loop: (from, to) =>
      to === null
        ? `循环起点 ${formatInstant(from)}：请选择终点`
        : `循环 ${formatInstant(from)} – ${formatInstant(to)}`,
    change: '更改',
    clearStops: '不再停下',
    clearLoop: '结束循环',
  },

  branches: {
    intro:
      '撤销操作，或在过去进行操作时，原来的走向会成为临时分支（太短的不保留）。你自己创建或重命名的分支，以及你加了书签的运行，会一直留在这个浏览器里，直到你删除为止。给当前分支命名后，之后的操作都会记进去，直到你改动它的过去或离开它。',
    none: '目前只有一种未来。回到过去做点什么，或选择“在此处分支”，就有两种了。',
    tree: '所有分支及其分叉时刻',
    parts: (at) => {
      if (!Number.isFinite(at)) return '目前没有差异';
      return at === 0 ? '从起点就不同' : `分叉于 ${formatInstant(at)}`;
    },
    bookmarks: (count) => `${count} 个书签`,
    queued: (count) => `另有 ${count} 个在等待领导者`,
    current: (branch) => (branch === null ? '你的运行' : `你的运行（${branch}）`),
    temporary: '临时',
    elsewhere: '其他运行的分支',
    keep: '在此处分支',
    nameCurrent: '为当前分支命名',
    rename: '重命名',
    renameOf: (name) => `重命名${name}`,
    title: (name) => `${name}的名称`,
    save: '保存',
    cancel: '取消',
    deleteOf: (name) => `删除${name}`,
    open: '打开',
    openOf: (name) => `打开：${name}`,
    beside: '并排对比',
    besideOf: (name) => `并排对比：${name}`,
  },

  share: {
    text: '复制为',
    kind: '形式',
    kinds: { link: '链接', text: '文字', markdown: 'Markdown' },
    at: (run, time) => `${run}${run.endsWith('？') ? '' : '，'}${time}`,
    picture: '图片与视频',
    preview: '图片预览',
    sequenceHint: '把到目前为止的过程画成时序图，并导出为 SVG、PNG 或 Mermaid 文本。',
    exportSequence: '导出时序图…',
    captioned: '带上标题和说明',
    captionedWithLink: '带上标题、说明和链接',
    filmHint: (seconds) => `视频按页面当前的速度播放，最长 ${seconds} 秒。`,
    cannotRecord: '这个浏览器在这里无法编码视频，所以下载的是逐帧的 SVG 文件。',
    films: { next: '视频：从此刻起', past: '视频：到此刻为止', loop: '视频：循环片段' },
    filming: '正在制作视频',
    keepOpen: '做完之前请别关掉这个面板，关掉就取消了。',
    cancel: '取消',
  },
};
