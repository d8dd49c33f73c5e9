import { DIALOG_TEXTS, useLocalizedResource, useTexts } from '../i18n';
import type { Voice } from '../steps/step';
import { useAppState } from '../store';

/** The names of rules, such as the disabled ones; null while they load. */
export function useRuleNames(rules: readonly string[]): readonly string[] | null {
  const switches = useLocalizedResource(rules.length === 0 ? null : DIALOG_TEXTS).data?.switches;
  return switches === undefined ? null : rules.map((id) => switches[id]?.name ?? id);
}

/** Says which rules are disabled in a run; null if none. */
export function DisabledRulesNote({ className, voice }: { readonly className: string; readonly voice?: Voice }) {
  const off = useAppState(({ session }) => session.run.config.options.off);
  const { labels } = useTexts().stage;
  const label = voice?.labels['rule-off'] ?? (voice?.hidesRules ? labels['rule-off'] : null);
  const named = label === null ? off : [];
  const names = useRuleNames(named);
  const words = useLocalizedResource(named.length === 0 ? null : DIALOG_TEXTS).data;
  if (off.length === 0) return null;
  // Reserves its line while the texts load.
  return <p className={className}>{label ?? (names === null ? '\u00a0' : words?.rulesOff(names))}</p>;
}
