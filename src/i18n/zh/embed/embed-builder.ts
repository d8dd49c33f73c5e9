import type { embedBuilderTexts as english } from '../../en/embed/embed-builder';

export const embedBuilderTexts: typeof english = {
  title: '把 Raft 放进你的博客',
  figure: {
    source: '从哪里开始',
    sources: { live: '实时集群', sites: '跨机房', part: '课程中的一节', own: '自己写场景' },
    lastRun: '把沙盒里的运行做成插图',
    retry: '内容没能加载，再试一次',
    aboutLive:
      '读者可以制造网络分区，得到两个领导者，再分别向它们写入。代码让 S1 先当选，并缩短 S4 的超时，这样第二次选举很快就有结果。',
    liveStandIn: '图片和幻灯片无法实时运行，所以这里用的是课程中关于网络分区的故事。',
    sitesStory: (home, near, far) => `> ${home}的节点凑不够多数派，所以 S1 要等最近的${near}机房确认。
write x=1 at S1
> ${near}机房宕机后，S1 只能等远得多的${far}机房。
crash ${near}
write x=2 at S1`,
    article: '查看示例文章',
    first: `servers 3
elect S1
write x←1 at S1
S1 sends heartbeats

> 三个节点一致认为 x 是 1。
> 只要过半，条目 2 就能提交。
write x←2 at S1, only to S2

button "让领导者宕机": crash leader`,
    edit: '到编辑器里修改',
  },
  frameTitle: '用 iframe 嵌入 Raft',
  about: '插图做不到的事可以交给 iframe：展示其他协议和练习，按原来的时序重放运行过程，还能让你的页面通过 API 控制它。',
  toFigure: '改做成插图',
  what: '内容',
  content: '展示',
  contents: {
    fresh: '新的集群',
    scenario: '一个场景',
    story: '导览或章节',
    challenge: '一道预测题',
    link: '我自己的集群',
  },
  scenario: '场景',
  story: '导览或章节',
  challenge: '预测题',
  variant: '变体',
  part: '小节',
  allParts: '全部小节',
  startStep: '从哪里开始',
  link: '链接',
  linkHint: '在沙盒中点“复制链接”，粘贴到这里。也可以直接粘贴你自己例子的文本。',
  linkFault: '这不是集群的链接。',
  notes: '保留我的备注',
  notesHint: '放幻灯片时可在演讲者窗口里看到。拿到网页的人也都能读到。',
  servers: '节点数',
  seed: '种子',
  seedHint: '每位读者随机',
  seedFixed: '每位读者相同',
  instant: '开始时刻',
  ms: '毫秒',
  take: '采用预览中的这一刻',
  looks: '外观',
  width: '宽',
  height: '高',
  px: '像素',
  theme: '主题',
  themes: { auto: '随所在页面', light: '浅色', dark: '深色', projector: '投影' },
  systemTheme: '随读者的系统',
  frameTheme: 'iframe 看不到所在页面的颜色，在白色页面上也可能显示为深色。请选定主题，或改用会跟随页面的自定义元素。',
  numberFault: (min, max) => `请输入 ${min} 到 ${max} 之间的数。`,
  preview: '预览',
  previewSize: (width, height) => `${width} × ${height} 像素`,
  caption: '图注',
  captionOf: (protocol) => `${protocol}：运行中的集群。`,
  captionChallenge: '这些节点接下来会怎么做？',
  code: '要粘贴的代码',
  files: {
    address: '文件在你网站上的地址',
    download: '下载这些文件',
    usual: '不填的话，代码就用本站的文件。',
    local: '代码现在指向这台电脑，别人打不开。请把文件放到你的网站上，再填上它们的地址。',
    own: '代码会到这个文件夹里找文件。',
    making: '正在打包……',
    saved: '已保存。把 raftarium 文件夹解压到你的网站里。',
    failed: '这些文件下载失败，请检查网络连接后重试。',
  },
  kinds: {
    iframe: 'iframe',
    element: '自定义元素',
    react: 'React',
    reveal: 'reveal.js',
  },
  hints: {
    iframe: '能写 HTML 的地方都能用。',
    element: '跟随页面的主题，需要时才加载；用方法控制它，用事件了解它。',
    react: '先从代码仓库安装这个包。适用于 React 18 和 19，也支持服务端渲染。',
    reveal: '翻到这一页时播放，离开时暂停。加上脚本后，翻页笔可以逐步控制它。',
  },
};
