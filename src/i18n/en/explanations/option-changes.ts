/** Sentences about what was switched on or off during a run. */
import type { OptionChange } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import { booleanOptionNames, ruleNames } from '../sandbox/option-names';

const { server, list } = commonPhrases;

/** Lists the changes, as in "Rules turned off: “One vote per term”. Options turned on: “PreVote”." */
export const optionChangesSentence = (changes: readonly OptionChange[]): string => {
  const named = (on: boolean, type: 'rule' | 'flag') =>
    changes.flatMap((change) => {
      if (change.type !== type || change.on !== on) return [];
      return [`“${change.type === 'rule' ? ruleNames[change.rule] : booleanOptionNames[change.flag]}”`];
    });
  const groups: [string, readonly string[]][] = [
    ['Rules turned off', named(false, 'rule')],
    ['Rules turned back on', named(true, 'rule')],
    ['Options turned on', named(true, 'flag')],
    ['Options turned off', named(false, 'flag')],
  ];
  const sentences = [
    ...groups.filter(([, names]) => names.length > 0).map(([title, names]) => `${title}: ${list(names)}.`),
    ...changes.flatMap(valueChanged),
  ];
  return sentences.length === 0 ? 'The options changed.' : sentences.join(' ');
};

const valueChanged = (change: OptionChange): string[] => {
  if (change.type === 'priorities') return [`Priorities: ${prioritiesPhrase(change.values)}.`];
  if (change.type !== 'number') return [];
  return [
    change.option === 'batchMax'
      ? `At most ${change.value} entries per message.`
      : `${snapshotIntervalPhrase(change.value)}.`,
  ];
};

const snapshotIntervalPhrase = (every: number): string =>
  every === 0
    ? 'Automatic snapshots are off'
    : `A snapshot is taken after every ${every === 1 ? 'applied entry' : `${every} applied entries`}`;

const prioritiesPhrase = (values: readonly number[]): string =>
  values.length === 0 ? 'all equal' : values.map((value, i) => `${server(i + 1)} ${value}`).join(', ');
