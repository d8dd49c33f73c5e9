import { useId } from 'react';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import type { NeededRule } from '../../lab';
import { ComparisonLink } from '../../views/ComparisonLink';

/** What would have happened in the reader's run without a rule, and the link that shows it. */
export function RuleConsequence({ rule, harm, name }: NeededRule & { readonly name: string }) {
  const { needed } = useTexts(DIALOG_TEXTS).comparison;
  const { labeled } = useTexts().common;
  const id = useId();
  return (
    <p className="rule-consequence">
      <span id={id}>{needed.consequence(harm)}</span>{' '}
      <ComparisonLink rule={rule} aria-label={labeled(needed.seeWithout, name)} aria-describedby={id}>
        {needed.seeWithout}
      </ComparisonLink>
    </p>
  );
}
