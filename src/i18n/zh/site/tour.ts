import type { tourTexts as english } from '../../en/site/tour';

export const tourTexts: typeof english = {
  word: '你的词',
  clickToCrash: (server) => `点一下 ${server}，让它宕机。`,
  drawCut: '沿着虚线划一刀。',
  cutAgain: (sides) => `再划一次：${sides.map((side) => `${side} 一边`).join('，')}。`,
  breakIt: '亲手折腾',
  play: '自动播放',
  pause: '暂停',
  skip: '跳过',
  more: '更多',
  makeItYours: '改成你自己的',
  chapter: (title) => `细讲：${title}`,
  startAgain: '从头再来',
  backToStory: '回到讲解',
  present: '演示',
  handout: '讲义',
  embed: '嵌入网页',
  download: '视频和幻灯片',
};
