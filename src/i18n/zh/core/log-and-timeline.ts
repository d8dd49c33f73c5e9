import type { logAndTimelineTexts as en, TimelineMarkerTextParams } from '../../en/core/log-and-timeline';
import { formatDuration, formatNumber } from '../../format-numbers';
import { commonPhrases } from './common-phrases';
import { formatChineseDuration, formatInstant } from './format-times';

const { server } = commonPhrases;

const somebody = (id: number | null): string => (id === null ? '集群' : server(id));

const moment = ({ kind, server: id, term, from, to, said }: TimelineMarkerTextParams): string => {
  if (said !== undefined) return said(somebody(id));
  switch (kind) {
    case 'election':
      return `${somebody(id)} 在任期 ${term} 发起选举`;
    case 'leader':
      return `${somebody(id)} 成为任期 ${term} 的领导者`;
    case 'crash':
      return `${somebody(id)} 宕机`;
    case 'restart':
      return `${somebody(id)} 重启`;
    case 'pause':
      return `${somebody(id)} 暂停`;
    case 'resume':
      return `${somebody(id)} 恢复运行`;
    case 'cut':
      return '网络被切断';
    case 'heal':
      return '网络恢复';
    case 'message':
      return '有消息被丢弃、重复或提前送达';
    case 'request':
      return '客户端发出请求';
    case 'members':
      return '成员变更';
    case 'snapshot':
      return '快照取代日志';
    case 'rules':
      return '选项或规则改变';
    case 'decision':
      return '有了决定';
    case 'refusal':
      return '请求被取消';
    case 'commit':
      return `${somebody(id)} 提交${commonPhrases.entries(from, to)}`;
  }
};

export const logAndTimelineTexts: typeof en = {
  timeline: {
    title: '时间线',
    slider: '时间',
    now: (time, term, leader) =>
      `${formatNumber(Math.floor(time / 1000))} 毫秒${term === 0 ? '' : `，任期 ${term}`}，${leader === null ? '没有领导者' : `领导者 ${server(leader)}`}`,
    units: { ms: 'ms', s: 's', clock: '' },
    zoomIn: '放大',
    zoomOut: '缩小',
    whole: '全程',
    moments: '关键时刻',
    mark: (facts) =>
      `${formatInstant(facts.at)}：${moment(facts)}${facts.others > 0 ? `（另有 ${facts.others} 项）` : ''}`,
    lost: (message) => `${message}，已丢失`,
    duration: formatDuration,
    unavailable: (length) => `不可用 ${formatChineseDuration(length)}`,
    stillUnavailable: '仍不可用',
    otherOutcomes: '看看还可能怎样',
    latency: '每次写入的提交耗时',
    latencies: (count, slowest) => `提交了 ${count} 次写入，最慢的用了 ${formatChineseDuration(slowest)}。`,
    export: {
      open: '导出',
      title: '导出时间线',
      key: '每条横线是一个节点，每种颜色是一个任期，粗线表示领导者，斜线是消息。最下方的轨道在集群可用时是实线，不可用时是虚线。',
    },
    legend: {
      election: '选举',
      leader: '新领导者',
      commit: '提交',
      fault: '故障',
      heal: '恢复',
      crash: '宕机',
      request: '客户端请求',
    },
  },
};
