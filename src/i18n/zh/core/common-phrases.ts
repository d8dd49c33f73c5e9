import type { commonPhrases as en } from '../../en/core/common-phrases';
import { serverName } from '../../server-display-names';
import { messageNames } from './message-names';

const NUMBERS = ['零', '一', '两', '三', '四', '五', '六', '七', '八', '九'];

const server = serverName;

/** Joins two items with 和, adding a space wherever it touches a Latin letter or a digit. */
const and = (before: string, after: string): string =>
  `${before}${/[!-~]$/.test(before) ? ' ' : ''}和${/^[!-~]/.test(after) ? ' ' : ''}${after}`;

const list = (items: readonly string[]): string =>
  items.length < 2 ? items.join('') : and(items.slice(0, -1).join('、'), items[items.length - 1]);

const number = (n: number): string => NUMBERS[n] ?? String(n);

export const commonPhrases: typeof en = {
  server,
  servers: (ids) => list(ids.map(server)),
  list,
  parts: (items) => items.join('，'),
  labeled: (label, value) => `${label}：${value}`,
  asked: (label, choices) => `${label}？${choices.join(' · ')}`,
  number,
  term: (term) => `任期 ${term}`,
  client: (id) => `客户端 ${id}`,
  share: (count, all) => `${number(all)}个节点中的${number(count)}个`,
  entries: (from, to) => (from === to ? `日志条目 ${to}` : `日志条目 ${from} 至 ${to}`),
  capital: (text) => text,
  role: { follower: '跟随者', precandidate: '预候选人', candidate: '候选人', leader: '领导者' },
  message: messageNames,
  heartbeat: '心跳',
};
