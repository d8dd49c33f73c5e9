import type { newVersionTexts as english } from '../../en/site/new-version';

export const newVersionTexts: typeof english = {
  text: 'Raftarium 有新版本了。',
  reload: '重新加载',
  later: '暂不',
};
