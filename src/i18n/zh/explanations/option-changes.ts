import type { OptionChange } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import { booleanOptionNames, ruleNames } from '../sandbox/option-names';

const { server } = commonPhrases;

export const optionChangesSentence = (changes: readonly OptionChange[]): string => {
  const named = (on: boolean, type: 'rule' | 'flag') =>
    changes.flatMap((change) => {
      if (change.type !== type || change.on !== on) return [];
      return [`“${change.type === 'rule' ? ruleNames[change.rule] : booleanOptionNames[change.flag]}”`];
    });
  const groups: [string, readonly string[]][] = [
    ['关闭规则', named(false, 'rule')],
    ['重新启用规则', named(true, 'rule')],
    ['开启选项', named(true, 'flag')],
    ['关闭选项', named(false, 'flag')],
  ];
  const sentences = [
    ...groups.filter(([, names]) => names.length > 0).map(([title, names]) => `${title}：${names.join('、')}。`),
    ...changes.flatMap(valueChanged),
  ];
  return sentences.length === 0 ? '选项改变了。' : sentences.join('');
};

const valueChanged = (change: OptionChange): string[] => {
  if (change.type === 'priorities') return [`优先级：${prioritiesPhrase(change.values)}。`];
  if (change.type !== 'number') return [];
  return [
    change.option === 'batchMax'
      ? `一条消息最多 ${change.value} 个条目。`
      : `${snapshotIntervalPhrase(change.value)}。`,
  ];
};

const snapshotIntervalPhrase = (every: number): string =>
  every === 0 ? '只手动生成快照' : `每应用 ${every} 个条目生成一次快照`;

const prioritiesPhrase = (values: readonly number[]): string =>
  values.length === 0 ? '所有节点相同' : values.map((value, i) => `${server(i + 1)} 为 ${value}`).join('，');
