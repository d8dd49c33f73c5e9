import type { explanationTexts as en } from '../../en/explanations/explanations';
import { serverName } from '../../server-display-names';
import { messageTitles } from './message-titles';
import { overriddenDecisionExplanations } from './overridden-decisions';
import { recordedEventExplanations } from './recorded-events';
import { mismatch, ruleExplanations } from './rules';
import { simulatorEventExplanations } from './simulator-events';
import { situationTexts } from './situations';
import { troubleTexts } from './troubles';
import { variableTexts } from './variables';

const SETTINGS: Partial<Record<string, string>> = {
  setRoundTrip: '往返时间',
  setNetwork: '网络设置',
  setClients: '客户端负载',
  setOptions: '选项',
  setElectionTimeout: '超时',
};

export const explanationTexts: typeof en = {
  rules: ruleExplanations,
  mismatch,
  variables: variableTexts,
  overruledByFunction: overriddenDecisionExplanations('你的函数'),
  events: { ...simulatorEventExplanations, ...recordedEventExplanations },
  messages: messageTitles,
  situations: situationTexts,
  troubles: troubleTexts,
  pane: {
    quietQuestion: '正在发生什么？',
    stream: ({ server, hasDecisions }) =>
      `${serverName(server)} 是领导者，把每个请求复制给其他节点。${hasDecisions ? '' : '请求一旦提交，就不会丢失。'}`,
    led: (server) => `${serverName(server)} 是领导者，它的心跳会重置其他节点的定时器。`,
    nothingRecorded: '这里暂时还没有可以解释的事件。',
    sentence: (words, alsoSet = []) => {
      const names = alsoSet.flatMap((type) => SETTINGS[type] ?? []);
      return names.length === 0 ? `${words}。` : `${words}，${names.join('、')}也变了。`;
    },
    causes: '来龙去脉',
    before: (title) => `${title}${title.endsWith('？') ? '' : '。'}`,
  },
};
