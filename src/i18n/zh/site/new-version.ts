import type { newVersionTexts as english } from '../../en/site/new-version';

export const newVersionTexts: typeof english = {
  text: 'Raftarium 有新版本了。',
  reload: '重新加载',
  later: '暂不',
  notSaved: '改动没能保存，可能是浏览器的存储已满或被禁用。离开前请先复制或下载你的内容。',
  keepWork: '你的内容保存在这个浏览器里，空间不足时可能被清除。浏览器询问时，请允许持久存储，以免丢失。',
  notFound: {
    title: '找不到页面',
    text: '链接可能有误或不完整，也可能需要新版 Raftarium。',
    home: '返回首页',
  },
};
