import type { screenReaderTexts as en } from '../../en/screen-reader/screen-reader';
import { commonPhrases } from '../core/common-phrases';
import { formatInstant } from '../core/format-times';

const { server } = commonPhrases;

export const screenReaderTexts: typeof en = {
  playing: '正在播放。',
  pausedAt: (time) => `已暂停在 ${formatInstant(time)}。`,
  pausedWhen: (what) => `已暂停。${what}`,
  happened: (time, id, what) =>
    `${formatInstant(time)}${id === 0 || what.includes(server(id)) ? '' : `，${server(id)}`}：${what}。`,
};
