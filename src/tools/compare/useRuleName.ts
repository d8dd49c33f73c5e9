import { optionOfRule } from '../../engine/protocols/rule-state';
import { DIALOG_TEXTS, useTexts } from '../../i18n';

/** Returns a function that gives the label of a rule's switch, or of the option that stands for it. */
export function useRuleName(): (rule: string) => string {
  const { switches, options } = useTexts(DIALOG_TEXTS);
  return (rule) => {
    const option = optionOfRule(rule);
    return option ? options[option] : switches[rule].name;
  };
}
