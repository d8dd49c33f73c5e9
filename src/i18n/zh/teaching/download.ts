import type { downloadTexts as english } from '../../en/teaching/download';

export const downloadTexts: typeof english = {
  title: '下载',
  titleOf: (title) => `下载《${title}》`,
  notLoaded: '内容没能加载。',
  retry: '再试一次',
  cancel: '取消',
  notMade: '没能生成下载文件，请再试一次。',

  slides: '放进幻灯片',
  pictures: '每页的图片',
  film: '影片',
  frames: '影片的逐帧图片',
  speakerNotes: '演讲者备注',
  allSteps: 'PowerPoint 包含全部步骤',
  slidesAbout: (isWhole) =>
    `PowerPoint ${isWhole ? '包含每一页' : '只包含关键步骤'}，文字可以编辑。reveal.js 里的集群是活的。`,
  making: (done, count) => `正在绘制第 ${done} 张，共 ${count} 张…`,
  filming: (percent) => `正在录制，${percent}%。`,
  powerPointMade: 'PowerPoint 文件已下载。',
  slidesMade: '幻灯片已下载。解压后打开 index.html。',
  slidesStill: '幻灯片已下载，但只有图片。想让里面的集群活起来，请联网打开网站再下载。',
  hasNotes: '拿到文件的人都能看到备注。',
  hasNoNotes: '其中不含备注。',
  picturesMade: '图片已下载。',
  filmMade: '影片已下载。',
  framesMade: (milliseconds) => `这个浏览器在这里无法编码视频，所以下载的是逐帧图片，每张 ${milliseconds} ms。`,
  liveLink: '到 Raftarium 看动画',

  paper: '打印出来',
  handout: '讲义',
  pdf: 'PDF 幻灯片',
  sheet: '练习卷',

  post: '给文章配图',
  part: '小节',
  steps: '步骤',
  central: '核心片段',
  keySteps: '关键步骤',
  range: '自选范围',
  firstStep: '起始步骤',
  lastStep: '结束步骤',
  formats: { picture: '图片', gif: '动图', video: '视频' },
  postAbout: (seconds, isClip) =>
    `GIF 和视频时长 ${seconds} 秒，图片则列出${isClip ? '全部关键步骤' : '同样的步骤'}。适用于知乎、公众号等不能运行脚本的地方。`,
  altText: '替代文字',
  altTextHint: '插图时一起贴进文章',
};
