import type { tourTexts as english } from '../../en/site/tour';

export const tourTexts: typeof english = {
  word: '你的词',
  clickLeader: '点一下 S1，让它宕机。',
  drawCut: '沿着虚点划一刀。',
  cutAgain: '再划一次：S2、S3 在一边，其余三个在另一边。',
  breakIt: '亲手折腾',
  play: '自动播放',
  pause: '暂停',
  more: '更多',
  editScene: '用文本修改这一幕',
  present: '演示',
  handout: '讲义',
  embed: '嵌入网页',
  download: '视频和幻灯片',
};
