import { DIALOG_TEXTS, useLocalizedResource, useTexts } from '../i18n';
import { unnamedRuleOf } from '../steps/step-stage';
import { type WarnedStep, withLuck } from '../steps/step-warning';
import { useAppState } from '../store';
import { RunCaveat } from './RunCaveat';

/** The names of rules, such as the disabled ones; null while they load, or if there are no rules. */
export function useRuleNames(rules: readonly string[]): readonly string[] | null {
  const switches = useLocalizedResource(rules.length === 0 ? null : DIALOG_TEXTS).data?.switches;
  return switches === undefined ? null : rules.map((id) => switches[id]?.name ?? id);
}

interface DisabledRulesNoteProps {
  readonly className: string;
  readonly step?: WarnedStep;
}

/**
 * Warns that a run starts with rules turned off, and names them unless the step hides their names. With every rule on,
 * it warns of an impossible start or a wiped disk instead.
 */
export function DisabledRulesNote({ className, step = {} }: DisabledRulesNoteProps) {
  const off = useAppState(({ session }) => session.run.config.options.off);
  const isRaft = useAppState(({ session }) => session.trace.kit.hasRoles);
  const { stage } = useTexts();
  // The names of other protocols' rules are in a catalog that loads on demand.
  const names = useRuleNames(isRaft ? [] : off);
  const words = useLocalizedResource(isRaft || off.length === 0 ? null : DIALOG_TEXTS).data;
  if (off.length === 0) return <RunCaveat className={className} step={step} />;
  const named = isRaft
    ? withLuck(stage.rulesOff(off), step, stage)
    : names === null
      ? '\u00a0'
      : words?.rulesOff(names);
  return <p className={className}>{unnamedRuleOf(step, stage) ?? named}</p>;
}
