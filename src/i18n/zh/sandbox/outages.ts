import type { outageTexts as en } from '../../en/sandbox/outages';
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { formatChineseDuration } from '../core/format-times';

const FAILURES = { crash: '宕机', pause: '暂停', cut: '网络故障', disk: '磁盘故障' };

export const outageTexts: typeof en = {
  title: (failure, count) => `同一次${FAILURES[failure]}，重演 ${count} 遍`,
  yours: (length) => `你的：${formatChineseDuration(length)}`,
  never: '未恢复',
  tick: (time, last) =>
    time === 0 ? '0' : last < 2_000_000 ? `${formatNumber(time / 1000)} ms` : `${formatNumber(time / 1_000_000)} s`,
  summary: ({ median, slowest, never, limit }) => {
    const half = Number.isFinite(median) ? `一半在 ${formatChineseDuration(median)}内恢复，` : '';
    return never === 0
      ? `${half}最慢的一次用了 ${formatChineseDuration(slowest)}。`
      : `${half}有 ${never} 次过了 ${formatChineseDuration(limit)}仍没有能工作的领导者。`;
  },
  splits: (count, all) =>
    count === 0 ? '没有出现选票被瓜分。' : `${all} 次中有 ${count} 次选票被瓜分，只能重新选举。`,
  slow: (count, all) => `${all} 次中有 ${count} 次，候选人的超时比到多数派的往返时间还短。`,
  deposed: (count) => `这组设置有 ${count} 次在故障发生之前就失去了领导者。`,
  unstable: (count, all) =>
    `这组设置保不住领导者：${all} 次中有 ${count} 次，故障还没发生，集群就失去了领导者。心跳和回复都能及时送达，领导者才稳得住。`,
  ownTimeouts: (groups) =>
    `${groups.map(([timeout, ids]) => `${commonPhrases.servers(ids)} 的超时是 ${timeout}`).join('；')}。修改范围后，所有节点都改用新范围。`,
  onlyDots: '下面的设置只改变图中的点。应用后，它们会取代集群当前的设置。',
  laterActions: '你在不可用期间做的操作也会一并重演。',
  explore: '重演最近一次故障',
  apply: '应用全部设置',
  stop: '退出重演',
};
