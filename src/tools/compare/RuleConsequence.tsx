import { useId } from 'react';
import { isRuleOn } from '../../engine/protocols/rule-state';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import type { NeededRule } from '../../lab';
import { useAppState } from '../../store';
import { ComparisonLink } from '../../views/ComparisonLink';
import { useIsAhead } from './useIsAhead';
import { useRuleName } from './useRuleName';

/** What a rule decided in the reader's run and what happens without it, with the link that shows both. */
export function RuleConsequence({ rule, harm, decision }: NeededRule) {
  const { comparison } = useTexts(DIALOG_TEXTS);
  const { labeled } = useTexts().common;
  const name = useRuleName()(rule);
  const isOn = useAppState(({ session }) => isRuleOn(session.run, rule));
  const id = useId();
  const isDecisionAhead = useIsAhead(decision?.at);
  const isHarmAhead = useIsAhead(harm.at);
  const cause = decision && (isDecisionAhead ? comparison.needed.ahead(decision.at) : comparison.decision(decision));
  const outcome = isOn || isHarmAhead ? comparison.needed.consequence(harm) : comparison.harm(harm);
  const label = isOn ? comparison.needed.seeWithout : comparison.needed.seeWith;
  return (
    <p className="rule-consequence">
      <span id={id}>{comparison.sentences(cause ? [cause, outcome] : [outcome])}</span>{' '}
      <ComparisonLink rule={rule} aria-label={labeled(label, name)} aria-describedby={id}>
        {label}
      </ComparisonLink>
    </p>
  );
}
