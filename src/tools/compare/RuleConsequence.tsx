import { DIALOG_TEXTS, useTexts } from '../../i18n';
import type { NeededRule } from '../../lab';
import { ComparisonLink } from '../../views/ComparisonLink';

/** What would have happened in the reader's run without a rule, and the link that shows it. */
export function RuleConsequence({ rule, harm, name }: NeededRule & { readonly name: string }) {
  const { needed } = useTexts(DIALOG_TEXTS).comparison;
  const { labeled } = useTexts().common;
  return (
    <p className="rule-consequence">
      {needed.consequence(harm)}{' '}
      <ComparisonLink rule={rule} aria-label={labeled(needed.seeWithout, name)}>
        {needed.seeWithout}
      </ComparisonLink>
    </p>
  );
}
