import type { screenReaderTexts as en } from '../../en/screen-reader/screen-reader';
import { commonPhrases } from '../core/common-phrases';
import { formatInstant } from '../core/format-times';

const { server } = commonPhrases;

export const screenReaderTexts: typeof en = {
  logs: {
    name: '各节点存下的内容',
    states: {
      open: '未提交',
      unaware: '已提交，但它还不知道',
      committed: '已提交',
      snapshot: '快照',
      aborted: '已回滚',
    },
    cell: (parts) => parts.filter(Boolean).join('，'),
  },
  playing: '正在播放。',
  pausedAt: (time) => `已暂停在 ${formatInstant(time)}。`,
  pausedWhen: (what) => `已暂停。${what}`,
  happened: (time, id, what) =>
    `${formatInstant(time)}${id === 0 || what.includes(server(id)) ? '' : `，${server(id)}`}：${what}。`,
};
