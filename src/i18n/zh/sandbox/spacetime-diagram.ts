import type { DiagramMessageTextParams } from '../../diagram-text-types';
import type { spacetimeDiagramTexts as en } from '../../en/sandbox/spacetime-diagram';
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { formatChineseDuration, formatInstant } from '../core/format-times';

const { server } = commonPhrases;

const place = (id: number): string => (id > 0 ? server(id) : `客户端 ${-id}`);

const fate = ({ fate: what, start, end, to }: DiagramMessageTextParams): string => {
  switch (what) {
    case 'flying':
      return '仍在途中';
    case 'arrived':
      return `${formatChineseDuration(end - start)}后到达`;
    case 'waiting':
      return `自 ${formatInstant(end)}起在 ${place(to)} 处等待`;
    case 'cut':
      return `于 ${formatInstant(end)}因链路切断而丢失`;
    case 'loss':
      return `于 ${formatInstant(end)}在途中丢失`;
    case 'dropped':
      return `于 ${formatInstant(end)}被人为丢弃`;
    case 'crashed':
      return `于 ${formatInstant(end)}丢失：${place(to)} 已宕机`;
  }
};

export const spacetimeDiagramTexts: typeof en = {
  title: '时空图',
  place: (id) => (id > 0 ? server(id) : `C${-id}`),
  tools: '时空图工具',
  whole: '全程',
  here: '当前时刻',
  zoomIn: '放大',
  zoomOut: '缩小',
  fold: (count) => (count === 0 ? '折叠平静时段' : `折叠 ${formatNumber(count)} 个平静时段`),
  past: '前因',
  future: '后果',
  back: '返回集群',
  quiet: (length) => `平静 ${formatChineseDuration(length)}`,
  reading: '正在读取…',
  elsewhere: '放大后可以看到这一时段的消息。',
  hidden: (heartbeats, others) => {
    const parts = [
      ...(heartbeats > 0 ? [`${formatNumber(heartbeats)} 条心跳`] : []),
      ...(others > 0 ? [`${formatNumber(others)} 条其他消息`] : []),
    ];
    return parts.length === 0 ? '' : `未画出：${parts.join('、')}`;
  },
  client: ({ positive, from, to }) =>
    `${positive === null ? '客户端请求' : positive ? '给客户端的回复' : '拒绝客户端请求'}，${place(from)} 到 ${place(to)}`,
  fate,
  facts: (parts) => parts.join('；'),
  sentAt: (time) => `于 ${formatInstant(time)}发出`,
  events: '视野内的事件',
  barred: (lost, waiting) => {
    const list = (links: typeof lost) =>
      links.length > 8
        ? `${links.length} 条链路`
        : links.map(([from, to]) => `${place(from)}\u00a0→\u00a0${place(to)}`).join('、');
    const parts = [
      ...(lost.length > 0 ? [`单向切断 ${list(lost)}`] : []),
      ...(waiting.length > 0 ? [`拦截 ${list(waiting)}`] : []),
    ];
    return parts.length === 0 ? '' : `视野内（部分或全部时间）：${parts.join('；')}。`;
  },
  noEvents: '这一时段没有发生任何事件。',
  chosen: '选中的事件',
  choose: '选择一条消息或一个事件，这里会显示它的起因和消息。',
  because: '来龙去脉',
  received: '收到',
  sent: '发出',
  counts: (past, future, isPart) => {
    const most = isPart ? '至少' : '';
    const parts = [
      ...(past === null
        ? []
        : [past === 0 ? '之前没有事件能影响它' : `之前有${most} ${formatNumber(past)} 个事件可能影响了它`]),
      ...(future === null
        ? []
        : [future === 0 ? '目前还没有事件受它影响' : `之后有${most} ${formatNumber(future)} 个事件可能受它影响`]),
    ];
    return parts.length === 0 ? '' : `${parts.join('；')}。`;
  },
};
