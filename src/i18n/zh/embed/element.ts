import type { customElementTexts as en } from '../../en/embed/element';

export const customElementTexts: typeof en = {
  noAnswer: (address) => `${address} 上没有 Raftarium 响应。“base”应指向 embed.html 所在的文件夹。`,
};
