import type { clientTexts as en, OperationTextParams } from '../../en/sandbox/client';
import { formatNumber } from '../../format-numbers';
import { serverName } from '../../server-display-names';
import { formatOperation } from '../core/format-operation';
import { formatChineseDuration } from '../core/format-times';

const server = serverName;

const outcome = ({ outcome: type, target, index, value, age, attempts }: OperationTextParams): string => {
  switch (type) {
    case 'ok':
      return `${index === 0 ? '已完成' : `已提交：索引 ${formatNumber(index)}`}，用时 ${formatChineseDuration(age)}`;
    case 'read':
      return `${value === null || value === '' ? '没有值' : `值为 ${value}`}，${formatChineseDuration(age)}后在索引 ${formatNumber(index)} 处读到`;
    case 'fail':
      if (index === 0) return value === null ? '被拒绝' : `被拒绝：已经先选定了值 ${value}`;
      return `没有改变：${value === null || value === '' ? '没有值' : `当前值为 ${value}`}（索引 ${formatNumber(index)}）`;
    case 'unknown':
      return `${formatChineseDuration(age)}后放弃，结果未知`;
    case 'unread':
      return `${formatChineseDuration(age)}后放弃，没有读到`;
    case 'waiting':
      return `条目 ${formatNumber(index)} 等待多数派存储`;
    case 'older':
      return `条目 ${formatNumber(index)} 等待随本任期条目提交`;
    case 'answering':
      return `已提交：索引 ${formatNumber(index)}，回复正在路上`;
    case 'unheard':
      return `已提交：索引 ${formatNumber(index)}，但客户端没有收到回复`;
    case 'deleted':
      return '已被删除，从未提交';
    case 'reading':
      return `等待多数派确认 ${server(target)} 仍在领导`;
    case 'stuck':
      return `没有回复；索引 ${formatNumber(index)} 无法提交`;
    case 'down':
      return `${server(target)} 已宕机，客户端稍后会重试`;
    case 'awaits':
      return `${server(target)} 宕机，只能等它恢复`;
    case 'asked':
      return `尚无回复，已请求 ${attempts} 次`;
    case 'sent':
      return '尚无回复';
  }
};

export const clientTexts: typeof en = {
  to: (id) => `发往 ${server(id)}`,
  outcome,
  none: '还没有客户端来读写。',
  noClients: '这个集群没有客户端。',
  target: '接收请求的节点',
  toAnybody: '发给任意节点',
  toLast: (id) => `仍发给 ${server(id)}`,
  toCrashed: (id) => `发给宕机的 ${server(id)}`,
  toLeader: (id) => `发给领导者 ${server(id)}`,
  toOldLeader: (id) => `发给旧领导者 ${server(id)}`,
  toNewLeader: (id) => `发给新领导者 ${server(id)}`,
  toServer: (id) => `发给 ${server(id)}`,
  operation: '操作',
  written: formatOperation,
  example: (value) => `x ← ${value}`,
  read: '读取',
  send: '发送',
  badOperation: (onlyWrites) =>
    onlyWrites
      ? 'x ← 8 赋值。在这里，这个协议只接受写入。'
      : '赋值 x ← 8，追加 x += 8，加一 x++，比较并设置 x:1→2，读取 x?',
  more: '更多操作',
  stale: (value, newer) => `陈旧：${value ? `读到 ${value}` : '没有读到值'}，但 ${newer} 早已提交`,
};
