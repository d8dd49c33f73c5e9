import type { StepEffect } from '../../../engine/log-questions/step-effects';
import type { stepReadingTexts as english } from '../../en/scenario-text/step-reading';
import { assumedAtStart, happening } from './answers';
import { listOf } from './scenario-errors';

function effect(one: StepEffect): string {
  const who = listOf(one.servers);
  switch (one.type) {
    case 'deed':
      if ('command' in one.deed)
        return `客户端 ${one.deed.client} 请求 ${who} ${one.deed.what === 'isAskedToRead' ? '读取' : '写入'}${one.deed.command ? ` ${one.deed.command}` : '一个条目'}。`;
      if (one.deed.what === 'answers')
        return `客户端 ${one.deed.client} 收到 ${who} 的回复：完成，${one.deed.value === null ? '没有值' : `值为 ${one.deed.value}`}。`;
      return `${who} ${happening(one.deed)}。`;
    case 'votes':
      return `${who} 投票给 ${one.candidate}。`;
    case 'stores':
      return `${who} 现在有了条目 ${one.index}。`;
    case 'heartbeats':
      return `${who} 发送心跳。`;
    case 'cutOff':
      return `${who} 与 ${listOf(one.others)} 之间的网络断开。`;
    case 'cutOneWay':
      return `${who} 无法给 ${listOf(one.others)} 发消息，反方向仍然畅通。`;
    case 'reconnected':
      return `${who} 又能联系上 ${listOf(one.others)} 了。`;
    default: {
      const fate = { hold: '被扣住', release: '被放行', drop: '丢失', duplicate: '多出一份' }[one.type];
      return `${who} 发给 ${listOf(one.others)} 的消息${fate}。`;
    }
  }
}

export const stepReadingTexts: typeof english = {
  title: '这一步做了什么',
  setupTitle: '第一句说明之前发生的事',
  effects: (all) => all.map(effect).join(''),
  omitted: (count) => `（此处省略 ${count} 个事件）`,
  noActions: '这里没有动作，所以什么也没发生。',
  noEffects: '角色、选票、日志和连接暂时都没有变化。',
  assumedAtStart,
  captionFirst: '每句说明（以“>”开头的行）要写在它所描述的动作之前。',
};
